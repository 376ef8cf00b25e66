//! The merge of a stale form: one whose data another user has changed while it was open.
//!
//! Each field also carries the value that it was first shown with. After a conflict, an untouched
//! field therefore takes the current value and reverts nothing. An edited field keeps its input,
//! with the other user's value shown beside it.

use maud::{Html, html};
use mesto_api::problem::{Code, Problem};

use super::{context::PageContext, field::Field, form::Form};

/// A form that is shown for the first time, or again after it was refused.
#[derive(Clone, Copy)]
pub(crate) struct Draft<'a> {
    ctx: &'a PageContext,
    sent: Option<(&'a Form, Option<&'a Problem>)>,
}

impl<'a> Draft<'a> {
    pub(crate) fn new(ctx: &'a PageContext, sent: Option<(&'a Form, &'a Problem)>) -> Self {
        Self { ctx, sent: sent.map(|(form, problem)| (form, Some(problem))) }
    }

    /// A form that comes back unsaved, because its button only asked for other fields.
    pub(crate) const fn unsaved(ctx: &'a PageContext, form: &'a Form) -> Self {
        Self { ctx, sent: Some((form, None)) }
    }

    /// The form that was sent, if it was refused because another user had changed the data.
    fn conflicting_form(self) -> Option<&'a Form> {
        let (form, problem) = self.sent?;
        (problem?.code() == Code::VersionMismatch).then_some(form)
    }

    /// Renders the form's version: the one that its sender saw, or the current one after the form
    /// has reported a conflict.
    pub(crate) fn version(self, name: &str, current: impl std::fmt::Display) -> Html {
        if self.conflicting_form().is_some() {
            self.ctx.field_errors.note_merge();
        }

        let version = match self.sent {
            Some((form, _)) if self.conflicting_form().is_none() => form.text(name),
            _ => current.to_string(),
        };
        html! { input type="hidden" name=(name) value=(version); }
    }

    /// Returns the value to show in a field.
    pub(crate) fn value(self, name: &str, current: &str) -> String {
        let Some((form, _)) = self.sent else {
            return current.to_owned();
        };

        let is_untouched = self.conflicting_form().is_some() && !self.is_edited(name);
        if is_untouched { current.to_owned() } else { form.text(name) }
    }

    /// Whether a checkbox is ticked. It needs no `clash`: two users who both changed it agree.
    pub(crate) fn ticked(self, name: &str, value: &str, current: bool) -> bool {
        let Some((form, _)) = self.sent else {
            return current;
        };

        let is_in = |name: &str| form.all(name).iter().any(|own| own == value);
        let is_untouched = self.conflicting_form().is_some() && is_in(name) == is_in(&first(name));
        if is_untouched { current } else { is_in(name) }
    }

    /// Returns the values of a field that lists several. After a conflict these are the current
    /// ones, with the additions and removals that were made here.
    pub(crate) fn values(self, name: &str, current: &[String]) -> Vec<String> {
        let sent = self.sent.map_or(&[][..], |(form, _)| form.all(name));
        let added = sent.iter().filter(|value| !current.contains(value));
        let all = current.iter().chain(added);
        all.filter(|value| self.ticked(name, value, current.contains(value))).cloned().collect()
    }

    /// Returns the rows of a table whose cells have no names of their own, each row as one text.
    /// After a conflict these are the current rows, with the additions and removals that were made
    /// here. The form carries its first rows under `name`, through [`Self::shown`].
    pub(crate) fn rows(
        self,
        name: &str,
        current: &[String],
        sent: impl FnOnce(&Form) -> Vec<String>,
    ) -> Vec<String> {
        let Some((form, _)) = self.sent else {
            return current.to_vec();
        };
        let sent = sent(form);
        if self.conflicting_form().is_none() {
            return sent;
        }

        let first = form.all(&first(name));
        let kept = current.iter().filter(|row| sent.contains(row) || !first.contains(row));
        let added = sent.iter().filter(|row| !first.contains(row) && !current.contains(row));
        kept.chain(added).cloned().collect()
    }

    /// Whether a field differs from the value that it was first shown with.
    pub(crate) fn is_edited(self, name: &str) -> bool {
        self.sent.is_some_and(|(form, _)| !is_same(&form.text(name), &form.text(&first(name))))
    }

    /// Renders hidden inputs with the values that a field was first shown with.
    pub(crate) fn shown<'v>(self, name: &str, current: impl IntoIterator<Item = &'v str>) -> Html {
        let name = first(name);
        let values = match self.sent {
            Some((form, _)) if self.conflicting_form().is_none() => form.all(&name).to_vec(),
            _ => current.into_iter().map(str::to_owned).collect(),
        };
        html! { @for value in values { input type="hidden" name=(name) value=(value); } }
    }

    /// After a conflict, describes the other user's value of a field that was also edited here.
    /// `word` is that value as it is displayed.
    pub(crate) fn clash(self, name: &str, current: &str, word: &str) -> Option<String> {
        let form = self.conflicting_form()?;
        let is_changed_by_other = !is_same(current, &form.text(&first(name)));

        let locale = &self.ctx.locale;
        let theirs = match word {
            "" => locale.t("clash-nothing"),
            word => locale.t_with("clash-now", &[("value", word.to_owned().into())]),
        };
        (is_changed_by_other && !is_same(&self.value(name, current), current)).then_some(theirs)
    }

    /// Renders a select field, with the other user's choice beside it after a conflict.
    pub(crate) fn choice(
        self,
        name: &str,
        label: &str,
        options: impl IntoIterator<Item = (String, String)>,
        current: &str,
    ) -> Html {
        let options: Vec<_> = options.into_iter().collect();
        let word = options.iter().find(|(value, _)| value == current);
        let clash = self.clash(name, current, word.map_or(current, |(_, word)| word));

        let field = Field::select(name, label, options, &self.value(name, current)).hint(clash);
        html! { (field.show(self.ctx, self.problem())) (self.shown(name, [current])) }
    }

    /// Renders a text field with its merged value, and the other user's value below it after a
    /// conflict.
    pub(crate) fn field(self, field: Field, current: &str) -> Html {
        let name = field.name().to_owned();
        let clash = self.clash(&name, current, current);
        let field = field.value(self.value(&name, current)).hint(clash);
        html! { (field.show(self.ctx, self.problem())) (self.shown(&name, [current])) }
    }

    /// Renders a checkbox that sends `yes`, with its merged state.
    pub(crate) fn checkbox(self, name: &str, label: impl Into<String>, current: bool) -> Html {
        let field = Field::checkbox(name, label, self.ticked(name, "yes", current));
        html! {
            (field.show(self.ctx, self.problem()))
            (self.shown(name, current.then_some("yes")))
        }
    }

    /// Why the form was refused, if it was.
    pub(crate) fn problem(self) -> Option<&'a Problem> {
        self.sent.and_then(|(_, problem)| problem)
    }
}

/// Returns the name of the hidden input that holds a field's initial value.
pub(crate) fn first(name: &str) -> String {
    format!("first/{name}")
}

/// Compares texts word by word, because browsers send other line ends than they were given.
fn is_same(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
}
