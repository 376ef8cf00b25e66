//! The member directory: searching, sorting and counting accounts.
//!
//! It serves staff, and members who look for a colleague.
//!
//! There is no index by name. A search reads the accounts a page at a time, so that writes never
//! wait for it.

use std::cmp::Ordering;

use mesto_booking::model::{DayStart, MembershipPlan, Pass, Role, Team, User, UserStatus};
use mesto_booking::query::terms::MemberTimeline;
use mesto_booking::query::{self, MAX_PAGE_ITEMS, Page, UserCursor, UserFilter, must_verify};
use mesto_booking::rules::imports::needs_invitation;
use mesto_booking::values::{Code, DisplayName, Email, Instant, MembershipPlanId, TeamId, UserId};

use super::user_list::user_named;
use crate::shared::collation::compare;
use crate::shared::{
    AddressPrefix, Caller, Consistency, Failure, Indexed, PersonSearch, ReadView, Staff, boxed,
    collation,
};
use crate::use_cases::memberships::balances::member_month;
use crate::use_cases::memberships::plans::plan_named;
use crate::use_cases::memberships::teams::team_named;
use crate::use_cases::{MemberMonth, Service};

/// The most pages of accounts that one search reads.
const MAX_PAGES: usize = 100_000 / MAX_PAGE_ITEMS;

/// The conditions that accounts must meet.
#[derive(Debug, Clone, Default)]
pub struct UserSearch {
    pub filter: UserFilter,
    pub words: PersonSearch,
    /// A membership plan by id or name, or `none` for accounts without one.
    pub plan: Option<String>,
    /// A team, named in the same way.
    pub team: Option<String>,
    pub customer_ref: Option<Code>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum SortKey {
    #[default]
    Name,
    Email,
    Plan,
    Joined,
}

/// The order of the directory, and the part of it that is wanted.
#[derive(Debug, Clone, Copy, Default)]
pub struct DirectoryRange {
    pub sort: SortKey,
    pub descending: bool,
    pub offset: usize,
    pub limit: usize,
}

#[derive(Debug, Clone, Default)]
pub struct MemberDirectory {
    /// The accounts in the window, each with whether it still needs its invitation.
    pub rows: Vec<(User, bool)>,
    pub teams: Vec<Team>,
    pub plans: Vec<MembershipPlan>,
    /// The number of accounts that the search finds.
    pub found: usize,
    pub totals: AccountTotals,
    /// Whether every account was read.
    pub complete: bool,
}

/// Counts of all accounts that are not erased, whatever the search.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct AccountTotals {
    pub all: usize,
    pub suspended: usize,
    pub strangers: usize,
    pub without_plan: usize,
}

/// One account, with the records that its page shows.
#[derive(Debug, Clone)]
pub struct MemberDetails {
    pub user: User,
    pub plans: Vec<MembershipPlan>,
    /// The plan and the booked time of the current month.
    pub allowance: MemberMonth,
    pub teams: Vec<Team>,
    pub passes: Vec<Pass>,
    pub timeline: MemberTimeline,
    pub needs_invitation: bool,
    pub has_second_factor: bool,
}

/// A person that a picker offers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SuggestedPerson {
    pub id: UserId,
    pub name: String,
    /// Only for staff.
    pub email: Option<Email>,
}

/// A search whose plan and team have been looked up.
struct Matcher<'a> {
    search: &'a UserSearch,
    /// `None` takes any plan, and `Some(None)` only accounts without one. The same goes for
    /// `team`.
    plan: Option<Option<MembershipPlanId>>,
    team: Option<Option<TeamId>>,
    prefix: Option<AddressPrefix>,
    /// The teams whose names the words find.
    named_teams: Vec<TeamId>,
}

impl<'a> Matcher<'a> {
    fn new(view: &ReadView<'_>, search: &'a UserSearch) -> Result<Self, Failure> {
        require_directory(view)?;

        let plan = search.plan.as_deref().map(|name| match plan_named(view, name) {
            None if name != "none" => Err(Failure::NotFound("membership plan")),
            found => Ok(found.map(|plan| plan.id)),
        });
        let team = search.team.as_deref().map(|name| match team_named(view, name) {
            None if name != "none" => Err(Failure::NotFound("team")),
            found => Ok(found.map(|team| team.id)),
        });
        let team = team.transpose()?;
        let plan = plan.transpose()?;

        let named_teams = if search.words.is_empty() {
            Vec::new()
        } else {
            query::teams(view.store)
                .into_iter()
                .filter(|team| search.words.matches(&[team.name.as_str()]))
                .map(|team| team.id)
                .collect()
        };

        let prefix = search.filter.email.as_deref().map(AddressPrefix::new);
        Ok(Self { search, plan, team, prefix, named_teams })
    }

