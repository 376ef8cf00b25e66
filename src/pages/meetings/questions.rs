//! A desk's questions in a form, and a booking's answers on a page.

use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_booking::meetings::question::{Answer, AnswerValue, Question, QuestionKind};
use mesto_service::meetings::questions::{GivenAnswers, to_json};
use serde_json::Value;

use crate::shared::{context::PageContext, errors, form::Form, input::Input, locale::Locale};

fn field_name(question: &Question) -> String {
    format!("answers/{}", question.key)
}

/// The answers in a form.
pub(crate) fn given(form: &Form, questions: &[Question]) -> GivenAnswers {
    let answer = |it: &Question| {
        let typed = form.text(&field_name(it));
        (
            it.key.to_string(),
            if it.kind == QuestionKind::Checkbox {
                Value::Bool(!typed.is_empty())
            } else {
                typed.into()
            },
        )
    };
    questions.iter().map(answer).collect()
}

/// The stored answers, to fill a form with.
pub(crate) fn stored(answers: &[Answer]) -> GivenAnswers {
    answers
        .iter()
        .map(|it| (it.key.to_string(), to_json(&it.value)))
        .collect()
}

/// Whether a form changes any stored answer. If not, the answers to questions that have been removed since can stay.
pub(crate) fn differ(given: &GivenAnswers, answers: &[Answer]) -> bool {
    let stored = stored(answers);
    given
        .iter()
        .any(|(key, value)| as_text(Some(value)) != as_text(stored.get(key)))
}

fn as_text(answer: Option<&Value>) -> String {
    match answer {
        Some(Value::String(text)) => text.clone(),
        None | Some(Value::Null | Value::Bool(false)) => String::new(),
        Some(other) => other.to_string(),
    }
}

/// With `is_strict`, the browser asks for the required answers.
pub(crate) fn inputs(
    ctx: &PageContext,
    (questions, is_strict): (&[Question], bool),
    given: &GivenAnswers,
    problem: Option<&Problem>,
) -> Markup {
    html! { @for question in questions { div.user-text { (input(ctx, question, is_strict, given.get(question.key.as_str()), problem)) } } }
}

fn input(
    ctx: &PageContext,
    question: &Question,
    is_strict: bool,
    given: Option<&Value>,
    problem: Option<&Problem>,
) -> Markup {
    let (name, required) = (field_name(question), question.is_required && is_strict);
    let value = as_text(given);
    let label = if question.is_required {
        question.label.to_string()
    } else {
        ctx.locale.t_with(
            "question-optional",
            &[("label", question.label.to_string().into())],
        )
    };
    let wrong = problem.and_then(|it| {
        it.errors()
            .iter()
            .find(|error| error.pointer == format!("/{name}"))
    });
    let wrong =
        html! { @if let Some(error) = wrong { p.wrong { (errors::field(&ctx.locale, error)) } } };
    match question.kind {
        QuestionKind::Checkbox => html! {
            label.check { input type="checkbox" name=(name) value="yes" required[required] checked[given == Some(&Value::Bool(true))]; span { (question.label) } }
            (wrong)
        },
        QuestionKind::Choice => html! {
            label.field { span { (label) }
                select name=(name) required[required] {
                    option value="" { "–" }
                    @for option in &question.options { option selected[option.as_str() == value] { (option) } }
                }
            }
            (wrong)
        },
        QuestionKind::Text | QuestionKind::Number => Input {
            name: &name,
            label,
            kind: "text",
            complete: "off",
            value,
            hint: None,
            required,
        }
        .show(ctx, problem),
    }
}

pub(crate) fn value(locale: &Locale, answer: &Answer) -> String {
    match &answer.value {
        AnswerValue::Text(text) => text.to_string(),
        AnswerValue::Number(number) => number.to_string(),
        AnswerValue::Checkbox(is_ticked) => {
            locale.t(if *is_ticked { "zone-yes" } else { "zone-no" })
        }
    }
}

/// The answers in one line of a staff's list.
pub(crate) fn line(locale: &Locale, answers: &[Answer]) -> Markup {
    html! { @if !answers.is_empty() {
        div.fine { (Vec::from_iter(answers.iter().map(|it| format!("{}: {}", it.label, value(locale, it)))).join(" · ")) }
    } }
}
