//! The statement of a month as a file: one line for each thing to invoice.

use mesto_booking::{
    memberships::{
        allowance::{Kinds, Unit},
        charges::Source,
    },
    spaces::desk_kind::DeskKind,
};

use super::sheet::{
    Cell::{Hundredths, Text},
    Sheet,
};
use crate::{
    Failure,
    memberships::statement::{Line, MemberStatement, Statement},
};

/// A line without its month and its payer. Quantities are minutes for hours.
struct Item {
    name: &'static str,
    kinds: Kinds,
    /// `None` is a month.
    unit: Option<Unit>,
    /// The included quantity, the used one and the overage.
    quantities: [Option<u64>; 3],
}

impl Item {
    fn of(name: &'static str, line: &Line) -> Self {
        let included = line.allowance.and_then(|it| it.quantity());
        Self {
            name,
            kinds: line.key.kinds,
            unit: Some(line.key.unit),
            quantities: [included, Some(line.used), Some(line.overage)].map(|it| it.map(u64::from)),
        }
    }

    fn hours(name: &'static str, kind: DeskKind, minutes: u64) -> Option<Self> {
        (minutes > 0)
            .then(|| Self::used(name, Kinds::from_iter([kind]), Some(Unit::Hours), minutes))
    }

    fn used(name: &'static str, kinds: Kinds, unit: Option<Unit>, used: u64) -> Self {
        Self {
            name,
            kinds,
            unit,
            quantities: [None, Some(used), None],
        }
    }
}

pub(super) fn write(sheet: &mut Sheet, statement: &Statement) -> Result<(), Failure> {
    sheet.header(&[
        ("month", 10),
        ("team", 24),
        ("email", 32),
        ("name", 24),
        ("plan", 16),
        ("item", 16),
        ("kinds", 16),
        ("unit", 8),
        ("included", 10),
        ("used", 10),
        ("overage", 10),
    ])?;
    let month = statement.month.to_string();
    let mut write = |payer: [&str; 4], item: Item| {
        let kinds = Vec::from_iter(item.kinds.listed().map(DeskKind::name)).join(", ");
        let unit = item.unit.map_or("months", Unit::name);
        let scale = item.unit.map_or(1, |it| u64::from(it.scale()));
        let texts = [month.as_str()]
            .into_iter()
            .chain(payer)
            .chain([item.name, &kinds, unit]);
        let numbers = item
            .quantities
            .map(|it| Hundredths(it.map(|it| (it * 100 + scale / 2) / scale)));
        sheet.row(texts.map(Text).chain(numbers))
    };
    for team in &statement.teams {
        for line in &team.lines {
            write(
                [team.name.as_str(), "", "", ""],
                Item::of("team_allowance", line),
            )?;
        }
    }
    for member in &statement.members {
        let user = &member.user;
        let [team, plan] =
            [&member.team, &member.plan].map(|it| it.as_ref().map_or("", |name| name.as_str()));
        let email = user.email.as_ref().map_or("", |it| it.as_str());
        let name = user.display_name.as_ref().map_or("", |it| it.as_str());
        for item in items_of(member) {
            write([team, email, name, plan], item)?;
        }
    }
    for ((email, name), used) in &statement.outside_guests {
        for kind in DeskKind::ALL {
            if let Some(item) = Item::hours("outside_guest", kind, used.booked_minutes(kind, true))
            {
                write(["", email, name, ""], item)?;
            }
        }
    }
    Ok(())
}

/// A member's share of a team's allowance is on the team's line.
fn items_of(member: &MemberStatement) -> Vec<Item> {
    let mut items = Vec::from_iter(
        member
            .plan
            .iter()
            .map(|_| Item::used("plan", Kinds::default(), None, 1)),
    );
    items.extend(
        member
            .lines
            .iter()
            .filter_map(|line| match line.key.source {
                Source::Plan => Some(Item::of("plan_allowance", line)),
                Source::Team(_) => None,
                Source::Pass(_) => Some(Item::of("pass_used", line)),
            }),
    );
    items.extend(member.passes_given.iter().map(|pass| Item {
        name: "pass_given",
        kinds: pass.allowance.kinds,
        unit: Some(pass.allowance.unit),
        quantities: [pass.allowance.quantity().map(u64::from), None, None],
    }));
    let hours = |name, kind, of_guests| {
        Item::hours(name, kind, member.used.booked_minutes(kind, of_guests))
    };
    items.extend(
        member
            .unlimited_kinds()
            .filter_map(|kind| hours("unlimited", kind, false)),
    );
    let is_apart = |kind: &DeskKind| !(member.terms.charges_guests && member.terms.limits(*kind));
    items.extend(
        DeskKind::ALL
            .into_iter()
            .filter(is_apart)
            .filter_map(|kind| hours("guests", kind, true)),
    );
    items
}
