//! A room's own rules on its page. Each reads as a sentence, and unfolds into a form of its own.

pub(super) mod shared;

use maud::{Html, html};
use mesto_api::spaces::wire::RoomRulesBody;
use mesto_booking::model::{RoomChange, RoomLimits};
use mesto_booking::values::{Added, Change, DeskId, gate};
use mesto_service::use_cases::ShownRoom;
use mesto_service::{Consistency, Failure};

use super::{
    context::AdminContext,
    inputs::require_valid,
    places::{
        self, place,
        view::{PlaceView, Refused},
    },
    rows,
    spaces::{rule_editor::RuleEditor, rules},
};
use crate::{
    PageResult,
    shared::{
        alert::alert, calls::with_retries, draft::Draft, flash::Flash, form::Form, locale::Locale,
        path::PathId,
    },
};

/// The field that names the rule which a form saves.
const SUBJECT: &str = "rule";
/// The button that saves the rule for every room of the space.
const ALL_ROOMS: &str = "all_rooms";
/// The subject whose limit each room counts by itself, which "all rooms" would not say.
const DAILY: &str = "daily";

/// The limits that share a sentence and a form.
struct Subject {
    /// Its name in forms.
    name: &'static str,
    /// The message of its name.
    topic: &'static str,
    rules: &'static [&'static str],
    /// The messages of its last rule, with a limit and without.
    sentences: [&'static str; 2],
}

#[rustfmt::skip]
const SUBJECTS: [Subject; 6] = [
    Subject { name: "length", topic: "rules-length", rules: &["shortest_slots", "longest_slots"],
        sentences: ["room-rule-length", "room-rule-length-none"] },
    Subject { name: DAILY, topic: "rules-limits", rules: &["hours_per_day"],
        sentences: ["means-daily-hours", "room-rule-daily-none"] },
    Subject { name: "notice", topic: "rules-ahead", rules: &["minimum_notice_minutes"],
        sentences: ["room-rule-notice", "room-rule-notice-none"] },
    Subject { name: "cancelling", topic: "rules-cancelling", rules: &["cancel_notice_minutes"],
        sentences: ["room-rule-cancel", "room-rule-cancel-none"] },
    Subject { name: "buffer", topic: "rules-gap", rules: &["buffer_minutes"],
        sentences: ["room-rule-buffer", "room-rule-buffer-none"] },
    Subject { name: "check-in", topic: "rules-check-in", rules: &["check_in/release_minutes_after"],
        sentences: ["room-rule-check-in", "room-rule-check-in-none"] },
];

impl Subject {
    fn is_own(&self, room: &ShownRoom) -> bool {
        let editor = RuleEditor::of_room(room);
        rules::named(self.rules).any(|rule| editor.is_own(rule))
    }

    fn sentence(&self, locale: &Locale, room: &ShownRoom) -> String {
        let details = &room.space.details;
        let Some(rule) = rules::named(self.rules).last() else { return String::new() };
        let word = |value| rule.word(locale, details.slot_minutes, value);

        let value = rule.value(details).filter(|value| *value > 0 || rule.name == "hours_per_day");
        let arguments = [
            ("count", value.unwrap_or(0).into()),
            ("time", word(value).into()),
            ("shortest", word(Some(details.rules.shortest_slots.unwrap_or(1).into())).into()),
        ];
        let sentence = locale.t_with(self.sentences[usize::from(value.is_none())], &arguments);
        if self.name != DAILY {
            return sentence;
        }

        let of_room = if self.is_own(room) {
            value.map(|_| locale.t_with("room-rule-daily", &arguments))
        } else {
            value.map(|_| sentence.clone())
        };
        let of_all =
            rules::named(&[rules::ROOM_HOURS]).find_map(|all| all.sentence(locale, details));
        let limits: Vec<_> = of_room.into_iter().chain(of_all).collect();
        if limits.is_empty() { sentence } else { limits.join(" ") }
    }

    /// All of a room's own limits after a form.
    fn limits_after(&self, room: &ShownRoom, form: &Form) -> Result<RoomLimits, Failure> {
        let editor = RuleEditor::of_room(room);
        let mut wrong = Vec::new();
        let body: RoomRulesBody = editor.read(form, &mut wrong)?;
        require_valid(wrong)?;

        let limits = body.limits();
        let rules = limits.overlay(room.inherited).on_grid(room.space.details.slot_minutes);
        let first = rules::named(self.rules).next().map(|rule| editor.name(rule));
        let pointer = format!("/{}", first.unwrap_or_default());
        rules
            .validate()
            .map_err(|why| Failure::field(&pointer, "out_of_range", why.to_string()))?;
        Ok(limits)
    }
}

/// Renders a fold for each limit that the cluster's format has.
pub(super) fn folds(view: &PlaceView<'_>, room: &ShownRoom) -> Html {
    let is_offered = |subject: &&Subject| {
        let is_daily = subject.name == DAILY;
        let gate = if is_daily { gate::HAS_HOURS_PER_DAY } else { gate::HAS_ROOM_LIMITS };
        view.ctx.service().is_enabled(gate)
    };
    html! { @for subject in SUBJECTS.iter().filter(is_offered) { (fold(view, room, subject)) } }
}

