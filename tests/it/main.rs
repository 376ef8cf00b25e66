//! The one integration binary.

mod absences;
mod api_access;
mod api_accounts;
mod api_admin;
mod api_analytics;
mod api_audit;
mod api_behind;
mod api_blocks;
mod api_calendars;
mod api_check_in;
mod api_checks;
mod api_contract;
mod api_groups;
mod api_identity;
mod api_kept;
mod api_letters;
mod api_mail;
mod api_retries;
mod api_rules;
mod api_secrets;
mod api_series;
mod api_settings;
mod api_sockets;
mod api_suggest;
mod api_surface;
mod api_upgrade;
mod api_waiting;
mod api_webhooks;
mod api_world;
mod bad_input;
mod checker_checked;
mod cluster;
mod documents;
mod pages_admin;
mod pages_letters;
mod pages_managing;
mod pages_members;
mod pages_plans;
mod pages_told;
mod pages_ways;
mod pages_webhooks;
mod pages_world;
mod time_zones;

#[path = "../checker/mod.rs"]
mod checker;
