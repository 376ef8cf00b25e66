//! The table of an import's first rows, as they will be stored.

use maud::{Html, html};
use mesto_service::use_cases::{Field, FileKind, PreviewValue, StoredRow};

use super::messages::field_name;
use crate::shared::{dates::local_date, locale::Locale};

/// Formats a value. A date has its month in words, so that a swapped day and month can be seen.
fn cell_text(locale: &Locale, field: Field, value: &PreviewValue) -> String {
    match (field, value) {
        (_, PreviewValue::Time(at, zone)) => {
            format!("{}, {}", locale.short_date(local_date(*at, zone)), locale.time(*at, zone))
        }
        (Field::Role, PreviewValue::Text(role)) => {
            locale.t(&format!("role-{}", role.replace('_', "-")))
        }
        (Field::Kind, PreviewValue::Text(kind)) => {
            locale.t_with("desk-kind-name", &[("kind", kind.as_str().into())])
        }
        (Field::Status, _) => locale.t("problem-desk-inactive"),
        (_, PreviewValue::Text(text)) => text.clone(),
    }
}

pub(super) fn table(locale: &Locale, kind: FileKind, rows: &[StoredRow]) -> Html {
    let is_set =
        |field: &Field| rows.iter().flat_map(|row| &row.values).any(|(set, _)| set == field);
    let fields: Vec<Field> = kind.fields().iter().copied().filter(is_set).collect();

    html! {
        @if !rows.is_empty() {
            h3 { (locale.t("import-stored")) }
            table.list.stored {
                thead {
                    tr {
                        th scope="col" { (locale.t("import-line")) }
                        @for field in &fields { th scope="col" { (field_name(locale, *field)) } }
                    }
                }
                tbody {
                    @for row in rows {
                        tr {
                            th scope="row" { (row.row) }
                            @for field in &fields {
                                td {
                                    @if let Some((_, value)) =
                                        row.values.iter().find(|(set, _)| set == field)
                                    {
                                        (cell_text(locale, *field, value))
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}
