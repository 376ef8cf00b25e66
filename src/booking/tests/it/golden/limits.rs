//! Golden bytes of the refusal that names its limit.

use mesto_booking::model::Limited;

use super::Golden;

#[test]
fn a_limit_is_named_from_format_11() {
    let mut golden = Golden::open("limits");
    golden.pin("full_in_format_10", Limited::SeriesParts.refusal(16, 10));
    golden.pin("full_of_series_parts", Limited::SeriesParts.refusal(16, 11));
}
