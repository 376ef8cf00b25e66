//! Large use of memberships, charges and invoices.
