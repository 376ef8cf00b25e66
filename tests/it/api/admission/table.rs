//! Each way to an account, in each state, by each way to the door, the code, a name and a charge.
//!
//! A person reads every route that is not the staff's, so a new page or endpoint is part of the
//! table by itself.

use mesto_booking::model::{AdmittedBy, StandingState, UserStatus};
use mesto_booking::query::Entry;
use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{CODE, add_door, browser, club, join_by_link, opens, register};
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{OPERATOR, PASSWORD, get, patch, post, put};
use crate::api::memberships::id;
use crate::pages::browser::Browser;
use crate::pages::sso::sign_in_through_provider;

/// The member whose name a stranger must not learn.
const NAME: &str = "Mira Quokka";
/// The date of every booking. A state begins on the day before.
const DATE: &str = "03-04";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Way {
    Registers,
    Verifies,
    RegistersBeforeClosing,
    HasDefaultPlan,
    TypesAllowedDomain,
    VerifiesAllowedDomain,
    Invitation,
    Link,
    Provider,
    Import,
    AddedByStaff,
    HadRole,
    GivenPlan,
    GivenTeam,
    GivenDesk,
    GivenPass,
    BookedByStaff,
    RequestApproved,
    PressedAdmit,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum State {
    Active,
    TakenBack,
    Paused,
    Left,
    Suspended,
    Erased,
}

const STATES: [State; 6] =
    [State::Active, State::TakenBack, State::Paused, State::Left, State::Suspended, State::Erased];

/// Everything that a person gets.
#[derive(Debug, PartialEq)]
struct Access {
    door: bool,
    door_for_attendee: bool,
    door_for_guest: bool,
    code_in_api: bool,
    code_on_pages: bool,
    code_in_emails: bool,
    code_for_guest: bool,
    name_in_api: bool,
    name_on_pages: bool,
    is_charged: bool,
}

/// A way for each act that the product knows to admit. The upgrade has tests of its own.
const _: fn(AdmittedBy) -> Option<Way> = |act| match act {
    AdmittedBy::Staff => Some(Way::PressedAdmit),
    AdmittedBy::Invitation => Some(Way::Invitation),
    AdmittedBy::JoinLink => Some(Way::Link),
    AdmittedBy::Provider => Some(Way::Provider),
    AdmittedBy::Address => Some(Way::VerifiesAllowedDomain),
    AdmittedBy::Role => Some(Way::HadRole),
    AdmittedBy::Terms => Some(Way::GivenPlan),
    AdmittedBy::Booking => Some(Way::BookedByStaff),
    AdmittedBy::Approval => Some(Way::RequestApproved),
    AdmittedBy::Upgrade => None,
};

/// A state for each that the product knows of a person.
const _: fn(UserStatus, StandingState, Entry) -> State =
    |status, standing, entry| match (status, standing, entry) {
        (UserStatus::Erased, ..) => State::Erased,
        (UserStatus::Disabled, ..) | (UserStatus::Active, _, Entry::Suspended) => State::Suspended,
        (UserStatus::Active, _, Entry::Away) => State::Left,
        (UserStatus::Active, standing, Entry::Allowed | Entry::NotConfirmed | Entry::Stranger) => {
            match standing {
                StandingState::Waiting | StandingState::Admitted(_) => State::Active,
                StandingState::TakenBack => State::TakenBack,
            }
        }
    };

impl Way {
    fn admits(self) -> bool {
        !matches!(
            self,
            Way::Registers
                | Way::Verifies
                | Way::RegistersBeforeClosing
                | Way::HasDefaultPlan
                | Way::TypesAllowedDomain
        )
    }

    /// Whether staff give something to her address, which she must have verified.
    fn names_her_address(self) -> bool {
        matches!(self, Way::GivenPlan | Way::GivenTeam | Way::GivenDesk | Way::GivenPass)
    }

    /// Gives Eve her account, with a password.
    async fn take(self, club: &Club) {
        let eve = email("eve");
        let domains = json!({"registration": {"policy": "domains", "domains": ["example.com"]}});
        match self {
            Way::Invitation => {
                let invite = succeeded(club.admin_post("invites", &json!({"email": eve})).await);
                let body = json!({"email": eve, "password": PASSWORD, "invite": invite["token"]});
                club.app.succeeds(post("/api/v1/users").json(&body)).await;
            }
            Way::Link => join_by_link(club, "eve").await,
            Way::Provider => sign_in_through_provider(&club.app, &eve).await,
            Way::Import => club.import_members(&format!("email,name\n{eve},Eve\n")).await,
            Way::AddedByStaff => {
                succeeded(club.admin_post("users", &json!({"email": eve})).await);
            }
            Way::TypesAllowedDomain | Way::VerifiesAllowedDomain => {
                club.change("settings", domains).await;
                register(club, "eve").await;
            }
            _ => drop(register(club, "eve").await),
        }

        let password = put(&format!("/api/v1/admin/users/{eve}/password")).token(OPERATOR);
        club.app.succeeds(password.json(&json!({"password": PASSWORD}))).await;
        while club.app.take_email().is_some() {}
        self.go_on(club).await;
    }

    async fn go_on(self, club: &Club) {
        let eve = email("eve");

        if self.names_her_address() {
            club.verify("eve").await;
        }

        match self {
            Way::Verifies | Way::VerifiesAllowedDomain => club.verify("eve").await,
            Way::RegistersBeforeClosing => {
                club.verify("eve").await;
                club.change("settings", json!({"registration": {"policy": "invitation"}})).await;
            }
            Way::HasDefaultPlan => {
                club.add_plan("Basic", &[]).await;
                club.change("settings", json!({"default_plan": "Basic"})).await;
            }
            Way::HadRole => {
                club.set("eve", json!({"role": "admin"})).await;
                club.set("eve", json!({"role": "member"})).await;
            }
            Way::GivenPlan => club.plan("eve", &[]).await,
            Way::GivenTeam => {
                succeeded(club.admin_post("teams", &json!({"name": "Small"})).await);
                club.set("mira", json!({"team": "Small"})).await;
                club.set("eve", json!({"team": "Small", "manages_team": true})).await;
            }
            Way::GivenDesk => {
                let space = club.app.succeeds(get("/api/v1/spaces/berlin")).await;
                let mut desks = space["halls"][0]["desks"].as_array().expect("desks").iter();
                let spare = desks.find(|desk| desk["label"] == "N-1").expect("the spare desk");
                club.set_desk(id(spare), json!({"assigned_to": eve})).await;
            }
            Way::GivenPass => {
                club.pass("eve", json!({"unit": "days", "amount": 1, "kinds": ["parking"]})).await;
            }
            Way::BookedByStaff => {
                let for_eve = json!({"user": club.id_of("eve").await});
                let booked = club.staff_books(&club.desk, "03-20", (9, 10), for_eve).await;
                club.cancel("eve", id(&succeeded(booked))).await;
            }
            Way::RequestApproved => {
                let request = club.book("eve", &club.room, "03-20", (9, 10)).await;
                let approve = post(&format!("/api/v1/bookings/{request}/approve"));
                succeeded(club.call("desk", approve).await);
                club.cancel("eve", &request).await;
            }
            Way::PressedAdmit => drop(club.set("eve", json!({"admitted": true})).await),
            _ => {}
        }
    }
}

impl State {
    async fn enter(self, club: &Club) {
        match self {
            State::Active => {}
            State::TakenBack => drop(club.set("eve", json!({"admitted": false})).await),
            State::Paused => {
                let path = format!("users/{}/membership/pause", email("eve"));
                let pause =
                    json!({"from": "2026-03-03", "until": "2026-03-10", "cancel_bookings": false});
                succeeded(club.admin_post(&path, &pause).await);
            }
            State::Left => drop(succeeded(club.end("eve", "03-02", false).await)),
            State::Suspended => drop(club.set("eve", json!({"status": "disabled"})).await),
            State::Erased => club.erase("eve").await,
        }
    }

    fn can_sign_in(self) -> bool {
        !matches!(self, State::Suspended | State::Erased)
    }
}

fn expected(way: Way, state: State) -> Access {
    let comes_in = way.admits() && state == State::Active;
    let sees_names = way.admits() && matches!(state, State::Active | State::Paused);

    // A member who pauses still pays for their desk.
    let has_own_desk = way == Way::GivenDesk && state == State::Paused;
    Access {
        door: comes_in || has_own_desk,
        door_for_attendee: comes_in,
        door_for_guest: comes_in,
        code_in_api: comes_in || has_own_desk,
        code_on_pages: comes_in || has_own_desk,
        code_in_emails: comes_in,
        // Only a host with a verified address causes an email to a guest.
        code_for_guest: comes_in
            && (way.names_her_address()
                || matches!(way, Way::VerifiesAllowedDomain | Way::Provider)),
        name_in_api: sees_names,
        name_on_pages: sees_names,
        is_charged: comes_in,
    }
}

/// A club in which Mira shows her name, and has a desk on [`DATE`].
async fn club_with_member() -> Club {
    let club = club().await;
    club.change("spaces/berlin", json!({"rules": {"days_ahead": 30, "guests_per_member": 2}}))
        .await;
    join_by_link(&club, "mira").await;
    let profile = json!({"display_name": NAME, "show_on_plan": true});
    succeeded(club.call("mira", patch("/api/v1/me").json(&profile)).await);

    let desk = club.add_desks(2).await.remove(0);
    club.book("mira", &desk, DATE, (0, 24)).await;
    club
}

/// Books the free desk, the room with an attendee, and a desk for a guest. Returns the first id.
async fn book(club: &Club) -> String {
    let desk = club.book("eve", &club.desk, DATE, (10, 12)).await;
    club.meeting("eve", (DATE, 10, 12), json!({"attendees": [{"email": email("pal")}]})).await;

    let guest = json!({
        "desk": club.desk, "starts_at": local(DATE, 9), "ends_at": local(DATE, 10),
        "guest": {"name": "Gil", "email": email("gil")},
    });
    succeeded(club.call("eve", post("/api/v1/bookings").json(&guest)).await);
    desk
}

/// A route's address for Eve; `None` for one that staff use, or that never ends.
fn address(route: &str, club: &Club, booking: &str) -> Option<String> {
    if ["/admin", "/cluster", "/events"].iter().any(|part| route.contains(part)) {
        return None;
    }

    let parts = route.split('/').map(|part| match part {
        "{space}" => "berlin",
        "{hall}" => "Loft",
        "{desk}" => &club.desk,
        "{id}" => booking,
        "{month}" => "2026-03",
        "{number}" => "1",
        _ if part.starts_with('{') => panic!("{route} needs a value for {part}"),
        _ => part,
    });
    let query = if route == "/people.json" { "?q=mira" } else { "" };
    Some(parts.collect::<Vec<_>>().join("/") + query)
}

/// All that the API and all that the pages show to Eve.
async fn read_everything(club: &Club, document: &Value, booking: &str) -> (String, String) {
    let token = club.token("eve").await;
    let operations = document["paths"].as_object().expect("paths").iter();
    let routes = operations.filter(|(route, item)| {
        item["get"].is_object() && !route.ends_with("openapi.json") && route.starts_with("/api/")
    });
    let mut api = String::new();
    for path in routes.filter_map(|(route, _)| address(route, club, booking)) {
        api += &club.app.send(get(&path).token(&token)).await.text;
    }

    let source = include_str!("../../../../src/pages/routes.rs");
    let routes = source.split(".get(\"").skip(1).filter_map(|rest| rest.split('"').next());
    let mut eve = browser(club, "eve").await;
    let mut pages = String::new();
    for path in routes.filter_map(|route| address(route, club, booking)) {
        pages += &eve.open(&path).await.text;
    }
    (api, pages)
}

/// All that needs no sign-in: the links in emails, Eve's calendar feed, and the room's display.
async fn read_without_signing_in(club: &Club, emails: &[Email], feed: &str) -> String {
    let mut anybody = Browser::new(&club.app);
    let mut texts = club.app.send(get(feed)).await.text;
    let words = emails.iter().flat_map(|sent| sent.text.split_whitespace());
    for link in words.filter(|word| word.contains("token=")) {
        texts += &anybody.open(link.trim_start_matches("https://mesto.example")).await.text;
    }

    let display =
        json!({"name": "Tablet", "kind": "display", "space": "berlin", "desks": [club.room]});
    let display = succeeded(club.admin_post("devices", &display).await);
    let form = anybody.open("/display").await.form("/display");
    anybody.submit(&form.fill("code", display["token"].as_str().expect("a token"))).await;
    texts + &anybody.open("/display").await.text
}

async fn observe(club: &Club, state: State, document: &Value, booking: &str) -> Access {
    let door = add_door(club).await;
    let feed = succeeded(club.call("eve", post("/api/v1/me/calendar-token")).await);
    state.enter(club).await;

    club.app.clock.advance_ms(61_000);
    let emails = club.emails().await;
    let has_code =
        |name| emails.iter().any(|sent| sent.to == email(name) && sent.text.contains(CODE));
    assert!(!has_code("pal"), "an attendee comes in with the host");
    let (code_in_emails, code_for_guest) = (has_code("eve"), has_code("gil"));

    club.go_to(DATE, 9).await;
    let door_for_guest = opens(club, &door, "gil").await;
    club.go_to(DATE, 10).await;
    club.fire_all_timers().await;
    let open = read_without_signing_in(club, &emails, feed["path"].as_str().expect("a path")).await;
    assert!(!open.contains(CODE) && !open.contains(NAME), "{state:?}: {open}");
    let (api, pages) = if state.can_sign_in() {
        read_everything(club, document, booking).await
    } else {
        Default::default()
    };

    Access {
        door: opens(club, &door, "eve").await,
        door_for_attendee: opens(club, &door, "pal").await,
        door_for_guest,
        code_in_api: api.contains(CODE),
        code_on_pages: pages.contains(CODE),
        code_in_emails,
        code_for_guest,
        name_in_api: api.contains(NAME),
        name_on_pages: pages.contains(NAME),
        is_charged: club.totals("2026-03").await.values().any(|total| *total > 0),
    }
}

async fn check(way: Way) {
    let club = club_with_member().await;
    let document = club.app.succeeds(get("/api/v1/openapi.json")).await;
    way.take(&club).await;
    let booking = book(&club).await;

    for state in STATES {
        let fork = Club { app: club.app.fork(), desk: club.desk.clone(), room: club.room.clone() };
        let access = observe(&fork, state, &document, &booking).await;
        assert_eq!(access, expected(way, state), "{way:?}, {state:?}");
    }
}

/// One test for each way. The match keeps a way from being left out.
macro_rules! ways {
    ($($test:ident: $way:ident,)*) => {
        $(#[tokio::test] async fn $test() { check(Way::$way).await; })*
        const _: fn(Way) = |way| match way { $(Way::$way)|* => {} };
    };
}

ways! {
    registers: Registers,
    verifies: Verifies,
    registers_before_closing: RegistersBeforeClosing,
    has_default_plan: HasDefaultPlan,
    types_allowed_domain: TypesAllowedDomain,
    verifies_allowed_domain: VerifiesAllowedDomain,
    invitation: Invitation,
    link: Link,
    provider: Provider,
    import: Import,
    added_by_staff: AddedByStaff,
    had_role: HadRole,
    given_plan: GivenPlan,
    given_team: GivenTeam,
    given_desk: GivenDesk,
    given_pass: GivenPass,
    booked_by_staff: BookedByStaff,
    request_approved: RequestApproved,
    pressed_admit: PressedAdmit,
}
