//! The front desk in the check-in hall: guests, titles, arrivals, and cancellations with a reason.

use serde_json::json;

use super::{Client, SPACE, email, instant_ms, view};
use crate::http::Request;

/// The user at the front desk.
const STAFF: u64 = 2_100;

impl Client {
    /// Books for the guest of a member, and then does one thing with the booking.
    pub(super) async fn receive_guest(&mut self) {
        let Some((desk, from, to)) = self.check_in_place() else {
            return;
        };
        let host = self.check_in_user();
        if self.session(host).await.is_none() || self.session(STAFF).await.is_none() {
            return;
        }
        let role = Request::new("PUT", format!("/api/v1/admin/users/{}/role", email(STAFF)));
        let role = role.body(json!({"role": "front_desk", "space": SPACE}));
        self.write_there(None, role).await;

        let body = json!({
            "desk": &*desk, "starts_at": instant_ms(from), "ends_at": instant_ms(to), "user": email(host),
            "guest": {"name": "Guest"}
        });
        let request = Request::new("POST", "/api/v1/bookings").body(body);
        let response = self.write_there(Some(STAFF), request).await;
        let Some(booking) = response.and_then(|it| view(&it.body)).map(|it| it.booking) else {
            return;
        };
        let path = format!("/api/v1/bookings/{booking}");
        let request = match self.rng.below(3) {
            0 => Request::new("PATCH", path).body(json!({"title": "Visit"})),
            1 => Request::new("POST", format!("{path}/arrival")),
            _ => Request::new("POST", format!("{path}/cancel")).body(json!({"reason": "Closed"})),
        };
        self.write_there(Some(STAFF), request).await;
        // The host may move or cancel it like a booking of their own.
        self.clients.check_in_bookings.lock().push((host, booking));
    }
}
