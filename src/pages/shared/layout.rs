//! The page layout (head, navigation and footer), security headers (CSP) and icons.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use axum::{
    body::Body,
    http::{HeaderMap, HeaderName, HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use maud::{DOCTYPE, Markup, PreEscaped, html};
use mesto_api::middleware::{Rendered, ResponseIndex};
use mesto_booking::{accounts::account::Role, branding::Branding};

use super::{
    context::{PageContext, SignInState},
    locale::{Language, Locale, Theme},
};
use crate::{
    assets,
    branding::{accent_url, logo_url},
};

/// Scripts, style, pictures, fonts and connections from here only; nothing inline; nobody may frame
/// a page.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
                      font-src 'self'; connect-src 'self'; manifest-src 'self'; worker-src 'self'; \
                      form-action 'self'; base-uri 'none'; frame-ancestors 'none'";
const PERMISSIONS: &str =
    "camera=(), geolocation=(), microphone=(), payment=(), usb=(), interest-cohort=()";

/// Scripts that build a part of their page: it is painted when they have.
const RENDER_BLOCKING_SCRIPTS: [&str; 2] = ["editor.js", "cluster.js"];

/// The current item of the navigation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NavItem {
    Home,
    Find,
    Calendar,
    Bookings,
    Profile,
    Admin,
    /// Signing in, or registering.
    SignIn,
    Elsewhere,
}

/// A page's content, without the layout.
pub struct Page {
    pub title: String,
    pub place: NavItem,
    pub main: Markup,
    /// Scripts that it needs, by name.
    pub scripts: &'static [&'static str],
    /// The log index that it reflects.
    pub index: Option<u64>,
    pub status: StatusCode,
    /// Whether the content may be stale because there is currently no leader.
    pub stale: bool,
    /// Whether it needs the whole width.
    pub wide: bool,
    /// Whether the page has content that is shown only once.
    pub once: bool,
}

impl Page {
    /// A page with this title and navigation item, and nothing special.
    #[must_use]
    pub fn new(title: impl Into<String>, place: NavItem, main: Markup) -> Self {
        Self {
            title: title.into(),
            place,
            main,
            scripts: &[],
            index: None,
            status: StatusCode::OK,
            stale: false,
            wide: false,
            once: false,
        }
    }

    #[must_use]
    pub fn scripts(mut self, names: &'static [&'static str]) -> Self {
        self.scripts = names;
        self
    }

    /// Sets the log index that the page reflects, and whether it may be stale.
    #[must_use]
    pub fn at_index(mut self, index: u64, stale: bool) -> Self {
        self.index = Some(index);
        self.stale = stale;
        self
    }

    /// With another status than 200.
    #[must_use]
    pub fn status(mut self, status: StatusCode) -> Self {
        self.status = status;
        self
    }

    #[must_use]
    pub fn wide(mut self) -> Self {
        self.wide = true;
        self
    }

    /// Marks a page that shows a secret this once. Its footer then has no form, which would load
    /// another page in its place.
    #[must_use]
    pub fn once(mut self, secret: bool) -> Self {
        self.once = secret;
        self
    }

    #[must_use]
    pub fn show(self, ctx: &PageContext) -> Response<Body> {
        let mut response = html_response(self.status, &document(&ctx.locale, Some(ctx), &self));
        if let Some(index) = self.index {
            response.extensions_mut().insert(ResponseIndex(index));
        }
        if self.stale {
            set_refresh_header(response.headers_mut());
        }
        response
    }
}

/// Makes the browser reload, with or without scripts. It uses a header, because a refresh in the
/// page's body is an obstacle for slow readers; the header is only set on pages that have nothing
/// to read yet.
pub(crate) fn set_refresh_header(headers: &mut HeaderMap) {
    headers.insert(HeaderName::from_static("refresh"), HeaderValue::from_static("3"));
}

/// An HTML response with the security headers. It is marked as rendered, so that the middleware
/// does not replace it.
pub(crate) fn html_response(status: StatusCode, markup: &Markup) -> Response<Body> {
    let mut response = Response::new(Body::from(markup.0.clone()));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"));
    set_security_headers(headers);
    response.extensions_mut().insert(Rendered);
    response
}

