//! The page layout (head, navigation and footer) and security headers (CSP).

use axum::{
    body::Body,
    http::{HeaderMap, HeaderName, HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use maud::{DOCTYPE, Html, html};
use mesto_api::middleware::{Rendered, ResponseIndex};
use mesto_api::problem::Problem;
use mesto_booking::model::{Branding, LegalLinks, Role};

pub use super::icons::{icon, mark};
use super::{
    calls::Read,
    context::{PageContext, SignInState},
    legal_links,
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
    pub main: Html,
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
    pub fn new(title: impl Into<String>, place: NavItem, main: Html) -> Self {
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

    /// As [`Self::at_index`], for a page that shows the result of `read`.
    #[must_use]
    pub fn as_of<T>(self, read: &Read<T>) -> Self {
        self.at_index(read.indexed.index, read.stale)
    }

    /// Gives the page of a refused form the status of its problem. Without one, the status is 200.
    #[must_use]
    pub fn status_of(self, problem: Option<&Problem>) -> Self {
        self.status(problem.map_or(StatusCode::OK, |problem| problem.code().status()))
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

    /// Marks a page that cannot be had again, such as one with a secret. Its footer then has no
    /// form, which would load another page in its place.
    #[must_use]
    pub fn once(mut self, secret: bool) -> Self {
        self.once = secret;
        self
    }

    pub fn show(self, ctx: &PageContext) -> Response<Body> {
        let links = ctx.service().local_legal_links();
        let document = document(&ctx.locale, Some(ctx), &links, &self);

        let mut response = html_response(self.status, document);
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
pub(crate) fn html_response(status: StatusCode, document: Html) -> Response<Body> {
    let mut response = Response::new(Body::from(document.into_string()));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"));
    set_security_headers(headers);
    response.extensions_mut().insert(Rendered);
    response
}

/// A 303 redirect, with cookies to set.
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
pub(crate) fn document(
    locale: &Locale,
    ctx: Option<&PageContext>,
    links: &LegalLinks,
    page: &Page,
) -> Html {
    let theme = (locale.theme != Theme::Auto).then(|| locale.theme.name());
    let branding = ctx.map_or_default(|ctx| ctx.service().local_branding());
    let logo = branding.logo.map(logo_url);
    let footer_ctx = if page.once { None } else { ctx };
    let user = ctx.and_then(PageContext::caller).map(|caller| caller.user);
    let rendered_at = ctx.and_then(|ctx| super::freshness::rendered_at_ms(ctx, page));

    html! {
        (DOCTYPE)
        html lang=(locale.language.tag()) data-theme=[theme] {
            (head(locale, page, &branding, logo.as_deref()))
            body data-words=(script_messages(locale)) data-user=[user] {
                a.skip href="#main" { (locale.t("skip")) }
                (top_bar(locale, ctx, page.place, &branding))
                @if ctx.is_some_and(|ctx| ctx.service().replica().is_held()) {
                    p.banner.stale role="status" { (locale.t("problem-held-why")) }
                } @else if page.stale {
                    p.banner.stale role="status" { (locale.t("stale")) }
                }

                main #main .wide[page.wide] tabindex="-1" data-rendered-at=[rendered_at] {
                    @if page.place == NavItem::SignIn && (logo.is_some() || branding.name.is_some())
                    {
                        p.sign-in-brand {
                            @if let Some(logo) = &logo { img.logo.large src=(logo) alt=""; }
                            @if let Some(name) = &branding.name { span.user-text { (name) } }
                        }
                    }
                    @if let Some(ctx) = ctx && let Some(flash) = &ctx.flash { (flash.show(ctx)) }
                    @match ctx {
                        Some(ctx) => (ctx.field_errors.complete(locale, page.main.clone())),
                        None => (page.main),
                    }
                }

                (footer(locale, footer_ctx, links))
                p #say .vh role="status" aria-live="polite" {}
            }
        }
    }
}

/// The `head` element: metadata, fonts, styles, icons and scripts. `logo` is the logo's URL.
fn head(locale: &Locale, page: &Page, branding: &Branding, logo: Option<&str>) -> Html {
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
) -> Html {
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
                        (item(NavItem::Find, "/find", "nav-desks", "plan"))
                        (item(NavItem::Calendar, "/calendar", "calendar", "calendar"))
                        (item(NavItem::Bookings, "/bookings", "nav-bookings-short", "ticket"))
                        (item(NavItem::Profile, "/profile", "nav-profile", "person"))
                        @if member.caller.role != Role::Member {
                            (item(NavItem::Admin, "/admin/today", "nav-admin-short", "tools"))
                        }
                    } @else {
                        (item(NavItem::Find, "/find", "nav-desks", "plan"))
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
fn footer(locale: &Locale, ctx: Option<&PageContext>, links: &LegalLinks) -> Html {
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
            (legal_links::in_footer(locale, links))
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
        "js-not-booked",
        "js-reopen",
        "js-unsaved",
    ];
    let messages =
        messages.map(|id| (id.trim_start_matches("js-").to_owned(), locale.t(id).into()));
    serde_json::Value::Object(messages.into_iter().collect()).to_string()
}
