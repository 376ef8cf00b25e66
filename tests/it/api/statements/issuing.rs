//! Invoices that are issued before their month is closed, and what the closing leaves to issue.
//!
//! The plans and prices are those of [`Club::with_price_list`].

use serde_json::{Value, json};

use super::cells;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, Response, get, post};

impl Club {
    pub(crate) async fn try_issue(&self, payer: &Value, mut body: Value) -> Response {
        body["payer"] = payer.clone();
        self.admin_post("invoices", &body).await
    }

    /// Issues a member's invoice, and returns it.
    pub(crate) async fn issue(&self, name: &str) -> Value {
        let response = self.try_issue(&self.id_of(name).await, json!({})).await;
        assert_eq!(response.status, 201, "{response:?}");
        response.body
    }

    /// The invoices of a month such as `2026-03`.
    pub(crate) async fn listed(&self, month: &str) -> Vec<Value> {
        let list = self.read(&format!("invoices?month={month}")).await;
        list["items"].as_array().expect("items").clone()
    }

    /// A month's invoices as `number total`, with `draft` in place of the number of one that is not
    /// issued.
    pub(crate) async fn numbered(&self, month: &str) -> Vec<String> {
        let show = |invoice: &Value| {
            let number = if invoice["issued"] == true { text(invoice, "number") } else { "draft" };
            format!("{number} {}", text(invoice, "total"))
        };
        self.listed(&format!("2026-{month}")).await.iter().map(show).collect()
    }

    /// Anna is a Resident from 17 March, which costs 150 in that month. Numbers begin with `F-`.
    async fn with_newcomer() -> Self {
        let club = Self::with_price_list(&["anna", "boris"]).await;
        club.change("invoicing", json!({"number_prefix": "F-", "next_number": 1})).await;
        club.go_to("03-17", 9).await;
        club.set("anna", json!({"plan": "Resident", "plan_from": "2026-03-17"})).await;
        club
    }
}

pub(crate) fn text<'a>(value: &'a Value, field: &str) -> &'a str {
    value[field].as_str().unwrap_or_default()
}

/// An invoice's lines as `code from until amount`.
pub(crate) fn lines(invoice: &Value) -> Vec<String> {
    let show =
        |line: &Value| ["code", "from", "until", "amount"].map(|field| text(line, field)).join(" ");
    let lines = invoice["lines"].as_array().expect("lines").iter();
    lines.map(|line| show(line).replace("2026-", "")).collect()
}

#[tokio::test]
async fn a_newcomer_gets_an_invoice_today_and_the_closing_issues_the_rest() {
    let club = Club::with_newcomer().await;

    let first = club.issue("anna").await;
    assert_eq!(lines(&first), ["Resident 03-17 03-31 150.00"]);
    assert_eq!([text(&first, "date"), text(&first, "due_date")], ["2026-03-17", "2026-03-31"]);
    assert_eq!(club.numbered("03").await, ["F-0001 150.00"]);

    club.book("anna", &club.room, "03-18", (9, 19)).await;
    assert_eq!(club.numbered("03").await, ["F-0001 150.00", "draft 40.00"]);

    club.close_after(3).await;
    assert_eq!(club.numbered("03").await, ["F-0001 150.00", "F-0002 40.00"]);
    let file = club.file("invoices?month=2026-03").await;
    let rows = cells(&file, &["InvoiceNumber", "InvoiceDate", "Quantity", "UnitAmount"]);
    assert_eq!(rows, ["F-0001 2026-03-17 1 150.00", "F-0002 2026-03-31 2 20.00"]);

    let mut again = club.read(&format!("invoices/{}", text(&first, "id"))).await;
    assert_eq!(again["closed"], true);
    again["closed"] = false.into();
    assert_eq!(again, first);
}