    fn matches(&self, user: &User) -> bool {
        let has_prefix =
            |prefix: &AddressPrefix| user.email.as_ref().is_some_and(|email| prefix.matches(email));
        let has_number = |number: &Code| user.customer_ref.as_ref() == Some(number);
        self.search.filter.takes(user)
            && self.search.customer_ref.as_ref().is_none_or(has_number)
            && self.plan.is_none_or(|plan| user.plan.get() == plan)
            && self.team.is_none_or(|team| user.team() == team)
            && self.prefix.as_ref().is_none_or(has_prefix)
            && self.matches_words(user)
    }

    /// Whether the words find the user's name, address, team or phone number.
    fn matches_words(&self, user: &User) -> bool {
        let words = &self.search.words;
        words.matches(&[user.name(), address(user)])
            || user.team().is_some_and(|team| self.named_teams.contains(&team))
            || user.phone.as_ref().is_some_and(|phone| words.matches_phone(phone.as_str()))
    }
}

/// Whether the caller of a read may search all accounts and open them.
pub(crate) fn sees_members(view: &ReadView<'_>) -> bool {
    view.caller.is_none_or(|caller| may_search(view, caller.role))
}

fn may_search(view: &ReadView<'_>, role: Role) -> bool {
    match role {
        Role::Admin => true,
        Role::FrontDesk(_) => query::settings(view.store).front_desk_sees_members.is_some(),
        Role::Member => false,
    }
}

pub(crate) fn require_directory(view: &ReadView<'_>) -> Result<(), Failure> {
    sees_members(view).ok_or(Failure::Forbidden)
}

/// The account with this id or email, for a caller who may open accounts.
pub(crate) fn member_named(view: &ReadView<'_>, name: &str) -> Result<User, Failure> {
    require_directory(view)?;
    user_named(view, name).ok_or(Failure::NotFound("user"))
}

fn address(user: &User) -> &str {
    user.email.as_ref().map_or("", Email::as_str)
}

impl Service {
    /// Whether this node's state lets the caller search all accounts. It decides which links a page
    /// shows, and nothing else.
    pub fn shows_members_to(&self, caller: &Caller) -> bool {
        let read = self.read_local(|view| may_search(view, caller.role));
        read.is_ok_and(|read| read.value)
    }

    /// A page of the accounts that a search finds: by address if the search has the start of one,
    /// or else oldest first.
    ///
    /// # Errors
    /// Fails if the plan is not known, or the caller may not search.
    #[boxed]
    pub async fn users(
        &self,
        staff: &Staff,
        consistency: Consistency,
        search: &UserSearch,
        after: Option<&UserCursor>,
        limit: usize,
    ) -> Result<Indexed<Page<User, UserCursor>>, Failure> {
        let Indexed { value: matcher, index } =
            self.read(staff, consistency, |view| Matcher::new(view, search)).await?.transpose()?;
        let filter = UserFilter {
            email: matcher.prefix.as_ref().map(|prefix| prefix.stored.clone()),
            ..search.filter
        };

        // The store's filter knows only roles, statuses and addresses, so another search may read
        // many pages to fill one.
        let is_narrow = matcher.plan.is_some()
            || matcher.team.is_some()
            || search.customer_ref.is_some()
            || !search.words.is_empty();
        let pages = if is_narrow { MAX_PAGES } else { 1 };
        let page_size = if is_narrow { MAX_PAGE_ITEMS } else { limit };

        let mut items = Vec::<User>::new();
        let mut next = after.cloned();
        for _ in 0..pages {
            let read = |view: &ReadView<'_>| {
                query::users_filtered(view.store, &filter, next.as_ref(), page_size)
            };
            let page = self.read_local(read)?.value;
            items.extend(page.items.into_iter().filter(|user| matcher.matches(user)));
            next = page.next;

            // With too many found, the next page starts after the last one that is kept.
            if items.len() > limit {
                items.truncate(limit);
                next = items.last().map(|last| match (&filter.email, &last.email) {
                    (Some(_), Some(email)) => UserCursor::Email(email.clone()),
                    _ => UserCursor::Id(last.id),
                });
            }

            if next.is_none() || items.len() == limit {
                break;
            }
            tokio::task::yield_now().await;
        }

