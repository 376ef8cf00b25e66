//! Itemised rows: the bookings that make up each line of a statement.
//!
//! Charges are stored by date, not by booking. So the bookings of a date take its charges in order
//! of their starts. An anonymous booking has no row, and whoever lists the rows adds one for the
//! rest of each line.

use std::collections::{BTreeMap, BTreeSet};

use super::amounts::MemberPrices;
use crate::model::{
    Charge, ChargedPart, Cover, DayCharges, DeskKinds, Item, Line, Place, Row, Unit,
};
use crate::rules::memberships::charged_time::GuestNumbers;
use crate::store::{Store, keys};
use crate::values::{Added, DeskId, Month, Since, Slug};

impl Place {
    pub(crate) fn of(store: &dyn Store, desk: DeskId) -> Option<Place> {
        let desk = keys::DESK.get(store, desk)?;
        Some(Place {
            space: desk.space,
            slug: keys::space::get_shared(store, desk.space)?.details.slug.clone(),
            label: desk.label,
            code: desk.code.into_inner(),
        })
    }
}

/// Collects rows, and reads each desk once.
pub(super) struct Rows<'a> {
    store: &'a dyn Store,
    /// The month whose codes the rows have; `None` for the present ones.
    codes_of: Option<Month>,
    places: BTreeMap<DeskId, Option<Place>>,
    pub(super) all: Vec<Row>,
}

impl<'a> Rows<'a> {
    pub(super) fn new(store: &'a dyn Store) -> Self {
        Rows { store, codes_of: None, places: BTreeMap::new(), all: Vec::new() }
    }

    /// As [`Self::new`]. If the month is closed, its desks have the codes that they had then.
    pub(super) fn with_codes_of(store: &'a dyn Store, month: Month) -> Self {
        Rows { codes_of: Some(month), ..Rows::new(store) }
    }

    pub(super) fn place(&mut self, desk: DeskId) -> Option<&Place> {
        let Rows { store, codes_of, .. } = *self;
        let read = || {
            let present = Place::of(store, desk)?;
            let former = keys::FORMER_DESK_CODE;
            match codes_of.and_then(|month| former.first_from(store, desk, month)) {
                Some(code) => Some(Place { code, ..present }),
                None => Some(present),
            }
        };
        self.places.entry(desk).or_insert_with(read).as_ref()
    }

    /// Adds the rows of a member's month.
    pub(super) fn add_member(
        &mut self,
        parts: &[ChargedPart],
        days: &[DayCharges],
        charges_guests: bool,
        prices: Option<&MemberPrices<'_>>,
    ) {
        if let Some(prices) = prices {
            return self.add_by_booking(parts, days, prices);
        }

        let mut unclaimed = BTreeMap::from_iter(
            days.iter().map(|day| ((day.date, day.person), day.charges.clone())),
        );
        let mut counted_days = BTreeSet::new();
        let mut guests = GuestNumbers::default();

        for part in parts {
            let booking = &part.booking;
            let mut rest = part.charged_minutes();
            let may_be_charged =
                booking.is_at_own_desk.is_none() && (charges_guests || !booking.is_guest);

            let day = (part.date, guests.person(part));
            let charges = if may_be_charged { unclaimed.get_mut(&day) } else { None };
            for charge in charges.into_iter().flatten() {
                // A free room takes no minutes, but may still use a day.
                let is_free_day = charge.allowance.unit == Unit::Days && part.is_free();
                let taken = if is_free_day { 0 } else { rest.min(charge.minutes) };
                if charge.kind != booking.kind || (taken == 0 && !is_free_day) {
                    continue;
                }
                rest -= taken;
                charge.minutes -= taken;

                let quantity = match charge.allowance.unit {
                    Unit::Hours => taken.into(),
                    Unit::Days => counted_days.insert((day, charge.allowance, charge.cover)).into(),
                };
                self.add_charge(part, charge, quantity);
            }

            // A no-show counts only against an allowance.
            if booking.released_index.is_none() {
                let item = if booking.is_guest { Item::Guests } else { Item::Unlimited };
                self.add_minutes(part, item, rest);
            }
        }
    }

    /// As [`Self::add_member`], in a month whose records name their bookings.
    fn add_by_booking(
        &mut self,
        parts: &[ChargedPart],
        records: &[DayCharges],
        prices: &MemberPrices<'_>,
    ) {
        let mut unclaimed = BTreeMap::<_, Vec<DayCharges>>::new();
        for record in records {
            let id = record.booking.as_ref().map(|booking| booking.id);
            unclaimed.entry((id, record.date)).or_default().push(record.clone());
        }

        for part in parts {
            let booking = &part.booking;
            let mut rest = part.charged_minutes();
            for record in unclaimed.get_mut(&(Some(booking.id), part.date)).into_iter().flatten() {
                self.add_record(part, record, &mut rest, prices);
            }

            // A no-show counts only where it is charged.
            if booking.released_index.is_none() {
                let item = if booking.is_guest { Item::Guests } else { Item::Unlimited };
                self.add_minutes(part, item, rest);
            }
        }
    }

