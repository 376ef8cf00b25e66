//! Law 2 on the pages: what Home offers can be booked, and no Cancel or Undo button is refused.

use super::{
    Checked, Law,
    world::{Name, World, email},
};
use crate::{
    api::fixture::{Fixture, PASSWORD, Response},
    pages::browser::Browser,
};

/// `None` for a member who cannot sign in.
pub(super) async fn browser_of(app: &Fixture, name: Name) -> Option<Browser<'_>> {
    let mut browser = Browser::new(app);
    let form = browser.open("/sign-in").await.form("/sign-in");
    let response =
        browser.submit(&form.fill("email", &email(name)).fill("password", PASSWORD)).await;
    response.status.is_redirection().then_some(browser)
}

/// The heading or the alert of a page that refuses.
fn refusal(page: &Response) -> &str {
    let rest =
        page.text.split_once("role=\"alert\"><strong>").or_else(|| page.text.split_once("<h1>"));
    rest.and_then(|(_, rest)| rest.split('<').next()).unwrap_or_default()
}

pub(super) async fn take_offer(world: &mut World) -> Checked {
    let name = world.pick_member();
    let choice = world.rng.index(12);
    world.log.push(format!("{name} takes an offer of Home"));
    let Some(mut browser) = browser_of(&world.app, name).await else {
        return Ok(());
    };
    let home = browser.open("/").await;
    Law::NoServerError.require(!home.status.is_server_error(), "Home fails", name)?;

    let mut offers = home.links("/spaces/");
    offers.retain(|link| link.contains("/book?"));
    if offers.is_empty() || choice.is_multiple_of(3) {
        return plan_day(&mut browser, &home, choice).await;
    }

    let link = &offers[choice % offers.len()];
    let mut page = browser.open(link).await;
    if let Some(form) = page.forms("/bookings").pop() {
        page = browser.submit(&form).await;
    }
    world.coverage.note("page", "books");
    Law::Offers.require(
        page.status.is_redirection(),
        format!("an offer of Home is refused: {}", refusal(&page)),
        link,
    )
}

/// Ticks one day of the planner, and books the seat that the page then names.
async fn plan_day(browser: &mut Browser<'_>, home: &Response, choice: usize) -> Checked {
    let boxes = home.text.split("type=\"checkbox\" name=\"day\" value=\"").skip(1);
    let days = Vec::from_iter(boxes.filter_map(|rest| rest.split('"').next()));
    let Some(day) = days.get(choice % days.len().max(1)) else {
        return Ok(());
    };

    let ticked = home.form("/").fill("day", day).fill("apply", "yes");
    let form = browser.submit(&ticked).await.form("/").fill("day", day);
    if form.value("seat").is_empty() {
        return Ok(());
    }

    let mut page = browser.submit(&form).await;
    if page.status.is_redirection() {
        page = browser.follow(&page).await;
    }
    let is_refused = page.text.contains("toast refusal") || !page.status.is_success();
    Law::Offers.require(
        !is_refused || page.text.contains("id=\"questions\""),
        "a seat that the planner names is refused",
        form.value("seat"),
    )
}

pub(super) async fn press_cancel(world: &mut World) -> Checked {
    let Some((booking, name)) = world.pick_open_booking() else {
        return Ok(());
    };
    world.log.push(format!("{name} presses Cancel and Undo of {}", booking.id));
    let Some(mut browser) = browser_of(&world.app, name).await else {
        return Ok(());
    };
    let path = format!("/bookings/{}", booking.id);
    let mut page = browser.open(&path).await;
    for (button, case) in [("cancel", "cancels"), ("undo", "undoes")] {
        let Some(form) = page.forms(&format!("{path}/{button}")).pop() else {
            break;
        };
        let response = browser.submit(&form).await;
        let kind = format!("the button to {button} is refused: {}", refusal(&response));
        Law::Offers.require(
            response.status.is_redirection() || response.text.contains("id=\"overage\""),
            kind,
            &booking,
        )?;
        world.coverage.note("page", case);
        if !response.status.is_redirection() {
            break;
        }
        page = browser.follow(&response).await;
    }
    Ok(())
}
