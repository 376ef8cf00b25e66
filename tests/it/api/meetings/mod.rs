//! Tests of rooms and meetings.

mod series;

use serde_json::Value;

use super::{
    club::Club,
    fixture::{Call, Response},
};

impl Club {
    /// Sends a call as the member with this name.
    pub(crate) async fn call(&self, name: &str, call: Call) -> Response {
        self.app.send(call.token(&self.token(name).await)).await
    }
}

/// The path of a booking, with a suffix.
pub(crate) fn path(booking: &Value, suffix: &str) -> String {
    format!(
        "/api/v1/bookings/{}{suffix}",
        booking["id"].as_str().expect("an id")
    )
}
