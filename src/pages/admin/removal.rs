//! The pages that remove and restore a space, a hall or a desk.
//!
//! A removal asks first, and again if bookings are ahead.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::{problem::Problem, spaces::wire::RemovalRequest};
use mesto_booking::Refusal;
use mesto_booking::model::{Desk, InTheWay};
use mesto_booking::values::TimeZoneName;
use mesto_service::Failure;
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::{ArchivedParts, Located, TargetName, WholeSpace};
use serde::Deserialize;

use super::{
    bookings::occupant_name,
    context::AdminContext,
    done,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        form::Form,
        links::encoded,
        path::parse_id,
    },
};

/// The path parameters of all these routes.
#[derive(Deserialize)]
pub(crate) struct PathParams {
    space: String,
    hall: Option<String>,
    desk: Option<String>,
}

impl PathParams {
    fn target(&self) -> Result<TargetName<'_>, Failure> {
        Ok(match (&self.hall, &self.desk) {
            (_, Some(desk)) => TargetName::Desk(parse_id(desk)?),
            (Some(hall), None) => TargetName::Hall(&self.space, hall),
            (None, None) => TargetName::Space(&self.space),
        })
    }

    /// The page of the space, the list of its halls, or the page of the desk's hall.
    fn back(&self) -> String {
        let space = format!("/admin/spaces/{}", encoded(&self.space));
        match (&self.hall, &self.desk) {
            (Some(hall), Some(_)) => format!("{space}/halls/{}", encoded(hall)),
            (Some(_), None) => format!("{space}/places?tab=floors"),
            (None, _) => space,
        }
    }
}

/// A form that was refused, with the bookings that it was refused for.
struct RefusedForm<'a> {
    form: &'a Form,
    problem: Problem,
    bookings: Vec<InTheWay>,
    more: bool,
}

pub(crate) async fn form(admin_ctx: AdminContext, Path(names): Path<PathParams>) -> PageResult {
    removal_page(&admin_ctx, &names, None).await
}

/// Renders the question. After a refusal, it lists the bookings ahead and offers to cancel them.
async fn removal_page(
    admin_ctx: &AdminContext,
    names: &PathParams,
    sent: Option<RefusedForm<'_>>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let target = names.target()?;
    let found = read(|consistency| service.locate(admin, consistency, target)).await?;
    let Located { space, hall, desk } = &found.indexed.value;

    let home = format!("/admin/spaces/{}", space.details.slug);
    let (id, name, path) = match (hall, desk) {
        (_, Some(desk)) => (
            "remove-desk-title",
            desk.label.to_string(),
            format!("{home}/halls/{}/desks/{}", desk.hall, desk.id),
        ),
        (Some(hall), None) => {
            ("remove-hall-title", hall.name.to_string(), format!("{home}/halls/{}", hall.id))
        }
        (None, None) => ("remove-space-title", space.details.name.to_string(), home),
    };
    let title = locale.t_with(id, &[("name", name.into())]);

    let owner_ids = Vec::from_iter(desk.iter().filter_map(Desk::owner));
    let owners = read(|consistency| service.owners(admin, consistency, &owner_ids)).await?;
    let owner = owners.indexed.value.into_iter().flatten().next();

    let mut lines = Vec::new();
    for booking in sent.iter().flat_map(|sent| &sent.bookings) {
        lines.push(booking_item(admin_ctx, booking, &space.details.time_zone).await?);
    }

    let problem = sent.as_ref().map(|sent| &sent.problem);
    let main = html! {
        div.page-head { h1 { (title) } }
        form.card.stack method="post" action={ (path) "/remove" } data-send {
            (ctx.hidden_fields())
            (alert(ctx, problem))
            p { (locale.t("remove-why")) }
            @if let Some(owner) = owner {
                p.alert.user-text {
                    (locale.t_with("remove-assigned", &[("name", owner.name().to_owned().into())]))
                }
            }

            @if let Some(sent) = &sent {
                @if !lines.is_empty() {
                    ul { @for line in lines { (line) } @if sent.more { li { "…" } } }
                }
                input type="hidden" name="cancel_bookings" value="yes";
                (Field::text("notice", locale.t("clear-notice"))
                    .value(sent.form.text("notice"))
                    .hint(locale.t("clear-notice-hint"))
                    .show(ctx, problem))
            }

            div.actions {
                button.danger {
                    (locale.t(if sent.is_some() { "remove-and-cancel" } else { "remove-do" }))
                }
                a.button href=(names.back()) { (locale.t("remove-keep")) }
            }
        }
    };

    let section = if hall.is_some() { Section::Places } else { Section::Spaces };
    Ok(page(ctx, section, title, &main).as_of(&found).status_of(problem).show(ctx))
}