#[tokio::test]
async fn nothing_is_issued_twice() {
    let club = Club::with_newcomer().await;
    let anna = club.id_of("anna").await;
    let keyed = || {
        let call = post("/api/v1/admin/invoices").token(OPERATOR).header("idempotency-key", "k1");
        club.app.send(call.json(&json!({"payer": anna})))
    };

    let first = succeeded(keyed().await);
    assert_eq!(succeeded(keyed().await), first);
    club.try_issue(&anna, json!({})).await.is_problem(409, "nothing_to_invoice");

    club.close_after(3).await;
    assert_eq!(club.numbered("03").await, ["F-0001 150.00"]);
}

#[tokio::test]
async fn a_leaver_is_credited_at_the_price_that_was_invoiced() {
    let club = Club::with_newcomer().await;
    club.change("invoicing", json!({"fees_in_advance": true})).await;
    let first = club.issue("anna").await;
    assert_eq!(lines(&first), ["Resident 03-17 03-31 150.00", "Resident 04-01 04-30 310.00"]);

    succeeded(club.try_price("Resident", json!({"amount": "341", "from": "2026-04"})).await);
    assert_eq!(club.numbered("03").await, ["F-0001 460.00"]);

    succeeded(club.end("anna", "04-10", true).await);
    assert_eq!(lines(&club.issue("anna").await), ["Resident 04-11 04-30 -206.67"]);
    club.close_after(3).await;
    assert_eq!(club.numbered("03").await, ["F-0001 460.00", "F-0002 -206.67"]);
    assert_eq!(club.numbered("04").await, [""; 0]);
}

#[tokio::test]
async fn a_corrected_price_reaches_the_next_invoice() {
    let club = Club::with_newcomer().await;
    club.issue("anna").await;

    succeeded(club.try_price("Resident", json!({"amount": "279", "from": "2026-03"})).await);
    assert_eq!(club.numbered("03").await, ["F-0001 150.00", "draft -15.00"]);
}

#[tokio::test]
async fn an_invoice_has_the_open_months_before_it_and_is_listed_once() {
    let club = Club::with_newcomer().await;
    club.go_to("04-03", 9).await;

    let invoice = club.issue("anna").await;
    assert_eq!(lines(&invoice), ["Resident 03-17 03-31 150.00", "Resident 04-01 04-30 310.00"]);
    succeeded(club.close("03").await);

    assert_eq!(club.numbered("03").await, [""; 0]);
    assert_eq!(club.numbered("04").await, ["F-0001 460.00"]);
}

#[tokio::test]
async fn a_customer_is_invoiced_for_next_month_and_credited_for_a_cancellation() {
    let club = Club::with_newcomer().await;
    let booking = club.walk_in("gil", "04-07", (9, 12)).await;
    let gil = club.booking("desk", &booking).await["customer"].take();

    club.try_issue(&gil, json!({})).await.is_problem(409, "nothing_to_invoice");
    let invoice = succeeded(club.try_issue(&gil, json!({"until": "2026-04"})).await);
    assert_eq!(lines(&invoice), ["ROOM 04-01 04-30 60.00"]);
    assert_eq!(club.numbered("04").await, ["draft 310.00"]);

    club.cancel("desk", &booking).await;
    assert_eq!(club.numbered("04").await, ["draft 310.00", "draft -60.00"]);
}

#[tokio::test]
async fn a_company_gets_the_fees_of_its_people_and_of_those_who_have_left_it() {
    let club = Club::with_newcomer().await;
    let acme = club.read("teams/Acme").await["id"].take();
    club.set("anna", json!({"team": "Acme"})).await;
    let invoice = succeeded(club.try_issue(&acme, json!({})).await);
    assert_eq!(lines(&invoice), ["Resident 03-17 03-31 150.00"]);

    succeeded(club.undo_dates("anna").await);
    let credit = succeeded(club.try_issue(&acme, json!({})).await);
    assert_eq!(lines(&credit), ["Resident 03-17 03-31 -150.00"]);
    assert_eq!(lines(&club.issue("anna").await), ["Resident 03-17 03-31 150.00"]);
}

