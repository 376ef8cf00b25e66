//! The doctor's part of the cluster page.
//!
//! It shows the fault tolerance, the backup's age, and the findings with their remedies.

use maud::{Html, html};
use mesto_booking::{Instant, values::TimeZoneName};
use mesto_service::shared::BackupReport;
use mesto_service::use_cases::{Diagnosis, Finding, Severity};

use crate::{
    admin::{blocks::moment, mail},
    shared::{context::PageContext, i18n},
};

/// Renders how many failures the cluster tolerates, and the age of the backup.
pub(super) fn summary(ctx: &PageContext, diagnosis: &Diagnosis) -> Html {
    let locale = &ctx.locale;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let age = match diagnosis.backup {
        None => locale.t("doctor-backup-off"),
        Some(BackupReport { base_time_ms: 0, .. }) => locale.t("doctor-backup-none"),
        Some(BackupReport { age_s: 0, .. }) => locale.t("doctor-backup-current"),
        Some(BackupReport { age_s, .. }) => {
            let age = match age_s {
                0..60 => format!("{age_s}\u{a0}{}", locale.t("doctor-seconds")),
                _ => locale.length(age_s.saturating_mul(1_000)),
            };
            locale.t_with("doctor-backup-behind", &[("age", age.into())])
        }
    };
    let base_time_ms = diagnosis.backup.map(|backup| backup.base_time_ms);

    html! {
        dl.strip.outlook {
            div {
                dt { (locale.t("doctor-tolerated")) }
                dd #tolerated { (diagnosis.failures_tolerated) }
            }
            div { dt { (locale.t("doctor-backup")) } dd #backup-age { (age) } }
            @if let Some(at) = base_time_ms.filter(|at| *at > 0) {
                div {
                    dt { (locale.t("doctor-backup-base")) }
                    dd { (moment(ctx, Instant::from_ms(at), &utc)) " UTC" }
                }
            }
        }
    }
}

/// The findings of one severity, as items of a list.
pub(super) fn items(ctx: &PageContext, diagnosis: &Diagnosis, severity: Severity) -> Html {
    let findings = diagnosis.findings.iter().filter(|finding| finding.severity == severity);
    html! { @for finding in findings { (item(ctx, finding)) } }
}

fn item(ctx: &PageContext, finding: &Finding) -> Html {
    let locale = &ctx.locale;
    let id = format!("finding-{}", finding.kind.replace('_', "-"));
    // A member with a later build may report a kind that this one cannot name.
    let title = i18n::translate_if_known(locale.language, &id);
    let is_problem = finding.severity == Severity::Problem;
    let link = match finding.kind.as_str() {
        "mail_not_sent" => Some("mail-set-up"),
        "mail_outage" => Some("mail-settings"),
        _ => None,
    };

    html! {
        li.verdict.bad[is_problem].advice[!is_problem] data-kind=(finding.kind) {
            strong { (title.unwrap_or_else(|| locale.t("finding-other"))) }
            @if let Some(node) = finding.node {
                " "
                span.tag { (locale.t_with("cluster-node", &[("node", node.to_string().into())])) }
            }
            p.detail lang="en" { (with_commands(&finding.detail)) }
            p {
                b { (locale.t("doctor-remedy")) }
                " "
                span lang="en" { (with_commands(finding.remedy)) }
            }
            @if let Some(link) = link { p { a href=(mail::PATH) { (locale.t(link)) } } }
        }
    }
}

/// Shows the text between backticks as code.
fn with_commands(text: &str) -> Html {
    html! {
        @for (number, part) in text.split('`').enumerate() {
            @if number % 2 == 1 { code { (part) } } @else { (part) }
        }
    }
}

#[cfg(test)]
mod tests {
    use mesto_service::use_cases::doctor::KINDS;

    use super::*;
    use crate::shared::locale::Language;

    #[test]
    fn every_kind_has_a_title() {
        for (kind, ..) in KINDS {
            let id = format!("finding-{}", kind.replace('_', "-"));
            assert!(i18n::translate_if_known(Language::default(), &id).is_some(), "{id}");
        }
    }

    #[test]
    fn commands_are_code_and_text_stays_text() {
        let shown = with_commands("<b> run `mesto rejoin <x>`.").into_string();
        assert_eq!(shown, "&lt;b&gt; run <code>mesto rejoin &lt;x&gt;</code>.");
    }
}
