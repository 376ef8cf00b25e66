//! Turning the cells of a row into a member, a desk or a booking.

use std::sync::Arc;

use mesto_booking::model::{DeskKind, RoleKind};

use super::{
    BookingValues, Column, DeskRow, Field, FileError, FileKind, FileRow, GuestCells, MemberValues,
    RowProblem, RowValues, excerpt, headers, places, statuses,
    table::Contents,
    times::{self, Spelling},
    unread,
    vocabulary::{has, key, suggests_room},
};
use crate::shared::text;

const ROLES: [(RoleKind, &str); 3] = [
    (
        RoleKind::Member,
        "member user участник пользователь резидент mitglied benutzer miembro usuario membre utilisateur",
    ),
    (RoleKind::FrontDesk, "frontdesk reception ресепшен ресепшн стойка empfang recepcion accueil"),
    (RoleKind::Admin, "admin administrator администратор админ administrador administrateur"),
];
const KINDS: [(DeskKind, &str); 3] = [
    (
        DeskKind::Desk,
        "desk hotdesk fixeddesk dedicateddesk seat workplace workstation стол место рабочееместо arbeitsplatz schreibtisch puesto escritorio poste bureau",
    ),
    (
        DeskKind::Room,
        "room phonebooth meetingroom conferenceroom переговорная переговорка комната raum besprechungsraum sala saladereuniones salle salledereunion",
    ),
    (
        DeskKind::Parking,
        "parking parkingspace parkingspot парковка парковочноеместо parkplatz aparcamiento plazadeaparcamiento placedeparking",
    ),
];
/// The words that begin a spreadsheet's line of totals.
const TOTALS: &str = "total totals grandtotal subtotal totaldesks totalseats sum summe gesamt gesamtsumme gesamtergebnis insgesamt zwischensumme totalgeneral totaux somme suma итого итог всего общийитог";
/// Yes and no in the column of guests. The lists for statuses are not used, because they contain
/// names such as Nan.
const IS_GUEST: &str = "yes true 1 x ✓ да ja sí oui";
const IS_NO_GUEST: &str = "no false 0 - – — none null n/a нет nein non";
/// The error values that a failed formula leaves in its cell.
const FORMULA_ERRORS: &str =
    "#N/A #REF! #VALUE! #NAME? #DIV/0! #NUM! #NULL! #Н/Д #ССЫЛКА! #ЗНАЧ! #ИМЯ?";

/// The rows of a [`FileTable`](super::FileTable); `Send` and `'static`.
#[derive(Debug)]
pub struct Rows {
    contents: Arc<Contents>,
    spelling: Spelling,
    next: usize,
}

impl Rows {
    pub(super) fn new(contents: Arc<Contents>) -> Result<Self, FileError> {
        check_columns(&contents)?;
        let spelling = Spelling::of(&contents)?;
        Ok(Self { contents, spelling, next: 0 })
    }
}

impl Iterator for Rows {
    type Item = FileRow;

    fn next(&mut self) -> Option<FileRow> {
        let contents = &*self.contents;
        let row = *contents.data.get(self.next)?;
        self.next += 1;
        let number = contents.cells.number(row);
        let record = match contents.problems.get(&number) {
            Some(problem) => Err(problem.clone()),
            None => {
                let cells = contents.cells.row(row).collect();
                Values { contents, row, cells }.record(self.spelling)
            }
        };
        Some(FileRow { number, record })
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        let left = self.contents.data.len() - self.next;
        (left, Some(left))
    }
}

/// Refuses a file whose worksheet or columns are ambiguous, or that lacks a column.
fn check_columns(contents: &Contents) -> Result<(), FileError> {
    if let Some(worksheets) =
        contents.worksheets.as_ref().filter(|worksheets| worksheets.rivals.len() > 1)
    {
        return Err(FileError::SeveralSheets(worksheets.rivals.clone()));
    }
    if let Some(index) = contents.remarks.iter().position(|remark| remark.is_unclear) {
        return Err(FileError::UnclearColumn(contents.columns[index].header.clone()));
    }

    for (index, column) in contents.columns.iter().enumerate() {
        if let Some(field) = column.field.filter(|field| !field.may_repeat())
            && let Some(first) = contents.index_of(field).filter(|first| *first < index)
        {
            return Err(FileError::DuplicateColumn {
                field,
                first: contents.columns[first].header.clone(),
                second: column.header.clone(),
            });
        }
    }

    let missing = headers::missing(contents.kind, &contents.columns, &contents.options);
    if missing.is_empty() { Ok(()) } else { Err(FileError::MissingColumns(missing)) }
}

/// Whether a word is one of the values that a field takes.
pub(super) fn is_keyword(kind: FileKind, field: Field, key: &str) -> bool {
    match field {
        Field::Role => ROLES.iter().any(|(_, words)| has(words, key)),
        Field::Kind => KINDS.iter().any(|(_, words)| has(words, key)),
        Field::Status => statuses::of_word(kind, key).is_some(),
        _ => false,
    }
}

