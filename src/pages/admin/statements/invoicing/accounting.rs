//! The settings for the accounting program, and the numbers of invoices. They have no Undo.

use axum::response::Response;
use maud::{Html, html};
use mesto_api::statements::wire::price::{InvoicingPatch, ProgramBody};
use mesto_booking::model::{MAX_INVOICE_NUMBER, Program, Sequence};
use mesto_booking::values::{Change, Code, Name};
use mesto_service::Failure;
use mesto_service::use_cases::Prices;

use super::{PATH, Sent, Setting, finish};
use crate::PageResult;
use crate::admin::statements::way_back;
use crate::admin::{
    context::AdminContext,
    done,
    inputs::{edited, number, require_valid},
    rows,
};
use crate::shared::{calls::with_retries, context::PageContext, field::Field, form::Form};

const ACTION: &str = "/admin/invoicing/accounting";
const PROGRAM: &str = "invoicing-program";
const NUMBERS: &str = "invoicing-numbers";

/// The page, with the form of the program and its defaults open.
pub(in crate::admin::statements) fn program_path() -> String {
    rows::opened(PATH, PROGRAM)
}

pub(in crate::admin::statements) const fn program_name(program: Program) -> &'static str {
    match program {
        Program::Xero => "Xero",
        Program::QuickBooks => "QuickBooks",
        Program::InvoiceNinja => "Invoice Ninja",
    }
}

pub(super) fn program_fold(ctx: &PageContext, prices: &Prices, sent: Sent<'_>) -> Html {
    let sent = sent.filter(|(form, _)| form.has("program"));
    let setting = Setting { ctx, id: PROGRAM, action: ACTION, sent };
    let draft = setting.draft();
    let locale = &ctx.locale;

    let program = prices.list.accounting.program;
    let (account, tax) = prices.list.defaults.of(prices.current);
    let account = account.map(Code::as_str);
    let tax = tax.map(Name::as_str);
    let state = html! {
        @match program {
            Some(program) => (program_name(program)),
            None => (locale.t("program-none")),
        }
        @for default in account.into_iter().chain(tax) { " · " (default) }
    };

    let mut programs = vec![(String::new(), locale.t("program-none"))];
    programs.extend(Program::ALL.map(|it| (it.name().to_owned(), program_name(it).to_owned())));
    let account_field =
        Field::text("account", locale.t("default-account")).hint(locale.t("default-account-hint"));
    let tax_field = Field::text("tax", locale.t("default-tax")).hint(locale.t("default-tax-hint"));

    let fields = html! {
        (draft.choice("program", &locale.t(PROGRAM), programs, program.map_or("", |it| it.name())))
        div.columns {
            (draft.field(account_field, account.unwrap_or_default()))
            (draft.field(tax_field, tax.unwrap_or_default()))
        }
        p.hint { (locale.t("defaults-hint")) }
    };
    setting.show(state, &fields)
}

pub(super) fn numbers_fold(ctx: &PageContext, prices: &Prices, sent: Sent<'_>) -> Html {
    let sent = sent.filter(|(form, _)| form.has("next_number"));
    let setting = Setting { ctx, id: NUMBERS, action: ACTION, sent };
    let draft = setting.draft();
    let locale = &ctx.locale;

    let sequence = prices.list.accounting.sequence.as_ref();
    let state = match ctx.service().next_invoice_number(prices.current).map(String::from) {
        Some(number) => locale.t_with("numbers-next-is", &[("number", number.into())]),
        None => locale.t("numbers-none"),
    };

    let prefix =
        Field::text("number_prefix", locale.t("numbers-prefix")).attribute("placeholder", "F-");
    let next =
        Field::text("next_number", locale.t("numbers-next")).attribute("inputmode", "numeric");
    let saved_next = sequence.map_or_default(|sequence| sequence.next.to_string());

    let fields = html! {
        div.side-by-side {
            (draft.field(prefix, sequence.map_or("", Sequence::prefix)))
            (draft.field(next, &saved_next))
        }
        p.hint { (locale.t("numbers-hint")) }
    };
    setting.show(html! { (state) }, &fields)
}

pub(crate) async fn change(admin_ctx: AdminContext, form: Form) -> PageResult {
    finish(&admin_ctx, &form, save(&admin_ctx, &form).await).await
}

async fn save(admin_ctx: &AdminContext, form: &Form) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let patch = patch_of(form)?;

    if patch != InvoicingPatch::default() {
        let request = patch.parse()?;
        with_retries(|| ctx.service().save_invoicing(admin, form.write(), &request)).await?;
    }
    Ok(way_back::or_at(done(ctx, "saved"), ctx, PATH))
}

/// Only what was edited, because a closing may have used up the next number in the meantime.
fn patch_of(form: &Form) -> Result<InvoicingPatch, Failure> {
    let mut wrong = Vec::new();
    let next = number(form, "next_number", 1..=MAX_INVOICE_NUMBER, &mut wrong);
    require_valid(wrong)?;

    // A new prefix would begin with 1, and not with the number that the form shows.
    let number_prefix = edited(form, "number_prefix");
    let next_number = match edited(form, "next_number") {
        Change::Keep if number_prefix.is_keep() => Change::Keep,
        Change::Keep => Change::set_or_keep(next),
        _ => Change::to(next),
    };

    let program = edited(form, "program").and_then(|name| Program::from_name(&name));
    Ok(InvoicingPatch {
        program: program.map(ProgramBody::from),
        account: edited(form, "account"),
        tax: edited(form, "tax"),
        number_prefix,
        next_number: next_number.map(i64::from),
        ..InvoicingPatch::default()
    })
}
