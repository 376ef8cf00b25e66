//! Mesto books desks in coworking spaces on a replicated state machine.
//!
//! ARCHITECTURE.md, beside Cargo.toml, is the map: what each module is for, the way of one booking
//! through them, and what must always be true.

mod archive;
mod build_info;
pub mod cli;
pub mod config;
mod console;
pub mod node;
mod tls;
mod write_queue;
