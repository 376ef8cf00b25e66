//! A room's own rules on its page. Each reads as a sentence, and unfolds into a form of its own.

mod subject;

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_booking::model::spaces::room::RoomChange;
use mesto_booking::values::format::Added;
use mesto_booking::values::gate;
use mesto_service::use_cases::spaces::rooms::ShownRoom;
use mesto_service::{Consistency, Failure};

use self::subject::Subject;
use super::{context::AdminContext, form_problem};
use crate::{
    PageResult, rooms,
    shared::{alert::alert, calls::with_retries, context::PageContext, form::Form, notice::Notice},
};

/// The field that names the rule which a form saves.
const SUBJECT: &str = "rule";
/// The button that saves the rule for every room of the space.
const ALL_ROOMS: &str = "all_rooms";

/// Whether a form is one of this card's.
pub(crate) fn is_own(form: &Form) -> bool {
    form.has(SUBJECT)
}

/// Renders the card. `sent` is one of its forms that was refused, and the problem.
pub(crate) fn card(ctx: &PageContext, room: &ShownRoom, sent: Option<(&Form, &Problem)>) -> Markup {
    html! {
        @if ctx.service().is_enabled(gate::HAS_ROOM_LIMITS) {
            section.card.room-rules #rules {
                h2 { (ctx.locale.t("room-rules")) }
                @for subject in Subject::ALL {
                    @let sent = sent.filter(|(form, _)| form.text(SUBJECT) == subject.name());
                    (fold(ctx, room, subject, sent))
                }
            }
        }
    }
}

fn fold(
    ctx: &PageContext,
    room: &ShownRoom,
    subject: Subject,
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);

    html! {
        // Folds with one name close each other.
        details name="room-rule" open[sent.is_some()] {
            summary {
                (subject.sentence(locale, room))
                @if subject.is_own(room) { " " span.tag { (locale.t("room-rule-own")) } }
            }
            form.stack method="post" action={ "/admin" (rooms::path(room.desk.id)) "/rules" } {
                (ctx.hidden_fields())
                input type="hidden" name=(SUBJECT) value=(subject.name());
                (alert(ctx, problem))
                @for field in subject.fields(locale, room, sent.map(|(form, _)| form)) {
                    (field.show(ctx, problem))
                }
                div.actions {
                    button.main { (locale.t("save")) }
                    button name=(ALL_ROOMS) value="yes" { (locale.t("room-rule-all")) }
                }
            }
        }
    }
}

pub(super) async fn save(
    admin_ctx: AdminContext,
    Path(id): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, .. } = &admin_ctx;
    let id = rooms::room_id(&id)?;
    let room = ctx.service().room(ctx.viewer(), Consistency::Linearizable, id).await?.value;

    match save_rule(&admin_ctx, room, &form).await {
        Ok(()) => {
            let done = if form.has(ALL_ROOMS) { "room-rule-all-done" } else { "done-details" };
            Ok(Notice::new(ctx.locale.t(done)).at(ctx, &rooms::path(id), ""))
        }
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            rooms::page(ctx, id, "", Some((&form, &problem))).await
        }
    }
}

async fn save_rule(admin_ctx: &AdminContext, room: ShownRoom, form: &Form) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let subject = Subject::ALL.into_iter().find(|subject| subject.name() == form.text(SUBJECT));
    let subject = subject.ok_or(Failure::NotFound("page"))?;

    let rooms = if form.has(ALL_ROOMS) {
        ctx.service().rooms_of_space(admin, room.space.id).await?
    } else {
        vec![room]
    };

    // Every room is checked before the first is changed.
    let mut changes = Vec::new();
    for room in &rooms {
        let limits = Added(Some(subject.limits_of_form(room, form)?));
        changes.push((room.desk.id, RoomChange { limits, ..RoomChange::default() }));
    }

    for (id, change) in changes {
        let write = form.write().step(id);
        let call = || ctx.service().change_room(admin, &write, id, (change.clone(), None), None);
        with_retries(call).await?;
    }
    Ok(())
}
