"""Series of bookings are repeated by the recurrence rules of a well-known library, and must fall on the same moments."""

import datetime
import random
import zoneinfo

from client import call, sign_in
from dateutil.rrule import rrulestr

# Clocks change twice within the year that can be booked.
ZONE = zoneinfo.ZoneInfo("Europe/Berlin")
WEEKDAYS = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"]
RULES = 60


def draw(dice, first):
    """A rule of at most 40 times, as Mesto reads it, and as the library does for local times."""
    frequency = dice.choice(["DAILY", "WEEKLY"])
    parts = [f"FREQ={frequency}", f"INTERVAL={dice.randint(1, 4)}"]
    if dice.random() < 0.7:
        days = dice.sample(WEEKDAYS, dice.randint(1, 4)) + [WEEKDAYS[first.weekday()]]
        parts.append("BYDAY=" + ",".join(sorted(set(days), key=WEEKDAYS.index)))
    if dice.random() < 0.5:
        ends = f"COUNT={dice.randint(1, 7)}"
        return ";".join([*parts, ends]), ";".join([*parts, ends])
    last = (first + datetime.timedelta(days=dice.randint(0, 39))).strftime("%Y%m%d")
    # A date as the end includes that day.
    return ";".join([*parts, f"UNTIL={last}"]), ";".join([*parts, f"UNTIL={last}T235959"])


def offset(day):
    return datetime.datetime.combine(day, datetime.time(12), ZONE).utcoffset()


def next_change():
    """The day on which clocks change next, more than two weeks from now."""
    day = datetime.date.today() + datetime.timedelta(days=15)
    while offset(day) == offset(day - datetime.timedelta(days=1)):
        day += datetime.timedelta(days=1)
    return day


def main():
    admin = sign_in("admin@example.com", "admin-example-password")
    member = sign_in("member@example.com", "member-example-password")
    days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
    space = {
        "slug": "repeated",
        "name": "Repeated",
        "time_zone": ZONE.key,
        "opening_hours": {day: [["00:00", "24:00"]] for day in days},
        "rules": {"days_ahead": 366},
        "halls": [{"name": "Hall", "plan": {"width": 10, "height": 10}, "desks": [{"label": "R-1", "x": 1, "y": 1}]}],
    }
    made = call("/admin/spaces", admin, space)
    desk = made["halls"][0]["desks"][0]["id"]
    dice = random.Random(2026)
    times = over_a_change = 0
    change = next_change()
    for number in range(RULES):
        first = datetime.date.today() + datetime.timedelta(days=dice.randint(1, 150))
        if number % 3 == 0:
            first = change - datetime.timedelta(days=dice.randint(1, 10))
        start = datetime.datetime.combine(first, datetime.time(dice.randint(4, 20)))
        ours, theirs = draw(dice, first)
        wanted = {"desk": desk, "starts_at": start.replace(tzinfo=ZONE).isoformat(), "rrule": ours}
        series = call("/bookings/series", member, wanted)
        seen = [datetime.datetime.fromisoformat(booking["starts_at"]) for booking in series["bookings"]]
        expected = [moment.replace(tzinfo=ZONE) for moment in rrulestr(theirs, dtstart=start)]
        assert seen == expected, f"{ours} from {start}:\n{seen}\n{expected}"
        times += len(seen)
        over_a_change += len({moment.utcoffset() for moment in seen}) > 1
        call(f"/bookings/series/{series['id']}/cancel", member, {})
    assert over_a_change, "no series went over a change of the clock"
    print(f"{RULES} series, {over_a_change} of them over a change of the clock, fall on the {times} moments that the library gives")


main()
