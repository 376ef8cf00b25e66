//! Importing desks: new halls and zones, the automatic layout, updates and limits.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::{berlin, counts, import, problems, read};
use crate::api::fixture::Fixture;

fn desk<'a>(hall: &'a Value, label: &str) -> &'a Value {
    let mut desks = hall["desks"].as_array().expect("desks").iter();
    desks.find(|desk| desk["label"] == label).expect("the desk")
}

#[tokio::test]
async fn desks_are_merged_into_a_hall() {
    let app = Fixture::with_space().await;
    let before = read(&app, "spaces/nevsky/halls/Main").await;
    let file = "hall;label;zone;kind;capacity;features;x;y\n\
                main;a-1;;;;;;\n\
                Main;A-2;by the window;;;Lamp;;\n\
                Main;05;Garden;;;Monitor, standing desk;;\n\
                Main;Vega;;room;6;;900;700\n\
                Main;05;;;;;;\n\
                Main;Far;Nowhere;;;;20000;5\n\
                Main;Big;;room;5000;;;\n\
                ;Lost;;;;;;\n";
    let report = import(&app, "desks?space=nevsky", file).await;
    assert_eq!(counts(&report), [2, 1, 1, 4], "{report}");
    assert_eq!(
        problems(&report),
        ["6 label duplicate", "7 x out_of_range", "8 capacity out_of_range", "9 hall missing"]
    );
    let hall = read(&app, "spaces/nevsky/halls/Main").await;
    for label in ["A-1", "A-3", "A-4"] {
        assert_eq!(desk(&hall, label), desk(&before, label));
    }
    assert_eq!(hall["zones"].as_array().map(Vec::len), Some(3));
    assert_eq!(desk(&hall, "A-2")["zone"], desk(&hall, "A-3")["zone"]);
    assert_eq!(desk(&hall, "A-2")["features"], json!(["lamp"]));
    assert_eq!(desk(&hall, "A-2")["rotation"], 90);
    let features = json!(["monitor", "standing-desk"]);
    assert_eq!(desk(&hall, "05")["features"], features);
    assert_eq!(desk(&hall, "Vega")["capacity"], 6);
    assert!(hall["plan"]["width"].as_u64() > Some(900), "{hall}");
}

#[tokio::test]
async fn a_new_hall_is_laid_out_and_filled_to_its_limit() {
    let app = berlin().await;
    let mut file = "hall,label,zone\nCellar,1,\n".to_owned();
    for number in 0..501 {
        writeln!(file, "Loft,{number},Zone {}", number / 100).expect("a string");
    }
    let report = import(&app, "desks", file).await;
    assert_eq!(counts(&report), [501, 0, 0, 1]);
    assert_eq!(problems(&report), ["503 label full"]);
    let hall = read(&app, "spaces/spree/halls/Loft").await;
    assert_eq!(hall["zones"].as_array().map(Vec::len), Some(5));
    let at = |desk: &Value| ["x", "y"].map(|axis| desk[axis].as_u64().expect("a number"));
    let all: Vec<_> = hall["desks"].as_array().expect("desks").iter().map(at).collect();
    for (number, [x, y]) in all.iter().enumerate() {
        let is_apart = |other: &[u64; 2]| x.abs_diff(other[0]) > 120 || y.abs_diff(other[1]) > 120;
        assert!(all[..number].iter().all(is_apart), "{x}, {y}");
    }
    assert_eq!(desk(&hall, "0")["y"], desk(&hall, "1")["y"]);
}
