//! Finding sets of nearby desks, for group suggestions.
//!
//! The *spread* of a set of places is the sum of the distances between all its pairs. Finding the
//! set of `n` places with the least spread is hard in general. Here, every place is tried as a
//! centre with its `n - 1` nearest neighbours, and the best of these *stars* are taken.
//!
//! That costs little more than a table of all distances, and is off by less than a factor of two.
//! Let `P` be the spread of the best set:
//!
//! 1. In that set, the distances from one place to the others add up to `2P / n` on average. So for
//!    some place they add up to no more than that.
//! 2. The same bound holds for that place's nearest neighbours, which form its star.
//! 3. No two places of the star are farther apart than by way of its centre, so its spread is at
//!    most `(n - 1) * 2P / n`.
//!
//! Compare A. Aggarwal, H. Imai, N. Katoh, S. Suri, "Finding k points with minimum diameter and
//! related problems", Journal of Algorithms 12, 1991, which does the same for the diameter.

use crate::model::Point;
use std::collections::BTreeSet;

/// Places near each other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cluster {
    /// The sum of the distances between any two, in plan units.
    pub spread: u64,
    /// The indices of the places, in order.
    pub members: Vec<usize>,
}

/// Returns at most `most` sets of `size` places, the least spread first. Sets that share no place
/// come before the others, so that the suggestions are real alternatives.
pub fn clusters(places: &[Point], size: usize, most: usize) -> Vec<Cluster> {
    if size == 0 || size > places.len() {
        return Vec::new();
    }

    let stars = (0..places.len()).map(|centre| star(places, centre, size));
    let ranked: BTreeSet<Cluster> = stars.collect();

    let mut used: BTreeSet<usize> = BTreeSet::new();
    let mut disjoint = Vec::new();
    let mut overlapping = Vec::new();
    for cluster in ranked {
        if cluster.members.iter().any(|member| used.contains(member)) {
            overlapping.push(cluster);
        } else {
            used.extend(&cluster.members);
            disjoint.push(cluster);
        }
    }

    disjoint.into_iter().chain(overlapping).take(most).collect()
}

/// The cluster of the place `centre` and its `size - 1` nearest neighbours.
fn star(places: &[Point], centre: usize, size: usize) -> Cluster {
    let mut nearest: Vec<(u64, usize)> =
        places.iter().map(|place| squared_distance(places[centre], *place)).zip(0..).collect();

    // The centre comes first even if other desks have the same position.
    nearest[centre].0 = 0;
    nearest.swap(0, centre);
    if size > 1 {
        nearest[1..].select_nth_unstable(size - 2);
    }

    let mut members: Vec<usize> = nearest[..size].iter().map(|(_, index)| *index).collect();
    members.sort_unstable();
    Cluster { spread: spread(places, &members), members }
}

fn spread(places: &[Point], members: &[usize]) -> u64 {
    let pairs = members.iter().enumerate().flat_map(|(at, one)| {
        let others = members[at + 1..].iter();
        others.map(|other| squared_distance(places[*one], places[*other]).isqrt())
    });
    pairs.sum()
}

fn squared_distance(one: Point, other: Point) -> u64 {
    let dx = u64::from(one.x.abs_diff(other.x));
    let dy = u64::from(one.y.abs_diff(other.y));
    dx * dx + dy * dy
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn places(all: &[(u16, u16)]) -> Vec<Point> {
        all.iter().map(|(x, y)| Point { x: *x, y: *y }).collect()
    }

    #[test]
    fn compact_sets_come_first_and_are_disjoint() {
        let row = places(&[(0, 0), (10, 0), (20, 0), (500, 0), (505, 0), (510, 0), (900, 0)]);
        let found = clusters(&row, 3, 3);
        let members: Vec<&[usize]> = found.iter().map(|it| it.members.as_slice()).collect();
        assert_eq!(members[..2], [[3, 4, 5], [0, 1, 2]]);
        assert_eq!((found[0].spread, found[1].spread), (20, 40));
        assert!(found[2].spread > 40, "{found:?}");
        assert_eq!(clusters(&row, 7, 3).len(), 1);
        assert_eq!(clusters(&row, 1, 2).len(), 2);
        assert!(clusters(&row, 8, 3).is_empty() && clusters(&row, 0, 3).is_empty());
    }

    #[test]
    fn distances_follow_the_plan() {
        let corners = places(&[(3, 0), (0, 4), (0, 0)]);
        assert_eq!(squared_distance(corners[0], corners[1]), 25);
        assert_eq!(spread(&corners, &[0, 1, 2]), 5 + 3 + 4);
    }

    /// The least spread of all sets.
    fn least(places: &[Point], size: usize) -> u64 {
        let sets = 0..1u32 << places.len();
        let of_size = sets.filter(|set| set.count_ones() as usize == size);
        let members = |set: u32| (0..places.len()).filter(move |at| set & (1 << at) != 0);
        let spreads = of_size.map(|set| spread(places, &members(set).collect::<Vec<_>>()));
        spreads.min().unwrap_or(u64::MAX)
    }

    proptest! {
        #[test]
        fn the_first_set_is_less_than_twice_as_spread_as_the_best(
            all in prop::collection::vec((0u16..1_000, 0u16..1_000), 1..11), size in 1usize..11,
        ) {
            let all = places(&all);
            let found = clusters(&all, size, 4);
            prop_assert_eq!(found.is_empty(), size > all.len());
            for cluster in &found {
                prop_assert_eq!(cluster.members.len(), size);
                prop_assert!(cluster.members.windows(2).all(|pair| pair[0] < pair[1]));
            }
            if let Some(first) = found.first() {
                let best = least(&all, size);
                // Distances are rounded down, each by less than one.
                let rounding = (size * size) as u64;
                prop_assert!(first.spread >= best && first.spread <= 2 * best + 2 * rounding);
            }
        }
    }
}
