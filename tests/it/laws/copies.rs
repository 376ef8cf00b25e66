//! Law 12: the audit log names every account, booking and sale that has changed.
//!
//! So the nightly copy in docs/api/recipes.md, which reads only those again, stays complete.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{
    Checked, Law,
    world::{World, items, text},
};
use crate::api::club::succeeded;

/// The fields that follow from the time or from other records, which the recipe leaves out too.
const DERIVED: [(&str, &[&str]); 3] = [
    ("users", &[]),
    ("bookings", &["status", "amount", "paid_by", "user_email", "user_name", "desk_label"]),
    ("sales", &["amount", "unit_amount", "has_price"]),
];

/// The lists as they were at the last check, by id.
#[derive(Default)]
pub(super) struct Mirror {
    cursor: String,
    records: BTreeMap<String, Value>,
}

pub(super) async fn follow(world: &mut World) -> Checked {
    let changes = read_changes(world).await?;
    let records = read_lists(world).await?;
    let known = std::mem::replace(&mut world.copy.records, records);

    for id in known.keys().chain(world.copy.records.keys()) {
        let old = known.get(id);
        let new = world.copy.records.get(id);
        if old != new {
            let booking_of_sale = old.and_then(|old| old["booking"].as_str());
            let mut ids = std::iter::once(id.as_str()).chain(booking_of_sale);
            let is_named = ids.any(|id| changes.iter().any(|change| names(change, id)));
            let kind = format!("the audit log does not name a changed {}", &id[..3]);
            Law::Copies.require(is_named, kind, (old, new))?;
        }
    }
    Ok(())
}

/// Whether a record of the audit log gives a reason to read an id again.
fn names(change: &Value, id: &str) -> bool {
    let is_of_all_bookings = ["imported", "space_changed"].contains(&text(&change["kind"]));
    let named = [&change["account"], &change["what"]["booking"], &change["what"]["sale"]];
    named.iter().any(|named| *named == id) || (is_of_all_bookings && id.starts_with("bkg"))
}

async fn read_changes(world: &mut World) -> Checked<Vec<Value>> {
    let mut changes = Vec::new();
    loop {
        let path = format!("/admin/audit?order=oldest&limit=100&cursor={}", world.copy.cursor);
        let page = succeeded(world.get("operator", path).await?);
        changes.extend_from_slice(items(&page["items"]));
        text(&page["resume_cursor"]).clone_into(&mut world.copy.cursor);
        if page["next_cursor"].is_null() {
            return Ok(changes);
        }
    }
}

async fn read_lists(world: &World) -> Checked<BTreeMap<String, Value>> {
    let mut records = BTreeMap::new();
    for (list, derived) in DERIVED {
        let mut cursor = Some(String::new());
        while let Some(next) = cursor {
            let path = format!("/admin/{list}?limit=100&cursor={next}");
            let page = succeeded(world.get("operator", path).await?);
            cursor = page["next_cursor"].as_str().map(str::to_owned);

            for mut record in items(&page["items"]).iter().cloned() {
                let fields = record.as_object_mut().expect("an object");
                fields.retain(|name, _| !derived.contains(&name.as_str()));
                records.insert(text(&record["id"]).to_owned(), record);
            }
        }
    }
    Ok(records)
}
