//! The large example is a running business.
//!
//! It has 300 members who joined over two years, 200 desks, rooms, teams, prices, outside customers,
//! a closed month, one to close, and a busy today.
//!
//! Nobody can sign in as one of its members: they have no password, or a random one that is not
//! kept.

use std::time::Duration;

use anyhow::bail;
use jiff::{Timestamp, civil::Date};
use mesto_service::shared::{Clock as _, SystemClock};
use serde_json::json;

use super::building::{BOARDROOM, Building, DISPLAY_ROOM, SPACE};
use super::calendar::{Calendar, left_of_month};
use super::members::{self, ASSIGNED, DemoMember};
use super::requests::{self, Boardroom};
use super::sessions::{sign_in, sign_out};
use super::{
    ADMIN, MEMBER, Mailbox, accounts, bookings, customers, front_desk, imports, memberships,
    other_data, prices,
};
use crate::cli::{Client, Method};

/// How many members are shown on the plan. They come first.
const SHOWN: usize = 12;
/// Enough for a busy, unoptimised cluster to add 300 members.
const TIME_FOR_ACCOUNTS: Duration = Duration::from_secs(30);

/// The data that the steps of the loading share.
struct Example<'a> {
    client: &'a Client,
    calendar: Calendar,
    building: Building,
    members: Vec<DemoMember>,
    /// The first day of the first month that the example invoices.
    first_invoiced: Date,
}

/// Adds the space unless it exists, and returns lines of text that describe the actions. `scale`
/// multiplies members and floors.
pub async fn fill(
    client: &Client,
    mailbox: Option<Mailbox>,
    scale: usize,
) -> anyhow::Result<Vec<String>> {
    let export = format!("/api/v1/admin/spaces/{SPACE}/export");
    if client.send(Method::GET, &export, None).await?.is_success() {
        return Ok(vec![format!("the space {SPACE} exists")]);
    }

    // Prices hold for every space and member, and a month is closed for good.
    let sets_prices = other_data(client).await?.is_none() && !prices::are_in_use(client).await?;

    avoid_turn_of_month(scale).await?;
    let calendar = Calendar::in_late_morning(now()?)?;
    let example = Example {
        client,
        first_invoiced: prices::first_open_day(client, &calendar).await?,
        building: Building::create(client, &calendar, scale).await?,
        members: members::members(&calendar, 300 * scale),
        calendar,
    };
    let Example { calendar, building, members, first_invoiced, .. } = &example;

    if sets_prices {
        prices::enter(client, building, *first_invoiced).await?;
        prices::invoice_example_member(client, *first_invoiced).await?;
        customers::keep_names(client).await?;
    }

    let sessions = example.add_members().await?;
    let booked = example.book().await?;
    if sets_prices {
        memberships::give_passes(client, members).await?;
        prices::sell_extras(client, calendar, members, *first_invoiced).await?;
    }

    let boardroom = Boardroom { id: building.room_id(BOARDROOM)?, calendar };
    let of_members = act_as_members(client, sessions, &boardroom).await?;
    let of_public = match &mailbox {
        Some(mailbox) => boardroom.request_as_public(client, mailbox).await?,
        None => 0,
    };
    example.act_as_staff().await?;
    if sets_prices {
        prices::close_first_month(client, calendar).await?;
    }

    let members = members.len();
    let desks = building.desks.len();
    let mut lines = vec![
        format!(
            "the space {SPACE} is created, with {members} members, {desks} desks and {booked} bookings"
        ),
        format!(
            "{of_members} requests from members and {of_public} from the public wait for approval"
        ),
        format!(
            "the room {DISPLAY_ROOM} has a display: get a code under Manage → Settings → Devices, and enter it at /display"
        ),
    ];
    if of_public == 0 {
        lines.push(
            "requests from the public need nodes that write their emails to files on this machine"
                .to_owned(),
        );
    }
    if !sets_prices {
        lines.push("the cluster is in use, so no price was entered and no month closed".to_owned());
    }
    Ok(lines)
}

fn now() -> anyhow::Result<Timestamp> {
    Ok(Timestamp::from_millisecond(SystemClock.now_ms().try_into()?)?)
}

/// Waits for the next month if it is about to begin. An import gives no past dates to an account
/// from an earlier month, so the members must be registered and imported in the same one.
async fn avoid_turn_of_month(scale: usize) -> anyhow::Result<()> {
    let left = left_of_month(now()?)?;
    if left < TIME_FOR_ACCOUNTS * u32::try_from(scale)? {
        tokio::time::sleep(left + Duration::from_secs(1)).await;
    }
    Ok(())
}

