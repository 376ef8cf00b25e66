//! Tests of CSV files: separators, encodings, headers and limits.

use proptest::prelude::*;

use super::*;
use crate::use_cases::{Csv, Dialect};

/// Russian letters in Windows-1251, and the others in Windows-1252.
fn legacy(letter: char) -> u8 {
    let code = u32::from(letter);
    u8::try_from(code.checked_sub(0x350).unwrap_or(code)).unwrap()
}

#[test]
fn separators_encodings_and_line_ends_do_not_matter() {
    let russian = ["Список участников\n\nЭл. почта;ФИО;Роль\n", "Анна Иванова", "Администратор"];
    let german = ["Liste\n;;\n E-MAIL ;Name;role\n", "Jörg Müller", "admin"];
    for [head, name, role] in [russian, german] {
        for (separator, end) in [(";", "\r\n"), (",", "\n"), ("\t", "\r"), ("|", "\n"), ("~", "\n")]
        {
            let text = format!("{head}\u{a0}a@example.com; \"{name}\";{role}\n;;\n\nb@example.com");
            let text = text.replace(';', separator).replace('\n', end);
            let wide = |text: &str, bytes: fn(u16) -> [u8; 2]| {
                text.encode_utf16().flat_map(bytes).collect()
            };
            let files: [Vec<u8>; 7] = [
                text.clone().into(),
                format!("\u{feff}{text}").into(),
                format!("sep={separator}{end}{text}").into(),
                wide(&format!("\u{feff}{text}"), u16::to_be_bytes),
                wide(&text, u16::to_le_bytes),
                wide(&text, u16::to_be_bytes),
                text.chars().map(legacy).collect(),
            ];
            for file in files {
                let expected =
                    [format!("4: a@example.com|{name}|Admin"), "7: b@example.com".into()];
                assert_eq!(lines(&file, FileKind::Members), expected, "{file:?}");
            }
        }
    }
}

#[test]
fn the_headers_of_other_products_are_known() {
    let times = "2027-03-15 09:00,2027-03-15 10:00";
    for (file, expected) in [
        ("User,Area,Space,Enter,Leave\na@b.c,Loft,07,", "a@b.c|Loft|07"),
        ("User,Name,Area,Space,Enter,Leave\na@b.c,Ann Lee,Loft,07,", "a@b.c|Ann Lee|Loft|07"),
        ("User,Resource,Begin,End\nAnn Lee,07,", "Ann Lee|07"),
        ("Фамилия,Имя,Зал,Место,Начало,Окончание\nЛи,Анна,Лофт,07,", "Анна Ли|Лофт|07"),
    ] {
        let expected = format!("2: {expected}|2027-03-15 09:00|2027-03-15 10:00");
        assert_eq!(lines(format!("{file}{times}"), FileKind::Bookings), [expected]);
    }
    assert_eq!(lines("Username,Role\na@b.c,User", FileKind::Members), ["2: a@b.c|Member"]);
    let desks = "Name,Location,Capacity,Features,x,y\nOrion,Loft,8.0,\"TV; whiteboard\",10,20\nA,Loft,many\nB,Loft,,,1\n#N/A\nTotal,,8";
    assert_eq!(
        lines(desks, FileKind::Desks),
        [
            "2: Loft|Orion|8|TV+whiteboard|(10, 20)",
            "3: malformed|Capacity",
            "4: missing|y",
            "5: malformed|Name",
            "6: malformed|Name"
        ]
    );
}

#[test]
fn unknown_columns_can_be_previewed_and_assigned() {
    let file = b"Liste\nSali;Tunnus;Laji\nEG;01;desk\n";
    let table = FileTable::read(file, FileKind::Desks, &Options::default()).unwrap();
    assert_eq!(table.ignored(), ["Sali", "Tunnus", "Laji"]);
    assert_eq!(table.preview(5)[0].cells, ["EG", "01", "desk"]);
    assert_eq!(table.rows().unwrap_err(), FileError::MissingColumns(vec![Field::Label]));
    let assign = |columns: &[(usize, Field)]| Options {
        columns: columns.iter().map(|(at, field)| (*at, Some(*field))).collect(),
        ..Options::default()
    };
    let options = assign(&[(0, Field::Hall), (1, Field::Label)]);
    assert_eq!(lines_with(file, FileKind::Desks, &options).unwrap(), ["3: EG|01"]);
    let without_header =
        lines_with(b"a@b.c,Ann\nd@e.f,Dan", FileKind::Members, &assign(&[(0, Field::Email)]));
    assert_eq!(without_header.unwrap(), ["1: a@b.c", "2: d@e.f"]);
}

