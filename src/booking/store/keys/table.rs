//! Typed tables, indexes and single values over the ordered store.
//!
//! A key is the kind's byte and then the [parts](KeyPart) of the key type, in order. A value goes
//! through the codec.

use std::collections::BTreeSet;
use std::{borrow::Borrow, marker::PhantomData};

use serde::{Serialize, de::DeserializeOwned};

use super::{Key, after, number_at};
use crate::store::{Order, Pair, Store, StoreMut};
use crate::values::Month;

/// A part of a key. Its bytes sort in the same order as its values.
pub(crate) trait KeyPart {
    fn write(&self, key: &mut Key);
}

/// A part of eight bytes, which can be read back from the end of a key.
pub(crate) trait Number: KeyPart + Copy {
    fn from_number(number: u64) -> Self;
}

impl Number for u64 {
    fn from_number(number: u64) -> Self {
        number
    }
}

/// A record that holds its own key.
pub(crate) trait Keyed<K> {
    fn key(&self) -> K;
}

impl<A: KeyPart, B: KeyPart> KeyPart for (A, B) {
    #[inline]
    fn write(&self, key: &mut Key) {
        self.0.write(key);
        self.1.write(key);
    }
}

/// The empty prefix, with which all keys of a kind start.
impl KeyPart for () {
    fn write(&self, _: &mut Key) {}
}

#[inline]
fn key_of(kind: u8, parts: &impl KeyPart) -> Key {
    let mut key = Key::new();
    key.push(kind);
    parts.write(&mut key);
    key
}

/// At most `limit` pairs under a prefix, in the given order. With `past`, the scan starts just
/// beyond that key.
fn scan(
    store: &dyn Store,
    prefix: &[u8],
    past: Option<Key>,
    order: Order,
    limit: usize,
) -> Vec<Pair> {
    match (past, order) {
        (None, _) => store.scan(prefix, &after(prefix), order, limit),
        (Some(past), Order::Descending) => store.scan(prefix, &past, order, limit),
        (Some(mut past), Order::Ascending) => {
            // A zero byte at the end gives the least key after `past`.
            past.push(0);
            store.scan(&past, &after(prefix), order, limit)
        }
    }
}

/// The number in the last eight bytes of a key.
fn last_part<N: Number>(key: &[u8]) -> N {
    N::from_number(number_at(key, key.len() - size_of::<u64>()))
}

fn values<V: DeserializeOwned>(pairs: &[Pair]) -> Vec<V> {
    pairs.iter().map(|(key, value)| super::read(key, value)).collect()
}

fn entries<N: Number, V: DeserializeOwned>(pairs: &[Pair]) -> Vec<(N, V)> {
    pairs.iter().map(|(key, value)| (last_part(key), super::read(key, value))).collect()
}

/// Values by key.
pub(crate) struct Table<K, V> {
    pub(crate) kind: u8,
    types: PhantomData<(K, V)>,
}

impl<K: KeyPart, V: Serialize + DeserializeOwned> Table<K, V> {
    pub(super) const fn new(kind: u8) -> Self {
        Self { kind, types: PhantomData }
    }

    #[inline]
    pub(super) fn key(&self, key: impl Borrow<K>) -> Key {
        key_of(self.kind, key.borrow())
    }

    pub(crate) fn get(&self, store: &dyn Store, key: impl Borrow<K>) -> Option<V> {
        super::get(store, &self.key(key))
    }

    pub(crate) fn put(&self, store: &mut dyn StoreMut, key: impl Borrow<K>, value: &V) {
        super::put(store, &self.key(key), value);
    }

    /// Stores a record under its own key.
    pub(crate) fn save(&self, store: &mut dyn StoreMut, record: &V)
    where
        V: Keyed<K>,
    {
        self.put(store, record.key(), record);
    }

    /// As [`Self::save`], for a key that certainly has no value yet.
    pub(crate) fn save_new(&self, store: &mut dyn StoreMut, record: &V)
    where
        V: Keyed<K>,
    {
        super::put_new(store, &self.key(record.key()), record);
    }

    /// Stores a value, or removes it if it is the default.
    pub(crate) fn put_unless_default(
        &self,
        store: &mut dyn StoreMut,
        key: impl Borrow<K>,
        value: &V,
    ) where
        V: Default + PartialEq,
    {
        if *value == V::default() {
            self.delete(store, key);
        } else {
            self.put(store, key, value);
        }
    }

    pub(crate) fn delete(&self, store: &mut dyn StoreMut, key: impl Borrow<K>) {
        store.delete(&self.key(key));
    }

    fn scan(
        &self,
        store: &dyn Store,
        prefix: &impl KeyPart,
        past: Option<K>,
        order: Order,
        limit: usize,
    ) -> Vec<Pair> {
        let past = past.map(|key| self.key(key));
        scan(store, &key_of(self.kind, prefix), past, order, limit)
    }

