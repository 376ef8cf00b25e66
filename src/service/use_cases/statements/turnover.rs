//! Who joins and leaves in a month and the next.

use std::collections::BTreeMap;

use mesto_booking::model::User;
use mesto_booking::query::turnover::{self, Turn, TurnKind};
use mesto_booking::rules::statements::names;
use mesto_booking::values::{LocalDate, Month, Name};

use crate::shared::{Admin, Consistency, Failure, boxed};
use crate::use_cases::Service;
use crate::use_cases::memberships::balances::today_for;

/// Each kind has its own limit, so that the newcomers of an import hide nobody who leaves.
const MAX_LISTED_OF_KIND: usize = 25;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Turnover {
    /// In order of date.
    pub listed: Vec<MemberTurn>,
    pub unlisted: usize,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberTurn {
    pub user: User,
    /// The name that an erased account keeps for its invoices.
    pub kept_name: Option<String>,
    pub turn: Turn,
    pub plan_or_team: Option<Name>,
    /// The date where the member books.
    pub today: LocalDate,
}

impl Service {
    /// The turnover of a month and the next, from this node's state.
    #[boxed]
    pub async fn turnover(&self, admin: &Admin, month: Month) -> Result<Turnover, Failure> {
        self.read_as_admin_at(admin, Consistency::LOCAL, |_| ()).await?;

        let months = month..=month.next();
        let mut by_kind = BTreeMap::<TurnKind, Vec<(Turn, User)>>::new();
        let mut unlisted = 0;
        self.each_user(|view, user| {
            for turn in turnover::turns(view.judged(), &user, &months) {
                // The latest days stay, because the owner can still act on them.
                let kept = by_kind.entry(turn.kind).or_default();
                let place = kept.partition_point(|(other, _)| other.date >= turn.date);
                kept.insert(place, (turn, user.clone()));
                if kept.len() > MAX_LISTED_OF_KIND {
                    kept.pop();
                    unlisted += 1;
                }
            }
        })
        .await?;

        let mut kept: Vec<_> = by_kind.into_values().flatten().collect();
        kept.sort_by_key(|(turn, user)| (*turn, user.id));

        let read = self.read_local(|view| {
            let described = kept.into_iter().map(|(turn, user)| MemberTurn {
                plan_or_team: turnover::plan_or_team_on(view.store, &user, turn.date),
                today: today_for(view, user.id),
                kept_name: names::kept_name(view.store, &user),
                turn,
                user,
            });
            described.collect()
        });
        Ok(Turnover { listed: read?.value, unlisted })
    }
}