#[test]
fn refused_rows_come_back_with_their_reasons_and_without_passwords() {
    let file = b"name,Password,email\nAnn,hunter2,a@b.c\n=1+1,hunter2,\nLee, Dan,hunter2,d@e.f\n";
    let options = Options { columns: vec![(1, Some(Field::Plan))], ..Options::default() };
    let table = FileTable::read(file, FileKind::Members, &options).unwrap();
    let rows: Vec<_> = table.rows().unwrap().map(line).collect();
    assert_eq!(rows, ["2: a@b.c|Ann", "3: missing|email", "4: too_many_cells"]);
    assert!(!format!("{table:?} {:?}", table.preview(9)).contains("hunter2"));
    let refused = table.refused_csv([(4, "ragged".into()), (3, "no address".into())]);
    assert_eq!(
        String::from_utf8(refused).unwrap(),
        "\u{feff}name,email,reason\r\n'=1+1,,no address\r\nLee,,ragged,\r\n"
    );
}

#[test]
fn a_file_that_cannot_be_read_names_the_cause() {
    let refusal = |file: &[u8]| refusal(file, FileKind::Members);
    for file in ["email,name\na@b.c,\"Ann\nd@e.f,Dan", "email,name\na@b.c,\"Ann\nd@e.f,\"Dan\"\n"] {
        assert_eq!(refusal(file.as_bytes()), FileError::UnclosedQuote { row: 2 });
    }
    let rows = |rows: usize| format!("email\n{}", "a\n".repeat(rows)).into_bytes();
    for (file, code) in [
        (b"\xef\xbb\xbf \r\n;;".to_vec(), "empty_file"),
        (b"%PDF-1.7".to_vec(), "unsupported_format"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1".to_vec(), "unsupported_format"),
        (vec![0; 100], "unsupported_format"),
        (b"PK\x03\x04 cut off".to_vec(), "unreadable_file"),
        (b"email,name\na@b.c,J\xc3\xb6rg\nd@e.f,J\xf6rg".to_vec(), "unreadable_file"),
        (b"email,E-Mail\na@b.c,d@e.f".to_vec(), "duplicate_column"),
        ("email,".repeat(MAX_COLUMNS + 1).into_bytes(), "too_many_columns"),
        (vec![b'a'; MAX_FILE_BYTES + 1], "file_too_large"),
        (rows(MAX_ROWS + 1), "too_many_rows"),
    ] {
        assert_eq!(refusal(&file).code(), code);
    }
    let full = FileTable::read(&rows(MAX_ROWS), FileKind::Members, &Options::default());
    assert_eq!(full.unwrap().row_count(), MAX_ROWS);
    assert_eq!(lines("email,email\na@b.c,a@b.c\nemail,email", FileKind::Members), ["2: a@b.c"]);
}

proptest! {
    #[test]
    fn exported_text_is_read_back_unchanged(
        names in prop::collection::vec("[01'=@\",;eя.-]([01'=@\",;eя .-]{0,6}[01'=\",;я])?", 1..5),
        separator in prop::sample::select(vec![',', ';']),
    ) {
        let mut csv = Csv::new(Dialect::Spreadsheet { separator });
        csv.head(&["name", "email"], &[]);
        for name in &names {
            csv.name(name);
            csv.text("a@b.c");
            csv.end();
        }
        let expected: Vec<_> = (2..).zip(&names).map(|(row, name)| format!("{row}: a@b.c|{name}")).collect();
        prop_assert_eq!(lines(csv.finish(), FileKind::Members), expected);
    }

    #[test]
    fn any_text_gives_rising_rows_or_an_error(body in "([,;\"' \r\n\t\u{a0}\u{feff}\0a@1/:.-]|2027-03-15|9 PM){0,40}") {
        let file = format!("email,desk,start,end\n{body}");
        if let Ok(table) = FileTable::read(file.as_bytes(), FileKind::Bookings, &Options::default())
            && let Ok(rows) = table.rows()
        {
            let numbers: Vec<u32> = rows.map(|row| row.number).collect();
            prop_assert_eq!(numbers.len(), table.row_count());
            prop_assert!(numbers.is_sorted_by(|one, next| one < next));
        }
    }
}
