//! The page of a tablet at a room or in the lobby. Its cookie holds the device's token.

use axum::{
    Json,
    http::{HeaderMap, header},
    response::IntoResponse,
};
use maud::{Html, html};
use mesto_api::{extract::ClientAddress, problem::Problem};
use mesto_booking::model::Device;
use mesto_booking::values::MINUTE_MS;
use mesto_booking::{Instant, Refusal};
use mesto_service::Failure;
use mesto_service::use_cases::{DisplayAction, DisplayedMeeting, RoomNow, RoomState, Screen};

use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::with_retries,
        context::PageContext,
        day_bar, errors,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page, redirect},
        links,
    },
};

const PATH: &str = "/display";
const COOKIE: &str = "mesto_display";
/// The most later meetings that a room lists.
const MAX_NEXT: usize = 4;
/// The most lengths of a new booking that are offered without thinning them out.
const MAX_LENGTHS: usize = 5;

/// The device whose token is in the cookie.
async fn device(ctx: &PageContext, headers: &HeaderMap) -> Result<Device, Failure> {
    ctx.set_return_page(PATH);
    ctx.service().authenticate_device(ctx.sent_cookie(headers, COOKIE).unwrap_or_default()).await
}

pub(crate) async fn show(ctx: PageContext, headers: HeaderMap) -> PageResult {
    let screen = match device(&ctx, &headers).await.and_then(|device| ctx.service().screen(&device))
    {
        Ok(screen) => Some(screen.value),
        Err(Failure::Unauthenticated) => return Ok(pairing(&ctx, "", None)),
        // The script keeps trying, which an error page would not.
        Err(_) => None,
    };

    let main = html! {
        div #display {
            p.banner.stale #display-stale role="alert" hidden[screen.is_some()] {
                (ctx.locale.t("display-stale"))
            }
            div #display-live {
                @if let Some(screen) = &screen {
                    (live(&ctx, screen))
                } @else {
                    h1 { (ctx.locale.t("display")) }
                }
            }
        }
    };

    let mut response = Page::new(ctx.locale.t("display"), NavItem::Elsewhere, main)
        .wide()
        .scripts(&["display.js"])
        .show(&ctx);
    response.headers_mut().append(
        header::SET_COOKIE,
        ctx.remember(COOKIE, ctx.sent_cookie(&headers, COOKIE).unwrap_or_default()),
    );
    Ok(response)
}

/// The part of the page that changes, for its script. `state` differs only when the screen does.
pub(crate) async fn screen(ctx: PageContext, headers: HeaderMap) -> PageResult {
    let body = match device(&ctx, &headers).await.and_then(|device| ctx.service().screen(&device)) {
        Ok(screen) => {
            let screen = screen.value;
            let state = format!("{:?} {}", screen.rooms, screen.now.as_ms() / 60_000);
            serde_json::json!({
                "state": blake3::hash(state.as_bytes()).to_string(),
                "live": live(&ctx, &screen).into_string(),
            })
        }
        Err(Failure::Unauthenticated) => serde_json::json!({"revoked": true}),
        Err(failure) => return Err(failure.into()),
    };

    // A tablet may never load its page again, so each request renews the cookie.
    let cookie = ctx.remember(COOKIE, ctx.sent_cookie(&headers, COOKIE).unwrap_or_default());
    Ok(([(header::CACHE_CONTROL, "no-store")], [(header::SET_COOKIE, cookie)], Json(body))
        .into_response())
}

fn live(ctx: &PageContext, screen: &Screen) -> Html {
    let title = match &screen.rooms[..] {
        [room] => room.desk.label.to_string(),
        _ => screen.space.to_string(),
    };
    html! {
        div.page-head {
            h1 { (title) }
            p.clock { (ctx.locale.time(screen.now, &screen.time_zone)) }
        }
        div.display-rooms.single[screen.rooms.len() == 1] {
            @for one in &screen.rooms { (room(ctx, screen, one)) }
        }
    }
}

