//! Devices: making, pairing and deleting them, and the actions at them.
//!
//! The system acts for a device, and the system may do what staff may. So each action checks the device's own, narrow right first.

use std::collections::BTreeSet;

use crate::{
    apply::{
        Applier,
        bookings::{Draft, Patch},
        check_unknown, full,
    },
    bookings::{
        admission::Admission,
        booking::Booking,
        info::{Guest, NewInfo},
        judge::{ZoneContext, check_coherent},
        origin::Origin,
        undo,
    },
    command::{Actor, MoveTo, Placement},
    ids::{BookingId, DeskId, DeviceId, UserId},
    instant::Interval,
    keys,
    ledger::EventKind,
    meetings::device::{
        Device, DeviceAction, DeviceKind, DeviceSettings, EARLY_ENTRY_MS, MAX_DESKS_PER_DEVICE,
        MAX_DEVICES, PAIRING_TTL_MS, Pairing, max_booked_at_display_ms,
    },
    query,
    reply::{Invalid, Outcome, RecordKind, Refusal},
    secret::TokenHash,
    text::Email,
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
            return Err(full(MAX_DEVICES));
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
        let device = self.device(id)?;
        // Whoever holds its token was given one kind of right, in one space.
        if (settings.kind, settings.space) != (device.settings.kind, device.settings.space) {
            return Err(Refusal::BadCommand);
        }
        // A desk that it has already may have been deleted since.
        let desks = &settings.desks - &device.settings.desks;
        self.check_device(&settings, &desks)?;
        Ok(self.save_device(&Device { settings, ..device }))
    }

    pub(super) fn delete_device(&mut self, id: DeviceId) -> Result<Outcome, Refusal> {
        let mut device = self.device(id)?;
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
        let mut device = self.device(id)?;
        if device.settings.kind != DeviceKind::Display {
            return Err(Refusal::NotFound(RecordKind::Device));
        }
        check_unknown(keys::DEVICE_BY_SECRET.get(self.store, code).is_some())?;
        self.end_pairing(&mut device);
        keys::DEVICE_BY_SECRET.put(self.store, code, &id);
        device.pairing = Some(Pairing { code, offered_by: self.actor, offered_at: self.now() });
        Ok(self.save_device(&device))
    }

    pub(super) fn pair_device(
        &mut self,
        code: TokenHash,
        token: TokenHash,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let device = keys::DEVICE_BY_SECRET
            .get(self.store, code)
            .and_then(|id| keys::DEVICE.get(self.store, id));
        let mut device = device.ok_or(Refusal::TokenInvalid)?;
        let is_valid = |it: &Pairing| {
            it.code == code
                && (it.offered_at..it.offered_at.plus_ms(PAIRING_TTL_MS)).contains(&self.now())
        };
        device.issued_by = device.pairing.filter(is_valid).ok_or(Refusal::TokenInvalid)?.offered_by;
        if !device.is_active(self.store) {
            return Err(Refusal::TokenInvalid);
        }
        check_unknown(keys::DEVICE_BY_SECRET.get(self.store, token).is_some())?;
        self.end_pairing(&mut device);
        keys::DEVICE_BY_SECRET.delete(self.store, std::mem::replace(&mut device.token, token));
        keys::DEVICE_BY_SECRET.put(self.store, token, &device.id);
        keys::DEVICE.save(self.store, &device);
        self.record(device.settings.space, EventKind::DevicePaired { device: device.id });
        Ok(Outcome::Device(device.id))
    }

    fn device(&self, id: DeviceId) -> Result<Device, Refusal> {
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
            keys::DESK.get(self.store, id).is_some_and(|it| it.space == settings.space)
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

    /// Ends the tokens and codes of a former administrator for good, so that they do not return with the role.
    pub(in crate::apply) fn revoke_devices_of(&mut self, user: UserId) {
        let former = Actor::Member(user);
        for mut device in keys::DEVICE.all(self.store) {
            if device.issued_by == former {
                keys::DEVICE_BY_SECRET.delete(self.store, device.token);
            }
            if device.pairing.is_some_and(|it| it.offered_by == former) {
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
        if matches!(action, DeviceAction::Enter { .. })
            != (device.settings.kind == DeviceKind::Door)
        {
            return Err(Refusal::Forbidden);
        }
        self.atomically(|entry| {
            // The audit log names the device before the events that it causes.
            entry.record(device.settings.space, EventKind::DeviceUsed { device: device.id });
            entry.act(&device, action)
        })
    }

    fn act(&mut self, device: &Device, action: DeviceAction) -> Result<Outcome, Refusal> {
        match action {
            DeviceAction::Enter { email } => Ok(self.enter(device, &email)),
            DeviceAction::CheckIn { booking } => {
                let booking = self.booking_at(device, booking)?;
                let opens_at = booking
                    .check_in
                    .map_or(booking.interval.starts().minus_ms(EARLY_ENTRY_MS), Interval::starts);
                if self.now() < opens_at {
                    return Err(Refusal::CheckInTooEarly { opens_at });
                }
                Ok(Outcome::Booking(self.arrive(booking)))
            }
            DeviceAction::Undo { booking, .. } => {
                let booking = self.booking_at(device, booking)?;
                if !undo::is_open_at_display(self.view(), device.id, &booking) {
                    return Err(Refusal::Forbidden);
                }
                keys::DISPLAY_UNDO.put(self.store, booking.desk, &booking.interval.starts());
                Ok(Outcome::Booking(self.cancel(booking)))
            }
            DeviceAction::End { booking, ends_at } => {
                self.booking_at(device, booking)?;
                self.end_booking(booking, ends_at, None)
            }
            DeviceAction::Extend { booking, placement, placed_from } => {
                let old = self.booking_at(device, booking)?;
                if !old.is_running(self.now()) || !placement.interval.covers(old.interval) {
                    return Err(Refusal::NotRunning);
                }
                self.check_added(device, old.desk, &placement, Some(&old))?;
                query::check_extension(self.view(), &old, &placement)?;
                let to = MoveTo { desk: None, placement, placed_from };
                self.change_booking(booking, Patch { to: Some(to.into()), ..Patch::default() })
            }
            DeviceAction::BookNow { desk, placement } => {
                self.check_added(device, desk, &placement, None)?;
                if placement.interval.starts() > self.now() {
                    return Err(Refusal::NotRunning);
                }
                let name =
                    device.settings.name.as_str().parse().map_err(|_| Refusal::BadCommand)?;
                let info =
                    NewInfo { guest: Some(Guest { name, email: None }), ..NewInfo::default() };
                check_coherent(&placement)?;
                let admission = Admission::new(self.view(), Origin::Display, UserId::NOBODY);
                let admitted = admission.for_guest(true).admit(desk, &placement)?;
                Ok(Outcome::Booking(self.create(&admitted, Draft::with(Some(info)))))
            }
        }
    }

    /// A booking that is certain and not over, in one of a display's own rooms.
    fn booking_at(&self, device: &Device, id: BookingId) -> Result<Booking, Refusal> {
        let is_here = |it: &Booking| {
            device.settings.desks.contains(&it.desk)
                && it.is_active()
                && it.hold.is_none()
                && it.interval.ends() > self.now()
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

    /// Whether a display may take this time, beyond what `old` has. Anybody can stand in front of it.
    fn check_added(
        &self,
        device: &Device,
        desk: DeskId,
        placement: &Placement,
        old: Option<&Booking>,
    ) -> Result<(), Refusal> {
        let desk =
            keys::DESK.get(self.store, desk).filter(|it| device.settings.desks.contains(&it.id));
        let desk = desk.ok_or(Refusal::NotFound(RecordKind::Desk))?;
        if ZoneContext::of_desk(self.store, &desk).limits().approval.is_some()
            || old.is_some_and(|it| it.approval.is_some())
        {
            return Err(Refusal::ApprovalRequired);
        }
        if old.is_none() && query::meetings::is_kept_for_teams(self.store, &desk) {
            return Err(Refusal::TeamsOnly);
        }
        let slots =
            placement.grid.map_or(0, |it| it.slots).saturating_sub(old.map_or(0, |it| it.slots));
        let from = old.map_or(self.now(), |it| it.interval.ends());
        if slots > 1
            && placement.interval.ends().ms_since(from)
                > max_booked_at_display_ms(self.stamp.format)
        {
            return Err(Refusal::TooLong);
        }
        Ok(())
    }

    fn arrive(&mut self, booking: Booking) -> Booking {
        if booking.checked_in_at.is_some() { booking } else { self.mark_checked_in(booking) }
    }

    fn enter(&mut self, door: &Device, email: &Email) -> Outcome {
        let entry = query::entry(self.store, self.now(), door, email);
        for id in entry.undoable(self.view()) {
            keys::OPENED_DOOR.insert(self.store, id);
        }
        for (booking, attendee) in entry.arrivals() {
            self.mark_arrived(booking, attendee.clone());
        }
        for booking in entry.bookings {
            self.arrive(booking);
        }
        Outcome::Done
    }
}
