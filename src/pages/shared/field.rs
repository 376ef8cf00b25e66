//! The one form field: a label, a control, the error of a refused form, and a hint.
//!
//! ```text
//! Field::text("title", locale.t("title")).value(form.text("title")).show(ctx, problem)
//! ```
//!
//! A field's name is a JSON pointer without its first slash, which is how errors refer to it.

use std::fmt::{Display, Write};

use maud::{Markup, PreEscaped, html};
use mesto_api::problem::Problem;
use mesto_service::{FieldError, limits::PASSWORD_CHARS_MAX};

use super::{context::PageContext, errors};

/// A form field. It starts empty and optional.
#[must_use]
pub(crate) struct Field {
    name: String,
    label: String,
    control: Control,
    value: String,
    hints: Vec<String>,
    /// Further attributes of the control.
    attributes: Vec<(&'static str, String)>,
    /// The pointers whose errors this field shows, with those below them.
    pointers: Vec<String>,
    /// An error that the page has worded itself.
    error: Option<String>,
    /// A class of the element around the field.
    class: Option<&'static str>,
    has_visible_label: bool,
}

enum Control {
    /// An `input` of this type.
    Input(&'static str),
    TextArea,
    /// A `select` with these options.
    Select(Markup),
    Checkbox,
}

impl Field {
    /// An `input` of any type, such as `date` or `number`.
    pub(crate) fn input(kind: &'static str, name: &str, label: impl Into<String>) -> Self {
        Self::new(Control::Input(kind), name, label).attribute("autocomplete", "off")
    }

    pub(crate) fn text(name: &str, label: impl Into<String>) -> Self {
        Self::input("text", name, label)
    }

    /// In an input of type `email`, browsers refuse or rewrite international and pasted addresses.
    /// So this is a text field with the keyboard for addresses.
    pub(crate) fn email(name: &str, label: impl Into<String>) -> Self {
        Self::text(name, label)
            .attribute("inputmode", "email")
            .attribute("autocapitalize", "none")
            .attribute("spellcheck", "false")
    }

    /// A password or a secret that is being set. Its value is never rendered.
    pub(crate) fn new_password(name: &str, label: impl Into<String>) -> Self {
        // Browsers ignore `off` here, and would fill in the visitor's own password.
        Self::input("password", name, label).attribute("autocomplete", "new-password")
    }

    /// The visitor's own password. Browsers cut a long one when it was set, so they cut it here too.
    pub(crate) fn current_password(name: &str, label: impl Into<String>) -> Self {
        Self::input("password", name, label)
            .attribute("autocomplete", "current-password")
            .attribute("maxlength", PASSWORD_CHARS_MAX)
    }

    pub(crate) fn textarea(name: &str, label: impl Into<String>, rows: u8) -> Self {
        Self::new(Control::TextArea, name, label).attribute("rows", rows)
    }

    /// A `select`. Each option is a value and its text.
    pub(crate) fn select(
        name: &str,
        label: impl Into<String>,
        options: impl IntoIterator<Item = (String, String)>,
        chosen: &str,
    ) -> Self {
        let options = html! {
            @for (value, text) in options {
                option value=(value) selected[value == chosen] { (text) }
            }
        };
        Self::select_of(name, label, options)
    }

    /// A `select` whose options are already rendered, for example in groups.
    pub(crate) fn select_of(name: &str, label: impl Into<String>, options: Markup) -> Self {
        Self::new(Control::Select(options), name, label)
    }

    /// A checkbox that sends `yes`, unless it is given another value.
    pub(crate) fn checkbox(name: &str, label: impl Into<String>, is_ticked: bool) -> Self {
        Self::new(Control::Checkbox, name, label).value("yes").flag("checked", is_ticked)
    }

    fn new(control: Control, name: &str, label: impl Into<String>) -> Self {
        Self {
            name: name.to_owned(),
            label: label.into(),
            control,
            value: String::new(),
            hints: Vec::new(),
            attributes: Vec::new(),
            pointers: vec![format!("/{name}")],
            error: None,
            class: None,
            has_visible_label: true,
        }
    }

    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn value(mut self, value: impl Into<String>) -> Self {
        self.value = value.into();
        self
    }

    /// Adds a line of help below the field. It takes a text or an `Option` of one.
    pub(crate) fn hint(mut self, hint: impl Into<Option<String>>) -> Self {
        self.hints.extend(hint.into());
        self
    }

