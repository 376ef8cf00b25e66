//! One desk again and again: when it repeats, every time that stands in the way, and the rest that can be cancelled.

use axum::{
    extract::{Path, RawQuery},
    http::StatusCode,
};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::series::{SeriesCancelRequest, SeriesRequest},
    problem::{Code, Problem},
};
use mesto_booking::{
    Instant,
    bookings::{
        group_and_series::MAX_OCCURRENCES,
        recurrence::{Frequency, Recurrence, Weekdays},
    },
    ids::{DeskId, SeriesId},
    spaces::layout::Desk,
};
use mesto_service::{Failure, RefusedPart, bookings::series::ShownSeries};

use super::{groups::is_open, row};
use crate::{
    Shown, Stop,
    accounts::sign_in::{Input, alert},
    read,
    shared::{
        dates, errors,
        form::Form,
        layout::{Page, Place, go, icon},
        links,
        locale::Reader,
        session::Guest,
    },
    spaces::{When, another_desk, when},
    write,
};

const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
/// What is offered, by the names in forms and messages: how often, and every how many.
const RHYTHMS: [(&str, &str, u8); 3] = [
    ("week", "week", 1),
    ("fortnight", "week", 2),
    ("day", "day", 1),
];
/// So many days after the first the offered end is.
const DAYS_OFFERED: i32 = 27;

/// What the page says of the form that was sent.
#[derive(Default)]
struct Sent<'a> {
    form: Option<&'a Form>,
    problem: Option<&'a Problem>,
    parts: &'a [RefusedPart],
}

impl Sent<'_> {
    fn text(&self, name: &str) -> Option<String> {
        self.form.and_then(|form| form.optional(name))
    }

    /// Dates that are left out, those included that were found to stand in the way.
    fn except(&self) -> Vec<String> {
        let before = self.form.map_or(&[][..], |form| form.all("except"));
        let found = self.parts.iter().filter_map(|part| {
            let (interval, zone) = part.when.as_ref()?;
            Some(dates::local_date(interval.starts(), zone).to_string())
        });
        before.iter().cloned().chain(found).collect()
    }
}

