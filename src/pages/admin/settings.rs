//! What is set for the whole cluster: who may register, whether addresses are verified, the language of letters.

use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_api::{
    accounts::wire::settings::{
        LanguageBody, PolicyBody, RegistrationBody, SettingsBody, SettingsPatch,
    },
    problem::Problem,
};
use mesto_booking::settings::Settings;

use super::{
    Manager, Section, done,
    inputs::{Draft, Line, trouble},
    mendable, page,
};
use crate::{
    Shown, read,
    shared::{form::Form, layout::go, locale::Language, session::Guest},
    write,
};

/// Who may register, by the names in forms and messages.
const POLICIES: [(&str, PolicyBody); 3] = [
    ("open", PolicyBody::Open),
    ("invitation", PolicyBody::Invitation),
    ("domains", PolicyBody::Domains),
];

/// The page.
pub(crate) async fn show(manager: Manager, RawQuery(query): RawQuery) -> Shown {
    shown(&manager, query.as_deref(), None).await
}

async fn shown(manager: &Manager, query: Option<&str>, sent: Option<(&Form, &Problem)>) -> Shown {
    let Manager { guest, admin, .. } = manager;
    let service = guest.service();
    let read = read(|consistency| service.settings(admin, consistency)).await?;
    let reader = &guest.reader;
    let main = html! {
        (done(guest, query))
        div.page-head { h1 { (reader.say("admin-settings")) } }
        (settings_form(guest, &read.seen.value, sent))
    };
    let status = sent.map(|(_, problem)| problem.code().status());
    Ok(page(
        guest,
        Section::Settings,
        reader.say("admin-settings"),
        &main,
    )
    .seen(read.seen.index, read.stale)
    .status(status.unwrap_or_default())
    .show(guest))
}

fn settings_form(guest: &Guest, now: &Settings, sent: Option<(&Form, &Problem)>) -> Markup {
    let reader = &guest.reader;
    let problem = sent.map(|(_, problem)| problem);
    let (body, language) = (SettingsBody::show(now), Language::from(now.language));
    let draft = Draft::new(guest, sent);
    let policy = POLICIES
        .iter()
        .find(|(_, policy)| *policy == body.registration.policy);
    let policy = policy.map_or("", |(name, _)| name);
    let verify = draft.ticked("verify_email", "yes", body.verify_email);
    let policies = POLICIES.iter().map(|(name, _)| {
        let word = reader.say(&format!("registration-{name}"));
        ((*name).to_owned(), word)
    });
    let languages = Language::ALL
        .into_iter()
        .map(|language| (language.tag().to_owned(), language.name().to_owned()));
    let named = body.registration.domains.join("\n");
    let domains = Line {
        name: "registration/domains",
        label: reader.say("registration-which"),
        kind: "textarea",
        hint: draft
            .clash("registration/domains", &named, &named)
            .or_else(|| Some(reader.say("registration-which-hint"))),
        value: draft.value("registration/domains", &named),
        required: false,
    };
    html! {
        form.card.stack.settings method="post" action="/admin/settings" data-send {
            (guest.hidden())
            (draft.version("version", body.version))
            (trouble(guest, problem))
            (draft.choice("policy", &reader.say("registration"), policies, policy))
            (domains.show(guest, problem))
            (draft.shown("registration/domains", [named.as_str()]))
            p.fine { (reader.say("registration-invited")) " " a href="/admin/invites" { (reader.say("invites")) } }
            label.check { input type="checkbox" name="verify_email" value="yes" checked[verify]; span { (reader.say("settings-verify")) } }
            (draft.shown("verify_email", body.verify_email.then_some("yes")))
            (draft.choice("language", &reader.say("settings-language"), languages, language.tag()))
            button.main { (reader.say("save")) }
        }
    }
}

/// Changes what is set, under the version that was seen.
pub(crate) async fn change(manager: Manager, form: Form) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let changed = match patch_of(&form).parse(form.text("version").parse().ok()) {
        Ok(change) => {
            let keyed = form.write();
            let ask = || {
                let service = guest.service();
                service.change_settings(admin, &keyed, change.clone())
            };
            write(ask).await.0
        }
        Err(failure) => Err(failure),
    };
    match changed {
        Ok(_) => Ok(go("/admin/settings?done=saved", Vec::new())),
        Err(failure) => {
            let problem = mendable(failure, guest, &form)?;
            shown(&manager, None, Some((&form, &problem))).await
        }
    }
}

/// All of it, since the form shows all of it. Domains count with their policy only.
fn patch_of(form: &Form) -> SettingsPatch {
    let sent = form.text("policy");
    let policy = POLICIES.iter().find(|(name, _)| *name == sent);
    let registration = policy.map(|(_, policy)| {
        let domains = form.text("registration/domains");
        let domains = domains.split([',', ' ', '\n', '\r']).map(str::trim);
        let domains = domains.filter(|name| !name.is_empty() && *policy == PolicyBody::Domains);
        RegistrationBody {
            policy: *policy,
            domains: domains.map(str::to_owned).collect(),
        }
    });
    SettingsPatch {
        registration,
        verify_email: Some(form.optional("verify_email").is_some()),
        language: Language::parse(&form.text("language")).map(|language| match language {
            Language::English => LanguageBody::En,
            Language::Russian => LanguageBody::Ru,
        }),
    }
}
