//! Reading extras, charges and credits with their amounts, for the API.

use mesto_booking::model::{Buyer, Cost, Extra, ExtraDates, Payer, Role, User};
use mesto_booking::query::{MAX_EXAMINED, Page};
use mesto_booking::rules::statements::extras;
use mesto_booking::values::{BookingId, ExtraId, LocalDate, Month};

use super::extras::{MAX_MONTHS_AWAY, is_admin, months_around, resolve};
use super::prices::Prices;
use crate::shared::{Consistency, Failure, Indexed, ReadView, Staff, boxed};
use crate::use_cases::accounts::directory::{member_named, require_directory};
use crate::use_cases::{NamedBuyer, Service};

/// An extra with its amount. That of a monthly one is for a whole month.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sale {
    pub extra: Extra,
    pub has_price: bool,
    /// See [`extras::has_lapsed`].
    pub has_lapsed: bool,
    /// `None` also if the reader may not see it. The front desk sees what belongs to a booking.
    pub cost: Option<Cost>,
}

/// The conditions that listed sales must meet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SaleFilter {
    /// A payer or a booking. Only administrators may leave it out.
    pub buyer: Option<NamedBuyer>,
    /// Without it, a payer's list goes back one year.
    pub month: Option<Month>,
}

impl Service {
    /// A page of sales, oldest first. It may be short although more follow.
    #[boxed]
    pub async fn sales(
        &self,
        staff: &Staff,
        consistency: Consistency,
        filter: &SaleFilter,
        after: Option<ExtraId>,
        limit: usize,
    ) -> Result<Indexed<Page<Sale, ExtraId>>, Failure> {
        let today = self.latest_date();
        let reader = |view: &ReadView<'_>| {
            let Page { items, mut next } = candidates(view, filter, today, after, limit)?;

            let is_wanted = |extra: &Extra| {
                Some(extra.id) > after
                    && may_read(view, extra)
                    && filter.month.is_none_or(|month| extras::is_in(view.store, extra, month))
            };
            let mut found: Vec<Extra> = items.into_iter().filter(is_wanted).collect();
            if found.len() > limit {
                found.truncate(limit);
                next = found.last().map(|extra| extra.id);
            }

            let items = with_costs(view, found, filter.month, is_admin(view, staff));
            Ok(Page { items, next })
        };
        self.read(staff, consistency, reader).await?.transpose()
    }

    #[boxed]
    pub async fn sale(
        &self,
        staff: &Staff,
        consistency: Consistency,
        id: ExtraId,
    ) -> Result<Indexed<Sale>, Failure> {
        let reader = |view: &ReadView<'_>| {
            require_directory(view)?;
            let found = extras::by_id(view.store, id).filter(|extra| may_read(view, extra));
            let extra = found.ok_or(Failure::NotFound("sale"))?;
            Ok(with_cost(view, &Prices::read(view), extra, is_admin(view, staff)))
        };
        self.read(staff, consistency, reader).await?.transpose()
    }

    /// Adds its amount to an extra that a write has returned.
    pub fn written_sale(&self, staff: &Staff, extra: Extra) -> Result<Sale, Failure> {
        let reader = |view: &ReadView<'_>| {
            with_cost(view, &Prices::read(view), extra, is_admin(view, staff))
        };
        Ok(self.read_local(reader).map_err(Failure::after)?.value)
    }
}

/// Everything that was ever sold to a member.
pub(crate) fn sales_of_member(view: &ReadView<'_>, user: &User) -> Vec<Sale> {
    let first = Month::from_number(user.first_month().number().saturating_sub(MAX_MONTHS_AWAY));
    let last = Month::from_number(Month::in_utc_at(view.now).number() + MAX_MONTHS_AWAY);

    let all = extras::of_payer(view.store, Payer::Member(user.id), first.next().up_to(last));
    with_costs(view, all, None, true)
}

