//! The translations of an import's problems, by their codes.

use mesto_service::use_cases::{
    Field, FileError,
    imports::file::{MAX_COLUMNS, MAX_FILE_BYTES, MAX_ROWS},
};

use crate::shared::{i18n::translate_if_known, locale::Locale};

/// Returns the translated name of a column's field.
pub(super) fn field_name(locale: &Locale, field: Field) -> String {
    locale.t(&format!("import-field-{}", field.name().replace('_', "-")))
}

/// Why a row is refused. A broken booking rule has the same title as on the other pages.
pub(super) fn of_row(locale: &Locale, code: &str) -> String {
    let code = code.replace('_', "-");
    let known = |family| translate_if_known(locale.language, &format!("{family}-{code}"));
    let message = ["import-row", "problem"].into_iter().find_map(known);
    message.unwrap_or_else(|| locale.t("import-row-malformed"))
}

/// Why a whole file cannot be imported, and what to do.
pub(super) fn of_file(locale: &Locale, error: &FileError) -> String {
    let limit = |id, max: usize| locale.t_with(id, &[("max", max.into())]);
    match error {
        FileError::TooLarge => limit("import-file-too-large", MAX_FILE_BYTES >> 20),
        FileError::TooManyRows => limit("import-file-too-many-rows", MAX_ROWS),
        FileError::TooManyColumns => limit("import-file-too-many-columns", MAX_COLUMNS),
        FileError::UnpacksTooLarge => locale.t("import-file-unpacks"),
        FileError::Empty => locale.t("import-file-empty"),
        FileError::UnsupportedFormat(format) => {
            locale.t_with("import-file-format", &[("format", (*format).into())])
        }
        FileError::Unreadable(why) => {
            locale.t_with("import-file-unreadable", &[("why", why.as_str().into())])
        }
        FileError::UnclosedQuote { row } => {
            locale.t_with("import-file-quote", &[("row", (*row).into())])
        }
        FileError::MissingColumns(fields) => {
            let names = fields.iter().map(|field| field_name(locale, *field));
            let names = names.collect::<Vec<_>>().join(", ");
            locale.t_with("import-file-columns", &[("fields", names.into())])
        }
        FileError::DuplicateColumn { first, second, .. } => {
            let arguments = [("first", first.as_str().into()), ("second", second.as_str().into())];
            locale.t_with("import-file-twice", &arguments)
        }
        FileError::UnclearColumn(header) => {
            locale.t_with("import-file-unclear", &[("header", header.as_str().into())])
        }
        FileError::UnknownColumn(name) | FileError::UnknownSheet(name) => {
            locale.t_with("import-file-lacks", &[("name", name.as_str().into())])
        }
        FileError::SeveralSheets(names) => {
            locale.t_with("import-file-sheets", &[("sheets", names.join(", ").into())])
        }
        FileError::AmbiguousDates { row, text } => {
            let arguments = [("row", (*row).into()), ("date", text.as_str().into())];
            locale.t_with("import-file-ambiguous", &arguments)
        }
        FileError::MixedDates { day_first, month_first } => {
            let arguments = [("first", (*day_first).into()), ("second", (*month_first).into())];
            locale.t_with("import-file-mixed", &arguments)
        }
    }
}

#[cfg(test)]
mod tests {
    use mesto_service::use_cases::{Field, FileKind, FileTable, Options};

    use crate::shared::i18n::{Language, translate};

    #[test]
    fn the_name_of_every_field_is_a_known_header_in_every_language() {
        for (language, kind) in Language::all().flat_map(|it| FileKind::ALL.map(|kind| (it, kind)))
        {
            for field in kind.fields() {
                let id = format!("import-field-{}", field.name().replace('_', "-"));
                let header = translate(language, &id, &[]);
                let file = format!("{header};status\n1;1");
                let table = FileTable::read(file.as_bytes(), kind, &Options::default());
                let found = table.expect("a table").columns()[0].field;
                // "Имя" and "Nombre" are the whole name too; beside a last name they are read as
                // the first.
                let is_name = *field == Field::FirstName && found == Some(Field::Name);
                assert!(found == Some(*field) || is_name, "{header}: {found:?}");
            }
        }
    }
}
