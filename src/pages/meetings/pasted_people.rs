//! Lists of people as they are typed, or pasted from email programs and spreadsheets.

use mesto_api::meetings::wire::attendee::AttendeeRequest;

const ADDRESS_HEADERS: &str =
    "email|e-mail|mail|email address|e-mail address|e-mail-adresse|correo|courriel|почта";
const LABELS: &str = "to|cc|bcc|from|an|von|para|de|à|кому|копия";
const CONJUNCTIONS: &str = "and|&|und|y|et|и";

/// An address, with the text between it and the one before.
struct PastedAddress<'a> {
    before: &'a str,
    address: &'a str,
    /// In `<` and `>`, so that its name stands before it.
    is_bracketed: bool,
}

/// The people in a text: addresses, names or both, one a line or between semicolons. Several
/// addresses can also be separated by commas or spaces. A comma can be part of a name, as in `Lee,
/// Ann <ann@example.com>`.
pub(crate) fn requests(typed: &str) -> Vec<AttendeeRequest> {
    let mut people = Vec::new();
    for line in typed.split(['\n', '\r']) {
        match row(line) {
            Some(cells) => people.extend(person_in(&cells)),
            None => people.extend(without_label(line).split(';').flat_map(people_in)),
        }
    }
    people
}

/// The cells of a spreadsheet's row about one person, or of its header. Email programs put a space
/// after a semicolon.
fn row(line: &str) -> Option<Vec<&str>> {
    let is_row =
        line.contains('\t') || line.trim_end_matches(';').contains(';') && !line.contains("; ");
    let cells =
        Vec::from_iter(line.split(['\t', ';']).map(str::trim).filter(|cell| !cell.is_empty()));
    let addresses = line.matches('@').count();
    let is_header = addresses == 0 && cells.iter().any(|cell| is_one_of(ADDRESS_HEADERS, cell));
    (is_row && addresses == 1 && !line.contains('<') || is_header).then_some(cells)
}

/// The person in a spreadsheet's row. The cells before the address are the name, or else the first
/// two after it. The rest, such as a phone number, is about the same person.
fn person_in(cells: &[&str]) -> Option<AttendeeRequest> {
    let at = cells.iter().position(|cell| cell.contains('@'))?;
    let mut person = people_in(cells[at]).into_iter().find(|person| person.email.is_some())?;

    let before = &cells[..at];
    let after = &cells[at + 1..];
    let is_word = |cell: &&&str| cell.contains(char::is_alphabetic);
    let mut words = Vec::from_iter(
        if before.is_empty() { after } else { before }.iter().filter(is_word).copied(),
    );
    words.truncate(if words.first().is_some_and(|word| word.contains(' ')) { 1 } else { 2 });

    person.name = person.name.or_else(|| name(&words.join(" ")));
    Some(person)
}

/// A line without the name of the email's header that it was copied from.
fn without_label(line: &str) -> &str {
    let labelled = line.split_once(':').filter(|(label, _)| is_one_of(LABELS, label));
    labelled.map_or(line, |(_, rest)| rest)
}

fn is_one_of(words: &str, text: &str) -> bool {
    let text = text.trim().to_lowercase();
    words.split('|').any(|word| word == text)
}

/// The people in a part of a line between semicolons.
fn people_in(entry: &str) -> Vec<AttendeeRequest> {
    let mut people = Vec::new();
    let (found, rest) = addresses(entry);

    // Only the end of a list shows whether its names follow their addresses.
    let names_follow = !rest.trim_start().starts_with(',') && name(rest).is_some();
    let mut before = found.first().map_or(rest, |first| first.before);

    for (number, own) in found.iter().enumerate() {
        let next = found.get(number + 1);
        let mut after = next.map_or(rest, |next| next.before);

        // Several whole names before a comma are people without an address. Two of them before an
        // address in brackets are one person, as in `García López, Ana María <ana@example.org>`.
        let names = Vec::from_iter(before.split(',').filter_map(name));
        let ends_with_comma = before.trim_end_matches([' ', '<']).ends_with(',');
        let is_one = names.len() == 2 && own.is_bracketed && !ends_with_comma;
        // One name and a comma belong to the address only if that looks like the name's.
        let is_another =
            ends_with_comma && matches!(&names[..], [only] if !is_named_in(only, own.address));
        if (are_whole(&names) && !is_one || is_another) && !before.contains('"') {
            let (others, last) = before.rsplit_once(',').unwrap_or_default();
            people.extend(others.split(',').filter_map(without_address));
            before = last;
        }

        // A name stands before its address, or else after it.
        let mut own_name = name(before);
        if own_name.is_none() {
            let (head, tail) = split_following_name(after, next, names_follow);
            own_name = name(head);
            after = tail;
        }
        people.push(AttendeeRequest { email: Some(own.address.to_owned()), name: own_name });
        before = after;
    }

    people.extend(names_in(before).iter().filter_map(|name| without_address(name)));
    people
}

