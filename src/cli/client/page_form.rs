//! Sends a form of the pages as a browser does, for an upload that the API does not have.

use anyhow::{Context as _, ensure};
use reqwest::header::{CONTENT_TYPE, COOKIE, SET_COOKIE};

use super::{Client, UPLOAD_TIMEOUT, new_key};
use crate::config::Address;

/// The prefix makes a node take the cookie whether or not its cookies are for TLS only.
const SESSION_COOKIE: &str = "__Host-mesto_access";
/// A small page that has a form, and with it the token that every form needs.
const PAGE_WITH_FORM: &str = "/admin/branding";

/// The cookies and the form token that a browser has after it has opened a page.
pub(crate) struct PageSession<'a> {
    client: &'a Client,
    node: &'a Address,
    cookies: String,
    form_token: String,
}

impl<'a> PageSession<'a> {
    /// Opens a page on the first node that serves it. The client must have an administrator's
    /// access token.
    pub(crate) async fn open(client: &'a Client) -> anyhow::Result<Self> {
        let mut opened = Err(anyhow::anyhow!("there is no node"));
        for node in &client.nodes {
            opened = Self::open_on(client, node).await;
            if opened.is_ok() {
                break;
            }
        }
        opened
    }

    async fn open_on(client: &'a Client, node: &'a Address) -> anyhow::Result<Self> {
        let token = client.token.as_ref().context("nobody is signed in")?;
        let mut cookies = format!("{SESSION_COOKIE}={token}");

        let request = client.http.get(client.transport.url(node, PAGE_WITH_FORM).await);
        let page = request.header(COOKIE, &cookies).timeout(client.try_timeout).send().await?;
        for line in page.headers().get_all(SET_COOKIE) {
            cookies += "; ";
            cookies += line.to_str()?.split(';').next().unwrap_or_default();
        }

        let html = page.text().await?;
        let (_, rest) =
            html.split_once(r#"name="form" value=""#).context("the page has no form")?;
        let form_token = rest.split('"').next().unwrap_or_default().to_owned();
        Ok(Self { client, node, cookies, form_token })
    }

    /// Sends a form whose only input is a file.
    pub(crate) async fn upload(
        &self,
        action: &str,
        field: &str,
        file: &[u8],
    ) -> anyhow::Result<()> {
        // It is random, so the file does not contain it.
        let boundary = new_key();
        let head = format!("--{boundary}\r\nContent-Disposition: form-data; name=");
        let mut body = Vec::new();
        body.extend(format!("{head}\"form\"\r\n\r\n{}\r\n", self.form_token).bytes());
        body.extend(format!("{head}\"key\"\r\n\r\n{}\r\n", new_key()).bytes());
        body.extend(format!("{head}\"{field}\"; filename=\"file\"\r\n\r\n").bytes());
        body.extend(file);
        body.extend(format!("\r\n--{boundary}--\r\n").bytes());

        let url = self.client.transport.url(self.node, action).await;
        let request = self.client.http.post(url).timeout(UPLOAD_TIMEOUT).body(body);
        let response = request
            .header(COOKIE, &self.cookies)
            .header(CONTENT_TYPE, format!("multipart/form-data; boundary={boundary}"))
            .send()
            .await?;

        // A form that is saved redirects, and one that is refused is shown again.
        let status = response.status();
        ensure!(status.is_redirection(), "POST {action} was refused with {status}");
        Ok(())
    }
}
