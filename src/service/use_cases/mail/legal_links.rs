//! The owner's legal links at the end of every email, as text and as HTML.

use maud::{Html, html};
use mesto_booking::model::{LegalLinks, LegalPage};

use super::i18n::Texts;

/// The paragraph that follows the last line of the plain text. It is empty without links.
pub(super) fn as_text(links: &LegalLinks, texts: &Texts) -> String {
    let mut paragraph = String::new();
    for (page, address) in links.iter() {
        paragraph += &format!("\n{}: {address}", label(page, texts));
    }

    if !paragraph.is_empty() {
        paragraph.push('\n');
    }
    paragraph
}

pub(super) fn as_html(links: &LegalLinks, texts: &Texts) -> Html {
    html! {
        @if !links.is_empty() {
            p style="color:#52605a;font-size:13px" {
                @for (position, (page, address)) in links.iter().enumerate() {
                    @if position > 0 { " · " }
                    a href=(address) style="color:#52605a" { (label(page, texts)) }
                }
            }
        }
    }
}

fn label(page: LegalPage, texts: &Texts) -> String {
    texts.get(match page {
        LegalPage::Privacy => "legal-privacy",
        LegalPage::Imprint => "legal-imprint",
        LegalPage::HouseRules => "legal-house-rules",
    })
}
