//! The ACME records.
//!
//! Key: `0x70`, part 1. Values by part: 0 [`Account`], 1 a list of [`Challenge`], 2 [`Attempt`], 3
//! the directory and key of the [`Certificate`], and from 4 on one certificate of its chain each.

use crate::model::{Account, AcmeRecord, Attempt, Certificate, Challenge, MAX_CHAIN};
use crate::store::{Store, StoreMut};

const KIND: u8 = 0x70;
const ACCOUNT: [u8; 2] = [KIND, 0];
const CHALLENGES: [u8; 2] = [KIND, 1];
const ATTEMPT: [u8; 2] = [KIND, 2];
const CERTIFICATE: [u8; 2] = [KIND, 3];

/// The keys of the chain's certificates, in order.
fn chain_keys() -> impl Iterator<Item = [u8; 2]> {
    (4..).take(MAX_CHAIN).map(|part| [KIND, part])
}

pub(crate) fn put(store: &mut dyn StoreMut, record: &AcmeRecord) {
    match record {
        AcmeRecord::Account(account) => super::put(store, &ACCOUNT, account),
        AcmeRecord::Challenges(challenges) => super::put(store, &CHALLENGES, challenges),
        AcmeRecord::Attempt(attempt) => super::put(store, &ATTEMPT, attempt),
        AcmeRecord::Certificate(new) => {
            super::put(store, &CERTIFICATE, &(&new.directory, &new.key));

            // The keys beyond the new chain are deleted, because the old one may have been longer.
            for (position, key) in chain_keys().enumerate() {
                match new.chain.get(position) {
                    Some(der) => super::put(store, &key, der),
                    None => store.delete(&key),
                }
            }
        }
    }
}

pub(crate) fn delete_all(store: &mut dyn StoreMut) {
    let single = [ACCOUNT, CHALLENGES, ATTEMPT, CERTIFICATE];
    for key in single.into_iter().chain(chain_keys()) {
        store.delete(&key);
    }
}

pub fn account(store: &dyn Store) -> Option<Account> {
    super::get(store, &ACCOUNT)
}

pub fn challenges(store: &dyn Store) -> Vec<Challenge> {
    super::get(store, &CHALLENGES).unwrap_or_default()
}

pub fn attempt(store: &dyn Store) -> Option<Attempt> {
    super::get(store, &ATTEMPT)
}

pub fn certificate(store: &dyn Store) -> Option<Certificate> {
    let (directory, key) = super::get(store, &CERTIFICATE)?;
    let chain = chain_keys().map_while(|key| super::get(store, &key));
    Some(Certificate { directory, key, chain: chain.collect() })
}
