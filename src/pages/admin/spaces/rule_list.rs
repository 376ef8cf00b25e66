//! The Rules tab of a space: a sentence for each topic, which opens a form with its own Save.

use maud::{Html, html};
use mesto_booking::model::{DeskKind, Room, Space, SpaceDetails};

use super::{
    rule_editor::RuleEditor,
    rules::{
        self, APPROVAL, CHARGE_NO_SHOWS, PUBLIC_REQUESTS, ROOM_HOURS, RUNNING_SLOT, Rule, Switch,
        switches,
    },
    tabs::{SpaceView, Tab},
};
use crate::{
    admin::places,
    admin::rows::{Fold, is_opened},
    shared::locale::Locale,
};

/// Rules that are read and saved together.
struct Topic {
    /// The message of its name, which also names its form.
    name: &'static str,
    /// The names of its rules that have a number.
    rules: &'static [&'static str],
    /// The field of its rule that is on or off.
    switch: Option<&'static str>,
    /// The message for when nothing is set.
    when_unset: Option<&'static str>,
}

const TOPICS: [Topic; 9] = [
    Topic {
        name: "rules-ahead",
        rules: &["days_ahead", "minimum_notice_minutes"],
        switch: Some(RUNNING_SLOT),
        when_unset: None,
    },
    Topic {
        name: "rules-length",
        rules: &["shortest_slots", "longest_slots"],
        switch: None,
        when_unset: Some("rules-length-unset"),
    },
    Topic {
        name: "rules-cancelling",
        rules: &["cancel_notice_minutes"],
        switch: None,
        when_unset: Some("rules-cancelling-unset"),
    },
    Topic {
        name: "rules-check-in",
        rules: &["check_in/release_minutes_after", "check_in/opens_minutes_before"],
        switch: Some(CHARGE_NO_SHOWS),
        when_unset: Some("rules-check-in-unset"),
    },
    Topic {
        name: "rules-gap",
        rules: &["buffer_minutes"],
        switch: None,
        when_unset: Some("rules-gap-unset"),
    },
    Topic {
        name: "rules-limits",
        rules: &["open_bookings_per_user", "hours_per_day", ROOM_HOURS, "hours_per_week"],
        switch: None,
        when_unset: Some("rules-limits-unset"),
    },
    Topic {
        name: "rules-guests",
        rules: &["guests_per_member"],
        switch: None,
        when_unset: Some("rules-guests-unset"),
    },
    Topic {
        name: "rules-approval",
        rules: &[],
        switch: Some(APPROVAL),
        when_unset: Some("rules-approval-unset"),
    },
    Topic {
        name: "rules-public",
        rules: &[],
        switch: Some(PUBLIC_REQUESTS),
        when_unset: Some("rules-public-unset"),
    },
];

impl Topic {
    fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        rules::named(self.rules)
    }

    fn switch(&self, details: &SpaceDetails) -> Option<Switch> {
        switches(&details.rules).into_iter().find(|(field, ..)| Some(*field) == self.switch)
    }

    /// Says what is saved.
    fn sentences(&self, locale: &Locale, details: &SpaceDetails) -> Vec<String> {
        let switched_on = self.switch(details).filter(|(.., is_on)| *is_on);

        // Zero is a setting only of a rule that can also be left out, such as a quota.
        let has_value =
            |rule: &Rule| rule.value(details).is_some_and(|value| value > 0 || rule.off.is_some());
        let is_set =
            if self.rules.is_empty() { switched_on.is_some() } else { self.rules().any(has_value) };

        let mut sentences: Vec<String> = match self.when_unset {
            Some(message) if !is_set => vec![locale.t(message)],
            _ => self.rules().filter_map(|rule| rule.sentence(locale, details)).collect(),
        };
        sentences.extend(switched_on.map(|(_, label, _)| format!("{}.", locale.t(label))));
        sentences
    }
}

pub(super) fn card(view: &SpaceView<'_>) -> Html {
    html! {
        section.card.space-part #rules { @for topic in &TOPICS { (row(view, topic)) } }
        (zone_links(view))
    }
}