/// Renders a booking that is in the way of a removal, with its occupant.
async fn booking_item(
    admin_ctx: &AdminContext,
    booking: &InTheWay,
    zone: &TimeZoneName,
) -> Result<Html, Failure> {
    let AdminContext { ctx, caller, .. } = admin_ctx;
    let service = ctx.service();
    let label = service.desk_label(booking.desk).await?.unwrap_or_default();
    let when = ctx.locale.short_interval(booking.interval, zone);

    let shown = read(|consistency| service.booking(caller, consistency, booking.booking))
        .await?
        .indexed
        .value;
    let user = service.user_of_booking(caller, &shown.details.booking)?;
    let name = occupant_name(ctx, &ListedBooking { shown, user });

    Ok(html! {
        li {
            a href={ "/bookings/" (booking.booking) } { (label) ", " (when) }
            " · " (name)
        }
    })
}

pub(crate) async fn remove(
    admin_ctx: AdminContext,
    Path(names): Path<PathParams>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let request = RemovalRequest {
        cancel_bookings: form.optional("cancel_bookings").is_some(),
        notice: form.optional("notice"),
    };

    let removed = async {
        let target = names.target()?;
        let options = request.parse()?;
        with_retries(|| ctx.service().remove(admin, form.write(), target, &options)).await
    };
    let failure = match removed.await {
        Ok(removed) => {
            let (word, page) = match (removed.value.is_deleted, &names.hall) {
                (true, None) => ("deleted", "/admin/spaces".to_owned()),
                (true, Some(_)) => ("deleted", names.back()),
                (false, _) => ("archived", names.back()),
            };
            return Ok(done(ctx, word).at(ctx, &page, ""));
        }
        Err(failure) => failure,
    };

    let (bookings, more) = match &failure {
        Failure::Refused(refused) => match &refused.refusal {
            Refusal::BookingsAhead { bookings, more } => (bookings.clone(), *more),
            _ => return Err(crate::PageError::of_form(failure, ctx, &form)),
        },
        _ => (Vec::new(), false),
    };
    let problem = form.problem(ctx, failure)?;
    let sent = RefusedForm { form: &form, problem, bookings, more };
    removal_page(&admin_ctx, &names, Some(sent)).await
}

pub(crate) async fn restore(
    admin_ctx: AdminContext,
    Path(names): Path<PathParams>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let target = names.target()?;
    form.submit(ctx, || ctx.service().restore(admin, form.write(), target)).await?;
    Ok(done(ctx, "restored").at(ctx, &names.back(), ""))
}

/// The banner of an archived space or hall, whose page is at `path`.
pub(super) fn banner(ctx: &PageContext, path: &str, name: &str) -> Html {
    html! {
        div.banner #archived {
            p { (ctx.locale.t("archived-why")) }
            (restore_button(ctx, path, name))
        }
    }
}

/// A space's archived halls and desks, each with the button that restores it.
pub(super) fn archived_parts(ctx: &PageContext, whole: &WholeSpace, parts: &ArchivedParts) -> Html {
    let locale = &ctx.locale;
    let home = format!("/admin/spaces/{}", whole.space.details.slug);
    let halls =
        parts.halls.iter().map(|hall| (format!("{home}/halls/{}", hall.id), hall.name.to_string()));
    let desks = parts.desks.iter().map(|desk| {
        let hall = whole.halls.iter().find(|(hall, _)| hall.id == desk.hall);
        let hall = hall.map_or("", |(hall, _)| hall.name.as_str());
        (
            format!("{home}/halls/{}/desks/{}", desk.hall, desk.id),
            format!("{} · {hall}", desk.label),
        )
    });
    let archived: Vec<_> = halls.chain(desks).collect();

    html! {
        @if !archived.is_empty() {
            h2.after-card { (locale.t("archived-parts")) }
            ul.people #archived-parts {
                @for (path, name) in &archived {
                    li.card { strong { (name) } (restore_button(ctx, path, name)) }
                }
            }
        }
    }
}

fn restore_button(ctx: &PageContext, path: &str, name: &str) -> Html {
    let word = ctx.locale.t("restore");
    html! {
        form method="post" action={ (path) "/restore" } data-send {
            (ctx.hidden_fields())
            button.small aria-label={ (word) ": " (name) } { (word) }
        }
    }
}