    /// At most `limit` values in order of key, starting after the key `after`.
    pub(crate) fn list(&self, store: &dyn Store, after: Option<K>, limit: usize) -> Vec<V> {
        values(&self.scan(store, &(), after, Order::Ascending, limit))
    }

    /// As [`Self::list`], with the keys.
    pub(crate) fn entries(&self, store: &dyn Store, after: Option<K>, limit: usize) -> Vec<(K, V)>
    where
        K: Number,
    {
        entries(&self.scan(store, &(), after, Order::Ascending, limit))
    }

    /// At most `limit` values in descending order of key, starting below the key `before`.
    pub(crate) fn newest(&self, store: &dyn Store, before: Option<K>, limit: usize) -> Vec<V> {
        values(&self.scan(store, &(), before, Order::Descending, limit))
    }

    /// All values. Use it only for a table that `apply` keeps small.
    pub(crate) fn all(&self, store: &dyn Store) -> Vec<V> {
        self.list(store, None, usize::MAX)
    }
}

impl<A: KeyPart + Copy, B: KeyPart, V: Serialize + DeserializeOwned> Table<(A, B), V> {
    /// At most `limit` values whose keys start with `first`, starting after the second part
    /// `after`.
    pub(crate) fn list_of(
        &self,
        store: &dyn Store,
        first: A,
        after: Option<B>,
        limit: usize,
    ) -> Vec<V> {
        self.list_in_order(store, first, after, Order::Ascending, limit)
    }

    /// As [`Self::list_of`], in either order.
    pub(crate) fn list_in_order(
        &self,
        store: &dyn Store,
        first: A,
        past: Option<B>,
        order: Order,
        limit: usize,
    ) -> Vec<V> {
        let past = past.map(|last| (first, last));
        values(&self.scan(store, &first, past, order, limit))
    }

    /// As [`Self::list_of`], with the rest of each key.
    pub(crate) fn entries_of(
        &self,
        store: &dyn Store,
        first: A,
        after: Option<B>,
        limit: usize,
    ) -> Vec<(B, V)>
    where
        B: Number,
    {
        let after = after.map(|last| (first, last));
        entries(&self.scan(store, &first, after, Order::Ascending, limit))
    }

    /// As [`Self::list`], with both parts of each key.
    pub(crate) fn paired_entries(
        &self,
        store: &dyn Store,
        after: Option<(A, B)>,
        limit: usize,
    ) -> Vec<((A, B), V)>
    where
        A: Number,
        B: Number,
    {
        let pairs = self.scan(store, &(), after, Order::Ascending, limit);
        let entry = |(key, value): &Pair| {
            let first = A::from_number(number_at(key, 1));
            ((first, last_part(key)), super::read(key, value))
        };
        pairs.iter().map(entry).collect()
    }

    /// All values whose keys start with `first`. Use it only where `apply` limits their number.
    pub(crate) fn all_of(&self, store: &dyn Store, first: A) -> Vec<V> {
        self.list_of(store, first, None, usize::MAX)
    }

    /// Removes all values whose keys start with `first`. Use it only where `apply` limits their
    /// number.
    pub(crate) fn delete_all_of(&self, store: &mut dyn StoreMut, first: A) {
        for (key, _) in self.scan(store, &first, None, Order::Ascending, usize::MAX) {
            store.delete(&key);
        }
    }

    /// As [`Self::all_of`], with the rest of each key.
    pub(crate) fn all_entries_of(&self, store: &dyn Store, first: A) -> Vec<(B, V)>
    where
        B: Number,
    {
        self.entries_of(store, first, None, usize::MAX)
    }
}

impl<A: KeyPart + Copy, B: KeyPart + Copy, C: Number, V: Serialize + DeserializeOwned>
    Table<(A, (B, C)), V>
{
    /// The last part of all keys that start with the other two.
    pub(crate) fn last_parts_of(&self, store: &dyn Store, first: A, second: B) -> Vec<C> {
        let pairs = self.scan(store, &(first, second), None, Order::Ascending, usize::MAX);
        pairs.iter().map(|(key, _)| last_part(key)).collect()
    }
}

/// A history by month. Each value was in effect up to and including the month in its key; the
/// present value is stored elsewhere.
impl<A: KeyPart + Copy, V: Serialize + DeserializeOwned> Table<(A, Month), V> {
    /// The value that was in effect in a month: the first one stored under it or later. `None` if
    /// the present value applies.
    pub(crate) fn first_from(&self, store: &dyn Store, owner: A, month: Month) -> Option<V> {
        self.list_of(store, owner, month.previous(), 1).pop()
    }