    pub(crate) fn required(self, is_required: bool) -> Self {
        self.flag("required", is_required)
    }

    /// Sets an attribute of the control, such as `min` or `placeholder`. The value is escaped.
    pub(crate) fn attribute(mut self, name: &'static str, value: impl Display) -> Self {
        self.attributes.retain(|(other, _)| *other != name);
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Sets an attribute without a value, such as `autofocus`, if `is_set`.
    pub(crate) fn flag(self, name: &'static str, is_set: bool) -> Self {
        if is_set { self.attribute(name, "") } else { self }
    }

    /// Also shows the errors at this pointer, where the API names the field otherwise.
    pub(crate) fn errors_at(mut self, pointer: &str) -> Self {
        self.pointers.push(pointer.to_owned());
        self
    }

    /// Shows this error in place of the problem's, if there is one.
    pub(crate) fn error(mut self, error: Option<String>) -> Self {
        self.error = error;
        self
    }

    pub(crate) fn class(mut self, class: &'static str) -> Self {
        self.class = Some(class);
        self
    }

    /// Leaves the label to screen readers, where the value or the place says enough.
    pub(crate) fn hide_label(mut self) -> Self {
        self.has_visible_label = false;
        self
    }

    /// Renders the field, with its error among those of `problem`.
    pub(crate) fn show(mut self, ctx: &PageContext, problem: Option<&Problem>) -> Markup {
        let refused = || self.error_in(problem?).map(|error| errors::field(&ctx.locale, error));
        let error = self.error.clone().or_else(refused);

        // Forms of one page may have fields of one name. Those then have ids of their own.
        let own_id = self.attributes.iter().find(|(name, _)| *name == "id");
        let stem = own_id.map_or(&self.name, |(_, id)| id);
        let about_id = format!("about-{}", stem.replace('/', "-"));
        let has_about = error.is_some() || !self.hints.is_empty();
        if has_about {
            self = self.attribute("aria-describedby", &about_id);
        }
        if error.is_some() {
            self = self.attribute("aria-invalid", "true");
        }

        let class = self.class.map_or_else(|| "field".to_owned(), |own| format!("field {own}"));
        html! {
            div class=(class) {
                @if matches!(self.control, Control::Checkbox) {
                    label.check { (self.control()) span { (self.label) } }
                } @else {
                    label {
                        span class=[(!self.has_visible_label).then_some("vh")] { (self.label) }
                        (self.control())
                    }
                }
                @if has_about {
                    div id=(about_id) {
                        @if let Some(error) = error { p.wrong.user-text { (error) } }
                        // The hints stay: where something is wrong, they are needed most.
                        @for hint in &self.hints { p.hint { (hint) } }
                    }
                }
            }
        }
    }

    fn error_in<'a>(&self, problem: &'a Problem) -> Option<&'a FieldError> {
        let is_own = |error: &&FieldError| {
            let mut rests =
                self.pointers.iter().filter_map(|pointer| error.pointer.strip_prefix(pointer));
            rests.any(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        problem.errors().iter().find(is_own)
    }

    /// Templates cannot name attributes at run time, so the control's tag is written here.
    fn control(&self) -> Markup {
        let mut attributes = format!(" name=\"{}\"", escaped(&self.name));
        if matches!(self.control, Control::Checkbox)
            || matches!(self.control, Control::Input(kind) if !["password", "file"].contains(&kind))
        {
            let _ = write!(attributes, " value=\"{}\"", escaped(&self.value));
        }
        for (name, value) in &self.attributes {
            let _ = if value.is_empty() {
                write!(attributes, " {name}")
            } else {
                write!(attributes, " {name}=\"{}\"", escaped(value))
            };
        }

        PreEscaped(match &self.control {
            Control::Input(kind) => format!("<input type=\"{kind}\"{attributes}>"),
            Control::Checkbox => format!("<input type=\"checkbox\"{attributes}>"),
            Control::Select(options) => format!("<select{attributes}>{}</select>", options.0),
            Control::TextArea => {
                // Browsers drop a line break that follows the tag.
                let lead = if self.value.starts_with(['\r', '\n']) { "\n" } else { "" };
                format!("<textarea{attributes}>{lead}{}</textarea>", escaped(&self.value))
            }
        })
    }
}

fn escaped(text: &str) -> String {
    html! { (text) }.0
}
