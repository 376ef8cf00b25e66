//! The remark of a header, as in `Start (UTC)`.
//!
//! It is a time zone, a date format, words that change nothing, or something unclear.

use jiff::tz::TimeZone;

use super::{
    DateOrder, Field, FileKind, rows, times,
    vocabulary::{has, key, meaning},
    zones,
};

const BRACKETS: [char; 6] = ['(', ')', '[', ']', '（', '）'];
const MAX_HEADER_BYTES: usize = 400;

/// Words that say nothing about the meaning of any column.
const HARMLESS: &str = "optional required mandatory read upload only if any or and eg e g \
    yes no y n true false text необязательно обязательно или да нет \
    pflicht pflichtfeld erforderlich oder ja nein opcional obligatorio o si \
    facultatif optionnel obligatoire ou oui non";
const LOCAL: &str = "local местное ortszeit lokal locale";
const DAYS: &str = "d dd t tt j jj дд";
const MONTHS: &str = "m mm mmm мм";

/// The words that only describe the values of a field.
fn descriptions(field: Field) -> &'static str {
    match field {
        _ if times::is_time(field) => {
            "yy yyyy jjjj aa aaaa гг гггг h hh ss чч сс ddthh am pm 12 24 12h 24h hour iso 8601 iso8601 format date time время heure hora"
        }
        Field::Email => {
            "work business primary login рабочая рабочий geschaftlich dienstlich trabajo professionnel"
        }
        Field::Name => "full first last полностью",
        Field::Capacity => "people persons person pax max чел человек personen personas personnes",
        Field::Features => "comma semicolon separated list через запятую",
        Field::X | Field::Y => "px pixels",
        Field::Label | Field::Desk => "no nr number name",
        _ => "",
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Remark {
    pub(super) zone: Option<TimeZone>,
    /// Whether the remark says that the times are in the space's time zone.
    pub(super) is_local: bool,
    pub(super) order: Option<DateOrder>,
    pub(super) is_unclear: bool,
}

/// The key of a header's name, and its remark. `Start UTC` has one too.
fn split(header: &str) -> (String, &str) {
    if header.len() > MAX_HEADER_BYTES {
        return (String::new(), "");
    }
    if let Some((before, rest)) = header.split_once(BRACKETS) {
        let (remark, after) = rest.rsplit_once(BRACKETS).unwrap_or((rest, ""));
        return (key(before) + &key(after), remark);
    }

    let lower = header.to_ascii_lowercase();
    match ["utc", "gmt", "local"].iter().find_map(|word| lower.rfind(word)) {
        Some(at @ 1..) if lower[at..] == *"local" || zones::stated(&header[at..]).is_some() => {
            (key(&header[..at]), &header[at..])
        }
        _ => (key(header), ""),
    }
}

/// The field and the rank of a header, and the part of it that is left as a remark. `Name (last)`
/// is one name.
pub(super) fn recognise(
    kind: FileKind,
    header: &str,
    holds_addresses: bool,
) -> (Option<(Field, usize)>, &str) {
    let (name, remark) = split(header);
    let meaning = |key: &str| meaning(kind, key, holds_addresses);
    let rest = key(remark);
    if !rest.is_empty()
        && let Some(whole) =
            meaning(&format!("{name}{rest}")).or_else(|| meaning(&format!("{rest}{name}")))
    {
        return (Some(whole), "");
    }
    (meaning(&name), remark)
}

impl Remark {
    /// Reads the remark in the header of `field`.
    pub(super) fn read(kind: FileKind, field: Field, text: &str) -> Self {
        let mut remark = Self::default();
        let is_time = times::is_time(field);
        // A header may be repeated in another language.
        let is_own_name = |text: &str| {
            meaning(kind, &key(text), field == Field::Email)
                .is_some_and(|(named, _)| named == field)
        };

        // A zone's name may contain spaces, so each piece is tried whole before it is split.
        for piece in text.split(BRACKETS).flat_map(|part| part.split([',', ';'])) {
            if is_own_name(piece) || is_time && remark.take_zone(piece) {
                continue;
            }
            for group in piece.split_whitespace() {
                if is_time && remark.take_zone(group) {
                    continue;
                }
                remark.take_words(kind, field, group);
            }
        }
        remark
    }

    /// Reads the words of a group without spaces, such as `dd.mm.yyyy`. A word that is not known
    /// makes the remark unclear.
    fn take_words(&mut self, kind: FileKind, field: Field, group: &str) {
        let words = group.split(|character: char| !character.is_alphanumeric() && character != '_');
        let words: Vec<String> = words.map(key).filter(|word| !word.is_empty()).collect();

        self.order = self.order.or(match &words[..] {
            [first, second, ..] if has(DAYS, first) && has(MONTHS, second) => {
                Some(DateOrder::DayFirst)
            }
            [first, second, ..] if has(MONTHS, first) && has(DAYS, second) => {
                Some(DateOrder::MonthFirst)
            }
            _ => None,
        });

        let is_time = times::is_time(field);
        for word in &words {
            let is_known = has(HARMLESS, word)
                || has(descriptions(field), word)
                || is_time && [LOCAL, DAYS, MONTHS].iter().any(|list| has(list, word))
                || rows::is_keyword(kind, field, word);
            self.is_local |= has(LOCAL, word);
            self.is_unclear |= !is_known;
        }
    }

    /// Takes `text` as the remark's time zone if it names one, and says whether it does. A second
    /// zone makes the remark unclear.
    fn take_zone(&mut self, text: &str) -> bool {
        let Some(zone) = zones::stated(text) else {
            return false;
        };
        self.is_unclear |= self.zone.replace(zone).is_some();
        true
    }
}