        Ok(Indexed { value: Page { items, next }, index })
    }

    /// A sorted part of the accounts that a search finds. Erased accounts are left out unless the
    /// search asks for them.
    ///
    /// # Errors
    /// Fails if the plan is not known, or the caller may not search.
    #[boxed]
    pub async fn directory(
        &self,
        staff: &Staff,
        consistency: Consistency,
        search: &UserSearch,
        window: DirectoryRange,
    ) -> Result<Indexed<MemberDirectory>, Failure> {
        let Indexed { value: (matcher, plans, teams), index } = self
            .read(staff, consistency, |view| {
                Matcher::new(view, search)
                    .map(|matcher| (matcher, plans_by_name(view), teams_by_name(view)))
            })
            .await?
            .transpose()?;

        // One pass counts all accounts and collects those that match.
        let mut users = Vec::new();
        let mut totals = AccountTotals::default();
        let complete = self
            .each_user(|_, user| {
                let is_erased = user.status == UserStatus::Erased;
                totals.all += usize::from(!is_erased);
                totals.suspended += usize::from(user.status == UserStatus::Disabled);
                totals.strangers += usize::from(!is_erased && !user.is_admitted());
                totals.without_plan += usize::from(!is_erased && user.plan.is_none());
                if (!is_erased || search.filter.status.is_some()) && matcher.matches(&user) {
                    users.push(user);
                }
            })
            .await?;
        let found = users.len();

        let window_end = window.offset.saturating_add(window.limit);
        keep_first(&mut users, window_end, |one, other| {
            let order = compare_by(window.sort, &plans, one, other);
            if window.descending { order.reverse() } else { order }
        });

        let rows = self.read_local(|view| {
            let row = |user: User| {
                let needs_invitation = needs_invitation(view.store, &user);
                (user, needs_invitation)
            };
            users.into_iter().skip(window.offset).map(row).collect()
        })?;

        let value = MemberDirectory { rows: rows.value, teams, plans, found, totals, complete };
        Ok(Indexed { value, index })
    }

    /// The first people whose names match, for a picker. A caller who may not search all accounts
    /// finds only colleagues who have agreed to be shown, only by name, and learns no address.
    #[boxed]
    pub async fn suggest_people(
        &self,
        caller: &Caller,
        consistency: Consistency,
        search: &PersonSearch,
        limit: usize,
    ) -> Result<Indexed<Vec<SuggestedPerson>>, Failure> {
        let Indexed { value: reach, index } = self
            .read_own(caller, consistency, |view| {
                let caller = view.caller.filter(Caller::sees_names)?;
                Some((
                    may_search(view, caller.role),
                    query::managed_team(view.store, caller.actor()),
                ))
            })
            .await?;

        // A caller who sees no colleagues finds nobody, and so does an empty search.
        let (sees_all, managed) = match reach {
            Some(reach) if !search.is_empty() => reach,
            _ => return Ok(Indexed { value: Vec::new(), index }),
        };

        let mut users = Vec::new();
        self.each_user(|view, user| {
            let is_found = if sees_all {
                user.status != UserStatus::Erased && search.matches(&[user.name(), address(&user)])
            } else {
                offered_name(view, &user, managed)
                    .is_some_and(|name| search.matches(&[name.as_str()]))
            };
            if is_found {
                users.push(user);
            }
        })
        .await?;

        keep_first(&mut users, limit, |one, other| {
            compare(one.name(), other.name()).then(one.id.cmp(&other.id))
        });

        let suggest = |user: User| SuggestedPerson {
            id: user.id,
            name: user.name().to_owned(),
            email: if sees_all { user.email } else { None },
        };
        let value = users.into_iter().map(suggest).collect();
        Ok(Indexed { value, index })
    }

    /// An account by id or email; an erased one by id only.
    ///
    /// # Errors
    /// Fails if there is no such account, or the caller may not search.
    #[boxed]
    pub async fn member_details(
        &self,
        staff: &Staff,
        consistency: Consistency,
        name: &str,
    ) -> Result<Indexed<MemberDetails>, Failure> {
        self.read(staff, consistency, |view| {
            let user = member_named(view, name)?;

            let allowance = member_month(view, user.id, None);

            // The front desk sees only the assigned desks in its own space.
            let mut timeline = MemberTimeline::of(view.judged(), &user, allowance.month);
            timeline.desks.retain(|term| {
                let space = query::desk(view.store, term.id).map(|desk| desk.space);
                view.caller.is_none_or(|caller| {
                    caller.role == Role::Admin || space.is_some_and(|space| caller.manages(space))
                })
            });

            let factor = query::second_factor(view.store, user.id);
            Ok(MemberDetails {
                plans: plans_by_name(view),
                allowance,
                teams: teams_by_name(view),
                passes: query::passes(view.store, user.id),
                timeline,
                needs_invitation: needs_invitation(view.store, &user),
                has_second_factor: factor.is_some_and(|factor| factor.confirmed_at.is_some()),
                user,
            })
        })
        .await?
        .transpose()
    }

    /// The address of a person whom [`Self::suggest_people`] offers to the caller. It is for a
    /// booking, and not to be shown.
    pub fn address_of_suggested(
        &self,
        caller: &Caller,
        id: UserId,
    ) -> Result<Option<Email>, Failure> {
        let read = self.read_local(|view| {
            let user = query::user(view.store, id)?;
            if !caller.sees_names() {
                return None;
            }

            let managed = query::managed_team(view.store, caller.actor());
            let is_offered =
                may_search(view, caller.role) || offered_name(view, &user, managed).is_some();
            if is_offered { user.email } else { None }
        });
        Ok(read?.value)
    }

    /// Visits the accounts, and returns whether that was all of them.
    pub(crate) async fn each_user(
        &self,
        mut visit: impl FnMut(&ReadView<'_>, User),
    ) -> Result<bool, Failure> {
        let mut after = None;
        for _ in 0..MAX_PAGES {
            after = self
                .read_local(|view| {
                    let page = query::users(view.store, after, MAX_PAGE_ITEMS);
                    page.items.into_iter().for_each(|user| visit(view, user));
                    page.next
                })?
                .value;

            if after.is_none() {
                return Ok(true);
            }
            tokio::task::yield_now().await;
        }
        Ok(false)
    }
}

