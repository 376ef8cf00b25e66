//! The message after an action, with its Undo button.
//!
//! A handler redirects to the page that held the form. The message travels in a short-lived cookie,
//! and the URL only says which message is meant. So no name is in a URL, and no link from elsewhere
//! can put an Undo button on a page.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use axum::{
    body::Body,
    http::{HeaderMap, Response, Uri},
};
use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use maud::{Markup, html};
use mesto_service::entropy::random;

use super::{
    context::PageContext,
    layout::{icon, redirect},
    links,
};

const COOKIE: &str = "mesto_notice";
const LIFETIME_S: u64 = 300;
/// Browsers drop a cookie of more than 4,096 bytes.
const COOKIE_BYTES_MAX: usize = 3_800;

/// The path and the fields of the form that reverts an action.
type Undo = (String, Vec<(String, String)>);

/// The cookie's content: the id, the page's path, the reader, the text, Undo, and `is_refusal`.
type Stored = (String, String, String, String, Option<Undo>, bool);

#[derive(Debug, Clone)]
pub(crate) struct Notice {
    text: String,
    undo: Option<Undo>,
    is_refusal: bool,
    /// The value of `done` in the URL. Without one it is random.
    name: Option<String>,
}

impl Notice {
    pub(crate) const fn new(text: String) -> Self {
        Self { text, undo: None, is_refusal: false, name: None }
    }

    /// A message that says why nothing was done.
    pub(crate) const fn refusal(text: String) -> Self {
        Self { text, undo: None, is_refusal: true, name: None }
    }

    /// Names the action in the URL, as in `?done=booked`.
    pub(crate) fn named(mut self, name: &str) -> Self {
        self.name = Some(name.to_owned());
        self
    }

    /// Adds the Undo button, which posts these fields to `path`.
    pub(crate) fn undo<'a>(
        mut self,
        path: String,
        fields: impl IntoIterator<Item = (&'a str, String)>,
    ) -> Self {
        let fields = fields.into_iter().map(|(name, value)| (name.to_owned(), value));
        self.undo = Some((path, fields.collect()));
        self
    }

    /// Redirects to the page that held the form, or to `otherwise` if the form named none.
    pub(crate) fn back(self, ctx: &PageContext, otherwise: &str) -> Response<Body> {
        self.back_at(ctx, otherwise, "")
    }

    /// As [`Self::back`]. Without scripts, the browser scrolls to the element with the id `anchor`.
    pub(crate) fn back_at(
        self,
        ctx: &PageContext,
        otherwise: &str,
        anchor: &str,
    ) -> Response<Body> {
        let page = if ctx.back() == "/" { otherwise } else { ctx.back() };
        self.at(ctx, page, anchor)
    }

    /// As [`Self::back_at`], to this page.
    pub(crate) fn at(self, ctx: &PageContext, page: &str, anchor: &str) -> Response<Body> {
        let random_id = || BASE64_URL_SAFE_NO_PAD.encode(random::<6>(ctx.service().entropy()));
        let id = self.name.clone().unwrap_or_else(random_id);
        let path = page.split_once('?').map_or(page, |(path, _)| path);
        let encode = |undo: Option<&Undo>| {
            let json = serde_json::json!([id, path, reader(ctx), self.text, undo, self.is_refusal]);
            BASE64_URL_SAFE_NO_PAD.encode(json.to_string())
        };

        // A message that would not fit in a cookie goes without its Undo button.
        let mut value = encode(self.undo.as_ref());
        if value.len() > COOKIE_BYTES_MAX {
            value = encode(None);
        }
        let cookie = ctx.cookie(COOKIE, &value, LIFETIME_S);

        let mut to = links::replacing(page, "done", Some(&id));
        if !anchor.is_empty() {
            to = format!("{to}#{anchor}");
        }
        redirect(&to, vec![cookie])
    }

    /// The message that a request's URL names, if it was made for this visitor.
    pub(super) fn of_request(ctx: &PageContext, headers: &HeaderMap, uri: &Uri) -> Option<Self> {
        let wanted = links::parameter(uri.query()?, "done")?;
        let json = BASE64_URL_SAFE_NO_PAD.decode(ctx.sent_cookie(headers, COOKIE)?).ok()?;
        let (id, path, user, text, undo, is_refusal): Stored =
            serde_json::from_slice(&json).ok()?;
        if id != wanted || path != uri.path() || user != reader(ctx) {
            return None;
        }

        let undo = undo.filter(|(path, _)| links::own(path).is_some());
        Some(Self { text, undo, is_refusal, name: None })
    }

    pub(super) fn show(&self, ctx: &PageContext) -> Markup {
        let locale = &ctx.locale;
        html! {
            div.banner.done.toast.refusal[self.is_refusal]
                role=(if self.is_refusal { "alert" } else { "status" })
            {
                strong.user-text { (self.text) }
                @if let Some((path, fields)) = &self.undo {
                    form method="post" action=(path) data-send {
                        (ctx.hidden_fields())
                        @for (name, value) in fields {
                            input type="hidden" name=(name) value=(value);
                        }
                        button.small { (locale.t("notice-undo")) }
                    }
                }
                a.close href=(links::replacing(ctx.back(), "done", None))
                    aria-label=(locale.t("notice-close"))
                {
                    (icon("cross"))
                }
            }
        }
    }
}

/// The id of the signed-in user, or an empty text for any other visitor.
fn reader(ctx: &PageContext) -> String {
    ctx.caller().map(|caller| caller.user.to_string()).unwrap_or_default()
}
