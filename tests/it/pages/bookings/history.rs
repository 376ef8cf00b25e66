//! The history by date, and the groups that a member has booked for others.

use serde_json::json;

use crate::{
    api::{
        club::{Club, email, local, succeeded},
        fixture::post,
    },
    pages::browser::Browser,
};

#[tokio::test]
async fn the_history_is_by_date_and_for_a_chosen_period() {
    let club = Club::new(&["anna"]).await;
    let mut ids = Vec::new();
    for (date, hours) in
        [("03-27", (0, 1)), ("03-20", (23, 24)), ("03-24", (9, 10)), ("03-19", (23, 24))]
    {
        ids.push(format!("/bookings/{}", club.book("anna", &club.desk, date, hours).await));
    }
    club.go_to("04-01", 9).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    for (period, wanted) in [
        ("", vec![0, 2, 1, 3]),
        ("&from=2026-03-20&to=2026-03-26", vec![2, 1]),
        ("&from=2026-03-27&to=", vec![0]),
    ] {
        let page = browser.open(&format!("/bookings?show=past{period}")).await;
        assert_eq!(
            page.links("/bookings/bkg_"),
            Vec::from_iter(wanted.into_iter().map(|it| ids[it].clone())),
            "{period}"
        );
    }
}

#[tokio::test]
async fn an_organiser_without_a_seat_finds_the_group_and_sees_who_has_left_it() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    let other = club.add_desks(1).await.remove(0);
    let seats = json!([{"desk": club.desk, "email": email("boris")}, {"desk": other, "email": email("carl")}]);
    let body = json!({"starts_at": local("03-10", 9), "seats": seats});
    let group = succeeded(club.call("anna", post("/api/v1/bookings/group").json(&body)).await);
    let seat = group["bookings"][0]["id"].as_str().expect("an id");
    succeeded(club.try_move("boris", seat, "03-17", (9, 10)).await);
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let link = browser.open("/bookings").await.links("/groups/").pop().expect("the group");
    let page = browser.open(&link).await;
    let heading =
        page.text.split("<h1>").nth(1).and_then(|it| it.split('<').next()).expect("a heading");
    assert!(
        heading.starts_with("Tuesday, 10") && page.text.contains("no longer part of the group"),
        "{}",
        page.text
    );
    browser.submit(&page.form(&format!("{link}/cancel"))).await;
    assert!(browser.open("/bookings").await.links("/groups/").is_empty());
}
