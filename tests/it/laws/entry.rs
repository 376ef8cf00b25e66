//! The law of the door says who is let in and told the code, in every state of person and booking.
//!
//! The code changes after the states are set. The law then looks for the new one in everything that
//! the person can read or is sent, and tries the door and the check-in.

use mesto_service::shared::MailRoute;
use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{get, patch, post};
use crate::api::meetings::path;
use crate::pages::browser::Browser;
use crate::pages::mail::configure;

const NEW_CODE: &str = "Quokka 4827";
const DAY: &str = "03-10";

/// The state of Pat, at whom the law looks. Anna is the host where Pat has one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Person {
    Member,
    /// Pat has registered, and done nothing else.
    Stranger,
    /// Pat's address is not verified, but staff have given them a plan.
    Invited,
    Staff,
    /// Pat is paused on the booking's day.
    Paused,
    /// Pat's plan has run out.
    Expired,
    Left,
    Suspended,
    Erased,
    Attendee,
    AttendeeOfLeaver,
    Guest,
    GuestOfLeaver,
    Customer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Confirmed,
    Pending,
    Cancelled,
    Over,
}

impl Person {
    const ALL: [Self; 14] = [
        Self::Member,
        Self::Stranger,
        Self::Invited,
        Self::Staff,
        Self::Paused,
        Self::Expired,
        Self::Left,
        Self::Suspended,
        Self::Erased,
        Self::Attendee,
        Self::AttendeeOfLeaver,
        Self::Guest,
        Self::GuestOfLeaver,
        Self::Customer,
    ];

    /// Whether a confirmed booking opens the door, and whether it comes with the code.
    const fn rights(self) -> (bool, bool) {
        match self {
            Self::Member | Self::Invited | Self::Staff | Self::Guest | Self::Customer => {
                (true, true)
            }
            Self::Attendee => (true, false),
            Self::Paused | Self::Expired | Self::Left | Self::Suspended | Self::Erased => {
                (false, false)
            }
            Self::Stranger | Self::AttendeeOfLeaver | Self::GuestOfLeaver => (false, false),
        }
    }

    const fn has_account(self) -> bool {
        !matches!(self, Self::Guest | Self::GuestOfLeaver | Self::Customer)
    }

    const fn can_sign_in(self) -> bool {
        self.has_account() && !matches!(self, Self::Suspended | Self::Erased)
    }
}

async fn club_with(person: Person) -> Club {
    let club = Club::with_front_desk(&["anna"]).await;
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    club.change("spaces/berlin/messages", json!({"arrival_instructions": "Old code"})).await;
    club.add_plan("Flex", &[]).await;
    club.verify("anna").await;
    club.set("anna", json!({"plan": "Flex"})).await;

    if person.has_account() {
        let id = club.app.register_stranger(&email("pat")).await;
        if !matches!(person, Person::Stranger | Person::Invited) {
            club.verify("pat").await;
        }
        if person != Person::Stranger {
            club.change(&format!("users/{id}"), json!({"plan": "Flex"})).await;
        }
    }
    club
}

/// Books the room from 9:00 to 11:00, for Pat or with Pat.
async fn book(club: &Club, person: Person) -> Value {
    let pat = json!({"name": "Pat", "email": email("pat")});
    let (booker, more) = match person {
        Person::Attendee | Person::AttendeeOfLeaver => ("anna", json!({"attendees": [pat]})),
        Person::Guest | Person::GuestOfLeaver => ("anna", json!({"guest": pat})),
        Person::Customer => ("desk", json!({"guest": pat, "without_host": true})),
        _ => ("pat", json!({})),
    };
    club.meeting(booker, (DAY, 9, 11), more).await
}

/// Each change keeps the booking where the API lets it.
async fn give_state(club: &Club, person: Person) {
    match person {
        Person::Staff => drop(club.set("pat", json!({"role": "admin"})).await),
        Person::Paused => {
            let pause = json!({"from": "2026-03-09", "until": "2026-03-20"});
            succeeded(
                club.admin_post(&format!("users/{}/membership/pause", email("pat")), &pause).await,
            );
        }
        Person::Expired => drop(club.set("pat", json!({"plan_until": "2026-03-05"})).await),
        Person::Left => drop(succeeded(club.end("pat", "03-05", false).await)),
        Person::AttendeeOfLeaver | Person::GuestOfLeaver => {
            succeeded(club.end("anna", "03-05", false).await);
        }
        Person::Suspended => drop(club.set("pat", json!({"status": "disabled"})).await),
        Person::Erased => club.erase("pat").await,
        _ => {}
    }
}

