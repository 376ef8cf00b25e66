//! Sharing ACME records through the cluster.

use mesto_booking::{Actor, Command, acme::AcmeRecord, format::Since};

use crate::{Context, Failure, Service, Write};

impl Service {
    /// Stores a record, with its private key wrapped if the cluster has a data key. Waits until this node's own state has it.
    #[crate::boxed]
    pub async fn put_acme_record(&self, record: AcmeRecord) -> Result<(), Failure> {
        let write = Write::unkeyed(&Context::new("acme"));
        let proposed = self.propose_wrapped(Actor::System, &write, |active| {
            let mut record = record.clone();
            if let Some(key) = record.private_key_mut() {
                let clear = self.data_keys.open(key)?;
                *key = self.data_keys.protect(active, clear, self.entropy())?;
            }
            let since = Since;
            Ok(Command::PutAcmeRecord { since, record })
        });
        let index = proposed.await?.index;
        let applied = self.replica.wait_applied(index, self.read_deadline());
        Ok(applied.await?)
    }
}
