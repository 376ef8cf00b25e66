//! A member's series, whether or not they have a booked date.

use mesto_booking::model::Series;
use mesto_booking::query;
use mesto_booking::values::{LocalDate, SeriesId, UserId};

use super::{ShownSeries, shown};
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, boxed};
use crate::use_cases::Service;

/// A series may have hundreds of bookings, so a page has fewer items than other lists.
const MAX_PAGE_SERIES: usize = 20;

impl Service {
    /// The caller's series that have dates to come, oldest first, with the cursor of the next page.
    #[boxed]
    pub async fn series_list(
        &self,
        caller: &Caller,
        consistency: Consistency,
        after: Option<SeriesId>,
        limit: usize,
    ) -> Result<Indexed<(Vec<ShownSeries>, Option<SeriesId>)>, Failure> {
        let limit = limit.clamp(1, MAX_PAGE_SERIES);
        self.read_own(caller, consistency, |view| {
            let mut ids: Vec<_> = upcoming(view, caller.user).iter().map(|own| own.id).collect();
            ids.retain(|id| Some(*id) > after);

            let next = (ids.len() > limit).then(|| ids[limit - 1]);
            let page = ids.into_iter().take(limit).filter_map(|id| shown(view, caller, id));
            (page.collect(), next)
        })
        .await
    }

    /// The caller's series that are still to book a date, each with the label of its desk.
    #[boxed]
    pub async fn unfinished_series(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<(Series, String)>>, Failure> {
        self.read_own(caller, consistency, |view| {
            let mut all = query::leaving::series_of(view.store, caller.user);
            all.retain(|series| is_unfinished(view, series));

            let with_label = |series: Series| {
                let desk = series.intent.as_ref().map(|own| own.last_part().template.desk);
                let desk = desk.and_then(|id| query::desk(view.store, id));
                (series, desk.map_or_default(|desk| desk.label.into()))
            };
            all.into_iter().map(with_label).collect()
        })
        .await
    }
}

/// A user's series with an upcoming booking, or with a date that is still to be booked.
fn upcoming(view: &ReadView<'_>, user: UserId) -> Vec<Series> {
    let today = today(view);
    let bookings = query::leaving::bookings_from(view.judged(), user, today);

    let mut all = query::leaving::series_from(view.judged(), user, today, &bookings);
    let others = query::leaving::series_of(view.store, user).into_iter();
    all.extend(others.filter(|series| is_unfinished(view, series)));
    all.sort_by_key(|series| series.id);
    all.dedup_by_key(|series| series.id);
    all
}

fn is_unfinished(view: &ReadView<'_>, series: &Series) -> bool {
    series.intent.as_deref().is_some_and(|intent| {
        let last = if intent.has_undecided_days() { Some(intent.until) } else { None };
        last.max(intent.retried_until()) >= Some(today(view))
    })
}

/// Today in the time zones that are furthest behind.
fn today(view: &ReadView<'_>) -> LocalDate {
    LocalDate::from_days(view.now.day().number().saturating_sub(1)).unwrap_or(LocalDate::LAST)
}
