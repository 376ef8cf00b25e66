//! Refuses a row whose result could depend on a column that is not read.
//!
//! The administrator can choose to ignore the column instead.

use jiff::civil::Date;

use super::{
    Column, DateOrder, Field, FileKind, RowProblem, dates,
    rows::Values,
    statuses,
    vocabulary::{has, key},
    zones,
};

/// Longer cells are notes.
const MAX_WORD_BYTES: usize = 32;
/// Parts of the headers of a status.
const STATUS: &str = "status state статус estado statut etat";
/// Parts of the headers of a time or a length, under which a bare number is one too.
const TIME: &str = "time hour minute duration length from until start время часы длительн начал zeit stunde dauer beginn hora duracion heure duree";
/// Parts of the headers of the moment at which a row was written.
const STAMP: &str = "creat updat modif chang stamp export созда измен erstellt geandert cread cree";
/// Parts of the headers of the dates in a member's row that say nothing about a membership.
const NOT_OF_MEMBERSHIP: &str = "created updated modified timestamp созда erstellt geandert creado creele \
    birth рожд geburt nacimiento naissance lastlogin lastlogon lastsignin lastseen \
    lastvisit lastactiv lastbooking lastcheckin";
/// Words in the header of a date, under which any cell with a digit is one.
const DATE: &str = "date until till since expiry expires expiration renewal дата datum fecha";
/// Parts of the headers of a column that is filled only in cancelled rows.
const CANCELLED: &str = "cancelled canceled отмен storniert cancelad annule";
const REPEATS: &str = "recur repeat повтор wiederhol repet";
const FREQUENCIES: &str = "daily weekly biweekly fortnightly monthly weekdays everyday everyweek \
    ежедневно еженедельно taglich wochentlich diario semanal quotidien hebdomadaire";
/// Headers of a number of days.
const DAYS: &str = "days nights дней дни tage nachte dias noches jours nuits";
const PARTS_OF_DAY: &str = "am pm morning afternoon evening halfday утро вечер полдня \
    vormittag vormittags nachmittag nachmittags abend halbtags \
    manana tarde mediodia matin apresmidi soir demijournee";

/// Whether the column's header contains one of the space-separated `parts`.
fn mentions(column: &Column, parts: &str) -> bool {
    let header = key(&column.header.replace(['(', '['], " "));
    parts.split_ascii_whitespace().any(|part| header.contains(part))
}

/// Whether a column is left out although nobody has chosen that.
fn is_unread(column: &Column) -> bool {
    column.field.is_none() && !column.is_assigned && !column.is_secret
}

/// Refuses the row if `matters` holds for a filled cell in a column that is not read. `what` names
/// what the cell looks like.
fn refuse(
    values: &Values<'_>,
    what: &str,
    matters: impl Fn(&Column, &str) -> bool,
) -> Result<(), RowProblem> {
    let mut unread = values.filled().filter(|(column, _)| is_unread(column));
    let Some((column, cell)) = unread.find(|(column, cell)| matters(column, cell)) else {
        return Ok(());
    };

    let why = format!(
        "looks like {what}, but its column is not read; rename the column, assign it, or set it to be ignored"
    );
    Err(RowProblem::quoting(column, cell, "unread_column", &why))
}

/// Looks for a status that would exclude a row which otherwise counts.
pub(super) fn check_status(values: &Values<'_>) -> Result<(), RowProblem> {
    let kind = values.contents.kind;
    refuse(values, "a status", |column, cell| {
        let is_inactive = |text: &str| statuses::of_word(kind, &key(text)) == Some(false);
        let is_word = cell.len() <= MAX_WORD_BYTES && cell.starts_with(char::is_alphabetic);
        if kind != FileKind::Bookings {
            return is_word && is_inactive(cell) && mentions(column, STATUS);
        }

        let is_phrase = || {
            let mut words = cell.split(|character: char| !character.is_alphabetic());
            words.any(|word| is_inactive(word) || key(word) == "cancellation")
                && mentions(column, STATUS)
        };
        is_word && (is_inactive(cell) || is_phrase())
            || mentions(column, CANCELLED) && statuses::yes_or_no(cell) != Some(false)
    })
}

