//! Questions that a space or zone asks of a booking, and the answers.
//!
//! The proposer checks answers against the questions, as it checks an interval against the grid. A
//! change of the questions raises the schedule's revision, so answers to older questions are
//! refused as stale.

use crate::model::{Invalid, Refusal};
use crate::values::named::named;
use crate::values::{Label, MAX_VALUE_BYTES, Name, QuestionKey, Title, codec};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

pub const MAX_QUESTIONS: usize = 5;
/// Begins the keys of questions that are made on the pages.
pub const GENERATED_KEY_PREFIX: &str = "question_";
pub const MAX_OPTIONS: usize = 20;
/// The room that a space's record needs beside its details.
const RECORD_OVERHEAD_BYTES: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// Unique among the questions of a space or zone.
    pub key: QuestionKey,
    pub label: Title,
    pub kind: QuestionKind,
    /// The possible answers to a [`QuestionKind::Choice`]; empty for the other kinds.
    pub options: Vec<Name>,
    /// A required checkbox must be ticked.
    pub is_required: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuestionKind {
    Text,
    Number,
    Checkbox,
    Choice,
}

named! { QuestionKind:
    QuestionKind::Text => "text",
    QuestionKind::Number => "number",
    QuestionKind::Checkbox => "checkbox",
    QuestionKind::Choice => "choice",
}

impl QuestionKind {
    pub const ALL: [Self; 4] = [Self::Text, Self::Number, Self::Checkbox, Self::Choice];
}

impl Question {
    pub fn is_answered_by(&self, answer: &Answer) -> bool {
        self.is(&answer.key, &answer.label)
    }

    /// Whether a key and a label mean this question. A generated key with one or two digits is
    /// unique only within its space or zone, so its label must match too.
    pub fn is(&self, key: &QuestionKey, label: &Title) -> bool {
        let number = self.key.as_str().strip_prefix(GENERATED_KEY_PREFIX);
        self.key == *key && (number.is_none_or(|digits| digits.len() > 2) || self.label == *label)
    }
}

/// An answer. It keeps the label that its question had.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    pub key: QuestionKey,
    pub label: Title,
    pub value: AnswerValue,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AnswerValue {
    /// A text, or the option that was chosen.
    Text(Title),
    /// A number as JSON writes it.
    Number(Label),
    Checkbox(bool),
}

/// Checks the questions of a record, and that the record still [`fits`].
pub(crate) fn check_questions(
    questions: &[Question],
    record: &impl Serialize,
    format: u32,
) -> Result<(), Invalid> {
    let keys = BTreeSet::from_iter(questions.iter().map(|question| &question.key));
    let has_its_options = |question: &Question| {
        let count = BTreeSet::from_iter(&question.options).len();
        count == question.options.len()
            && count <= MAX_OPTIONS
            && (count > 0) == (question.kind == QuestionKind::Choice)
    };

    if questions.len() > MAX_QUESTIONS || keys.len() < questions.len() {
        Err(Invalid::Questions)
    } else if !questions.iter().all(has_its_options) {
        Err(Invalid::QuestionOptions)
    } else if !questions.is_empty() && !fits(record, format) {
        Err(Invalid::QuestionText)
    } else {
        Ok(())
    }
}

/// Whether the record of a space or a zone with these details fits a value of `format`.
pub(crate) fn fits(details: &impl Serialize, format: u32) -> bool {
    codec::encode(details).len() + RECORD_OVERHEAD_BYTES <= MAX_VALUE_BYTES.at(format)
}

/// Refuses more answers than an honest proposer sends.
pub(crate) fn check_answers(answers: Option<&[Answer]>) -> Result<(), Refusal> {
    if answers.is_some_and(|answers| answers.len() > MAX_QUESTIONS) {
        return Err(Refusal::BadCommand);
    }
    Ok(())
}

/// Refuses answers that several desks share, if they do not fit a value of `format`.
pub(crate) fn check_shared_answers(answers: Option<&[Answer]>, format: u32) -> Result<(), Refusal> {
    if answers.is_some_and(|answers| codec::encode(&answers).len() > MAX_VALUE_BYTES.at(format)) {
        return Err(Refusal::BadCommand);
    }
    Ok(())
}
