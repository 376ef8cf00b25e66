//! "Rooms and desks": the lists, the page of one place, and taking places out of service.

use serde_json::{Value, json};

use super::{
    admin::admin,
    browser::{Browser, Form},
};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, Response, get},
};

const PLACES: &str = "/admin/spaces/berlin/places";
const BLOCKS: &str = "/admin/spaces/berlin/blocks";
const ASSIGNMENTS: &str = "/admin/spaces/berlin/assignments";

fn page_of(place: &str) -> String {
    format!("{PLACES}/{place}")
}

/// The row of a place in a list.
fn row_of<'a>(list: &'a Response, place: &str) -> &'a str {
    let (_, rest) = list.text.split_once(&page_of(place)).expect("the place is listed");
    rest.split("</tr>").next().expect("the row ends")
}

async fn hall_of(club: &Club) -> String {
    let space = club.app.send(get("/api/v1/spaces/berlin")).await;
    space.body["halls"][0]["id"].as_str().expect("a hall").to_owned()
}

/// The address to which a place's details and position are sent.
async fn edit_path(club: &Club, place: &str) -> String {
    format!("/admin/spaces/berlin/halls/{}/desks/{place}/edit", hall_of(club).await)
}

async fn blocks(club: &Club) -> Vec<Value> {
    club.read("spaces/berlin/blocks").await["items"].as_array().expect("items").clone()
}

fn on_day(form: Form, date: &str) -> Form {
    form.fill("starts_at", date).fill("ends_at", date)
}

async fn floor_form(club: &Club, root: &mut Browser<'_>) -> Form {
    let floors = root.open(&format!("{PLACES}?tab=floors")).await;
    let link = format!("{BLOCKS}?hall={}", hall_of(club).await);
    assert_eq!(floors.links(&link).len(), 1);
    root.open(&link).await.form(BLOCKS)
}

#[tokio::test]
async fn only_the_kinds_that_exist_have_a_tab() {
    let club = Club::new(&[]).await;
    let list = admin(&club.app).await.open(PLACES).await;

    assert!(list.text.contains("aria-current=\"page\">Rooms 1<"), "{}", list.text);
    assert!(list.text.contains(">Desks 1<"));
    assert!(!list.text.contains("tab=parking"));
}

#[tokio::test]
async fn a_rooms_row_says_how_it_differs() {
    let club = Club::new(&[]).await;
    let mut root = admin(&club.app).await;
    let usual = root.open(PLACES).await;
    assert!(row_of(&usual, &club.room).contains(">Standard<"));

    let own = json!({"charge_percent": 200, "rules": {"longest_slots": 2, "buffer_minutes": 5}});
    club.change(&format!("desks/{}", club.room), own).await;
    let block =
        json!({"desks": [club.room], "starts_at": local("03-05", 9), "ends_at": local("03-06", 9)});
    succeeded(club.admin_post("spaces/berlin/blocks", &block).await);

    let list = root.open(PLACES).await;
    let row = row_of(&list, &club.room);
    for said in ["A booking lasts from", ">Gap<", "Double", "Out from Thu, 5"] {
        assert!(row.contains(said), "{said}: {row}");
    }
}

#[tokio::test]
async fn a_long_list_has_pages_and_a_search() {
    let club = Club::new(&[]).await;
    club.add_desks(30).await;
    let mut root = admin(&club.app).await;
    let listed = |list: &Response| list.links(&page_of("")).len();

    let first = root.open(&format!("{PLACES}?tab=desk")).await;
    let next = first.links(PLACES).into_iter().find(|link| link.contains("offset=16"));
    let second = root.open(&next.expect("a next page")).await;
    let found = root.open(&format!("{PLACES}?tab=desk&q=n-2")).await;

    // The search finds N-2, and N-20 to N-29.
    assert_eq!([listed(&first), listed(&second), listed(&found)], [16, 15, 11]);
}

#[tokio::test]
async fn a_selection_gets_its_own_codes_and_its_own_block_form() {
    let club = Club::new(&[]).await;
    club.add_desks(3).await;
    let mut root = admin(&club.app).await;

    // The checkbox in the heading sends all ids in one value, beside those of the rows.
    let selection = format!("desks={0}+{1}&desks={0}", club.desk, club.room);
    let codes = root.open(&format!("/admin/spaces/berlin/codes?{selection}")).await;
    let form = root.open(&format!("{BLOCKS}?{selection}&new=yes")).await;

    assert_eq!(codes.text.matches("Scan to check in").count(), 2);
    assert_eq!(form.text.matches("name=\"desks\"").count(), 2);
    for place in [&club.desk, &club.room] {
        assert!(form.text.contains(&format!("value=\"{place}\" checked")));
    }
}

