//! Parsing of query strings: the consistency parameters, pagination and each call's own parameters.

use std::{collections::BTreeMap, fmt::Display, ops::RangeInclusive, sync::Arc};

use axum::{extract::FromRequestParts, http::request::Parts};
use mesto_service::Consistency;
use mesto_service::shared::PAGE_ITEMS_DEFAULT;
use utoipa::IntoParams;

use super::json::bounded;
use crate::{
    App,
    problem::{Code, Problem},
    wire::ListBody,
};
use mesto_booking::query::MAX_PAGE_ITEMS;

/// The query of a read.
#[derive(Debug)]
pub struct Query<T> {
    /// The call's own parameters.
    pub value: T,
    pub consistency: Consistency,
}

/// Parameters that a read takes.
pub trait Parameters: Sized {
    /// Their names, and whether each may be repeated.
    const NAMES: &'static [(&'static str, bool)];
    /// Removes these parameters from the query and parses them.
    fn take(query: &mut RawQuery) -> Result<Self, Problem>;
}

/// No parameters of its own.
#[derive(Debug)]
pub struct NoParameters;

/// The page of a list that a client asks for.
#[derive(Debug)]
pub struct PageOf<C> {
    pub cursor: Option<C>,
    pub limit: usize,
}

impl<C: Ord + Display> PageOf<C> {
    /// Cuts this page out of a short list that was read whole and is ordered by `key`.
    pub fn cut<T, B>(
        self,
        all: &[T],
        key: impl Fn(&T) -> C,
        show: impl Fn(&T) -> B,
    ) -> ListBody<B> {
        // `None` is less than any `Some`, so without a cursor the page begins at the first item.
        let start = all.partition_point(|item| Some(key(item)) <= self.cursor);
        let rest = &all[start..];
        let (page, more) = rest.split_at(self.limit.min(rest.len()));

        let next = if more.is_empty() { None } else { page.last().map(key) };
        ListBody::new(page, next, show)
    }
}

/// The documentation of [`PageOf`], for the `params` of a route.
#[derive(Debug, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct Paging {
    /// `next_cursor` of the page before
    pub cursor: Option<String>,
    /// 1 to 100, 50 if left out
    #[param(minimum = 1, maximum = 100)]
    pub limit: Option<u32>,
}

/// The log indexes that may be asked about: those that the document's `int64` can name.
pub const LOG_INDEXES: RangeInclusive<u64> = 0..=i64::MAX.cast_unsigned();

/// Parameters as they were sent. Each method removes the one that it reads.
#[derive(Debug, Default)]
pub struct RawQuery(BTreeMap<String, Vec<String>>);

impl RawQuery {
    /// Takes a parameter that may be sent once.
    pub fn one(&mut self, name: &str) -> Option<String> {
        self.0.remove(name).and_then(|mut values| values.pop())
    }

    /// Reads a parameter, and leaves it to be taken.
    pub fn peek(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.last().map(String::as_str)
    }

    pub fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Takes a parameter that is `true` or `false`; `false` if it is left out.
    pub fn flag(&mut self, name: &str) -> Result<bool, Problem> {
        match self.one(name).as_deref() {
            Some("true") => Ok(true),
            Some("false") | None => Ok(false),
            Some(_) => Err(bad_query(name, "it is true or false")),
        }
    }

    /// The name of a parameter that has not been taken.
    pub(crate) fn first_name(&self) -> Option<&str> {
        self.0.keys().next().map(String::as_str)
    }

    /// Treats a parameter without a value as left out. Forms and programs send one when they have
    /// nothing to put there.
    pub fn skip_empty(&mut self, name: &str) {
        let is_empty = |values: &Vec<String>| values.iter().all(String::is_empty);
        if self.0.get(name).is_some_and(is_empty) {
            self.0.remove(name);
        }
    }

    /// Takes a parameter that may be repeated.
    pub fn all(&mut self, name: &str) -> Vec<String> {
        self.0.remove(name).unwrap_or_default()
    }

    /// Takes a bound of a period, in RFC 3339.
    pub fn moment(&mut self, name: &str) -> Result<Option<mesto_booking::Instant>, Problem> {
        let parsed = self.one(name).map(|text| crate::wire::parse_bound(&time_in_query(&text)));
        parsed.transpose().map_err(|why| bad_query(name, why))
    }

    /// Takes an id.
    pub fn id<T: std::str::FromStr>(&mut self, name: &str) -> Result<Option<T>, Problem> {
        let Some(text) = self.one(name) else {
            return Ok(None);
        };
        text.parse().map(Some).map_err(|_| bad_query(name, "it must be an id of this kind"))
    }

    /// Takes a whole number within `bounds`.
    pub fn number(
        &mut self,
        name: &str,
        bounds: RangeInclusive<u64>,
    ) -> Result<Option<u64>, Problem> {
        let Some(text) = self.one(name) else {
            return Ok(None);
        };

        // `parse` alone would also accept a leading `+`.
        let is_digits =
            (1..=20).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
        if is_digits
            && let Ok(number) = text.parse::<u64>()
            && bounds.contains(&number)
        {
            return Ok(Some(number));
        }

        // An upper bound that only the number's type sets would not help the client.
        let (min, max) = bounds.into_inner();
        let range = if max >= *LOG_INDEXES.end() {
            "a whole number".to_owned()
        } else {
            format!("{min} to {max}")
        };
        Err(bad_query(name, &format!("it must be {range}")))
    }
}

