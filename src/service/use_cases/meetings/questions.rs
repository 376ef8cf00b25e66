//! Checks the answers of a request against the questions of a desk.

use std::collections::BTreeSet;

use mesto_booking::model::{Answer, AnswerValue, Desk, Question, QuestionKind, Space};
use mesto_booking::query::{self, BookingDetails};
use mesto_booking::rules::bookings::origin::Origin;
use mesto_booking::values::{Added, DeskId, SpaceId, Title, UserId, gate};
use serde_json::{Number, Value};

use crate::shared::text::number::typed_number;
use crate::shared::{
    Caller, Consistency, Failure, FieldError, GivenAnswers, OpenQuestions, ReadView, Viewer, boxed,
    text,
};
use crate::use_cases::bookings::placement::space_at;
use crate::use_cases::{Channel, Service};

impl Service {
    /// A desk's space with the rules and questions of the desk's zone, as this node knows them.
    #[boxed]
    pub async fn rules_at(
        &self,
        viewer: Viewer,
        desk: DeskId,
    ) -> Result<std::sync::Arc<Space>, Failure> {
        self.read(viewer, Consistency::LOCAL, |view| space_at(view, desk)).await?.value
    }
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

    /// Requires answers only from a form, for a kind of request that API clients may send without
    /// them.
    pub(crate) fn optional_for_api(self, format: u32) -> Self {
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
        Ok(Added(Some(resolve(questions, given, self)?).filter(|answers| !answers.is_empty())))
    }

    /// As [`Self::stored`], for the questions of all these desks.
    pub(crate) fn shared<'a>(
        self,
        view: &ReadView<'_>,
        desks: impl IntoIterator<Item = &'a Desk>,
        given: &GivenAnswers,
    ) -> Result<Added<9, Vec<Answer>>, Failure> {
        // `questions` has each question once, and `asked` has the same ones under distinct keys.
        let mut questions = Vec::<Question>::new();
        let mut asked = Vec::new();
        let mut zones = BTreeSet::new();
        let one_per_zone = desks.into_iter().filter(|desk| zones.insert((desk.space, desk.zone)));
        for question in one_per_zone.flat_map(|desk| query::questions_at(view.store, desk)) {
            if questions.iter().any(|other| other.is(&question.key, &question.label)) {
                continue;
            }

            // Two zones can have the same numbered key for different questions. The second is asked
            // as `question_1_2`.
            let before = questions.iter().filter(|other| other.key == question.key).count();
            let key = if before > 0
                && let Ok(numbered) = format!("{}_{}", question.key, before + 1).parse()
            {
                numbered
            } else {
                question.key.clone()
            };
            asked.push(Question { key, ..question.clone() });
            questions.push(question);
        }

        // The answers are stored under the questions' own keys.
        let mut answers = self.stored(&asked, given)?;
        for answer in answers.iter_mut().flatten() {
            if let Some(at) = asked.iter().position(|question| question.key == answer.key) {
                answer.key = questions[at].key.clone();
            }
        }
        Ok(answers)
    }

    /// Refuses a move without answers to a desk that has a required one among the
    /// [`new_questions`].
    pub(crate) fn check_move(
        self,
        view: &ReadView<'_>,
        booking: &BookingDetails,
        desk: DeskId,
    ) -> Result<(), Failure> {
        match resolve(&new_questions(view, booking, desk)?, &GivenAnswers::new(), self) {
            Err(Failure::Questions(mut open)) => {
                // The form asks all questions of the new desk, filled in with the answers so far.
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
    new.retain(|question| {
        !from.details.questions().contains(question)
            && !booking.answers.iter().any(|answer| question.is_answered_by(answer))
    });
    Ok(new)
}

/// The stored answers to these questions, as a request would send them.
pub fn as_given(questions: &[Question], answers: &[Answer]) -> GivenAnswers {
    let is_asked =
        |answer: &&Answer| questions.iter().any(|question| question.is_answered_by(answer));
    let asked = answers.iter().filter(is_asked);
    asked.map(|answer| (answer.key.to_string(), to_json(&answer.value))).collect()
}

/// Checks the given answers, and returns those to store, in the order of the questions.
pub(crate) fn resolve(
    questions: &[Question],
    given: &GivenAnswers,
    Asking { channel, is_strict }: Asking,
) -> Result<Vec<Answer>, Failure> {
    let mut answers = Vec::new();
    let mut errors = Vec::new();

    // Only the API refuses an unknown key: a form may still hold answers for a desk that was
    // chosen before.
    let is_unknown = |key: &String| questions.iter().all(|question| question.key.as_str() != key);
    if channel == Channel::Api && given.keys().any(is_unknown) {
        let keys =
            Vec::from_iter(questions.iter().map(|question| question.key.as_str())).join(", ");
        let why = if keys.is_empty() {
            "this desk has no questions".to_owned()
        } else {
            format!("the questions here are {keys}")
        };
        errors.push(FieldError::new("/answers", "unknown_field", why));
    }

    for question in questions {
        let pointer = format!("/answers/{}", question.key);
        let parsed = given
            .get(question.key.as_str())
            .map_or(Ok(None), |value| parse_answer(question, value, channel));
        match parsed {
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

/// Reads one answer by the kind of its question; `None` for a blank.
fn parse_answer(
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
            let number =
                read_number(given, channel).and_then(|number| number.to_string().parse().ok());
            AnswerValue::Number(number.ok_or_else(|| wrong("not_a_number", "it is a number"))?)
        }
        (QuestionKind::Choice, _) => {
            let not_an_option = || wrong("not_an_option", "it is one of the question's options");
            AnswerValue::Text(chosen_option(question, given).ok_or_else(not_an_option)?)
        }
    };
    Ok(Some(value))
}

/// A JSON number, or a text that holds one. A form writes it with its own decimal mark.
fn read_number(given: &Value, channel: Channel) -> Option<Number> {
    if let Some(number) = given.as_number() {
        return Some(number.clone());
    }

    let typed = text::clean(given.as_str()?);
    match channel {
        Channel::Api => typed.parse().ok(),
        Channel::Form { decimal_mark, .. } => typed_number(&typed, decimal_mark),
    }
}

/// The option that an answer names. An exact match wins over one by [`text::named`].
fn chosen_option(question: &Question, given: &Value) -> Option<Title> {
    let options = question.options.iter().map(|option| (option.as_str(), option.as_str()));
    let exact = options.clone().find(|(name, _)| given == name).map(|(name, _)| name);
    let chosen = exact.or_else(|| text::named(given.as_str()?, options).pop())?;
    chosen.parse().ok()
}

/// An answer as JSON. A request can send it back.
pub fn to_json(value: &AnswerValue) -> Value {
    match value {
        AnswerValue::Text(text) => text.as_str().into(),
        AnswerValue::Number(number) => number.as_str().parse().map_or(Value::Null, Value::Number),
        AnswerValue::Checkbox(is_ticked) => (*is_ticked).into(),
    }
}