/// A 303 redirect, with cookies to set.
#[must_use]
pub fn redirect(to: &str, cookies: Vec<HeaderValue>) -> Response<Body> {
    let to = HeaderValue::try_from(to).unwrap_or(HeaderValue::from_static("/"));
    let mut response = (StatusCode::SEE_OTHER, [(header::LOCATION, to)]).into_response();
    for line in cookies {
        response.headers_mut().append(header::SET_COOKIE, line);
    }
    response
}

/// The headers that keep a page from being misused.
pub(crate) fn set_security_headers(headers: &mut HeaderMap) {
    let mut put = |name: &'static str, value: &'static str| {
        headers.entry(HeaderName::from_static(name)).or_insert(HeaderValue::from_static(value));
    };
    put("content-security-policy", POLICY);
    put("permissions-policy", PERMISSIONS);
    // With no referrer at all, browsers would not send a form's origin.
    put("referrer-policy", "same-origin");
    put("x-content-type-options", "nosniff");
    put("cross-origin-opener-policy", "same-origin");
    put("cross-origin-resource-policy", "same-origin");
    put("cache-control", "no-store");
    put("vary", "Cookie, Accept-Language, Accept-Encoding");
}

/// The whole HTML document. Without a context (a failure before the session middleware ran)
/// navigation and branding are left out.
pub(crate) fn document(locale: &Locale, ctx: Option<&PageContext>, page: &Page) -> Markup {
    let theme = (locale.theme != Theme::Auto).then(|| locale.theme.name());
    let branding = ctx.map_or_else(Branding::default, |ctx| ctx.service().local_branding());
    let logo = branding.logo.map(logo_url);
    let footer_ctx = if page.once { None } else { ctx };

    html! {
        (DOCTYPE)
        html lang=(locale.language.tag()) data-theme=[theme] {
            (head(locale, page, &branding, logo.as_deref()))
            body data-words=(script_messages(locale)) {
                a.skip href="#main" { (locale.t("skip")) }
                (top_bar(locale, ctx, page.place, &branding))
                @if page.stale {
                    p.banner.stale role="status" { (locale.t("stale")) }
                }

                main #main .wide[page.wide] tabindex="-1" {
                    @if page.place == NavItem::SignIn && (logo.is_some() || branding.name.is_some())
                    {
                        p.sign-in-brand {
                            @if let Some(logo) = &logo { img.logo.large src=(logo) alt=""; }
                            @if let Some(name) = &branding.name { span.user-text { (name) } }
                        }
                    }
                    @if let Some(ctx) = ctx && let Some(notice) = &ctx.notice { (notice.show(ctx)) }
                    (page.main)
                }

                (footer(locale, footer_ctx))
                p #say .vh role="status" aria-live="polite" {}
            }
        }
    }
}

/// The `head` element: metadata, fonts, styles, icons and scripts. `logo` is the logo's URL.
fn head(locale: &Locale, page: &Page, branding: &Branding, logo: Option<&str>) -> Markup {
    html! {
        head {
            meta charset="utf-8";
            title { (page.title) " · " (branding.display_name()) }
            meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover";
            meta name="description" content=(locale.t("about"));
            meta name="theme-color" content="#f4f5f1" media="(prefers-color-scheme: light)";
            meta name="theme-color" content="#131917" media="(prefers-color-scheme: dark)";

            // Block rendering until the whole page has arrived, or centred and edge-aligned
            // elements would move.
            link rel="expect" href="#say" blocking="render";
            link rel="preload" href=(assets::address("onest-latin.woff2")) as="font"
                type="font/woff2" crossorigin;
            @if locale.language.is_cyrillic() {
                link rel="preload" href=(assets::address("onest-cyrillic.woff2")) as="font"
                    type="font/woff2" crossorigin;
            }

            link rel="stylesheet" href=(assets::address("mesto.css"));
            @if page.place == NavItem::Admin {
                link rel="stylesheet" href=(assets::address("admin.css"));
            }
            @if page.scripts.contains(&"calendar.js") {
                @for name in ["event-calendar.css", "calendar.css"] {
                    link rel="stylesheet" href=(assets::address(name));
                }
                script defer src=(assets::address("event-calendar.js")) {}
            }
            @if page.scripts.contains(&"display.js") {
                link rel="stylesheet" href=(assets::address("display.css"));
            }
            @if let Some(accent) = branding.accent {
                link rel="stylesheet" href=(accent_url(accent));
            }

            link rel="icon" href=(logo.unwrap_or("/icon.svg"))
                type=[logo.is_none().then_some("image/svg+xml")];
            link rel="apple-touch-icon" href=(logo.unwrap_or("/apple-touch-icon.png"));
            link rel="manifest" href="/manifest.webmanifest";

            script type="module" src=(assets::address("app.js")) {}
            @if page.place == NavItem::Admin {
                script type="module" src=(assets::address("staff.js")) {}
            }
            @for name in page.scripts {
                script type="module" src=(assets::address(name))
                    blocking=[RENDER_BLOCKING_SCRIPTS.contains(name).then_some("render")]
                {}
            }
        }
    }
}

