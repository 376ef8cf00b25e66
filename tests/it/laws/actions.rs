//! The actions that a step draws from, with their weights.

use futures_util::future::LocalBoxFuture;

use super::{
    Checked, administration, bookings, changes, customers, dates, devices, emails, exceptions,
    files, front_desk, invitations, managers, meetings, memberships, offers, page_offers, rights,
    time_zone_rules, totals, undo, webhooks, world::World,
};

type Action = for<'a> fn(&'a mut World) -> LocalBoxFuture<'a, Checked>;

macro_rules! actions {
    ($($weight:literal $action:path,)*) => {
        &[$(($weight, |world| Box::pin($action(world))),)*]
    };
}

pub(super) const ACTIONS: &[(u64, Action)] = actions![
    60 offers::book,
    8 offers::book_next_to,
    16 offers::move_anywhere,
    6 offers::suggest,
    8 offers::availability,
    8 bookings::book_group,
    8 bookings::book_series,
    6 bookings::cancel_group_or_series,
    4 bookings::set_title,
    10 bookings::check_in,
    12 bookings::scan_code,
    16 bookings::join_waitlist,
    14 bookings::answer_waitlist,
    6 bookings::release_or_take_back,
    8 bookings::import_booking,
    20 bookings::let_time_pass,
    18 changes::shorten,
    16 changes::extend,
    12 changes::change_desk,
    14 changes::cancel,
    10 changes::leave_early,
    6 changes::come_late,
    5 changes::undo,
    6 undo::book_and_undo,
    6 front_desk::seat_and_undo,
    3 front_desk::change_address,
    8 emails::read_mail,
    8 webhooks::follow,
    4 page_offers::take_offer,
    4 page_offers::press_cancel,
    2 administration::rename_desk,
    2 files::export_and_import,
    3 totals::recount,
    7 rights::make_credential,
    9 rights::change_account,
    8 rights::try_credentials,
    10 administration::toggle_feature,
    6 administration::block,
    5 administration::change_desk,
    3 administration::change_room,
    2 administration::bulk_cancel,
    4 administration::remove_or_restore,
    16 memberships::change_terms,
    12 memberships::give_or_remove_pass,
    5 memberships::book_beyond_allowance,
    10 memberships::book_overnight,
    2 memberships::reach_month_end,
    6 dates::change_dates,
    3 dates::end_membership,
    3 dates::pause_membership,
    3 dates::weigh_room,
    6 dates::amend_booking,
    3 dates::leave_long_booking,
    6 exceptions::waive,
    4 exceptions::book_as_staff,
    6 exceptions::book_anyway,
    3 exceptions::close_month,
    4 customers::book_series,
    5 customers::correct_or_merge,
    1 customers::erase,
    14 managers::invite,
    2 managers::remove_member,
    6 managers::book_for_member,
    2 managers::overstep,
    12 meetings::decide,
    14 meetings::invite,
    2 meetings::expect_visitor,
    10 meetings::ask_as_outsider,
    10 meetings::change_series,
    16 invitations::book_meeting,
    12 invitations::revise_series,
    8 invitations::use_link,
    3 invitations::accept,
    2 invitations::follow_room,
    8 devices::use_display,
    5 devices::use_door,
];

/// Every scenario ends with these.
pub(super) const LAST_ACTIONS: &[(u64, Action)] = actions![
    1 emails::read_mail,
    1 webhooks::follow,
    1 totals::recount,
    // The law of emails takes a series' user for the host of all its dates, so this comes after it.
    1 meetings::hand_over_series,
    1 rights::try_credentials,
    1 time_zone_rules::change_rules,
];
