//! The one form field: a label, a control, the error of a refused form, and a hint.
//!
//! ```text
//! Field::text("title", locale.t("title")).value(form.text("title")).show(ctx, problem)
//! ```
//!
//! A field's name is a JSON pointer without its first slash, which is how errors refer to it.

use std::fmt::{Display, Write};

use maud::{Html, ToHtml as _, html};
use mesto_api::problem::{Code, Problem};
use mesto_service::FieldError;
use mesto_service::shared::MAX_PASSWORD_CHARS;

use super::{
    context::PageContext,
    errors,
    field_errors::{MarkedField, wording},
    locale::Locale,
};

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
    /// The refusals of a whole form whose cause is in this field.
    codes: Vec<Code>,
    /// Whether the step below the field's pointer is the number of a line, from 0.
    has_lines: bool,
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
    Select(Html),
    Checkbox,
    /// A `fieldset` around these controls.
    Group(Html),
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
            .attribute("maxlength", MAX_PASSWORD_CHARS)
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
    pub(crate) fn select_of(name: &str, label: impl Into<String>, options: Html) -> Self {
        Self::new(Control::Select(options), name, label)
    }

    /// A checkbox that sends `yes`, unless it is given another value.
    pub(crate) fn checkbox(name: &str, label: impl Into<String>, is_ticked: bool) -> Self {
        Self::new(Control::Checkbox, name, label).value("yes").flag("checked", is_ticked)
    }

    /// A `fieldset` of checkboxes or fields. It shows the errors that those inside it have not.
    pub(crate) fn group(name: &str, legend: impl Into<String>, content: Html) -> Self {
        Self::new(Control::Group(content), name, legend)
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
            codes: Vec::new(),
            has_lines: false,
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

    /// Also shows a refusal with this code, such as that of a name that is taken.
    pub(crate) fn refused_as(mut self, code: Code) -> Self {
        self.codes.push(code);
        self
    }

    /// Has each error name its line, for a text with one item on each.
    pub(crate) fn errors_by_line(mut self) -> Self {
        self.has_lines = true;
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

    /// Renders the field, with its errors among those of `problem`.
    pub(crate) fn show(mut self, ctx: &PageContext, problem: Option<&Problem>) -> Html {
        let is_group = matches!(self.control, Control::Group(_));
        let mut own_errors = self.errors_in(problem);
        if is_group {
            own_errors.retain(|error| !ctx.field_errors.is_shown(error));
        }
        let texts = self.error_texts(&ctx.locale, problem, &own_errors);

        // Forms of one page may have fields of one name. Those then have ids of their own.
        let own_id = self.attributes.iter().find(|(name, _)| *name == "id");
        let own_id = own_id.map(|(_, id)| id.clone());
        let stem = own_id.as_ref().unwrap_or(&self.name).replace('/', "-");
        let about_id = format!("about-{stem}");
        let has_about = !texts.is_empty() || !self.hints.is_empty();
        if has_about {
            self = self.attribute("aria-describedby", &about_id);
        }

        if !texts.is_empty() {
            // The alert links to the control. A group cannot be invalid, but it can take the focus.
            let id = own_id.unwrap_or_else(|| format!("field-{stem}"));
            let (name, value) =
                if is_group { ("tabindex", "-1") } else { ("aria-invalid", "true") };
            self = self.attribute(name, value).attribute("id", &id);

            let pointers = own_errors.iter().map(|error| error.pointer.clone()).collect();
            ctx.field_errors.mark(MarkedField { id, label: self.label.clone(), pointers });
        }

        let class = self.class.map_or_else(|| "field".to_owned(), |own| format!("field {own}"));
        html! {
            div class=(class) {
                @match self.control {
                    Control::Group(_) => (self.control()),
                    Control::Checkbox => label.check { (self.control()) span { (self.label) } },
                    _ => label {
                        span class=[self.label_class()] { (self.label) }
                        (self.control())
                    },
                }
                @if has_about {
                    div id=(about_id) {
                        @for text in texts { p.wrong.user-text { (text) } }
                        // The hints stay: where something is wrong, they are needed most.
                        @for hint in &self.hints { p.hint { (hint) } }
                    }
                }
            }
        }
    }

    fn label_class(&self) -> Option<&'static str> {
        (!self.has_visible_label).then_some("vh")
    }

    fn errors_in<'a>(&self, problem: Option<&'a Problem>) -> Vec<&'a FieldError> {
        let is_own = |error: &&FieldError| {
            let mut rests =
                self.pointers.iter().filter_map(|pointer| error.pointer.strip_prefix(pointer));
            rests.any(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        problem.into_iter().flat_map(Problem::errors).filter(is_own).collect()
    }

    /// Words what is wrong with the field, each text once.
    fn error_texts(
        &self,
        locale: &Locale,
        problem: Option<&Problem>,
        own_errors: &[&FieldError],
    ) -> Vec<String> {
        if let Some(error) = &self.error {
            return vec![error.clone()];
        }
        if let Some(problem) = problem.filter(|problem| self.codes.contains(&problem.code())) {
            return vec![errors::explanation(locale, problem)];
        }

        let mut texts = Vec::new();
        for error in own_errors {
            let mut text = wording(locale, error);
            if let Some(line) = self.line_of(error) {
                text =
                    locale.t_with("field-in-line", &[("line", line.into()), ("what", text.into())]);
            }
            if !texts.contains(&text) {
                texts.push(text);
            }
        }
        texts
    }

    /// The number of the line that an error is about, from 1.
    fn line_of(&self, error: &FieldError) -> Option<u64> {
        if !self.has_lines {
            return None;
        }
        let steps = error.pointer.strip_prefix(&format!("/{}/", self.name))?;
        Some(steps.split('/').next()?.parse::<u64>().ok()? + 1)
    }

    /// Templates cannot name attributes at run time, so the control's tag is written here.
    fn control(&self) -> Html {
        let mut attributes = String::new();
        if !matches!(self.control, Control::Group(_)) {
            let _ = write!(attributes, " name=\"{}\"", escaped(&self.name));
        }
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

        Html::from_already_escaped(match &self.control {
            Control::Input(kind) => format!("<input type=\"{kind}\"{attributes}>"),
            Control::Checkbox => format!("<input type=\"checkbox\"{attributes}>"),
            Control::Select(options) => {
                format!("<select{attributes}>{}</select>", options.clone().into_string())
            }
            Control::Group(content) => {
                let inner = html! { legend class=[self.label_class()] { (self.label) } (content) };
                format!("<fieldset{attributes}>{}</fieldset>", inner.into_string())
            }
            Control::TextArea => {
                // Browsers drop a line break that follows the tag.
                let lead = if self.value.starts_with(['\r', '\n']) { "\n" } else { "" };
                format!("<textarea{attributes}>{lead}{}</textarea>", escaped(&self.value))
            }
        })
    }
}

fn escaped(text: &str) -> String {
    text.to_html().into_string()
}