/// The extras among which a page is found, with a cursor if there are more of them.
fn candidates(
    view: &ReadView<'_>,
    filter: &SaleFilter,
    today: LocalDate,
    after: Option<ExtraId>,
    limit: usize,
) -> Result<Page<Extra, ExtraId>, Failure> {
    let Some(named) = &filter.buyer else {
        if view.caller.is_some_and(|caller| caller.role != Role::Admin) {
            return Err(Failure::Forbidden);
        }

        // One beyond the limit shows whether more follow.
        let wanted = if filter.month.is_some() { MAX_EXAMINED } else { limit + 1 };
        let items = extras::after(view.store, after, wanted);
        let next = items.get(wanted - 1).map(|extra| extra.id);
        return Ok(Page { items, next });
    };

    let payer = match named {
        // What was sold to an erased account is still invoiced.
        NamedBuyer::User(name) => Payer::Member(member_named(view, name)?.id),
        NamedBuyer::Booking(booking) => {
            let (_, date) = resolve(view, named, today)?;
            return Ok(Page { items: sold_with(view, *booking, date), next: None });
        }
        NamedBuyer::Team(_) | NamedBuyer::Customer(_) => {
            let (buyer, _) = resolve(view, named, today)?;
            let found = extras::payer_of(view.store, buyer);
            found.map_err(|refusal| Failure::refused(refusal, view.index))?.0
        }
    };

    let items = match filter.month {
        Some(month) => extras::of_payer(view.store, payer, std::iter::once(month)),
        None => extras::of_payer(view.store, payer, months_around(today)),
    };
    Ok(Page { items, next: None })
}

/// The extras of a booking on `date`.
///
/// Those from before format 12 name no booking. An outside customer's were sold with one, and a
/// member's are taken for those of the booking on their day.
fn sold_with(view: &ReadView<'_>, booking: BookingId, date: LocalDate) -> Vec<Extra> {
    let mut found = extras::of_booking(view.store, booking);
    let Ok((payer, _)) = extras::payer_of(view.store, Buyer::Booking(booking)) else {
        return found;
    };

    let is_customer = matches!(payer, Payer::Customer(_));
    let may_belong = |extra: &Extra| {
        extra.knows_booking.is_none() && (is_customer || extra.dates == ExtraDates::Once(date))
    };
    let of_payer = extras::of_payer(view.store, payer, months_around(date));
    found.extend(of_payer.into_iter().filter(may_belong));
    found.sort_by_key(|extra| extra.id);
    found
}

/// The front desk reads no charges or credits, and of outside customers only what its space sold.
fn may_read(view: &ReadView<'_>, extra: &Extra) -> bool {
    let Some(caller) = view.caller.filter(|caller| caller.role != Role::Admin) else {
        return true;
    };

    let is_of_other_space = matches!(extra.payer, Payer::Customer(_))
        && !extra.space.is_some_and(|space| caller.manages(space));
    extra.own_price.is_none() && !is_of_other_space
}

/// Monthly extras get the price of `month`, or else the current one.
fn with_costs(
    view: &ReadView<'_>,
    all: Vec<Extra>,
    month: Option<Month>,
    shows_all: bool,
) -> Vec<Sale> {
    let prices = Prices::read(view);
    let prices = Prices { current: month.unwrap_or(prices.current), ..prices };
    all.into_iter().map(|extra| with_cost(view, &prices, extra, shows_all)).collect()
}

fn with_cost(view: &ReadView<'_>, prices: &Prices, extra: Extra, shows_all: bool) -> Sale {
    let month = extra.first_month().max(prices.current);
    let cost = extras::cost(view.store, &prices.list, &extra, month);

    let is_shown = shows_all || extra.booking.is_some();
    let has_price = cost.is_some();
    let has_lapsed = extras::has_lapsed(view.store, &extra);
    Sale { extra, has_price, has_lapsed, cost: if is_shown { cost } else { None } }
}
