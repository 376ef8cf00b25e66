//! The first rows of an import as they are stored, in which a misreading of the file can be seen.

use std::fmt;

use jiff::{Timestamp, tz::TimeZone};
use mesto_booking::model::{Batch, DayStart, ImportedDates, PeriodKind, Role};
use mesto_booking::values::TimeZoneName;
use mesto_booking::{Instant, query};

use super::file::{Field, ListedPeriod, UNNAMED_GUEST};
use super::member_dates::column_of;
use crate::shared::ReadView;

pub(super) const PREVIEW_ROWS: usize = 10;

/// A row that is not refused.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredRow {
    pub row: u32,
    /// The fields that the import sets.
    pub values: Vec<(Field, PreviewValue)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PreviewValue {
    /// A role and a kind are given by their stable names.
    Text(String),
    /// With the time zone of the space.
    Time(Instant, TimeZoneName),
}

/// Writes a time as in RFC 3339, by the space's clock.
impl fmt::Display for PreviewValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Time(at, zone) => {
                let ms = i64::try_from(at.as_ms()).unwrap_or(i64::MAX);
                let at = Timestamp::from_millisecond(ms).unwrap_or(Timestamp::MAX);
                let zone = TimeZone::get(zone.as_str()).unwrap_or(TimeZone::UTC);
                write!(f, "{}", at.display_with_offset(zone.to_offset(at)))
            }
        }
    }
}

pub(super) fn text(field: Field, value: Option<impl ToString>) -> Option<(Field, PreviewValue)> {
    Some((field, PreviewValue::Text(value?.to_string())))
}

/// The values of one row of a batch, with names in place of ids.
pub(super) fn of_batch(
    view: &ReadView<'_>,
    batch: &Batch,
    index: usize,
) -> Vec<(Field, PreviewValue)> {
    let values = match batch {
        Batch::Members { rows, .. } => {
            let row = &rows[index];
            let (role, space) = match row.role {
                Some(Role::Member) => (Some("member"), None),
                Some(Role::Admin) => (Some("admin"), None),
                Some(Role::FrontDesk(space)) => {
                    (Some("front_desk"), query::space(view.store, space))
                }
                None => (None, None),
            };
            let plan = row.plan.and_then(|id| query::membership_plan(view.store, id));
            let dates = row.dates.as_deref();
            let of_plan = dates.and_then(|dates| dates.plan);
            let of_team = dates.and_then(|dates| dates.team);
            let last_day = |end: Option<DayStart>| end?.date.previous();
            let list = |field| text(field, dates.and_then(|dates| listed(view, dates, field)));

            vec![
                text(Field::Email, Some(&row.email)),
                text(Field::Name, row.name.as_ref()),
                text(Field::Role, role),
                text(Field::Plan, plan.map(|plan| plan.name)),
                text(Field::PlanFrom, of_plan.and_then(|plan| Some(plan.start?.date))),
                text(Field::PlanUntil, of_plan.and_then(|plan| last_day(plan.end.value()))),
                text(Field::Team, row.team.as_ref()),
                text(Field::TeamFrom, of_team.and_then(|team| Some(team.start?.date))),
                text(Field::TeamUntil, of_team.and_then(|team| last_day(team.end.value()))),
                text(Field::MembershipUntil, dates.and_then(|dates| last_day(dates.end))),
                list(Field::LaterPlans),
                list(Field::LaterTeams),
                list(Field::Pauses),
                list(Field::Absences),
                text(Field::CustomerRef, row.customer_ref.as_ref()),
                text(Field::BillingName, row.billing.as_ref().and_then(|it| it.name.as_ref())),
                text(
                    Field::BillingAddress,
                    row.billing.as_ref().and_then(|it| it.address.as_ref()),
                ),
                text(Field::VatNumber, row.billing.as_ref().and_then(|it| it.vat_number.as_ref())),
                text(
                    Field::BillingReference,
                    row.billing.as_ref().and_then(|it| it.reference.as_ref()),
                ),
                text(Field::Phone, row.phone.as_ref()),
                text(Field::Space, space.map(|space| space.details.slug)),
            ]
        }
        Batch::Bookings { space, rows, .. } => {
            let booking = &rows[index].booking;
            let title = &rows[index].title;
            let user = query::user(view.store, booking.user);
            let (email, name) = user.map_or_default(|user| (user.email, user.display_name));
            let desk = query::desk(view.store, booking.desk);
            let hall = desk.as_ref().and_then(|desk| query::hall(view.store, desk.hall));
            let zone = query::space(view.store, *space).map(|space| space.details.time_zone);
            let time = |field, at| Some((field, PreviewValue::Time(at, zone.clone()?)));
            let guest = rows[index].guest.as_ref().map(Option::as_ref);
            let guest_name =
                guest.map(|named| named.map_or(UNNAMED_GUEST, |guest| guest.name.as_str()));

            vec![
                text(Field::Email, email),
                text(Field::Name, name),
                text(Field::Desk, desk.map(|desk| desk.label)),
                text(Field::Hall, hall.map(|hall| hall.name)),
                time(Field::Start, booking.interval.starts()),
                time(Field::End, booking.interval.ends()),
                text(Field::Title, title.as_ref()),
                text(Field::Guest, guest_name),
                text(Field::GuestEmail, guest.flatten().and_then(|guest| guest.email.as_ref())),
            ]
        }
    };
    values.into_iter().flatten().collect()
}

/// The cell of a row's further periods of one kind; `None` if it has none.
fn listed(view: &ReadView<'_>, dates: &ImportedDates, field: Field) -> Option<String> {
    let periods = dates.further_periods().iter().filter(|period| column_of(&period.kind) == field);
    let cell = ListedPeriod::join(periods.map(|period| {
        let name = match &period.kind {
            PeriodKind::Plan(id) => {
                id.and_then(|id| query::membership_plan(view.store, id)).map(|plan| plan.name)
            }
            PeriodKind::Team(name) => name.clone(),
            PeriodKind::Pause | PeriodKind::Absence => None,
        };
        ListedPeriod {
            from: period.start.date,
            until: period.end.and_then(|end| end.date.previous()),
            name: name.map_or_default(String::from),
        }
    }));
    (!cell.is_empty()).then_some(cell)
}
