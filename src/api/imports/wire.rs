//! The query parameters and the response bodies of imports.

use std::collections::BTreeMap;

use mesto_service::use_cases::imports::file::MAX_COLUMNS;
use mesto_service::use_cases::{
    DateOrder, Field, ImportProgress, ImportReport, InvitationReport, imports,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    extract::{Parameters, RawQuery, address_in_query, bad_query},
    memberships::wire::review::ReviewBody,
    problem::Problem,
};

/// The most refused rows that a response lists.
const MAX_PROBLEMS: usize = 1_000;

/// A file as it was saved. Its format is detected from its bytes.
#[derive(Debug, ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct ImportFile(pub Vec<u8>);

/// All three imports take all of these, so that a script can send the same query with each file.
#[derive(Debug)]
pub(super) struct ImportParameters {
    pub(super) space: Option<String>,
    pub(super) dry_run: bool,
    pub(super) invite: bool,
    pub(super) date_order: Option<DateOrder>,
    pub(super) email: Option<String>,
    pub(super) sheet: Option<String>,
    /// The assigned columns: each one's header or letter, and its field; `None` ignores the column.
    pub(super) columns: Vec<(String, Option<Field>)>,
}

impl Parameters for ImportParameters {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("space", false),
        ("dry_run", false),
        ("invite", false),
        ("date_order", false),
        ("email", false),
        ("sheet", false),
        ("column", true),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        for name in ["space", "date_order", "email", "sheet", "column"] {
            query.skip_empty(name);
        }

        let dry_run = query.flag("dry_run")?;
        let invite = query.flag("invite")?;

        let date_order = query.one("date_order").map(|name| {
            DateOrder::from_name(&name).ok_or_else(|| bad_query("date_order", "it is dmy or mdy"))
        });

        let columns = query.all("column");
        if columns.len() > MAX_COLUMNS {
            return Err(bad_query("column", "it is given more often than a file can have columns"));
        }

        Ok(Self {
            sheet: query.one("sheet"),
            columns: columns.iter().map(|text| parse_assignment(text)).collect::<Result<_, _>>()?,
            space: query.one("space"),
            dry_run,
            invite,
            date_order: date_order.transpose()?,
            email: query.one("email").as_deref().map(address_in_query),
        })
    }
}

/// Parses one `column` parameter, such as `Who=email` or `C=ignore`.
fn parse_assignment(text: &str) -> Result<(String, Option<Field>), Problem> {
    let parsed = text.rsplit_once('=').and_then(|(column, field)| match field {
        "ignore" => Some((column.to_owned(), None)),
        field => Some((column.to_owned(), Some(Field::from_name(field)?))),
    });
    let why = "it is a header or a column's letter, `=`, and a field such as `email`, or `ignore`";
    parsed.ok_or_else(|| bad_query("column", why))
}

/// The result of an import.
#[derive(Debug, Serialize, ToSchema)]
pub struct ImportReportBody {
    /// The rows that are not empty: the sum of `created`, `updated`, `unchanged` and `refused`.
    pub rows: usize,
    pub created: usize,
    pub updated: usize,
    pub unchanged: usize,
    pub refused: usize,
    /// The members who are emailed an invitation.
    pub invited: usize,
    /// The sheet that was read; null unless the file is a workbook.
    #[schema(required)]
    pub sheet: Option<String>,
    /// The ignored sheets and columns, the first 1,000 refused rows, and then the first 1,000 warnings (`unverified_address`, `possible_duplicate`, `unused_date`), which
    /// refuse no row.
    pub problems: Vec<ImportProblemBody>,
    /// The first 10 rows that are not refused, as they are stored.
    pub preview: Vec<ImportRowBody>,
    /// The effects of the import on statements, bookings and desks. Only a dry run of up to 10,000 members or desks has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub review: Option<ReviewBody>,
}

/// A row as it is stored.
#[derive(Debug, Serialize, ToSchema)]
pub struct ImportRowBody {
    pub row: u32,
    /// By field, such as `email` or `start`. Times have the offset of the space.
    pub values: BTreeMap<String, String>,
}

impl ImportRowBody {
    fn show(stored: &imports::StoredRow) -> Self {
        let values =
            stored.values.iter().map(|(field, value)| (field.name().to_owned(), value.to_string()));
        Self { row: stored.row, values: values.collect() }
    }
}

/// A refused row, an ignored sheet or column, or a warning.
#[derive(Debug, Serialize, ToSchema)]
pub struct ImportProblemBody {
    /// As a spreadsheet shows it, from 1; null for an ignored sheet or column.
    #[schema(required)]
    pub row: Option<u32>,
    /// The column's header; null if the whole row is at fault.
    #[schema(required)]
    pub column: Option<String>,
    /// Such as `ignored_column`, `unknown_member` or `slot_taken`.
    pub code: String,
    pub detail: String,
}

impl ImportReportBody {
    pub fn show(report: ImportReport) -> Self {
        // `problems` begins with the ignored sheets and columns, which do not count towards the
        // limit.
        let ignored = report.problems.len() - report.refused;
        let problems = report.problems.into_iter().take(ignored + MAX_PROBLEMS);
        let warnings = report.warnings.into_iter().take(MAX_PROBLEMS);

        let show = |problem: imports::ImportProblem| ImportProblemBody {
            row: problem.row,
            column: problem.column,
            code: problem.code.to_owned(),
            detail: problem.detail,
        };
        Self {
            rows: report.rows,
            created: report.created,
            updated: report.updated,
            unchanged: report.unchanged,
            refused: report.refused,
            invited: report.invited,
            sheet: report.sheet,
            preview: report.preview.iter().map(ImportRowBody::show).collect(),
            review: report.review.as_deref().map(ReviewBody::show),
            problems: problems.chain(warnings).map(show).collect(),
        }
    }
}

/// The import that a node is running.
#[derive(Debug, Serialize, ToSchema)]
pub struct ImportProgressBody {
    /// `members`, `desks` or `bookings`; null if none is running, or its file is still being read.
    #[schema(required)]
    pub kind: Option<String>,
    pub rows: usize,
    /// How many of the rows are done.
    pub done: usize,
}

impl ImportProgressBody {
    pub fn show(progress: Option<ImportProgress>) -> Self {
        Self {
            kind: progress.map(|running| running.kind.name().to_owned()),
            rows: progress.map_or(0, |running| running.rows),
            done: progress.map_or(0, |running| running.done),
        }
    }
}

/// The members to invite.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InviteMembersRequest {
    /// Their ids or email addresses. If left out, everybody who cannot sign in yet and has not left.
    #[serde(default)]
    pub users: Option<Vec<String>>,
}

/// How many members were sent an invitation, and why the others were not.
#[derive(Debug, Serialize, ToSchema)]
pub struct InvitedMembersBody {
    /// The members who are emailed an invitation.
    pub invited: usize,
    /// Those whose earlier invitation is less than 14 days old.
    pub already_invited: usize,
    /// Those of `users` who have a password, or use single sign-on.
    pub can_sign_in: usize,
    /// Those of `users` who are suspended or deleted.
    pub inactive: usize,
}

impl InvitedMembersBody {
    pub fn show(report: InvitationReport) -> Self {
        Self {
            invited: report.sent,
            already_invited: report.still_invited,
            can_sign_in: report.can_sign_in,
            inactive: report.inactive,
        }
    }
}
