//! `POST /series/{id}/change`: the form and the buttons of a series' page.

use mesto_api::bookings::series::wire::SeriesChangeRequest;
use mesto_api::meetings::wire::attendee::parse_attendees;
use mesto_booking::model::{Frequency, MonthDay};
use mesto_booking::values::{Change, SeriesId, Since};
use mesto_service::Failure;
use mesto_service::use_cases::Rhythm;
use mesto_service::use_cases::bookings::series::recurrence::AS_FIRST_DATE;

use super::{done, refusal_page, rolling};
use crate::{
    PageResult,
    bookings::sheet::{
        later_dates::SKIP_CONFLICTS,
        repeat::{ALLOW_OVERAGE, FREQUENCIES},
    },
    meetings::{pasted_people, people_list::PeopleList},
    shared::{calls::with_retries, context::PageContext, form::Form, path::PathId},
};

/// Changes the upcoming bookings from a date on. Only a field that differs from its
/// hidden twin changes anything.
pub(crate) async fn change(ctx: PageContext, id: PathId<SeriesId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let write = form.write();

    let is_edited = |name: &str| {
        !form.text(name).trim().lines().eq(form.text(&format!("was_{name}")).trim().lines())
    };
    let edited = |name: &str| if is_edited(name) { form.optional(name) } else { None };
    let change =
        |name: &str| if is_edited(name) { Change::to(form.optional(name)) } else { Change::Keep };
    let weekdays = form.all("weekday").to_vec();
    let until = change("until");
    let request = SeriesChangeRequest {
        from: form.optional("from"),
        desk: edited("desk"),
        start_time: edited("start_time"),
        // A time input cannot say 24:00.
        end_time: edited("end_time").map(|it| it.replace("00:00", "24:00")),
        // As in the sheet, a new end may be beyond the booking window.
        rolling: (form.has("rolling") || !until.is_keep() && form.has("was_until")).then_some(true),
        until,
        allow_overage: form.optional(ALLOW_OVERAGE).map(|answer| answer == "yes"),
        skip_conflicts: form.has(SKIP_CONFLICTS),
        include: form.all("include").to_vec(),
        weekdays: Some(weekdays)
            .filter(|it| !it.is_empty() && it.join(" ") != form.text("was_weekdays")),
        description: change("description"),
        attendees: (is_edited("attendees") || form.optional("colleague").is_some()).then(Vec::new),
        title: change("title"),
        answers: crate::meetings::questions::changed(&form),
        ..SeriesChangeRequest::default()
    };
    let rhythm = edited("every").and_then(|option| rhythm_of(&option));

    let changed = async {
        let interval = rhythm.and_then(|rhythm| rhythm.interval);
        let mut edit = SeriesChangeRequest { interval, ..request }.parse()?;
        if edit.accepts_costs == Some(true) {
            rolling::check_shown_price(&ctx, &caller, id, &form)?;
        }
        edit.rhythm = rhythm;
        edit.replaces_answers = false;
        // Single dates may have other people than the form has shown.
        if edit.attendees.is_some() {
            let former = parse_attendees(&pasted_people::requests(&form.text("was_attendees")))?;
            edit.attendees = Some(PeopleList::of_form(&ctx, &form, &former).await?.people()?);
            edit.former_attendees = Some(former);
        }
        with_retries(|| ctx.service().change_series(&caller, write, form.channel(), id, &edit))
            .await
    };

    match changed.await {
        Ok(series) => {
            let mut dates = series.value.bookings.iter();
            let is_pending = dates.any(|date| date.details.booking.is_pending());
            Ok(done(&ctx, id, "changed", is_pending))
        }
        // The form was saved as it was shown.
        Err(Failure::Fields(errors)) if form.has("every") && errors[0].code == "empty" => {
            Ok(done(&ctx, id, "changed", false))
        }
        Err(failure) => refusal_page(&ctx, id, &form, failure).await,
    }
}

/// The rhythm of a repeat option.
fn rhythm_of(option: &str) -> Option<Rhythm> {
    let (_, unit, interval) = FREQUENCIES.into_iter().find(|(name, ..)| *name == option)?;
    let frequency = match unit {
        "day" => Frequency::Daily,
        "week" => Frequency::Weekly,
        _ if option == "month" => Frequency::Monthly(Since, MonthDay::Date(AS_FIRST_DATE)),
        _ => Frequency::Monthly(Since, MonthDay::Weekday(AS_FIRST_DATE)),
    };
    Some(Rhythm { frequency: Some(frequency), interval: Some(interval) })
}
