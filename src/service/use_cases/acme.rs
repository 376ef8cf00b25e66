//! Sharing ACME records through the cluster.

use mesto_booking::model::AcmeRecord;
use mesto_booking::values::Since;
use mesto_booking::{Actor, Command};

use crate::shared::{Context, Failure, Write, boxed};
use crate::use_cases::Service;

impl Service {
    /// Stores a record, with its private key wrapped if the cluster has a data key. Waits until
    /// this node's own state has it.
    #[boxed]
    pub async fn put_acme_record(&self, record: AcmeRecord) -> Result<(), Failure> {
        let write = Write::unkeyed(&Context::new("acme"));
        let build = |active| {
            let mut record = record.clone();
            if let Some(key) = record.private_key_mut() {
                let clear = self.data_keys.open(key)?;
                *key = self.data_keys.protect(active, clear, self.entropy())?;
            }
            Ok(Command::PutAcmeRecord { since: Since, record })
        };

        let index = self.propose_wrapped(Actor::System, &write, build).await?.index;
        Ok(self.replica.wait_applied(index, self.read_deadline()).await?)
    }
}
