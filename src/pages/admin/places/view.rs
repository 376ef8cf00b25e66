//! The data of a place's page, and the frame of its folds.
//!
//! Each fold says what is saved, and holds a form that has only its own fields.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::{Desk, Hall, Zone};
use mesto_service::use_cases::WholeSpace;

use crate::admin::rows::{self, Fold};
use crate::shared::{context::PageContext, form::Form};

/// A form that was refused.
#[derive(Clone, Copy)]
pub(in crate::admin) struct Refused<'a> {
    /// The name of the fold that holds it.
    pub(in crate::admin) fold: &'a str,
    pub(in crate::admin) form: &'a Form,
    pub(in crate::admin) problem: &'a Problem,
}

pub(in crate::admin) struct PlaceView<'a> {
    pub(in crate::admin) ctx: &'a PageContext,
    pub(super) whole: &'a WholeSpace,
    pub(super) hall: &'a Hall,
    pub(super) place: &'a Desk,
    pub(super) refused: Option<Refused<'a>>,
}

impl<'a> PlaceView<'a> {
    /// The path of a page of the place's space.
    pub(super) fn in_space(&self, page: &str) -> String {
        format!("/admin/spaces/{}{page}", self.whole.space.details.slug)
    }

    /// The path of the editor of its hall.
    pub(super) fn hall_path(&self) -> String {
        self.in_space(&format!("/halls/{}", self.hall.id))
    }

    /// The form of this fold, if it is the one that was refused.
    pub(in crate::admin) fn sent(&self, fold: &str) -> Option<(&'a Form, &'a Problem)> {
        let refused = self.refused.filter(|refused| refused.fold == fold)?;
        Some((refused.form, refused.problem))
    }

    /// Renders a fold. `topic` is the message of its name, and `saved` says what is saved.
    pub(in crate::admin) fn fold(
        &self,
        name: &str,
        topic: &str,
        saved: &Html,
        content: &Html,
    ) -> Html {
        let id = format!("place-{name}");
        let fold = Fold {
            id: &id,
            group: Some("place"),
            topic: self.ctx.locale.t(topic),
            state: saved.clone(),
            is_open: self.sent(name).is_some() || rows::is_opened(self.ctx, &id),
        };
        fold.show(content)
    }

    /// Renders Save, any other buttons, and the link that drops the input.
    pub(in crate::admin) fn buttons(&self, others: &Html) -> Html {
        let locale = &self.ctx.locale;
        let page = super::path(self.whole.space.details.slug.as_str(), self.place.id);
        html! {
            div.buttons {
                button.main { (locale.t("save")) }
                (others)
                a.button href=(page) { (locale.t("rules-discard")) }
            }
        }
    }
}

/// The zone of a place, if that zone has rules of its own.
pub(super) fn zone_with_rules<'a>(
    whole: &WholeSpace,
    hall: &'a Hall,
    place: &Desk,
) -> Option<&'a Zone> {
    let zone = hall.zones.iter().find(|zone| Some(zone.id) == place.zone)?;
    whole.zone_rules.contains_key(&zone.id).then_some(zone)
}
