//! The JSON with which `assets/plan.js` keeps the plan and the list live.

use mesto_booking::model::Desk;
use mesto_service::use_cases::Cell;
use serde_json::{Map, Value, json};

use super::{DayView, ViewMode, choice::clock, search::Search, table};
use crate::shared::links;

pub(super) fn of(search: &Search<'_>) -> Value {
    let view = search.view();
    let entry = |(one, cells): (&Desk, _)| (one.id.to_string(), desk(search, &view, one, cells));
    let desks: Map<_, _> = view.desks().map(entry).collect();

    let mut update = json!({
        "index": search.read.indexed.index,
        "stale": search.read.stale,
        "date": view.day.date.to_string(),
        "time": time(search),
        "when": search.span(),
        "dated": search.chosen.map(|chosen| chosen.dated(&search.ctx.locale, view.day)),
        "summary": view.summary(),
        "note": search.note().into_string(),
        "has_obstacle": search.obstacle().is_some(),
    });
    update["desks"] = desks.into();
    update
}

/// The time that is shown, as the filter names it and as the booking sheet does.
pub(super) fn time(search: &Search<'_>) -> Value {
    let Some(chosen) = search.chosen else {
        return Value::Null;
    };

    let params = chosen.params(search.day());
    json!({
        "from": params.from.map(clock),
        "to": params.to.map(clock),
        "end_day": params.end_day.to_string(),
        "starts_at": links::instant(chosen.from),
        "ends_at": links::instant(chosen.to),
    })
}

fn desk(search: &Search<'_>, view: &DayView<'_>, desk: &Desk, cells: &[Cell]) -> Value {
    let state = view.state(desk, cells);
    let mut entry = json!({
        "state": state.name(),
        "said": view.describe(desk, cells),
        "times": view.free_times(cells),
    });

    if search.params.shape == ViewMode::Table {
        let action = table::action(search, desk, state);
        entry["word"] = view.state_label(state).into();
        entry["why"] = table::remark(search, desk, cells).into();
        entry["action"] = json!(action.map(|action| {
            json!({"link": action.link, "class": action.class, "word": action.word})
        }));
        return entry;
    }

    let offer = search.offers.at(desk);
    let details = [
        ("cells", Some(view.cell_codes(desk, cells))),
        ("person", view.name_on_plan(desk)),
        ("link", offer.map(|offer| view.sheet_link(desk, offer.time))),
        ("when", offer.map(|offer| offer.when.clone())),
        ("uses", offer.and_then(|offer| offer.uses.clone())),
        ("price", offer.and_then(|offer| offer.price.clone())),
        ("amount", offer.and_then(|offer| offer.max_amount.clone())),
        ("refusal", search.offers.refusal_at(desk).map(str::to_owned)),
    ];
    for (name, value) in details {
        if let Some(value) = value {
            entry[name] = value.into();
        }
    }
    entry
}
