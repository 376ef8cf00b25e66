//! The card "Who joins and leaves" at month's end.

use serde_json::json;

use super::{admin::admin, browser::Browser};
use crate::api::club::{Club, email, succeeded};
use crate::api::{fixture::OPERATOR, imports};

/// The card's markup; empty if the page has none.
async fn card(club: &Club, query: &str) -> String {
    let mut root = Browser::signed_in_as(&club.app, &email("root")).await;
    let page = root.open(&format!("/admin/statement?{query}")).await;
    assert_eq!(page.status, 200);

    let rest = page.text.split_once("id=\"turnover\"").unwrap_or_default().1;
    rest.split_once("</section>").unwrap_or_default().0.to_owned()
}

/// The text of each row.
fn rows(card: &str) -> Vec<String> {
    let items = card.split("<li>").skip(1).filter_map(|item| item.split("</li>").next());
    let in_words = |item: &str| {
        let texts = item.split('<').filter_map(|part| Some(part.split_once('>')?.1.trim()));
        let words: Vec<_> = texts.filter(|text| !text.is_empty()).collect();
        words.join(" ").replace("@example.com", "").replace('\u{a0}', " ")
    };
    items.map(in_words).collect()
}

#[tokio::test]
async fn the_card_lists_this_month_and_the_next() {
    let club = Club::new(&["anna", "boris", "clara", "dora", "emil", "finn"]).await;
    admin(&club.app).await;
    club.add_plan("Flex", &[]).await;
    club.add_plan("Lite", &[]).await;
    for name in ["anna", "boris", "clara", "emil", "finn"] {
        club.set(name, json!({"plan": "Flex"})).await;
    }

    succeeded(club.end("anna", "04-01", false).await);
    succeeded(club.end("boris", "05-31", false).await);
    let pause = json!({"from": "2026-04-20", "until": "2026-05-10"});
    succeeded(club.admin_post(&format!("users/{}/membership/pause", email("clara")), &pause).await);
    club.set("dora", json!({"plan": "Lite", "plan_from": "2026-05-01"})).await;
    club.set("emil", json!({"plan_until": "2026-04-30"})).await;
    club.set("finn", json!({"plan": "Lite", "plan_from": "2026-05-01"})).await;
    club.go_to("04-02", 9).await;

    let april = card(&club, "month=2026-04").await;
    assert_eq!(
        rows(&april),
        [
            "anna Flex Left Wed, 1 Apr",
            "clara Flex Paused from Mon, 20 Apr",
            "emil Flex Leaves Thu, 30 Apr",
            "dora Lite Joins Fri, 1 May",
            "clara Flex Returns Mon, 11 May",
            "boris Flex Leaves Sun, 31 May",
        ]
    );
    let anna = club.id_of("anna").await;
    assert!(april.contains(&format!("/admin/users/{}", anna.as_str().expect("an id"))));

    let march = rows(&card(&club, "month=2026-03").await);
    assert_eq!(march.iter().filter(|row| row.ends_with("Flex Joined Mon, 2 Mar")).count(), 5);
    assert_eq!(card(&club, "month=2026-06").await, "");
    assert_eq!(card(&club, "month=2026-04&q=anna").await, "");
}

#[tokio::test]
async fn the_newcomers_of_an_import_hide_nobody_who_leaves() {
    let club = Club::new(&["anna"]).await;
    admin(&club.app).await;
    let addresses: String = (0..3_000).map(|number| format!("m{number}@example.com\n")).collect();
    let file = format!("email\n{addresses}");
    succeeded(imports::send(&club.app, OPERATOR, "members", file.as_bytes()).await);
    succeeded(club.end("anna", "04-30", false).await);

    let card = card(&club, "month=2026-03").await;
    let rows = rows(&card);
    assert_eq!(rows.len(), 26);
    assert_eq!(rows[25], "anna Leaves Thu, 30 Apr");
    assert!(card.replace(',', "").contains("Not listed: 2976"), "{card}");
}
