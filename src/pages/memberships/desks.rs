//! Assigned desks on the membership page: releasing one for days of absence, and taking it back.

use maud::{Html, html};
use mesto_api::{
    memberships::wire::assignment::ReleaseRequest,
    problem::{Code, Problem},
};
use mesto_booking::{Instant, Interval, Refusal, values::DeskId};
use mesto_service::Failure;
use mesto_service::shared::LocalTime;
use mesto_service::shared::json::show_utc;
use mesto_service::use_cases::{AssignedDesk, ReleaseAction};

use crate::{
    PageError, PageResult,
    shared::{
        alert::alert, calls::with_retries, context::PageContext, dates, field::Field, flash::Flash,
        form::Form, locale::Locale, path::PathId,
    },
};

/// A form that was refused.
pub(super) struct RefusedForm<'a> {
    desk: DeskId,
    form: &'a Form,
    pub(super) problem: Problem,
    /// The booking that keeps the desk from being taken back, and its member if they have agreed to
    /// be shown.
    in_the_way: Option<(Interval, Option<String>)>,
}

pub(super) fn title(locale: &Locale, own: &AssignedDesk) -> String {
    let with = [
        ("desk", own.desk.label.to_string().into()),
        ("space", own.space.details.name.to_string().into()),
    ];
    locale.t_with("assigned-desk", &with)
}

/// An assigned desk with its releases, and the form that releases it for some days.
pub(super) fn card(
    ctx: &PageContext,
    own: &AssignedDesk,
    refused: Option<&RefusedForm<'_>>,
) -> Html {
    let locale = &ctx.locale;
    let desk = own.desk.id;
    let refused = refused.filter(|refused| refused.desk == desk);
    let problem = refused.map(|refused| &refused.problem);

    html! {
        section.card {
            h2 { (title(locale, own)) }
            @if let Some((taken, name)) = refused.and_then(|refused| refused.in_the_way.clone()) {
                @let name = name.unwrap_or_else(|| locale.t("take-back-somebody"));
                @let when = ctx.interval(taken, &own.space.details.time_zone);
                div.alert.user-text role="alert" {
                    strong {
                        (locale.t_with(
                            "take-back-booked",
                            &[("name", name.into()), ("when", when.into())],
                        ))
                    }
                    p { (locale.t("take-back-others")) }
                }
            } @else {
                (alert(ctx, problem))
            }

            @for release in &own.releases { (release_row(ctx, own, *release)) }
            form.stack method="post" action={ "/desks/" (desk) "/release" } data-send {
                (ctx.hidden_fields())
                p { (locale.t("release-why")) }
                (day_fields(ctx, own, refused))
                div.actions {
                    button.main { (locale.t("release")) }
                    @if !own.releases.is_empty() {
                        button name="take_back" value="yes" { (locale.t("take-back-days")) }
                    }
                }
            }
        }
    }
}

/// The first and the last day of an absence.
fn day_fields(ctx: &PageContext, own: &AssignedDesk, refused: Option<&RefusedForm<'_>>) -> Html {
    let locale = &ctx.locale;
    let now = Instant::from_ms(ctx.service().now_ms());
    let today = dates::local_date(now, &own.space.details.time_zone);

    // The button beside a release sends other fields of the same names.
    let refused = refused.filter(|refused| refused.form.path().ends_with("/release"));
    let problem = refused.map(|refused| &refused.problem);

    let day = |name: &str, label: &str| {
        Field::input("date", name, locale.t(label))
            .value(refused.map_or_else(|| today.to_string(), |refused| refused.form.text(name)))
            .required(true)
            .error(problem.and_then(|problem| day_error(name, problem)).map(|id| locale.t(id)))
            .show(ctx, problem)
    };
    html! { div.side-by-side { (day("from", "release-from")) (day("until", "release-until")) } }
}

/// The id of the message for a day that is over, or beyond the end of the calendar.
fn day_error(name: &str, problem: &Problem) -> Option<&'static str> {
    let pointer = format!("/{name}");
    let mut errors = problem.errors().iter();
    if errors.any(|error| error.pointer == pointer && error.code == "out_of_range") {
        return Some("release-too-far");
    }
    (name == "until" && problem.code() == Code::InThePast).then_some("release-past")
}

fn release_row(ctx: &PageContext, own: &AssignedDesk, release: Interval) -> Html {
    let locale = &ctx.locale;
    let zone = &own.space.details.time_zone;
    let from = LocalTime::of(release.starts(), zone);
    let until = LocalTime::of_end(release.ends(), zone);

    // Whole days, from minute 0 to minute 1440, are shown as dates.
    let when = match (from.minute, until.minute) {
        (0, 1440) if from.date == until.date => locale.date(from.date),
        (0, 1440) => {
            format!("{} – {}", locale.short_date(from.date), locale.short_date(until.date))
        }
        _ => ctx.interval(release, zone),
    };

    html! {
        form.actions method="post" action={ "/desks/" (own.desk.id) "/take-back" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="from" value=(show_utc(release.starts()));
            input type="hidden" name="until" value=(show_utc(release.ends()));
            span { span.tag.free { (locale.t("release-tag")) } " " (when) }
            button.small aria-label={ (locale.t("take-back")) ": " (when) } {
                (locale.t("take-back"))
            }
        }
    }
}

pub(crate) async fn release(ctx: PageContext, desk: PathId<DeskId>, form: Form) -> PageResult {
    // The form's second button takes the same days back.
    let action = match form.optional("take_back") {
        Some(_) => ReleaseAction::TakeBack,
        None => ReleaseAction::Release,
    };
    change(&ctx, &desk, &form, action).await
}

pub(crate) async fn take_back(ctx: PageContext, desk: PathId<DeskId>, form: Form) -> PageResult {
    change(&ctx, &desk, &form, ReleaseAction::TakeBack).await
}

async fn change(
    ctx: &PageContext,
    desk: &PathId<DeskId>,
    form: &Form,
    action: ReleaseAction,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let desk = desk.parse()?;
    let request = ReleaseRequest { from: form.text("from"), until: form.text("until") };

    let changed = async {
        let absence = request.parse()?;
        let write = form.write();
        with_retries(|| ctx.service().change_release(&caller, write, desk, action, absence)).await
    };

    let Err(failure) = changed.await else {
        let flash = match action {
            ReleaseAction::Release => Flash::new(ctx.locale.t("release-done")).named("released"),
            ReleaseAction::TakeBack => {
                Flash::new(ctx.locale.t("take-back-done")).named("taken-back")
            }
        };
        return Ok(flash.at(ctx, "/membership", ""));
    };

    // These problems are shown on the desk's card. Any other gets an error page.
    let problem = Problem::from(failure.clone());
    let codes = [Code::InvalidFields, Code::SlotTaken, Code::InThePast, Code::Full];
    if !codes.contains(&problem.code()) {
        return Err(PageError::of_form(failure, ctx, form));
    }

    let in_the_way = if let Failure::Refused(refused) = &failure
        && let Refusal::SlotTaken { taken } = refused.refusal
    {
        Some((taken, ctx.service().shown_at(&caller, desk, taken).await?))
    } else {
        None
    };

    let refused = RefusedForm { desk, form, problem, in_the_way };
    super::page(ctx, None, Some(&refused)).await
}
