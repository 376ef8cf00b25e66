//! Queries: read-only functions over one consistent view of a [`Store`].
//!
//! Queries decide nothing. They see the whole state; the layer above decides what the caller may
//! see. Every list is bounded, by a `limit` or by the limits that `apply` enforces.

mod accounts;
mod audit;
mod bookings;
pub mod changed;
mod closed_wait;
pub mod cover;
pub mod customers;
mod details;
mod door;
mod entry;
mod events;
pub(crate) mod fallback;
mod feeds;
mod history;
mod invitation_outlook;
mod invitations;
pub mod leaving;
mod listing;
mod mail;
pub(crate) mod meetings;
mod memberships;
mod messages;
mod people;
mod presence;
mod public;
mod series;
mod spaces;
mod sso;
mod sso_lifetime;
mod stored_keys;
pub mod terms;
pub mod turnover;
mod waitlist;
mod webhooks;

pub(crate) use crate::store::lookups::attendees_to_invite;
pub(crate) use crate::store::lookups::invited;
pub use accounts::{
    api_token, api_tokens_of_user, copied_invitations, credential, has_strangers_request, invites,
    invites_about, lockout_ended, newcomers, one_time_token, one_time_tokens_of_user,
    requested_email, second_factor, session, session_by_token, sessions_of_user, signing_key,
    signing_keys, token_owner, users,
};
pub use audit::{
    AuditFilter, LedgerPosition, MAX_WALKED, audit, audit_after, last_record_upto, walk,
};
pub use bookings::{
    booking_on_timetable, bookings_of_user, group, group_interval, groups_of_organiser, stays,
};
pub use closed_wait::is_wait_blocked;
pub use details::{BookingDetails, DetailsReader, booking_cost, booking_details, part_details};
pub use door::{DoorRights, door_rights, own_places};
pub use entry::{Entry, entry, refusal_to_come_in};
pub use events::{
    SpaceEvents, changes_of, event_of_email, event_of_message, event_of_wait, head, is_used_after,
    ledger, ledger_before,
};
pub use fallback::{Fallback, fallback};
pub use feeds::{
    blocks_of_desk, bookings_within, changed_at, feed, feed_by_token, guests_within,
    may_follow_room, room_feed_by_token, room_feeds,
};
pub use history::history;
pub use invitation_outlook::{InvitationOutlook, invitation_outlooks, picked_members};
pub use invitations::{
    invitation, invitation_token, is_opted_out_by, is_trusted_host, may_send_own_text,
};
pub use listing::{
    BookingFilter, UserCursor, UserFilter, bookings_by_start, bookings_newest, users_filtered,
};
pub use mail::{failed_emails, preferences};
pub use meetings::{
    MAX_ATTENDED, attended_by, attendee, booking_of_request, check_extension, check_request,
    device, device_by_token, devices, is_invited, is_kept_for_teams, is_open_to_requests,
    listing_attendee, may_extend, own_attendee, visitor, visitors_of, visitors_within,
};
pub use memberships::{
    booked_in_month_ms, desks_of_owner, former_members, future_members, has_charges,
    invitations_of_team, members_at_any_time, members_of_team, membership_plan, membership_plans,
    pass, passes, plan_in_month, plan_of_user, team, team_by_name, team_invitation,
    team_invitations_to, teams,
};
pub use messages::{arrival_instructions, instructions_for, is_guest_turned_away};
pub use people::{Presence, people};
pub use presence::is_present_beside;
pub use public::PublicStore;
pub use series::{due_rolls, next_to_retry, series_attendees, series_record, series_text};
pub use spaces::{
    BlockCursor, Surroundings, alternatives, block, blocked, blocks, blocks_by_end, desk,
    desk_blocked, desk_code, desk_occupied, desks_of_hall, desks_of_space, former_layouts,
    free_desks_changed_at, hall, halls, is_renamed_since, layouts_changed_at, names_digest,
    number_of_desks, occupied, occupied_among, questions_at, reason_of_block, recheck, rechecks,
    space, space_at_desk, space_by_id_or_slug, space_id, spaces, spaces_in_use, zone_rules,
    zone_rules_of_space,
};
pub(crate) use sso::vouched_address;
pub use sso::{
    SsoAccount, allows_passwords, client_secret, identities_of_user, provider, providers,
    sso_account,
};
pub use sso_lifetime::have_tokens_lapsed;
pub(crate) use sso_lifetime::session_limit;
pub(crate) use stored_keys::stored_key;
pub use stored_keys::stored_keys;
pub use waitlist::{
    WaitlistPosition, outdated_lists, outdated_waits, wait, wait_record, waiting, waits_of_space,
    waits_of_user, waits_with_positions,
};
pub use webhooks::{webhook, webhooks, webhooks_page};

