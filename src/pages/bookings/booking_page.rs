//! The page of one booking.

use maud::{Html, html};
use mesto_booking::model::{Booking, BookingStatus, Cost, Extra, User};
use mesto_booking::values::BookingId;
use mesto_service::use_cases::{BookingWithPlace, Day, WhichDay};
use mesto_service::{Caller, Consistency, Failure};

use super::{
    Status, actions, amount, arrival, deadlines, is_anothers, late_check_in, overrides, picture,
    running, series, sheet, title, unavailable_id, undo, waitlist, whose,
};
use crate::{
    PageResult,
    meetings::{
        details::{self, Asked},
        meeting_page,
    },
    shared::{
        calls::read,
        context::PageContext,
        dates,
        layout::{NavItem, Page, icon},
        path::PathId,
    },
    spaces::{DayParams, TimeRange, traits},
};

pub(crate) async fn show(ctx: PageContext, id: PathId<BookingId>) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let read = match read(|consistency| ctx.service().booking_with_place(&caller, consistency, id))
        .await
    {
        Err(Failure::NotFound(_)) => return meeting_page::show(&ctx, id).await,
        own => own?,
    };
    let placed = &read.indexed.value;
    let booking = &placed.shown.details.booking;

    let zone = &placed.shown.details.time_zone;
    let date = dates::local_date(booking.interval.starts(), zone);
    let nights = DayParams::at(booking.interval.into(), zone).end_day;
    let which = (WhichDay::On(date), nights);
    let day = ctx.service().days_of_booking(&caller, booking.space, which).await?;

    let view = BookingView {
        ctx: &ctx,
        placed,
        day: &day,
        related_links: related_links(&ctx, &caller, placed).await,
        asked: Asked::at(&ctx, booking.desk).await,
        holder: ctx.service().whose(&caller, booking)?,
        extras: ctx.service().extras_of_booking(&caller, booking)?,
    };
    let main = view.show();

    let title = ctx.locale.t_of(
        "booking-title",
        placed.desk.kind(),
        &[("desk", placed.desk.label.to_string().into())],
    );
    Ok(Page::new(title, NavItem::Bookings, main).as_of(&read).show(&ctx))
}

/// Renders links to the booking's series and, for the organiser, to its group.
async fn related_links(ctx: &PageContext, caller: &Caller, placed: &BookingWithPlace) -> Html {
    let locale = &ctx.locale;
    let booking = &placed.shown.details.booking;
    let can_open_group = match booking.group {
        Some(group) => ctx.service().group(caller, Consistency::LOCAL, group).await.is_ok(),
        None => false,
    };

    html! {
        @if let Some(series) = booking.series {
            p { (icon("repeat")) " " a href={ "/series/" (series) } { (locale.t("series")) } }
        }
        @if let Some(group) = booking.group {
            p {
                (icon("people")) " "
                @if can_open_group {
                    a href={ "/groups/" (group) } { (locale.t("group")) }
                } @else {
                    (locale.t("group"))
                }
            }
        }
    }
}

/// Everything that a booking's page shows.
struct BookingView<'a> {
    ctx: &'a PageContext,
    placed: &'a BookingWithPlace,
    day: &'a Day,
    related_links: Html,
    asked: Asked,
    holder: Option<User>,
    extras: Vec<(Extra, Option<Cost>)>,
}