/// The bar at the top of every page: the brand and the navigation.
fn top_bar(
    locale: &Locale,
    ctx: Option<&PageContext>,
    place: NavItem,
    branding: &Branding,
) -> Markup {
    let item = |at: NavItem, to: &str, id: &str, picture: &str| {
        html! {
            a href=(to) aria-current=[(at == place).then_some("page")] {
                (icon(picture)) span { (locale.t(id)) }
            }
        }
    };

    html! {
        header.top {
            a.brand.named[branding.name.is_some()] href="/"
                aria-label=[branding.name.is_none().then(|| locale.t("brand-label"))]
            {
                @if let Some(logo) = branding.logo {
                    img.logo src=(logo_url(logo)) alt="";
                } @else {
                    (mark())
                }
                span { (branding.display_name()) }
            }

            @if let Some(ctx) = ctx {
                nav.about aria-label=(locale.t("nav-label")) {
                    @if let SignInState::Member(member) = &ctx.visitor {
                        (item(NavItem::Home, "/", "nav-home", "home"))
                        (item(NavItem::Find, "/find", "nav-find", "plan"))
                        (item(NavItem::Calendar, "/calendar", "calendar", "calendar"))
                        (item(NavItem::Bookings, "/bookings", "nav-bookings", "ticket"))
                        (item(NavItem::Profile, "/profile", "nav-profile", "person"))
                        @if member.caller.role != Role::Member {
                            (item(NavItem::Admin, "/admin", "nav-admin", "tools"))
                        }
                    } @else {
                        (item(NavItem::Find, "/find", "nav-find", "plan"))
                        @if place == NavItem::SignIn {
                            (item(NavItem::SignIn, "/sign-in", "nav-sign-in", "key"))
                        } @else {
                            (item(NavItem::SignIn, &ctx.sign_in(), "nav-sign-in", "key"))
                        }
                    }
                }
            }
        }
    }
}

/// The footer. With a context it has the form that chooses the language and the theme.
fn footer(locale: &Locale, ctx: Option<&PageContext>) -> Markup {
    html! {
        footer.foot {
            @if let Some(ctx) = ctx {
                form.choices method="post" action="/preferences" {
                    (ctx.hidden_fields())
                    input type="hidden" name="back" value=(ctx.back());

                    fieldset {
                        legend { (locale.t("language")) }
                        @for language in Language::all() {
                            button name="language" value=(language.tag()) lang=(language.tag())
                                aria-pressed=(language == locale.language) {
                                (language.name())
                            }
                        }
                    }

                    fieldset {
                        legend { (locale.t("theme")) }
                        @for theme in Theme::ALL {
                            button name="theme" value=(theme.name())
                                aria-pressed=(theme == locale.theme)
                            {
                                (locale.t(&format!("theme-{}", theme.name())))
                            }
                        }
                    }
                }
            }
            p { "Mesto · " (locale.t("foot")) " · " a href="/api/docs" { "API" } }
        }
    }
}