/// Whether the column of guests reads this text as something other than a name.
fn is_no_name(cell: &str) -> bool {
    let cell = cell.to_lowercase();
    has(IS_GUEST, &cell) || has(IS_NO_GUEST, &cell) || cell.parse::<u32>().is_ok()
}

/// A guest's name as an export writes it: in quotes if it could be taken for yes or no.
pub(crate) fn guest_cell(name: &str) -> String {
    if is_no_name(name) { format!("“{name}”") } else { name.to_owned() }
}

/// A name's words without what varies between its spellings: Müller, MULLER and Mueller are one.
fn spelled_loosely(name: &str) -> String {
    let mut loose = text::fold_loosely(name).replace([',', '-', '.'], " ");
    let letters =
        [("ø", "o"), ("æ", "a"), ("œ", "o"), ("ł", "l"), ("đ", "d"), ("’", ""), ("'", "")];
    for (long, short) in
        letters.into_iter().chain([("ae", "a"), ("oe", "o"), ("ue", "u"), ("aa", "a")])
    {
        loose = loose.replace(long, short);
    }
    format!(" {} ", Vec::from_iter(loose.split_whitespace()).join(" "))
}

impl RowProblem {
    /// A problem that quotes the cell before `why`.
    pub(super) fn quoting(column: &Column, cell: &str, code: &'static str, why: &str) -> Self {
        Self {
            column: Some(column.header.clone()),
            code,
            detail: format!("\"{}\" {why}", excerpt(cell, 60)),
        }
    }
}

/// The cells of one row, by field.
pub(super) struct Values<'a> {
    pub(super) contents: &'a Contents,
    row: usize,
    cells: Vec<&'a str>,
}

