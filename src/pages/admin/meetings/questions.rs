//! The editor of a space's or zone's questions, within its form of rules.

use maud::{Markup, html};
use mesto_api::{meetings::wire::question::QuestionBody, problem::Problem};
use mesto_booking::meetings::question::{
    GENERATED_KEY_PREFIX, MAX_QUESTIONS, Question, QuestionKind,
};

use crate::{
    admin::inputs::{Draft, FormField},
    shared::{context::PageContext, form::Form},
};

/// The name of one field of the question with this zero-based number.
fn name(number: usize, part: &str) -> String {
    format!("rules/questions/{number}/{part}")
}

/// The editor, with `MAX_QUESTIONS` rows, of which the unused ones are blank. `first` goes above
/// them.
pub(in crate::admin) fn fields(
    ctx: &PageContext,
    questions: &[Question],
    sent: Option<(&Form, &Problem)>,
    first: &Markup,
) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);
    let is_wrong = problem.is_some_and(|problem| {
        problem.errors().iter().any(|error| error.pointer.contains("questions"))
    });

    let text = |name: String, label: &str, kind, stored: String| {
        html! {
            (FormField {
                name: &name,
                label: locale.t(label),
                kind,
                value: draft.value(&name, &stored),
                hint: None,
                required: false,
            }
            .show(ctx, problem))
            (draft.shown(&name, [stored.as_str()]))
        }
    };

    let row = |number: usize, question: Option<&Question>| {
        let kinds = QuestionKind::ALL.map(|kind| {
            (kind.name().to_owned(), locale.t(&format!("question-type-{}", kind.name())))
        });
        let options = Vec::from_iter(
            question.iter().flat_map(|question| &question.options).map(ToString::to_string),
        )
        .join("\n");
        let key = question.map(|question| &question.key);
        let required = name(number, "required");
        let is_required = question.is_some_and(|question| question.is_required);

        html! {
            fieldset.question {
                legend { (locale.t_with("question-number", &[("number", (number + 1).into())])) }
                input type="hidden" name=(name(number, "key")) value=[key];
                div.columns {
                    (text(
                        name(number, "label"),
                        "question-label",
                        "text",
                        question.map(|question| question.label.to_string()).unwrap_or_default(),
                    ))
                    (draft.choice(
                        &name(number, "type"),
                        &locale.t("question-type"),
                        kinds,
                        question.map_or("text", |question| question.kind.name()),
                    ))
                    div.options {
                        (text(name(number, "options"), "question-options", "textarea", options))
                    }
                }

                label.check {
                    input type="checkbox" name=(required) value="yes"
                        checked[draft.ticked(&required, "yes", is_required)];
                    span { (locale.t("question-required")) }
                }
                (draft.shown(&required, is_required.then_some("yes")))
            }
        }
    };

    html! {
        details #questions open[is_wrong] {
            summary {
                (locale.t("questions"))
                @if !questions.is_empty() { " (" (questions.len()) ")" }
            }
            p.hint { (locale.t("questions-hint")) }
            (first)
            @for number in 0..MAX_QUESTIONS { (row(number, questions.get(number))) }
        }
    }
}

/// Reads the questions of a form, or `None` if it has no editor. A row without a label is skipped.
pub(in crate::admin) fn of_form(form: &Form) -> Option<Vec<QuestionBody>> {
    if form.all(&name(0, "label")).is_empty() {
        return None;
    }

    let seed = form.write().key?;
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