/// The messages that scripts show, as JSON.
fn script_messages(locale: &Locale) -> String {
    let messages = [
        "js-sending",
        "js-no-answer",
        "js-no-leader",
        "js-waited",
        "js-gave-up",
        "js-offline",
        "js-online",
        "js-changed",
        "js-live",
        "js-not-live",
    ];
    let messages =
        messages.map(|id| (id.trim_start_matches("js-").to_owned(), locale.t(id).into()));
    serde_json::Value::Object(messages.into_iter().collect()).to_string()
}

/// The sign of Mesto: a place marked on a plan.
#[must_use]
pub fn mark() -> Markup {
    html! {
        svg.mark viewBox="0 0 32 32" aria-hidden="true" {
            rect x="2" y="12" width="28" height="12" rx="4" {}
            circle cx="16" cy="7.5" r="4.5" {}
            path d="M9 28.5h14" {}
        }
    }
}

/// A small picture beside a word; it says nothing that the word does not.
#[must_use]
pub fn icon(name: &str) -> Markup {
    let path = match name {
        "plan" => "M3 6.5 9 4l6 2.5L21 4v13.5L15 20l-6-2.5L3 20zM9 4v13.5M15 6.5V20",
        "home" => "M4 11 12 4l8 7v9h-5.5v-6h-5v6H4z",
        "ticket" => {
            "M5 4v16M19 4v3M5 5h14a2 2 0 0 1 2 2v11a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V7a2 2 0 0 1 2-2zM9 11h8M9 15h5"
        }
        "person" => "M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM4.5 20.5a7.5 7.5 0 0 1 15 0",
        "people" => {
            "M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7zM2.5 20a6.5 6.5 0 0 1 13 0M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 14.2A6.5 6.5 0 0 1 21.5 20"
        }
        "repeat" => "M4 11a7 7 0 0 1 12-4.5L19 9M19 4v5h-5M20 13a7 7 0 0 1-12 4.5L5 15M5 20v-5h5",
        "tools" => "M4 7h9M17 7h3M4 17h3M11 17h9M15 4.5v5M9 14.5v5",
        "key" => "M13 4h5.5v16H13M4 12h10.5M10.5 8l4 4-4 4",
        "left" => "M15 5l-7 7 7 7",
        "right" => "M9 5l7 7-7 7",
        "check" => "M4.5 12.5l5 5 10-11",
        "cross" => "M6 6l12 12M18 6L6 18",
        "clock" => "M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18zM12 7v5.5l3.5 2",
        "calendar" => "M4 6h16v14H4zM4 10.5h16M8 3.5v4M16 3.5v4",
        "list" => "M4 6h16M4 12h16M4 18h16",
        "grid" => "M4 5h16v14H4zM4 10h16M4 14.5h16M9.5 5v14M15 5v14",
        "monitor" => "M3.5 5h17v11h-17zM8.5 20h7M12 16v4",
        "window" => "M5 3.5h14v17H5zM12 3.5v17M5 12h14",
        "standing" => "M3 8h18M6 8v12M18 8v12M12 20v-8M9.5 14.5 12 12l2.5 2.5",
        "lamp" => "M9 3h6l3 7H6zM12 10v10M8 20h8",
        "whiteboard" => "M3.5 4h17v11h-17zM8 20l2-5M16 20l-2-5M7 8.5h6",
        "arrow" => "M6 3.5v15l4.2-3.8 2.6 5.8 2.6-1.2-2.6-5.6 5.7-.5z",
        "desk" => "M3 11h18v6H3zM8.5 8V6.5a2 2 0 0 1 2-2h3a2 2 0 0 1 2 2V8z",
        "wall" => "M4 19V5h16",
        "letter" => "M5 7V5h14v2M12 5v14M9 19h6",
        "undo" => "M8 5 4 9l4 4M4 9h10a5 5 0 0 1 0 10h-4",
        "redo" => "M16 5l4 4-4 4M20 9H10a5 5 0 0 0 0 10h4",
        "plus" => "M12 5v14M5 12h14",
        "minus" => "M5 12h14",
        _ => "M12 12m-3 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0",
    };
    html! {
        svg.icon viewBox="0 0 24 24" aria-hidden="true" { path d=(PreEscaped(path)) {} }
    }
}
