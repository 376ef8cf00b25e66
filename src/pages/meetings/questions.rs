//! A desk's questions in a form, and a booking's answers on a page.

use axum::{body::Body, http::Response};
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::{Answer, AnswerValue, Question, QuestionKind};
use mesto_service::Failure;
use mesto_service::shared::{GivenAnswers, OpenQuestions};
use mesto_service::use_cases::meetings::questions::as_given;
use serde_json::Value;

use crate::shared::{
    alert::alert,
    context::PageContext,
    field::Field,
    form::{ANSWER_PREFIX, Form},
    layout::{NavItem, Page},
    locale::Locale,
};

/// The field of a form that has asked the questions of a booking's new desk.
pub(crate) const ANSWERED: &str = "answered";

/// The page that asks the questions which a form has left open, and sends the form again with the
/// answers.
pub(crate) fn page(ctx: &PageContext, form: &Form, open: &OpenQuestions) -> Response<Body> {
    let problem = Problem::from(Failure::Fields(open.errors.clone()));

    // Somebody who has not seen the questions has made no mistake.
    let was_asked = form.optional(ANSWERED).is_some() || !form.answers().is_empty();
    let wrong = was_asked.then_some(&problem);
    let kept =
        form.pairs().filter(|(name, _)| *name != ANSWERED && !name.starts_with(ANSWER_PREFIX));

    let title = ctx.locale.t("details-answer");
    let main = html! {
        section.narrow #questions {
            h1 { (title) }
            (alert(ctx, wrong))
            form.stack method="post" action=(form.path()) data-send {
                input type="hidden" name="form" value=(ctx.csrf_token());
                @for (name, value) in kept { input type="hidden" name=(name) value=(value); }
                input type="hidden" name=(ANSWERED) value="yes";
                (inputs(ctx, &open.questions, true, &open.given, wrong))
                div.actions {
                    button.main { (ctx.locale.t("go-on")) }
                    a.button data-back hidden href=(ctx.back()) { (ctx.locale.t("back")) }
                }
            }
        }
    };

    Page::new(title, NavItem::Find, main).status(problem.code().status()).show(ctx)
}

/// The answers of a form that changes a booking, if it has asked for any.
pub(crate) fn changed(form: &Form) -> Option<GivenAnswers> {
    form.optional(ANSWERED).map(|_| form.answers())
}

fn field_name(question: &Question) -> String {
    format!("{ANSWER_PREFIX}{}", question.key)
}

/// The answers in a form.
pub(crate) fn given(form: &Form, questions: &[Question]) -> GivenAnswers {
    let answer = |question: &Question| {
        let typed = form.text(&field_name(question));
        let value = if question.kind == QuestionKind::Checkbox {
            Value::Bool(!typed.is_empty())
        } else {
            typed.into()
        };
        (question.key.to_string(), value)
    };
    questions.iter().map(answer).collect()
}

/// Whether a form changes any stored answer. If not, the answers to questions that have been
/// removed since can stay.
pub(crate) fn differ(
    locale: &Locale,
    form: &Form,
    questions: &[Question],
    answers: &[Answer],
) -> bool {
    let stored = as_given(questions, answers);
    let mut given = given(form, questions).into_iter();
    given.any(|(key, value)| as_text(locale, Some(&value)) != as_text(locale, stored.get(&key)))
}

/// The name and the value of the field of each question, for these stored answers.
pub(crate) fn as_fields(
    locale: &Locale,
    questions: &[Question],
    answers: &[Answer],
) -> Vec<(String, String)> {
    let stored = as_given(questions, answers);
    let value = |question: &Question| match stored.get(question.key.as_str()) {
        Some(Value::Bool(true)) => "yes".to_owned(),
        answer => as_text(locale, answer),
    };
    questions.iter().map(|question| (field_name(question), value(question))).collect()
}

fn as_text(locale: &Locale, answer: Option<&Value>) -> String {
    match answer {
        Some(Value::String(text)) => text.clone(),
        None | Some(Value::Null | Value::Bool(false)) => String::new(),
        Some(other) => number(locale, &other.to_string()),
    }
}

/// A JSON number with the decimal mark of the locale.
fn number(locale: &Locale, json: &str) -> String {
    json.replace('.', &locale.decimal_mark().to_string())
}

/// A field for each question. With `is_strict`, the browser asks for the required answers.
pub(crate) fn inputs(
    ctx: &PageContext,
    questions: &[Question],
    is_strict: bool,
    given: &GivenAnswers,
    problem: Option<&Problem>,
) -> Html {
    html! {
        @for question in questions {
            @let answer = given.get(question.key.as_str());
            @let field = field(&ctx.locale, question, answer).class("user-text");
            (field.required(question.is_required && is_strict).show(ctx, problem))
        }
    }
}

fn field(locale: &Locale, question: &Question, answer: Option<&Value>) -> Field {
    let name = field_name(question);
    let value = as_text(locale, answer);
    let label = if question.is_required {
        question.label.to_string()
    } else {
        locale.t_with("question-optional", &[("label", question.label.to_string().into())])
    };

    match question.kind {
        QuestionKind::Checkbox => {
            Field::checkbox(&name, question.label.to_string(), !value.is_empty())
        }
        QuestionKind::Choice => {
            let none = (String::new(), "–".to_owned());
            let options =
                question.options.iter().map(|option| (option.to_string(), option.to_string()));
            Field::select(&name, label, [none].into_iter().chain(options), &value)
        }
        QuestionKind::Text | QuestionKind::Number => Field::text(&name, label).value(value),
    }
}

/// A stored answer as text.
pub(crate) fn value(locale: &Locale, answer: &Answer) -> String {
    match &answer.value {
        AnswerValue::Text(text) => text.to_string(),
        AnswerValue::Number(json) => number(locale, json.as_str()),
        AnswerValue::Checkbox(is_ticked) => {
            locale.t(if *is_ticked { "zone-yes" } else { "zone-no" })
        }
    }
}

/// The answers in one line of a staff's list.
pub(crate) fn line(locale: &Locale, answers: &[Answer]) -> Html {
    let text = |answer: &Answer| format!("{}: {}", answer.label, value(locale, answer));
    html! {
        @if !answers.is_empty() {
            div.fine { (Vec::from_iter(answers.iter().map(text)).join(" · ")) }
        }
    }
}
