//! The rule `questions`, in requests and responses.

use mesto_booking::model::{MAX_OPTIONS, MAX_QUESTIONS, Question, QuestionKind};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::Fields;

/// A question that a booking answers.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QuestionBody {
    /// Its name in a booking's `answers`.
    #[schema(example = "purpose", pattern = "^[A-Za-z0-9_-]{1,40}$")]
    pub key: String,
    /// The question, as people read it.
    #[schema(example = "What is the meeting for?", min_length = 1, max_length = 100)]
    pub label: String,
    /// `text`, `number`, `checkbox` or `choice`.
    #[serde(rename = "type")]
    #[schema(example = "text", pattern = "^(text|number|checkbox|choice)$")]
    pub kind: String,
    /// The possible answers of a `choice`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 20)]
    pub options: Vec<String>,
    /// Whether a member must answer it. A required checkbox must be ticked.
    #[serde(default)]
    pub required: bool,
}

impl QuestionBody {
    pub(crate) fn show_all(questions: &[Question]) -> Vec<Self> {
        let show = |question: &Question| Self {
            key: question.key.to_string(),
            label: question.label.to_string(),
            kind: question.kind.name().to_owned(),
            options: question.options.iter().map(ToString::to_string).collect(),
            required: question.is_required,
        };
        questions.iter().map(show).collect()
    }

    fn parse(&self, fields: &mut Fields, at: &str) -> Option<Question> {
        let kind = QuestionKind::ALL.into_iter().find(|kind| kind.name() == self.kind);
        if kind.is_none() {
            let why = "it is text, number, checkbox or choice";
            fields.refuse(&format!("{at}/type"), "malformed", why);
        }

        let key = self.key.parse().ok();
        if key.is_none() {
            let why = "it is 1 to 40 ASCII letters, digits, hyphens and underscores";
            fields.refuse(&format!("{at}/key"), "malformed", why);
        }

        let label = fields.text(&format!("{at}/label"), &self.label);

        // One option beyond the limit is kept, so that the domain can refuse a list that is too
        // long.
        let options = self
            .options
            .iter()
            .take(MAX_OPTIONS + 1)
            .enumerate()
            .filter_map(|(number, option)| fields.text(&format!("{at}/options/{number}"), option))
            .collect();

        Some(Question {
            key: key?,
            label: label?,
            kind: kind?,
            options,
            is_required: self.required,
        })
    }
}

/// Parses the questions at the pointer `at`. Invalid ones are noted in `fields`, and left out.
///
/// The domain checks the list as a whole, so one question beyond the limit is kept.
pub fn parse_questions(fields: &mut Fields, at: &str, list: &[QuestionBody]) -> Vec<Question> {
    list.iter()
        .take(MAX_QUESTIONS + 1)
        .enumerate()
        .filter_map(|(number, question)| question.parse(fields, &format!("{at}/{number}")))
        .collect()
}
