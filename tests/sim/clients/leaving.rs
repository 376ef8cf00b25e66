//! A membership with dates, from its first day to its end, in an annex.

use mesto_booking::Command;
use mesto_booking::model::MembershipCommand;
use mesto_booking::values::Since;
use serde_json::json;

use super::annex::{Annex, SLOT, call, post};
use super::identity::text;
use super::{Client, instant};

/// The first slot of a day that is over when the simulation begins.
const PAST: u64 = SLOT - 7 * 24;

fn date(slot: u64) -> String {
    instant(slot)[..10].to_owned()
}

impl Client {
    /// A member gets a team and a desk by date, and a visit is corrected. Then the membership ends,
    /// which half of the stories undo.
    pub(super) async fn join_and_leave(&mut self) -> Option<()> {
        let Annex { slug, desks, .. } = self
            .annex_with(|space| {
                for day in ["sat", "sun"] {
                    space["opening_hours"][day] = json!([["00:00", "24:00"]]);
                }
            })
            .await?;
        let (member, token) = self.somebody("leaver").await?;
        let user = format!("admin/users/{member}");
        let (clerk, as_clerk) = self.somebody("clerk").await?;
        let role = json!({"role": "front_desk", "space": slug});
        self.order(call("PATCH", &format!("admin/users/{clerk}")).body(role)).await?;
        let team = json!({"name": &*self.key(), "allowances": [{"unit": "hours", "amount": 3}]});
        let team = text(&self.order(post("admin/teams", team)).await?.body, "id");

        let dates =
            json!({"team": team, "team_from": date(SLOT - 4 * 24), "team_until": date(SLOT + 240)});
        self.order(call("PATCH", &user).body(dates)).await?;
        let assignment = json!({"assigned_to": member, "assigned_from": date(SLOT + 48)});
        self.order(call("PATCH", &format!("admin/desks/{}", desks[1])).body(assignment)).await?;

        let visit = json!({"user": member, "desk": desks[0], "record_visit": true,
            "starts_at": instant(PAST + 9), "ends_at": instant(PAST + 17)});
        let visit = text(&self.body_of(post("bookings", visit).token(&as_clerk)).await?, "id");
        let shorter = json!({"ends_at": instant(PAST + 11)});
        self.switch();
        self.body_of(call("PATCH", &format!("bookings/{visit}")).body(shorter).token(&as_clerk))
            .await?;

        let later = post("bookings", json!({"desk": desks[0], "starts_at": instant(SLOT + 24)}))
            .token(&token);
        let booking = text(&self.body_of(later).await?, "id");
        let end = json!({"until": date(SLOT), "cancel_bookings": true});
        self.order(post(&format!("{user}/membership/end"), end)).await?;
        self.require_status(&booking, &token, "cancelled").await?;
        if !self.clients.plan.is_tour && self.rng.chance(0.5) {
            return Some(());
        }

        self.order(call("POST", &format!("{user}/membership/undo"))).await?;
        self.require_status(&booking, &token, "active").await?;

        self.pause_and_resume(&user, &booking, &token).await?;
        self.end_company(&team, &user).await?;
        self.invite_successor().await
    }

    /// Somebody is invited with a later plan, and registers at another node.
    async fn invite_successor(&mut self) -> Option<()> {
        let name = self.key();
        self.order(post("admin/plans", json!({"name": &*name}))).await?;
        let invitation = json!({"plan": &*name, "plan_from": date(SLOT + 240)});
        let token = text(&self.order(post("admin/invites", invitation)).await?.body, "token");

        self.switch();
        let email = format!("successor-{name}@example.com");
        let account = json!({"email": email, "password": "a password of a guest", "invite": token});
        let user = self.body_of(post("users", account)).await?;
        if user["plan_from"] != date(SLOT + 240) {
            self.clients.shared.fail("leaving", format!("an invitation gave no plan: {user}"));
        }
        Some(())
    }

    /// A pause is reviewed, made and withdrawn, and another one is undone.
    async fn pause_and_resume(&mut self, user: &str, booking: &str, token: &str) -> Option<()> {
        let path = format!("{user}/membership/pause");
        let pause = json!({"from": date(SLOT), "until": date(SLOT + 48), "cancel_bookings": true});
        let review = self.order(post(&format!("{path}?dry_run=true"), pause.clone())).await?.body;
        if review["bookings"][0]["id"] != booking {
            self.clients.shared.fail("leaving", format!("a review lacks {booking}: {review}"));
        }
        self.require_status(booking, token, "active").await?;

        self.order(post(&path, pause)).await?;
        self.require_status(booking, token, "cancelled").await?;
        self.order(post(&format!("{user}/membership/resume"), json!({"from": date(SLOT)}))).await?;
        self.require_status(booking, token, "active").await?;

        let later = json!({"from": date(SLOT + 72), "until": date(SLOT + 96)});
        let index = self.order(post(&path, later)).await?.index?;
        let command = MembershipCommand::UndoTerms { since: Since, index, last_index: index };
        self.propose(Command::Membership { since: Since, command }).await
    }

    /// The member's company leaves, and the member stays after all.
    async fn end_company(&mut self, team: &str, user: &str) -> Option<()> {
        let until = date(SLOT + 120);
        self.order(post(&format!("admin/teams/{team}/end"), json!({"until": until}))).await?;

        let account = self.order(call("GET", user)).await?.body;
        let user = text(&account, "id").parse().expect("an account has an id");
        let command = MembershipCommand::WithdrawEnd { since: Since, user, expected_version: None };
        self.propose(Command::Membership { since: Since, command }).await
    }

    async fn require_status(&mut self, booking: &str, token: &str, wanted: &str) -> Option<()> {
        self.switch();
        let shown = self.body_of(call("GET", &format!("bookings/{booking}")).token(token)).await?;
        if shown["status"] != wanted {
            self.clients.shared.fail("leaving", format!("{booking} is not {wanted}: {shown}"));
        }
        Some(())
    }
}
