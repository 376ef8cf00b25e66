//! The flash message after an action, with its links and its Undo button.
//!
//! A handler redirects to the page that held the form. The message travels in a short-lived cookie,
//! and the URL only says which message is meant. So no name is in a URL, and no link from elsewhere
//! can put an Undo button on a page.

use axum::{
    body::Body,
    http::{HeaderMap, Response, Uri, header::SET_COOKIE},
};
use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::Booking;
use mesto_service::shared::entropy::random;
use serde::{Deserialize, Serialize};

use super::{
    context::PageContext,
    layout::{icon, redirect},
    links,
};

const COOKIE: &str = "mesto_notice";
const LIFETIME_S: u64 = 300;
/// Browsers drop a cookie of more than 4,096 bytes.
const MAX_COOKIE_BYTES: usize = 3_800;

/// The parameter that makes a message apologise for a wait. `send.js` adds it too.
const WAITED: &str = "waited";

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Flash {
    text: String,
    links: Vec<Link>,
    undo: Option<Undo>,
    subject: Option<Subject>,
    is_refusal: bool,
    /// The value of `done` in the URL. Without one it is random.
    #[serde(skip)]
    name: Option<String>,
    #[serde(skip)]
    has_waited: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Link {
    text: String,
    path: String,
}

/// The form that reverts the action.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Undo {
    path: String,
    fields: Vec<(String, String)>,
    deadline_ms: Option<u64>,
}

/// The booking that a message is about, as the action left it.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Subject {
    id: String,
    version: u32,
    state: String,
}

/// The cookie's content: a message, and where and to whom it is shown.
#[derive(Serialize, Deserialize)]
struct Stored {
    id: String,
    path: String,
    reader: String,
    /// Another node may run another release, so the name in the cookie must not change.
    #[serde(rename = "notice")]
    flash: Flash,
}

impl Flash {
    pub(crate) fn new(text: String) -> Self {
        Self { text, ..Self::default() }
    }

    /// A message that says why nothing was done.
    pub(crate) fn refusal(text: String) -> Self {
        Self { is_refusal: true, ..Self::new(text) }
    }

    /// Names the action in the URL, as in `?done=booked`.
    pub(crate) fn named(mut self, name: &str) -> Self {
        self.name = Some(name.to_owned());
        self
    }

    /// Apologises if the action took long.
    pub(crate) fn waited(mut self, has_waited: bool) -> Self {
        self.has_waited = has_waited;
        self
    }

    /// Adds a line that links to one of our pages.
    pub(crate) fn link(mut self, text: String, path: String) -> Self {
        self.links.push(Link { text, path });
        self
    }

    /// Shows the message only while this booking stays as it is, since its URL may be revisited.
    pub(crate) fn about(mut self, booking: &Booking) -> Self {
        let id = booking.id.to_string();
        self.subject = Some(Subject { id, version: booking.version, state: state_of(booking) });
        self
    }

    /// Adds the Undo button, which posts these fields to `path`. It must revert the action that the
    /// message names, and no other.
    pub(crate) fn undo<'a>(
        mut self,
        path: String,
        fields: impl IntoIterator<Item = (&'a str, String)>,
    ) -> Self {
        let fields = fields.into_iter().map(|(name, value)| (name.to_owned(), value));
        self.undo = Some(Undo { path, fields: fields.collect(), deadline_ms: None });
        self
    }

    /// Adds an Undo button that goes away at `deadline`.
    pub(crate) fn undo_until(mut self, path: String, deadline: Instant) -> Self {
        self.undo = Some(Undo { path, fields: Vec::new(), deadline_ms: Some(deadline.as_ms()) });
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
        self.send(ctx, reader(ctx), page, anchor)
    }

    /// Signs the visitor out, and redirects to a page that shows the message all the same.
    pub(crate) fn after_sign_out(self, ctx: &PageContext, page: &str) -> Response<Body> {
        let mut response = self.send(ctx, String::new(), page, "");
        for cookie in ctx.sign_out_cookies() {
            response.headers_mut().append(SET_COOKIE, cookie);
        }
        response
    }

    fn send(self, ctx: &PageContext, reader: String, page: &str, anchor: &str) -> Response<Body> {
        let random_id = || BASE64_URL_SAFE_NO_PAD.encode(random::<6>(ctx.service().entropy()));
        let id = self.name.clone().unwrap_or_else(random_id);

        let mut to = links::replacing(page, "done", Some(&id));
        to = links::replacing(&to, WAITED, self.has_waited.then_some("1"));
        if !anchor.is_empty() {
            to = format!("{to}#{anchor}");
        }

        let path = page.split_once('?').map_or(page, |(path, _)| path).to_owned();
        let stored = Stored { id, path, reader, flash: self };
        redirect(&to, vec![ctx.cookie(COOKIE, &stored.encode(), LIFETIME_S)])
    }

