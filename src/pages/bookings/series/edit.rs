//! The form on a series' page that changes its rhythm.
//!
//! While no date is booked, there is no booking sheet to open, so it also has the place, the times,
//! the texts and the people.
//!
//! Each field has a hidden twin with its first value, so that only what was edited is changed.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::{DeskKind, Frequency, MonthDay, Recurrence, Template};
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{DAY_MINUTES, LocalDate};
use mesto_service::Consistency;
use mesto_service::use_cases::ShownSeries;

use crate::bookings::sheet::later_dates::SKIP_CONFLICTS;
use crate::bookings::sheet::repeat::{FREQUENCIES, WEEKDAYS, weekday_chips};
use crate::meetings::people_list::Chip;
use crate::shared::{context::PageContext, field::Field, form::Form};

/// The field by which a refused form is known to be this one.
const RHYTHM: &str = "every";

struct EditForm<'a> {
    ctx: &'a PageContext,
    sent: Option<(&'a Form, &'a Problem)>,
}

/// Renders the form in a fold, which is open if the form was refused. `sent` is whichever of the
/// page's forms was refused.
pub(super) async fn form(
    ctx: &PageContext,
    shown: &ShownSeries,
    has_booked_date: bool,
    sent: Option<(&Form, &Problem)>,
) -> Html {
    // The fields start from the stored template, so a series without one has no form.
    let Some(intent) = shown.series.intent.as_deref() else {
        return html! {};
    };
    // Each change from a date on begins a new part, so the last one has the present values.
    let template = &intent.last_part().template;

    // The refusal of another form on the page must not fill or open this one.
    let sent = sent.filter(|(form, _)| form.has(RHYTHM));
    let is_refused = sent.is_some();
    let edit = EditForm { ctx, sent };

    // A booked date's sheet changes everything but the rhythm. Without one, this form must.
    let summary = if has_booked_date { "series-change-rhythm" } else { "series-change" };
    let other_fields = if has_booked_date {
        first_date(ctx, shown)
    } else {
        edit.sheet_fields(shown, template).await
    };

    // Conflicts are known only after a refusal, so only then can they be skipped.
    let skip = Field::checkbox(SKIP_CONFLICTS, ctx.locale.t("series-skip-conflicts"), false);

    html! {
        details.card #series-form open[is_refused] {
            summary { (ctx.locale.t(summary)) }
            form.stack method="post" action={ "/series/" (shown.series.id) "/change" } data-send {
                (ctx.hidden_fields())
                (edit.rhythm(&template.rule))
                (other_fields)
                @if is_refused { (skip.show(ctx, None)) }
                button.main { (ctx.locale.t("save")) }
            }
        }
    }
}

/// Lets a new rhythm count from the next date that is booked, and says so. Counted from a cancelled
/// date, it would drop the very weeks that the organiser sees.
fn first_date(ctx: &PageContext, shown: &ShownSeries) -> Html {
    let next = shown.next_as_usual.as_ref().map(|details| &details.booking);
    let intent = shown.series.intent.as_deref();
    let date = next.zip(intent).and_then(|(next, intent)| {
        // A date that was moved to an earlier day must be reached too.
        Some(intent.date_of(next.id)?.date.min(next.local.date))
    });

    html! {
        @if let Some(date) = date {
            input type="hidden" name="from" value=(date);
            @let date = [("date", ctx.locale.short_date(date).into())];
            p.hint { (ctx.locale.t_with("series-rhythm-from", &date)) }
        }
    }
}

