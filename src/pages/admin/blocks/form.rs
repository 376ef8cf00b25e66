//! The form that takes places, or a whole floor, out of service.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::Instant;
use mesto_booking::model::{Desk, Hall};
use mesto_service::use_cases::WholeSpace;

use super::{floor, list_path, period};
use crate::{
    admin::affected,
    shared::{
        alert::{alert_with, worded_alert},
        context::PageContext,
        dates,
        field::Field,
        form::Form,
    },
};

/// The button that cancels the bookings in the way.
const CANCEL: &str = "cancel";
/// The field with the places and the time for which those bookings were listed.
const LISTED_FOR: &str = "listed_for";
/// A space with more desks gets a list to choose from, which is shorter and selects ranges.
const MAX_CHECKBOXES: usize = 500;

/// The source of the values in the form.
#[derive(Clone, Copy)]
pub(super) enum Input<'a> {
    /// The query of the page, which may name places or a hall.
    Query(&'a Form),
    /// With the list of the bookings in its way, if those are the reason.
    Refused(&'a Form, &'a Problem, &'a Html),
    /// The form of a floor, and the bookings in its way.
    InTheWay(&'a Form, &'a [Html]),
}

impl<'a> Input<'a> {
    const fn form(self) -> &'a Form {
        match self {
            Self::Query(form) | Self::Refused(form, ..) | Self::InTheWay(form, _) => form,
        }
    }

    const fn sent(self) -> Option<&'a Form> {
        match self {
            Self::Query(_) => None,
            _ => Some(self.form()),
        }
    }

    const fn problem(self) -> Option<&'a Problem> {
        match self {
            Self::Refused(_, problem, _) => Some(problem),
            _ => None,
        }
    }

    fn lists_bookings(self) -> bool {
        let has_bookings = |problem: &Problem| problem.member("bookings").is_some();
        matches!(self, Self::InTheWay(..)) || self.problem().is_some_and(has_bookings)
    }

    /// Whether the visitor has come to fill in the form, and not to read the list.
    pub(super) fn is_begun(self) -> bool {
        self.sent().is_some() || ["new", "desks", "hall"].iter().any(|name| self.form().has(name))
    }
}

/// The ids of the chosen places. The checkbox that selects a whole list has them all in one value.
pub(in crate::admin) fn chosen_places(form: &Form) -> BTreeSet<&str> {
    form.all("desks").iter().flat_map(|value| value.split_whitespace()).collect()
}

/// Whether staff have agreed to cancel the bookings in the way. If they changed the places or the
/// time after those were listed, they have agreed to other bookings.
pub(super) fn may_cancel(form: &Form) -> bool {
    let is_as_listed = !form.has(LISTED_FOR) || form.text(LISTED_FOR) == extent(form);
    form.optional(CANCEL).is_some() && is_as_listed
}

/// The places and the time of a form, as one text.
fn extent(form: &Form) -> String {
    let fields = ["hall", "starts_at", "starts_time", "ends_at", "ends_time"];
    let values = fields.into_iter().map(|name| form.text(name));
    let places = chosen_places(form).into_iter().map(str::to_owned);
    values.chain(places).collect::<Vec<_>>().join(",")
}

pub(super) fn show(ctx: &PageContext, whole: &WholeSpace, input: Input<'_>) -> Html {
    let form = input.form();
    let mut halls = whole.halls.iter().map(|(hall, _)| hall);

    let (places, remark) = match halls.find(|hall| hall.id.to_string() == form.text("hall")) {
        Some(hall) => (whole_floor(ctx, hall), notice_field(ctx, form)),
        None => (place_choice(ctx, whole, input), reason_field(ctx, form)),
    };
    frame(ctx, whole, input, &places, remark)
}

/// The form on the page of a place.
pub(in crate::admin) fn of_one_place(ctx: &PageContext, whole: &WholeSpace, place: &Desk) -> Html {
    let blank = Form::of_query(ctx, "");
    let places = html! { input type="hidden" name="desks" value=(place.id); };
    frame(ctx, whole, Input::Query(&blank), &places, reason_field(ctx, &blank))
}

