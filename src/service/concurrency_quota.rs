//! Concurrency quotas per client, so that one client cannot take all of a resource.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;

/// Counts the permits that each client holds.
#[derive(Debug)]
pub struct ConcurrencyQuota<K> {
    most: usize,
    taken: Arc<Mutex<BTreeMap<K, usize>>>,
}

/// One unit of a client's quota, released on drop.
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

    /// Takes a permit; `None` if the client's quota is used up.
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
        // Clients without a permit are removed, so the map is bounded by the number of permits.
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