/// The name under which other members may pick a user for a booking.
fn offered_name<'a>(
    view: &ReadView<'_>,
    user: &'a User,
    managed: Option<TeamId>,
) -> Option<&'a DisplayName> {
    if user.is_former_member() {
        return None;
    }

    // A manager has the names of their team on its page.
    let is_managed = managed.is_some() && user.team() == managed && user.is_active();
    if is_managed { user.display_name.as_ref() } else { shown_name(view, user) }
}

/// The name that other members see at a user's bookings.
pub(crate) fn shown_name<'a>(view: &ReadView<'_>, user: &'a User) -> Option<&'a DisplayName> {
    let is_shown = user.is_active()
        && user.is_admitted()
        && user.privacy().show_on_plan
        && !must_verify(view.store, user);
    if is_shown { user.display_name.as_ref() } else { None }
}

/// The first day of a membership that began before its account was made, as an imported one may.
pub fn earlier_start(user: &User) -> Option<DayStart> {
    let dates = user.dates.as_deref()?;
    let of_plan = dates.plans.steps().iter().find(|step| step.status.id().is_some());
    let of_team = dates.teams.steps().iter().find(|step| step.status.id().is_some());

    let days = of_plan.map(|step| step.day).into_iter().chain(of_team.map(|step| step.day));
    days.filter(|day| day.at < user.created_at).min_by_key(|day| day.at)
}

/// Compares two users by a sort key, and then by id, which is the order in which they registered.
fn compare_by(sort: SortKey, plans: &[MembershipPlan], one: &User, other: &User) -> Ordering {
    let plan_name = |user: &User| {
        let plan = plans.iter().find(|plan| Some(plan.id) == user.plan.get());
        plan.map_or("", |plan| plan.name.as_str())
    };

    let by_key = match sort {
        SortKey::Name => compare(one.name(), other.name()),
        SortKey::Email => address(one).cmp(address(other)),
        SortKey::Plan => compare(plan_name(one), plan_name(other))
            .then_with(|| compare(one.name(), other.name())),
        SortKey::Joined => joined_at(one).cmp(&joined_at(other)),
    };
    by_key.then(one.id.cmp(&other.id))
}

fn joined_at(user: &User) -> Instant {
    earlier_start(user).map_or(user.created_at, |day| day.at)
}

/// Keeps the first `count` users in an order, and sorts only those.
fn keep_first(users: &mut Vec<User>, count: usize, order: impl Fn(&User, &User) -> Ordering) {
    if count < users.len() {
        users.select_nth_unstable_by(count, &order);
        users.truncate(count);
    }
    users.sort_unstable_by(order);
}

fn plans_by_name(view: &ReadView<'_>) -> Vec<MembershipPlan> {
    let mut plans = query::membership_plans(view.store);
    collation::sort_by_name(&mut plans, |plan| plan.name.as_str());
    plans
}

fn teams_by_name(view: &ReadView<'_>) -> Vec<Team> {
    let mut teams = query::teams(view.store);
    collation::sort_by_name(&mut teams, |team| team.name.as_str());
    teams
}
