//! Large use of spaces, accounts, settings and webhooks.
