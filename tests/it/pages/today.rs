//! Tests of Today, the front desk's screen.

use serde_json::json;

use super::browser::Browser;
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Fixture, OPERATOR, Response, nevsky, patch, post, put},
};

const TODAY: &str = "/admin/today";
const OPEN_ADD: &str = "id=\"today-add\" name=\"today-head\" open";
const ARRIVED_IS_CHOSEN: &str = "tab=arrived\" aria-current";

/// A new member's booking of an hour today.
async fn expect(app: &Fixture, (email, name): (&str, &str), desk: &str, hour: u8) -> String {
    let token = app.member(email).await;
    app.send(patch("/api/v1/me").token(&token).json(&json!({"display_name": name}))).await;
    let body = json!({"desk": desk, "starts_at": format!("2026-03-02T{hour}:00:00+03:00")});
    let booked = app.send(post("/api/v1/bookings").token(&token).json(&body)).await;
    booked.body["id"].as_str().expect("a booking").to_owned()
}

async fn front_desk(app: &Fixture) -> Browser<'_> {
    app.front_desk("desk@example.com", "nevsky").await;
    Browser::signed_in_as(app, "desk@example.com").await
}

fn list<'a>(page: &'a Response, name: &str) -> &'a str {
    let start = format!("<section id=\"today-{name}\"");
    let rest = page.text.split_once(&start).map_or("", |(_, rest)| rest);
    rest.split("</section>").next().unwrap_or("")
}

#[tokio::test]
async fn today_tells_who_is_expected_who_has_come_and_who_has_not() {
    let app = Fixture::with_space().await;
    let rules =
        json!({"rules": {"check_in": {"opens_minutes_before": 5, "release_minutes_after": 5}}});
    app.send(patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&rules)).await;
    let desks = app.desks().await;
    let anna = expect(&app, ("anna@example.com", "Anna Müller"), &desks[0], 10).await;
    expect(&app, ("boris@example.com", "Борис"), &desks[1], 10).await;
    expect(&app, ("vera@other.example", "Vera"), &desks[2], 12).await;
    let mut desk = front_desk(&app).await;
    assert_eq!(desk.open("/").await.header("location"), TODAY);
    let page = desk.open(TODAY).await;
    desk.submit(&page.form(&format!("/admin/bookings/{anna}/arrival"))).await;

    app.clock.advance_ms(35 * 60_000);
    app.service.fire_due_timers().await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    let tabs =
        [("arrived", "arrived", "Anna"), ("ended", "no-show", "Борис"), ("", "expected", "Vera")];
    for (tab, name, person) in tabs {
        let page = desk.open(&format!("{TODAY}?tab={tab}")).await;
        assert!(list(&page, name).contains(person), "{name}: {}", page.text);
        assert_eq!(page.text.matches("<section id=").count(), 1, "{name}: {}", page.text);
        for shown in ["Expected 1<", "Arrived 1<", "Ended 1<", ">Anna M.</text>"] {
            assert!(page.text.contains(shown), "{shown}: {}", page.text);
        }
    }

    // A link to a whole list opens the tab of that list.
    let page = desk.open(&format!("{TODAY}?list=today-arrived")).await;
    assert!(list(&page, "arrived").contains(">AM</i>"), "{}", page.text);

    for (search, found) in [("MULL", "Anna"), ("%D0%B1%D0%BE%D1%80", "Борис"), ("%40other", "Vera")]
    {
        let page = desk.open(&format!("{TODAY}?q={search}")).await.text;
        for person in ["Anna", "Борис", "Vera"] {
            assert_eq!(page.contains(person), person == found, "{search}: {page}");
        }
        assert!(page.contains(&format!("<b>{found}")), "{search} has no row: {page}");
    }
}

/// The names in a list, in order.
fn names<'a>(page: &'a Response, name: &str) -> Vec<&'a str> {
    list(page, name).split("<b>").skip(1).filter_map(|rest| rest.split("</b>").next()).collect()
}

