//! Tests of whole parts: openraft's conformance suite, and in-process clusters on simulated time.

mod clones;
mod cluster;
mod conformance;
mod failover;
mod failures;
mod harness;
mod health;
mod hold;
mod join;
mod lost_directory;
mod other_clusters;
mod peer_bytes;
mod pipelining;
mod probes;
mod read_only;
mod restore;
mod site;
mod snapshots;
mod stalls;
mod steps;
mod traffic;
mod upgrade;
mod write_behind;
