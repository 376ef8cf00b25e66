//! The team page.
//!
//! It shows invitations to the visitor, the team's allowances, and for a manager its members and
//! bookings.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::{Overage, TeamInvitation, Unit, User};
use mesto_booking::values::{Email, Month, Name, TeamInvitationId};
use mesto_service::shared::{ShownBooking, TermsStart, text};
use mesto_service::use_cases::{MyTeam, TeamMember};
use mesto_service::{Caller, Consistency, Failure};

use super::{allowances, booked_kinds, invoice, lines, month_links, new_terms};
use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::{all_spaces, read, with_retries},
        context::PageContext,
        errors,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page},
        links,
        path::PathId,
        table::pager,
    },
};

pub(crate) const PATH: &str = "/team";
const BOOKINGS_PER_PAGE: usize = 50;

pub(crate) async fn show(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    page(&ctx, &query.unwrap_or_default(), None).await
}

async fn page(ctx: &PageContext, query: &str, sent: Option<(&Form, &Problem)>) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let locale = &ctx.locale;
    let month: Option<Month> =
        links::parameter(query, "month").and_then(|month| month.parse().ok());

    let found = read(|consistency| service.my_team(&caller, consistency, month)).await?;
    let invitations = service.my_team_invitations(&caller, Consistency::LOCAL).await?.value;
    let mine = found.indexed.value.as_ref();

    let managed = match mine.filter(|mine| mine.is_manager) {
        Some(mine) => Some(managed(ctx, mine, query, sent).await?),
        None => None,
    };

    let title = mine.map_or_else(|| locale.t("team"), |mine| mine.team.name.to_string());
    let problem = sent.map(|(_, problem)| problem);
    let main = html! {
        div.page-head {
            h1.user-text { (title) }
            @if let Some(mine) = mine { (month_links(locale, PATH, mine.month)) }
        }
        (alert(ctx, problem))

        div.team {
            @for (invitation, team) in &invitations { (invitation_card(ctx, invitation, team)) }
            @if let Some(mine) = mine {
                section.card {
                    h2 { (locale.t("allowances")) }
                    @if mine.balances.is_empty() { p { (locale.t("team-no-allowances")) } }
                    @if service.has_amounts() {
                        (allowances::balances(locale, &allowances::without_overage(&mine.balances)))
                    } @else {
                        (allowances::balances(locale, &mine.balances))
                    }
                }
            } @else if invitations.is_empty() {
                p.lead { (locale.t("team-none")) }
            }
            @if let Some(managed) = managed { (managed) }
        }
    };

    Ok(Page::new(title, NavItem::Bookings, main).as_of(&found).status_of(problem).show(ctx))
}

fn invitation_card(ctx: &PageContext, invitation: &TeamInvitation, team: &Name) -> Html {
    let locale = &ctx.locale;
    html! {
        section.card.invitation {
            h2.user-text { (locale.t_with("team-invited", &[("team", team.to_string().into())])) }
            p { (locale.t("team-invited-why")) }
            form.actions method="post" action={ (PATH) "/invitations/" (invitation.id) "/accept" }
                data-send
            {
                (ctx.hidden_fields())
                (new_terms::choice_of_joining(ctx))
                button.main { (locale.t("team-accept")) }
                button formaction={ (PATH) "/invitations/" (invitation.id) "/delete" } {
                    (locale.t("team-decline"))
                }
            }
        }
    }
}

