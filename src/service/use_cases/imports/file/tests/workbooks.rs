//! Tests of XLSX files.

use std::assert_matches;
use std::io::{Cursor, Write as _};

use proptest::prelude::*;
use rust_xlsxwriter::{Format, Workbook, Worksheet};
use zip::{ZipWriter, write::SimpleFileOptions};

use super::*;

fn zipped(parts: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in parts {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// The styles 1 to 4 show a date, a date with a time, a time, and three digits. The one shared
/// string is `shared`.
fn workbook(sheets: [&str; 2], is_1904: bool, shared: &str) -> Vec<u8> {
    let kind = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let link = |id: &str, to: &str, target: &str| {
        format!(r#"<Relationship Id="{id}" Type="{kind}/{to}" Target="{target}"/>"#)
    };
    let links = |links: &str| format!("<Relationships>{links}</Relationships>");
    let [one, two] =
        sheets.map(|rows| format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"));
    let styles = r#"<styleSheet><numFmts><numFmt numFmtId="164" formatCode="000"/></numFmts><cellXfs><xf numFmtId="0"/>
        <xf numFmtId="14"/><xf numFmtId="22"/><xf numFmtId="20"/><xf numFmtId="164"/></cellXfs></styleSheet>"#;
    let book = format!(
        r#"<workbook xmlns:r="{kind}"><workbookPr date1904="{}"/><sheets><sheet name="One" r:id="a"/><sheet name="Two" r:id="b"/></sheets></workbook>"#,
        u8::from(is_1904)
    );
    let to_sheets =
        [link("a", "worksheet", "worksheets/1.xml"), link("b", "worksheet", "worksheets/2.xml")];
    zipped(&[
        ("_rels/.rels", &links(&link("w", "officeDocument", "xl/workbook.xml"))),
        ("xl/workbook.xml", &book),
        ("xl/_rels/workbook.xml.rels", &links(&to_sheets.concat())),
        ("xl/styles.xml", styles),
        ("xl/sharedStrings.xml", &format!("<sst><si><t>{shared}</t></si></sst>")),
        ("xl/worksheets/1.xml", &one),
        ("xl/worksheets/2.xml", &two),
    ])
}

fn row(texts: &[&str], numbers: &[(u8, f64)]) -> String {
    let texts = texts.iter().map(|text| format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#));
    let numbers =
        numbers.iter().map(|(style, value)| format!(r#"<c s="{style}"><v>{value}</v></c>"#));
    format!("<row>{}</row>", String::from_iter(texts.chain(numbers)))
}

#[test]
fn dates_and_numbers_are_read_as_the_sheet_shows_them() {
    for (is_1904, day) in [(false, 46_461.0), (true, 44_999.0)] {
        let list = [
            "<row/>".to_owned(),
            row(&["email", "desk", "start", "end"], &[]),
            row(&["a@b.c"], &[(0, 12.0), (2, day + 0.416_666_666), (3, 0.5)]),
            row(&["a@b.c"], &[(4, 7.0), (2, day), (2, day + 1.0)]),
            row(&["a@b.c"], &[(0, 1.5), (1, day), (1, day)]),
            r#"<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>"#.to_owned(),
        ];
        let file = workbook([&row(&["Notes"], &[]), &list.concat()], is_1904, "");
        assert_eq!(
            lines(file, FileKind::Bookings),
            [
                "3: a@b.c|12|2027-03-15 10:00|2027-03-15 12:00",
                "4: a@b.c|007|2027-03-15 00:00|2027-03-16 00:00",
                "5: a@b.c|1.5|2027-03-15 00:00|2027-03-16 00:00",
            ]
        );
    }
}

#[test]
fn two_lists_and_other_archives_are_refused() {
    let list = row(&["hall", "label"], &[]) + &row(&["Loft", "1"], &[]);
    let error = refusal(workbook([&list, &list], false, ""), FileKind::Desks);
    assert!(error.to_string().contains(r#""One" and "Two" each have such a list"#), "{error}");
    let error = refusal(zipped(&[("content.xml", "")]), FileKind::Desks);
    assert_eq!(error, FileError::UnsupportedFormat("OpenDocument (ODS)"));
}

#[test]
fn a_small_file_cannot_take_much_memory() {
    let repeated = r#"<row><c t="s"><v>0</v></c></row>"#.repeat(30_000);
    let shared = workbook([&repeated, ""], false, &"x".repeat(1 << 20));
    let format =
        format!(r#"<numFmt formatCode="{}"/>{}"#, "0".repeat(100_000), "<xf/>".repeat(10_000));
    let styles = zipped(&[("xl/workbook.xml", ""), ("xl/styles.xml", &format)]);
    for file in [shared, styles] {
        assert_eq!(refusal(file, FileKind::Desks), FileError::UnpacksTooLarge);
    }
    // The archive states one byte where there are megabytes.
    let mut file = zipped(&[("xl/workbook.xml", &"<a/>".repeat(250_000))]);
    let directory = file.windows(4).rposition(|it| it == b"PK\x01\x02").unwrap();
    for at in [22, directory + 24] {
        file[at..at + 4].copy_from_slice(&1_u32.to_le_bytes());
    }
    let code = refusal(file, FileKind::Desks).code();
    assert_matches!(code, "unpacks_too_large" | "unreadable_file", "{code}");
}

/// Adds a sheet whose rows have commas between their cells.
fn sheet<'a>(book: &'a mut Workbook, name: &str, rows: &[&str]) -> &'a mut Worksheet {
    let sheet = book.add_worksheet().set_name(name).unwrap();
    for (row, cells) in (0..).zip(rows) {
        sheet.write_row(row, 0, cells.split(',')).unwrap();
    }
    sheet
}

#[test]
fn no_sheet_with_the_list_is_dropped() {
    let mut book = Workbook::new();
    sheet(&mut book, "People", &["email,name", "a@b.c,Ann"]);
    sheet(&mut book, "March", &["email,desk,date", "a@b.c,1,2027-03-15"]);
    sheet(&mut book, "April", &["email,desk,date,title", "a@b.c,2,2027-04-15,Talk"]);
    sheet(&mut book, "May", &["a@b.c,3,2027-05-15,Talk"]);
    let file = book.save_to_buffer().unwrap();
    let names = ["March", "April", "May"].map(String::from);
    assert_eq!(refusal(&file, FileKind::Bookings), FileError::SeveralSheets(names.into()));
    assert_eq!(lines(&file, FileKind::Members), ["2: a@b.c|Ann"]);
    let of = |name: &str| {
        lines_with(
            &file,
            FileKind::Bookings,
            &Options { sheet: Some(name.into()), ..Options::default() },
        )
    };
    assert!(of("march").unwrap()[0].starts_with("2: a@b.c|1|2027-03-15"));
    assert_eq!(of("June"), Err("unknown_sheet"));
}

/// The row of a desk whose label and capacity are numbers in this format.
fn formatted(number: f64, code: &str) -> String {
    let mut book = Workbook::new();
    let format = Format::new().set_num_format(code);
    let desks = sheet(&mut book, "Desks", &["label,capacity"]);
    desks.write_with_format(1, 0, number, &format).unwrap();
    desks.write_with_format(1, 1, 8, &format).unwrap();
    lines(book.save_to_buffer().unwrap(), FileKind::Desks).remove(0)
}

#[test]
fn a_label_is_read_as_its_format_shows_it() {
    for (number, code, shown) in [
        (1.1, "0.00", "1.10"),
        (12.0, "\"A-\"0", "A-12"),
        (7.0, "\\D\\-00", "D-07"),
        (214.0, "0-00", "2-14"),
    ] {
        assert_eq!(formatted(number, code), format!("2: {shown}|8"), "{code}");
    }
    assert_eq!(formatted(1.0, &"0".repeat(20)), "2: malformed|label");
    let mut book = Workbook::new();
    let format = Format::new().set_num_format("\"A-\"@");
    sheet(&mut book, "Desks", &["label"]).write_with_format(1, 0, "x", &format).unwrap();
    assert_eq!(lines(book.save_to_buffer().unwrap(), FileKind::Desks), ["2: A-x"]);
}

#[test]
fn a_merged_value_holds_for_each_of_its_rows() {
    let mut book = Workbook::new();
    let desks = sheet(&mut book, "Desks", &["", "label,kind", "Orion", "Vega", "", "1"]);
    desks.merge_range(0, 0, 0, 1, "All desks", &Format::new()).unwrap();
    desks.merge_range(2, 1, 4, 1, "room", &Format::new()).unwrap();
    let bookings = sheet(
        &mut book,
        "Bookings",
        &["email,desk,date,from,to", "a@b.c,1,2027-03-15", "d@b.c,2,2027-03-15"],
    );
    for (column, time) in [(3, "09:00"), (4, "10:00")] {
        bookings.merge_range(1, column, 2, column, time, &Format::new()).unwrap();
    }
    let file = book.save_to_buffer().unwrap();
    assert_eq!(lines(&file, FileKind::Desks), ["3: Orion|room", "4: Vega|room", "6: 1"]);
    assert_eq!(lines(&file, FileKind::Bookings)[1], "3: d@b.c|2|2027-03-15 09:00|2027-03-15 10:00");
}

#[test]
fn a_formula_without_a_result_is_not_an_empty_cell() {
    let desk = |cell: &str| row(&["1"], &[]).replace("</row>", &format!("{cell}</row>"));
    let rows = [
        row(&["label", "kind"], &[]),
        desk("<c><f>C1</f><v/></c>"),
        desk(r#"<c t="str"><f>C1</f><v></v></c>"#),
    ];
    let file = workbook([&rows.concat(), ""], false, "");
    assert_eq!(lines(file, FileKind::Desks), ["2: malformed|kind", "3: 1"]);
}

proptest! {
    #[test]
    fn any_number_format_gives_a_label_or_a_refusal(
        code in r#"([0#?.,%/;@_*: dmyhsE+é-]|\[h\]|\[>1\]|"a"|0000){1,10}"#,
        number in prop_oneof![-9e15..9e15, -2.0..50_000.0],
    ) {
        let line = formatted(number, &code);
        prop_assert!(line.starts_with("2: "), "{}", line);
    }
}

#[test]
fn a_shared_string_counts_each_time_that_it_is_used() {
    let list = row(&["email"], &[]) + &row(&["a@b.c"], &[]);
    for (bytes, uses) in [(200_000, 1), (100_000, 2_000)] {
        let far_cells = r#"<c r="ZZ3" t="s"><v>0</v></c>"#.repeat(uses);
        let sheet = format!("{list}<row>{far_cells}</row>");
        let file = workbook([&sheet, ""], false, &"a".repeat(bytes));
        assert_eq!(refusal(file, FileKind::Members), FileError::UnpacksTooLarge);
    }
}