fn room(ctx: &PageContext, screen: &Screen, room: &RoomNow) -> Html {
    let locale = &ctx.locale;
    let zone = &screen.time_zone;
    let with_time = |id, at| locale.t_with(id, &[("time", locale.time(at, zone).into())]);
    let running = room.meetings.first().filter(|meeting| meeting.interval.contains(screen.now));
    let later = &room.meetings[usize::from(running.is_some())..];
    let (class, state) = match room.state {
        RoomState::Taken { until } => ("taken", with_time("display-taken", until)),
        RoomState::Unavailable => ("shut", locale.t("display-closed")),
        RoomState::Free { until: Some(at) } => ("free", with_time("display-free-until", at)),
        RoomState::Free { until: None } => ("free", locale.t("display-free")),
    };

    let about = |meeting: &DisplayedMeeting| {
        html! {
            strong { (locale.span(meeting.interval, zone)) }
            @if let Some(title) = &meeting.title { " " span.user-text { (title) } }
            @if meeting.is_checked_in { " " span.tag.free { (locale.t("today-arrived")) } }
        }
    };
    let shown_later = if room.actions.is_empty() { usize::MAX } else { MAX_NEXT };

    html! {
        section class={ "card " (class) } {
            h2 { @if screen.rooms.len() > 1 { span { (room.desk.label) } } (state) }
            @if let Some(meeting) = running { p { (about(meeting)) } }
            div.actions {
                @for action in offered(&room.actions, screen.now) {
                    (action_form(ctx, screen, room, action))
                }
            }
            @if let Some(advice) = advice(room) { p { (locale.t(advice)) } }

            @if let Some(open) = room.open {
                (day_bar::show(
                    locale,
                    zone,
                    open,
                    room.meetings.iter().map(|meeting| meeting.interval),
                    Some(screen.now),
                ))
            }

            @if !later.is_empty() {
                h3 { (locale.t("display-next")) }
                ul {
                    @for meeting in later.iter().take(shown_later) { li { (about(meeting)) } }
                }
            }
        }
    }
}

/// The message that says what to do in place of the buttons that would cost something.
fn advice(room: &RoomNow) -> Option<&'static str> {
    match room.withheld.first()? {
        DisplayAction::Extend(..) => Some("display-extend-elsewhere"),
        _ => Some("display-book-elsewhere"),
    }
}

/// The button for one action at a room.
fn action_form(ctx: &PageContext, screen: &Screen, room: &RoomNow, action: DisplayAction) -> Html {
    let locale = &ctx.locale;
    let zone = &screen.time_zone;
    let with_time = |id, at| locale.t_with(id, &[("time", locale.time(at, zone).into())]);

    // The button says whose meeting it is, because the next one takes its place.
    let check_in = |id| {
        let meeting = room.meetings.iter().find(|meeting| meeting.id == id);
        let whose = meeting.map(|meeting| {
            let title = meeting.title.as_ref().map_or("", |title| title.as_str());
            format!(": {} {title}", locale.span(meeting.interval, zone))
        });
        format!("{}{}", locale.t("today-check-in"), whose.unwrap_or_default().trim_end())
    };

    let (name, id, at, label) = match action {
        DisplayAction::CheckIn(id) => ("check-in", id.to_string(), screen.now, check_in(id)),
        DisplayAction::Book(id, at) => ("book", id.to_string(), at, with_time("display-book", at)),
        DisplayAction::Extend(id, at) => ("extend", id.to_string(), at, with_time("extend-to", at)),
        DisplayAction::End(id, at) => ("end", id.to_string(), at, with_time("display-end", at)),
        DisplayAction::Undo(id) => ("undo", id.to_string(), screen.now, locale.t("display-undo")),
    };

    html! {
        form method="post" action={ (PATH) "/press" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="action" value=(name);
            input type="hidden" name="id" value=(id);
            input type="hidden" name="at" value=(links::instant(at));
            button.user-text.main[matches!(name, "check-in" | "book")] { (label) }
        }
    }
}