/// The parts of the page that only a manager sees.
async fn managed(
    ctx: &PageContext,
    mine: &MyTeam,
    query: &str,
    sent: Option<(&Form, &Problem)>,
) -> Result<Html, PageError> {
    let caller = ctx.member()?.caller;
    let locale = &ctx.locale;

    let bookings =
        ctx.service().team_bookings(&caller, Consistency::LOCAL, Some(mine.month)).await?.value;
    let statement = statement_card(ctx, &caller, mine.month).await?;
    let mut spaces = all_spaces(ctx).await?.indexed.value;
    spaces.retain(|space| !space.is_archived());

    let offset = links::parameter(query, "offset")
        .and_then(|text| text.parse::<u32>().ok())
        .map_or(0, |offset| offset as usize);
    let url = links::with_query(PATH, [("month", mine.month.to_string())]);

    Ok(html! {
        (statement)
        (lines::own_file_links(locale, mine.month))

        section.card #members {
            div.page-head {
                h2 { (locale.t("team-members")) }
                p.links {
                    @for space in &spaces {
                        a.button.small href={ "/spaces/" (space.details.slug) "/for-team" } {
                            (locale.t("book-for"))
                            @if spaces.len() > 1 { ": " (space.details.name) }
                        }
                    }
                }
            }
            ul.rows { @for member in &mine.members { (member_row(ctx, member)) } }
        }

        (invite_card(ctx, mine, sent))

        section.card #bookings {
            h2 { (locale.t("admin-bookings")) }
            @if bookings.is_empty() {
                p { (locale.t("usage-none")) }
            } @else {
                ul.rows {
                    @for (user, shown) in bookings.iter().skip(offset).take(BOOKINGS_PER_PAGE) {
                        (booking_row(ctx, user, shown))
                    }
                }
                (pager(ctx, &url, offset, BOOKINGS_PER_PAGE, bookings.len()))
            }
        }
    })
}

/// The team's lines of a month, with their amounts where the space has prices.
async fn statement_card(ctx: &PageContext, caller: &Caller, month: Month) -> Result<Html, Failure> {
    let service = ctx.service();
    if !service.has_amounts() {
        let statement = service.own_statement(caller, Consistency::LOCAL, month).await?.value;
        return Ok(lines::card(&ctx.locale, &statement, statement.teams().next()));
    }

    let current = service.allowance(caller, Consistency::LOCAL, None).await?.value.month;
    let own = service.team_invoice(caller, month).await?;
    let issued = service.invoices_of(caller, own.payer)?;
    Ok(html! {
        (invoice::card(&ctx.locale, &own, current))
        (super::documents::own_card(&ctx.locale, &issued))
    })
}

/// The team's open invitations, and the form that sends another.
fn invite_card(ctx: &PageContext, mine: &MyTeam, sent: Option<(&Form, &Problem)>) -> Html {
    let locale = &ctx.locale;
    let sent = sent.filter(|(form, _)| form.path().ends_with("/invitations"));
    let problem = sent.map(|(_, problem)| problem);

    // The address is all that the form sends, so every refusal is about it.
    let refusal = problem.filter(|problem| problem.code() != Code::InvalidFields);
    let email = Field::email("email", locale.t("email"))
        .value(sent.map_or_default(|(form, _)| form.text("email")))
        .hint(locale.t("team-invite-hint"))
        .required(true)
        .flag("autofocus", sent.is_some())
        .error(refusal.map(|problem| errors::explanation(locale, problem)));

    html! {
        section.card #invite {
            h2 { (locale.t("team-invite")) }
            @if !mine.invitations.is_empty() {
                ul.rows {
                    @for invitation in &mine.invitations {
                        @let withdraw = locale.t("team-withdraw");
                        li {
                            span.user-text {
                                (invitation.email) " "
                                span.tag.waiting { (locale.t("team-invitation-open")) }
                            }
                            form method="post"
                                action={ (PATH) "/invitations/" (invitation.id) "/delete" }
                                data-send
                            {
                                (ctx.hidden_fields())
                                button.small aria-label={ (withdraw) ": " (invitation.email) } {
                                    (withdraw)
                                }
                            }
                        }
                    }
                }
            }

            form.stack method="post" action={ (PATH) "/invitations" } data-send {
                (ctx.hidden_fields())
                (email.show(ctx, problem))
                button { (locale.t("team-invite-send")) }
            }
        }
    }
}

