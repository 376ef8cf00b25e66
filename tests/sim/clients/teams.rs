//! The life of a team and of a pass, in an annex. `audit/charges.rs` checks the outcome.

use serde_json::{Value, json};

use super::annex::{SLOT, call};
use super::identity::text;
use super::{Client, instant};

impl Client {
    /// A manager invites a member, and both use up the team's hours and a pass. Half of the stories
    /// leave the team and the pass in place.
    pub(super) async fn share_allowances(&mut self) -> Option<()> {
        let desks = self.annex().await?.desks;
        let (manager, as_manager) = self.somebody("manager").await?;
        let (member, as_member) = self.somebody("teammate").await?;
        let hours = json!({"unit": "hours", "amount": 3, "overage": true});
        let team = json!({"name": &*self.key(), "allowances": [hours]});
        let team = text(&self.order(call("POST", "admin/teams").body(team)).await?.body, "id");
        let change =
            |user: &str, body: Value| call("PATCH", &format!("admin/users/{user}")).body(body);
        let from = format!("{}-01", &instant(SLOT + 62 * 24)[..7]);
        let terms = json!({"team": team, "manages_team": true, "next_plan": {"plan": null, "from": from}, "next_team": {"team": null, "from": from}});
        self.order(change(&manager, terms)).await?;

        let invite =
            call("POST", "me/team/invitations").body(json!({"email": member})).token(&as_manager);
        for (method, verb) in [("DELETE", ""), ("POST", "/accept")] {
            let id = text(&self.body_of(invite.clone()).await?, "id");
            self.body_of(
                call(method, &format!("me/team/invitations/{id}{verb}")).token(&as_member),
            )
            .await?;
        }
        let passes = format!("admin/users/{member}/passes");
        let pass = json!({"unit": "hours", "amount": 1});
        let pass = text(&self.order(call("POST", &passes).body(pass)).await?.body, "id");
        let mut booked = Vec::new();
        for (user, desk, first) in [(&manager, 0, SLOT), (&member, 1, SLOT), (&member, 1, SLOT + 3)]
        {
            let body = json!({"user": user, "desk": desks[desk], "starts_at": instant(first), "ends_at": instant(first + 2)});
            booked.push(text(
                &self.body_of(call("POST", "bookings").body(body).token(&as_manager)).await?,
                "id",
            ));
        }
        let fewer = json!({"allowances": [{"unit": "hours", "amount": 2}]});
        self.order(call("PATCH", &format!("admin/teams/{team}")).body(fewer)).await?;
        self.body_of(call("POST", &format!("bookings/{}/cancel", booked[0])).token(&as_manager))
            .await?;
        if !self.clients.plan.is_tour && self.rng.chance(0.5) {
            return Some(());
        }

        self.order(call("DELETE", &format!("{passes}/{pass}"))).await?;
        self.body_of(call("DELETE", &format!("me/team/members/{member}")).token(&as_manager))
            .await?;
        self.order(change(&manager, json!({"team": null}))).await?;
        self.order(call("DELETE", &format!("admin/teams/{team}"))).await.map(drop)
    }
}
