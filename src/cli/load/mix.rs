//! The request mix: the kinds of request and their weights.

use std::str::FromStr;

use anyhow::{Context as _, bail, ensure};

/// The kinds of request, in the order in which they are reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RequestKind {
    /// A query for the free desks on a day.
    Availability,
    /// Book a desk.
    Book,
    /// Cancel an own booking.
    Cancel,
}

impl RequestKind {
    /// Every kind.
    pub(super) const ALL: [Self; 3] = [Self::Availability, Self::Book, Self::Cancel];

    /// Its name on the command line and in reports.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Availability => "availability",
            Self::Book => "book",
            Self::Cancel => "cancel",
        }
    }

    /// Its place in [`RequestKind::ALL`].
    pub(super) fn position(self) -> usize {
        self as usize
    }
}

/// Weights of the kinds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mix {
    weights: [u32; RequestKind::ALL.len()],
}

impl Mix {
    /// The sum of the weights, at least 1.
    pub(super) fn total(&self) -> u32 {
        self.weights.iter().sum()
    }

    /// The kind for a number below [`Mix::total`].
    pub(super) fn pick(&self, mut number: u32) -> RequestKind {
        for kind in RequestKind::ALL {
            let weight = self.weights[kind.position()];
            if number < weight {
                return kind;
            }
            number -= weight;
        }
        RequestKind::Availability
    }

    /// Whether the kind is sent at all.
    pub(super) fn has(&self, kind: RequestKind) -> bool {
        self.weights[kind.position()] > 0
    }
}

impl FromStr for Mix {
    type Err = anyhow::Error;

    fn from_str(text: &str) -> anyhow::Result<Self> {
        let mut weights = [0; RequestKind::ALL.len()];
        for part in text.split(',') {
            let (name, weight) = part.split_once('=').context("write kind=weight,kind=weight")?;
            let Some(kind) = RequestKind::ALL.into_iter().find(|kind| kind.name() == name.trim())
            else {
                bail!("`{name}` is not one of availability, book, cancel");
            };
            let weight: u32 = weight
                .trim()
                .parse()
                .with_context(|| format!("the weight of {name} is not a number"))?;
            ensure!(weight <= 1_000_000, "the weight of {name} is above 1000000");
            weights[kind.position()] = weight;
        }

        let mix = Self { weights };
        ensure!(mix.total() > 0, "every weight is 0");
        ensure!(
            !mix.has(RequestKind::Cancel) || mix.has(RequestKind::Book),
            "without bookings there is nothing to cancel"
        );
        Ok(mix)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weights_are_kept_exactly() {
        let mix: Mix = "availability=80,book=15,cancel=5".parse().expect("a mix");
        let mut counts = [0; 3];
        for number in 0..mix.total() {
            counts[mix.pick(number).position()] += 1;
        }
        assert_eq!(counts, [80, 15, 5]);
    }

    #[test]
    fn a_kind_that_is_left_out_is_never_sent() {
        let mix: Mix = "book=1".parse().expect("a mix");
        assert_eq!(mix.total(), 1);
        assert_eq!(mix.pick(0), RequestKind::Book);
        assert!(!mix.has(RequestKind::Availability));
    }

    #[test]
    fn invalid_mix_is_refused() {
        for text in
            ["", "book", "book=", "book=x", "sleep=1", "book=0", "cancel=5", "book=99999999"]
        {
            assert!(text.parse::<Mix>().is_err(), "{text} was taken");
        }
    }
}
