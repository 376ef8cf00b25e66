//! Branding in emails: the header with logo and name, and the colour of links.

use maud::{Markup, html};
use mesto_booking::{branding::Branding, query};

use crate::{
    Service,
    branding::{images::Image, palette::Palette},
};

/// The `Content-ID` of the logo. It is part of the email, because mail programs block remote images and may not reach the cluster.
pub(super) const LOGO_ID: &str = "logo@mesto";
/// The most that the logo is shown high, in pixels.
const LOGO_HEIGHT: u32 = 48;

/// The branding with its logo. The default adds nothing to an email.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Brand {
    pub(super) branding: Branding,
    pub(super) logo: Option<Image>,
}

impl Service {
    /// Returns the branding from this node's state. An email is better sent without branding than not at all.
    pub(crate) fn brand(&self) -> Brand {
        let read = self.read_local(|view| {
            let branding = query::branding(view.store);
            let logo = branding.logo.and_then(|id| self.image_in(view, id));
            Brand { branding, logo }
        });
        read.map(|indexed| indexed.value).unwrap_or_default()
    }
}

impl Brand {
    pub(super) fn name(&self) -> &str {
        self.branding.display_name()
    }

    pub(super) fn header(&self) -> Markup {
        let (name, palette) = (
            &self.branding.name,
            self.branding.accent.map(Palette::light),
        );
        html! {
            @if let Some(palette) = palette { div style={ "border-top:4px solid " (palette.accent) } {} }
            @if let Some(Image { info, .. }) = &self.logo {
                // Outlook knows only the attributes, and needs both.
                @let height = info.height.clamp(1, LOGO_HEIGHT);
                @let width = (info.width * height).div_ceil(info.height.max(1));
                p { img src={ "cid:" (LOGO_ID) } alt="" width=(width) height=(height); }
            }
            @if let Some(name) = name { p style="font-family:sans-serif;font-size:20px;font-weight:bold" { (name) } }
        }
    }

    /// The `style` attribute of a link.
    pub(super) fn link_style(&self) -> Option<String> {
        Some(format!(
            "color:{}",
            Palette::light(self.branding.accent?).link
        ))
    }
}