/// An email address from a query. A `+` that was not escaped has been decoded as a space, which no
/// address contains.
pub fn address_in_query(decoded: &str) -> String {
    // A domain has no `+`, so a space after it was pasted.
    let has_domain = decoded.contains('@');
    let address = if has_domain { decoded.trim_end() } else { decoded };
    address.replace(' ', "+")
}

/// A time from a query. The `+` of its offset, if it was not escaped, has been decoded as a space.
pub fn time_in_query(decoded: &str) -> String {
    match decoded.rsplit_once(' ') {
        Some((local, offset)) if offset.len() == "03:00".len() => format!("{local}+{offset}"),
        _ => decoded.to_owned(),
    }
}

/// Returns `invalid_query` for the parameter `name`.
pub fn bad_query(name: &str, why: &str) -> Problem {
    Problem::new(Code::InvalidQuery, format!("{name}: {why}")).with("parameter", name)
}

impl Parameters for NoParameters {
    const NAMES: &'static [(&'static str, bool)] = &[];

    fn take(_query: &mut RawQuery) -> Result<Self, Problem> {
        Ok(Self)
    }
}

impl<C: std::str::FromStr> Parameters for PageOf<C> {
    const NAMES: &'static [(&'static str, bool)] = &[("cursor", false), ("limit", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let max_limit = u64::try_from(MAX_PAGE_ITEMS).unwrap_or(u64::MAX);
        let limit = query
            .number("limit", 1..=max_limit)?
            .and_then(|limit| usize::try_from(limit).ok())
            .unwrap_or(PAGE_ITEMS_DEFAULT);

        query.skip_empty("cursor");
        let cursor = match query.one("cursor") {
            None => None,
            Some(text) => Some(text.parse().map_err(|_| {
                Problem::new(Code::InvalidCursor, "the cursor is not one that this API gave")
            })?),
        };

        Ok(Self { cursor, limit })
    }
}

impl<T: Parameters> FromRequestParts<Arc<App>> for Query<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _app: &Arc<App>) -> Result<Self, Problem> {
        let mut query = split_query(parts.uri.query().unwrap_or(""), T::NAMES)?;
        let consistency = take_consistency(&mut query)?;
        Ok(Self { value: T::take(&mut query)?, consistency })
    }
}

/// Splits a query string into its parameters, and refuses those that are unknown or wrongly
/// repeated. `names` is the call's [`Parameters::NAMES`].
pub(crate) fn split_query(text: &str, names: &[(&str, bool)]) -> Result<RawQuery, Problem> {
    let mut query = RawQuery::default();
    for (name, value) in form_urlencoded::parse(text.as_bytes()) {
        let is_repeatable = match names.iter().find(|(known, _)| *known == name) {
            Some((_, is_repeatable)) => *is_repeatable,
            // Every read takes the consistency parameters.
            None if name == "consistency" || name == "max_staleness_ms" => false,
            None => return Err(bad_query(&bounded(&name), "this call does not take it")),
        };

        let values = query.0.entry(name.clone().into_owned()).or_default();
        values.push(value.into_owned());
        if values.len() > 1 && !is_repeatable {
            return Err(bad_query(&name, "it may be sent once"));
        }
    }

    Ok(query)
}

/// Takes `consistency` and `max_staleness_ms`. A read is linearizable unless it asks otherwise.
fn take_consistency(query: &mut RawQuery) -> Result<Consistency, Problem> {
    let max_staleness_ms = query.number("max_staleness_ms", 0..=u64::MAX)?;
    match (query.one("consistency").as_deref(), max_staleness_ms) {
        (Some("local"), max_staleness_ms) => Ok(Consistency::Local { max_staleness_ms }),
        (Some("linearizable") | None, None) => Ok(Consistency::Linearizable),
        (Some("linearizable") | None, Some(_)) => {
            Err(bad_query("max_staleness_ms", "it goes with consistency=local"))
        }
        (Some(_), _) => Err(bad_query("consistency", "it is linearizable or local")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_first_page_may_be_asked_for_with_an_empty_cursor() {
        let page = |cursor: &str, limit: &str| {
            let sent = [("cursor", cursor), ("limit", limit)];
            let sent = sent.map(|(name, value)| (name.to_owned(), vec![value.to_owned()]));
            let page = PageOf::<u8>::take(&mut RawQuery(BTreeMap::from(sent)));
            page.map(|page| (page.cursor, page.limit)).map_err(|problem| problem.code())
        };
        assert_eq!(page("", "5"), Ok((None, 5)));
        assert_eq!(page("7", "5"), Ok((Some(7), 5)));
        assert_eq!(page("x", "5"), Err(Code::InvalidCursor));
        for limit in ["x", ""] {
            assert_eq!(page("", limit), Err(Code::InvalidQuery));
        }
    }
}
