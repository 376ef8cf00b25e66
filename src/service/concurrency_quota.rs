//! How much of something each may have at once, so that one client cannot have all of it.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;

/// Counts what each has of something, by who it is.
#[derive(Debug)]
pub struct ConcurrencyQuota<K> {
    most: usize,
    taken: Arc<Mutex<BTreeMap<K, usize>>>,
}

/// One of what somebody may have so many of, until it is dropped.
#[derive(Debug)]
pub struct Permit<K: Ord> {
    whose: K,
    taken: Arc<Mutex<BTreeMap<K, usize>>>,
}

impl<K: Ord + Clone> ConcurrencyQuota<K> {
    /// Each may have `most` at once.
    pub fn new(most: usize) -> Self {
        Self {
            most,
            taken: Arc::default(),
        }
    }

    /// One more for somebody; `None` where they have as many as they may.
    pub fn take(&self, whose: &K) -> Option<Permit<K>> {
        let mut taken = self.taken.lock();
        let count = taken.get(whose).copied().unwrap_or(0);
        if count >= self.most {
            return None;
        }
        taken.insert(whose.clone(), count + 1);
        Some(Permit {
            whose: whose.clone(),
            taken: Arc::clone(&self.taken),
        })
    }
}

impl<K: Ord> Drop for Permit<K> {
    fn drop(&mut self) {
        let mut taken = self.taken.lock();
        // Who has nothing is forgotten, so this is no longer than what is shared out.
        if let Some(count) = taken.get_mut(&self.whose) {
            *count -= 1;
            if *count == 0 {
                taken.remove(&self.whose);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_has_a_share_of_their_own_and_gets_it_back() {
        let shares = ConcurrencyQuota::new(2);
        let first = shares.take(&"anna");
        let second = shares.take(&"anna");
        assert!(first.is_some() && second.is_some() && shares.take(&"anna").is_none());
        let other = shares.take(&"boris");
        assert!(other.is_some());
        drop(first);
        assert!(shares.take(&"anna").is_some());
        drop((second, other));
        assert!(shares.taken.lock().is_empty());
    }
}
