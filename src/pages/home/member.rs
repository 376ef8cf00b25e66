//! A member's Home: what it reads, and the order of its cards.

use std::cmp::Reverse;

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::{DeskKind, Space};
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{AssignedDesk, BookingWithPlace, Day};
use mesto_service::{Consistency, Failure};

use super::{
    SPACES,
    choice::Choice,
    habits::{is_own_desk, recent_bookings, use_of},
    next_day,
    planner::Planner,
    seats::{Seats, is_in_reach},
    today,
};
use crate::accounts::email_links::verification_notice;
use crate::bookings::groups::page;
use crate::meetings::{attendees, rooms, visitors};
use crate::shared::calls::Read;
use crate::shared::context::{PageContext, SignedInUser};
use crate::shared::form::Form;
use crate::shared::layout::{NavItem, Page, icon};
use crate::shared::{dates, empty, links};
use crate::{bookings, memberships};

/// The number of later bookings that are listed, beside those whose desk is unavailable.
const LISTED: usize = 2;

pub(super) struct Home<'a> {
    pub(super) ctx: &'a PageContext,
    pub(super) member: &'a SignedInUser,
    pub(super) now: Instant,
    /// The running and upcoming bookings, soonest first.
    pub(super) active: Vec<BookingWithPlace>,
    /// The bookings whose check-in was missed, and whose desks are still free.
    pub(super) missed: Vec<BookingWithPlace>,
    pub(super) assigned: Vec<AssignedDesk>,
    /// The next day of each space that is offered, the usual space first.
    pub(super) days: Vec<Day>,
    /// The newest bookings of a desk for the member's own use.
    recent: Vec<BookingWithPlace>,
    spaces: Read<Vec<Space>>,
    /// The slug of the space that was asked for.
    wanted: String,
}

impl<'a> Home<'a> {
    pub(super) async fn read(
        ctx: &'a PageContext,
        member: &'a SignedInUser,
        spaces: Read<Vec<Space>>,
        form: &Form,
    ) -> Result<Self, Failure> {
        let caller = &member.caller;
        let service = ctx.service();

        let mut home = Self {
            ctx,
            member,
            now: Instant::from_ms(service.now_ms()),
            active: bookings::upcoming(ctx, caller).await?.indexed.value,
            missed: bookings::late_check_in::possible(ctx, caller).await?,
            assigned: service.own_desks(caller, Consistency::LOCAL).await?.value,
            days: Vec::new(),
            recent: recent_bookings(ctx, caller).await?,
            spaces,
            wanted: form.text("space"),
        };
        home.days = home.read_days().await?;
        Ok(home)
    }

    /// A space with nothing in the member's plan is offered only if there is no other.
    async fn read_days(&self) -> Result<Vec<Day>, Failure> {
        let habit = |space: &Space| Reverse(use_of(space, &self.assigned, &self.recent));
        let mut spaces = Vec::from_iter(&self.spaces.indexed.value);
        spaces.sort_by_key(|space| (!self.is_wanted(space), habit(space)));

        let mut days = Vec::new();
        let mut first_out_of_reach = None;
        for space in spaces {
            let day = next_day(self.ctx, space).await?;
            if day.desks.iter().any(|row| is_in_reach(&day, row)) {
                days.push(day);
            } else {
                first_out_of_reach.get_or_insert(day);
            }
            if days.len() == SPACES {
                break;
            }
        }
        if days.is_empty() {
            days.extend(first_out_of_reach);
        }

        let mut days = sorted_by_name(days, |day| day.space.details.name.as_str());
        days.sort_by_key(|day| (habit(&day.space), !has_kind(day, DeskKind::Desk)));
        Ok(days)
    }

    fn is_wanted(&self, space: &Space) -> bool {
        space.details.slug.as_str() == self.wanted
    }

    /// The next day of the space that is planned.
    pub(super) fn day(&self) -> Option<&Day> {
        self.days.iter().find(|day| self.is_wanted(&day.space)).or(self.days.first())
    }