/// The names in a text without an address. One comma between single words lies within a name, as in
/// `Doe, Jo`.
fn names_in(text: &str) -> Vec<String> {
    if text.contains('"') {
        return vec![text.to_owned()];
    }

    let split_at_conjunction = |part: String| {
        let split = CONJUNCTIONS.split('|').find_map(|word| part.split_once(&format!(" {word} ")));
        let halves = split.map(|(one, other)| vec![one.to_owned(), other.to_owned()]);
        halves.filter(|halves| are_whole(halves)).unwrap_or_else(|| vec![part.clone()])
    };
    let names = Vec::from_iter(text.split(',').filter_map(name).flat_map(split_at_conjunction));
    if names.len() > 2 || are_whole(&names) { names } else { vec![text.to_owned()] }
}

/// Whether the first part of an address has a word of this name.
fn is_named_in(name: &str, address: &str) -> bool {
    let mailbox = address.split('@').next().unwrap_or_default().to_lowercase();
    name.to_lowercase().split_whitespace().any(|word| mailbox.contains(word))
}

/// Whether these are several names of more than one word each.
fn are_whole(names: &[String]) -> bool {
    names.len() > 1 && names.iter().all(|name| name.contains(' '))
}

fn without_address(text: &str) -> Option<AttendeeRequest> {
    Some(AttendeeRequest { email: None, name: Some(name(text)?) })
}

/// The addresses in an entry, and the text after the last. Programs repeat an address as its own
/// name or link: that is one.
fn addresses(entry: &str) -> (Vec<PastedAddress<'_>>, &str) {
    let is_delimiter =
        |character: char| character.is_whitespace() || ",<>()[]\"“”".contains(character);

    // `from` is where the last address ended, and `at` is where the next part begins.
    let mut found = Vec::<PastedAddress<'_>>::new();
    let mut from = 0;
    let mut at = 0;
    for part in entry.split_inclusive(is_delimiter) {
        let word = part.trim_end_matches(is_delimiter);
        let start = at;
        let end = at + word.len();
        at += part.len();
        if word.len() < 2 || !word.contains('@') {
            continue;
        }

        let address = word.trim_matches(['\'', '‘', '’']).trim_end_matches('.');
        let address = address.trim_prefix("mailto:");
        let before = &entry[from..start];
        let is_bracketed = before.trim_end().ends_with('<');

        match found.last_mut() {
            Some(last) if last.address.eq_ignore_ascii_case(address) && name(before).is_none() => {
                last.is_bracketed |= is_bracketed;
            }
            // An address in quotes is the name of the one in brackets after it.
            Some(last) if is_bracketed && before.starts_with('"') && name(before).is_none() => {
                last.address = address;
                last.is_bracketed = true;
            }
            _ => found.push(PastedAddress { before, address, is_bracketed }),
        }
        from = end;
    }
    (found, &entry[from..])
}

