//! The sheet's page.
//!
//! The ids and the `data-*` attributes are for `assets/sheet.js`.

use axum::http::header::RETRY_AFTER;
use maud::{Html, html};
use mesto_api::{
    bookings::wire::info::{parse_description, parse_title},
    problem::{Code, Problem},
};
use mesto_booking::Refusal;
use mesto_booking::values::{UserId, gate};
use mesto_service::Failure;
use mesto_service::shared::LocalTime;
use mesto_service::use_cases::ListedCustomer;

use super::{
    APPLY, BACK, Feedback, OpenedFrom, Sheet,
    people::People,
    place::Place,
    preview::{Candidate, Preview, SHOWN},
    refusal::Cause,
    verify::Unverified,
    whom::{Rights, Whom},
};
use crate::{
    PageError, PageResult,
    meetings::{details::Asked, people_list::PERSON, questions},
    shared::{
        draft::first,
        empty,
        field::Field,
        layout::{NavItem, Page, icon},
        links,
    },
    spaces::another_desk,
};

/// All that the page shows beside the form's values.
pub(super) struct Shown {
    pub(super) place: Place,
    pub(super) rights: Rights,
    /// The other member or the outside customer whom it books for.
    pub(super) user: Option<UserId>,
    /// The known customer whom its guest matches.
    pub(super) customer: Option<ListedCustomer>,
    pub(super) asked: Asked,
    pub(super) people: People,
    pub(super) preview: Preview,
    pub(super) feedback: Feedback,
    pub(super) unverified: Option<Unverified>,
    /// The errors of fields: those of the attempt, and those that are known without one.
    field_errors: Option<Problem>,
}

impl Shown {
    /// The problem that has the errors of the fields.
    pub(super) fn problem(&self) -> Option<&Problem> {
        self.field_errors.as_ref()
    }

    /// Why the attempt was refused, or else why the next one would be.
    pub(super) fn refusal(&self) -> Option<&Problem> {
        match (&self.feedback.problem, &self.preview.refusal) {
            // The dry run says more of a series that has no date left than "conflicts" does.
            (Some(problem), Some(foreseen)) if problem.code() == Code::Conflicts => Some(foreseen),
            (problem, foreseen) => problem.as_ref().or(foreseen.as_ref()),
        }
    }

    /// The other user's value of a field that both have changed.
    pub(super) fn clash(&self, name: &str) -> Option<String> {
        let clash = self.feedback.clashes.iter().find(|(field, _)| *field == name);
        clash.map(|(_, text)| text.clone())
    }
}

/// One row of the sheet: an icon, and the fields beside it.
pub(super) fn row(id: &str, picture: &str, content: &Html) -> Html {
    html! { div.sheet-row id=(id) { (icon(picture)) div { (content) } } }
}

/// The desk and the time for programs that read them from the page, as the script in
/// `docs/api/forms.md` does. Browsers do not send the content of a template.
fn chosen_as_instants(shown: &Shown) -> Html {
    html! {
        @if let Some((desk, time)) = &shown.place.chosen {
            template {
                input type="hidden" name="desk" value=(desk.id);
                input type="hidden" name="starts_at" value=(links::instant(time.from));
                input type="hidden" name="ends_at" value=(links::instant(time.to));
            }
        }
    }
}

