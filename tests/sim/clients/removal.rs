//! The life of a private space: it is made, perhaps booked, removed and restored.
//!
//! Meanwhile, other nodes are asked about it.
//!
//! The story ends at its first request that is not acknowledged, so the audit also sees removals
//! that were cut short.

use serde_json::json;

use super::identity::text;
use super::{Client, FIRST_SLOT, instant, space_document};
use crate::http::Request;

/// The first slot of the day after the one that clients fight for.
const SLOT: u64 = FIRST_SLOT + 24;

impl Client {
    pub(super) async fn remove_a_private_space(&mut self, is_booked: bool) -> Option<()> {
        let slug = format!("annex-{}", self.key());
        let path = format!("/api/v1/admin/spaces/{slug}");
        let mut document = space_document(2, 30);
        document["slug"] = slug.clone().into();
        document["visibility"] = "members".into();
        document["halls"].as_array_mut()?.truncate(1);
        let made = self.order(Request::new("PUT", &path).body(document)).await?.body;
        let show = Request::new("GET", format!("/api/v1/spaces/{slug}"));
        self.expect_refusal(show.clone(), "not_found", "a stranger in a private space").await?;
        if !is_booked {
            return self.remove(&path, "deleted").await;
        }

        let (_, token) = self.somebody("colleague").await?;
        let agree = json!({"display_name": "Colleague", "show_on_plan": true});
        self.body_of(Request::new("PATCH", "/api/v1/me").body(agree).token(&token)).await?;
        let desk = |number: usize| text(&made["halls"][0]["desks"][number], "id");
        let book = json!({"desk": desk(0), "starts_at": instant(SLOT)});
        let book = Request::new("POST", "/api/v1/bookings").body(book).token(&token);
        self.body_of(book.clone()).await?;
        self.remove(&format!("/api/v1/admin/desks/{}", desk(1)), "deleted").await?;
        self.remove(&path, "archived").await?;
        self.expect_refusal(book, "space_closed", "a booking in an archived space").await?;
        self.order(Request::new("POST", format!("{path}/restore"))).await?;
        self.expect_success(show.token(&token), "a member in a restored space").await
    }

    async fn remove(&mut self, path: &str, expected: &str) -> Option<()> {
        let remove = Request::new("DELETE", path).body(json!({"cancel_bookings": true}));
        let result = text(&self.order(remove).await?.body, "result");
        if result != expected {
            self.clients.shared.fail("removal", format!("{path} is {result}, not {expected}"));
        }
        Some(())
    }
}
