//! The forms with which an office enters the year's changes, and those that it only tries out.

use std::collections::BTreeSet;

use jiff::{ToSpan, civil::Date};
use mesto_testing::rng::Rng;

use super::clerk::Clerk;
use super::facts::{Change, MEMBERS, PLANS};
use super::office::Office;
use crate::pages::browser::Form;

/// The kinds of change that the year's facts do not have.
pub(super) const TRIALS: [&str; 10] = [
    "price",
    "pause",
    "renewal",
    "many",
    "allowances",
    "default plan",
    "team",
    "company",
    "end",
    "import",
];

impl Office<'_> {
    async fn clerk(&self, today: Date) -> Clerk<'_> {
        Clerk::new(&self.club, today, self.bookings.values().cloned().collect()).await
    }

    fn user_id(&self, member: usize) -> &str {
        self.users[member].as_str().expect("an id")
    }

    fn path(&self, member: usize, action: &str) -> String {
        format!("/admin/users/{}/membership/{action}", self.user_id(member))
    }

    async fn id_of(&self, path: &str) -> String {
        self.club.read(path).await["id"].as_str().expect("an id").to_owned()
    }

    pub(super) async fn change_on_page(&self, member: usize, from: Date, change: Change) {
        let mut clerk = self.clerk(self.today).await;
        let eve = &(from - 1.day()).to_string();
        let from = &from.to_string();
        let desk = &self.places[&format!("D{member}")];
        let team = &self.id_of("teams/Acme").await;

        let plan;
        let (action, fields): (_, Vec<(&str, &str)>) = match change {
            Change::Plan(new) => {
                plan = self.id_of(&format!("plans/{}", new.code)).await;
                ("plan", vec![("plan", &plan), ("plan_from", from)])
            }
            Change::Leave => ("end", vec![("until", eve)]),
            Change::Team(true) => ("team", vec![("team", team), ("team_from", from)]),
            Change::Team(false) => ("team", vec![("team", ""), ("team_from", from)]),
            Change::Desk(true) => ("desk", vec![("desk", desk), ("assigned_from", from)]),
            Change::Desk(false) => ("desk", vec![("gives_up", desk), ("assigned_from", from)]),
        };
        let form = clerk.form(&self.path(member, action), &fields).await;
        clerk.make(form).await;
    }

    /// Makes and undoes a change of each other kind. Returns the kinds that changed a line.
    pub(super) async fn try_others(&self, rng: &mut Rng) -> BTreeSet<&'static str> {
        let mut clerk = self.clerk(self.today).await;
        let mut changed = BTreeSet::new();

        for kind in TRIALS {
            let has_changed = if kind == "import" {
                clerk.try_import(&self.file_of_members(rng)).await
            } else if let Some(form) = self.trial(&mut clerk, kind, rng).await {
                clerk.try_out(&form).await
            } else {
                false
            };
            changed.extend(has_changed.then_some(kind));
        }
        changed
    }

    /// Gives every member some plan from some day of this month.
    fn file_of_members(&self, rng: &mut Rng) -> String {
        let mut file = "Email,Plan,Contract start\n".to_owned();
        for member in 0..MEMBERS {
            let day = self.today.first_of_month() + rng.below(28).cast_signed().days();
            file += &format!("member{member}@example.com,{},{day}\n", rng.pick(&PLANS).code);
        }
        file
    }

    async fn trial(&self, clerk: &mut Clerk<'_>, kind: &str, rng: &mut Rng) -> Option<Form> {
        let first = self.today.first_of_month() + i64::try_from(rng.index(45) + 2).ok()?.days();
        let from = &first.to_string();
        let until = &(first + 50.days()).to_string();
        let plan = &self.id_of(&format!("plans/{}", rng.pick(&PLANS).code)).await;
        let team = format!("/admin/teams/{}", self.id_of("teams/Acme").await);

        // Somebody who has left, or is going to, cannot pause.
        let member = rng.index(MEMBERS);
        let account = self.club.read(&format!("users/{}", self.user_id(member))).await;
        let is_staying = account["membership_until"].is_null() && account["plan"].is_string();
        let cancels = ("cancel_bookings", "yes");

        Some(match kind {
            "pause" | "end" | "renewal" if !is_staying => return None,
            "pause" => {
                let first = first.max(self.today).to_string();
                let fields = [("from", first.as_str()), ("until", until), cancels];
                clerk.form(&self.path(member, "pause"), &fields).await
            }
            "end" => clerk.form(&self.path(member, "end"), &[("until", from), cancels]).await,
            "renewal" => {
                let fields = [("plan_from", from.as_str()), ("plan_until", until)];
                clerk.form(&self.path(member, "plan"), &fields).await
            }
            "many" => {
                let all: Vec<_> = (0..MEMBERS).map(|member| self.user_id(member)).collect();
                let users = all.join(" ");
                let fields = [("users", users.as_str()), ("plan", plan), ("plan_from", from)];
                clerk.form("/admin/users", &fields).await
            }
            "allowances" => {
                let path = format!("/admin/plans/{plan}");
                allowance_form(clerk, &path, "desk", "2").await
            }
            "team" => {
                let path = format!("{team}?tab=details");
                allowance_form(clerk, &path, "room", "1").await
            }
            "price" => clerk.form(&format!("/admin/plans/{plan}"), &[("price", "1.234,50")]).await,
            "default plan" => clerk.form("/admin/settings", &[("default_plan", plan)]).await,
            _ => {
                let fields = [("until", from.as_str()), ("end_members", "yes"), cancels];
                clerk.form(&format!("{team}/end"), &fields).await
            }
        })
    }
}

/// The form of a plan or a team, with a new amount for the allowance of this kind.
async fn allowance_form(clerk: &mut Clerk<'_>, path: &str, kind: &str, amount: &str) -> Form {
    let form = clerk.form(path, &[("allowances/0/amount", amount)]).await;
    assert_eq!(form.value("allowances/0/kinds"), kind, "{form:?}");
    form
}