#[tokio::test]
async fn a_company_with_more_lines_than_one_command_holds_gets_one_invoice() {
    let club = Club::with_newcomer().await;
    let row =
        |number| format!("person{number}@example.com,{number:060},Resident,Acme,2026-03-01\n");
    let rows: String = (0..700).map(row).collect();
    club.import_members(&format!("email,name,plan,team,plan_from\n{rows}")).await;

    let acme = club.read("teams/Acme").await["id"].take();
    let invoice = succeeded(club.try_issue(&acme, json!({})).await);
    assert_eq!((lines(&invoice).len(), text(&invoice, "total")), (700, "217000.00"));
}

#[tokio::test]
async fn an_invoice_waits_for_its_missing_price_and_takes_no_number_until_then() {
    let club = Club::with_newcomer().await;
    succeeded(club.admin_post("plans", &json!({"name": "New", "code": "NEW"})).await);
    club.set("boris", json!({"plan": "New", "plan_from": "2026-03-01"})).await;
    club.close_after(3).await;
    assert_eq!(club.numbered("03").await, ["F-0001 150.00", "draft 0.00"]);

    succeeded(club.try_price("NEW", json!({"amount": "50", "from": "2026-03"})).await);
    assert_eq!(club.numbered("03").await, ["F-0001 150.00", "F-0002 50.00"]);
}

