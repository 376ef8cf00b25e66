//! Checks the answers of a request against the questions of a desk.

use std::collections::BTreeMap;

use mesto_booking::{
    ids::DeskId,
    meetings::question::{Answer, AnswerValue, Question, QuestionKind},
    spaces::layout::Space,
    text::Title,
};
use serde_json::{Number, Value};

use crate::{Failure, FieldError, Service, Viewer, bookings::placement::space_at, text};

/// The answers of a request by key: JSON values from the API, and texts from a form.
pub type GivenAnswers = BTreeMap<String, Value>;

impl Service {
    /// A desk's space with the rules and questions of the desk's zone, as this node knows them.
    #[crate::boxed]
    pub async fn rules_at(
        &self,
        viewer: Viewer,
        desk: DeskId,
    ) -> Result<std::sync::Arc<Space>, Failure> {
        self.read(viewer, crate::Consistency::LOCAL, |view| {
            space_at(view, desk)
        })
        .await?
        .value
    }
}

/// The answers to store, in the order of the questions. With `is_strict`, required questions must be answered.
pub(crate) fn resolve(
    questions: &[Question],
    given: &GivenAnswers,
    is_strict: bool,
) -> Result<Vec<Answer>, Failure> {
    let (mut answers, mut errors) = (Vec::new(), Vec::new());
    if given
        .keys()
        .any(|key| questions.iter().all(|it| it.key.as_str() != key))
    {
        let keys = Vec::from_iter(questions.iter().map(|it| it.key.as_str())).join(", ");
        let why = if keys.is_empty() {
            "this desk has no questions".to_owned()
        } else {
            format!("the questions here are {keys}")
        };
        errors.push(FieldError::new("/answers", "unknown_field", why));
    }
    for question in questions {
        let pointer = format!("/answers/{}", question.key);
        let value = given
            .get(question.key.as_str())
            .map_or(Ok(None), |it| value(question, it));
        match value {
            Ok(None | Some(AnswerValue::Checkbox(false))) if question.is_required && is_strict => {
                errors.push(FieldError::new(
                    &pointer,
                    "missing",
                    "this question must be answered",
                ));
            }
            Ok(value) => answers.extend(value.map(|value| Answer {
                key: question.key.clone(),
                label: question.label.clone(),
                value,
            })),
            Err(error) => errors.push(error.at(&pointer)),
        }
    }
    if errors.is_empty() {
        Ok(answers)
    } else {
        Err(Failure::Fields(errors))
    }
}

/// `None` for a blank.
fn value(question: &Question, given: &Value) -> Result<Option<AnswerValue>, FieldError> {
    let wrong = |code, why: &str| FieldError::new("", code, why);
    let value = match (question.kind, given) {
        (_, Value::Null) => return Ok(None),
        (_, Value::String(typed)) if text::clean(typed).is_empty() => return Ok(None),
        (QuestionKind::Text, Value::String(typed)) => AnswerValue::Text(text::parse(typed)?),
        (QuestionKind::Text, _) => return Err(wrong("malformed", "it is a text")),
        (QuestionKind::Checkbox, Value::Bool(is_ticked)) => AnswerValue::Checkbox(*is_ticked),
        (QuestionKind::Checkbox, _) => return Err(wrong("malformed", "it is true or false")),
        (QuestionKind::Number, _) => {
            let number = given
                .as_number()
                .cloned()
                .or_else(|| text::clean(given.as_str()?).parse::<Number>().ok());
            AnswerValue::Number(
                number
                    .and_then(|it| it.to_string().parse().ok())
                    .ok_or_else(|| wrong("not_a_number", "it is a number"))?,
            )
        }
        (QuestionKind::Choice, _) => {
            let options = question.options.iter().map(|it| (it.as_str(), it.as_str()));
            let exact = options
                .clone()
                .find(|(name, _)| given == name)
                .map(|(name, _)| name);
            let chosen = exact.or_else(|| text::named(given.as_str()?, options).pop());
            let chosen = chosen.and_then(|it| it.parse::<Title>().ok());
            AnswerValue::Text(
                chosen
                    .ok_or_else(|| wrong("not_an_option", "it is one of the question's options"))?,
            )
        }
    };
    Ok(Some(value))
}

/// An answer as JSON. A request can send it back.
#[must_use]
pub fn to_json(value: &AnswerValue) -> Value {
    match value {
        AnswerValue::Text(text) => text.as_str().into(),
        AnswerValue::Number(number) => number.as_str().parse().map_or(Value::Null, Value::Number),
        AnswerValue::Checkbox(is_ticked) => (*is_ticked).into(),
    }
}