fn frame(
    ctx: &PageContext,
    whole: &WholeSpace,
    input: Input<'_>,
    places: &Html,
    remark: Field,
) -> Html {
    let locale = &ctx.locale;
    let problem = input.problem();
    let details = &whole.space.details;
    let now = Instant::from_ms(ctx.service().now_ms());
    let today = dates::local_date(now, &details.time_zone).to_string();

    html! {
        form.stack.block-form method="post" action=(list_path(details.slug.as_str())) data-send {
            (ctx.hidden_fields())
            @if let Input::InTheWay(_, bookings) = input {
                @let title = locale.t("problem-bookings-in-the-way");
                (worded_alert(ctx, &title, &affected::list(bookings), &[]))
            }
            @if let Input::Refused(_, _, bookings) = input { (alert_with(ctx, problem, bookings)) }

            (places)
            (period(ctx, &today, input.sent(), problem))
            (remark.show(ctx, problem))

            @if input.lists_bookings() {
                input type="hidden" name=(LISTED_FOR) value=(extent(input.form()));
                p.fine { (locale.t("block-keep-bookings")) }
                // Enter presses the first button, which must not be the one that cancels.
                div.buttons {
                    button { (locale.t("block-check-again")) }
                    button.danger name=(CANCEL) value="yes" { (locale.t("block-cancel-bookings")) }
                }
            } @else {
                p.fine { (locale.t("block-review-hint")) }
                button.main { (locale.t("desk-switch-off")) }
            }
        }
    }
}

fn reason_field(ctx: &PageContext, form: &Form) -> Field {
    Field::text("reason", ctx.locale.t("reason"))
        .value(form.text("reason"))
        .hint(ctx.locale.t("block-reason-hint"))
}

fn notice_field(ctx: &PageContext, form: &Form) -> Field {
    Field::text("notice", ctx.locale.t("clear-notice"))
        .value(form.text("notice"))
        .hint(ctx.locale.t("clear-notice-hint"))
}

fn whole_floor(ctx: &PageContext, hall: &Hall) -> Html {
    let name = [("hall", hall.name.to_string().into())];
    html! {
        input type="hidden" name="hall" value=(hall.id);
        p { strong.user-text { (ctx.locale.t_with("block-whole-floor", &name)) } }
    }
}

/// The places that were selected in a list. Without a selection it offers them all.
fn place_choice(ctx: &PageContext, whole: &WholeSpace, input: Input<'_>) -> Html {
    let locale = &ctx.locale;
    let ids = chosen_places(input.form());
    let all = whole.halls.iter().flat_map(|(_, places)| places);
    let selected: Vec<&Desk> =
        all.filter(|place| ids.contains(place.id.to_string().as_str())).collect();

    if selected.is_empty() {
        return html! {
            (floor_links(ctx, whole))
            (all_places(ctx, whole).show(ctx, input.problem()))
        };
    }

    let chips = html! { div.chips { @for place in selected { (chip(place, true)) } } };
    Field::group("desks", locale.t("places-selected"), chips).show(ctx, input.problem())
}

fn floor_links(ctx: &PageContext, whole: &WholeSpace) -> Html {
    let path = list_path(whole.space.details.slug.as_str());
    let halls = whole.halls.iter().filter(|(_, places)| !places.is_empty());

    html! {
        @if floor::is_offered(ctx) && !whole.halls.is_empty() {
            p.links {
                (ctx.locale.t("block-floors"))
                @for (hall, _) in halls {
                    a.user-text href={ (path) "?hall=" (hall.id) } { (hall.name) }
                }
            }
        }
    }
}

fn all_places(ctx: &PageContext, whole: &WholeSpace) -> Field {
    let count: usize = whole.halls.iter().map(|(_, places)| places.len()).sum();
    if count > MAX_CHECKBOXES {
        let options = html! {
            @for (hall, places) in &whole.halls {
                optgroup label=(hall.name) {
                    @for place in places { option value=(place.id) { (place.label) } }
                }
            }
        };
        return Field::select_of("desks", ctx.locale.t("block-desks"), options)
            .flag("multiple", true)
            .attribute("size", 8);
    }

    let halls = html! {
        @for (hall, places) in &whole.halls {
            fieldset.chips {
                legend { (hall.name) }
                @for place in places { (chip(place, false)) }
            }
        }
    };
    Field::group("desks", ctx.locale.t("desk"), halls).attribute("class", "stack").hide_label()
}

fn chip(place: &Desk, is_ticked: bool) -> Html {
    html! {
        label.chip {
            input type="checkbox" name="desks" value=(place.id) checked[is_ticked];
            span { (place.label) }
        }
    }
}