/// Divides the text after an address into that address's name and the rest.
fn split_following_name<'a>(
    text: &'a str,
    next: Option<&PastedAddress<'_>>,
    names_follow: bool,
) -> (&'a str, &'a str) {
    let text =
        text.trim_start_matches(|character: char| character.is_whitespace() || character == '>');
    if let Some(parts) = text.strip_prefix('(').and_then(|rest| rest.split_once(')')) {
        return parts;
    }

    match next {
        _ if text.starts_with(',') => ("", text),
        None => (text, ""),
        Some(next) if !next.is_bracketed && names_follow => (text, ""),
        // The comma of `a@example.org Ann, b@example.org`, but not that of `a@example.org Lee, Bo
        // <b@example.org>`.
        Some(_) if text.trim_end().ends_with(',') => (text, ""),
        Some(_) => ("", text),
    }
}

/// A name without the punctuation around it.
fn name(text: &str) -> Option<String> {
    let is_edge = |character: char| character.is_whitespace() || ",\"“”<>".contains(character);
    let text = text.trim_start_matches(|character| is_edge(character) || ")]".contains(character));
    let text = text.trim_end_matches(|character| is_edge(character) || "([".contains(character));
    let text = text.strip_circumfix('\'', '\'').unwrap_or(text);

    let mut words = Vec::from_iter(text.split_whitespace());
    if words.first().is_some_and(|first| CONJUNCTIONS.split('|').any(|word| word == *first)) {
        words.remove(0);
    }
    (!words.is_empty()).then(|| words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_are_read_as_people_type_and_programs_copy_them() {
        for (typed, expected) in [
            ("e@x.org a@x.org, b@x.org;", "|e@x.org |a@x.org |b@x.org"),
            ("\"Lee, Ann\" <c@x.org>;\r\n\nBo Li\td@x.org", "Lee, Ann|c@x.org Bo Li|d@x.org"),
            ("Doe, Jo\nAnn; Bo", "Doe, Jo| Ann| Bo|"),
            ("a@x.org Una Roe\nb@x.org\tBo\tLi", "Una Roe|a@x.org Bo Li|b@x.org"),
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
            ("Una <a@x.org<mailto:a@x.org>>, Bo [mailto:b@x.org]", "Una|a@x.org Bo|b@x.org"),
            ("Una (Acme) <o'roe@x.org>", "Una (Acme)|o'roe@x.org"),
            ("Name\tEmail\nAnn\ta@x.org\t+49 30 1234\tAcme", "Ann|a@x.org"),
            ("Ann;a@x.org\nBob;b@x.org", "Ann|a@x.org Bob|b@x.org"),
            ("Ann Lee; a@x.org", "Ann Lee| |a@x.org"),
            ("Ann Lee, kim@x.org, Sam Hill", "Ann Lee| |kim@x.org Sam Hill|"),
            ("Ann Lee, a.lee@x.org", "Ann Lee|a.lee@x.org"),
            ("Ann Lee, Bob Ray, c@x.org", "Ann Lee| Bob Ray| |c@x.org"),
            ("To: Ann <a@x.org> and b@x.org", "Ann|a@x.org |b@x.org"),
            ("Ann Lee, Bob Ray", "Ann Lee| Bob Ray|"),
            ("Ann Lee, Bob Ray and Cy Fox", "Ann Lee| Bob Ray| Cy Fox|"),
            ("Ann, Bo, Cy", "Ann| Bo| Cy|"),
            ("José Ortega y Gasset", "José Ortega y Gasset|"),
            ("a@x.org, Ann Lee, Bob Ray", "|a@x.org Ann Lee| Bob Ray|"),
            ("Ann Lee, Bob Ray, Cy Fox <c@x.org>", "Ann Lee| Bob Ray| Cy Fox|c@x.org"),
            (
                "García López, Ana María <a@x.org>; de Wit, Jan <j@x.org>",
                "García López, Ana María|a@x.org de Wit, Jan|j@x.org",
            ),
            (
                "García López, Ana María <a@x.org>, de Wit, Jan <j@x.org>",
                "García López, Ana María|a@x.org de Wit, Jan|j@x.org",
            ),
            ("Una @ Acme <a@x.org>", "Una @ Acme|a@x.org"),
        ] {
            let read = requests(typed).into_iter().map(|it| {
                format!("{}|{}", it.name.unwrap_or_default(), it.email.unwrap_or_default())
            });
            assert_eq!(Vec::from_iter(read).join(" "), expected, "{typed}");
        }
    }
}
