//! The page of a refused booking: why, the nearest alternatives, and the waitlist.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use maud::{Markup, html};
use mesto_api::{
    problem::{Code, Problem},
    wire::parse_instant,
};
use mesto_booking::{
    Interval,
    ids::{BookingId, DeskId},
    spaces::layout::{Desk, DeskKind, Space},
    text::Slug,
};
use mesto_service::{
    Consistency, Failure,
    spaces::day::{Day, WhichDay},
};

use super::{sheet, terms, waitlist};
use crate::{
    PageError, PageResult,
    shared::{
        context::PageContext,
        dates,
        errors::explanation,
        form::Form,
        layout::{NavItem, Page, icon},
        links,
    },
    spaces::{TimeRange, another_desk, refusal_title},
};

/// The conflict page: why the desk was refused, the nearest alternatives, and a link to the
/// waitlist. A user who wanted to wait while a desk is free is offered that desk. `wanted` is the
/// desk, the start and the end as the form sent them. `moving` is the booking that was to be moved.
pub(crate) async fn conflict_page(
    ctx: &PageContext,
    form: &Form,
    failure: Failure,
    wanted: &(String, String, String),
    moving: Option<BookingId>,
) -> PageResult {
    let Failure::Refused(refused) = &failure else {
        return Err(PageError::of_form(failure, ctx, form));
    };
    let alternatives = refused.alternatives.clone();
    let index = refused.index;
    let problem = Problem::from(failure);

    // The refusal of a wait names the desk that is free instead.
    let (desk, from, to) = wanted;
    let free = problem.member("desk").and_then(serde_json::Value::as_str);
    let place = place_of(ctx, free.unwrap_or(desk)).await;
    let time = match (parse_instant(from), parse_instant(to)) {
        (Ok(from), Ok(to)) => Some(TimeRange { from, to }),
        _ => None,
    };
    let conflict =
        Conflict { ctx, form, problem: &problem, wanted, moving, place: place.as_ref(), time };
    let fitting = conflict.link_to_what_fits().await;

    let locale = &ctx.locale;
    let title = refusal_title(locale, &problem, conflict.kind());
    let offered: Vec<DeskId> = alternatives
        .iter()
        .map(|(desk, _)| desk.as_str())
        .chain(free)
        .filter_map(|id| id.parse().ok())
        .collect();
    let main = html! {
        section.conflict {
            p.eyebrow { @if let Some((desk, _)) = &place { (desk.label) } }
            h1 { (title) }
            p.lead { (explanation(locale, &problem)) }

            @if !offered.is_empty() && let Some((_, space)) = &place {
                (terms::before_booking(ctx, space.id, &offered, time.map(|time| time.from)))
            }
            @if let Some(free) = free { (conflict.free_desk_form(free)) }
            @if !alternatives.is_empty() {
                h2 { (locale.t("alternatives")) }
                ul.alternatives {
                    @for (desk, label) in &alternatives {
                        li { (conflict.alternative_form(desk, label)) }
                    }
                }
            }

            (conflict.actions(fitting))
        }
    };

    let page = Page::new(title, NavItem::Find, main);
    Ok(page.status(problem.code().status()).at_index(index, false).show(ctx))
}

/// A refused booking, as the parts of its page need it.
struct Conflict<'a> {
    ctx: &'a PageContext,
    form: &'a Form,
    problem: &'a Problem,
    /// The desk, the start and the end, as the form sent them.
    wanted: &'a (String, String, String),
    moving: Option<BookingId>,
    /// The desk that the page is about, if it can be read.
    place: Option<&'a (Desk, Space)>,
    /// The wanted time, if it parses.
    time: Option<TimeRange>,
}

