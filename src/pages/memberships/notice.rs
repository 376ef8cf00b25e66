//! The form with which a member gives notice.

use maud::{Html, html};
use mesto_api::memberships::wire::leaving::NoticeRequest;
use mesto_booking::values::LocalDate;

use crate::PageResult;
use crate::shared::{
    calls::with_retries, context::PageContext, errors, field::Field, flash::Flash, form::Form,
};

/// `earliest` is the first day that can be the last.
pub(super) fn form(ctx: &PageContext, earliest: LocalDate) -> Html {
    let locale = &ctx.locale;
    let hint = locale.t_with("notice-earliest", &[("date", locale.full_date(earliest).into())]);
    let last_day = Field::input("date", "last_day", locale.t("last-day"))
        .value(earliest.to_string())
        .attribute("min", earliest)
        .required(true)
        .hint(hint);

    html! {
        details #notice {
            summary { (locale.t("notice")) }
            form.stack method="post" action="/membership/end" data-send {
                (ctx.hidden_fields())
                (last_day.show(ctx, None))
                p.fine { (locale.t("notice-why")) }
                button { (locale.t("notice-give")) }
            }
        }
    }
}

pub(crate) async fn submit(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let locale = &ctx.locale;

    let given = async {
        let until = NoticeRequest { until: form.text("last_day") }.parse()?;
        with_retries(|| ctx.service().give_notice(&caller, form.write(), until)).await?;
        Ok(until)
    };
    let flash = match given.await {
        Ok(until) => {
            Flash::new(locale.t_with("notice-given", &[("date", locale.full_date(until).into())]))
        }
        Err(failure) => Flash::refusal(errors::title(locale, &form.problem(&ctx, failure)?)),
    };
    Ok(flash.at(&ctx, super::PATH, ""))
}
