//! Large use of bookings, series, waitlists and meetings.
