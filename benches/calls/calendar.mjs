// Names dates and times from today, in the time zone of the business.

export class Calendar {
  /** @param {string} timeZone */
  constructor(timeZone) {
    this.timeZone = timeZone;
    this.today = Temporal.Now.plainDateISO(timeZone);
    this.thisMonth = this.month(0);
    this.lastMonth = this.month(-1);

    // The example has no member's booking after two weeks, and takes none after 30 days.
    const earliest = this.today.add({ days: 15 });
    /** A Monday on which every place is free. */
    this.freeDay = earliest.add({ days: (8 - earliest.dayOfWeek) % 7 });
  }

  /**
   * @param {number} days From today.
   * @returns {string}
   */
  day(days) {
    return this.today.add({ days }).toString();
  }

  /**
   * @param {number} months From this one.
   * @returns {string} Such as `2027-03`.
   */
  month(months) {
    return this.today.toPlainYearMonth().add({ months }).toString();
  }

  /**
   * @param {number} months From this one.
   * @returns {string}
   */
  firstDay(months) {
    return `${this.month(months)}-01`;
  }

  /**
   * @param {number} months From this one.
   * @returns {string}
   */
  lastDay(months) {
    return Temporal.PlainDate.from(this.firstDay(months + 1))
      .subtract({ days: 1 })
      .toString();
  }

  /**
   * An interval as the API takes it.
   * @param {number} [from] The hour of its start.
   * @param {number} [until]
   * @param {Temporal.PlainDate | string} [date]
   * @returns {{ starts_at: string, ends_at: string }}
   */
  hours(from = 10, until = from + 1, date = this.freeDay) {
    const midnight = Temporal.PlainDate.from(date).toZonedDateTime(this.timeZone);
    const [starts_at, ends_at] = [from, until].map((hour) => midnight.with({ hour }).toInstant().toString());
    return { starts_at, ends_at };
  }

  /**
   * The hour that is running, and the next.
   * @returns {{ starts_at: string, ends_at: string }}
   */
  runningHours() {
    const { hour } = Temporal.Now.plainTimeISO(this.timeZone);
    return this.hours(hour, hour + 2, this.today);
  }

  /** @returns {{ starts_at: string, ends_at: string }} */
  nextHour() {
    const { hour } = Temporal.Now.plainTimeISO(this.timeZone);
    return this.hours(hour + 1, hour + 2, this.today);
  }
}
