//! The card of the chosen desk, with the button that books it.
//!
//! `assets/desk-card.js` fills it. Without scripts it stays hidden, and each desk is a link to the
//! booking sheet.

use maud::{Html, html};
use mesto_booking::model::DeskKind;

use super::search::Search;
use crate::{
    bookings::deadlines,
    shared::{form::MAX_AMOUNT, layout::icon, links},
};

/// Stands for the time in the button's message, which is cut there.
const TIME_MARK: &str = "\u{fffc}";

impl Search<'_> {
    pub(super) fn card(&self) -> Html {
        let locale = &self.ctx.locale;
        let never = if self.day().opens.is_some() { "free-not-yet" } else { "free-never" };

        html! {
            section.desk-card #desk hidden tabindex="-1" aria-label=(locale.t("desk-card")) {
                h2 {
                    span #desk-kind { (locale.t_of("desk-kind-name", DeskKind::Desk, &[])) } " "
                    span #desk-label {} " " span.tag #desk-state {}
                }
                button #desk-close type="button" aria-label=(locale.t("notice-close")) {
                    (icon("cross"))
                }
                p.fine #desk-facts {}
                div.daybar #desk-bar aria-hidden="true" {}
                p.fine #desk-times data-some=(locale.t("free-times")) data-none=(locale.t(never)) {}
                p.find-note #desk-refusal {}

                @if self.moving.is_none() { (self.card_links()) }
                @if self.ctx.caller().is_some() {
                    (self.card_form())
                } @else {
                    a.button.main #desk-link href="/sign-in" { (locale.t("sign-in-to-book")) }
                }
            }
        }
    }

    /// The script gives each link the desk and the time.
    fn card_links(&self) -> Html {
        let locale = &self.ctx.locale;
        let path = self.view().path();

        html! {
            p.desk-links {
                a #desk-again data-path={ (path) "/again" } { (locale.t("series-title")) }
                @if self.may_host() {
                    a #desk-guest data-path={ (path) "/guest" } { (locale.t("guest-book")) }
                }
                a #desk-wait data-path={ (path) "/wait" } { (locale.t("wait-title")) }
            }
        }
    }

    fn card_form(&self) -> Html {
        let ctx = self.ctx;
        let view = self.view();
        let (action, id) = match self.params.moving {
            Some(booking) => (format!("/bookings/{booking}/move"), "card-move"),
            None => ("/bookings".to_owned(), "card-book"),
        };
        let words = ctx.locale.t_with(id, &[("when", TIME_MARK.into())]);
        let (before, after) = words.split_once(TIME_MARK).unwrap_or((&words, ""));

        html! {
            form #desk-form method="post" action=(action) autocomplete="off" data-send {
                (ctx.hidden_fields())
                input type="hidden" name="desk" value="";
                @if ctx.service().has_amounts() {
                    input type="hidden" name=(MAX_AMOUNT) value="" disabled;
                }
                @if let Some(chosen) = self.chosen {
                    input type="hidden" name="starts_at" value=(links::instant(chosen.from));
                    input type="hidden" name="ends_at" value=(links::instant(chosen.to));
                }
                @if let Some(moving) = &self.moving {
                    input type="hidden" name="version" value=(moving.shown.details.booking.version);
                } @else {
                    input type="hidden" name="back" value=(self.exact_params().link(&view.path()));
                }

                @if view.moving.is_none_or(|moving| moving.running.is_none()) {
                    (deadlines::for_plan(ctx, view.desks().map(|(desk, _)| desk)))
                }
                button.main { span { (before) b #desk-when {} (after) span #desk-price {} } }
            }
        }
    }

    pub(super) fn may_host(&self) -> bool {
        let space = self.day().space.id;
        self.ctx.caller().is_some_and(|caller| self.ctx.service().may_host_in(caller, space))
    }
}