impl Example<'_> {
    /// The members who book desks, and those who have one assigned.
    fn split_members(&self) -> (&[DemoMember], &[DemoMember]) {
        self.members.split_at(self.members.len() - ASSIGNED)
    }

    /// Adds the members with their terms, by which their bookings are then charged. Returns the
    /// sessions of those who are to be shown.
    async fn add_members(&self) -> anyhow::Result<Vec<Client>> {
        let Self { client, calendar, members, first_invoiced, .. } = self;
        memberships::create_plans(client).await?;
        memberships::create_teams(client, *first_invoiced).await?;
        let settings = json!({ "front_desk_sees_members": true });
        client.expect(Method::PATCH, "/api/v1/admin/settings", Some(&settings)).await?;

        // Nobody can register an address once it is imported.
        let (shown, others) = members.split_at(SHOWN);
        let mut sessions = Vec::new();
        for member in shown {
            sessions.extend(accounts::register_and_sign_in(client, member).await?);
        }
        accounts::register_regulars(client, calendar, others).await?;
        accounts::import(client, members, *first_invoiced).await?;

        let (flexible, owners) = self.split_members();
        memberships::assign_desks(client, &self.building.desks, owners, *first_invoiced).await?;
        memberships::change_terms(client, calendar, flexible, *first_invoiced).await?;
        memberships::enter_absences(client, flexible, *first_invoiced).await?;
        Ok(sessions)
    }

    /// Imports the bookings, and returns their number. After the members' assigned desks come the
    /// example member's usual one, and the administrator's.
    async fn book(&self) -> anyhow::Result<u64> {
        let Self { client, calendar, building, .. } = self;
        let [usual, of_admin, others @ ..] = &building.desks[ASSIGNED..] else {
            bail!("the example has too few desks");
        };
        let labels: Vec<_> = others.iter().map(|desk| desk.label.as_str()).collect();
        let (flexible, _) = self.split_members();

        let list = format!("bookings?space={SPACE}");
        let file = bookings::of_members(calendar, flexible, &labels);
        let mut booked = imports::all(client, &list, &file).await?;

        // The two accounts of the small example may be gone, or have booked these times there, so
        // a refusal is no error.
        let path = format!("/api/v1/admin/desks/{}", of_admin.id);
        let assignment = json!({ "assigned_to": ADMIN.0 });
        client.send(Method::PATCH, &path, Some(&assignment)).await?;

        let files = [
            bookings::of_example_member(calendar, &usual.label),
            bookings::of_administrator(calendar, &of_admin.label),
        ];
        for file in files {
            let report = imports::upload(client, &list, file).await?;
            booked += report["created"].as_u64().unwrap_or(0);
        }
        Ok(booked)
    }

    /// Does what needs the administrator's session, unless her password has been changed.
    async fn act_as_staff(&self) -> anyhow::Result<()> {
        let Self { client, calendar, building, members, first_invoiced } = self;
        building.add_displays(client).await?;
        let Some(admin) = sign_in(client, ADMIN).await? else {
            return Ok(());
        };

        building.add_pictures(&admin).await?;
        front_desk::invite(&admin).await?;
        front_desk::check_in(&admin, calendar).await?;
        front_desk::cancel_some(&admin, calendar, &building.desks).await?;
        front_desk::expect_visitors(&admin, calendar, members).await?;
        customers::book(&admin, calendar, building, *first_invoiced).await?;
        Ok(sign_out(&admin).await?)
    }
}

/// Does what only members can do for themselves: agree to be shown, and request a room. Returns the
/// number of requests.
async fn act_as_members(
    client: &Client,
    sessions: Vec<Client>,
    boardroom: &Boardroom<'_>,
) -> anyhow::Result<usize> {
    let mut accepted = 0;
    for (number, own) in sessions.iter().enumerate() {
        let body = json!({ "show_on_plan": true });
        own.expect(Method::PATCH, "/api/v1/me", Some(&body)).await?;
        if let Some(request) = requests::OF_OTHER_MEMBERS.get(number) {
            accepted += usize::from(boardroom.request_as(own, request).await?);
        }
        sign_out(own).await?;
    }

    if let Some(own) = sign_in(client, MEMBER).await? {
        let request = &requests::OF_EXAMPLE_MEMBER;
        accepted += usize::from(boardroom.request_as(&own, request).await?);
        sign_out(&own).await?;
    }
    Ok(accepted)
}