    /// Adds the rows for as much of a record as the `rest` of a part has, and takes that off both.
    fn add_record(
        &mut self,
        part: &ChargedPart,
        record: &mut DayCharges,
        rest: &mut u16,
        prices: &MemberPrices<'_>,
    ) {
        let price_key = prices.paid_use(record).map(|(key, _)| key.price_key());
        let Some(booking) = record.booking.as_mut() else {
            return;
        };

        for charge in record.charges.iter_mut().filter(|it| it.kind == part.booking.kind) {
            // A free room takes no minutes, but may still use a day.
            let is_day = charge.allowance.unit == Unit::Days;
            let taken = charge.minutes.min(*rest);
            if taken == 0 && !(is_day && part.is_free()) {
                continue;
            }
            *rest -= taken;
            charge.minutes -= taken;

            // Only the first part that uses a day counts it.
            let quantity = if is_day {
                (!std::mem::replace(&mut booking.shares_day, true)).into()
            } else {
                taken.into()
            };
            if let Some(row) = self.add_charge(part, charge, quantity)
                && charge.cover != Cover::Included
                && quantity > 0
            {
                row.price_key = Added(price_key);
            }
        }
    }

    fn add_charge(
        &mut self,
        part: &ChargedPart,
        charge: &Charge,
        quantity: u32,
    ) -> Option<&mut Row> {
        let allowance = charge.allowance;
        let item = match Item::of_member(allowance.source) {
            Item::Rate(_) if part.booking.is_guest => Item::GuestRate(Since),
            item => item,
        };
        let row = self.row(part, item, allowance.kinds, allowance.unit)?;

        if charge.cover == Cover::Included || item.is_rate() {
            row.used += quantity;
        } else {
            row.overage += quantity;
        }
        Some(row)
    }

    /// Adds minutes that no allowance is charged for.
    pub(super) fn add_minutes(&mut self, part: &ChargedPart, item: Item, minutes: u16) {
        let kinds = DeskKinds::from_iter([part.booking.kind]);
        if minutes > 0
            && let Some(row) = self.row(part, item, kinds, Unit::Hours)
        {
            row.used += u32::from(minutes);
        }
    }

    /// The row of a part on a line, which is added unless it is the last one.
    pub(super) fn row(
        &mut self,
        part: &ChargedPart,
        item: Item,
        kinds: DeskKinds,
        unit: Unit,
    ) -> Option<&mut Row> {
        let booking = &part.booking;
        let is_last = self.all.last().is_some_and(|last| {
            (last.booking, last.interval) == (booking.id, part.interval)
                && (last.item, last.kinds, last.unit) == (item, kinds, unit)
        });

        if !is_last {
            let place = self.place(booking.desk?)?.clone();
            self.all.push(Row {
                item,
                kinds,
                unit,
                used: 0,
                overage: 0,
                booking: booking.id,
                date: part.date,
                interval: part.interval,
                place,
                charge_percent: booking.charge_percent.get(),
                is_no_show: booking.released_index.is_some(),
                price_key: Added(None),
            });
        }
        self.all.last_mut()
    }
}

/// The value that all of these have, if there is exactly one.
pub fn shared<T: PartialEq>(values: impl IntoIterator<Item = T>) -> Option<T> {
    let mut values = values.into_iter();
    let first = values.next()?;
    values.all(|other| other == first).then_some(first)
}

/// Gives each line of booked time the space that its bookings share. One without an allowance also
/// gets the code that their desks share.
pub(super) fn describe_lines(lines: &mut [Line], rows: &[Row]) {
    // The lines about one allowance share its rows.
    let mut totals = BTreeMap::<_, i64>::new();
    for line in lines.iter() {
        *totals.entry((line.item, line.kinds, line.unit)).or_default() += line.used + line.overage;
    }

    for line in lines.iter_mut().filter(|line| line.unit.is_some()) {
        let own = Vec::from_iter(rows.iter().filter(|row| row.is_of(line)));

        // The bookings that have no row may have been anywhere.
        let listed: i64 = own.iter().map(|row| i64::from(row.used) + i64::from(row.overage)).sum();
        if own.is_empty() || listed != totals[&(line.item, line.kinds, line.unit)] {
            continue;
        }

        *line.space = shared(own.iter().map(|row| &row.place.slug)).cloned();
        if line.item.is_priced_by_desk() {
            *line.code = shared(own.iter().map(|row| &row.place.code)).cloned().flatten();
        }
    }
}

/// The slug of the cluster's space, if it has only one.
pub(super) fn only_space(store: &dyn Store) -> Option<Slug> {
    let [only] = keys::SPACE_BY_SLUG.list(store, None, 2)[..] else {
        return None;
    };
    Some(keys::space::get_shared(store, only)?.details.slug.clone())
}
