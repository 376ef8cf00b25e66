//! The answer to a refused form that has all of a space's settings at once.
//!
//! No page shows that form, but one that was opened before an upgrade, or a script, may send it. No
//! tab could hold its input, so it comes back whole, with only its wrong fields in sight.

use axum::{body::Body, http::Response};
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};

use super::{rules::RULES, typed_hours};
use crate::{
    admin::{
        inputs::DAYS,
        layout::{Section, page},
    },
    shared::{alert::alert, context::PageContext, field::Field, form::Form, locale::Locale},
};

/// Renders the page. `warning` takes the place of the alert about the problem.
pub(in crate::admin) fn refused(
    ctx: &PageContext,
    form: &Form,
    problem: &Problem,
    warning: Option<Html>,
) -> Response<Body> {
    let locale = &ctx.locale;
    let title = locale.t("space-settings");

    let main = html! {
        section.narrow.roomy {
            h1 { (title) }
            form.stack method="post" action=(form.path()) data-send {
                input type="hidden" name="form" value=(ctx.csrf_token());
                (warning.unwrap_or_else(|| alert(ctx, Some(problem))))
                @for (name, value) in form.pairs() {
                    @if is_wrong(problem, name) {
                        (field(locale, name).value(value).show(ctx, Some(problem)))
                    } @else {
                        input type="hidden" name=(name) value=(value);
                    }
                }

                // With its old revision, it would only be refused again.
                @if problem.code() != Code::VersionMismatch { button.main { (locale.t("save")) } }
                a.button data-back href=(form.path()) { (locale.t("back")) }
            }
        }
    };

    page(ctx, Section::Spaces, title, &main).status(problem.code().status()).show(ctx)
}

fn is_wrong(problem: &Problem, name: &str) -> bool {
    let prefix = format!("/{name}/");
    let mut pointers = problem.errors().iter().map(|error| format!("{}/", error.pointer));
    let is_taken_slug = name == "slug" && problem.code() == Code::SlugTaken;
    is_taken_slug || pointers.any(|pointer| pointer.starts_with(&prefix))
}

fn field(locale: &Locale, name: &str) -> Field {
    if let Some(number) = DAYS.iter().position(|day| typed_hours::field(day) == name) {
        return Field::text(name, locale.t(&format!("weekday-{}", number + 1)));
    }
    if let Some(rule) = RULES.iter().find(|rule| rule.field() == name) {
        return Field::text(name, rule.label(locale));
    }

    match name {
        "closures" => Field::textarea(name, locale.t("holidays"), 4).errors_by_line(),
        "description" => Field::textarea(name, locale.t("description"), 3),
        "charge_percent" => Field::text(name, locale.t("room-weight")),
        "code" => Field::text(name, locale.t("invoice-code")),
        "name" => Field::text(name, locale.t("place-name")),
        "address" => Field::text(name, locale.t("space-address")),
        "slug" => Field::text(name, locale.t("space-slug")).hint(locale.t("space-slug-hint")),
        "time_zone" => Field::text(name, locale.t("space-time-zone")),
        "slot_minutes" => Field::text(name, locale.t("space-slot")),
        "visibility" => Field::text(name, locale.t("space-visibility")),
        _ => Field::textarea(name, locale.t("questions"), 2),
    }
}