/// The emails to Pat, and all that Pat can read of the booking.
async fn all_that_pat_learns(
    club: &Club,
    person: Person,
    booking: &Value,
    earlier: &[Email],
) -> String {
    club.app.clock.advance_ms(61_000);
    let emails = club.emails().await;
    let own = emails.iter().filter(|sent| sent.to.contains(&email("pat")));
    let mut texts: Vec<String> = own.map(|sent| sent.text.clone()).collect();

    // A link shows the present state, however old its email is.
    let all = earlier.iter().chain(&emails).filter(|sent| sent.to.contains(&email("pat")));
    let words = all.flat_map(|sent| sent.text.split_whitespace());
    for link in words.filter(|word| word.contains("token=")) {
        let after_host = link.splitn(4, '/').nth(3).expect("a path");
        texts.push(Browser::new(&club.app).open(&format!("/{after_host}")).await.text);
    }

    if person.can_sign_in() {
        for path in [path(booking, ""), "/api/v1/bookings".into(), "/api/v1/me/export".into()] {
            texts.push(club.call("pat", get(&path)).await.text);
        }
        let mut browser = Browser::signed_in_as(&club.app, &email("pat")).await;
        for path in [path(booking, "").replace("/api/v1", ""), "/bookings".into(), "/".into()] {
            texts.push(browser.open(&path).await.text);
        }
    }
    texts.concat()
}

async fn door_opens(club: &Club) -> bool {
    let door = json!({"name": "Front", "kind": "door", "space": "berlin"});
    let door = succeeded(club.admin_post("devices", &door).await);
    let entry =
        post("/api/v1/spaces/berlin/entries").token(door["token"].as_str().expect("a token"));
    club.app.succeeds(entry.json(&json!({"email": email("pat")}))).await["allowed"] == true
}

/// Returns whether Pat is let in, and whether Pat learns the new code.
async fn live(person: Person, state: State) -> (bool, bool) {
    let club = club_with(person).await;
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 15});
    let approval = state == State::Pending;
    club.rules(json!({"guests_per_member": 2, "approval": approval, "check_in": check_in})).await;

    let booking = book(&club, person).await;
    let mut earlier = club.emails().await;
    give_state(&club, person).await;
    if state == State::Cancelled {
        club.call("desk", post(&path(&booking, "/cancel"))).await;
    }
    club.go_to(DAY, if state == State::Over { 11 } else { 7 }).await;
    club.fire_all_timers().await;
    earlier.extend(club.emails().await);

    // Everybody is emailed about a shorter booking, whatever their state.
    club.change("spaces/berlin/messages", json!({"arrival_instructions": NEW_CODE})).await;
    club.call("desk", patch(&path(&booking, "")).json(&json!({"ends_at": local(DAY, 10)}))).await;
    let has_code = all_that_pat_learns(&club, person, &booking, &earlier).await.contains(NEW_CODE);

    if state != State::Over {
        club.go_to(DAY, 9).await;
    }
    let mut checks_in = None;
    if person.can_sign_in() {
        checks_in =
            Some(club.call("pat", post(&path(&booking, "/check-in"))).await.status.is_success());
    }
    let is_let_in = door_opens(&club).await;

    // A stranger whom somebody has let in by hand keeps a free booking.
    let may_check_in = is_let_in || (person, state) == (Person::Stranger, State::Confirmed);
    assert!(
        checks_in.is_none_or(|does| does == may_check_in),
        "{person:?}, {state:?}: {checks_in:?}"
    );
    (is_let_in, has_code)
}

#[tokio::test]
async fn only_those_who_may_come_in_get_the_door_and_the_code() {
    let mut faults = Vec::new();
    for person in Person::ALL {
        for state in [State::Confirmed, State::Pending, State::Cancelled, State::Over] {
            // What staff book for a customer needs no approval.
            let is_confirmed =
                state == State::Confirmed || (person, state) == (Person::Customer, State::Pending);
            let wanted = if is_confirmed { person.rights() } else { (false, false) };

            let found = live(person, state).await;
            if found != wanted {
                faults.push(format!("{person:?}, {state:?}: (door, code) is {found:?}"));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