/// The actions to offer. Of many lengths to book, it keeps those that end on the half hour or
/// within 15 minutes.
fn offered(actions: &[DisplayAction], now: Instant) -> Vec<DisplayAction> {
    let is_many = actions.iter().filter(|action| matches!(action, DisplayAction::Book(..))).count()
        > MAX_LENGTHS;
    let is_round = |at: Instant| {
        at.as_ms().is_multiple_of(30 * MINUTE_MS) || at.ms_since(now) <= 15 * MINUTE_MS
    };
    actions
        .iter()
        .copied()
        .filter(|action| {
            !is_many || !matches!(action, DisplayAction::Book(_, at) if !is_round(*at))
        })
        .collect()
}

/// Reads the action that a form of [`action_form`] sends.
fn action_of(form: &Form) -> Option<DisplayAction> {
    let id = form.text("id");
    let at = links::instant_in_query(&form.text("at"));
    match form.text("action").as_str() {
        "check-in" => Some(DisplayAction::CheckIn(id.parse().ok()?)),
        "book" => Some(DisplayAction::Book(id.parse().ok()?, at?)),
        "extend" => Some(DisplayAction::Extend(id.parse().ok()?, at?)),
        "end" => Some(DisplayAction::End(id.parse().ok()?, at?)),
        "undo" => Some(DisplayAction::Undo(id.parse().ok()?)),
        _ => None,
    }
}

pub(crate) async fn press(ctx: PageContext, headers: HeaderMap, form: Form) -> PageResult {
    let pressed = async {
        let device = device(&ctx, &headers).await?;
        let action = action_of(&form).ok_or(Failure::NotFound("page"))?;
        let write = ctx.service().as_shown(form.write());
        with_retries(|| ctx.service().press(&device, &write, action)).await
    };

    match pressed.await {
        Ok(_) | Err(Failure::Unauthenticated) => Ok(redirect(PATH, Vec::new())),
        // The screen that follows says what to do instead.
        Err(Failure::Refused(refused))
            if matches!(
                refused.refusal,
                Refusal::CostsAnotherMember(_) | Refusal::AmountExceeded(..)
            ) =>
        {
            Ok(redirect(PATH, Vec::new()))
        }
        Err(failure @ (Failure::Refused(_) | Failure::NotFound(_) | Failure::Fields(_))) => {
            Ok(Flash::refusal(errors::title(&ctx.locale, &failure.into())).at(&ctx, PATH, ""))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// The page that asks for a pairing code.
fn pairing(ctx: &PageContext, typed: &str, problem: Option<&Problem>) -> axum::response::Response {
    let locale = &ctx.locale;
    let code = Field::text("code", locale.t("display-code"))
        .value(typed)
        .required(true)
        .flag("autofocus", true);

    let main = html! { section.narrow {
        h1 { (locale.t("display-pair")) }
        p.lead { (locale.t("display-pair-why")) }
        (alert(ctx, problem))
        form.stack method="post" action=(PATH) data-send {
            (ctx.hidden_fields())
            (code.show(ctx, problem))
            button.main { (locale.t("display-pair")) }
        }
    } };

    Page::new(locale.t("display-pair"), NavItem::Elsewhere, main).status_of(problem).show(ctx)
}

pub(crate) async fn pair(
    ctx: PageContext,
    ClientAddress(client): ClientAddress,
    form: Form,
) -> PageResult {
    let code = form.text("code");

    match with_retries(|| ctx.service().pair(client, form.write(), &code)).await {
        Ok(token) => Ok(redirect(PATH, vec![ctx.remember(COOKIE, token.reveal())])),
        Err(Failure::Refused(_)) => {
            let failure =
                Failure::field("/code", "unknown_code", "the code is wrong, used or expired");
            Ok(pairing(&ctx, &code, Some(&failure.into())))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