impl EditForm<'_> {
    /// The value that was typed, or else the series' own.
    fn value(&self, name: &str, own: &str) -> String {
        self.sent.map_or_else(|| own.to_owned(), |(form, _)| form.text(name))
    }

    /// A field with its hidden twin.
    fn show(&self, field: Field, own: &str) -> Html {
        let twin = format!("was_{}", field.name());
        html! {
            input type="hidden" name=(twin) value=(self.value(&twin, own));
            (field.show(self.ctx, self.sent.map(|(_, problem)| problem)))
        }
    }

    fn input(&self, kind: &'static str, name: &str, label: &str, own: &str) -> Html {
        let field = Field::input(kind, name, self.ctx.locale.t(label)).value(self.value(name, own));
        self.show(field, own)
    }

    fn rhythm(&self, rule: &Recurrence) -> Html {
        let locale = &self.ctx.locale;
        let own = option_of(rule).unwrap_or_default();

        let mut options = Vec::new();
        if own.is_empty() {
            options.push((String::new(), super::describe_rule(locale, rule)));
        }
        for (name, ..) in FREQUENCIES {
            options.push((name.to_owned(), locale.t(&format!("series-every-{name}"))));
        }
        let chosen = self.value(RHYTHM, own);
        let field = Field::select(RHYTHM, locale.t("series-every"), options, &chosen);
        self.show(field.errors_at("/weekdays").errors_at("/interval"), own)
    }

    async fn sheet_fields(&self, shown: &ShownSeries, template: &Template) -> Html {
        let start = clock(template.start_minute);
        let end = clock(template.start_minute.saturating_add(template.minutes));
        let until = shown.series.rule.until;
        let until = if until == LocalDate::LAST { String::new() } else { until.to_string() };

        let details = shown.next_unbooked.as_ref();
        let title = details.and_then(|own| own.title.as_ref()).map_or("", |text| text.as_str());
        let agenda = details.and_then(|own| own.description.as_ref());
        let agenda = agenda.map_or("", |text| text.as_str());
        let description = Field::textarea("description", self.ctx.locale.t("description"), 3)
            .value(self.value("description", agenda));

        html! {
            (self.weekdays(&template.rule))
            div.side-by-side {
                (self.input("time", "start_time", "from", &start))
                (self.input("time", "end_time", "to", &end))
            }
            (self.input("date", "until", "sheet-until", &until))
            (self.desk(shown, template).await)
            (self.input("text", "title", "title", title))
            (self.show(description, agenda))
            @if let Some(details) = details { (self.attendees(details)) }
        }
    }

    /// The people of a meeting, one on a line.
    fn attendees(&self, details: &BookingDetails) -> Html {
        if details.booking.kind() != DeskKind::Room && details.attendees.is_empty() {
            return html! {};
        }

        let chips = details.attendees.iter().map(|attendee| Chip::of_listed(&attendee.person));
        let lines: Vec<_> = chips.map(|chip| chip.text()).collect();
        let own = lines.join("\n");

        let field = Field::textarea("attendees", self.ctx.locale.t("series-people"), 4)
            .value(self.value("attendees", &own));
        self.show(field, &own)
    }

    fn weekdays(&self, rule: &Recurrence) -> Html {
        if matches!(rule.frequency, Frequency::Monthly(..)) {
            return html! {};
        }

        let own: Vec<_> =
            rule.weekdays.iter().map(|day| WEEKDAYS[usize::from(day)].to_owned()).collect();
        let ticked = self.sent.map_or(&own[..], |(form, _)| form.all("weekday"));
        html! {
            input type="hidden" name="was_weekdays" value=(own.join(" "));
            (weekday_chips(self.ctx, ticked))
        }
    }

    /// The choice among the space's desks of the series' kind.
    async fn desk(&self, shown: &ShownSeries, template: &Template) -> Html {
        let ctx = self.ctx;
        let present = shown.next_unbooked.as_ref().or(shown.next().map(|last| &last.details));
        let Some(booking) = present.map(|details| &details.booking) else {
            return html! {};
        };
        let space = booking.space.to_string();
        let Ok(whole) = ctx.service().space(ctx.viewer(), Consistency::LOCAL, &space).await else {
            return html! {};
        };

        let desks = whole.value.sorted_by_name().halls.into_iter().flat_map(|(_, desks)| desks);
        let of_kind = desks.filter(|desk| desk.kind() == booking.kind() && !desk.is_archived());
        let options = of_kind.map(|desk| (desk.id.to_string(), desk.label.into()));
        let own = template.desk.to_string();
        let field =
            Field::select("desk", ctx.locale.t("where"), options, &self.value("desk", &own));
        self.show(field, &own)
    }
}

/// The name of the repeat option that a rule has, if it has one of them.
fn option_of(rule: &Recurrence) -> Option<&'static str> {
    match (rule.frequency, rule.interval) {
        (Frequency::Weekly, 1) => Some("week"),
        (Frequency::Weekly, 2) => Some("fortnight"),
        (Frequency::Daily, 1) => Some("day"),
        (Frequency::Monthly(_, MonthDay::Date(_)), 1) => Some("month"),
        (Frequency::Monthly(_, MonthDay::Weekday(_)), 1) => Some("month-weekday"),
        _ => None,
    }
}

/// The value of a time input.
fn clock(minute: u16) -> String {
    let minute = minute % DAY_MINUTES;
    format!("{:02}:{:02}", minute / 60, minute % 60)
}