/// Looks for a date in a member's row. It may be their last day, after which they pay no fee.
pub(super) fn check_dates(values: &Values<'_>) -> Result<(), RowProblem> {
    refuse(values, "a date", is_date)
}

/// Whether a cell is a date that could matter, in a column that is not read.
pub(super) fn is_unread_date(column: &Column, cell: &str) -> bool {
    is_unread(column) && is_date(column, cell)
}

/// A header that names a date also covers spellings that cannot be read, such as `03/2027`.
fn is_date(column: &Column, cell: &str) -> bool {
    let has_digits = cell.contains(|character: char| character.is_ascii_digit());
    let is_named_so = || {
        let mut words = column.header.split(|character: char| !character.is_alphabetic());
        words.any(|word| has(DATE, &key(word)))
    };

    has_digits && (dates::is_date(cell) || is_named_so()) && !mentions(column, NOT_OF_MEMBERSHIP)
}

pub(super) fn check_recurrence(values: &Values<'_>) -> Result<(), RowProblem> {
    refuse(values, "a recurrence rule", |column, cell| {
        cell.trim_start_matches("RRULE:").starts_with("FREQ=")
            || mentions(column, REPEATS)
                && (has(FREQUENCIES, &key(cell)) || days(cell).next().is_some())
    })
}

/// Looks for the time zone of a booking with a time that has no offset.
pub(super) fn check_time_zone(values: &Values<'_>) -> Result<(), RowProblem> {
    refuse(values, "a time zone", |_, cell| {
        cell.contains('/')
            && Some(cell) != values.get(Field::TimeZone)
            && zones::named(cell).is_some()
    })
}

/// The dates that a cell can mean, with the day or the month first.
fn days(cell: &str) -> impl Iterator<Item = Date> {
    let day = dates::parse(cell).ok().and_then(|written| written.day);
    [DateOrder::DayFirst, DateOrder::MonthFirst]
        .into_iter()
        .filter_map(move |order| day?.date(order))
}

/// Looks for a time of a booking on the day `first` whose start or end has no time.
pub(super) fn check_times(values: &Values<'_>, first: Date) -> Result<(), RowProblem> {
    refuse(values, "a time", |column, cell| {
        let has_digits = cell.contains(|character: char| character.is_ascii_digit());
        if has(PARTS_OF_DAY, &key(&column.header)) {
            return statuses::yes_or_no(cell) != Some(false);
        }
        if !has_digits {
            return cell.len() <= MAX_WORD_BYTES && has(PARTS_OF_DAY, &key(cell));
        }

        let is_time = match dates::parse(cell) {
            Ok(written) if written.day.is_some() => {
                written.seconds.is_some_and(|seconds| seconds > 0)
                    && days(cell).any(|day| day == first)
            }
            // `9` and `4.50` may as well be a count and a price.
            Ok(_) => {
                cell.contains(|character: char| character == ':' || character.is_alphabetic())
                    || mentions(column, TIME)
            }
            Err(_) => {
                dates::parse_range(cell).is_some()
                    || dates::has_clock_time(cell)
                    || mentions(column, TIME)
            }
        };
        is_time && !mentions(column, STAMP)
    })
}

/// Looks for the last day of a booking on the day `first` that has no end at all.
pub(super) fn check_last_day(values: &Values<'_>, first: Date) -> Result<(), RowProblem> {
    refuse(values, "the last day", |column, cell| {
        days(cell).any(|day| day > first) && !mentions(column, STAMP)
            || cell.parse::<u32>().is_ok_and(|count| count > 1) && has(DAYS, &key(&column.header))
    })
}
