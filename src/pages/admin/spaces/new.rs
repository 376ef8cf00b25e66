//! The form that creates a space, on the list of spaces and in the setup guide.

use std::sync::LazyLock;

use maud::{Html, html};
use mesto_api::{
    problem::{Code, Problem},
    spaces::wire::{DayHours, HoursBody, RulesBody, SpaceDocument, VisibilityBody, earliest_today},
};
use mesto_booking::model::{MAX_SLOT_MINUTES, MIN_SLOT_MINUTES};
use mesto_booking::values::{Change, DAY_MINUTES, MINUTE_MS, Slug, gate};
use mesto_service::shared::LATIN_SPELLINGS;
use mesto_service::shared::text::suggest_slug;
use mesto_service::{Failure, FieldError};

use crate::{
    admin::{
        context::AdminContext,
        inputs::{DAYS, number, require_valid},
    },
    shared::{calls::with_retries, context::PageContext, field::Field, form::Form},
};

const OPENS: &str = "08:00";
const CLOSES: &str = "20:00";
const WORKING_DAYS: usize = 5;
const SLOT_MINUTES: [u16; 5] = [15, 30, 60, 120, 240];

/// The time zones to suggest. The database's other names (`EST5EDT`, `Etc/GMT+3`, `US/Pacific`) can
/// still be typed.
static TIME_ZONES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let regions =
        ["Africa", "America", "Asia", "Atlantic", "Australia", "Europe", "Indian", "Pacific"];
    let names = jiff::tz::db().available().map(|name| name.to_string());
    let is_city = |name: &String| {
        let region = name.split_once('/');
        region.is_some_and(|(region, _)| regions.contains(&region))
    };
    let mut names: Vec<String> = names.filter(is_city).collect();
    names.sort();
    names
});

/// The form's initial values.
pub(in crate::admin) struct Suggested<'a> {
    pub name: &'a str,
    /// The time zone of another space. Without it, the script uses the browser's.
    pub time_zone: Option<&'a str>,
}

/// The fields of the form. The page needs the script `new-space.js`.
pub(in crate::admin) fn fields(
    ctx: &PageContext,
    suggested: &Suggested<'_>,
    sent: Option<(&Form, &Problem)>,
) -> Html {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let name = Field::text("name", locale.t("place-name"))
        .value(value_of(sent, "name", suggested.name))
        .required(true);
    let slug = Field::text("slug", locale.t("space-slug"))
        .value(value_of(sent, "slug", ""))
        .hint(locale.t("space-slug-suggested"))
        .refused_as(Code::SlugTaken);
    let time_zone = Field::text("time_zone", locale.t("space-time-zone"))
        .value(value_of(sent, "time_zone", suggested.time_zone.unwrap_or("UTC")))
        .hint(locale.t("space-time-zone-hint"))
        .required(true)
        .attribute("list", "time-zones")
        .flag("data-browser-zone", sent.is_none() && suggested.time_zone.is_none());

    let slots = SLOT_MINUTES.map(|minutes| {
        let length = locale.length(u64::from(minutes) * MINUTE_MS);
        (minutes.to_string(), length)
    });
    let whole_day = (MAX_SLOT_MINUTES.to_string(), locale.t("space-slot-day"));
    let slot = Field::select(
        "slot_minutes",
        locale.t("space-slot-shortest"),
        slots.into_iter().chain([whole_day]),
        &value_of(sent, "slot_minutes", "60"),
    );

    html! {
        (ctx.hidden_fields())
        div.columns data-spellings=(LATIN_SPELLINGS) {
            (name.show(ctx, problem))
            (slug.show(ctx, problem))
        }

        div.columns { (time_zone.show(ctx, problem)) (slot.show(ctx, problem)) }
        datalist #time-zones { @for zone in TIME_ZONES.iter() { option value=(zone) {} } }

        (hours_fields(ctx, sent))

        p.fine { (locale.t("space-new-private")) }
    }
}

/// The value that a refused form sent for a field, or else `default`.
fn value_of(sent: Option<(&Form, &Problem)>, name: &str, default: &str) -> String {
    sent.map_or_else(|| default.to_owned(), |(form, _)| form.text(name))
}

