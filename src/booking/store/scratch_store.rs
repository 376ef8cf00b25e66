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
    /// Whether a written key has this first byte. Most reads are of other tables, and need not
    /// search the writes.
    written_tables: [bool; 256],
}

impl<'a, W: Borrow<Writes>> ScratchStore<'a, W> {
    /// Goes on with the writes of an earlier scratch store. With borrowed ones, it can only be read.
    pub(crate) fn resume(under: &'a dyn Store, written: W) -> Self {
        let mut written_tables = [false; 256];
        let mut next = written.borrow().keys().next();
        while let Some(key) = next {
            let table = table_of(key);
            written_tables[usize::from(table)] = true;
            next = table.checked_add(1).and_then(|later| {
                let (key, _) = written.borrow().range(vec![later]..).next()?;
                Some(key)
            });
        }
        ScratchStore { under, written, written_tables }
    }

    fn written(&self, key: &[u8]) -> Option<&Option<Vec<u8>>> {
        if !self.written_tables[usize::from(table_of(key))] {
            return None;
        }
        self.written.borrow().get(key)
    }

    fn may_have_written(&self, from: &[u8], to: &[u8]) -> bool {
        let last = to.first().copied().unwrap_or(u8::MAX);
        (table_of(from)..=last).any(|table| self.written_tables[usize::from(table)])
    }
}

fn table_of(key: &[u8]) -> u8 {
    key.first().copied().unwrap_or(0)
}

impl<'a> ScratchStore<'a> {
    pub(crate) fn over(under: &'a dyn Store) -> ScratchStore<'a> {
        ScratchStore::resume(under, Writes::new())
    }

    pub(crate) fn into_writes(self) -> Writes {
        self.written
    }

    fn write(&mut self, key: &[u8], value: Option<Vec<u8>>) {
        self.written_tables[usize::from(table_of(key))] = true;
        self.written.insert(key.to_vec(), value);
    }
}

impl<W: Borrow<Writes>> Store for ScratchStore<'_, W> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        match self.written(key) {
            Some(written) => written.clone(),
            None => self.under.get(key),
        }
    }

    fn visit(&self, key: &[u8], visitor: &mut dyn FnMut(&[u8])) {
        match self.written(key) {
            Some(Some(value)) => visitor(value),
            Some(None) => {}
            None => self.under.visit(key, visitor),
        }
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        if !to.is_empty() && to <= from {
            return Vec::new();
        }
        if !self.may_have_written(from, to) {
            return self.under.scan(from, to, order, limit);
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
        self.write(key, Some(value));
    }

    fn delete(&mut self, key: &[u8]) {
        self.write(key, None);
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
            (from, to) in (0u8..26, 0u8..26), limit in 0usize..12, descending: bool, is_resumed: bool,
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
            if is_resumed {
                scratch = ScratchStore::resume(&store, scratch.into_writes());
            }
            let order = if descending { Order::Descending } else { Order::Ascending };
            let end: &[u8] = if to == 25 { &[] } else { &[to] };
            prop_assert_eq!(scratch.scan(&[from], end, order, limit), expected.scan(&[from], end, order, limit));
            for key in 0..24 {
                prop_assert_eq!(scratch.get(&[key]), expected.get(&[key]));
                let mut visited = None;
                scratch.visit(&[key], &mut |value| visited = Some(value.to_vec()));
                prop_assert_eq!(visited, expected.get(&[key]));
            }
            prop_assert_eq!(&store, &untouched);
        }
    }
}