impl Sheet<'_> {
    pub(super) async fn show(mut self, feedback: Feedback) -> PageResult {
        let ctx = self.ctx;
        let shown = self.prepare(feedback).await?;
        let day = shown.place.day();
        let title = self.heading(&shown);

        let main = if day.halls.is_empty() {
            html! { h1 { (title) } (empty::no_desks(ctx, day.space.details.slug.as_str())) }
        } else if self.opened_from == OpenedFrom::Guest && !shown.rights.may_host {
            let why = ctx.locale.t("problem-guests-not-allowed-why");
            html! { section.narrow { h1 { (title) } p.lead { (why) } } }
        } else {
            self.sheet(&shown, &title)
        };
        let page = if self.opened_from == OpenedFrom::Staff {
            crate::admin::book_for::page(ctx, title, &main)
        } else {
            let section = if shown.asked.is_room { NavItem::Calendar } else { NavItem::Find };
            Page::new(title, section, main)
        };

        // The footer's choice of language would load the page anew, without the input.
        let page = page.once(true);

        let problem = shown.feedback.problem.as_ref();
        let read = &shown.place.read;
        let mut response = page.status_of(problem).as_of(read).show(ctx);
        if let Some(seconds) = problem.and_then(Problem::retry_after) {
            response.headers_mut().insert(RETRY_AFTER, seconds.into());
        }
        // A stale page reloads itself, which would lose the input.
        response.headers_mut().remove("refresh");
        Ok(response)
    }

    /// Completes the form, and reads all that depends on it.
    async fn prepare(&mut self, feedback: Feedback) -> Result<Shown, PageError> {
        let space = self.read_space().await?;
        let rights = self.rights(&space).await?;
        self.offer_working_week().await?;
        self.fill_from_booking().await;
        let place = self.place(&space).await?;
        self.suggest_until(place.day());

        let member = self.member(&rights).await;
        let user = member.clone().unwrap_or_default();
        let people = self.people(user).await?;
        let mut asked = Asked::default();
        let mut preview = Preview::default();
        if let Some((desk, time)) = &place.chosen {
            asked = Asked::at(self.ctx, desk.id).await;
            if self.has_valid_time(&place) {
                let candidate = Candidate { day: place.day(), desk, time: *time, user };
                preview = self.preview(candidate, &feedback).await;
            }
            if let Some(seats) = desk.capacity.get()
                && !people.fit_into(desk)
            {
                let refusal = Failure::refused(Refusal::OverCapacity { capacity: seats }, 0);
                preview.refusal.get_or_insert(refusal.into());
            }
        }

        // A member's field that is still empty is no mistake yet.
        let member_error = self.form.optional("user").and(member.err());
        let title_error = parse_title(self.form.optional("title").as_deref()).err();
        let agenda_error = parse_description(self.form.optional("description").as_deref()).err();
        let amount_error = self.agreed_amount().err();
        let known = [member_error, title_error, agenda_error, amount_error].into_iter().flatten();
        let attempted = feedback.problem.clone().or_else(|| preview.refusal.clone());
        let problems = attempted.into_iter().chain(known.map(Problem::from));
        let errors = Vec::from_iter(problems.flat_map(|problem| problem.errors().to_vec()));
        let field_errors = (!errors.is_empty()).then(|| Problem::fields(errors));

        let unverified = self.unverified().await;
        Ok(Shown {
            place,
            rights,
            user,
            customer: self.known_customer().await,
            asked,
            people,
            preview,
            feedback,
            unverified,
            field_errors,
        })
    }

    /// Whether the sheet makes one booking for the visitor.
    pub(super) fn is_own_single(&self) -> bool {
        self.old.is_none() && self.whom() == Whom::Me && self.every().is_none()
    }

    /// Whether nothing has been entered but a desk and a time.
    pub(super) fn is_plain(&self) -> bool {
        let is_new_or_edited = |name: &&str| {
            self.form.optional(name).is_some() && self.form.all(name) != self.form.all(&first(name))
        };
        let has_details = ["title", "description", PERSON].iter().any(is_new_or_edited);
        self.whom() == Whom::Me && self.every().is_none() && !has_details
    }

    /// Whether the changed booking had a value in this field. The field then stays when it is
    /// emptied, since one that is not sent changes nothing.
    fn had(&self, name: &str) -> bool {
        self.form.optional(&first(name)).is_some()
    }

    fn heading(&self, shown: &Shown) -> String {
        let locale = &self.ctx.locale;
        let kind = shown.place.chosen.as_ref().map_or_default(|(desk, _)| desk.kind());
        match (&self.old, self.opened_from) {
            (Some(_), _) => locale.t("sheet-title-change"),
            (None, OpenedFrom::Guest) if !shown.rights.may_host => locale.t("guest-book"),
            (None, _) => locale.t_of("sheet-title", kind, &[]),
        }
    }

    fn sheet(&self, shown: &Shown, title: &str) -> Html {
        let ctx = self.ctx;
        let space = &shown.place.day().space;

        html! {
            form.sheet #sheet method="post" action=(self.opened_from.action(space))
                data-block=[self.calendar_block(shown)]
            {
                (ctx.hidden_fields())
                input type="hidden" name="space" value=(space.details.slug);
                input type="hidden" name=(SHOWN) value=(shown.preview.fingerprint);
                @if let Some(back) = self.back() { input type="hidden" name=(BACK) value=(back); }
                (self.stored_inputs())
                // Enter in a field presses the first button, which must be the one that books.
                button.vh tabindex="-1" aria-hidden="true" {}

                div.sheet-head {
                    h1 #sheet-title tabindex="-1" { (title) }
                    (self.whom_choice(shown))
                    a.sheet-close href=(self.way_out(shown)) aria-label=(ctx.locale.t("notice-close")) {
                        (icon("cross"))
                    }
                }
                div.sheet-body { (self.rows(shown)) }
                (self.footer(shown))
                (chosen_as_instants(shown))
            }
        }
    }

    fn rows(&self, shown: &Shown) -> Html {
        let locale = &self.ctx.locale;
        let is_room = shown.asked.is_room;
        let list = &shown.people.list;
        // The people who were typed for a room stay in sight when a desk is chosen instead.
        let has_people =
            is_room || self.had(PERSON) || !list.chips.is_empty() || !list.left_over.is_empty();

        let time = html! {
            (self.time_fields(shown))
            (self.refusal_at(shown, Cause::Time))
            (self.override_box(shown))
        };
        let desk = html! { (self.desk_fields(shown)) (self.refusal_at(shown, Cause::Desk)) };
        let people = html! { (self.people_fields(shown)) (self.refusal_at(shown, Cause::People)) };

        html! {
            div #sheet-alert {
                (self.refusal_at(shown, Cause::Other))
                @if shown.feedback.has_news_of_people {
                    p.alert role="alert" { (locale.t("sheet-check-people")) }
                }
                @if !has_people { (self.refusal_at(shown, Cause::People)) }
            }
            @if is_room { (self.title_field(shown)) }
            (self.whom_rows(shown))
            (row("sheet-time", "clock", &time))
            (row("sheet-place", if is_room { "door" } else { "desk" }, &desk))

            @if self.can_repeat() {
                @let repeat = html! { (self.repeat_fields(shown)) (self.skipped_dates(shown)) };
                (row("sheet-repeat", "repeat", &repeat))
            } @else if self.series.is_some() {
                (row("sheet-scope", "repeat", &self.scope_fields(shown)))
            }

            @if has_people { (row("sheet-people", "people", &people)) }
            @if !shown.asked.questions.is_empty() {
                (row("sheet-questions", "list", &self.questions(shown)))
            }
            (self.agreed_amount_row(shown))
            (self.text_fold(shown))
            (self.other_forms(shown))
        }
    }

    fn title_field(&self, shown: &Shown) -> Html {
        let locale = &self.ctx.locale;
        let mut field = Field::text("title", locale.t("title"))
            .value(self.form.text("title"))
            .attribute("autocomplete", "on")
            .hint(shown.clash("title"));

        if shown.asked.is_room {
            let is_new = self.old.is_none() && shown.refusal().is_none() && !self.is_refresh();
            field = field
                .attribute("placeholder", locale.t("sheet-add-title"))
                .flag("autofocus", is_new && self.form.has("desk"))
                .class("sheet-name")
                .hide_label();
        }
        field.show(self.ctx, shown.problem())
    }

    /// The fold with the rarer text: a room's agenda, or a desk's title.
    fn text_fold(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let is_room = shown.asked.is_room;
        let agenda = self.form.text("description");
        let has_agenda = (is_room || self.had("description") || !agenda.is_empty())
            && ctx.service().is_enabled(gate::HAS_DESCRIPTIONS);
        if is_room && !has_agenda {
            return html! {};
        }

        let is_open = !agenda.is_empty() || !is_room && self.form.optional("title").is_some();
        let mut agenda = Field::textarea("description", locale.t("sheet-agenda"), 3)
            .value(agenda)
            .hint(shown.clash("description"));
        if is_room {
            agenda = agenda.hide_label();
        }

        let fold = html! {
            details.sheet-fold open[is_open] {
                summary {
                    (locale.t(if is_room { "sheet-add-agenda" } else { "sheet-add-title" }))
                    (icon("down"))
                }
                div.stack {
                    @if !is_room { (self.title_field(shown)) }
                    @if has_agenda {
                        (agenda.show(ctx, shown.problem()))
                        (self.silent_box(shown.problem()))
                    }
                }
            }
        };
        row("sheet-text", "text", &fold)
    }

    fn questions(&self, shown: &Shown) -> Html {
        let asked = &shown.asked;
        let given = asked.answers(&self.form);
        // Whoever books for somebody else may not know the answers.
        let is_strict = !shown.rights.is_staff && self.whom() != Whom::Member;

        html! {
            @if self.old.is_some() { input type="hidden" name=(questions::ANSWERED) value="yes"; }
            div.stack {
                (questions::inputs(self.ctx, &asked.questions, is_strict, &given, shown.problem()))
            }
        }
    }

    /// The button that applies changed fields without a script, and staff's link for the past.
    fn other_forms(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let is_past = shown.refusal().is_some_and(|problem| problem.code() == Code::InThePast);
        let is_wanted = self.opened_from == OpenedFrom::Staff || is_past && self.old.is_none();
        let records_visits =
            is_wanted && shown.rights.is_staff && ctx.service().is_enabled(gate::HAS_STATEMENTS);

        html! {
            p.sheet-links {
                button.small.without-script name=(APPLY) value="yes" formnovalidate {
                    (ctx.locale.t("sheet-check"))
                }
                @if records_visits {
                    a href=(self.visit_link(shown)) { (ctx.locale.t("visit")) }
                }
            }
        }
    }

    /// Where closing the sheet leads: to the page that it was opened over, or to its likely one.
    fn way_out(&self, shown: &Shown) -> String {
        let day = shown.place.day();
        let slug = &day.space.details.slug;
        let likely = match (self.old_booking(), &shown.place.chosen) {
            (Some(old), _) => format!("/bookings/{}", old.id),
            _ if self.opened_from == OpenedFrom::Staff => "/admin/today".to_owned(),
            _ if shown.asked.is_room => format!("/spaces/{slug}/calendar?date={}", day.date),
            (None, Some((desk, time))) => another_desk(&day.space, *time, Some(desk.hall), None),
            (None, None) => format!("/spaces/{slug}"),
        };
        self.back().unwrap_or(likely)
    }

    /// The desk, and the local start and end, which the calendar behind the dialog draws.
    fn calendar_block(&self, shown: &Shown) -> Option<String> {
        let (desk, time) = shown.place.chosen.as_ref()?;
        let zone = &shown.place.day().space.details.time_zone;
        let [start, end] = [time.from, time.to].map(|at| {
            let local = LocalTime::of(at, zone);
            format!("{}T{:02}:{:02}", local.date, local.minute / 60, local.minute % 60)
        });
        self.has_valid_time(&shown.place).then(|| format!("{} {start} {end}", desk.id))
    }
}
