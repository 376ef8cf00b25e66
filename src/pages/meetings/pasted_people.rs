//! Lists of people as they are typed, or pasted from email programs and spreadsheets.

use mesto_api::meetings::wire::attendee::AttendeeRequest;

/// An address, with the text between it and the one before.
struct Found<'a> {
    before: &'a str,
    address: &'a str,
    /// In `<` and `>`, so that its name stands before it.
    is_bracketed: bool,
}

/// The people in a text: addresses, names or both, one a line or between semicolons. Several addresses can also be separated by
/// commas or spaces. A comma can be part of a name, as in `Lee, Ann <ann@example.com>`.
pub(super) fn requests(typed: &str) -> Vec<AttendeeRequest> {
    let mut people = Vec::new();
    for entry in typed.split(['\n', '\r', ';']) {
        let (found, rest) = addresses(entry);
        // Only the end of a list shows whether its names follow their addresses.
        let names_follow = !rest.trim_start().starts_with(',') && name(rest).is_some();
        let mut before = found.first().map_or(rest, |it| it.before);
        for (number, own) in found.iter().enumerate() {
            let next = found.get(number + 1);
            let mut after = next.map_or(rest, |it| it.before);
            let mut own_name = name(before);
            if own_name.is_none() {
                let (head, tail) = split_following_name(after, next, names_follow);
                (own_name, after) = (name(head), tail);
            }
            people.push(AttendeeRequest {
                email: Some(own.address.to_owned()),
                name: own_name,
            });
            before = after;
        }
        people.extend(name(before).map(|name| AttendeeRequest {
            email: None,
            name: Some(name),
        }));
    }
    people
}

/// The addresses in an entry, and the text after the last. Programs repeat an address as its own name or link: that is one.
fn addresses(entry: &str) -> (Vec<Found<'_>>, &str) {
    let is_delimiter = |it: char| it.is_whitespace() || ",<>()[]\"“”".contains(it);
    let (mut found, mut from, mut at) = (Vec::<Found<'_>>::new(), 0, 0);
    for part in entry.split_inclusive(is_delimiter) {
        let word = part.trim_end_matches(is_delimiter);
        let (start, end) = (at, at + word.len());
        at += part.len();
        if word.len() < 2 || !word.contains('@') {
            continue;
        }
        let address = word.trim_matches(['\'', '‘', '’']).trim_end_matches('.');
        let address = address.strip_prefix("mailto:").unwrap_or(address);
        let before = &entry[from..start];
        let is_bracketed = before.trim_end().ends_with('<');
        match found.last_mut() {
            Some(last) if last.address.eq_ignore_ascii_case(address) && name(before).is_none() => {
                last.is_bracketed |= is_bracketed;
            }
            // An address in quotes is the name of the one in brackets after it.
            Some(last) if is_bracketed && before.starts_with('"') && name(before).is_none() => {
                (last.address, last.is_bracketed) = (address, true);
            }
            _ => found.push(Found {
                before,
                address,
                is_bracketed,
            }),
        }
        from = end;
    }
    (found, &entry[from..])
}

/// Divides the text after an address into that address's name and the rest.
fn split_following_name<'a>(
    text: &'a str,
    next: Option<&Found<'_>>,
    names_follow: bool,
) -> (&'a str, &'a str) {
    let text = text.trim_start_matches(|it: char| it.is_whitespace() || it == '>');
    if let Some(parts) = text.strip_prefix('(').and_then(|it| it.split_once(')')) {
        return parts;
    }
    match next {
        _ if text.starts_with(',') => ("", text),
        None => (text, ""),
        Some(next) if !next.is_bracketed && names_follow => (text, ""),
        // The comma of `a@example.org Ann, b@example.org`, but not that of `a@example.org Lee, Bo <b@example.org>`.
        Some(_) if text.trim_end().ends_with(',') => (text, ""),
        Some(_) => ("", text),
    }
}

/// A name without the punctuation around it.
fn name(text: &str) -> Option<String> {
    let is_edge = |it: char| it.is_whitespace() || ",\"“”<>".contains(it);
    let text = text.trim_start_matches(|it| is_edge(it) || ")]".contains(it));
    let text = text.trim_end_matches(|it| is_edge(it) || "([".contains(it));
    let text = text
        .strip_prefix('\'')
        .and_then(|it| it.strip_suffix('\''))
        .unwrap_or(text);
    let words = Vec::from_iter(text.split_whitespace());
    (!words.is_empty()).then(|| words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_are_read_as_people_type_and_programs_copy_them() {
        for (typed, expected) in [
            ("e@x.org a@x.org, b@x.org;", "|e@x.org |a@x.org |b@x.org"),
            (
                "\"Lee, Ann\" <c@x.org>;\r\n\nBo Li\td@x.org",
                "Lee, Ann|c@x.org Bo Li|d@x.org",
            ),
            ("Doe, Jo\nAnn; Bo", "Doe, Jo| Ann| Bo|"),
            (
                "a@x.org Una Roe\nb@x.org\tBo\tLi",
                "Una Roe|a@x.org Bo Li|b@x.org",
            ),
            ("a@x.org Una Roe, b@x.org Bo", "Una Roe|a@x.org Bo|b@x.org"),
            ("a@x.org Una, b@x.org", "Una|a@x.org |b@x.org"),
            ("a@x.org, Una b@x.org", "|a@x.org Una|b@x.org"),
            ("a@x.org, Una", "|a@x.org Una|"),
            ("a@x.org (Una), b@x.org (Bo)", "Una|a@x.org Bo|b@x.org"),
            ("Una (a@x.org), Bo (b@x.org)", "Una|a@x.org Bo|b@x.org"),
            ("a@x.org\u{a0}b@x.org", "|a@x.org |b@x.org"),
            ("'a@x.org' <a@x.org>, 'Bo' <b@x.org>", "|a@x.org Bo|b@x.org"),
            ("Una (a@x.org) <A@x.org>", "Una|a@x.org"),
            ("\"una@home.org\" <a@x.org>", "|a@x.org"),
            (
                "Una <a@x.org<mailto:a@x.org>>, Bo [mailto:b@x.org]",
                "Una|a@x.org Bo|b@x.org",
            ),
            ("Una (Acme) <o'roe@x.org>", "Una (Acme)|o'roe@x.org"),
            ("Una @ Acme <a@x.org>", "Una @ Acme|a@x.org"),
        ] {
            let read = requests(typed).into_iter().map(|it| {
                format!(
                    "{}|{}",
                    it.name.unwrap_or_default(),
                    it.email.unwrap_or_default()
                )
            });
            assert_eq!(Vec::from_iter(read).join(" "), expected, "{typed}");
        }
    }
}