#[tokio::test]
async fn the_late_come_first_with_the_time_until_which_their_desk_is_held() {
    let app = Fixture::with_space().await;
    let rules =
        json!({"rules": {"check_in": {"opens_minutes_before": 5, "release_minutes_after": 30}}});
    app.send(patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&rules)).await;
    let desks = app.desks().await;
    expect(&app, ("vera@example.com", "Vera"), &desks[0], 12).await;
    expect(&app, ("anna@example.com", "Anna"), &desks[1], 10).await;
    app.clock.advance_ms(35 * 60_000);

    let page = front_desk(&app).await.open(TODAY).await;
    assert_eq!(names(&page, "late"), ["Anna"]);
    assert!(list(&page, "late").contains("held until 10:30"), "{}", page.text);
    assert!(page.text.find("<b>Anna") < page.text.find("<b>Vera"), "{}", page.text);
    assert!(page.text.contains("Expected 2<"), "{}", page.text);

    // A front desk that may not search members is shown no address, and no way to an account.
    assert!(!page.text.contains("anna@") && page.links("/admin/users").is_empty(), "{}", page.text);
}

#[tokio::test]
async fn members_visitors_and_attendees_are_one_list_by_time() {
    let club = Club::new(&["anna", "boris"]).await;
    let attendees = json!({"attendees": [{"name": "Olga Outside", "email": email("olga")}]});
    club.meeting("anna", ("03-03", 12, 13), attendees).await;
    club.book("boris", &club.desk, "03-03", (10, 11)).await;
    let visitor = json!({"name": "Vic Visitor", "expected_at": local("03-03", 11)});
    succeeded(club.call("anna", post("/api/v1/spaces/berlin/visitors").json(&visitor)).await);
    club.go_to("03-03", 9).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;

    let page = desk.open(TODAY).await;
    let expected = names(&page, "expected");
    assert_eq!(expected.len(), 4, "{expected:?}");
    for (name, start) in expected.iter().zip(["boris", "Vic", "anna", "Olga"]) {
        assert!(name.to_lowercase().starts_with(&start.to_lowercase()), "{expected:?}");
    }

    // A check-in leads back to the tab and the search, which then finds the visitor in another tab.
    let page = desk.open(&format!("{TODAY}?tab=ended&q=vic")).await;
    let action = page.text.split('"').find(|text| text.starts_with("/admin/visitors/"));
    let arrived = desk.submit(&page.form(action.expect("a check-in"))).await;
    assert!(arrived.header("location").contains("q=vic&tab=ended&done="), "{arrived:?}");
    assert_eq!(names(&desk.follow(&arrived).await, "arrived"), ["Vic Visitor"]);

    // A day that is over opens on those who came.
    club.go_to("03-04", 9).await;
    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    let page = desk.open(&format!("{TODAY}?date=2026-03-03")).await;
    assert_eq!(names(&page, "ended").len(), 4, "{}", page.text);
}

#[tokio::test]
async fn a_long_list_shows_its_start_until_it_is_asked_for_whole() {
    let club = Club::new(&[]).await;
    club.go_to("03-03", 9).await;
    let admin = club.app.admin(&email("root")).await;
    for number in 0..26 {
        let visitor = json!({"name": format!("Vic {number}"), "expected_at": local("03-03", 11)});
        club.app
            .succeeds(post("/api/v1/spaces/berlin/visitors").token(&admin).json(&visitor))
            .await;
    }

    let mut root = Browser::signed_in_as(&club.app, &email("root")).await;
    let page = root.open(TODAY).await;
    assert_eq!(names(&page, "expected").len(), 25);
    let whole = page.links(TODAY).into_iter().find(|link| link.contains("list=today-expected"));
    let whole = whole.expect("a link to the whole list");
    let page = root.open(whole.trim_end_matches("#today-expected")).await;
    assert_eq!(names(&page, "expected").len(), 26);
}

