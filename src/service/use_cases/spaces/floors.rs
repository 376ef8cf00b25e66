//! Editing a space in parts: its details, one hall's floor plan, or one desk.
//!
//! A floor is put in one step, all of it or nothing, and its version covers its desks: see the
//! state machine's `PutFloor`.

use std::collections::BTreeMap;

use mesto_booking::model::{Desk, FloorDraft, Hall, Space, SpaceDetails, ZoneRules};
use mesto_booking::query::Page;
use mesto_booking::values::{DeskId, SpaceId, ZoneId};
use mesto_booking::{Command, Refusal, query};

use super::{
    layout::{WholeSpace, whole},
    names::{NAME_RETRIES, halls_named, have_names_changed, resolve_floor},
};
use crate::shared::{
    Admin, Consistency, Failure, Indexed, Proposed, ReadView, Staff, Write, boxed, text,
};
use crate::use_cases::write::{into_proposed, outcome};
use crate::use_cases::{Channel, Service};

/// How often a change of a space is retried after a concurrent change.
const ATTEMPTS: u8 = 8;

/// A hall with its desks, and the rules of its zones that have some of their own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Floor {
    pub hall: Hall,
    pub desks: Vec<Desk>,
    /// The rules of zones, of this hall and of others.
    pub zone_rules: BTreeMap<ZoneId, ZoneRules>,
    /// The slot length of its space.
    pub slot_minutes: u16,
}

/// A space, with the numbers of its halls and desks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpaceCounts {
    pub space: Space,
    pub halls: usize,
    pub desks: usize,
}

