//! The links to the owner's privacy notice, imprint and house rules.

use maud::{Html, html};
use mesto_booking::model::{LegalLinks, LegalPage};

use super::{context::PageContext, locale::Locale};

pub(crate) fn label(locale: &Locale, page: LegalPage) -> String {
    locale.t(match page {
        LegalPage::Privacy => "legal-privacy",
        LegalPage::Imprint => "legal-imprint",
        LegalPage::HouseRules => "legal-house-rules",
    })
}

pub(super) fn in_footer(locale: &Locale, links: &LegalLinks) -> Html {
    line(locale, links, None)
}

/// The links beside the button of a form that asks for personal data. They open in another tab,
/// so that the form keeps its input.
pub(crate) fn beside_button(ctx: &PageContext) -> Html {
    line(&ctx.locale, &ctx.service().local_legal_links(), Some("_blank"))
}

fn line(locale: &Locale, links: &LegalLinks, target: Option<&str>) -> Html {
    html! {
        @if !links.is_empty() {
            p.legal {
                @for (page, address) in links.iter() {
                    a href=(address) target=[target] { (label(locale, page)) } " "
                }
            }
        }
    }
}
