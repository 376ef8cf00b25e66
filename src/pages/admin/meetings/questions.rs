//! The editor of a space's or zone's questions.

use maud::{Html, html};
use mesto_api::{meetings::wire::question::QuestionBody, problem::Problem};
use mesto_booking::model::{GENERATED_KEY_PREFIX, MAX_QUESTIONS, Question, QuestionKind};
use mesto_service::FieldError;

use crate::shared::{context::PageContext, draft::Draft, field::Field, form::Form};

/// The name of one field of the question with this zero-based number.
fn name(number: usize, part: &str) -> String {
    format!("rules/questions/{number}/{part}")
}

/// The editor as a fold, with `MAX_QUESTIONS` rows, of which the unused ones are blank. `first` goes
/// above them.
pub(in crate::admin) fn fields(
    ctx: &PageContext,
    questions: &[Question],
    sent: Option<(&Form, &Problem)>,
    first: &Html,
) -> Html {
    let locale = &ctx.locale;
    html! {
        details #questions {
            summary {
                (locale.t("questions"))
                @if !questions.is_empty() { " (" (questions.len()) ")" }
            }
            p.hint { (locale.t("questions-hint")) }
            (first)
            (rows(ctx, questions, sent, MAX_QUESTIONS))
        }
    }
}

/// The rows that have a question, and a blank one for the next.
pub(in crate::admin) fn used_rows(
    ctx: &PageContext,
    questions: &[Question],
    sent: Option<(&Form, &Problem)>,
) -> Html {
    // A refused form keeps its rows, even if somebody else has removed questions since.
    let was_sent = |row: usize| sent.is_some_and(|(form, _)| form.has(&name(row, "label")));
    let last = (0..MAX_QUESTIONS).rfind(|row| *row <= questions.len() || was_sent(*row));
    rows(ctx, questions, sent, last.unwrap_or_default() + 1)
}

fn rows(
    ctx: &PageContext,
    questions: &[Question],
    sent: Option<(&Form, &Problem)>,
    count: usize,
) -> Html {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);

    let row = |number: usize, question: Option<&Question>| {
        let kinds = QuestionKind::ALL.map(|kind| {
            (kind.name().to_owned(), locale.t(&format!("question-type-{}", kind.name())))
        });
        let options = Vec::from_iter(
            question.iter().flat_map(|question| &question.options).map(ToString::to_string),
        )
        .join("\n");
        let key = question.map(|question| &question.key);
        let label = question.map_or_default(|question| question.label.to_string());
        let label_field = Field::text(&name(number, "label"), locale.t("question-label"));
        let options_field =
            Field::textarea(&name(number, "options"), locale.t("question-options"), 4);
        let required = name(number, "required");
        let is_required = question.is_some_and(|question| question.is_required);

        html! {
            fieldset.question {
                legend { (locale.t_with("question-number", &[("number", (number + 1).into())])) }
                input type="hidden" name=(name(number, "key")) value=[key];
                div.columns {
                    (draft.field(label_field, &label))
                    (draft.choice(
                        &name(number, "type"),
                        &locale.t("question-type"),
                        kinds,
                        question.map_or("text", |question| question.kind.name()),
                    ))
                    div.options { (draft.field(options_field, &options)) }
                }
                (draft.checkbox(&required, locale.t("question-required"), is_required))
            }
        }
    };

    let rows = html! { @for number in 0..count { (row(number, questions.get(number))) } };
    let all = Field::group("rules/questions", locale.t("questions"), rows).hide_label();
    all.show(ctx, draft.problem())
}

/// An error names a question by its place in the list, which leaves out the blank rows. This makes
/// it name the row.
pub(in crate::admin) fn point_at_row(error: &mut FieldError, form: &Form) {
    let mut rows = (0..MAX_QUESTIONS).filter(|row| form.optional(&name(*row, "label")).is_some());
    let steps = error.pointer.strip_prefix("/rules/questions/");

    if let Some((number, part)) = steps.and_then(|steps| steps.split_once('/'))
        && let Some(row) = number.parse().ok().and_then(|number| rows.nth(number))
    {
        error.pointer = format!("/{}", name(row, part));
    }
}

/// Reads the questions of a form, or `None` if it has no editor. A row without a label is skipped.
pub(in crate::admin) fn of_form(form: &Form) -> Option<Vec<QuestionBody>> {
    if form.all(&name(0, "label")).is_empty() {
        return None;
    }

    let seed = form.write().key.as_ref()?;
    let question = |number: usize| {
        let label = form.optional(&name(number, "label"))?;
        let kind = form.text(&name(number, "type"));

        // A new question gets a key that no question has had. It derives from the form's own key,
        // so that a retry is the same request.
        let key = form.optional(&name(number, "key")).unwrap_or_else(|| {
            let hash = blake3::hash(format!("{} {number}", seed.as_str()).as_bytes());
            format!("{GENERATED_KEY_PREFIX}{}", &hash.to_hex()[..8])
        });

        let options = if kind == "choice" {
            let typed = form.text(&name(number, "options"));
            typed
                .lines()
                .map(str::trim)
                .filter(|line| !line.is_empty())
                .map(str::to_owned)
                .collect()
        } else {
            Vec::new()
        };

        Some(QuestionBody {
            key,
            label,
            kind,
            options,
            required: form.optional(&name(number, "required")).is_some(),
        })
    };
    Some((0..MAX_QUESTIONS).filter_map(question).collect())
}