    pub(super) async fn seats(&self) -> Result<Option<Seats<'_>>, Failure> {
        match self.day() {
            Some(day) => Seats::read(self.ctx, self.member.caller, day, &self.recent).await,
            None => Ok(None),
        }
    }

    /// The member's active bookings of a desk for their own use, in any space.
    pub(super) fn desk_bookings(&self) -> impl Iterator<Item = &BookingWithPlace> {
        self.active.iter().filter(|placed| is_own_desk(placed))
    }

    /// `alert` says why the planner has come back.
    pub(super) async fn page(&self, form: &Form, alert: Option<&str>) -> Result<Page, Failure> {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let caller = &self.member.caller;

        let seats = self.seats().await?;
        let planner = match &seats {
            Some(seats) => {
                let planner = Planner::read(self, seats, &Choice::of(form)).await?;
                planner.card(ctx, &self.switch(), alert)
            }
            None => self.without_planner(),
        };
        let today = today::cards(self, seats.as_ref()).await?;
        let groups = page::for_others(ctx, caller).await?;
        let invitations = attendees::invitations(ctx).await?;
        let membership = memberships::summary(ctx, None).await?;
        let shows_rooms = seats.is_none() || form.text("kind") == DeskKind::Room.name();

        let main = html! {
            div.home-head {
                h1 { (locale.t_with("hello", &[("name", self.member.name.clone().into())])) }
                @if let Some(day) = self.day() {
                    p { (locale.date(dates::local_date(self.now, &day.space.details.time_zone))) }
                }
            }
            @if caller.must_verify { (verification_notice(ctx)) }

            div.home {
                div #today { (today) (bookings::arrival::on_home(ctx, caller)) (self.rooms(shows_rooms)) }
                div.home-plan { (planner) }
                div.home-more {
                    (self.later_bookings())
                    (invitations)
                    (groups)
                    (membership)
                    (self.links())
                }
            }
        };

        let page = Page::new(locale.t("start-title"), NavItem::Home, main).scripts(&["home.js"]);
        Ok(page.as_of(&self.spaces))
    }

    fn without_planner(&self) -> Html {
        html! {
            (self.switch())
            @match self.day() {
                None if self.ctx.sees_only_public() => {},
                None => (empty::no_spaces(self.ctx)),
                Some(day) if day.desks.is_empty() => {
                    (empty::no_desks(self.ctx, day.space.details.slug.as_str()))
                },
                Some(_) => {},
            }
        }
    }

    /// The switch between spaces, if there are several.
    fn switch(&self) -> Html {
        let current = self.day().map(|day| day.space.id);
        html! {
            @if self.days.len() > 1 {
                nav.tabs aria-label=(self.ctx.locale.t("space")) {
                    @for Day { space, .. } in &self.days {
                        a href=(links::with_query("/", [("space", space.details.slug.to_string())]))
                            aria-current=[(Some(space.id) == current).then_some("true")]
                        {
                            (space.details.name)
                        }
                    }
                }
            }
        }
    }

    /// The next bookings that are not among today's cards.
    fn later_bookings(&self) -> Html {
        let locale = &self.ctx.locale;
        let later = self.active.iter().filter(|placed| !today::has_card(placed, self.now));
        let listed = later.enumerate().filter(|(number, placed)| {
            *number < LISTED || placed.shown.details.booking.unavailable.is_some()
        });
        let listed = Vec::from_iter(listed.map(|(_, placed)| placed));

        html! {
            @if !listed.is_empty() {
                section.next {
                    h2 { (locale.t("next")) }
                    ol.bookings {
                        @for placed in listed { (bookings::row(self.ctx, placed, self.now)) }
                    }
                    @if self.active.len() > LISTED {
                        a href="/bookings" {
                            (locale.t_with("all-upcoming", &[("count", self.active.len().into())]))
                        }
                    }
                }
            }
        }
    }

    fn rooms(&self, is_open: bool) -> Html {
        let days = Vec::from_iter(self.days.iter().filter(|day| has_kind(day, DeskKind::Room)));
        html! {
            @if !days.is_empty() {
                details #offers .card open[is_open] {
                    summary { (icon("door")) (self.ctx.locale.t("home-rooms")) (icon("down")) }
                    @for day in days { (rooms::offer(self.ctx, day)) }
                }
            }
        }
    }

    fn links(&self) -> Html {
        html! {
            @if let Some(day) = self.day() && !day.desks.is_empty() {
                p.links {
                    a href={ "/spaces/" (day.space.details.slug) } {
                        (self.ctx.locale.t("to-plan"))
                    }
                    (visitors::link(self.ctx, &day.space))
                }
            }
        }
    }
}

fn has_kind(day: &Day, kind: DeskKind) -> bool {
    day.desks.iter().any(|(desk, _)| desk.kind() == kind)
}
