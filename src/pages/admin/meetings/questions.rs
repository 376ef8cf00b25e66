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

fn name(number: usize, part: &str) -> String {
    format!("rules/questions/{number}/{part}")
}

/// A row for each question that there can be. `first` goes above them.
pub(in crate::admin) fn fields(
    ctx: &PageContext,
    questions: &[Question],
    sent: Option<(&Form, &Problem)>,
    first: &Markup,
) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);
    let is_wrong = problem
        .is_some_and(|it| it.errors().iter().any(|error| error.pointer.contains("questions")));
    let text = |name: String, label: &str, kind, now: String| {
        html! {
            (FormField {
                name: &name,
                label: locale.t(label),
                kind,
                value: draft.value(&name, &now),
                hint: None,
                required: false,
            }
            .show(ctx, problem))
            (draft.shown(&name, [now.as_str()]))
        }
    };
    let row = |number: usize, question: Option<&Question>| {
        let kinds = QuestionKind::ALL
            .map(|it| (it.name().to_owned(), locale.t(&format!("question-type-{}", it.name()))));
        let options =
            Vec::from_iter(question.iter().flat_map(|it| &it.options).map(ToString::to_string))
                .join("\n");
        let required = name(number, "required");
        let is_required = question.is_some_and(|it| it.is_required);
        html! {
            fieldset.question {
                legend { (locale.t_with("question-number", &[("number", (number + 1).into())])) }
                input type="hidden" name=(name(number, "key")) value=[question.map(|it| &it.key)];
                div.columns {
                    (text(
                        name(number, "label"),
                        "question-label",
                        "text",
                        question.map(|it| it.label.to_string()).unwrap_or_default(),
                    ))
                    (draft.choice(
                        &name(number, "type"),
                        &locale.t("question-type"),
                        kinds,
                        question.map_or("text", |it| it.kind.name()),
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

/// The questions of a form; `None` if it has no editor. A row without a label is none, and a new one gets a key that no
/// question anywhere has had. It comes from the form's own key, so that a retry is the same request.
pub(in crate::admin) fn of_form(form: &Form) -> Option<Vec<QuestionBody>> {
    form.all(&name(0, "label")).first()?;
    let seed = form.write().key?;
    let question = |number: usize| {
        let label = form.optional(&name(number, "label"))?;
        let kind = form.text(&name(number, "type"));
        let key = form.optional(&name(number, "key")).unwrap_or_else(|| {
            let hash = blake3::hash(format!("{} {number}", seed.as_str()).as_bytes());
            format!("{GENERATED_KEY_PREFIX}{}", &hash.to_hex()[..8])
        });
        let options = form.text(&name(number, "options"));
        let options = options
            .lines()
            .map(str::trim)
            .filter(|it| !it.is_empty() && kind == "choice")
            .map(str::to_owned)
            .collect();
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