/// The page that asks when it repeats.
pub(crate) async fn form(
    guest: Guest,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> Shown {
    guest.member()?;
    let query = query.unwrap_or_default();
    let when = when(&guest, &space, &query).await?;
    let mut pairs = form_urlencoded::parse(query.as_bytes());
    let desk = pairs.find(|(name, _)| name == "desk");
    let desk = desk.map(|(_, id)| id.into_owned()).unwrap_or_default();
    form_page(&guest, &when, &desk, &Sent::default())
}

fn form_page(guest: &Guest, when: &When, desk: &str, sent: &Sent<'_>) -> Shown {
    let id: DeskId = desk.parse().map_err(|_| Failure::NotFound("desk"))?;
    let mut desks = when.day.desks.iter().map(|(desk, _)| desk);
    let desk = desks.find(|desk| desk.id == id);
    let desk = desk.ok_or(Failure::NotFound("desk"))?;
    let main = form_main(guest, when, desk, sent);
    let status = sent
        .problem
        .map_or(StatusCode::OK, |problem| problem.code().status());
    Ok(
        Page::new(guest.reader.say("series-title"), Place::Find, main)
            .status(status)
            .seen(when.index, when.stale)
            .show(guest),
    )
}

fn form_main(guest: &Guest, when: &When, desk: &Desk, sent: &Sent<'_>) -> Markup {
    let (reader, day) = (&guest.reader, &when.day);
    let until =
        dates::plus_days(day.date, DAYS_OFFERED).map_or(day.last, |date| date.min(day.last));
    let until = Input {
        name: "until",
        label: reader.say("series-until"),
        kind: "date",
        complete: "off",
        value: sent.text("until").unwrap_or_else(|| until.to_string()),
        hint: Some(reader.say_with("series-until-hint", &[("max", MAX_OCCURRENCES.into())])),
        required: true,
    };
    let is_refused = !sent.parts.is_empty();
    html! {
        section.card.series {
            p.eyebrow { (day.space.details.name) }
            h1 { (desk.label) ", " (when.time.span(reader, day)) }
            (alert(guest, sent.problem))
            (in_the_way(guest, sent.parts))
            form.stack method="post" action="/series" data-send {
                (guest.hidden())
                input type="hidden" name="space" value=(day.space.details.slug);
                input type="hidden" name="desk" value=(desk.id);
                input type="hidden" name="starts_at" value=(links::instant(when.time.from));
                input type="hidden" name="ends_at" value=(links::instant(when.time.to));
                @for date in sent.except() { input type="hidden" name="except" value=(date); }
                p { (reader.say_with("series-first", &[("date", reader.date(day.date).into())])) }
                (rhythm(guest, when, sent))
                (until.show(guest, sent.problem))
                button.main { (icon("check")) (reader.say(if is_refused { "series-without" } else { "series-book" })) }
            }
            p { a href=(another_desk(&day.space, when.time, Some(desk.hall), None)) { (reader.say("another-desk")) } }
        }
    }
}

/// How often, and on which days of the week.
fn rhythm(guest: &Guest, when: &When, sent: &Sent<'_>) -> Markup {
    let (reader, day) = (&guest.reader, &when.day);
    let chosen = sent.text("every");
    let chosen = chosen.as_deref().unwrap_or("week");
    let own = usize::from(day.date.weekday());
    let is_checked = |number: usize, name: &str| match sent.form {
        Some(form) => form.all("weekday").iter().any(|sent| sent == name),
        None => number == own,
    };
    let details = &day.space.details;
    let hours = &details.opening_hours;
    let closures = details.closures.iter().map(|closure| closure.date);
    let closures = closures.filter(|date| (day.date..=day.last).contains(date));
    html! {
        label.field { span { (reader.say("series-every")) }
            select name="every" {
                @for (name, ..) in RHYTHMS {
                    option value=(name) selected[name == chosen] { (reader.say(&format!("series-every-{name}"))) }
                }
            }
        }
        @for date in closures { input type="hidden" name="closed" value=(date); }
        fieldset.chips { legend { (reader.say("series-weekdays")) }
            @for (number, name) in WEEKDAYS.iter().enumerate() {
                @if !hours.of_weekday(number).is_empty() { input type="hidden" name="open" value=(name); }
                label.chip {
                    input type="checkbox" name="weekday" value=(name) checked[is_checked(number, name)];
                    span { (reader.say(&format!("weekday-{}-short", number + 1))) }
                }
            }
        }
    }
}

/// Every time that cannot be had, why, and what is free instead.
fn in_the_way(guest: &Guest, parts: &[RefusedPart]) -> Markup {
    let reader = &guest.reader;
    html! {
        @if !parts.is_empty() {
            ul.in-the-way {
                @for part in parts {
                    li {
                        @if let Some((interval, zone)) = &part.when {
                            strong { (reader.short_date(dates::local_date(interval.starts(), zone))) } " "
                        }
                        (errors::of_part(reader, part))
                        @if !part.alternatives.is_empty() {
                            @let labels: Vec<&str> = part.alternatives.iter().map(|(_, label)| label.as_str()).collect();
                            span.fine { " " (reader.say_with("series-free-then", &[("desks", labels.join(", ").into())])) }
                        }
                    }
                }
            }
        }
    }
}

/// Books it for every time, or for none.
pub(crate) async fn create(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let keyed = form.write();
    let booked = match request_of(&form).parse() {
        Ok(wanted) => {
            let ask = || {
                let service = guest.service();
                service.book_series(&caller, &keyed, &wanted)
            };
            write(ask).await.0
        }
        Err(failure) => Err(failure),
    };
    match booked {
        Ok(seen) => Ok(go(
            &format!("/series/{}?done=booked", seen.value.series.id),
            Vec::new(),
        )),
        Err(failure) => not_all(&guest, &form, failure).await,
    }
}

fn request_of(form: &Form) -> SeriesRequest {
    let every = form.text("every");
    let rhythm = RHYTHMS.iter().find(|(name, ..)| *name == every);
    // "Each day" is each on which the space opens, as the page found it.
    let (weekdays, closed) = match every.as_str() {
        "day" => (form.all("open"), form.all("closed")),
        _ => (form.all("weekday"), &[][..]),
    };
    // Those behind the end of the series are none of its dates, and only so many may be named. Dates sort as texts.
    let until = form.optional("until");
    let within = |date: &&String| until.as_ref().is_none_or(|until| *date <= until);
    let closed = closed.iter().filter(within).cloned();
    SeriesRequest {
        desk: form.text("desk"),
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        every: rhythm.map(|(_, unit, _)| (*unit).to_owned()),
        interval: rhythm.map(|(.., interval)| *interval),
        weekdays: (!weekdays.is_empty()).then(|| weekdays.to_vec()),
        rrule: None,
        except: form.all("except").iter().cloned().chain(closed).collect(),
        until,
        user: None,
    }
}

/// The form again, with every time that stands in the way.
async fn not_all(guest: &Guest, form: &Form, failure: Failure) -> Shown {
    let parts = match &failure {
        Failure::Refused(refused) => refused.parts.clone(),
        Failure::Fields(_) => Vec::new(),
        _ => return Err(Stop::of_form(failure, guest, form)),
    };
    let problem = Problem::from(failure);
    if !matches!(problem.code(), Code::Conflicts | Code::InvalidFields) {
        return Err(problem.into());
    }
    let pairs = ["starts_at", "ends_at"].map(|name| (name, form.text(name)));
    let query = links::with_query("", pairs);
    let when = when(guest, &form.text("space"), query.trim_start_matches('?')).await?;
    let sent = Sent {
        form: Some(form),
        problem: Some(&problem),
        parts: &parts,
    };
    form_page(guest, &when, &form.text("desk"), &sent)
}

/// A series with each of its times.
pub(crate) async fn show(guest: Guest, Path(id): Path<String>, RawQuery(query): RawQuery) -> Shown {
    let caller = guest.member()?.caller;
    let id = series_id(&id)?;
    let service = guest.service();
    let read = read(|consistency| service.series(&caller, consistency, id)).await?;
    let ShownSeries {
        series, bookings, ..
    } = read.seen.value;
    let placed = service.with_places(bookings).await?;
    let now = Instant::from_ms(service.now_ms());
    let reader = &guest.reader;
    let note = query
        .as_deref()
        .and_then(|query| query.strip_prefix("done="));
    let open = placed.iter().filter(|placed| is_open(placed, now)).count();
    // Whoever comes back to this address later is told only what still holds.
    let note = note.filter(|what| *what == "cancelled" || (*what == "booked" && open > 0));
    let main = html! {
        @if let Some(note) = note {
            div.banner.done role="status" { (icon("check")) strong { (reader.say(&format!("done-series-{note}"))) } }
        }
        p.eyebrow { (reader.say("series")) }
        h1 { (in_words(reader, &series.rule)) }
        ol.bookings { @for placed in &placed { (row(&guest, placed, now)) } }
        div.actions {
            @if open > 0 { (cancel_form(&guest, id, None, &reader.say_with("series-cancel", &[("count", open.into())]))) }
            a.button href="/bookings" { (reader.say("all-bookings")) }
        }
    };
    let page = Page::new(reader.say("series"), Place::Bookings, main);
    Ok(page.seen(read.seen.index, read.stale).show(&guest))
}

/// When it repeats, in words.
fn in_words(reader: &Reader, rule: &Recurrence) -> String {
    let days = rule
        .weekdays
        .iter()
        .map(|day| reader.say(&format!("weekday-{}-short", day + 1)));
    let days: Vec<String> = days.collect();
    let every = match (rule.frequency, rule.weekdays == Weekdays::ALL) {
        (Frequency::Weekly, _) => "series-weekly",
        (Frequency::Daily, true) => "series-daily",
        (Frequency::Daily, false) => "series-daily-on",
    };
    reader.say_with(
        every,
        &[
            ("count", rule.interval.into()),
            ("days", days.join(", ").into()),
            ("until", reader.short_date(rule.until).into()),
        ],
    )
}

/// The button that cancels all that are to come, or those from one on.
pub(crate) fn cancel_form(
    guest: &Guest,
    id: SeriesId,
    from: Option<Instant>,
    word: &str,
) -> Markup {
    html! {
        form method="post" action={ "/series/" (id) "/cancel" } data-send {
            (guest.hidden())
            @if let Some(from) = from { input type="hidden" name="from" value=(links::instant(from)); }
            button.quiet { (word) }
        }
    }
}

/// Cancels what of it can still be given up, or what of that starts at a moment or later.
pub(crate) async fn cancel(guest: Guest, Path(id): Path<String>, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let request = SeriesCancelRequest {
        from: form.optional("from"),
    };
    let (id, from, keyed) = (series_id(&id)?, request.parse()?, form.write());
    let ask = || {
        let service = guest.service();
        service.cancel_series(&caller, &keyed, id, from)
    };
    match write(ask).await.0 {
        Ok(_) => Ok(go(&format!("/series/{id}?done=cancelled"), Vec::new())),
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

fn series_id(text: &str) -> Result<SeriesId, Failure> {
    text.parse().map_err(|_| Failure::NotFound("series"))
}