impl Conflict<'_> {
    fn kind(&self) -> DeskKind {
        self.place.map(|(desk, _)| desk.kind()).unwrap_or_default()
    }

    fn is_over_limit(&self) -> bool {
        self.problem.code() == Code::QuotaExceeded
    }

    /// For a new booking that is over a limit, the link that books as much of it as is allowed.
    async fn link_to_what_fits(&self) -> Option<Markup> {
        if !self.is_over_limit() || self.moving.is_some() {
            return None;
        }
        let (desk, space) = self.place?;
        let time = self.time?;

        let ctx = self.ctx;
        let slug = space.details.slug.as_str();
        let which = WhichDay::On(dates::local_date(time.from, &space.details.time_zone));
        let day =
            ctx.service().day(ctx.caller(), Consistency::LOCAL, slug, which, None).await.ok()?;
        what_fits(ctx, &day.value, desk, time)
    }

    /// The hidden fields that ask for `desk` at the wanted time.
    fn place_fields(&self, desk: &str) -> Markup {
        let (_, from, to) = self.wanted;
        html! {
            input type="hidden" name="desk" value=(desk);
            input type="hidden" name="starts_at" value=(from);
            input type="hidden" name="ends_at" value=(to);
        }
    }

    fn free_desk_form(&self, free: &str) -> Markup {
        let locale = &self.ctx.locale;
        html! {
            form method="post" action="/bookings" data-send {
                (self.ctx.hidden_fields())
                (self.place_fields(free))
                button.main {
                    (icon("check"))
                    span {
                        (locale.t("book"))
                        @if let Some((desk, _)) = self.place { " " (desk.label) }
                    }
                }
            }
        }
    }

    /// Sends the refused form again, for another desk.
    fn alternative_form(&self, desk: &str, label: &str) -> Markup {
        let locale = &self.ctx.locale;
        let id = if self.moving.is_some() { "move-instead" } else { "book-instead" };
        html! {
            form method="post" action=(self.form.path()) data-send {
                (self.ctx.hidden_fields())
                (self.place_fields(desk))
                (sheet::typed_fields(self.form))
                button {
                    (icon("check"))
                    span { (locale.t_with(id, &[("desk", label.to_owned().into())])) }
                }
            }
        }
    }

    /// The buttons at the foot of the page. `fitting` is the result of [`Self::link_to_what_fits`].
    fn actions(&self, fitting: Option<Markup>) -> Markup {
        let Self { ctx, form, problem, wanted, .. } = *self;
        let locale = &ctx.locale;
        let (wanted_desk, ..) = wanted;
        let other_desks = match (self.place, self.time) {
            (Some((desk, space)), Some(time)) => {
                another_desk(space, time, Some(desk.hall), self.moving)
            }
            _ => "/find".to_owned(),
        };

        html! {
            div.actions {
                @if let Some(own) = own_booking(problem) {
                    a.button.main href={ "/bookings/" (own) } { (locale.t("see-that-booking")) }
                }
                @if problem.code() == Code::VersionMismatch {
                    a.button.main href="/bookings" { (locale.t("nav-bookings")) }
                }
                @if problem.code() == Code::AlreadyWaiting {
                    a.button.main href="/waitlist" { (locale.t("waitlist")) }
                }

                @if self.moving.is_none() && let Some((desk, space)) = self.place {
                    (waitlist_button(ctx, &space.details.slug, problem, wanted))
                    @if problem.code() == Code::UserAlreadyBooked {
                        (sheet::guest_link(ctx, space, Some(desk), self.time))
                    }
                }
                @if let Some(fitting) = fitting { (fitting) }

                @if sheet::has_typed_text(form) {
                    form method="post" action=(form.path()) data-send {
                        (ctx.hidden_fields())
                        (sheet::typed_fields(form))
                        (self.place_fields(wanted_desk))
                        button name="apply" value=(sheet::CHANGE_PLACE) {
                            (locale.t("sheet-change-place"))
                        }
                    }
                }

                // Another desk does not help against a limit of the member's own.
                @if self.is_over_limit() {
                    a.button href="/bookings" { (locale.t("nav-bookings")) }
                } @else {
                    a.button href=(other_desks) { (locale.t_of("another-desk", self.kind(), &[])) }
                }
            }
        }
    }
}

/// Returns a desk and its space, if they can be read.
async fn place_of(ctx: &PageContext, desk: &str) -> Option<(Desk, Space)> {
    let desk: DeskId = desk.parse().ok()?;
    ctx.service().desk_with_space(ctx.viewer(), desk).await.ok().flatten()
}

/// The visitor's own booking that is in the way.
pub(super) fn own_booking(problem: &Problem) -> Option<&str> {
    problem.member("booking").and_then(serde_json::Value::as_str)
}

/// The way to the waitlist, where waiting may help.
pub(super) fn waitlist_button(
    ctx: &PageContext,
    slug: &Slug,
    problem: &Problem,
    (desk, from, to): &(String, String, String),
) -> Markup {
    // Do not offer the waitlist for the user's own booking.
    let is_own = own_booking(problem).is_some();
    let helps = !is_own
        && matches!(
            problem.code(),
            Code::SlotTaken | Code::BufferRequired | Code::DeskBlocked | Code::DeskAssigned
        );

    html! {
        @if helps {
            a.button href=(waitlist::wait_link(slug, desk, from, to)) {
                (icon("clock")) (ctx.locale.t("wait-title"))
            }
        }
    }
}

/// The link that books the start of a time, as far as the member's allowances reach.
pub(super) fn what_fits(
    ctx: &PageContext,
    day: &Day,
    desk: &Desk,
    time: TimeRange,
) -> Option<Markup> {
    let allowance_ends = time.from.plus_ms(*day.allowance_ms.get(&desk.kind())?);
    if allowance_ends >= time.to {
        return None;
    }
    let slot_ends = day.slots_of(desk).map(|slot| slot.interval.ends());
    let last_end = slot_ends.filter(|at| *at <= allowance_ends).max()?;
    let part = Interval::new(time.from, last_end).ok()?;

    let slug = &day.space.details.slug;
    let zone = &day.space.details.time_zone;
    let pairs = [
        ("desk", desk.id.to_string()),
        ("starts_at", links::instant(part.starts())),
        ("ends_at", links::instant(part.ends())),
    ];
    let text = ctx.locale.t_with("book-what-fits", &[("when", ctx.locale.span(part, zone).into())]);
    Some(html! {
        a.button.main href=(links::with_query(&format!("/spaces/{slug}/book"), pairs)) {
            (text)
        }
    })
}
