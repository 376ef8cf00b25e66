//! The sheet's page.

use axum::http::header::RETRY_AFTER;
use maud::{Markup, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::{
    Interval,
    bookings::judge::Verdict,
    gate,
    memberships::balance::AllowanceUse,
    spaces::layout::{Desk, DeskKind, Space},
    statistics::Month,
    text::{Description, Title},
};
use mesto_service::{
    Consistency, Failure, RefusedPart,
    bookings::dry_run::DryRunQuery,
    meetings::questions::as_given,
    spaces::day::{Day, WhichDay},
};

use super::{
    BACK, CHANGE_PLACE, OpenedFrom, Sheet, has_typed_text,
    place::Place,
    repeat::{WEEKDAYS, in_the_way},
    submit::{ALLOW_OVERAGE, SEEN},
    whom::{Rights, Whom},
};
use crate::{
    PageError, PageResult,
    bookings::{
        conflict::{own_booking, waitlist_button, what_fits},
        picture, terms,
        title::title_input,
        week::Week,
    },
    meetings::{
        attendees,
        details::{Asked, description_input},
        questions,
    },
    memberships::{allowances, overage},
    rooms,
    shared::{
        calls::read,
        date_bar, dates, empty, errors,
        input::alert,
        layout::{NavItem, Page, icon},
        links,
    },
    spaces::{TimeRange, another_desk, refusal_title, traits},
};

/// The refusal of the form that is shown again.
pub(super) struct Refused {
    pub(super) problem: Problem,
    /// The dates of a series that are in the way.
    pub(super) parts: Vec<RefusedPart>,
}

/// All that the page shows beside the form's values.
struct Shown<'a> {
    place: Place,
    rights: Rights,
    asked: Asked,
    /// The allowances that it would use, or why it would be refused.
    preview: Result<Vec<AllowanceUse>, Problem>,
    refused: Option<&'a Refused>,
}