    /// Stores the value that is being replaced, for the months before `current`. If last month has
    /// a value already, the replaced one was set within `current`, and nothing is stored.
    pub(crate) fn keep_before(
        &self,
        store: &mut dyn StoreMut,
        owner: A,
        current: Month,
        value: &V,
    ) {
        if let Some(last) = current.previous()
            && self.first_from(store, owner, last).is_none()
        {
            self.put(store, (owner, last), value);
        }
    }

    /// Like [`Self::keep_before`], for a history that may have a value under `current` already.
    /// Last month gets a record of its own, with the value that was in effect then.
    pub(crate) fn keep_last_month(
        &self,
        store: &mut dyn StoreMut,
        owner: A,
        current: Month,
        present: V,
    ) {
        if let Some(last) = current.previous() {
            let value = self.first_from(store, owner, last).unwrap_or(present);
            self.put(store, (owner, last), &value);
        }
    }
}

impl<B, V> Table<(Month, B), V> {
    /// The later months that have any value, with one seek for each.
    pub(crate) fn months_after(&self, store: &dyn Store, month: Month) -> BTreeSet<Month> {
        let next = |month: &Month| {
            let from = key_of(self.kind, &month.next());
            let (key, _) = store.scan(&from, &after(&[self.kind]), Order::Ascending, 1).pop()?;
            Some(Month::from_number(u32::from_be_bytes(*key[1..].first_chunk()?)))
        };
        std::iter::successors(next(&month), next).collect()
    }
}

/// A set of keys with empty values.
pub(crate) struct Index<K> {
    pub(crate) kind: u8,
    types: PhantomData<K>,
}

impl<K: KeyPart> Index<K> {
    pub(super) const fn new(kind: u8) -> Self {
        Self { kind, types: PhantomData }
    }

    pub(crate) fn contains(&self, store: &dyn Store, key: impl Borrow<K>) -> bool {
        store.get(&key_of(self.kind, key.borrow())).is_some()
    }

    pub(crate) fn insert(&self, store: &mut dyn StoreMut, key: impl Borrow<K>) {
        store.put(&key_of(self.kind, key.borrow()), Vec::new());
    }

    /// As [`Self::insert`], for a key that is certainly not there yet.
    pub(crate) fn insert_new(&self, store: &mut dyn StoreMut, key: impl Borrow<K>) {
        store.put_new(&key_of(self.kind, key.borrow()), Vec::new());
    }

    pub(crate) fn remove(&self, store: &mut dyn StoreMut, key: impl Borrow<K>) {
        store.delete(&key_of(self.kind, key.borrow()));
    }
}

impl<A: KeyPart + Copy, B: Number> Index<(A, B)> {
    /// The last part of all keys that start with `first`. Use it only where `apply` limits their
    /// number.
    pub(crate) fn all_of(&self, store: &dyn Store, first: A) -> Vec<B> {
        self.last_parts(store, &first, None, Order::Ascending, usize::MAX)
    }

    /// Like [`Self::all_of`], for at most `limit` keys in descending order, starting below
    /// `before`.
    pub(crate) fn newest_of(
        &self,
        store: &dyn Store,
        first: A,
        before: Option<B>,
        limit: usize,
    ) -> Vec<B> {
        let before = before.map(|last| key_of(self.kind, &(first, last)));
        self.last_parts(store, &first, before, Order::Descending, limit)
    }

    fn last_parts(
        &self,
        store: &dyn Store,
        prefix: &impl KeyPart,
        past: Option<Key>,
        order: Order,
        limit: usize,
    ) -> Vec<B> {
        let pairs = scan(store, &key_of(self.kind, prefix), past, order, limit);
        pairs.iter().map(|(key, _)| last_part(key)).collect()
    }
}

impl<A: KeyPart + Copy, B: KeyPart + Copy, C: Number> Index<((A, B), C)> {
    /// As [`Self::all_of`], by the first of three parts.
    pub(crate) fn all_under(&self, store: &dyn Store, first: A) -> Vec<C> {
        self.last_parts(store, &first, None, Order::Ascending, usize::MAX)
    }
}

/// One value, whose key is the kind's byte alone.
pub(crate) struct Single<V> {
    pub(crate) kind: u8,
    types: PhantomData<V>,
}

impl<V: Serialize + DeserializeOwned> Single<V> {
    pub(super) const fn new(kind: u8) -> Self {
        Self { kind, types: PhantomData }
    }

    pub(crate) fn get(&self, store: &dyn Store) -> Option<V> {
        super::get(store, &[self.kind])
    }

    pub(crate) fn get_or_default(&self, store: &dyn Store) -> V
    where
        V: Default,
    {
        self.get(store).unwrap_or_default()
    }

    pub(crate) fn put(&self, store: &mut dyn StoreMut, value: &V) {
        super::put(store, &[self.kind], value);
    }

    pub(crate) fn delete(&self, store: &mut dyn StoreMut) {
        store.delete(&[self.kind]);
    }
}
