//! The row above the plan: the time and the filters, each folded away, and the link to the list.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::model::{DeskKind, Zone};
use mesto_booking::values::Amenity;
use mesto_service::shared::collation::sorted_by_name;

use super::{DayParams, DayView, ViewMode, choice::clock, feature_name, search::Search};
use crate::shared::{dates, field::Field, layout::icon};

/// Carries parameters through a form that has no fields for them.
pub(super) fn hidden_fields(params: &DayParams) -> Html {
    html! {
        @for (name, value) in params.pairs() { input type="hidden" name=(name) value=(value); }
    }
}

impl Search<'_> {
    pub(super) fn filter(&self) -> Html {
        let locale = &self.ctx.locale;
        let view = self.view();
        let without_fields = DayParams {
            from: None,
            to: None,
            end_day: 0,
            all_day: false,
            zone: None,
            features: Vec::new(),
            ..self.params.on(view.day.date)
        };

        // Browsers would restore the fields after Back, beside a plan of another time.
        html! {
            form.find-tools #filter method="get" action=(view.path()) autocomplete="off" {
                (hidden_fields(&without_fields))

                details.find-fold #time-fold {
                    summary.find-pill {
                        (icon("clock"))
                        span #find-when { (self.span().unwrap_or_default()) }
                        (icon("down"))
                    }
                    div.find-panel {
                        (view.times())
                        div.find-apply {
                            button.main { (locale.t("show")) }
                            button name="all_day" value="1" { (locale.t("all-day")) }
                        }
                    }
                }

                (self.more_filters())
                (self.view_switch())
            }
        }
    }

    /// The chosen time in words.
    pub(super) fn span(&self) -> Option<String> {
        Some(self.chosen?.span(&self.ctx.locale, self.day()))
    }

    /// The filters by kind, zone and feature, if the hall has any.
    fn more_filters(&self) -> Html {
        let locale = &self.ctx.locale;
        let params = &self.params;
        let view = self.view();
        let zones = view.hall().map_or(&[][..], |hall| &hall.zones);
        let features: BTreeSet<&Amenity> =
            view.desks().flat_map(|(desk, _)| &desk.features).collect();
        let kinds = self.kinds();
        if zones.is_empty() && features.is_empty() && kinds.len() < 2 {
            return html! {};
        }

        let in_use = params.features.len() + params.zone.iter().len() + params.kind.iter().len();
        html! {
            details.find-fold #filter-fold {
                summary.find-pill {
                    (icon("filter")) span { (locale.t("more-filters")) }
                    b #filter-count { @if in_use > 0 { (in_use) } }
                }
                div.find-panel {
                    @if kinds.len() > 1 { (self.kind_tabs(&kinds)) }
                    @if !zones.is_empty() { (self.zone_field(zones)) }
                    @if !features.is_empty() { (self.feature_chips(features)) }
                    div.find-apply { button.main { (locale.t("show")) } }
                }
            }
        }
    }

    fn kind_tabs(&self, kinds: &BTreeSet<DeskKind>) -> Html {
        let locale = &self.ctx.locale;
        let tab = |kind: Option<DeskKind>, name: String| {
            let params = DayParams { kind, ..self.params.clone() };
            html! {
                a href=(params.link(&self.view().path())) data-own="kind"
                    aria-current=[(kind == self.params.kind).then_some("true")]
                {
                    (name)
                }
            }
        };

        html! {
            nav.tabs aria-label=(locale.t("desk-kind")) {
                (tab(None, locale.t("desk-kinds-all")))
                @for kind in kinds { (tab(Some(*kind), locale.t_of("desk-kinds", *kind, &[]))) }
            }
        }
    }

    fn zone_field(&self, zones: &[Zone]) -> Html {
        let locale = &self.ctx.locale;
        let zones = sorted_by_name(zones, |zone| zone.name.as_str());
        let named = zones.into_iter().map(|zone| (zone.id.to_string(), zone.name.to_string()));
        let options = [(String::new(), locale.t("zone-any"))].into_iter().chain(named);

        let chosen = self.params.zone.as_deref().unwrap_or("");
        Field::select("zone", locale.t("zone"), options, chosen).show(self.ctx, None)
    }

    fn feature_chips(&self, features: BTreeSet<&Amenity>) -> Html {
        html! {
            fieldset.chips {
                legend { (self.ctx.locale.t("features")) }
                @for feature in sorted_by_name(features, |feature| feature.as_str()) {
                    label.chip {
                        input type="checkbox" name="feature" value=(feature)
                            checked[self.params.features.contains(&feature.to_string())];
                        span { (icon(feature.as_str())) (feature_name(self.ctx, feature)) }
                    }
                }
            }
        }
    }

    /// The link from the plan to the list, or back.
    fn view_switch(&self) -> Html {
        let (shape, picture) = match self.params.shape {
            ViewMode::Table => (ViewMode::Plan, "plan"),
            ViewMode::Plan | ViewMode::Timeline => (ViewMode::Table, "list"),
        };

        html! {
            a.find-pill #view-switch href=(self.link_to_view(shape)) data-own="view" {
                (icon(picture)) span { (self.ctx.locale.t(&format!("shape-{}", shape.name()))) }
            }
        }
    }

    pub(super) fn link_to_view(&self, shape: ViewMode) -> String {
        let view = self.view();
        let names_shape = shape != ViewMode::usual_for(view.kind());
        DayParams { shape, names_shape, ..self.params.clone() }.link(&view.path())
    }
}

impl DayView<'_> {
    /// From when to when, as fields of a form.
    pub(crate) fn times(&self) -> Html {
        let day = self.day;
        html! {
            @if let Some(chosen) = self.chosen {
                @let selected = chosen.params(day);
                (self.time("from", &chosen.starts(day), selected.from))
                (self.time("to", &chosen.ends(day), selected.to))
                (self.end_day(&chosen.end_days(day), selected.end_day))
            }
        }
    }

    /// A list of clock times. `name` is both the field's name and the id of its label.
    fn time(&self, name: &str, minutes: &BTreeSet<u16>, chosen: Option<u16>) -> Html {
        let locale = &self.ctx.locale;
        let options = minutes.iter().map(|minute| (clock(*minute), locale.minute(*minute)));
        let chosen = chosen.map_or_default(clock);
        Field::select(name, locale.t(name), options, &chosen).class("time").show(self.ctx, None)
    }

    /// The choice of the last day, where a booking can last over midnight. It counts from the date,
    /// so it moves with that.
    fn end_day(&self, choices: &BTreeSet<u8>, chosen: u8) -> Html {
        if choices.len() < 2 {
            return html! {};
        }

        let locale = &self.ctx.locale;
        let name = |days: u8| match dates::plus_days(self.day.date, days.into()) {
            Some(date) if days > 0 => locale.short_date(date),
            _ => locale.t("same-day"),
        };
        let options = choices.iter().map(|days| (days.to_string(), name(*days)));
        Field::select("end_day", locale.t("end-day"), options, &chosen.to_string())
            .class("end-day")
            .show(self.ctx, None)
    }
}
