//! The forms of a space's page, as a browser sends them.

use super::browser::{Browser, Form, forms_in};
use crate::api::fixture::Response;

const TABS: [&str; 4] = ["hours", "rules", "questions", "details"];

/// The forms that a page sends to `path`, with the boxes that are ticked.
pub(crate) fn ticked_forms(page: &Response, path: &str) -> Vec<Form> {
    let as_sent = |html: &str| {
        let html = html.split("</form>").next()?;
        let mut form = forms_in(&format!("<form{html}"), path).pop()?;
        let ticked = html.split('<').filter(|tag| tag.contains(" checked"));
        let names = ticked.filter_map(|tag| tag.split_once(" name=\"")?.1.split('"').next());
        form.fields.extend(names.map(|name| (name.to_owned(), "yes".to_owned())));
        Some(form)
    };
    page.text.split("<form").skip(1).filter_map(as_sent).collect()
}

pub(crate) async fn all_forms(root: &mut Browser<'_>, path: &str) -> Vec<Form> {
    let mut forms = Vec::new();
    for tab in TABS {
        forms.extend(ticked_forms(&root.open(&format!("{path}?tab={tab}")).await, path));
    }
    forms
}

/// The first form of the space at `path` that sends this field, in whichever tab it is.
pub(crate) async fn form_with(root: &mut Browser<'_>, path: &str, field: &str) -> Form {
    let mut forms = all_forms(root, path).await.into_iter();
    let form = forms.find(|form| form.fields.iter().any(|(name, _)| name == field));
    form.unwrap_or_else(|| panic!("no form of {path} has {field}"))
}

/// The one form of all settings that earlier releases showed, with its closures left blank.
pub(crate) async fn earlier_form(root: &mut Browser<'_>, path: &str) -> Form {
    let mut whole = Form { action: path.to_owned(), fields: Vec::new() };
    let is_new = |name: &str| {
        name == "part" || ["hours/", "holiday/", "old/"].iter().any(|new| name.starts_with(new))
    };

    for (name, value) in all_forms(root, path).await.into_iter().flat_map(|form| form.fields) {
        if let Some(day) = name.strip_prefix("first/opening_hours/") {
            whole = whole.fill(&format!("opening_hours/{day}"), &value);
        }
        if !is_new(&name) {
            whole = whole.fill(&name, &value);
        }
    }

    // It had all five rows of questions, used or not.
    for name in (0..5).map(|row| format!("rules/questions/{row}/type")) {
        if whole.value(&name).is_empty() {
            whole = whole.fill(&name, "text");
        }
    }
    whole
}
