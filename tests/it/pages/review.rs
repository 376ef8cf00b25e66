//! Confirming a review, and undoing its change.

use super::browser::{Browser, Form, forms_in};
use crate::api::fixture::Response;

impl Response {
    pub(crate) fn is_review(&self) -> bool {
        self.text.contains("name=\"review\"")
    }

    /// The form of a review that has this field.
    #[track_caller]
    pub(crate) fn review_form(&self, field: &str) -> Form {
        assert!(self.is_review(), "this is no review: {}", self.text);
        let name = format!("name=\"{field}\"");
        let form = self.text.split("<form").filter(|form| form.contains(&name)).last();
        let form = form.expect("a form with this field");
        let action = form.split("action=\"").nth(1).and_then(|rest| rest.split('"').next());
        forms_in(&format!("<form{form}"), action.expect("an action")).remove(0)
    }

    /// The text of a page's main part, with single spaces between its elements.
    pub(crate) fn words(&self) -> String {
        let main = self.text.split_once("<main").map_or("", |(_, main)| main);
        let texts = main.split('<').filter_map(|part| Some(part.split_once('>')?.1));
        texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
    }
}

impl Browser<'_> {
    pub(crate) async fn confirm(&mut self, review: &Response) -> Response {
        self.submit(&review.review_form("review")).await
    }

    /// Sends a form, and confirms its review if it has one.
    pub(crate) async fn save(&mut self, form: &Form) -> Response {
        let response = self.submit(form).await;
        if response.is_review() { self.confirm(&response).await } else { response }
    }
}

/// The Undo of the message that follows a form.
pub(crate) async fn undo_of(browser: &mut Browser<'_>, sent: &Response) -> Form {
    let page = browser.follow(sent).await.text;
    let (_, toast) = page.split_once("class=\"banner done toast").expect("a message");
    let toast = toast.split("class=\"close\"").next().expect("a start");
    let action = toast.split("action=\"").nth(1).and_then(|it| it.split('"').next());
    forms_in(toast, action.expect("an Undo")).remove(0)
}