#[tokio::test]
async fn adding_a_room_starts_with_that_kind() {
    let club = Club::new(&[]).await;
    let mut root = admin(&club.app).await;
    let action = edit_path(&club, "new").await;

    let link = root.open(PLACES).await.links(&action).remove(0);
    let form = root.open(&link).await.form(&action);
    root.submit(&form.fill("label", "Oak")).await;

    assert!(root.open(PLACES).await.text.contains(">Rooms 2<"));
}

#[tokio::test]
async fn saving_one_fold_of_a_room_keeps_the_others() {
    let club = Club::new(&[]).await;
    let mut root = admin(&club.app).await;
    let action = format!("/admin/desks/{}", club.room);
    let edit = edit_path(&club, &club.room).await;
    let price = format!("{}/price", page_of(&club.room));

    let edits = [
        (&edit, "capacity", "capacity", "7"),
        (&edit, "features", "features", "whiteboard"),
        (&action, "was_description", "description", "Bright"),
        (&action, "charge_percent", "charge_percent", "150"),
        (&action, "fold", "approval", "yes"),
        (&edit, "x", "x", "33"),
        (&price, "code", "code", "OAK"),
        (&edit, "label", "label", "Oak"),
    ];
    for (action, with_field, name, value) in edits {
        let form = root.open(&page_of(&club.room)).await.form_with(action, with_field);
        let saved = root.submit(&form.fill(name, value)).await;
        assert!(saved.header("location").starts_with(&page_of(&club.room)), "{name}");
    }

    let room = club.read(&format!("desks/{}", club.room)).await;
    let expected = json!({
        "capacity": 7, "features": ["whiteboard"], "description": "Bright", "charge_percent": 150,
        "approval": true, "x": 33, "code": "OAK", "label": "Oak", "kind": "room",
    });
    for (name, value) in expected.as_object().expect("an object") {
        assert_eq!(&room[name], value, "{name}");
    }
}

#[tokio::test]
async fn a_refused_fold_is_the_only_open_one_and_still_says_what_is_saved() {
    let club = Club::new(&[]).await;
    let mut root = admin(&club.app).await;
    let edit = edit_path(&club, &club.desk).await;

    let form = root.open(&page_of(&club.desk)).await.form_with(&edit, "label");
    let refused = root.submit(&form.fill("features", "sauna").fill("capacity", "many")).await;

    assert_eq!(refused.status, 422);
    assert_eq!(refused.text.matches("name=\"place\" open").count(), 1);
    assert_eq!(refused.form_with(&edit, "label").value("features"), "sauna");
    assert!(refused.text.contains(">No amenities<"));
}

#[tokio::test]
async fn the_old_address_of_a_desks_form_leads_to_its_page() {
    let club = Club::new(&[]).await;
    let old = admin(&club.app).await.open(&edit_path(&club, &club.desk).await).await;
    assert_eq!(old.header("location"), page_of(&club.desk));
}

#[tokio::test]
async fn a_desk_is_assigned_on_its_page() {
    let club = Club::new(&["anna"]).await;
    let mut root = admin(&club.app).await;

    let form = root.open(&page_of(&club.desk)).await.form(ASSIGNMENTS);
    let saved = root.save(&form.fill("assigned_to", &email("anna"))).await;

    assert!(saved.header("location").starts_with(&page_of(&club.desk)));
    let list = root.open(&format!("{PLACES}?tab=desk")).await;
    assert!(row_of(&list, &club.desk).contains("anna"));
}

#[tokio::test]
async fn a_desk_that_is_switched_off_returns_to_service_on_its_page() {
    let club = Club::new(&[]).await;
    let mut root = admin(&club.app).await;
    let desk = format!("desks/{}", club.desk);
    club.change(&desk, json!({"active": false})).await;

    let form = root.open(&page_of(&club.desk)).await.form(&format!("/admin/{desk}/service"));
    let saved = root.submit(&form).await;

    assert!(saved.header("location").starts_with(&page_of(&club.desk)));
    assert_eq!(club.read(&desk).await["active"], true);
}

#[tokio::test]
async fn only_the_bookings_that_were_listed_are_cancelled() {
    let club = Club::new(&["anna"]).await;
    club.book("anna", &club.desk, "03-04", (9, 10)).await;
    club.book("anna", &club.desk, "03-05", (9, 10)).await;
    let mut root = admin(&club.app).await;
    let form = root.open(&page_of(&club.desk)).await.form(BLOCKS);
    let cancelling =
        |page: &Response| page.form(BLOCKS).fill("desks", &club.desk).fill("cancel", "yes");

    let asked = root.submit(&on_day(form, "2026-03-04")).await;
    let asked_again = root.submit(&on_day(cancelling(&asked), "2026-03-05")).await;
    assert_eq!(asked_again.status, 409);
    assert_eq!(club.active("anna").await.len(), 2);

    assert_eq!(root.submit(&cancelling(&asked_again)).await.status, 303);
    assert_eq!(club.active("anna").await.len(), 1);
}