fn row(view: &SpaceView<'_>, topic: &Topic) -> Html {
    let locale = &view.ctx.locale;
    let details = &view.whole.space.details;
    let draft = view.draft(topic.name);
    let editor = RuleEditor::of_space(details);

    let content = html! {
        @if !topic.rules.is_empty() {
            div.columns { @for rule in topic.rules() { (editor.field(view.ctx, draft, rule)) } }
        }
        @if let Some((field, label, is_on)) = topic.switch(details) {
            (draft.checkbox(field, locale.t(label), is_on))
        }
        (for_rooms(view, topic))
        div.buttons {
            button.main { (locale.t("save")) }
            a.button href=(view.path(Tab::Rules)) { (locale.t("rules-discard")) }
        }
    };

    let fold = Fold {
        id: topic.name,
        group: Some("rule"),
        topic: locale.t(topic.name),
        state: html! {
            (topic.sentences(locale, details).join(" "))
            @if let Some(places) = exceptions(view, topic) {
                " " (locale.t_with("rules-except", &[("places", places.into())]))
            }
        },
        is_open: view.returned(topic.name).is_some() || is_opened(view.ctx, topic.name),
    };
    fold.show(&view.form(topic.name, &content))
}

/// Leads to a room's page, if rooms can have a topic's rules to themselves.
fn for_rooms(view: &SpaceView<'_>, topic: &Topic) -> Html {
    let mut places = view.whole.halls.iter().flat_map(|(_, desks)| desks);
    let room = places.find(|place| place.kind() == DeskKind::Room && !place.is_archived());
    let slug = view.whole.space.details.slug.as_str();

    html! {
        @if let Some(room) = room && topic.rules().any(|rule| !rule.of_room.is_empty()) {
            p.hint {
                a href=(places::path(slug, room.id)) { (view.ctx.locale.t("rules-for-rooms")) }
            }
        }
    }
}

/// Names the zones and rooms of which a topic's sentences are not true.
fn exceptions(view: &SpaceView<'_>, topic: &Topic) -> Option<String> {
    const MAX_NAMES: usize = 5;
    let whole = view.whole;
    let says = |space: &Space| topic.sentences(&view.ctx.locale, &space.details);
    let in_zone = |zone| says(&whole.space.clone().for_zone(whole.zone_rules.get(&zone)));
    let usual = says(&whole.space);

    let zones = whole.halls.iter().flat_map(|(hall, _)| &hall.zones);
    let zones =
        zones.filter(|zone| whole.zone_rules.contains_key(&zone.id) && in_zone(zone.id) != usual);
    let rooms = whole.halls.iter().flat_map(|(_, desks)| desks);
    let rooms = rooms.filter(|desk| desk.room().is_some_and(Room::has_rules)).filter(|room| {
        let own = says(&whole.space_at(room));
        own != usual && room.zone.is_none_or(|zone| in_zone(zone) != own)
    });

    let mut all = zones.map(|zone| zone.name.as_str()).chain(rooms.map(|room| room.label.as_str()));
    let mut names: Vec<_> = all.by_ref().take(MAX_NAMES).collect();
    names.extend(all.next().map(|_| "…"));
    (!names.is_empty()).then(|| names.join(", "))
}

fn zone_links(view: &SpaceView<'_>) -> Html {
    let halls = view.whole.halls.iter();
    let zones: Vec<_> =
        halls.flat_map(|(hall, _)| hall.zones.iter().map(move |zone| (hall, zone))).collect();
    let halls_path = format!("/admin/spaces/{}/halls", view.whole.space.details.slug);

    html! {
        @if !zones.is_empty() {
            h2.after-card { (view.ctx.locale.t("zone-rules")) }
            p.links {
                @for (hall, zone) in zones {
                    a href={ (halls_path) "/" (hall.id) "/zones/" (zone.id) } {
                        (zone.name) ", " (hall.name)
                    }
                }
            }
        }
    }
}
