//! The words for a tariff in files and in the API, which are in English.

use mesto_booking::model::{Flat, Tariff};

/// Such as `day price, 20% off`; `None` for the listed price.
pub(super) fn in_words(tariff: Tariff) -> Option<String> {
    let flat = tariff.flat.map(|flat| match flat {
        Flat::Day => "day price".to_owned(),
        Flat::Agreed => "agreed".to_owned(),
    });
    let percent = (tariff.percent_off > 0).then(|| format!("{}% off", tariff.percent_off));

    let parts: Vec<_> = flat.into_iter().chain(percent).collect();
    (!parts.is_empty()).then(|| parts.join(", "))
}
