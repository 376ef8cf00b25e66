//! Branding in emails: the HTML layout with logo, name, accent colour and legal links.

use maud::{DOCTYPE, Html, html};
use mesto_booking::model::{Branding, LegalLinks};
use mesto_booking::query;

use super::{i18n::Texts, legal_links};
use crate::use_cases::{Image, Palette, Service};

/// The `Content-ID` of the logo. It is part of the email, because mail programs block remote images
/// and may not reach the cluster.
pub(super) const LOGO_ID: &str = "logo@mesto";
/// The greatest height at which the logo is shown, in pixels.
const LOGO_HEIGHT: u32 = 48;

/// The colour of buttons, and of the text on them, where no accent is set.
const DEFAULT_COLOURS: (&str, &str) = ("#0d6854", "#ffffff");

/// The branding with its logo, and the owner's legal links.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Brand {
    pub(super) branding: Branding,
    pub(super) logo: Option<Image>,
    pub(super) legal_links: LegalLinks,
}

impl Service {
    /// Returns the branding from this node's state. An email is better sent without branding than
    /// not at all.
    pub(crate) fn brand(&self) -> Brand {
        let read = self.read_local(|view| {
            let branding = query::branding(view.store);
            let logo = branding.logo.and_then(|id| self.image_in(view, id));
            Brand { branding, logo, legal_links: query::legal_links(view.store) }
        });
        read.map_or_default(|indexed| indexed.value)
    }
}

impl Brand {
    pub(super) fn name(&self) -> &str {
        self.branding.display_name()
    }

    /// A whole plain-text part. `body` ends with a line break.
    pub(super) fn plain_text(&self, texts: &Texts, body: &str) -> String {
        format!("{body}{}", legal_links::as_text(&self.legal_links, texts))
    }

    /// A whole HTML part. Mail programs drop style sheets, and Outlook lays out only tables.
    pub(super) fn document(&self, texts: &Texts, title: &str, body: &Html) -> Html {
        let (accent, _) = self.colours();

        html! {
            (DOCTYPE)
            html lang=(texts.tag) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title { (title) }
                }

                body style="margin:0;padding:16px;background:#f4f5f1" {
                    table role="presentation" align="center" width="100%"
                        style="max-width:560px;background:#ffffff;border-radius:8px"
                    {
                        tr {
                            td
                                style={ "border-top:4px solid " (accent) ";padding:12px 24px;color:#18221f;font:16px/1.5 sans-serif" }
                            {
                                (self.header())
                                (body)
                                (legal_links::as_html(&self.legal_links, texts))
                            }
                        }
                    }
                }
            }
        }
    }

    pub(super) fn button(&self, link: &str, label: &str) -> Html {
        let (accent, text) = self.colours();
        html! {
            table role="presentation" style="margin:16px 0" {
                tr {
                    td style={ "background:" (accent) ";border-radius:8px;padding:12px 20px" } {
                        a href=(link)
                            style={ "color:" (text) ";font-weight:bold;text-decoration:none" }
                        {
                            (label)
                        }
                    }
                }
            }
        }
    }

    fn header(&self) -> Html {
        html! {
            @if let Some(Image { info, .. }) = &self.logo {
                // Outlook knows only the attributes, and needs both.
                @let height = info.height.clamp(1, LOGO_HEIGHT);
                @let width = (info.width * height).div_ceil(info.height.max(1));
                p { img src={ "cid:" (LOGO_ID) } alt="" width=(width) height=(height); }
            }
            @if let Some(name) = &self.branding.name {
                p style="font-size:20px;font-weight:bold" { (name) }
            }
        }
    }

    /// The accent colour, and the colour of text on it.
    fn colours(&self) -> (String, String) {
        match self.branding.accent.map(Palette::light) {
            Some(palette) => (palette.accent.to_string(), palette.on_accent.to_string()),
            None => (DEFAULT_COLOURS.0.to_owned(), DEFAULT_COLOURS.1.to_owned()),
        }
    }
}