    /// The message that a request's URL names, if it was made for this visitor.
    pub(super) fn of_request(ctx: &PageContext, headers: &HeaderMap, uri: &Uri) -> Option<Self> {
        let query = uri.query()?;
        let wanted = links::parameter(query, "done")?;
        let json = BASE64_URL_SAFE_NO_PAD.decode(ctx.sent_cookie(headers, COOKIE)?).ok()?;
        let stored: Stored = serde_json::from_slice(&json).ok()?;
        if stored.id != wanted || stored.path != uri.path() || stored.reader != reader(ctx) {
            return None;
        }

        let mut flash = stored.flash;
        flash.has_waited = links::parameter(query, WAITED).is_some();
        flash.links.retain(|link| links::own(&link.path).is_some());
        flash.undo.take_if(|undo| links::own(&undo.path).is_none() || undo.is_over(ctx));
        Some(flash)
    }

    /// Whether the message's booking has changed since. Ask after the page's own read, which brings
    /// this node up to date.
    fn is_outdated(&self, ctx: &PageContext) -> bool {
        let Some(subject) = &self.subject else {
            return false;
        };

        let current = || ctx.service().local_booking(ctx.caller()?, subject.id.parse().ok()?);
        current().is_some_and(|booking| {
            booking.version > subject.version && state_of(&booking) != subject.state
        })
    }

    pub(super) fn show(&self, ctx: &PageContext) -> Html {
        if self.is_outdated(ctx) {
            return html! {};
        }

        let locale = &ctx.locale;
        let without_message = links::replacing(ctx.back(), "done", None);
        html! {
            // Screen readers skip a status that is there when the page loads, but read the focus.
            div.banner.done.toast.refusal[self.is_refusal]
                role=(if self.is_refusal { "alert" } else { "status" }) tabindex="-1" autofocus
            {
                div.user-text {
                    strong { (self.text) }
                    @if self.has_waited { p { (locale.t("done-waited")) } }
                    @for link in &self.links { p { a href=(link.path) { (link.text) } } }
                }
                @if let Some(undo) = &self.undo { (undo.show(ctx)) }
                a.close href=(links::replacing(&without_message, WAITED, None))
                    aria-label=(locale.t("notice-close"))
                {
                    (icon("cross"))
                }
            }
        }
    }
}

impl PageContext {
    /// Whether the page's message has an Undo button that posts to `path`.
    pub(crate) fn has_undo_in_message(&self, path: &str) -> bool {
        self.flash.as_ref().is_some_and(|flash| {
            flash.undo.as_ref().is_some_and(|undo| undo.path == path) && !flash.is_outdated(self)
        })
    }
}

impl Undo {
    fn is_over(&self, ctx: &PageContext) -> bool {
        self.deadline_ms.is_some_and(|deadline_ms| deadline_ms < ctx.service().now_ms())
    }

    fn show(&self, ctx: &PageContext) -> Html {
        let now_ms = ctx.service().now_ms();
        let left_ms = self.deadline_ms.map(|deadline_ms| deadline_ms.saturating_sub(now_ms));
        html! {
            form method="post" action=(self.path) data-send data-expires-in-ms=[left_ms] {
                (ctx.hidden_fields())
                @for (name, value) in &self.fields {
                    input type="hidden" name=(name) value=(value);
                }
                button.small { (ctx.locale.t("notice-undo")) }
            }
        }
    }
}

impl Stored {
    /// The cookie's value. A message that would not fit loses its links, and then its Undo button.
    fn encode(mut self) -> String {
        loop {
            let json = serde_json::json!(self).to_string();
            let value = BASE64_URL_SAFE_NO_PAD.encode(json);
            if value.len() <= MAX_COOKIE_BYTES {
                return value;
            }

            let is_shorter = self.flash.links.pop().is_some() || self.flash.undo.take().is_some();
            if !is_shorter {
                return value;
            }
        }
    }
}

/// What messages say of a booking. Its version would not do: that also counts the replies of
/// attendees, for example.
fn state_of(booking: &Booking) -> String {
    format!(
        "{} {}-{} {} {}",
        booking.desk,
        booking.interval.starts().as_ms(),
        booking.interval.ends().as_ms(),
        booking.is_active(),
        booking.is_pending(),
    )
}

/// The id of the signed-in user, or an empty text for any other visitor.
fn reader(ctx: &PageContext) -> String {
    ctx.caller().map_or_default(|caller| caller.user.to_string())
}