impl Sheet<'_> {
    pub(super) async fn read_space(&self) -> Result<Space, Failure> {
        let whole = read(|consistency| {
            self.ctx.service().space(self.ctx.viewer(), consistency, &self.space)
        })
        .await?;
        Ok(whole.indexed.value.space.clone())
    }

    pub(super) async fn show(mut self, refused: Option<&Refused>) -> PageResult {
        let (ctx, space) = (self.ctx, self.read_space().await?);
        let rights = self.rights(&space).await?;
        self.offer_working_week().await?;
        if let Some(parts) = self.present_parts().await.filter(|_| !self.form.has("version")) {
            self.form.set(super::stale::WAS, parts);
        }
        let place = self.place(&space).await?;
        for (interval, zone) in
            refused.iter().flat_map(|it| &it.parts).filter_map(|it| it.when.as_ref())
        {
            self.form.add("except", dates::local_date(interval.starts(), zone).to_string());
        }
        let (asked, preview) = match &place.chosen {
            Some((desk, time)) => (
                Asked::at(ctx, desk.id).await,
                self.preview(&rights, place.day(), desk, *time).await,
            ),
            None => (Asked::default(), Ok(Vec::new())),
        };
        let shown = Shown { place, rights, asked, preview, refused };
        let (day, title) = (shown.place.day(), self.question(&shown));
        let main = if day.halls.is_empty() {
            html! { h1 { (title) } (empty::no_desks(ctx, space.details.slug.as_str())) }
        } else if self.entry == OpenedFrom::Guest && !shown.rights.may_host() {
            html! { section.narrow { h1 { (title) } p.lead { (ctx.locale.t("problem-guests-not-allowed-why")) } } }
        } else {
            self.main(&shown)
        };
        let page = if self.entry == OpenedFrom::Staff {
            crate::admin::book_for::page(ctx, title, &main)
        } else {
            let membership = crate::memberships::summary(ctx, Some(Month::of(day.date))).await?;
            let section = if shown.asked.is_room { NavItem::Calendar } else { NavItem::Find };
            Page::new(title, section, html! { (main) (membership) })
        };
        let status = refused.map(|it| it.problem.code().status()).unwrap_or_default();
        let mut response = page
            .status(status)
            .at_index(shown.place.read.indexed.index, shown.place.read.stale)
            .show(ctx);

        if let Some(seconds) = refused.and_then(|refused| refused.problem.retry_after()) {
            response.headers_mut().insert(RETRY_AFTER, seconds.into());
        }
        Ok(response)
    }

    /// Fills in a working day until Friday, if a link asks for that.
    async fn offer_working_week(&mut self) -> Result<(), PageError> {
        if !self.form.has("week") || self.form.has("starts_at") {
            return Ok(());
        }
        let (ctx, which) =
            (self.ctx, self.form.text("date").parse().map_or(WhichDay::Next, WhichDay::On));
        let day = ctx
            .service()
            .day(ctx.caller(), Consistency::LOCAL, &self.space, which, None)
            .await?
            .value;
        if let Some(week) = Week::from(ctx, &day, self.form.text("desk").parse().ok()).await? {
            self.form.set("desk", week.desk.to_string());
            self.form.set("date", day.date.to_string());
            self.form.set("starts_at", links::instant(week.time.from));
            self.form.set("ends_at", links::instant(week.time.to));
            for date in &week.dates {
                self.form.add("weekday", WEEKDAYS[usize::from(date.weekday())]);
                self.form.set("until", date.to_string());
            }
        }
        Ok(())
    }

    /// Dry-runs the rules, so that nobody fills in a booking that will be refused, and everybody sees what it uses.
    async fn preview(
        &self,
        rights: &Rights,
        day: &Day,
        desk: &Desk,
        time: TimeRange,
    ) -> Result<Vec<AllowanceUse>, Problem> {
        let old = self.old.as_ref().map(|it| &it.shown.details.booking);
        // The dry run cannot judge the change of a series.
        let stays = self.changed_series().is_some()
            || old.is_some_and(|it| (it.desk, TimeRange::from(it.interval)) == (desk.id, time));
        let (Some(caller), Ok(user), false) = (self.ctx.caller(), self.member(rights).await, stays)
        else {
            return Ok(Vec::new());
        };
        let on = |date| {
            let moved = |at| date_bar::moved_to(date, &day.space.details.time_zone, time.from, at);
            Some((moved(time.from)?, Some(moved(time.to)?)))
        };
        let dates = self
            .dates(day, time)
            .into_iter()
            .take(mesto_booking::bookings::group_and_series::MAX_OCCURRENCES);
        let query = DryRunQuery {
            user,
            for_guest: self.whom() == Whom::Guest,
            moving: old.map(|it| it.id),
            desk: Some(desk.id),
            spans: dates.filter_map(on).collect(),
        };
        let is_single = self.every().is_none();
        let checked = match self
            .ctx
            .service()
            .check(&self.ctx.context, caller, Consistency::LOCAL, &query)
            .await
        {
            Ok(checked) => checked.value,
            Err(failure @ (Failure::Refused(_) | Failure::Fields(_))) if is_single => {
                return Err(failure.into());
            }
            // Whether it goes is then seen when it is tried.
            Err(_) => return Ok(Vec::new()),
        };
        let mut findings =
            checked.intervals.into_iter().flat_map(|(_, findings)| findings).filter(|_| is_single);
        let broken = findings.find_map(|finding| match finding.verdict {
            Verdict::Broken(refusal) => Some(refusal),
            Verdict::Satisfied | Verdict::Open => None,
        });
        broken.map_or(Ok(checked.uses), |refusal| {
            let mut failure = Failure::refused(refusal, 0);
            if let Failure::Refused(refused) = &mut failure {
                refused.is_anothers =
                    user.or(old.map(|it| it.user)).is_some_and(|it| it != caller.user);
            }
            Err(failure.into())
        })
    }

    fn question(&self, shown: &Shown<'_>) -> String {
        let (locale, kind) =
            (&self.ctx.locale, shown.place.chosen.as_ref().map(|(desk, _)| desk.kind()));
        match (self.entry, &self.old) {
            (_, Some(old)) => {
                locale.t_for("confirm-move-title", crate::bookings::is_anothers(self.ctx, old))
            }
            (OpenedFrom::Guest, _) => locale.t("guest-book"),
            (OpenedFrom::Team | OpenedFrom::Staff, _) => locale.t("book-for"),
            (OpenedFrom::Repeat, _) => locale.t("series-title"),
            _ => locale.t_of("confirm-title", kind.unwrap_or_default(), &[]),
        }
    }

    fn main(&self, shown: &Shown<'_>) -> Markup {
        let (ctx, locale, place) = (self.ctx, &self.ctx.locale, &shown.place);
        let (day, problem) = (place.day(), shown.refused.map(|it| &it.problem));
        let is_for_others =
            matches!(self.entry, OpenedFrom::Guest | OpenedFrom::Team | OpenedFrom::Staff);
        let is_room = shown.asked.is_room;
        // A desk that was picked on the plan needs one more tap, so all else is folded away.
        let is_short = place.is_named
            && !(is_room || is_for_others || self.form.has("date") || self.form.has("week"))
            && self.form.text("apply") != CHANGE_PLACE
            && (self.old.is_none() || self.form.has("desk"));
        let is_plain = self.whom() == Whom::Me
            && self.every().is_none()
            && self.series.is_none()
            && !has_typed_text(&self.form)
            && problem.is_none();
        let is_hopeless = is_short && is_plain && shown.preview.is_err();
        let rest = html! {
            @if is_short { (self.whom_fields(&shown.rights, problem)) }
            (self.details(shown))
            (self.repeat_fields(day, problem))
            (self.scope_fields(problem))
        };
        let form = html! {
            form.stack method="post" action=(self.entry.action(&day.space)) data-send {
                (ctx.hidden_fields())
                // Enter in a field presses the first button, which must be the one that books.
                button.vh tabindex="-1" aria-hidden="true" {}
                input type="hidden" name="space" value=(day.space.details.slug);
                @if let Some(back) = links::own(&self.form.text(BACK)) { input type="hidden" name=(BACK) value=(back); }
                @if let Some(old) = &self.old {
                    (self.was_field())
                    input type="hidden" name="version" value=(self.form.optional("version").unwrap_or_else(|| old.shown.details.booking.version.to_string()));
                }
                @if is_short { (place.hidden_fields()) } @else {
                    (self.whom_fields(&shown.rights, problem))
                    (place.fields(ctx, is_for_others || !place.is_named || self.form.has("kind")))
                }
                (self.questions(shown))
                @if is_short {
                    details.more open[!is_plain] { summary { (locale.t(if self.old.is_some() { "sheet-more-change" } else { "sheet-more" })) }
                        div.stack { (rest) button.small name="apply" value=(CHANGE_PLACE) formnovalidate { (locale.t("sheet-change-place")) } }
                    }
                } @else { (rest) }
                @if is_short { button hidden name="apply" value="yes" formnovalidate {} }
                div.stack #sheet-summary data-part { (self.summary(shown, is_short)) }
            }
        };
        html! { div.confirm.sheet.short[is_short] {
            section.ticket {
                div #sheet-head data-part {
                    p.eyebrow { @if place.chosen.is_some() { (self.question(shown)) } @else { (day.space.details.name) } }
                    h1 { @if let Some((desk, _)) = &place.chosen { (desk.label) } @else { (self.question(shown)) } }
                    (self.facts(place, is_short))
                    @if self.series.is_some() && problem.is_some_and(|it| it.code() == Code::Conflicts) { div.alert role="alert" { strong { (locale.t("series-not-changed")) } } }
                    @else { (alert(ctx, problem)) }
                    @for error in problem.iter().flat_map(|it| it.errors()).filter(|it| ["/desk", "/date", "/every", "/ends_at", "/from", "/weekdays", "/end_time"].contains(&it.pointer.as_str())) {
                        p.wrong { @if error.pointer == "/ends_at" { (locale.t("guest-ends-first")) } @else { (errors::field(locale, error)) } }
                    }
                    @if let Some(refused) = shown.refused { (in_the_way(ctx, &refused.parts)) }
                }
                @if is_hopeless { (self.foreseen_refusal(shown)) } @else { (form) }
                div #sheet-links data-part { (self.links(shown)) }
            }
            div #sheet-picture data-part { @if let Some((desk, time)) = &place.chosen {
                @if is_room { (rooms::about(ctx, desk)) }
                @if let Some(hall) = day.halls.iter().find(|it| it.id == desk.hall) { (picture(ctx, day, hall, &[desk.id], *time)) }
            } }
        } }
    }

    /// The time is among the facts only where no field shows it.
    fn facts(&self, place: &Place, has_time: bool) -> Markup {
        let (ctx, locale, day) = (self.ctx, &self.ctx.locale, place.day());
        let zone = &day.space.details.time_zone;
        html! { @if let Some((desk, time)) = &place.chosen { dl.facts {
            @if let Some(span) = Interval::new(time.from, time.to).ok().filter(|_| has_time || place.is_named) {
                dt { (locale.t("when")) } dd { strong { (ctx.interval(span, zone)) } }
            }
            @if let Some(old) = self.old.as_ref().filter(|it| TimeRange::from(it.shown.details.booking.interval) != *time || it.desk.id != desk.id) {
                dt { (locale.t("instead-of")) }
                dd { (ctx.interval(old.shown.details.booking.interval, &old.shown.details.time_zone)) @if old.desk.id != desk.id { ", " (old.desk.label) } }
            }
            dt { (locale.t("where")) }
            dd { (day.space.details.name)
                @for hall in day.halls.iter().filter(|it| it.id == desk.hall) { ", " (hall.name)
                    @for zone in hall.zones.iter().filter(|it| Some(it.id) == desk.zone) { ", " (zone.name) } } }
            @let traits = traits(ctx, desk);
            @if !traits.is_empty() { dt { (locale.t("has")) } dd { (traits.join(", ")) } }
        } } }
    }

    /// A field's value: as it was sent, or else as the booking has it.
    fn value(&self, name: &str, stored: Option<&str>) -> String {
        if self.form.has(name) {
            self.form.text(name)
        } else {
            stored.unwrap_or_default().to_owned()
        }
    }

    fn details(&self, shown: &Shown<'_>) -> Markup {
        let (ctx, problem) = (self.ctx, shown.refused.map(|it| &it.problem));
        let old = self.old.as_ref().map(|it| &it.shown.details);
        let people =
            self.value("attendees", old.map(|it| attendees::text(&it.attendees)).as_deref());
        let description = self.value(
            "description",
            old.and_then(|it| it.description.as_ref()).map(Description::as_str),
        );
        let has_details =
            self.every().is_none() || ctx.service().is_enabled(gate::HAS_SERIES_DETAILS);
        let is_new_meeting =
            shown.asked.is_room && shown.place.is_named && old.is_none() && problem.is_none();
        html! { div.stack #sheet-details data-part { @if has_details {
            (title_input(ctx, &self.value("title", old.and_then(|it| it.title.as_ref()).map(Title::as_str)), is_new_meeting, problem))
            // What was typed for a room stays in sight when a desk is chosen instead.
            @if shown.asked.is_room || !people.is_empty() { (attendees::input(ctx, &people, &self.form.text("colleague"), problem)) }
            @if shown.asked.is_room || !description.is_empty() { (description_input(ctx, &description, problem)) }
        } } }
    }

    fn questions(&self, shown: &Shown<'_>) -> Markup {
        let (asked, problem) = (&shown.asked, shown.refused.map(|it| &it.problem));
        let given = match self.old.as_ref().filter(|_| !self.form.has(questions::ANSWERED)) {
            Some(old) => as_given(&asked.questions, &old.shown.details.answers),
            None => asked.answers(&self.form),
        };
        let is_strict = !shown.rights.is_staff() && self.whom() != Whom::Member;
        html! { div.stack #sheet-questions data-part { @if !asked.questions.is_empty() {
            @if self.old.is_some() { input type="hidden" name=(questions::ANSWERED) value="yes"; }
            (questions::inputs(self.ctx, &asked.questions, is_strict, &given, problem))
        } } }
    }

    /// Renders the total, the use of allowances, and the button.
    fn summary(&self, shown: &Shown<'_>, is_short: bool) -> Markup {
        let (ctx, locale, day) = (self.ctx, &self.ctx.locale, shown.place.day());
        let Some((desk, time)) = &shown.place.chosen else {
            return html! {};
        };
        let old = self.old.as_ref().map(|it| &it.shown.details.booking);
        let only_shrinks = old.is_some_and(|it| {
            it.desk == desk.id && it.interval.starts() <= time.from && time.to <= it.interval.ends()
        });
        let is_request = shown.asked.needs_approval && !only_shrinks;
        let is_over_limit = shown
            .preview
            .as_ref()
            .err()
            .or(shown.refused.map(|it| &it.problem))
            .is_some_and(|it| it.code() == Code::QuotaExceeded);
        let is_ticked = self.form.optional(ALLOW_OVERAGE).is_some();
        let may_exceed = shown.rights.is_staff()
            && old.is_none()
            && self.every().is_none()
            && ctx.service().is_enabled(gate::HAS_STATEMENTS);
        let verb = match () {
            () if self.changed_series().is_some() => "series-change-confirm",
            () if shown.refused.is_some_and(|it| !it.parts.is_empty()) => "series-without",
            () if is_request => "request-confirm-booking",
            () if old.is_some() => "move-confirm",
            () if self.every().is_some() => "series-book",
            () => "book-confirm",
        };
        let uses = shown.preview.as_deref().unwrap_or_default();
        html! {
            @if shown.refused.is_none() { (self.foreseen_refusal(shown)) }
            @if self.every().is_some() {
                @for date in self.form.all("except") { input type="hidden" name="except" value=(date); }
                p #total role="status" { (self.total(day, desk, *time))
                    @if !self.form.all("except").is_empty() {
                        @let dates = Vec::from_iter(self.form.all("except").iter().filter_map(|it| Some(locale.short_date(it.parse().ok()?))));
                        " " (locale.t_with("sheet-except", &[("dates", dates.join("; ").into())]))
                    }
                }
            }
            (allowances::uses(locale, uses))
            @if allowances::has_overage(uses) { (overage::accepted(uses)) input type="hidden" name=(SEEN) value=(self.fingerprint(desk.id, *time, &self.dates(day, *time))); }
            @if old.is_none_or(|it| it.interval.starts() > day.now) && !only_shrinks { (terms::before_booking(ctx, day.space.id, &[desk.id], Some(time.from))) }
            @if is_request { (shown.asked.approval_note(ctx, if old.is_some() { "approval-again" } else { "approval-needed" })) }
            @if may_exceed && (is_over_limit || is_ticked) {
                label.check { input type="checkbox" name=(ALLOW_OVERAGE) value="yes" checked[is_ticked]; span { (locale.t("allow-overage")) } }
            }
            button.main autofocus[is_short && shown.asked.questions.is_empty()] { (icon("check")) span { (locale.t(verb)) } }
        }
    }

    fn foreseen_refusal(&self, shown: &Shown<'_>) -> Markup {
        let (ctx, locale) = (self.ctx, &self.ctx.locale);
        let (Err(problem), Some((desk, time))) = (&shown.preview, &shown.place.chosen) else {
            return html! {};
        };
        let is_own = self.old.is_none() && self.whom() == Whom::Me;
        let fitting = what_fits(ctx, shown.place.day(), desk, *time)
            .filter(|_| is_own && problem.code() == Code::QuotaExceeded);
        html! {
            div.alert role="alert" {
                strong { (refusal_title(locale, problem, desk.kind())) }
                p { (errors::explanation(locale, problem)) }
                @if let Some(own) = own_booking(problem) { p { a href={ "/bookings/" (own) } { (locale.t("see-that-booking")) } } }
            }
            @if let Some(fitting) = fitting { p { (fitting) } }
        }
    }

    fn links(&self, shown: &Shown<'_>) -> Markup {
        let (ctx, locale, space) = (self.ctx, &self.ctx.locale, &shown.place.day().space);
        let old = self.old.as_ref().map(|it| &it.shown.details.booking);
        html! { p.links {
            @if let Some((desk, time)) = &shown.place.chosen {
                @if let (Err(problem), None, Whom::Me) = (&shown.preview, old, self.whom()) {
                    (waitlist_button(ctx, &space.details.slug, problem, &(desk.id.to_string(), links::instant(time.from), links::instant(time.to))))
                    (super::guest_link(ctx, space, Some(desk), Some(*time)))
                }
                @if desk.kind() != DeskKind::Room && matches!(self.entry, OpenedFrom::Book | OpenedFrom::Repeat | OpenedFrom::Change(_)) {
                    a href=(another_desk(space, *time, Some(desk.hall), old.map(|it| it.id))) { (locale.t_of("another-desk", desk.kind(), &[])) }
                }
            }
            @if self.entry == OpenedFrom::Staff && ctx.service().is_enabled(gate::HAS_STATEMENTS) { a href={ "/admin/spaces/" (space.details.slug) "/visit" } { (locale.t("visit")) } }
            @if let Some(back) = links::own(&self.form.text(BACK)) { a href=(back) { (locale.t("back")) } }
            @else if let Some(old) = old { a href={ "/bookings/" (old.id) } { (locale.t("back")) } }
        } }
    }
}
