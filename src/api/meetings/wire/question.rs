//! The rule `questions`, in requests and responses.

use mesto_booking::meetings::question::{MAX_OPTIONS, MAX_QUESTIONS, Question, QuestionKind};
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
        let show = |it: &Question| Self {
            key: it.key.to_string(),
            label: it.label.to_string(),
            kind: it.kind.name().to_owned(),
            options: it.options.iter().map(ToString::to_string).collect(),
            required: it.is_required,
        };
        questions.iter().map(show).collect()
    }

    fn parse(&self, fields: &mut Fields, at: &str) -> Option<Question> {
        let kind = QuestionKind::ALL.into_iter().find(|it| it.name() == self.kind);
        if kind.is_none() {
            fields.refuse(
                &format!("{at}/type"),
                "malformed",
                "it is text, number, checkbox or choice",
            );
        }
        let key = self.key.parse().ok();
        if key.is_none() {
            fields.refuse(
                &format!("{at}/key"),
                "malformed",
                "it is 1 to 40 ASCII letters, digits, hyphens and underscores",
            );
        }
        let label = fields.text(&format!("{at}/label"), &self.label);
        let options = self.options.iter().take(MAX_OPTIONS + 1).enumerate();
        let options = options
            .filter_map(|(number, it)| fields.text(&format!("{at}/options/{number}"), it))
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

/// Questions that are wrong are noted in `fields`, and left out. The domain checks the list as a whole.
pub fn parse_questions(fields: &mut Fields, at: &str, list: &[QuestionBody]) -> Vec<Question> {
    let list = list.iter().take(MAX_QUESTIONS + 1).enumerate();
    list.filter_map(|(number, it)| it.parse(fields, &format!("{at}/{number}"))).collect()
}