fn member_row(
    ctx: &PageContext,
    TeamMember { user, has_left, used, charged }: &TeamMember,
) -> Html {
    let locale = &ctx.locale;
    let is_manager = !has_left && user.team.is_some_and(|team| team.is_manager);

    html! {
        li id=(user.id) {
            span {
                strong.user-text { (lines::name_or_erased(locale, user.name())) }
                @if is_manager { " " span.tag { (locale.t("team-manager")) } }
                @if *has_left {
                    " "
                    span.tag { (locale.t("team-has-left")) }
                } @else if let Some(next) = user.upcoming_team() {
                    " "
                    span.tag {
                        (locale.t_with(
                            "team-leaves",
                            &[("month", super::start_name(locale, next.from).into())],
                        ))
                    }
                }
                br;
                span.fine { (booked_kinds(locale, used)) }
            }

            span {
                @for line in charged {
                    div {
                        @let unit = line.unit.unwrap_or(Unit::Hours);
                        (allowances::kinds(locale, line.kinds)) ": "
                        (allowances::quantity(locale, unit, line.used.unsigned_abs()))
                        " "
                        @if ctx.service().has_amounts() {
                            (lines::overage(locale, Overage::of([line])))
                        } @else {
                            (allowances::overage_tag(locale, unit, line.overage.unsigned_abs()))
                        }
                    }
                }
            }

            @if !is_manager && !has_left {
                details {
                    summary.grave { (locale.t("team-remove")) "…" }
                    form method="post" action={ (PATH) "/members/" (user.id) "/remove" } data-send {
                        (ctx.hidden_fields())
                        p.hint {
                            (locale.t("team-remove-why"))
                            @if ctx.service().has_amounts() { " " (locale.t("team-remove-fees")) }
                        }
                        (new_terms::choice(ctx, None))
                        button.small.danger {
                            (locale.t_with(
                                "team-remove-name",
                                &[("name", user.name().to_owned().into())],
                            ))
                        }
                    }
                }
            }
        }
    }
}

fn booking_row(ctx: &PageContext, user: &User, shown: &ShownBooking) -> Html {
    let details = &shown.details;
    let booking = &shown.details.booking;
    html! {
        li {
            span {
                strong.user-text { (user.name()) }
                ", " (details.desk_label)
                @if booking.is_guest() { " " span.tag { (ctx.locale.t("guest")) } }
                @if booking.released_at.is_some() {
                    " "
                    span.tag.bad { (ctx.locale.t("kind-no-show")) }
                }
                @if booking.is_waived() { " " span.tag.free { (ctx.locale.t("waived")) } }
            }
            span { (ctx.interval(booking.interval, &details.time_zone)) }
        }
    }
}

/// Goes back to the page with a message, or shows a refusal on it.
async fn finish(ctx: &PageContext, form: &Form, result: Result<String, Failure>) -> PageResult {
    match result {
        Ok(text) => Ok(Flash::new(text).at(ctx, PATH, "")),
        Err(failure @ (Failure::Refused(_) | Failure::Fields(_))) => {
            page(ctx, "", Some((form, &failure.into()))).await
        }
        Err(failure) => Err(PageError::of_form(failure, ctx, form)),
    }
}

pub(crate) async fn invite(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;

    let invited = async {
        let email: Email = text::parse(&form.text("email"))
            .map_err(|error| Failure::Fields(vec![error.at("/email")]))?;
        with_retries(|| ctx.service().invite_to_team(&caller, form.write(), email.clone())).await?;
        Ok(ctx.locale.t_with("team-invite-sent", &[("email", email.to_string().into())]))
    };
    finish(&ctx, &form, invited.await).await
}

pub(crate) async fn accept(
    ctx: PageContext,
    id: PathId<TeamInvitationId>,
    form: Form,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let write = form.write();
    let id = id.parse()?;

    let accepted = with_retries(|| ctx.service().accept_team_invitation(&caller, write, id)).await;
    let text = accepted.map(|user| {
        ctx.locale.t(if user.value.team().is_some() { "team-joined" } else { "terms-scheduled" })
    });
    finish(&ctx, &form, text).await
}

pub(crate) async fn delete_invitation(
    ctx: PageContext,
    id: PathId<TeamInvitationId>,
    form: Form,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let write = form.write();
    let id = id.parse()?;

    let deleted = with_retries(|| ctx.service().delete_team_invitation(&caller, write, id)).await;
    finish(&ctx, &form, deleted.map(|_| ctx.locale.t("team-invitation-gone"))).await
}

pub(crate) async fn remove_member(
    ctx: PageContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let write = form.write();
    let is_postponed = write.terms_start == TermsStart::NextMonth;

    let removed = with_retries(|| ctx.service().remove_from_team(&caller, write, &user)).await;
    let id = if is_postponed { "terms-scheduled" } else { "team-removed" };
    finish(&ctx, &form, removed.map(|_| ctx.locale.t(id))).await
}
