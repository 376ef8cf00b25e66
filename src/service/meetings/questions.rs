//! Checks the answers of a request against the questions of a desk.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::{
    bookings::origin::Origin,
    format::Added,
    gate,
    ids::{DeskId, SpaceId, UserId},
    meetings::question::{Answer, AnswerValue, Question, QuestionKind},
    query::{self, BookingDetails},
    spaces::layout::{Desk, Space},
    text::Title,
};
use serde_json::{Number, Value};

use crate::{
    Caller, Failure, FieldError, ReadView, Service, Viewer,
    bookings::{channel::Channel, placement::space_at},
    text::{self, number::typed_number},
};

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
        self.read(viewer, crate::Consistency::LOCAL, |view| space_at(view, desk)).await?.value
    }
}

/// The questions that a form must ask again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenQuestions {
    pub questions: Vec<Question>,
    /// The answers so far.
    pub given: GivenAnswers,
    pub errors: Vec<FieldError>,
}

/// How the answers of one request are read.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Asking {
    pub(crate) channel: Channel,
    /// Whether required questions must be answered.
    pub(crate) is_strict: bool,
}

impl Asking {
    /// For a booking of `user`'s in a space.
    pub(crate) fn of(
        channel: Channel,
        caller: &Caller,
        user: Option<UserId>,
        space: SpaceId,
    ) -> Self {
        let is_for_oneself = user.is_none_or(|user| user == caller.user);
        let origin = Origin::of_caller(caller.manages(space), is_for_oneself);
        Self { channel, is_strict: origin.policy().must_answer }
    }

    /// For a kind of request that programs have always been able to send without answers.
    pub(crate) fn only_on_pages(self, format: u32) -> Self {
        let is_asked =
            self.channel != Channel::Api && gate::TAKES_ANSWERS_EVERYWHERE.is_enabled(format);
        Self { is_strict: self.is_strict && is_asked, ..self }
    }

    /// As [`resolve`], for a field of a command.
    pub(crate) fn stored<const FORMAT: u32>(
        self,
        questions: &[Question],
        given: &GivenAnswers,
    ) -> Result<Added<FORMAT, Vec<Answer>>, Failure> {
        Ok(Added(Some(resolve(questions, given, self)?).filter(|it| !it.is_empty())))
    }

    /// As [`Self::stored`], for the questions of all these desks.
    pub(crate) fn shared<'a>(
        self,
        view: &ReadView<'_>,
        desks: impl IntoIterator<Item = &'a Desk>,
        given: &GivenAnswers,
    ) -> Result<Added<9, Vec<Answer>>, Failure> {
        let mut zones = BTreeSet::new();
        let mut all = Vec::<Question>::new();
        let mut asked = Vec::new();
        let desks = desks.into_iter().filter(|it| zones.insert((it.space, it.zone)));
        for question in desks.flat_map(|desk| query::questions_at(view.store, desk)) {
            if all.iter().any(|it| it.is(&question.key, &question.label)) {
                continue;
            }
            // Two zones can have the same numbered key for different questions. The second is asked as `question_1_2`.
            let before = all.iter().filter(|it| it.key == question.key).count();
            let own =
                format!("{}_{}", question.key, before + 1).parse().ok().filter(|_| before > 0);
            asked.push(Question {
                key: own.unwrap_or_else(|| question.key.clone()),
                ..question.clone()
            });
            all.push(question);
        }
        let mut answers = self.stored(&asked, given)?;
        for answer in answers.iter_mut().flatten() {
            if let Some(at) = asked.iter().position(|it| it.key == answer.key) {
                answer.key = all[at].key.clone();
            }
        }
        Ok(answers)
    }

    /// Refuses a move without answers to a desk that has a required one among the [`new_questions`].
    pub(crate) fn check_move(
        self,
        view: &ReadView<'_>,
        booking: &BookingDetails,
        desk: DeskId,
    ) -> Result<(), Failure> {
        match resolve(&new_questions(view, booking, desk)?, &GivenAnswers::new(), self) {
            Err(Failure::Questions(mut open)) => {
                open.questions = space_at(view, desk)?.details.questions().to_vec();
                open.given = as_given(&open.questions, &booking.answers);
                Err(Failure::Questions(open))
            }
            resolved => resolved.map(drop),
        }
    }
}

