//! The people picker: a text field that suggests people while one types.
//!
//! Without scripts it is a plain field, and [`resolve`] reads what was typed: an address, or enough
//! of a name to tell one person. The service decides who can be found.

use axum::{Json, extract::RawQuery, http::header, response::IntoResponse};
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::values::UserId;
use mesto_service::shared::{PersonSearch, text};
use mesto_service::use_cases::SuggestedPerson;
use mesto_service::{Failure, Staff};
use serde_json::json;

use super::{calls::read, context::PageContext, field::Field, links};
use crate::{PageResult, meetings::people_list::Chip};

const MAX_SUGGESTIONS: usize = 8;

pub(crate) struct Picker<'a> {
    /// The name of the field; errors find it under this name.
    pub(crate) name: &'a str,
    pub(crate) label: String,
    pub(crate) value: &'a str,
    pub(crate) required: bool,
}

impl Picker<'_> {
    pub(crate) fn show(&self, ctx: &PageContext, problem: Option<&Problem>) -> Html {
        // A front desk that may not search members would find only the few who have agreed to be
        // shown.
        let by_name = ctx.staff().is_err()
            || ctx.caller().is_some_and(|caller| ctx.service().shows_members_to(caller));
        let placeholder = ctx.locale.t(if by_name { "picker-placeholder" } else { "email" });

        let field = Field::text(self.name, self.label.clone())
            .value(self.value)
            .required(self.required)
            .attribute("placeholder", placeholder)
            .attribute("autocapitalize", "none")
            .attribute("spellcheck", "false")
            .attribute("data-picker", ctx.locale.t("picker-nobody"));
        html! { div.picker { (field.show(ctx, problem)) } }
    }
}

/// A picker's value in a query. In an address, a space is a plus that was not escaped.
pub(crate) fn in_query(value: &str) -> String {
    let value = value.trim();
    if value.contains('@') { mesto_api::extract::address_in_query(value) } else { value.to_owned() }
}

pub(crate) async fn find(ctx: &PageContext, typed: &str) -> Result<Vec<SuggestedPerson>, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let typed: String = typed.chars().take(PersonSearch::MAX_CHARS).collect();
    let search = PersonSearch::new(&typed);
    let found = read(|consistency| {
        ctx.service().suggest_people(caller, consistency, &search, MAX_SUGGESTIONS)
    })
    .await?;
    Ok(found.indexed.value)
}

/// The suggestions for the script.
pub(crate) async fn suggestions(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    ctx.member()?;
    let typed = links::parameter(&query.unwrap_or_default(), "q").unwrap_or_default();
    let people = find(&ctx, &typed).await?;
    let body: Vec<_> = people.iter().map(|person| suggestion(person, &people)).collect();
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(body)).into_response())
}

/// One of the suggested `people`. `value` is what the picker sends back: staff send an address, and
/// members a name, or an id if several people have that name. `chip` is the person's field in a
/// list of attendees, and `line` names them in the text of one.
fn suggestion(person: &SuggestedPerson, people: &[SuggestedPerson]) -> serde_json::Value {
    let names = people.iter().map(|other| (other.name.as_str(), ()));
    let has_namesake = text::named(&person.name, names).len() > 1;
    let email = person.email.as_ref().map(ToString::to_string);
    let value = match &email {
        Some(email) => email.clone(),
        None if has_namesake => person.id.to_string(),
        None => person.name.clone(),
    };

    // The reader of pasted lists takes these for punctuation.
    let plain = person
        .name
        .replace(['"', '\'', '“', '”', '<', '>', '(', ')', '[', ']', ',', ';', ':', '@'], "");
    let line = if has_namesake || plain != person.name {
        format!("{plain} ({})", person.id)
    } else {
        person.name.clone()
    };

    json!({
        "id": person.id.to_string(),
        "name": person.name,
        "email": email,
        "line": line,
        "chip": Chip::of_member(&person.name, person.id).value(),
        "value": value,
    })
}

/// Turns what was typed into the picker `name` into an address. An address, an id that the picker
/// does not offer, and a blank are returned as they are. The result is for the service, and is not
/// to be shown: the visitor may know only the name.
pub(crate) async fn resolve(ctx: &PageContext, name: &str, typed: &str) -> Result<String, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let typed = typed.trim();
    if typed.contains(['@', '＠']) || text::clean(typed).is_empty() {
        return Ok(typed.to_owned());
    }

    let id = match typed.parse::<UserId>() {
        // To staff an id means the account, whoever has its address.
        Ok(_) if ctx.staff().is_ok() => return Ok(typed.to_owned()),
        Ok(id) => id,
        Err(_) => {
            let people = find(ctx, typed).await?;
            let exact =
                text::named(typed, people.iter().map(|person| (person.name.as_str(), person)));
            let refuse = |code, why| Failure::field(&format!("/{name}"), code, why);
            // An exact name wins. Otherwise a part of a name must match one person only.
            match (&exact[..], &people[..]) {
                ([person], _) => person.id,
                (_, [person]) => person.id,
                (_, []) => return Err(refuse("unknown_person", "nobody has this name")),
                _ => return Err(refuse("several_people", "several people have this name")),
            }
        }
    };

    let address = ctx.service().address_of_suggested(caller, id)?;
    Ok(address.map_or_else(|| typed.to_owned(), String::from))
}

/// As [`resolve`], for a filter: a name that tells nobody is returned as it is, and matches
/// nothing.
pub(crate) async fn resolve_filter(ctx: &PageContext, typed: &str) -> Result<String, Failure> {
    match resolve(ctx, "", typed).await {
        Err(Failure::Fields(_)) => Ok(typed.to_owned()),
        resolved => resolved,
    }
}

/// The member whom staff have typed into the picker `name`, to book for in a space.
pub(crate) async fn booked_for(
    ctx: &PageContext,
    staff: &Staff,
    space: &str,
    name: &str,
    typed: &str,
) -> Result<UserId, Failure> {
    let address = resolve(ctx, name, typed).await?;
    match ctx.service().booked_for(staff, space, &address).await {
        Err(Failure::NotFound("user")) => {
            Err(Failure::field(&format!("/{name}"), "unknown_user", "nobody has this address"))
        }
        user => user,
    }
}

/// The name and the id of the member whom a line of a list names exactly, if it names one.
/// `pointer` is that of the list.
pub(crate) async fn member_named(
    ctx: &PageContext,
    pointer: &str,
    line: &str,
) -> Result<Option<(String, UserId)>, Failure> {
    // A suggestion's `line` is "Name (id)" where the name alone would not do.
    let with_id = line
        .strip_suffix(')')
        .and_then(|rest| rest.rsplit_once(" ("))
        .and_then(|(name, id)| Some((name.to_owned(), id.parse::<UserId>().ok()?)));
    if let Some((name, id)) = with_id {
        let is_theirs = find(ctx, &name).await?.iter().any(|person| person.id == id);
        return Ok(is_theirs.then_some((name, id)));
    }

    let people = find(ctx, line).await?;
    match text::named(line, people.iter().map(|person| (person.name.as_str(), person)))[..] {
        [] => Ok(None),
        [person] => Ok(Some((person.name.clone(), person.id))),
        _ => Err(Failure::field(pointer, "several_people", "several people have this name")),
    }
}
