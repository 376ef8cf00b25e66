//! Devices: making, pairing and deleting them, and the actions at them.
//!
//! The system acts for a device, and the system may do what staff may. So each action checks the
//! device's own, narrow right first.

use std::collections::BTreeSet;

use crate::apply::bookings::{Draft, Patch};
use crate::apply::{Applier, check_unknown};
use crate::model::meetings::device::max_booked_at_display_ms;
use crate::model::{
    Actor, Booking, Device, DeviceAction, DeviceKind, DeviceSettings, EARLY_ENTRY_MS, EventKind,
    Guest, Invalid, Limited, MAX_DESKS_PER_DEVICE, MAX_DEVICES, MoveTo, NewInfo, Outcome,
    PAIRING_TTL_MS, Pairing, Placement, RecordKind, Refusal,
};
use crate::query;
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::{ZoneContext, check_coherent};
use crate::rules::bookings::origin::Origin;
use crate::rules::bookings::undo;
use crate::rules::statements::amounts::{self, BookingCost};
use crate::store::keys;
use crate::values::{
    Added, BookingId, DeskId, DeviceId, Email, Interval, MINUTE_MS, Since, TokenHash, UserId, gate,
};

impl Applier<'_> {
    pub(super) fn create_device(
        &mut self,
        settings: DeviceSettings,
        token: TokenHash,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        self.check_device(&settings, &settings.desks)?;
        check_unknown(keys::DEVICE_BY_SECRET.get(self.store, token).is_some())?;
        if keys::DEVICE.all(self.store).len() >= MAX_DEVICES {
            return Err(self.full(Limited::Devices, MAX_DEVICES));
        }

        let id = DeviceId::assigned(self.stamp.index, self.ordinal());
        keys::DEVICE_BY_SECRET.put(self.store, token, &id);
        Ok(self.save_device(&Device {
            id,
            settings,
            token,
            issued_by: self.actor,
            pairing: None,
            created_at: self.now(),
        }))
    }

    pub(super) fn change_device(
        &mut self,
        id: DeviceId,
        settings: DeviceSettings,
    ) -> Result<Outcome, Refusal> {
        let device = self.device_to_manage(id)?;
        // The holder of its token was given one kind of right, in one space.
        if (settings.kind, settings.space) != (device.settings.kind, device.settings.space) {
            return Err(Refusal::BadCommand);
        }

        // A desk that it has already may have been deleted since.
        let added = &settings.desks - &device.settings.desks;
        self.check_device(&settings, &added)?;
        Ok(self.save_device(&Device { settings, ..device }))
    }

    pub(super) fn delete_device(&mut self, id: DeviceId) -> Result<Outcome, Refusal> {
        let mut device = self.device_to_manage(id)?;
        self.end_pairing(&mut device);
        keys::DEVICE_BY_SECRET.delete(self.store, device.token);
        keys::DEVICE.delete(self.store, id);
        self.record(device.settings.space, EventKind::DeviceDeleted { device: id });
        Ok(Outcome::Done)
    }

    pub(super) fn offer_pairing(
        &mut self,
        id: DeviceId,
        code: TokenHash,
    ) -> Result<Outcome, Refusal> {
        let mut device = self.device_to_manage(id)?;
        if device.settings.kind != DeviceKind::Display {
            return Err(Refusal::NotFound(RecordKind::Device));
        }
        check_unknown(keys::DEVICE_BY_SECRET.get(self.store, code).is_some())?;

        self.end_pairing(&mut device);
        keys::DEVICE_BY_SECRET.put(self.store, code, &id);
        device.pairing = Some(Pairing { code, offered_by: self.actor, offered_at: self.now() });
        Ok(self.save_device(&device))
    }

    /// Exchanges a pairing code for a new token, which replaces the device's old one.
    pub(super) fn pair_device(
        &mut self,
        code: TokenHash,
        token: TokenHash,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;

        let mut device = keys::DEVICE_BY_SECRET
            .get(self.store, code)
            .and_then(|id| keys::DEVICE.get(self.store, id))
            .ok_or(Refusal::TokenInvalid)?;
        let is_valid = |pairing: &Pairing| {
            let expires_at = pairing.offered_at.plus_ms(PAIRING_TTL_MS);
            pairing.code == code && (pairing.offered_at..expires_at).contains(&self.now())
        };
        let pairing = device.pairing.filter(is_valid).ok_or(Refusal::TokenInvalid)?;

        // The new token works only while the person who offered the code is an administrator.
        device.issued_by = pairing.offered_by;
        if !device.is_active(self.store) {
            return Err(Refusal::TokenInvalid);
        }
        check_unknown(keys::DEVICE_BY_SECRET.get(self.store, token).is_some())?;

        self.end_pairing(&mut device);
        keys::DEVICE_BY_SECRET.delete(self.store, device.token);
        device.token = token;
        keys::DEVICE_BY_SECRET.put(self.store, token, &device.id);
        keys::DEVICE.save(self.store, &device);

        self.record(device.settings.space, EventKind::DevicePaired { device: device.id });
        Ok(Outcome::Device(device.id))
    }

    /// Checks that the caller is an administrator, and looks up a device.
    fn device_to_manage(&self, id: DeviceId) -> Result<Device, Refusal> {
        self.require_admin()?;
        keys::DEVICE.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Device))
    }

    fn check_device(
        &self,
        settings: &DeviceSettings,
        added: &BTreeSet<DeskId>,
    ) -> Result<(), Refusal> {
        keys::SPACE.get(self.store, settings.space).ok_or(Refusal::NotFound(RecordKind::Space))?;
        let is_there = |id: &DeskId| {
            keys::DESK.get(self.store, id).is_some_and(|desk| desk.space == settings.space)
        };
        if settings.desks.len() > MAX_DESKS_PER_DEVICE || !added.iter().all(is_there) {
            return Err(Refusal::Invalid(Invalid::DeviceDesks));
        }
        Ok(())
    }

    fn save_device(&mut self, device: &Device) -> Outcome {
        keys::DEVICE.save(self.store, device);
        self.record(device.settings.space, EventKind::DeviceSaved { device: device.id });
        Outcome::Device(device.id)
    }

    /// Ends the tokens and codes of a former administrator for good, so that they do not return
    /// with the role.
    pub(in crate::apply) fn revoke_devices_of(&mut self, user: UserId) {
        let former = Actor::Member(user);
        for mut device in keys::DEVICE.all(self.store) {
            if device.issued_by == former {
                keys::DEVICE_BY_SECRET.delete(self.store, device.token);
            }
            if device.pairing.is_some_and(|pairing| pairing.offered_by == former) {
                self.end_pairing(&mut device);
                keys::DEVICE.save(self.store, &device);
            }
        }
    }

    fn end_pairing(&mut self, device: &mut Device) {
        if let Some(pairing) = device.pairing.take() {
            keys::DEVICE_BY_SECRET.delete(self.store, pairing.code);
        }
    }

    pub(super) fn act_at_device(
        &mut self,
        token: TokenHash,
        action: DeviceAction,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let device = query::device_by_token(self.store, token).ok_or(Refusal::TokenInvalid)?;

        // A door only lets people in, and a display does everything else.
        let is_entering = matches!(action, DeviceAction::Enter { .. });
        if is_entering != (device.settings.kind == DeviceKind::Door) {
            return Err(Refusal::Forbidden);
        }

        self.atomically(|applier| {
            // The audit log names the device before the events that it causes.
            applier.record(device.settings.space, EventKind::DeviceUsed { device: device.id });
            applier.act(&device, action)
        })
    }

    fn act(&mut self, device: &Device, action: DeviceAction) -> Result<Outcome, Refusal> {
        match action {
            DeviceAction::Enter { email } => Ok(self.enter(device, &email)),
            DeviceAction::CheckIn { booking } => self.check_in_at_display(device, booking),
            DeviceAction::Undo { booking, .. } => self.undo_at_display(device, booking),
            DeviceAction::End { booking, ends_at, at_once } => {
                self.booking_at(device, booking)?;
                self.end_booking(booking, ends_at, at_once.is_some(), None)
            }
            DeviceAction::Extend { booking, placement, placed_from } => {
                let to = MoveTo { desk: None, placement, placed_from };
                self.extend_at_display(device, booking, to)
            }
            DeviceAction::BookNow { desk, placement } => {
                self.book_at_display(device, desk, &placement)
            }
        }
    }

    fn check_in_at_display(&mut self, device: &Device, id: BookingId) -> Result<Outcome, Refusal> {
        let booking = self.booking_at(device, id)?;
        let opens_at = booking
            .check_in
            .map_or(booking.interval.starts().minus_ms(EARLY_ENTRY_MS), Interval::starts);
        if self.now() < opens_at {
            return Err(Refusal::CheckInTooEarly { opens_at });
        }

        self.check_may_come_in(&booking)?;
        Ok(Outcome::Booking(self.check_in_once(booking)))
    }

    fn undo_at_display(&mut self, device: &Device, id: BookingId) -> Result<Outcome, Refusal> {
        let booking = self.booking_at(device, id)?;
        if !undo::is_open_at_display(self.view(), device.id, &booking) {
            return Err(Refusal::Forbidden);
        }

        keys::DISPLAY_UNDO.put(self.store, booking.desk, &booking.interval.starts());
        Ok(Outcome::Booking(self.take_back(booking)))
    }

    fn extend_at_display(
        &mut self,
        device: &Device,
        id: BookingId,
        to: MoveTo,
    ) -> Result<Outcome, Refusal> {
        let old = self.booking_at(device, id)?;
        if !old.is_running(self.now()) || !to.placement.interval.covers(old.interval) {
            return Err(Refusal::NotRunning);
        }
        self.check_display_may_take(device, old.desk, &to.placement, Some(&old))?;
        query::check_extension(self.view(), &old, &to.placement)?;

        let before = self.cost_at_display(&old);
        match self.change_booking(id, Patch { to: Some(to.into()), ..Patch::default() })? {
            Outcome::Booking(new) if new.has_no_host() => {
                let added_ms =
                    new.paid_for().length_ms().saturating_sub(old.paid_for().length_ms());
                let waived_ms = if old.is_waived() { added_ms } else { 0 };
                self.keep_free_of_charge(new, &before, waived_ms)
            }
            outcome => Ok(outcome),
        }
    }

    /// Refuses time without a host that has a price, because whoever stands at a display is not
    /// known. Time that has none yet may get one later, so all of it must be within `waived_ms`.
    fn keep_free_of_charge(
        &mut self,
        mut booking: Booking,
        before: &BookingCost,
        waived_ms: u64,
    ) -> Result<Outcome, Refusal> {
        if !self.is_enabled(gate::NEEDS_CONSENT_OF_PAYER) {
            return Ok(Outcome::Booking(booking));
        }

        let after = self.cost_at_display(&booking);
        let adds_unpriced = unpriced_time(&after) > unpriced_time(before);
        if after.amount > before.amount || (adds_unpriced && waived_ms == 0) {
            return Err(Refusal::CostsAnotherMember(Since));
        }

        if waived_ms > 0 {
            let added = u16::try_from(waived_ms.div_ceil(MINUTE_MS)).unwrap_or(u16::MAX);
            let minutes = booking.waived_minutes.unwrap_or(0).saturating_add(added);
            booking.waived_minutes = Added(Some(minutes));
            self.commit(&mut booking);
        }
        Ok(Outcome::Booking(booking))
    }

    fn cost_at_display(&self, booking: &Booking) -> BookingCost {
        amounts::cost_of(self.view(), std::slice::from_ref(booking)).unwrap_or_default()
    }

    fn book_at_display(
        &mut self,
        device: &Device,
        desk: DeskId,
        placement: &Placement,
    ) -> Result<Outcome, Refusal> {
        self.check_display_may_take(device, desk, placement, None)?;
        if placement.interval.starts() > self.now() {
            return Err(Refusal::NotRunning);
        }

        // The booking is for a guest who has the display's name, and no host.
        let name = device.settings.name.as_str().parse().map_err(|_| Refusal::BadCommand)?;
        let info = NewInfo { guest: Some(Guest { name, email: None }), ..NewInfo::default() };

        check_coherent(placement)?;
        let admission = Admission::new(self.view(), Origin::Display, UserId::NOBODY);
        let admitted = admission.for_guest(true).admit(desk, placement)?;
        let booking = self.create(&admitted, Draft::with(Some(info)));

        let whole_ms = booking.paid_for().length_ms();
        self.keep_free_of_charge(booking, &BookingCost::default(), whole_ms)
    }

    /// A booking that is certain and not over, in one of a display's own rooms.
    fn booking_at(&self, device: &Device, id: BookingId) -> Result<Booking, Refusal> {
        let is_here = |booking: &Booking| {
            device.settings.desks.contains(&booking.desk)
                && booking.is_active()
                && booking.hold.is_none()
                && booking.interval.ends() > self.now()
        };
        let booking = keys::BOOKING
            .get(self.store, id)
            .filter(is_here)
            .ok_or(Refusal::NotFound(RecordKind::Booking))?;

        if booking.is_pending() {
            return Err(Refusal::ApprovalPending);
        }
        Ok(booking)
    }

    /// Checks that a display may take this time, beyond what `old` has. The limits are narrow,
    /// because anybody can stand in front of it.
    fn check_display_may_take(
        &self,
        device: &Device,
        desk: DeskId,
        placement: &Placement,
        old: Option<&Booking>,
    ) -> Result<(), Refusal> {
        let desk = keys::DESK
            .get(self.store, desk)
            .filter(|desk| device.settings.desks.contains(&desk.id))
            .ok_or(Refusal::NotFound(RecordKind::Desk))?;

        if ZoneContext::of_desk(self.store, &desk).limits().approval.is_some()
            || old.is_some_and(|booking| booking.approval.is_some())
        {
            return Err(Refusal::ApprovalRequired);
        }
        if old.is_none() && query::is_kept_for_teams(self.store, &desk) {
            return Err(Refusal::TeamsOnly);
        }

        let added_slots = placement
            .grid
            .map_or(0, |grid| grid.slots)
            .saturating_sub(old.map_or(0, |booking| booking.slots));
        let from = old.map_or(self.now(), |booking| booking.interval.ends());
        if added_slots > 1
            && placement.interval.ends().ms_since(from)
                > max_booked_at_display_ms(self.stamp.format)
        {
            return Err(Refusal::TooLong);
        }
        Ok(())
    }

    fn check_in_once(&mut self, booking: Booking) -> Booking {
        if booking.checked_in_at.is_some() { booking } else { self.mark_checked_in(booking) }
    }

    /// Checks in the bookings and invitations that admit an address at a door.
    fn enter(&mut self, door: &Device, email: &Email) -> Outcome {
        let rights = query::door_rights(self.view(), door, email);
        for id in rights.undoable(self.view()) {
            keys::OPENED_DOOR.insert(self.store, id);
            self.forget_move(id);
        }
        // What a full entry leaves is checked in when the person next comes in.
        for (booking, attendee) in rights.arrivals() {
            if !self.is_entry_full() {
                self.mark_arrived(booking, attendee.clone());
            }
        }
        for booking in rights.bookings {
            if !self.is_entry_full() {
                self.check_in_once(booking);
            }
        }
        Outcome::Done
    }
}

/// The minutes and days that have no price yet. The sum only tells whether they have grown.
fn unpriced_time(cost: &BookingCost) -> i64 {
    cost.paid.iter().filter(|paid| paid.unit_amount.is_none()).map(|paid| paid.quantity).sum()
}