#[tokio::test]
async fn a_floors_bookings_are_shown_before_it_is_blocked() {
    let club = Club::new(&["anna"]).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    let mut root = admin(&club.app).await;

    let form = floor_form(&club, &mut root).await;
    let asked = root.submit(&on_day(form, "2026-03-04")).await;
    assert_eq!(asked.status, 409);
    assert!(asked.text.contains("anna"));
    assert!(blocks(&club).await.is_empty());

    let blocked = root.submit(&asked.form(BLOCKS).fill("cancel", "yes")).await;
    assert!(root.follow(&blocked).await.words().contains("1 booking cancelled."));
    assert!(club.active("anna").await.is_empty());
}

#[tokio::test]
async fn a_floor_of_several_blocks_is_one_row_and_returns_in_one_action() {
    let club = Club::new(&[]).await;
    club.add_desks(70).await;
    let mut root = admin(&club.app).await;

    let form = floor_form(&club, &mut root).await;
    let blocked = root.submit(&on_day(form, "2026-03-04")).await;
    let list = root.follow(&blocked).await;
    let parts = blocks(&club).await;
    assert_eq!(parts.len(), 2);
    assert_eq!(list.text.matches(">Return to service<").count(), 1);

    let first = parts[0]["id"].as_str().expect("an id");
    let lift = list.form(&format!("{BLOCKS}/{first}/remove"));
    for _ in 0..2 {
        assert_eq!(root.submit(&lift).await.status, 303);
    }
    assert!(blocks(&club).await.is_empty());
}

#[tokio::test]
async fn the_front_desk_blocks_a_floor_but_has_no_page_of_a_place() {
    let club = Club::new(&[]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    for path in [PLACES, &page_of(&club.room)] {
        assert_eq!(desk.open(path).await.status, 404, "{path}");
    }

    let list = desk.open(BLOCKS).await;
    assert!(list.links(PLACES).is_empty());
    let form = desk.open(&list.links(&format!("{BLOCKS}?hall="))[0]).await.form(BLOCKS);
    assert_eq!(desk.submit(&on_day(form, "2026-03-04")).await.status, 303);
    assert_eq!(blocks(&club).await.len(), 1);
}

#[tokio::test]
async fn an_earlier_releases_room_form_comes_back_whole() {
    let club = Club::new(&[]).await;
    let mut root = admin(&club.app).await;
    let action = format!("/admin/desks/{}", club.room);

    let mut form =
        root.open(&format!("{PLACES}/{}", club.room)).await.form_with(&action, "charge_percent");
    form.fields.retain(|(name, _)| name != "fold");
    let form = form.fill("description", "Bright").fill("code", "OAK");
    let refused = root.submit(&form.fill("charge_percent", "99999")).await;
    let saved = root.submit(&refused.form(&action).fill("charge_percent", "200")).await;

    let page = root.follow(&saved).await.words();
    assert!(["Bright", "OAK", "Double"].iter().all(|said| page.contains(said)), "{page}");
}

#[tokio::test]
async fn a_new_room_gets_a_free_position_and_the_limits_that_all_rooms_share() {
    let club = Club::new(&["anna"]).await;
    let mut root = admin(&club.app).await;
    let new = format!("/admin/spaces/berlin/halls/{}/desks/new/edit", hall_of(&club).await);
    let mut add_room = async |label: &str| {
        let form = root.open(&format!("{new}?kind=room")).await.form(&new);
        assert_eq!(root.submit(&form.fill("label", label)).await.status, 303);

        let space = club.app.succeeds(get("/api/v1/spaces/berlin").token(OPERATOR)).await;
        let places = space["halls"][0]["desks"].as_array().expect("a list");
        places.iter().find(|place| place["label"] == label).expect("the room").clone()
    };

    let elm = add_room("Elm").await;
    let elm_id = elm["id"].as_str().expect("an id");
    club.change(&format!("desks/{elm_id}"), json!({"rules": {"longest_slots": 2}})).await;
    let own = json!({"rules": {"longest_slots": 2, "minimum_notice_minutes": 10_000}});
    club.change(&format!("desks/{}", club.room), own).await;
    let kiln = add_room("Kiln").await;
    assert_ne!([&kiln["x"], &kiln["y"]], [&elm["x"], &elm["y"]]);

    let kiln = kiln["id"].as_str().expect("an id");
    let too_long = club.try_book("anna", kiln, "03-03", (9, 12)).await;
    assert!(too_long.status.is_client_error(), "{too_long:?}");
    club.book("anna", kiln, "03-03", (9, 11)).await;
}
