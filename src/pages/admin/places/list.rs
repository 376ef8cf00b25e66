//! The list of a space's rooms, desks or parking spaces. A row says only how its place differs.

use maud::{Html, html};
use mesto_booking::model::{Desk, DeskKind, Hall, Room};
use mesto_service::use_cases::WholeSpace;
use mesto_service::{Consistency, Failure};

use super::{room, tabs};
use crate::admin::rows;
use crate::{
    admin::{blocks::outage::Outage, context::AdminContext, memberships::desks, room_rules},
    shared::{field::Field, form::Form, layout::icon, links::with_given, table::pager},
    spaces::{capacity, features},
};

/// The rows of one page, which fill about a screen. A room's row has two lines.
const ROOMS_PER_PAGE: usize = 10;
const DESKS_PER_PAGE: usize = 16;

pub(super) struct List<'a> {
    pub(super) admin_ctx: &'a AdminContext,
    pub(super) whole: &'a WholeSpace,
    pub(super) outages: &'a [Outage],
    pub(super) kind: DeskKind,
}

impl List<'_> {
    fn slug(&self) -> &str {
        self.whole.space.details.slug.as_str()
    }

    fn path(&self, page: &str) -> String {
        format!("/admin/spaces/{}/{page}", self.slug())
    }

    /// Leads to the form of a new place. With several halls it asks for the hall first.
    pub(super) fn add_button(&self) -> Html {
        let text = self.admin_ctx.ctx.locale.t_of("places-add", self.kind, &[]);
        let button = html! { (icon("plus")) (text) };
        let in_hall = |(hall, _): &(Hall, Vec<Desk>)| {
            let form = format!("halls/{}/desks/new/edit?kind={}", hall.id, self.kind.name());
            (self.path(&form), hall.name.to_string())
        };
        let links: Vec<_> = self.whole.halls.iter().map(in_hall).collect();

        let path = match &links[..] {
            [] => format!("/admin/setup/halls?space={}", self.slug()),
            [(path, _)] => path.clone(),
            _ => return rows::menu(&button, true, &rows::menu_links(&links)),
        };
        html! { a.button.small.main href=(path) { (button) } }
    }

    /// Renders the page of the list that `query` asks for.
    pub(super) async fn show(&self, query: &Form) -> Result<Html, Failure> {
        let ctx = &self.admin_ctx.ctx;
        let total = tabs::count(self.whole, self.kind);
        if total == 0 {
            return Ok(html! { p.lead { (ctx.locale.t_of("places-none", self.kind, &[])) } });
        }

        let size = if self.kind == DeskKind::Room { ROOMS_PER_PAGE } else { DESKS_PER_PAGE };
        let found = self.matching(query);
        let offset = query.text("offset").parse().unwrap_or(0);
        let shown: Vec<_> = found.iter().copied().skip(offset).take(size).collect();

        let mut rows = Vec::new();
        for (hall, place) in &shown {
            rows.push(self.row(hall, place).await?);
        }

        let filters = ["q", "hall"].map(|name| (name, query.text(name)));
        let tab = [("tab", self.kind.name().to_owned())];
        let url = with_given(&self.path("places"), tab.into_iter().chain(filters));
        Ok(html! {
            @if total > size { (self.filter(query)) }
            div #results {
                @if shown.is_empty() {
                    p.lead { (ctx.locale.t("places-not-found")) }
                } @else {
                    (self.table(&shown, &rows))
                }
                @if total > size && !found.is_empty() {
                    (pager(ctx, &url, offset, size, found.len()))
                }
            }
        })
    }

    /// The places of this kind that have the name and the hall in `query`.
    fn matching(&self, query: &Form) -> Vec<(&Hall, &Desk)> {
        let words = query.text("q").trim().to_lowercase();
        let wanted_hall = query.text("hall").parse().ok();

        let halls = self.whole.halls.iter();
        halls
            .filter(|(hall, _)| wanted_hall.is_none_or(|id| hall.id == id))
            .flat_map(|(hall, desks)| desks.iter().map(move |place| (hall, place)))
            .filter(|(_, place)| place.kind() == self.kind)
            .filter(|(_, place)| place.label.as_str().to_lowercase().contains(&words))
            .collect()
    }

    fn filter(&self, query: &Form) -> Html {
        let ctx = &self.admin_ctx.ctx;
        let locale = &ctx.locale;
        let name = Field::input("search", "q", locale.t("editor-label")).value(query.text("q"));

        let halls = self.whole.halls.iter();
        let halls = halls.map(|(hall, _)| (hall.id.to_string(), hall.name.to_string()));
        let halls = std::iter::once((String::new(), locale.t("hall-any"))).chain(halls);
        let hall = Field::select("hall", locale.t("clear-hall"), halls, &query.text("hall"));

        html! {
            form.filter.compact method="get" action=(self.path("places")) data-updates="results" {
                input type="hidden" name="tab" value=(self.kind.name());
                (name.show(ctx, None))
                @if self.whole.halls.len() > 1 { (hall.show(ctx, None)) }
                button.show { (locale.t("show")) }
            }
        }
    }

    /// Renders the rows, inside the form that acts on the selected ones.
    fn table(&self, shown: &[(&Hall, &Desk)], rows: &[Html]) -> Html {
        let locale = &self.admin_ctx.ctx.locale;
        let ids: Vec<String> = shown.iter().map(|(_, place)| place.id.to_string()).collect();
        let is_of_rooms = self.kind == DeskKind::Room;
        let last_column = if is_of_rooms { "places-hours-count" } else { "place-assigned" };
        let standard_rules = format!("/admin/spaces/{}?tab=rules", self.slug());

        html! {
            form.card.places method="get" action=(self.path("blocks")) {
                table.dense.of-rooms[is_of_rooms] {
                    thead {
                        tr {
                            td.select {
                                // Without scripts it selects them all by its value.
                                input type="checkbox" name="desks" value=(ids.join(" "))
                                    data-select-all aria-label=(locale.t("places-select-all"));
                            }
                            th scope="col" { (locale.t_of("desk-kind-name", self.kind, &[])) }
                            th scope="col" { (locale.t("room-rules")) }
                            th scope="col" { (locale.t(last_column)) }
                        }
                    }
                    tbody { @for row in rows { (row) } }
                }

                div.card-foot {
                    div.buttons {
                        span.fine data-selected=(locale.t("places-selected")) {
                            (locale.t("places-selected")) ":"
                        }
                        button.small name="new" value="yes" { (locale.t("desk-switch-off")) }
                        button.small formaction=(self.path("codes")) { (locale.t("places-print")) }
                    }
                    a href=(standard_rules) { (locale.t("places-standard-rules")) }
                }
            }
        }
    }

    async fn row(&self, hall: &Hall, place: &Desk) -> Result<Html, Failure> {
        let ctx = &self.admin_ctx.ctx;
        let locale = &ctx.locale;
        let rules = self.own_rules(hall, place).await?;
        let owners = desks::owners_in_words(self.admin_ctx, place).await?;

        let outage = self.outages.iter().find(|outage| outage.covers(place.id));
        let is_room = self.kind == DeskKind::Room;
        let amenities = if is_room { Vec::new() } else { features(ctx, &place.features) };
        let facts = capacity(locale, place).into_iter().chain([hall.name.to_string()]);
        let facts: Vec<String> = facts.chain(amenities).collect();

        Ok(html! {
            tr {
                td.select {
                    input type="checkbox" name="desks" value=(place.id) aria-label=(place.label);
                }
                th scope="row" {
                    a.user-text href=(super::path(self.slug(), place.id)) { (place.label) } " "
                    @if !place.active {
                        span.tag.bad { (locale.t("desk-off")) } " "
                    } @else if let Some(outage) = outage {
                        (outage.tag(ctx, self.whole)) " "
                    }
                    span.fine { (facts.join(" · ")) }
                }

                @if let Some((first, others)) = rules.split_first() {
                    td { (first) " " span.fine { (others.join(" · ")) } }
                } @else {
                    td.usual { (locale.t("places-standard")) }
                }

                @if is_room {
                    td.usual[place.charge_percent().is_none() && owners.is_none()] {
                        (room::weight_in_words(locale, place))
                        @if let Some(owners) = owners {
                            " " span.fine.user-text { (locale.t("place-assigned")) ": " (owners) }
                        }
                    }
                } @else {
                    td.user-text { (owners.unwrap_or_default()) }
                }
            }
        })
    }

    /// Says how a place's rules differ from those of its space.
    async fn own_rules(&self, hall: &Hall, place: &Desk) -> Result<Vec<String>, Failure> {
        let ctx = &self.admin_ctx.ctx;
        let mut differences = Vec::new();

        if place.room().is_some_and(Room::has_rules) && !self.whole.space.is_archived() {
            // The read of the space has brought this node up to date.
            let room = ctx.service().room(ctx.viewer(), Consistency::LOCAL, place.id).await?.value;
            differences.extend(room_rules::differences(&ctx.locale, &room));
        }

        if let Some(zone) = super::view::zone_with_rules(self.whole, hall, place) {
            let zone = [("zone", zone.name.to_string().into())];
            differences.push(ctx.locale.t_with("places-zone-rules", &zone));
        }
        Ok(differences)
    }
}
