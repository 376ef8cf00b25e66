//! A browser without scripts, over the node in one process: it keeps cookies and fills in forms.

use std::collections::BTreeMap;

use axum::http::{HeaderMap, StatusCode};

use crate::api::fixture::{Call, Fixture, PASSWORD, Response, get, post};

pub(crate) const HOST: &str = "desks.example";

/// One browser.
pub(crate) struct Browser<'a> {
    pub(crate) app: &'a Fixture,
    pub(crate) cookies: BTreeMap<String, String>,
    pub(crate) language: &'static str,
}

/// A form with the values that its page shows.
#[derive(Debug, Clone)]
pub(crate) struct Form {
    pub(crate) action: String,
    pub(crate) fields: Vec<(String, String)>,
}

impl<'a> Browser<'a> {
    pub(crate) fn new(app: &'a Fixture) -> Self {
        Self { app, cookies: BTreeMap::new(), language: "en-GB,en" }
    }

    /// A browser in which somebody new is signed in.
    pub(crate) async fn signed_in(app: &'a Fixture, email: &str) -> Self {
        app.register(email).await;
        Self::signed_in_as(app, email).await
    }

    /// A browser in which somebody who has an account is signed in.
    pub(crate) async fn signed_in_as(app: &'a Fixture, email: &str) -> Self {
        let mut browser = Self::new(app);
        let page = browser.open("/sign-in").await;
        let form = page.form("/sign-in");
        let form = form.fill("email", email).fill("password", PASSWORD);
        let response = browser.submit(&form).await;
        assert_eq!(response.status, StatusCode::SEE_OTHER, "{}", response.text);
        browser
    }

    pub(crate) fn with_headers(&self, call: Call) -> Call {
        let cookies: Vec<String> =
            self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        call.header("host", HOST)
            .header("accept", "text/html,application/xhtml+xml")
            .header("accept-language", self.language)
            .header("cookie", &cookies.join("; "))
    }

    pub(crate) async fn send(&mut self, call: Call) -> Response {
        let response = self.app.send(self.with_headers(call)).await;
        self.keep(&response.headers);
        response
    }

    pub(crate) async fn open(&mut self, path: &str) -> Response {
        self.send(get(path)).await
    }

    pub(crate) async fn submit(&mut self, form: &Form) -> Response {
        let call = post(&form.action)
            .header("origin", &format!("http://{HOST}"))
            .header("content-type", "application/x-www-form-urlencoded")
            .bare_body(form.body().as_bytes());
        self.send(call).await
    }

    /// Opens where an answer points.
    pub(crate) async fn follow(&mut self, response: &Response) -> Response {
        assert_eq!(response.status, StatusCode::SEE_OTHER, "{}", response.text);
        let to = response.header("location").to_owned();
        self.open(&to).await
    }

    fn keep(&mut self, headers: &HeaderMap) {
        for line in headers.get_all("set-cookie") {
            let line = line.to_str().expect("a cookie is text");
            let (pair, rest) = line.split_once(';').expect("a cookie has attributes");
            let (name, value) = pair.split_once('=').expect("a cookie has a value");
            if rest.contains("Max-Age=0") {
                self.cookies.remove(name);
            } else {
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
        }
    }
}

impl Form {
    pub(crate) fn fill(mut self, name: &str, value: &str) -> Self {
        self.fields.retain(|(own, _)| own != name);
        self.fields.push((name.to_owned(), value.to_owned()));
        self
    }

    pub(crate) fn value(&self, name: &str) -> &str {
        let mut own = self.fields.iter().filter(|(own, _)| own == name);
        own.next().map_or("", |(_, value)| value)
    }

    pub(crate) fn body(&self) -> String {
        let mut body = form_urlencoded::Serializer::new(String::new());
        for (name, value) in &self.fields {
            body.append_pair(name, value);
        }
        body.finish()
    }
}

impl Response {
    /// The forms of a page that go to this address.
    pub(crate) fn forms(&self, action: &str) -> Vec<Form> {
        forms_in(&self.text, action)
    }

    #[track_caller]
    pub(crate) fn form(&self, action: &str) -> Form {
        let mut forms = self.forms(action);
        assert!(!forms.is_empty(), "no form goes to {action}: {}", self.text);
        forms.remove(0)
    }

    /// The form to `action` that has this field.
    pub(crate) fn form_with(&self, action: &str, field: &str) -> Form {
        let mut forms = self.forms(action).into_iter();
        let form = forms.find(|form| form.fields.iter().any(|(name, _)| name == field));
        form.unwrap_or_else(|| panic!("no form to {action} has {field}: {}", self.text))
    }

    /// The values of the buttons by which a refused sheet offers other desks.
    pub(crate) fn alternatives(&self) -> Vec<&str> {
        let buttons = self.text.split("name=\"apply\" value=\"").skip(1);
        let values = buttons.filter_map(|rest| rest.split('"').next());
        values.filter(|value| value.starts_with("desk:")).collect()
    }

    /// The links of a page that begin like this.
    pub(crate) fn links(&self, start: &str) -> Vec<String> {
        let links = self.text.split("href=\"").skip(1);
        let links = links.filter_map(|rest| rest.split('"').next());
        let ours = links.filter(|link| link.starts_with(start));
        ours.map(|link| link.replace("&amp;", "&")).collect()
    }
}

/// The forms in this HTML that go to this address.
pub(crate) fn forms_in(html: &str, action: &str) -> Vec<Form> {
    let start = format!("action=\"{action}\"");
    let forms = html.split("<form").skip(1);
    let ours = forms.filter(|form| form.split('>').next().is_some_and(|tag| tag.contains(&start)));
    ours.map(|form| {
        let form = form.split("</form>").next().unwrap_or("");
        // A template comes last in its form, and its fields are not sent.
        let form = form.split("<template").next().unwrap_or("");
        let inputs = form.split("<input").skip(1).filter_map(field);
        Form {
            action: action.to_owned(),
            fields: inputs.chain(form.split("<select").skip(1).filter_map(selected)).collect(),
        }
    })
    .collect()
}

/// The name of a `select` and the value of its option that is marked as selected.
fn selected(select: &str) -> Option<(String, String)> {
    let (name, _) = field(select)?;
    let options = select.split("</select>").next()?.split("<option value=\"");
    let mut options = options.filter_map(|option| option.split_once('"'));
    let (value, _) = options.find(|(_, rest)| rest.starts_with(" selected"))?;
    Some((name, value.replace("&amp;", "&")))
}

fn field(tag: &str) -> Option<(String, String)> {
    let tag = tag.split('>').next()?;
    let attribute = |name: &str| {
        let rest = tag.split_once(&format!(" {name}=\""))?.1;
        Some(rest.split('"').next()?.replace("&amp;", "&"))
    };
    if attribute("type").as_deref() == Some("checkbox") {
        return None;
    }
    Some((attribute("name")?, attribute("value").unwrap_or_default()))
}