#[tokio::test]
async fn impossible_invoices_are_refused() {
    let club = Club::with_newcomer().await;
    let anna = club.id_of("anna").await;
    club.close_after(3).await;

    club.try_issue(&anna, json!({"date": "2026-03-31"})).await.is_problem(409, "month_closed");
    for (payer, body, pointer) in [
        (&anna, json!({"date": "2027-04-02"}), "/date"),
        (&anna, json!({"date": "soon"}), "/date"),
        (&anna, json!({"until": "2036-04"}), "/until"),
        (&json!("nobody"), json!({}), "/payer"),
    ] {
        let refused = club.try_issue(payer, body).await;
        refused.is_problem(422, "invalid_fields");
        assert_eq!(refused.body["errors"][0]["pointer"], pointer);
    }
    club.try_issue(&json!("usr_0000zzzzzz000"), json!({})).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_month_with_an_issued_invoice_keeps_its_currency_and_is_not_invoiced_elsewhere() {
    let club = Club::with_newcomer().await;
    club.issue("anna").await;

    for change in [json!({"currency": "USD"}), json!({"first_month": "2026-04"})] {
        club.admin_patch("invoicing", &change).await.is_problem(409, "already_invoiced");
    }
}

#[tokio::test]
async fn numbers_with_the_year_begin_with_one_each_year() {
    let club = Club::with_newcomer().await;
    club.change("invoicing", json!({"number_prefix": "{year}-", "next_number": 212})).await;
    club.go_to("12-02", 9).await;
    succeeded(club.close("11").await);
    club.app.clock.advance_ms(31 * 24 * 3_600_000);

    let january = succeeded(club.try_issue(&club.id_of("anna").await, json!({})).await);
    club.set("boris", json!({"plan": "Lite", "plan_from": "2026-12-01"})).await;
    succeeded(club.close("12").await);

    assert_eq!(january["number"], "2027-0001");
    assert_eq!(club.numbered("12").await, ["2026-0221 31.00"]);
}

#[tokio::test]
async fn a_prefix_with_the_new_year_is_refused_while_december_is_open() {
    let club = Club::with_newcomer().await;
    club.go_to("12-31", 9).await;
    club.app.clock.advance_ms(2 * 24 * 3_600_000);

    let refused = club.admin_patch("invoicing", &json!({"number_prefix": "2027-"})).await;
    refused.is_problem(422, "invalid_fields");
    succeeded(club.close("12").await);
    club.change("invoicing", json!({"number_prefix": "2027-"})).await;
}

#[tokio::test]
async fn two_prefixes_never_give_the_same_number() {
    let club = Club::with_newcomer().await;
    club.change("invoicing", json!({"number_prefix": null, "next_number": 20_260_001})).await;
    club.close_after(3).await;
    club.change("invoicing", json!({"number_prefix": "2026"})).await;
    club.close_after(4).await;

    assert_eq!(club.numbered("03").await, ["20260001 150.00"]);
    assert_eq!(club.numbered("04").await, ["20260002 310.00"]);
}

#[tokio::test]
async fn a_file_that_would_lack_an_invoice_is_refused_with_its_name() {
    let club = Club::with_newcomer().await;
    let credit = json!({"user": email("boris"), "unit_amount": "-25", "description": "Noise"});
    club.sell(credit).await;
    club.close_after(3).await;

    let path = "/api/v1/admin/exports/invoices?month=2026-03&program=quickbooks";
    let refused = club.app.send(get(path).token(OPERATOR)).await;
    refused.is_problem(422, "invalid_fields");
    assert!(text(&refused.body["errors"][0], "detail").contains("boris"), "{refused:?}");

    let rest = club.file("invoices?month=2026-03&program=quickbooks&incomplete=true").await;
    assert_eq!(cells(&rest, &["*InvoiceNo"]), ["F-0001"]);
}

#[tokio::test]
async fn one_invoice_has_a_file_of_its_own_and_the_month_one_without_it() {
    let club = Club::with_newcomer().await;
    let first = club.issue("anna").await;
    club.set("boris", json!({"plan": "Lite", "plan_from": "2026-03-01"})).await;

    let own = club.file(&format!("invoices?program=xero&invoice={}", text(&first, "id"))).await;
    assert_eq!(cells(&own, &["*InvoiceNumber"]), ["F-0001"]);

    club.close_after(3).await;
    let rest = club.file("invoices?month=2026-03&program=xero&early=false").await;
    assert_eq!(cells(&rest, &["*InvoiceNumber"]), ["F-0002"]);
}

#[tokio::test]
async fn a_deposit_returns_to_whoever_paid_it() {
    let club = Club::with_newcomer().await;
    club.price("DEPOSIT", "200").await;
    club.sell(json!({"user": email("boris"), "code": "DEPOSIT"})).await;
    club.close_after(3).await;
    club.set("boris", json!({"team": "Acme"})).await;

    let back = json!({
        "user": email("boris"), "code": "DEPOSIT", "unit_amount": "-200", "description": "Deposit",
    });
    club.sell(back).await;
    assert_eq!(club.totals("2026-04").await.get("boris"), Some(&-20_000));
}

#[tokio::test]
async fn a_sale_in_a_closed_month_brings_no_invoiced_fee_back() {
    let club = Club::with_price_list(&[]).await;
    club.change("invoicing", json!({"fees_in_advance": true})).await;
    club.go_to("04-01", 9).await;
    club.app.register(&email("nina")).await;
    club.set("nina", json!({"plan": "Resident", "plan_from": "2026-04-01"})).await;
    assert_eq!(club.issue("nina").await["total"], "620.00");
    succeeded(club.close("03").await);

    let trial = json!({"user": email("nina"), "unit_amount": "9", "description": "Trial", "date": "2026-03-30"});
    club.sell(trial).await;
    assert_eq!(club.issue("nina").await["total"], "9.00");
}

#[tokio::test]
async fn a_line_for_a_room_names_its_dates_and_keeps_them() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    for date in ["03-10", "03-12"] {
        club.book("anna", &club.room, date, (9, 10)).await;
    }
    for date in ["03-03", "03-04", "03-05", "03-09"] {
        club.book("boris", &club.room, date, (9, 10)).await;
    }
    club.go_to("03-16", 8).await;
    let issued = club.issue("anna").await;

    club.book("anna", &club.room, "03-17", (9, 10)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let all = club.listed("2026-03").await;
    let texts: Vec<_> =
        all.iter().map(|invoice| text(&invoice["lines"][0], "description")).collect();
    assert!(all.iter().any(|invoice| invoice["lines"] == issued["lines"]));
    assert_eq!(texts, ["ROOM · 2026-03-10, 2026-03-12", "ROOM", "ROOM · 2026-03-03 – 2026-03-09"]);
}
