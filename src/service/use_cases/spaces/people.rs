//! Colleagues: the names and desks of the users who have agreed to be shown, for signed-in users.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::Refusal;
use mesto_booking::model::{Desk, Space};
use mesto_booking::query::{Page, Presence};
use mesto_booking::values::Since;
use mesto_booking::values::{DeskId, HallId, LocalDate, Name};
use mesto_booking::{Interval, query};

use super::day::Day;
use crate::shared::{Caller, Consistency, Failure, Indexed, Schedule, boxed};
use crate::use_cases::Service;

/// A page of the people in a space on one local day.
#[derive(Debug, Clone)]
pub struct People {
    pub space: Space,
    pub date: LocalDate,
    pub page: Page<Colleague, DeskId>,
}

/// A user at a desk, with the desk and the name of its hall.
#[derive(Debug, Clone)]
pub struct Colleague {
    pub presence: Presence,
    pub desk: Desk,
    pub hall: Name,
}

impl Service {
    /// Lists the people in a space, named by id or slug, on a local date or today. `from` is the
    /// cursor of the page.
    ///
    /// # Errors
    /// Fails if there is no such space, or the caller has left, is a stranger or must still verify
    /// their address.
    #[boxed]
    pub async fn people(
        &self,
        caller: &Caller,
        consistency: Consistency,
        space: &str,
        date: Option<LocalDate>,
        from: Option<DeskId>,
    ) -> Result<Indexed<People>, Failure> {
        self.read(Some(caller), consistency, |view| {
            let whole = query::space_id(view.store, space)
                .and_then(|id| self.whole_space(view, id))
                .ok_or(Failure::NotFound("space"))?;
            if view.caller.is_some_and(|caller| caller.is_former_member) {
                return Err(Failure::Forbidden);
            }
            if view.sees_only_public {
                return Err(Failure::Unverified);
            }
            if !view.shows_names() {
                return Err(Failure::refused(Refusal::NotAdmitted(Since), view.index));
            }

            let schedule = Schedule::of(&whole.space)?;
            let date =
                date.or_else(|| schedule.date_of(view.now)).ok_or(Failure::NotFound("day"))?;
            let day = schedule.day(date).ok_or(Failure::NotFound("day"))?;

            // The layout has no archived desks, so the people at those are left out.
            let places: BTreeMap<DeskId, (&Desk, &Name)> = whole
                .halls
                .iter()
                .flat_map(|(hall, desks)| {
                    desks.iter().map(move |desk| (desk.id, (desk, &hall.name)))
                })
                .collect();
            let page = query::people(view.store, whole.space.id, day, from, |desk| {
                places.contains_key(&desk)
            });

            let items = page.items.into_iter().map(|presence| {
                let (desk, hall) = places[&presence.desk];
                Colleague { presence, desk: desk.clone(), hall: hall.clone() }
            });
            let page = Page { items: items.collect(), next: page.next };
            Ok(People { space: whole.space.clone(), date, page })
        })
        .await?
        .transpose()
    }

    /// The name of the person who has a desk within a time, if they have agreed to be shown. From
    /// this node's state.
    #[boxed]
    pub async fn shown_at(
        &self,
        caller: &Caller,
        desk: DeskId,
        within: Interval,
    ) -> Result<Option<String>, Failure> {
        let indexed = self
            .read(Some(caller), Consistency::LOCAL, |view| {
                let space = query::desk(view.store, desk)?.space;
                if !view.shows_names() {
                    return None;
                }

                let people =
                    query::people(view.store, space, within, Some(desk), |other| other == desk);
                Some(people.items.first()?.name.to_string())
            })
            .await?;
        Ok(indexed.value)
    }

    /// Adds to a day who is in one of its halls within a time: the first page, from this node's
    /// state.
    #[boxed]
    pub async fn add_people(
        &self,
        caller: &Caller,
        day: &mut Day,
        hall: HallId,
        within: Interval,
    ) -> Result<(), Failure> {
        let desks: BTreeSet<DeskId> = day
            .desks
            .iter()
            .filter(|(desk, _)| desk.hall == hall)
            .map(|(desk, _)| desk.id)
            .collect();

        let indexed = self
            .read(Some(caller), Consistency::LOCAL, |view| {
                if !view.shows_names() {
                    return Vec::new();
                }
                let first = desks.first().copied();
                let is_wanted = |desk| desks.contains(&desk);
                query::people(view.store, day.space.id, within, first, is_wanted).items
            })
            .await?;

        day.people = indexed.value;
        Ok(())
    }
}