fn fold(view: &PlaceView<'_>, room: &ShownRoom, subject: &Subject) -> Html {
    let ctx = view.ctx;
    let locale = &ctx.locale;
    let sent = view.sent(subject.name);
    let problem = sent.map(|(_, problem)| problem);
    let editor = RuleEditor::of_room(room);

    let is_daily = subject.name == DAILY;
    let rules_tab = format!("/admin/spaces/{}?tab=rules", room.space.details.slug);
    let label = if is_daily { "room-rule-each" } else { "room-rule-all" };
    let all_rooms = html! { button name=(ALL_ROOMS) value="yes" { (locale.t(label)) } };
    let form = html! {
        form.stack method="post" action={ (places::action(room.desk.id)) "/rules" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name=(SUBJECT) value=(subject.name);
            (alert(ctx, problem))
            div.side-by-side {
                @for rule in rules::named(subject.rules) {
                    (editor.field(ctx, Draft::new(ctx, sent), rule))
                }
            }
            @if is_daily && ctx.service().is_enabled(gate::HAS_ROOM_HOURS_PER_DAY) {
                p.hint {
                    (locale.t("room-rule-daily-alone")) " "
                    a href=(rows::opened(&rules_tab, "rules-limits")) {
                        (locale.t("room-rule-daily-together"))
                    }
                }
            }
            (view.buttons(&all_rooms))
        }
    };

    let saved = marked(locale, &subject.sentence(locale, room), subject.is_own(room));
    view.fold(subject.name, subject.topic, &saved, &form)
}

/// Renders a rule's sentence, with a tag if the rule is the room's own.
pub(super) fn marked(locale: &Locale, sentence: &str, is_own: bool) -> Html {
    html! { (sentence) @if is_own { " " span.tag.free { (locale.t("room-rule-own")) } } }
}

pub(super) fn approval_sentence(locale: &Locale, room: &ShownRoom) -> String {
    let is_on = room.space.details.rules.approval.is_some();
    locale.t(if is_on { "place-approval" } else { "rules-approval-unset" })
}

pub(super) fn public_sentence(locale: &Locale, room: &ShownRoom) -> String {
    let is_on = room.space.details.rules.public_requests.is_some();
    locale.t(if is_on { "place-public" } else { "place-not-public" })
}

/// The room's own rules for a row of a list: the first as its sentence, the others by their topics.
pub(super) fn differences(locale: &Locale, room: &ShownRoom) -> Vec<String> {
    let limits = SUBJECTS.iter().filter(|subject| subject.is_own(room));
    let mut rules: Vec<_> =
        limits.map(|subject| (subject.topic, subject.sentence(locale, room))).collect();

    let own = room.desk.room().cloned().unwrap_or_default();
    if own.approval.is_some() {
        rules.push(("rules-approval", approval_sentence(locale, room)));
    }
    if own.public_requests.is_some() {
        rules.push(("rules-public", public_sentence(locale, room)));
    }

    let first = rules.first().map(|(_, sentence)| sentence.clone());
    let others = rules.iter().skip(1).map(|(topic, _)| locale.t(topic));
    first.into_iter().chain(others).collect()
}

pub(super) async fn save(admin_ctx: AdminContext, id: PathId<DeskId>, form: Form) -> PageResult {
    let AdminContext { ctx, .. } = &admin_ctx;
    let id = id.parse()?;
    let room = ctx.service().room(ctx.viewer(), Consistency::Linearizable, id).await?.value;
    let space = room.space.details.slug.to_string();

    match save_rule(&admin_ctx, room, &form).await {
        Ok(()) => {
            let done = match (form.has(ALL_ROOMS), form.text(SUBJECT) == DAILY) {
                (true, true) => "room-rule-each-done",
                (true, false) => "room-rule-all-done",
                (false, _) => "done-details",
            };
            Ok(Flash::new(ctx.locale.t(done)).at(ctx, &places::path(&space, id), ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            let refused = Refused { fold: &form.text(SUBJECT), form: &form, problem: &problem };
            place::render(&admin_ctx, &space, id, Some(refused)).await
        }
    }
}

async fn save_rule(admin_ctx: &AdminContext, room: ShownRoom, form: &Form) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let subject = SUBJECTS.iter().find(|subject| subject.name == form.text(SUBJECT));
    let subject = subject.ok_or(Failure::NotFound("page"))?;

    let rooms = if form.has(ALL_ROOMS) {
        ctx.service().rooms_of_space(admin, room.space.id).await?
    } else {
        vec![room]
    };

    // Every room is checked before the first is changed.
    let mut changes = Vec::new();
    for room in &rooms {
        let limits = subject.limits_after(room, form)?;
        ctx.service().check_room_limits(&room.desk, limits)?;
        let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
        changes.push((room.desk.id, change));
    }

    for (id, change) in changes {
        let write = form.write().step(id);
        let call =
            || ctx.service().change_room(admin, &write, id, (change.clone(), Change::Keep), None);
        with_retries(call).await?;
    }
    Ok(())
}