impl BookingView<'_> {
    fn booking(&self) -> &Booking {
        &self.placed.shown.details.booking
    }

    fn is_archived(&self) -> bool {
        self.placed.space.is_archived() || self.placed.desk.is_archived()
    }

    /// Whether the page may show the plan and link to the place: it is neither archived nor
    /// hidden from the visitor.
    fn is_place_visible(&self) -> bool {
        let is_hidden = self.ctx.sees_only_public() && self.placed.space.is_private();
        !self.is_archived() && !is_hidden
    }

    /// A message that does not address staff as the owner of another user's booking.
    fn message(&self, id: &str) -> String {
        self.ctx.locale.t_for(id, is_anothers(self.ctx, self.placed))
    }

    fn show(&self) -> Html {
        let Self { ctx, placed, day, .. } = *self;
        let booking = self.booking();
        let is_active = placed.shown.status == BookingStatus::Active;
        // An offer from the waitlist has its buttons even once its time has begun.
        let is_upcoming =
            is_active && (booking.interval.starts() > day.now || booking.hold.is_some());
        let can_cancel = is_upcoming && !deadlines::is_past_deadline(ctx, placed);
        let time = TimeRange::from(booking.charged());

        html! {
            div.confirm {
                section.ticket {
                    p.eyebrow { (Status::of(booking, day.now).label(&ctx.locale)) }
                    h1 {
                        @if self.asked.is_room && self.is_place_visible() {
                            a href=(crate::rooms::path(booking.desk)) { (placed.desk.label) }
                        } @else {
                            (placed.desk.label)
                        }
                    }
                    (self.facts())
                    (self.state())
                    (self.related_links)
                    (crate::admin::customers::links_of(ctx, &placed.shown.details))

                    (running::actions(ctx, placed, day.now))
                    @if is_upcoming {
                        (self.upcoming_actions())
                    } @else if is_active && self.lacks_answers() {
                        p { (self.edit_link()) }
                    }
                    @if !can_cancel && undo::is_single(booking) { (undo::button(ctx, booking)) }
                    @if !self.is_archived() { (undo::restore_button(ctx, booking)) }
                    @if is_active { (self.more(is_upcoming)) } @else { (self.link_to_list()) }
                }

                @if self.is_place_visible() {
                    (picture(ctx, day, &placed.hall, &[placed.desk.id], time))
                }
            }
        }
    }

    /// The person, time and place, as a description list.
    fn facts(&self) -> Html {
        let Self { ctx, placed, .. } = *self;
        let locale = &ctx.locale;
        let booking = self.booking();
        let traits = traits(ctx, &placed.desk);
        let zone = &placed.shown.details.time_zone;
        let instructions =
            ctx.caller().and_then(|caller| ctx.service().instructions_for(caller, booking));

        html! {
            dl.facts {
                (title::facts(ctx, &placed.shown.details))
                @if is_anothers(ctx, placed) {
                    dt { (locale.t(if booking.is_guest() { "host" } else { "who" })) }
                    dd.who { (whose(self.holder.as_ref())) }
                }

                dt { (locale.t("when")) }
                dd {
                    strong { (ctx.interval(booking.interval, zone)) }
                    br;
                    @if booking.whole_slots.is_some() {
                        (super::running::charged_time(ctx, &placed.shown.details))
                    } @else {
                        (locale.length(booking.interval.length_ms()))
                    }
                }

                dt { (locale.t("where")) }
                dd {
                    (placed.space.details.name) ", " (placed.hall.name)
                    @if let Some(name) = placed.zone_name() { ", " (name) }
                }

                (amount::facts(ctx, placed.shown.cost.as_ref(), &self.extras))

                @if !traits.is_empty() {
                    dt { (locale.t("has")) }
                    dd { (traits.join(", ")) }
                }
                (details::facts(ctx, &placed.shown.details))
                (arrival::facts(ctx, instructions))
                (arrival::obstacle(ctx, booking))
            }
        }
    }

    /// How the booking stands: its approval, an unavailable desk, the check-in and notices.
    fn state(&self) -> Html {
        let Self { ctx, placed, day, .. } = *self;
        let locale = &ctx.locale;
        let booking = self.booking();

        html! {
            @if booking.is_pending() {
                p {
                    (ctx.email_text("pending-why", &[]))
                    @if is_anothers(ctx, placed) {
                        " " a href="/admin/requests" { (locale.t("requests")) }
                    }
                }
                (details::take_back(ctx, booking))
            }

            @if placed.shown.status != BookingStatus::Past
                && let Some(why) = booking.unavailable.get()
            {
                p.alert {
                    strong { (locale.t(unavailable_id(why))) ". " }
                    @if booking.is_active() && booking.checked_in_at.is_none() {
                        @if booking.interval.starts() <= day.now {
                            (locale.t("unavailable-running-why"))
                        } @else {
                            (locale.t("unavailable-why"))
                        }
                    }
                }
            }

            @if let Some(text) = overrides::sentence(locale, "override-done", booking.overrides()) {
                p.fine { (text) }
            }

            (running::check_in(ctx, placed, day.now))
            (running::check_in_ahead(ctx, placed, day.now))
            @if booking.checked_in_at.is_some() {
                p.fine { (icon("check")) " " (self.message("checked-in")) }
            }
            @if booking.released_at.is_some() {
                p.fine { (locale.t_of("released", placed.desk.kind(), &[])) }
            }
            (super::no_show::after_release(ctx, &placed.shown))
            @if let Some(caller) = ctx.caller() && ctx.service().may_check_in_late(caller, booking) {
                (late_check_in::form(ctx, placed.shown.details.booking.id))
            }

            @if let Some(notice) = &placed.shown.details.notice { p.alert.user-text { (notice) } }
            @if !self.is_charge_under_more() { (self.charge()) }
        }
    }

    /// Whether the booking is waived, and staff's links to waive and correct it.
    fn charge(&self) -> Html {
        crate::admin::statements::waive::on_booking_page(self.ctx, &self.placed.shown.details)
    }

    /// A waiver is a fact to be seen, and a booking that is over has no other actions.
    fn is_charge_under_more(&self) -> bool {
        self.placed.shown.status == BookingStatus::Active && !self.booking().is_waived()
    }

    fn lacks_answers(&self) -> bool {
        self.asked.is_missing(&self.placed.shown.details)
    }

    /// Whether "Change booking" opens the sheet, as for an upcoming meeting. A desk's opens the plan.
    fn is_changed_on_sheet(&self) -> bool {
        let booking = self.booking();
        let is_upcoming = booking.interval.starts() > self.day.now && booking.hold.is_none();
        self.asked.is_room && is_upcoming && self.is_place_visible() && !self.lacks_answers()
    }

    fn edit_link(&self) -> Html {
        let id = if self.lacks_answers() {
            "details-answer"
        } else if self.is_changed_on_sheet() {
            "move"
        } else if self.asked.is_room {
            "sheet-edit-meeting"
        } else {
            "sheet-edit"
        };

        html! {
            @if self.is_place_visible() {
                a.button.small #edit href={ "/bookings/" (self.booking().id) "/edit" } {
                    (self.ctx.locale.t(id))
                }
            }
        }
    }

    /// The usual actions until the booking starts: change it, or cancel it.
    fn upcoming_actions(&self) -> Html {
        let Self { ctx, placed, .. } = *self;
        html! {
            @if let Some(hold) = self.booking().hold {
                p { (waitlist::held_until(ctx, placed, hold.until)) }
            }
            (deadlines::deadline(ctx, placed))
            div.actions {
                @if self.is_changed_on_sheet() {
                    (self.edit_link()) (super::cancel_action(ctx, placed))
                } @else {
                    @if self.lacks_answers() { (self.edit_link()) }
                    (actions(ctx, placed))
                }
            }
        }
    }

    /// The fold with the rarer actions of an active booking.
    fn more(&self, is_upcoming: bool) -> Html {
        let Self { ctx, placed, .. } = *self;
        let locale = &ctx.locale;
        let booking = self.booking();
        let time = TimeRange::from(booking.charged());
        let can_cancel = is_upcoming && !deadlines::is_past_deadline(ctx, placed);

        html! {
            details #booking-more {
                summary { (locale.t("booking-more")) }
                @if !self.is_changed_on_sheet() && !self.lacks_answers() { p { (self.edit_link()) } }
                p {
                    a href={ "/bookings/" (booking.id) "/calendar.ics" } download {
                        (locale.t("add-to-calendar"))
                    }
                }
                @if self.asked.is_room && self.is_place_visible() {
                    (crate::meetings::room_feed::link(ctx, booking.desk))
                }
                @if is_upcoming && !is_anothers(ctx, placed) {
                    p { (sheet::guest_link(ctx, &placed.space, None, Some(time))) }
                }
                @if self.is_charge_under_more() { (self.charge()) }
                (self.link_to_list())

                @if can_cancel && let Some(series) = booking.series {
                    @let from = Some(booking.interval.starts());
                    (series::cancel_form(ctx, series, from, &locale.t("series-cancel-from")))
                }
            }
        }
    }

    fn link_to_list(&self) -> Html {
        let locale = &self.ctx.locale;
        html! {
            @if is_anothers(self.ctx, self.placed) {
                p {
                    a href={ "/admin/bookings?space=" (self.placed.space.details.slug) } {
                        (locale.t("admin-bookings"))
                    }
                }
            } @else {
                p { a href="/bookings" { (locale.t("all-bookings")) } }
            }
        }
    }
}