impl Values<'_> {
    pub(super) fn get(&self, field: Field) -> Option<&str> {
        let cell = self.cells.get(self.contents.index_of(field)?)?;
        (!cell.is_empty()).then_some(*cell)
    }

    /// The cells that are not empty, with their columns.
    pub(super) fn filled(&self) -> impl Iterator<Item = (&Column, &str)> {
        let cells = self.contents.columns.iter().zip(self.cells.iter().copied());
        cells.filter(|(_, cell)| !cell.is_empty())
    }

    /// Reads the row's status. A row that would count is refused if a column that is not read
    /// looks like a status.
    fn is_active(&self) -> Result<Option<bool>, RowProblem> {
        let is_active = statuses::is_active(self)?;
        if is_active != Some(false) {
            unread::check_status(self)?;
        }
        Ok(is_active)
    }

    fn text(&self, field: Field) -> Option<String> {
        self.get(field).map(str::to_owned)
    }

    /// The lines of the address's cell, followed by the place and the country from their own columns.
    fn postal_address(&self) -> Option<String> {
        let place = [Field::BillingPostcode, Field::BillingCity].map(|field| self.get(field));
        let place = Vec::from_iter(place.into_iter().flatten()).join(" ");

        let column = self.contents.index_of(Field::BillingAddress);
        let mut lines = column.map_or_default(|it| self.contents.cells.lines(self.row, it));
        lines.push(&place);
        lines.extend(self.get(Field::BillingCountry));
        lines.retain(|line| !line.is_empty());
        (!lines.is_empty()).then(|| lines.join("\n"))
    }

    /// A problem in the column of the first of these fields that the file has.
    pub(super) fn problem(&self, fields: &[Field], code: &'static str, detail: &str) -> RowProblem {
        let index = fields.iter().find_map(|field| self.contents.index_of(*field));
        RowProblem {
            column: index.map(|index| self.contents.columns[index].header.clone()),
            code,
            detail: detail.to_owned(),
        }
    }

    /// A problem that quotes the cell before `why`.
    pub(super) fn wrong(&self, field: Field, code: &'static str, why: &str) -> RowProblem {
        let cell = excerpt(self.get(field).unwrap_or_default(), 60);
        self.problem(&[field], code, &format!("\"{cell}\" {why}"))
    }

    fn required(&self, field: Field) -> Result<String, RowProblem> {
        let missing =
            || self.problem(&[field], "missing", &format!("the {} is missing", field.name()));
        self.text(field).ok_or_else(missing)
    }

    fn record(&self, spelling: Spelling) -> Result<RowValues, RowProblem> {
        if self.cells.len() > self.contents.width {
            let why = "the row has more cells than the header; put quotes around a text that contains the separator";
            return Err(self.problem(&[], "too_many_cells", why));
        }

        for (column, cell) in self.contents.columns.iter().zip(&self.cells) {
            if let Some(field) = column.field
                && cell.starts_with('#')
                && has(FORMULA_ERRORS, cell)
            {
                return Err(self.wrong(field, "malformed", "is the error of a formula"));
            }
        }

        Ok(match self.contents.kind {
            FileKind::Members => RowValues::Member(self.member(spelling)?),
            FileKind::Desks => RowValues::Desk(self.desk()?),
            FileKind::Bookings => RowValues::Booking(self.booking(spelling)?),
        })
    }

    fn member(&self, spelling: Spelling) -> Result<MemberValues, RowProblem> {
        if self.get(Field::Email).is_some_and(|email| email.contains("#EXT#")) {
            let why = "is a guest's name at Microsoft, and no email address";
            return Err(self.wrong(Field::Email, "malformed", why));
        }

        let phone = self.text(Field::Phone);
        let is_rounded = |cell: &String| {
            cell.to_lowercase().contains("e+") && cell.replace(',', ".").parse::<f64>().is_ok()
        };
        for field in [Field::Phone, Field::CustomerRef] {
            if self.text(field).as_ref().is_some_and(is_rounded) {
                let why = "is a number that a spreadsheet has rounded; format the column as text";
                return Err(self.wrong(field, "malformed", why));
            }
        }

        // The last day says when a cancelled membership ends, which may be months ahead. A staff
        // role would outlast it.
        let role = self.keyword(Field::Role, &ROLES, "is not member, front_desk or admin")?;
        let is_staff = role.is_some_and(|role| role != RoleKind::Member);
        let dates = Box::new(self.member_dates(spelling)?);
        let is_dated_end =
            !is_staff && dates.membership_until.is_some() && statuses::is_only_ended(self);

        let is_inactive = self.is_active()? == Some(false) && !is_dated_end;
        if !is_inactive {
            unread::check_dates(self)?;
        }

        Ok(MemberValues {
            dates,
            customer_ref: self.text(Field::CustomerRef),
            billing: Box::new([
                self.text(Field::BillingName),
                self.postal_address(),
                self.text(Field::VatNumber),
                self.text(Field::BillingReference),
            ]),
            phone,
            team: self.text(Field::Team),
            is_inactive,
            email: self.required(Field::Email)?,
            name: self.name(),
            role,
            plan: self.text(Field::Plan),
            space: self.text(Field::Space),
        })
    }

    fn desk(&self) -> Result<DeskRow, RowProblem> {
        let label = self.required(Field::Label)?;

        let is_total = |field: &Field| {
            let words = self.get(*field).unwrap_or_default().split_whitespace();
            let words = Vec::from_iter(words.map(key).filter(|word| word.parse::<u32>().is_err()));
            has(TOTALS, &words.concat())
        };
        // An export gives every desk's kind, whatever its name.
        if let Some(field) = [Field::Label, Field::Hall].into_iter().find(is_total)
            && self.get(Field::Kind).is_none()
        {
            let why =
                "looks like a line of totals; remove the row, or give its kind if it is a desk";
            return Err(self.wrong(field, "malformed", why));
        }

        // A line of totals, or a cell merged with the one above, has no hall.
        let has_hall_column = self.contents.index_of(Field::Hall).is_some();
        let hall = if has_hall_column { Some(self.required(Field::Hall)?) } else { None };

        let at = match (self.number(Field::X)?, self.number(Field::Y)?) {
            (Some(x), Some(y)) => Some((x, y)),
            (None, None) => None,
            (x, _) => {
                let absent = if x.is_some() { Field::Y } else { Field::X };
                return Err(self.problem(&[absent], "missing", "give both x and y, or neither"));
            }
        };

        let kind = self.keyword(Field::Kind, &KINDS, "is not desk, room or parking")?;
        let capacity = self.number(Field::Capacity)?;
        let labels = self.contents.index_of(Field::Label).map(|at| &self.contents.columns[at]);

        Ok(DeskRow {
            hall,
            label,
            zone: self.text(Field::Zone),
            kind,
            seems_a_room: labels.is_some_and(|column| suggests_room(&column.header, capacity)),
            capacity,
            features: self.features(),
            at,
            code: self.text(Field::Code),
            charge_percent: self.number(Field::ChargePercent)?,
            is_active: self.is_active()?,
            space: self.text(Field::Space),
        })
    }

    /// Returns the entries of the features' cell, which are separated by commas, semicolons or line
    /// breaks.
    fn features(&self) -> Vec<String> {
        let Some(column) = self.contents.index_of(Field::Features) else {
            return Vec::new();
        };

        let lines = self.contents.cells.lines(self.row, column);
        let features = lines
            .into_iter()
            .flat_map(|line| line.split([',', ';']))
            .map(str::trim)
            .filter(|feature| !feature.is_empty());
        // More than any desk may have, so the importer refuses the row.
        features.take(256).map(str::to_owned).collect()
    }

    fn booking(&self, spelling: Spelling) -> Result<BookingValues, RowProblem> {
        let (email, name) = match (self.text(Field::Email), self.name()) {
            (None, Some(name)) if name.contains('@') => (Some(name), None),
            (None, None) => (self.contents.options.email.clone(), None),
            given => given,
        };
        // A walk-in guest may have no host.
        if email.is_none() && name.is_none() && self.guest()?.is_none() {
            let fields = [Field::Email, Field::Name, Field::LastName];
            return Err(self.problem(&fields, "missing", "the row names no member"));
        }

        let desk = places::without_meetings(self.required(Field::Desk)?);
        let (start, end, lone_offset) = times::interval(self, spelling)?;
        unread::check_recurrence(self)?;

        Ok(BookingValues {
            email,
            name,
            desk,
            hall: self.text(Field::Hall),
            start,
            end,
            lone_offset,
            title: self.text(Field::Title),
            guest: self.guest()?,
            is_part_of_slot: self.get(Field::PartOfSlot).and_then(statuses::yes_or_no)
                == Some(true),
            cancelled: self.is_active()? == Some(false),
            space: self.text(Field::Space),
        })
    }

    fn guest(&self) -> Result<Option<GuestCells>, RowProblem> {
        let email =
            self.text(Field::GuestEmail).filter(|cell| !has(IS_NO_GUEST, &cell.to_lowercase()));

        let (is_guest, name) = match self.get(Field::Guest) {
            Some(cell) if has(IS_NO_GUEST, &cell.to_lowercase()) => (false, None),
            Some(cell) if has(IS_GUEST, &cell.to_lowercase()) => (true, None),
            Some(cell) if cell.parse::<u32>().is_ok() => {
                return Err(self.wrong(Field::Guest, "malformed", "is not a name, yes or no"));
            }
            Some(cell) => {
                // Removes the quotes that `guest_cell` adds.
                let unquoted = cell.strip_circumfix('“', '”');
                (true, unquoted.filter(|name| is_no_name(name)).or(Some(cell)))
            }
            None => (false, None),
        };
        let name = name.map(str::to_owned);

        // A title is erased with its guest's name, so it needs one too.
        if name.is_none() && (email.is_some() || is_guest && self.get(Field::Title).is_some()) {
            let fields = [Field::Guest, Field::GuestEmail];
            return Err(self.problem(&fields, "missing", "the guest's name is missing"));
        }
        Ok(is_guest.then_some(GuestCells { name, email }))
    }

    /// Returns the full name. Beside a last name, the column "Name" often holds the first name
    /// only.
    fn name(&self) -> Option<String> {
        let [name, first, last] =
            [Field::Name, Field::FirstName, Field::LastName].map(|field| self.get(field));

        let has_word =
            |name: &str, word: &str| spelled_loosely(name).contains(&spelled_loosely(word));
        let parts = match (name, first, last) {
            (Some(name), None, Some(last)) if !has_word(name, last) => [Some(name), Some(last)],
            (Some(name), Some(first), None) if !has_word(name, first) => [Some(first), Some(name)],
            (Some(name), ..) => [Some(name), None],
            (None, first, last) => [first, last],
        };

        let parts: Vec<&str> = parts.into_iter().flatten().collect();
        (!parts.is_empty()).then(|| parts.join(" "))
    }

    /// Reads a cell as the value whose list in `words` contains it. `why` explains a cell that is
    /// in no list.
    fn keyword<T: Copy>(
        &self,
        field: Field,
        words: &[(T, &str)],
        why: &str,
    ) -> Result<Option<T>, RowProblem> {
        let Some(key) = self.get(field).map(key) else {
            return Ok(None);
        };
        match words.iter().find(|(_, list)| has(list, &key)) {
            Some((value, _)) => Ok(Some(*value)),
            None => Err(self.wrong(field, "malformed", why)),
        }
    }

    fn number(&self, field: Field) -> Result<Option<u16>, RowProblem> {
        let Some(cell) = self.get(field) else {
            return Ok(None);
        };

        // A spreadsheet shows a percentage with its sign.
        let cell = match field {
            Field::ChargePercent => cell.trim_end_matches('%').trim_end(),
            _ => cell,
        };
        let whole = match cell.rsplit_once(['.', ',']) {
            Some((whole, "0" | "00")) => whole,
            _ => cell,
        };

        // A spreadsheet's scientific format, as in 1.2E+01.
        let scientific = if cell.to_lowercase().contains("e+") {
            cell.replace(',', ".").parse::<f64>().ok().map(|number| number.to_string())
        } else {
            None
        };
        let whole = scientific.as_deref().unwrap_or(whole);

        let number = text::parse_number(whole, 0..=u16::MAX).map(Some);
        number.map_err(|error| self.wrong(field, "malformed", &error.detail))
    }
}