/// The questions of a desk that a booking has not answered, and that its present desk does not ask.
pub(crate) fn new_questions(
    view: &ReadView<'_>,
    booking: &BookingDetails,
    desk: DeskId,
) -> Result<Vec<Question>, Failure> {
    let from = space_at(view, booking.booking.desk)?;
    let mut new = space_at(view, desk)?.details.questions().to_vec();
    new.retain(|it| {
        !from.details.questions().contains(it)
            && !booking.answers.iter().any(|answer| it.is_answered_by(answer))
    });
    Ok(new)
}

/// The stored answers to these questions, as a request would send them.
#[must_use]
pub fn as_given(questions: &[Question], answers: &[Answer]) -> GivenAnswers {
    let is_asked = |answer: &&Answer| questions.iter().any(|it| it.is_answered_by(answer));
    let asked = answers.iter().filter(is_asked);
    asked.map(|it| (it.key.to_string(), to_json(&it.value))).collect()
}

/// The answers to store, in the order of the questions. A form may hold answers for a desk that was chosen before.
pub(crate) fn resolve(
    questions: &[Question],
    given: &GivenAnswers,
    Asking { channel, is_strict }: Asking,
) -> Result<Vec<Answer>, Failure> {
    let mut answers = Vec::new();
    let mut errors = Vec::new();
    let is_unknown = |key: &String| questions.iter().all(|it| it.key.as_str() != key);
    if channel == Channel::Api && given.keys().any(is_unknown) {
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
        let value =
            given.get(question.key.as_str()).map_or(Ok(None), |it| value(question, it, channel));
        match value {
            Ok(None | Some(AnswerValue::Checkbox(false))) if question.is_required && is_strict => {
                errors.push(FieldError::new(&pointer, "missing", "this question must be answered"));
            }
            Ok(value) => answers.extend(value.map(|value| Answer {
                key: question.key.clone(),
                label: question.label.clone(),
                value,
            })),
            Err(error) => errors.push(error.at(&pointer)),
        }
    }
    match channel {
        _ if errors.is_empty() => Ok(answers),
        Channel::Api => Err(Failure::Fields(errors)),
        Channel::Form { .. } => Err(Failure::Questions(Box::new(OpenQuestions {
            questions: questions.to_vec(),
            given: given.clone(),
            errors,
        }))),
    }
}

/// `None` for a blank.
fn value(
    question: &Question,
    given: &Value,
    channel: Channel,
) -> Result<Option<AnswerValue>, FieldError> {
    let wrong = |code, why: &str| FieldError::new("", code, why);
    let value = match (question.kind, given) {
        (_, Value::Null) => return Ok(None),
        (_, Value::String(typed)) if text::clean(typed).is_empty() => return Ok(None),
        (QuestionKind::Text, Value::String(typed)) => AnswerValue::Text(text::parse(typed)?),
        (QuestionKind::Text, _) => return Err(wrong("malformed", "it is a text")),
        (QuestionKind::Checkbox, Value::Bool(is_ticked)) => AnswerValue::Checkbox(*is_ticked),
        (QuestionKind::Checkbox, _) if channel != Channel::Api => AnswerValue::Checkbox(true),
        (QuestionKind::Checkbox, _) => return Err(wrong("malformed", "it is true or false")),
        (QuestionKind::Number, _) => {
            let number = given.as_number().cloned().or_else(|| {
                let typed = text::clean(given.as_str()?);
                match channel {
                    Channel::Api => typed.parse::<Number>().ok(),
                    Channel::Form { decimal_mark, .. } => typed_number(&typed, decimal_mark),
                }
            });
            AnswerValue::Number(
                number
                    .and_then(|it| it.to_string().parse().ok())
                    .ok_or_else(|| wrong("not_a_number", "it is a number"))?,
            )
        }
        (QuestionKind::Choice, _) => {
            let options = question.options.iter().map(|it| (it.as_str(), it.as_str()));
            let exact = options.clone().find(|(name, _)| given == name).map(|(name, _)| name);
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