impl Service {
    /// Lists spaces with the numbers of their halls and desks, oldest first.
    #[boxed]
    pub async fn counted_spaces(
        &self,
        admin: &Admin,
        consistency: Consistency,
        after: Option<SpaceId>,
        limit: usize,
    ) -> Result<Indexed<Page<SpaceCounts, SpaceId>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            let page = query::spaces(view.store, after, limit);
            let count = |space: Space| SpaceCounts {
                halls: query::halls(view.store, space.id).len(),
                desks: query::number_of_desks(view.store, space.id),
                space,
            };
            Page { items: page.items.into_iter().map(count).collect(), next: page.next }
        })
        .await
    }

    /// Changes some attributes of a space and keeps the rest. Without an expected revision, it
    /// retries after a concurrent change.
    ///
    /// # Errors
    /// Fails if there is no such space or the change is invalid.
    pub async fn change_space(
        &self,
        admin: &Admin,
        write: &Write,
        channel: Channel,
        name: &str,
        expected_revision: Option<u32>,
        change: impl Fn(SpaceDetails) -> Result<SpaceDetails, Failure>,
    ) -> Result<Indexed<WholeSpace>, Failure> {
        let actor = admin.actor();
        let request_key = write.dedup(self, actor);

        let mut attempt = 0_u8;
        let proposed = loop {
            let command = self.space_of(&Staff::from(*admin), name).await.and_then(|space| {
                let command = Command::PutSpace {
                    space: Some(space.id),
                    details: self.check_zones_fit(
                        (space.id, space.details.slot_minutes),
                        self.storable(change(space.details)?),
                    )?,
                    expected_revision: Some(expected_revision.unwrap_or(space.schedule_revision)),
                };
                self.check_rules_after(admin, space.id, &command)?;
                self.check_affected(admin, channel, space.id, &command)?;
                Ok(command)
            });

            // A key replays its first reply, even a refusal, so each attempt needs its own.
            let dedup = match attempt {
                0 => request_key,
                _ => request_key.for_step(&[b"space", &[attempt]]),
            };
            let proposed = match command {
                Ok(command) => {
                    self.propose_as(&write.context, actor, dedup, write.fingerprint, command).await
                }
                // The space may have another name because of an earlier try, which need not have
                // been the first.
                Err(failure) if write.key.is_some() => self
                    .stored_reply_or(dedup, write.fingerprint, failure)
                    .await
                    .and_then(into_proposed),
                Err(failure) => Err(failure),
            };

            match proposed {
                Err(Failure::Refused(refused))
                    if matches!(refused.refusal, Refusal::VersionMismatch { .. })
                        && expected_revision.is_none()
                        && attempt < ATTEMPTS =>
                {
                    attempt += 1;
                }
                proposed => break proposed?,
            }
        };

        let id = outcome!(proposed, Space { id, .. } => id)?.value;
        let changed = self
            .after(&proposed, |view| {
                let space = query::space(view.store, id)?;
                Some(whole(view.store, space))
            })
            .await?;

        // A new time zone or new hours may affect existing bookings.
        self.recount_bookings().await;
        self.recheck_bookings().await;
        Ok(changed)
    }

    /// A whole space, by id or slug, for an administrator.
    #[boxed]
    pub async fn exported_space(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
    ) -> Result<Indexed<WholeSpace>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            query::space_by_id_or_slug(view.store, name).map(|space| whole(view.store, space))
        })
        .await?
        .found_or(Failure::NotFound("space"))
    }

    /// A hall of a space with all that is in it, by id or name.
    #[boxed]
    pub async fn floor(
        &self,
        admin: &Admin,
        consistency: Consistency,
        space: &str,
        hall: &str,
    ) -> Result<Indexed<Floor>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            let space =
                query::space_by_id_or_slug(view.store, space).ok_or(Failure::NotFound("space"))?;
            let hall = hall_named(&query::halls(view.store, space.id), hall)?.clone();
            Ok::<_, Failure>(floor(view, hall))
        })
        .await?
        .transpose()
    }

    /// Creates a hall in a space, or updates the hall with this id or name, with all its desks.
    /// Returns the resulting floor.
    ///
    /// # Errors
    /// Fails if the space or the hall is not known or the hall has another version.
    #[boxed]
    pub async fn put_floor(
        &self,
        admin: &Admin,
        write: &Write,
        channel: Channel,
        (space, hall): (&str, Option<&str>),
        draft: FloorDraft,
        expected_version: Option<u32>,
    ) -> Result<Indexed<Floor>, Failure> {
        let prepare = |view: &ReadView<'_>| {
            let space =
                query::space_by_id_or_slug(view.store, space).ok_or(Failure::NotFound("space"))?;
            let halls = query::halls(view.store, space.id);
            let old = hall.map(|name| hall_named(&halls, name)).transpose()?;
            let desks = old.map_or_default(|old| query::desks_of_hall(view.store, old));

            let mut floor = draft.clone();
            resolve_floor(&mut floor, &halls, old, &desks)?;
            let rules = query::zone_rules_of_space(view.store, space.id);
            self.keep_left_out(&mut floor, &space.details, &desks, &rules);
            check_floor_fits(&floor, &space.details)?;

            let hall = old.map(|old| old.id);
            let command = Command::PutFloor {
                space: space.id,
                hall,
                floor,
                expected_version,
                names_seen: self
                    .names_seen(|| query::names_digest(view.store, Some(space.id), hall)),
            };
            Ok((space.id, command))
        };

        // If a name was added or changed since the read, the command is prepared again.
        let mut retries = 0;
        let proposed = loop {
            let prepared: Result<_, Failure> = self.read_as_admin(admin, prepare).await?.value;
            let command = prepared.and_then(|(space, command)| {
                self.check_rules_after(admin, space, &command)?;
                self.check_affected(admin, channel, space, &command)?;
                Ok(command)
            });
            match self.propose_or_replay(admin.actor(), write, command).await {
                Err(failure) if have_names_changed(&failure) && retries < NAME_RETRIES => {
                    retries += 1;
                }
                proposed => break proposed?,
            }
        };

        let id = outcome!(proposed, Hall { id, .. } => id)?.value;
        let saved = self
            .after(&proposed, |view| query::hall(view.store, id).map(|hall| floor(view, hall)))
            .await?;
        self.recheck_bookings().await;
        Ok(saved)
    }

    /// A desk.
    #[boxed]
    pub async fn desk(
        &self,
        admin: &Admin,
        consistency: Consistency,
        desk: DeskId,
    ) -> Result<Indexed<Desk>, Failure> {
        let reader = |view: &ReadView<'_>| query::desk(view.store, desk);
        self.read_as_admin_at(admin, consistency, reader).await?.found_or(Failure::NotFound("desk"))
    }

    /// Switches a desk on or off; its bookings stay.
    #[boxed]
    pub async fn switch_desk(
        &self,
        admin: &Admin,
        write: &Write,
        channel: Channel,
        desk: DeskId,
        active: bool,
    ) -> Result<Indexed<Desk>, Failure> {
        let command = Command::SetDeskActive { desk, active };
        if let Some(known) = self.read_local(|view| query::desk(view.store, desk))?.value {
            self.check_affected(admin, channel, known.space, &command)?;
        }

        let proposed = self.propose(admin.actor(), write, command).await?;
        let switched = self.after(&proposed, |view| query::desk(view.store, desk)).await?;
        self.recheck_bookings().await;
        Ok(switched)
    }

    /// Checks that the details are still valid in each zone, whose rules override some of the
    /// space's. A concurrent change of a zone's rules changes the revision that the proposal names.
    fn check_zones_fit(
        &self,
        (space, old_slot_minutes): (SpaceId, u16),
        details: SpaceDetails,
    ) -> Result<SpaceDetails, Failure> {
        let zones = self.read_local(|view| query::zone_rules_of_space(view.store, space))?;
        for rules in zones.value.values() {
            // A zone that shares the space's slots keeps its lengths if those change.
            let mut rules = rules.clone();
            let slot_minutes = rules.own_slot_minutes().unwrap_or(old_slot_minutes);
            rules.lengths = rules.lengths.map(|length| length.in_minutes(slot_minutes));

            if let Err(invalid) = rules.limits(&details).validate() {
                let pointer = format!("/rules/{}", details.rules.field_of(invalid));
                let why = format!("with the rules that a zone has of its own: {invalid}");
                return Err(Failure::field(&pointer, "out_of_range", why));
            }
        }
        Ok(details)
    }

    /// Keeps the stored settings that a floor does not name, and drops those that it only repeats.
    fn keep_left_out(
        &self,
        floor: &mut FloorDraft,
        space: &SpaceDetails,
        desks: &[Desk],
        rules: &BTreeMap<ZoneId, ZoneRules>,
    ) {
        for zone in &mut floor.hall.zones {
            let old = zone.id.and_then(|id| rules.get(&id));
            self.settle_zone(&mut zone.rules, (space, old), space.slot_minutes);
            zone.rules = std::mem::take(&mut zone.rules).over(old);
        }
        for desk in &mut floor.desks {
            let old = desks.iter().find(|old| Some(old.id) == desk.id);
            let zone = desk.zone.and_then(|number| floor.hall.zones.get(usize::from(number)));
            let slot_minutes = space.slot_minutes_in(zone.map(|zone| &zone.rules));
            self.settle_room(&mut desk.spec, (space, rules), old, slot_minutes);
            desk.spec.retain_changes(old);
        }
    }

    /// Waits until this node has applied a proposal, and then reads its result.
    pub(crate) async fn after<T>(
        &self,
        proposed: &Proposed,
        reader: impl FnOnce(&ReadView<'_>) -> Option<T>,
    ) -> Result<Indexed<T>, Failure> {
        let indexed = async {
            let deadline = self.read_deadline();
            self.replica.wait_applied(proposed.index, deadline).await?;
            self.read_local(reader)?.found_or(Failure::NotFound("record any more"))
        };
        indexed.await.map_err(Failure::after)
    }
}

