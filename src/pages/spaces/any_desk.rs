//! "Any free desk": one tap books a desk for the time and the filters that the page shows.

use axum::extract::Path;
use maud::{Html, html};
use mesto_booking::model::{DeskKind, Space};
use mesto_service::Failure;
use mesto_service::shared::entropy::random;
use mesto_service::use_cases::{NewBooking, NewDetails};

use super::{DayParams, DeskState, offers::Offers, search::Search};
use crate::{
    PageError, PageResult,
    bookings::{conflict_page, done},
    meetings::details::Asked,
    shared::{
        calls::with_timed_retries, context::PageContext, flash::Flash, form::Form,
        layout::redirect, links,
    },
};

/// `query` says which time is meant. Without it, the query of the page that holds the button does.
pub(crate) fn button(ctx: &PageContext, space: &Space, query: Option<&str>) -> Html {
    html! {
        @if ctx.caller().is_some() {
            form.any-desk method="post" action={ "/spaces/" (space.details.slug) "/any-desk" }
                data-send
            {
                (ctx.hidden_fields())
                @if let Some(query) = query { input type="hidden" name="query" value=(query); }
                button.small.main { (ctx.locale.t("any-desk")) }
            }
        }
    }
}

pub(crate) async fn book(ctx: PageContext, Path(space): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let page = form.optional("query").unwrap_or_else(|| ctx.back().to_owned());
    let query = page.split_once('?').map_or("", |(_, query)| query);
    let search = Search::of(&ctx, &space, query).await?;
    let view = search.view();

    // The search replaces a time that has passed, but nobody has seen the new one yet.
    let asked = DayParams::parse(query);
    let shown = search.exact_params();
    if asked.date.is_some_and(|date| Some(date) != shown.date)
        || asked.from.is_some_and(|from| Some(from) != shown.from)
    {
        let flash = Flash::refusal(ctx.locale.t("any-desk-late"));
        return Ok(flash.at(&ctx, &shown.link(&view.path()), ""));
    }

    let desks = view.day.desks.iter().map(|(desk, cells)| (desk, cells.as_slice()));
    let free: Vec<_> = desks
        .filter(|(desk, _)| desk.kind() == DeskKind::Desk && view.fits(desk))
        .filter(|(desk, cells)| view.state(desk, cells) == DeskState::Free)
        .collect();
    let offers = Offers::of(&view, &free).await;

    // The member's own desk comes first, then the hall on the page. Chance keeps apart two who tap
    // at the same moment. A desk that is not on offer is tried last, since this may be a form that
    // is sent again, whose first answer is kept.
    let hall = view.hall().map(|hall| hall.id);
    let salt = random::<32>(ctx.service().entropy());
    let chance = |number: u64| *blake3::keyed_hash(&salt, &number.to_be_bytes()).as_bytes();
    let best = free.iter().min_by_key(|(desk, _)| {
        (
            offers.at(desk).is_none(),
            desk.owner() != Some(caller.user),
            Some(desk.hall) != hall,
            chance(desk.id.number()),
        )
    });

    let Some((desk, time)) = best.and_then(|(desk, _)| Some((desk.id, view.chosen_for(desk)?)))
    else {
        return Ok(Flash::refusal(ctx.locale.t("any-desk-none")).back(&ctx, &view.path()));
    };

    // Questions, a request and a booking that cannot be cancelled need the confirmation page.
    let asked = Asked::at(&ctx, desk).await;
    if asked.needs_approval
        || asked.questions.iter().any(|question| question.is_required)
        || crate::bookings::deadlines::is_binding(&ctx, view.day.space.id, &[desk], time.from)
    {
        let pairs = [
            ("desk", desk.to_string()),
            ("starts_at", links::instant(time.from)),
            ("ends_at", links::instant(time.to)),
        ];
        let url = links::with_query(&format!("{}/book", view.path()), pairs);
        return Ok(redirect(&url, Vec::new()));
    }

    let wanted = NewBooking { user: None, desk, starts_at: time.from, ends_at: Some(time.to) };
    let answered = NewDetails { answers: form.answers(), ..NewDetails::default() };
    match with_timed_retries(|| {
        ctx.service().book(&caller, form.write(), form.channel(), wanted, &answered)
    })
    .await
    {
        (Ok(booked), waited) => Ok(done(&ctx, &booked.value.details.booking, "booked", waited)),
        (Err(failure @ Failure::Refused(_)), _) => {
            let place = (desk.to_string(), links::instant(time.from), links::instant(time.to));
            conflict_page(&ctx, &form.to("/bookings"), failure, &place, None).await
        }
        (Err(failure), _) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
