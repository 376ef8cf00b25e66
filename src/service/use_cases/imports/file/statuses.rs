//! The status of a row, from columns of words and columns of yes and no.

use super::{
    Field, FileKind, RowProblem, dates,
    rows::Values,
    vocabulary::{has, key},
};

const YES: &str = "yes y true 1 10 x on да истина ja j ein wahr si verdadero oui vrai";
const NO: &str = "no n false 0 00 off null none na nan nat 00000000 00000000000000 нет ложь nein aus falsch falso non faux";
const ACTIVE: &str =
    "active enabled активно активна активен активный действующий aktiv activo activa actif";
const INACTIVE: &str = "inactive deactivated suspended deleted archived \
    неактивен неактивно заблокирован удалено inaktiv deaktiviert gesperrt \
    inactivo suspendido inactif suspendu";

/// The further words for a row of this kind that counts, and for one that does not.
fn words(kind: FileKind) -> [&'static str; 2] {
    match kind {
        // Slack gives the role as the status.
        FileKind::Members => [
            "current trial invited pending member fullmember admin owner primaryowner workspaceadmin workspaceowner",
            "cancelled canceled former left expired ended terminated бывший расторгнут \
             gekundigt ehemalig ausgetreten cancelado baja resilie ancien",
        ],
        FileKind::Desks => [
            "available free occupied booked reserved assigned inservice ok свободно занято \
             frei belegt verfugbar libre ocupado disponible occupe",
            "disabled unavailable outofservice outoforder maintenance broken ausserbetrieb fueradeservicio horsservice",
        ],
        FileKind::Bookings => [
            "confirmed approved booked reserved accepted completed finished past now upcoming \
             checkedin checkedout tentative ok \
             подтверждено подтверждена забронировано завершено завершена прошло сейчас \
             bestatigt gebucht vergangen jetzt \
             confirmada confirmado pasada ahora confirme confirmee passee encours",
            "cancelled canceled declined rejected noshow \
             отменено отменена отменен отмена отклонено неявка storniert abgesagt abgelehnt \
             cancelada cancelado anulada rechazada annule annulee refusee",
        ],
    }
}

/// Whether a status means that the row counts; `None` for a word that could mean either.
pub(super) fn of_word(kind: FileKind, key: &str) -> Option<bool> {
    let [active, inactive] = words(kind);
    if has(ACTIVE, key) || has(active, key) {
        Some(true)
    } else if has(INACTIVE, key) || has(inactive, key) {
        Some(false)
    } else {
        None
    }
}

pub(super) fn yes_or_no(cell: &str) -> Option<bool> {
    match &*key(cell) {
        "" if cell.contains(['✓', '✔', '☑', '✅', '+']) => Some(true),
        "" => matches!(cell, "-" | "–" | "—").then_some(false),
        key if has(YES, key) => Some(true),
        key if has(NO, key) => Some(false),
        _ => None,
    }
}

/// Whether all status columns say that the row counts; `None` if they are empty.
pub(super) fn is_active(values: &Values<'_>) -> Result<Option<bool>, RowProblem> {
    let kind = values.contents.kind;
    let mut all = None;
    for (column, cell) in values.filled() {
        let word = || of_word(kind, &key(cell));
        let is_date = || dates::parse(cell).is_ok_and(|written| written.day.is_some());

        let (said, expected) = match (column.field, kind) {
            // No account is made for a member whose status is unknown, and one that exists keeps
            // its own.
            (Some(Field::Status), FileKind::Members) => (word().or(Some(false)), ""),
            (Some(Field::Status), FileKind::Desks) => (word(), "active or inactive"),
            (Some(Field::Status), FileKind::Bookings) => (word(), "confirmed or cancelled"),
            (Some(Field::Active), _) => (yes_or_no(cell).or_else(word), "yes or no"),
            (Some(Field::Inactive), _) => {
                let said = yes_or_no(cell).map(|yes| !yes).or_else(word);
                (said.or_else(|| is_date().then_some(false)), "yes, no or a date")
            }
            _ => continue,
        };

        let unknown =
            || RowProblem::quoting(column, cell, "malformed", &format!("is not {expected}"));
        all = Some(said.ok_or_else(unknown)? && all.unwrap_or(true));
    }
    Ok(all)
}

/// Whether a member's status says that the membership is cancelled or over, and no column says
/// that the account is switched off.
pub(super) fn is_only_ended(values: &Values<'_>) -> bool {
    let [_, ended] = words(FileKind::Members);
    let mut statuses = values.filled().filter(|(column, _)| {
        matches!(column.field, Some(Field::Status | Field::Active | Field::Inactive))
    });

    statuses.all(|(column, cell)| match column.field {
        Some(Field::Status) => has(ended, &key(cell)),
        Some(Field::Active) => yes_or_no(cell) == Some(true),
        _ => yes_or_no(cell) == Some(false),
    })
}
