//! A scratch store: buffers writes over another store, which stays unchanged.
//!
//! `apply` runs a command that is all or nothing over one, and keeps the writes if it succeeds. Dry
//! runs drop them.

use crate::store::{Order, Pair, Store, StoreMut};
use std::borrow::Borrow;
use std::collections::BTreeMap;
use std::ops::Bound;

/// The written values by key; `None` marks a deletion.
pub(crate) type Writes = BTreeMap<Vec<u8>, Option<Vec<u8>>>;

/// A store that shows its own writes over those of another, and never passes them on.
pub(crate) struct ScratchStore<'a, W = Writes> {
    under: &'a dyn Store,
    written: W,
}

impl<'a, W> ScratchStore<'a, W> {
    /// Goes on with the writes of an earlier scratch store. With borrowed ones, it can only be read.
    pub(crate) fn resume(under: &'a dyn Store, written: W) -> Self {
        ScratchStore { under, written }
    }
}

impl<'a> ScratchStore<'a> {
    pub(crate) fn over(under: &'a dyn Store) -> ScratchStore<'a> {
        ScratchStore::resume(under, Writes::new())
    }

    pub(crate) fn into_writes(self) -> Writes {
        self.written
    }
}

impl<W: Borrow<Writes>> Store for ScratchStore<'_, W> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        match self.written.borrow().get(key) {
            Some(written) => written.clone(),
            None => self.under.get(key),
        }
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        if !to.is_empty() && to <= from {
            return Vec::new();
        }

        let end = if to.is_empty() { Bound::Unbounded } else { Bound::Excluded(to) };
        let range = (Bound::Included(from), end);
        let mut in_range = self.written.borrow().range::<[u8], _>(range);

        // A write beyond the first `limit` values cannot be among the results.
        let mut written = Vec::new();
        let mut values = 0;
        while values < limit {
            let next = match order {
                Order::Ascending => in_range.next(),
                Order::Descending => in_range.next_back(),
            };
            let Some((key, value)) = next else { break };
            values += usize::from(value.is_some());
            written.push((key, value));
        }
        if written.is_empty() {
            return self.under.scan(from, to, order, limit);
        }

        // The writes here remove at most `written.len()` underlying entries, so this many include
        // the first `limit` results.
        let enough = limit.saturating_add(written.len());
        let under = self.under.scan(from, to, order, enough);
        let mut pairs: BTreeMap<Vec<u8>, Vec<u8>> = under.into_iter().collect();
        for (key, value) in written {
            match value {
                Some(value) => pairs.insert(key.clone(), value.clone()),
                None => pairs.remove(key),
            };
        }

        match order {
            Order::Ascending => pairs.into_iter().take(limit).collect(),
            Order::Descending => pairs.into_iter().rev().take(limit).collect(),
        }
    }
}

impl StoreMut for ScratchStore<'_> {
    fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.written.insert(key.to_vec(), Some(value));
    }

    fn delete(&mut self, key: &[u8]) {
        self.written.insert(key.to_vec(), None);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::MemoryStore;
    use proptest::prelude::*;

    proptest! {
        /// A scratch store reads as the store would after the same writes, and that store stays
        /// unchanged.
        #[test]
        fn a_scratch_store_reads_as_if_it_were_written(
            below in prop::collection::btree_map(0u8..24, any::<u8>(), 0..16),
            writes in prop::collection::vec((0u8..24, prop::option::of(any::<u8>())), 0..16),
            (from, to) in (0u8..26, 0u8..26), limit in 0usize..12, descending: bool,
        ) {
            let mut store = MemoryStore::new();
            below.iter().for_each(|(key, value)| store.put(&[*key], vec![*value]));
            let mut expected = store.clone();
            let untouched = store.clone();
            let mut scratch = ScratchStore::over(&store);
            for (key, value) in &writes {
                match value {
                    Some(value) => { scratch.put(&[*key], vec![*value]); expected.put(&[*key], vec![*value]); }
                    None => { scratch.delete(&[*key]); expected.delete(&[*key]); }
                }
            }
            let order = if descending { Order::Descending } else { Order::Ascending };
            let end: &[u8] = if to == 25 { &[] } else { &[to] };
            prop_assert_eq!(scratch.scan(&[from], end, order, limit), expected.scan(&[from], end, order, limit));
            for key in 0..24 {
                prop_assert_eq!(scratch.get(&[key]), expected.get(&[key]));
            }
            prop_assert_eq!(&store, &untouched);
        }
    }
}