#[tokio::test]
async fn a_walk_in_is_seated_with_a_name() {
    let app = Fixture::with_space().await;
    let mut desk = front_desk(&app).await;
    let page = desk.open(&format!("{TODAY}?tab=arrived")).await;
    assert!(!page.text.contains(OPEN_ADD), "{}", page.text);
    let first = page.text.split("name=\"place\" required><option value=\"").nth(1);
    let first = first.and_then(|rest| rest.split('"').next()).expect("a free desk");
    let form = page.form_with(TODAY, "host").fill("place", first);

    let refused = desk.submit(&form.clone().fill("guest/email", "gleb@example.org")).await;
    assert_eq!(refused.status, 422);
    let kept =
        [OPEN_ADD, "value=\"gleb@example.org\"", "id=\"about-guest-name\"", ARRIVED_IS_CHOSEN];
    for shown in kept {
        assert!(refused.text.contains(shown), "{shown}: {}", refused.text);
    }

    let seated = desk.submit(&form.fill("guest/name", "Gleb")).await;
    let page = desk.follow(&seated).await;
    assert!(list(&page, "arrived").contains("Gleb"), "{}", page.text);
    assert!(!page.text.contains(first), "the desk is offered no more");
}

#[tokio::test]
async fn cancelling_asks_first_and_the_member_sees_the_reason() {
    let app = Fixture::with_space().await;
    let id = expect(&app, ("anna@example.com", "Anna"), &app.desks().await[0], 12).await;
    let mut desk = front_desk(&app).await;
    let action = format!("/admin/bookings/{id}/cancel");
    let link = desk.open(TODAY).await.links(&action).remove(0);
    let form = desk.open(&link).await.form(&action);
    let cancelled = desk.submit(&form.fill("reason", "Water <leak>")).await;
    assert!(cancelled.header("location").starts_with("/admin/today?space=nevsky&done="));
    let mut anna = Browser::signed_in_as(&app, "anna@example.com").await;
    assert!(anna.open(&format!("/bookings/{id}")).await.text.contains("Water &lt;leak&gt;"));
}

#[tokio::test]
async fn a_front_desk_sees_nobody_of_another_space() {
    let app = Fixture::with_space().await;
    let id = expect(&app, ("anna@example.com", "Anna"), &app.desks().await[0], 12).await;
    let mut moika = nevsky();
    moika["slug"] = "moika".into();
    app.send(put("/api/v1/admin/spaces/moika").token(OPERATOR).json(&moika)).await;
    app.front_desk("desk@example.com", "moika").await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    assert!(!desk.open("/admin/today?space=nevsky").await.text.contains("Anna"));
    for path in ["/admin/today/day.json?space=nevsky", &format!("/admin/bookings/{id}/cancel")] {
        assert_eq!(desk.open(path).await.status, 404, "{path}");
    }
}

#[tokio::test]
async fn staff_find_an_outside_customer_by_name_on_any_day() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.set("anna", json!({"display_name": "Anna Quokkason"})).await;
    club.book("anna", &club.desk, "03-09", (9, 10)).await;
    for (name, hour) in [("Quokka Ltd", 9), ("Wombat Ltd", 12)] {
        let body = json!({"guest": {"name": name}, "without_host": true});
        succeeded(club.staff_books(&club.room, "03-10", (hour, hour + 1), body).await);
    }

    let desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    for mut staff in [desk, super::admin::admin(&club.app).await] {
        let on_its_day = staff.open(&format!("{TODAY}?date=2026-03-10&q=quokka")).await;
        assert_eq!(names(&on_its_day, "expected"), ["Quokka Ltd"]);

        let today = staff.open(&format!("{TODAY}?q=quokka")).await;
        let all_days = staff.open(&today.links("/admin/bookings?space=berlin&amp;user=")[0]).await;
        for (name, is_found) in [("Quokka Ltd", true), ("Anna Quokkason", true), ("Wombat", false)]
        {
            assert_eq!(all_days.text.contains(name), is_found, "{name}: {}", all_days.words());
        }
    }
}

#[tokio::test]
async fn a_walk_in_gets_a_room_only_by_choice() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.book("anna", &club.desk, "03-03", (9, 12)).await;
    let first_option = async |hour| {
        club.go_to("03-03", hour).await;
        let page = Browser::signed_in_as(&club.app, &email("desk")).await.open(TODAY).await.text;
        let (_, select) = page.split_once("name=\"place\"").expect("the places");
        assert!(select.contains(&format!("<option value=\"{} ", club.room)), "the room is offered");
        select.split("<option value=\"").nth(1).expect("an option").to_owned()
    };

    assert!(first_option(10).await.contains("No desk is available now."));
    assert!(first_option(13).await.starts_with(&club.desk));
}
