//! An outage is what staff see as one: a block, or all the blocks that close one area.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::model::{Block, ClosedArea};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_booking::values::{BlockId, DeskId, HallId};
use mesto_booking::{Instant, Interval};
use mesto_service::use_cases::WholeSpace;
use mesto_service::{Failure, Staff};

use crate::{
    admin::context::AdminContext,
    shared::{calls::read, context::PageContext, dates::local_date},
};

/// The field that names the other blocks of an outage, which are removed with its first.
pub(super) const OTHER_PARTS: &str = "with";

pub(in crate::admin) struct Outage {
    /// Its first block, whose interval spans those of the others.
    block: Block,
    other_parts: Vec<BlockId>,
    places: BTreeSet<DeskId>,
}

/// The outages of a space that have not ended, in order of start.
pub(in crate::admin) async fn upcoming(
    admin_ctx: &AdminContext,
    space: &str,
) -> Result<Vec<Outage>, Failure> {
    let service = admin_ctx.ctx.service();
    let staff = Staff::User(admin_ctx.caller);

    let mut blocks = Vec::new();
    let mut after = None;
    loop {
        let look =
            |consistency| service.blocks_to_end(&staff, consistency, space, after, MAX_PAGE_ITEMS);
        let page = read(look).await?.indexed.value;
        blocks.extend(page.items);
        after = page.next;
        if after.is_none() {
            break;
        }
    }

    let mut outages = of_blocks(blocks);
    outages.sort_by_key(|outage| outage.block.interval.starts());
    Ok(outages)
}

/// Joins the blocks that close one area until one time. A block holds too few places for a floor.
pub(super) fn of_blocks(blocks: Vec<Block>) -> Vec<Outage> {
    let mut outages: Vec<Outage> = Vec::new();
    for block in blocks {
        if let Some(outage) = outages.iter_mut().rev().find(|outage| outage.has_part(&block)) {
            outage.add(&block);
        } else {
            let places = block.desks.iter().copied().collect();
            outages.push(Outage { block, other_parts: Vec::new(), places });
        }
    }
    outages
}

impl Outage {
    fn area(&self) -> Option<ClosedArea> {
        self.block.closes.get()
    }

    fn has_part(&self, block: &Block) -> bool {
        self.area().is_some()
            && self.area() == block.closes.get()
            && self.block.interval.ends() == block.interval.ends()
    }

    fn add(&mut self, part: &Block) {
        self.other_parts.push(part.id);
        self.places.extend(&part.desks);

        // All parts end together, so the longest spans them all.
        let longest = |interval: &Interval| interval.length_ms();
        self.block.interval = std::cmp::max_by_key(self.block.interval, part.interval, longest);
    }

    pub(in crate::admin) fn covers(&self, place: DeskId) -> bool {
        self.places.contains(&place)
    }

    pub(in crate::admin) fn is_of_one_place(&self) -> bool {
        self.area().is_none() && self.places.len() == 1
    }

    /// Whether it closes exactly this hall.
    pub(in crate::admin) fn is_of_hall(&self, hall: HallId) -> bool {
        self.area() == Some(ClosedArea { hall: Some(hall), zone: None })
    }

    /// The name of its area, or else the labels of its places.
    pub(super) fn name(&self, whole: &WholeSpace) -> String {
        if self.area() == Some(ClosedArea { hall: None, zone: None }) {
            return whole.space.details.name.to_string();
        }
        if let Some((hall, _)) = whole.halls.iter().find(|(hall, _)| self.is_of_hall(hall.id)) {
            return hall.name.to_string();
        }

        let places = whole.halls.iter().flat_map(|(_, places)| places);
        let covered = places.filter(|place| self.covers(place.id));
        covered.map(|place| place.label.as_str()).collect::<Vec<_>>().join(", ")
    }

    /// Its time, and its reason if it has one.
    pub(in crate::admin) fn details(&self, ctx: &PageContext, whole: &WholeSpace) -> Html {
        html! {
            (ctx.locale.short_interval(self.block.interval, &whole.space.details.time_zone))
            @if let Some(reason) = &self.block.reason { " · " span.user-text { (reason) } }
        }
    }

    /// "Out until 9 Apr" once it has begun, and "Out from 5 Apr" before.
    pub(in crate::admin) fn tag(&self, ctx: &PageContext, whole: &WholeSpace) -> Html {
        let interval = self.block.interval;
        let has_begun = interval.starts() <= Instant::from_ms(ctx.service().now_ms());

        // One that ends at midnight lasts until the day before.
        let (message, at) = if has_begun {
            ("places-out-until", interval.ends().minus_ms(1))
        } else {
            ("places-out-from", interval.starts())
        };
        let date = ctx.locale.short_date(local_date(at, &whole.space.details.time_zone));
        html! { span.tag.bad[has_begun] { (ctx.locale.t_with(message, &[("date", date.into())])) } }
    }

    /// The button that removes all its blocks.
    pub(in crate::admin) fn lift_button(&self, ctx: &PageContext, whole: &WholeSpace) -> Html {
        let slug = &whole.space.details.slug;
        let text = ctx.locale.t("desk-switch-on");

        html! {
            form method="post"
                action={ "/admin/spaces/" (slug) "/blocks/" (self.block.id) "/remove" } data-send
            {
                (ctx.hidden_fields())
                @for part in &self.other_parts {
                    input type="hidden" name=(OTHER_PARTS) value=(part);
                }
                button.small aria-label={ (text) ": " (self.name(whole)) } { (text) }
            }
        }
    }
}