/// Renders the opening hours: always, or the same times on the ticked days.
fn hours_fields(ctx: &PageContext, sent: Option<(&Form, &Problem)>) -> Html {
    let locale = &ctx.locale;
    let is_ticked = |number: usize| match sent {
        Some((form, _)) => form.all("days").iter().any(|day| day == DAYS[number]),
        None => number < WORKING_DAYS,
    };
    let times = |minutes: std::ops::RangeInclusive<u16>| {
        minutes.step_by(30).map(|minute| {
            let time = format!("{:02}:{:02}", minute / 60, minute % 60);
            (time.clone(), time)
        })
    };

    let is_always_open = !value_of(sent, "always_open", "").is_empty();
    let always_open = Field::checkbox("always_open", locale.t("space-always-open"), is_always_open);
    let time = |name, label, minutes, default| {
        Field::select(name, locale.t(label), times(minutes), &value_of(sent, name, default))
    };

    let fields = html! {
        (always_open.show(ctx, None))
        div.chips {
            @for (number, day) in DAYS.iter().enumerate() {
                label.chip {
                    input type="checkbox" name="days" value=(day) checked[is_ticked(number)];
                    span { (locale.t(&format!("weekday-{}-short", number + 1))) }
                }
            }
        }
        div.pair {
            (time("opens", "space-opens", 0..=DAY_MINUTES - 30, OPENS).show(ctx, None))
            (time("closes", "space-closes", 30..=DAY_MINUTES, CLOSES).show(ctx, None))
        }
    };

    Field::group("opening_hours", locale.t("space-hours"), fields)
        .attribute("class", "stack new-hours")
        .show(ctx, sent.map(|(_, problem)| problem))
}

fn hours_of(form: &Form, wrong: &mut Vec<FieldError>) -> HoursBody {
    let (days, hours) = if form.optional("always_open").is_some() {
        (DAYS.to_vec(), "00:00-24:00".to_owned())
    } else if let Some(opens) = form.optional("opens") {
        let is_ticked = |day: &&str| form.all("days").iter().any(|ticked| ticked == day);
        let days = DAYS.into_iter().filter(is_ticked).collect();
        (days, format!("{opens}-{}", form.text("closes")))
    } else {
        // The released form has no hours.
        (DAYS[..WORKING_DAYS].to_vec(), format!("{OPENS}-{CLOSES}"))
    };

    if days.is_empty() {
        let why = "choose at least one day";
        wrong.push(FieldError::new("/opening_hours", "no_days", why));
    }
    days.into_iter().map(|day| (day.to_owned(), DayHours::typed(&hours))).collect()
}

/// Creates the space of a submitted form, without a hall.
pub(in crate::admin) async fn create(
    admin_ctx: &AdminContext,
    form: &Form,
) -> Result<Slug, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();

    let mut wrong = Vec::new();
    let slots = MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES;
    let slot_minutes = number(form, "slot_minutes", slots, &mut wrong);
    let opening_hours = hours_of(form, &mut wrong);
    require_valid(wrong)?;

    let slug = form.optional("slug").map(|slug| slug.trim().to_owned());
    // A cluster that is not upgraded yet has neither private spaces nor bookings of the running
    // slot.
    let is_upgraded = service.is_enabled(gate::HAS_PRIVATE_SPACES);
    let document = SpaceDocument {
        slug: slug.unwrap_or_else(|| suggest_slug(&form.text("name"))),
        name: form.text("name"),
        time_zone: form.text("time_zone").trim().to_owned(),
        slot_minutes,
        opening_hours,
        closures: None,
        rules: Some(RulesBody { book_running_slot: Some(is_upgraded), ..RulesBody::default() }),
        open: None,
        address: Change::Keep,
        visibility: Some(if is_upgraded {
            VisibilityBody::Members
        } else {
            VisibilityBody::Public
        }),
        halls: Vec::new(),
    };

    let plan = document.parse(earliest_today(service))?;
    let call = || service.create_space(admin, form.write(), plan.clone());
    Ok(with_retries(call).await?.value.space.details.slug)
}
