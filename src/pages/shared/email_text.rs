//! A text that says that an email was or will be sent is shown only where that is true.

use fluent_bundle::FluentValue;

use super::{context::PageContext, i18n::has_message};

impl PageContext {
    /// Translates a message that speaks of an email. Without a mail server it is `{id}-no-mail`
    /// instead, or else the general one, which says that no link will arrive.
    ///
    /// Emails that are only written to a folder reach nobody, so they do not count as sent.
    pub(crate) fn email_text(&self, id: &str, with: &[(&str, FluentValue<'_>)]) -> String {
        if self.service().has_mail_server() {
            return self.locale.t_with(id, with);
        }

        let without_mail = format!("{id}-no-mail");
        if has_message(self.locale.language, &without_mail) {
            self.locale.t_with(&without_mail, with)
        } else {
            self.locale.t("email-not-sent")
        }
    }
}
