//! Tests of what the systems around a space need: a CRM, a warehouse, accounting and a website.

mod changes;
mod export_filters;
mod invoices;
mod members;
mod read_only_token;
mod sales;
mod websites;

use serde_json::Value;

/// One field of each item of a list, as text.
fn each(page: &Value, field: &str) -> Vec<String> {
    let items = page["items"].as_array().expect("a list").iter();
    items.map(|item| item[field].as_str().unwrap_or("null").to_owned()).collect()
}
