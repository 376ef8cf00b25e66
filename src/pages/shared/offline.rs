//! What a browser shows by itself where there is no network: kept by the service worker, good for nothing else.

use maud::html;

use super::{
    layout::{Page, Place},
    session::Guest,
};
use crate::Shown;

/// The page.
pub(crate) async fn show(guest: Guest) -> Shown {
    let reader = &guest.reader;
    // It stands in for others, and nobody means to come back to it.
    guest.came_from("/");
    let main = html! {
        section.trouble data-offline {
            h1 { (reader.say("offline-title")) }
            p.lead { (reader.say("offline-why")) }
            div.actions { a.button.main href="" { (reader.say("again")) } }
        }
    };
    Ok(Page::new(reader.say("offline-title"), Place::Elsewhere, main).show(&guest))
}