/// Returns the one hall that an id or a name means.
pub(crate) fn hall_named<'a>(halls: &'a [Hall], name: &str) -> Result<&'a Hall, Failure> {
    match halls_named(halls, name)[..] {
        [] => Err(Failure::NotFound("hall")),
        [hall] => Ok(hall),
        ref several => {
            let error = text::ambiguous(several.iter().map(|hall| &hall.name));
            Err(Failure::Fields(vec![error.at("/hall")]))
        }
    }
}

fn floor(view: &ReadView<'_>, hall: Hall) -> Floor {
    let mut desks = query::desks_of_hall(view.store, &hall);
    desks.retain(|desk| !desk.is_archived());
    let space = query::space(view.store, hall.space).expect("a hall's space exists");
    let zone_rules = query::zone_rules_of_space(view.store, hall.space);
    Floor { hall, desks, zone_rules, slot_minutes: space.details.slot_minutes }
}

/// Refuses a floor with a zone whose rules are invalid together with the space's.
fn check_floor_fits(floor: &FloorDraft, space: &SpaceDetails) -> Result<(), Failure> {
    for (number, zone) in floor.hall.zones.iter().enumerate() {
        let limits = zone.rules.limits(space);
        if let Err(invalid) = limits.validate() {
            let pointer = format!("/zones/{number}/rules/{}", limits.field_of(invalid));
            let why = format!("with the rules of the space: {invalid}");
            return Err(Failure::field(&pointer, "out_of_range", why));
        }
    }
    Ok(())
}
