//! Tells public holidays from the other days of a public calendar, by their publishers' marks.

/// How a description begins in the calendars of Google and Thunderbird.
const OBSERVANCE_LABELS: [&str; 4] =
    ["observance", "season", "silent day", "clock change/daylight saving time"];
const REGIONAL_LABELS: [&str; 4] =
    ["local holiday", "common local holiday", "state holiday", "state legal holiday"];
/// How Google begins the list of a holiday's regions.
const REGION_LISTS: [&str; 2] = ["public holiday in", "feiertag in"];
/// The remarks that Google and Office Holidays add to a name, in brackets.
const REGIONAL_WORDS: [&str; 3] = ["regional", "régional", "региональн"];

/// Of several events on one date, the first kind counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DayKind {
    /// Also every day of a calendar without marks, such as a government's or the owner's own.
    Public,
    /// Its publisher lists holidays and observances alike.
    Unmarked,
    Regional,
    Observance,
}

impl DayKind {
    /// `description` is as the file has it, with its escapes.
    pub(super) fn of(summary: &str, description: &str, mixes_days: bool) -> Self {
        let summary = summary.to_lowercase();
        let (first_line, rest) = description.split_once("\\n").unwrap_or((description, ""));
        let label = first_line.split(" - ").next().unwrap_or_default().trim().to_lowercase();
        let (name, brackets) = summary.split_once('(').unwrap_or(("", ""));

        // In every language, Google's second line gives the way to the setting that hides them.
        let can_be_hidden =
            rest.contains("Google") && rest.split_whitespace().any(|word| word == ">");
        if can_be_hidden
            || OBSERVANCE_LABELS.contains(&&*label)
            || brackets.contains("not a public holiday")
        {
            return Self::Observance;
        }

        // Thunderbird sets the regions off with two spaces.
        let names_regions = name.ends_with("  ")
            || !brackets.is_empty() && REGION_LISTS.iter().any(|list| label.starts_with(list));
        if names_regions
            || REGIONAL_LABELS.contains(&&*label)
            || REGIONAL_WORDS.iter().any(|word| brackets.contains(word))
        {
            Self::Regional
        } else if mixes_days {
            Self::Unmarked
        } else {
            Self::Public
        }
    }

    /// Why a space may well be open on such a day.
    pub(super) fn doubt(self) -> Option<&'static str> {
        match self {
            Self::Public => None,
            Self::Unmarked => Some("unmarked"),
            Self::Regional => Some("regional"),
            Self::Observance => Some("observance"),
        }
    }
}