pub use crate::model::bookings::booking::StartCursor;
pub use crate::model::bookings::timetable::Taken;
pub use crate::model::meetings::invitation::InvitedDate;
pub use crate::rules::authorization::managed_team;
pub use crate::rules::memberships::access::plan_access;
pub use crate::store::keys::acme::{
    account as acme_account, attempt as acme_attempt, certificate as acme_certificate,
    challenges as acme_challenges,
};
pub use crate::store::keys::block_timetable::Blocked;
pub use crate::store::keys::cluster_config::{get as cluster_config, secret as config_secret};
pub use crate::store::keys::image_chunk::bytes as image_bytes;
pub use crate::store::keys::pending_work::{recount, recounts};
pub use crate::store::keys::user_timetable::Stay;
pub use crate::store::lookups::{
    attendees, booking, dates_of, dates_with, events_of_entry, failed_email, has_opted_out,
    invite_by_token, is_address_in_doubt, is_history_indexed, is_proven_author, is_unproven,
    mail_outbox, must_verify, recipient, series, series_attendee, series_guest, user,
    user_by_email,
};

use crate::model::{
    ActiveDataKey, Booking, Branding, Counts, DedupKey, Fingerprint, ImageId, ImageRecord,
    LegalLinks, Reply, Settings, SigningKey, Totals, USUAL_INVOICE_NAMES_DAYS, Wrappable,
};
use crate::store::{Store, keys};
use crate::values::{BookingId, DeskId, KeySecret, Month, SpaceId, Stamp, gate};

/// The most items on one page of a list.
pub const MAX_PAGE_ITEMS: usize = 100;

/// The maximum number of bookings that one page examines when filtering by status.
pub const MAX_EXAMINED: usize = 2_000;

/// A page of a list, and where the next begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page<T, C> {
    /// The items in order. With a filter there may be fewer than asked for, even none, though
    /// more follow.
    pub items: Vec<T>,
    /// The cursor of the next page; `None` if this is the last.
    pub next: Option<C>,
}

pub fn settings(store: &dyn Store) -> Settings {
    keys::SETTINGS.get_or_default(store)
}

/// The owner's legal links. Every page reads them, so they come from the cache of the settings.
pub fn legal_links(store: &dyn Store) -> LegalLinks {
    keys::settings::read(store, |settings| settings.legal_links.cloned().unwrap_or_default())
}

/// The settings with the defaults of a new cluster. A cluster is new if it has format 7 before it
/// has an account.
pub fn settings_in_force(store: &dyn Store, format: u32) -> Settings {
    let mut settings = keys::SETTINGS.get_or_default(store);
    if gate::HAS_DEFAULTS_OF_NEW_CLUSTERS.is_enabled(format)
        && keys::HEAD.get_or_default(store).totals.users == 0
    {
        settings.refuse_common_passwords.get_or_insert(true);
        if gate::KEEPS_INVOICE_NAMES.is_enabled(format) {
            settings.invoice_names_days.0.get_or_insert(USUAL_INVOICE_NAMES_DAYS);
        }
    }
    settings
}

/// The reply that a command under this key would get without being decided: the stored one, or a
/// refusal if the key was used for another request. `None` if the command would be decided.
pub fn stored_reply(
    store: &dyn Store,
    dedup: DedupKey,
    fingerprint: Fingerprint,
    stamp: Stamp,
) -> Option<Reply> {
    let stored = keys::stored_reply::get(store, dedup, stamp.now)?;
    Some(stored.replay(fingerprint, stamp))
}

/// Returns the counts of each desk of a space for a local month, ordered by desk. Desks without
/// counts are omitted.
pub fn desk_months(store: &dyn Store, space: SpaceId, month: Month) -> Vec<(DeskId, Counts)> {
    keys::desk_month::of_month(store, space, month)
}

pub fn totals(store: &dyn Store) -> Totals {
    head(store).totals
}

/// Makes a page from `list`, which is asked for one item beyond the limit to learn whether another
/// page follows.
fn page<T, C>(
    limit: usize,
    list: impl FnOnce(usize) -> Vec<T>,
    cursor: impl Fn(&T) -> C,
) -> Page<T, C> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    let mut items = list(limit + 1);
    let has_more = items.len() > limit;
    items.truncate(limit);

    let next = if has_more { items.last().map(cursor) } else { None };
    Page { items, next }
}

/// At most `limit` bookings that are newer than `after`, oldest first.
pub fn bookings_oldest(store: &dyn Store, after: BookingId, limit: usize) -> Vec<Booking> {
    keys::BOOKING.list(store, Some(after), limit)
}

/// Whether the website with this origin may read public spaces from a browser.
pub fn allows_origin(store: &dyn Store, origin: &str) -> bool {
    keys::settings::read(store, |settings| {
        settings.allowed_origins.iter().flatten().any(|allowed| allowed.as_str() == origin)
    })
}

pub fn branding(store: &dyn Store) -> Branding {
    keys::BRANDING.get_or_default(store)
}

pub fn image(store: &dyn Store, id: ImageId) -> Option<ImageRecord> {
    keys::IMAGE.get(store, id)
}

/// `None` if the cluster stores its keys in clear.
pub fn data_key(store: &dyn Store) -> Option<ActiveDataKey> {
    keys::DATA_KEY.get(store)
}

/// The key that signs access tokens.
pub fn newest_signing_key(store: &dyn Store) -> Option<SigningKey> {
    keys::SIGNING_KEY.newest(store, None, 1).pop()
}

/// `None` before there is a webhook or a data key.
pub fn webhook_key(store: &dyn Store) -> Option<Wrappable<KeySecret>> {
    keys::WEBHOOK_KEY.get(store)
}
