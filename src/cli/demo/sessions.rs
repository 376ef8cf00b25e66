//! The example signs in as its people, for what the operator cannot do for them.

use serde_json::json;

use crate::cli::{Client, ClientError, Method};

/// A client in a new session, unless the password is wrong.
pub(super) async fn sign_in(
    client: &Client,
    (email, password): (&str, &str),
) -> Result<Option<Client>, ClientError> {
    let anonymous = client.clone().without_token();
    let credentials = json!({ "email": email, "password": password });
    let session = anonymous.send(Method::POST, "/api/v1/sessions", Some(&credentials)).await?;
    Ok(session.body["access_token"].as_str().map(|token| anonymous.with_token(token)))
}

pub(super) async fn sign_out(own: &Client) -> Result<(), ClientError> {
    own.expect(Method::DELETE, "/api/v1/sessions/current", None).await.map(drop)
}
