"""What everybody owes, worked out from the book alone.

This was written from the design, without reading the server's code, and is worth something only while that stays so.
Where the two differ, ask what the payer would call fair. Everything is counted afresh each time, in exact fractions.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date
from fractions import Fraction
from functools import partial
from math import floor

from book import (
    RATES,
    UNITS,
    Allowance,
    Book,
    Booking,
    Person,
    Sale,
    Terms,
    days_of,
    month_after,
    month_of,
)


@dataclass(frozen=True)
class Line:
    payer: str
    amount: Fraction
    reason: str


@dataclass(frozen=True)
class Source:
    """Something that covers time. Bookings that find the same `pool` share its amount."""

    pool: tuple[object, ...]
    amount: int | None


def rounded(amount: Fraction) -> Fraction:
    """To the cent, and half a cent up, as in trade."""
    return Fraction(floor(amount * 100 + Fraction(1, 2)), 100)


def price_of(book: Book, code: str | None, month: date, moment: int) -> Fraction | None:
    """The price for a month in the list as it stood at a moment, with the corrections made since."""
    known = [price for price in book.prices if price.code == code and (price.moment < moment or price.reaches_back)]
    begun = [price for price in known if price.month <= month]
    return max(begun, key=lambda price: (price.month, price.moment)).amount if begun else None


def payer_on(buyer: Person | Terms, day: date) -> str:
    team = buyer.teams.on(day) if isinstance(buyer, Person) else None
    return team.name if team and team.pays_for_members else buyer.name


def plan_days(person: Person, month: date) -> list[tuple[date, Terms]]:
    return [(day, plan) for day in days_of(month) if (plan := person.plans.on(day)) and not person.is_away(day)]


def plan_on(book: Book, person: Person, day: date) -> Terms | None:
    """Without proration, the month's last plan counts for the whole month."""
    if book.prorate:
        return person.plans.on(day)

    days = plan_days(person, month_of(day))
    return days[-1][1] if days else None


def shares_allowances(book: Book, booking: Booking) -> bool:
    plan = plan_on(book, booking.holder, booking.day)
    return booking.guest is None or bool(plan and plan.charge_guests)


def allowances_for(book: Book, booking: Booking) -> list[tuple[Terms, Allowance]]:
    """The plan's and then the team's, on the booking's date."""
    if not shares_allowances(book, booking):
        return []

    held = [plan_on(book, booking.holder, booking.day), booking.holder.teams.on(booking.day)]
    return [(terms, allowance) for terms in held if terms for allowance in terms.allowances if allowance.kind == booking.place.kind]


def sources_for(book: Book, booking: Booking) -> list[Source]:
    """Plan, team, passes. A pass that expires within the month goes first, since it would be lost otherwise."""
    month, kind = month_of(booking.day), booking.place.kind
    monthly = [
        Source((terms.name, None if terms in book.teams else booking.holder, month, kind), allowance.amount)
        for terms, allowance in allowances_for(book, booking)
    ]
    if not shares_allowances(book, booking):
        return monthly

    owned = [each for each in book.passes if each.holder is booking.holder and each.kind == kind and each.moment < booking.moment]
    valid = sorted((each for each in owned if each.first <= booking.day <= each.last), key=lambda each: each.last)
    expiring = [Source((each,), each.amount) for each in valid if month_of(each.last) == month]
    lasting = [Source((each,), each.amount) for each in valid if month_of(each.last) != month]
    return expiring + monthly + lasting


def is_free(book: Book, booking: Booking) -> bool:
    """What needed no allowance before there were rates stays free, and spends no pass."""
    return (book.rates_since is None or booking.moment < book.rates_since) and not allowances_for(book, booking)


def uncovered(book: Book, bookings: list[Booking]) -> dict[Booking, Fraction]:
    """The weighted hours, or the days, that nothing covers. First booked is first covered."""
    used: dict[tuple[object, ...], Fraction] = defaultdict(Fraction)
    desk_days: set[tuple[Person, str | None, date]] = set()
    beyond = dict.fromkeys(bookings, Fraction(0))

    parts = [(moment, minutes, booking) for booking in bookings for moment, minutes in booking.parts]
    for _, minutes, booking in sorted(parts, key=lambda part: part[0]):
        if booking.is_cancelled or is_free(book, booking):
            continue

        if booking.place.kind == "room":
            wanted = Fraction(minutes * booking.place.percent, 60 * 100)
        else:
            visit = (booking.holder, booking.guest, booking.day)
            wanted = Fraction(visit not in desk_days)
            desk_days.add(visit)

        for source in sources_for(book, booking):
            taken = wanted if source.amount is None else min(wanted, source.amount - used[source.pool])
            used[source.pool] += taken
            wanted -= taken
        beyond[booking] += wanted

    return beyond


def charge(book: Book, booking: Booking, beyond: Fraction) -> Line | None:
    """What a booking costs, or None if a hard limit forbids it."""
    payer = payer_on(booking.holder, booking.day)
    title = f"{booking.holder.name} {booking}"
    if not beyond:
        return Line(payer, Fraction(0), f"{title}: covered")

    allowances = allowances_for(book, booking)
    open_ended = [(terms, allowance) for terms, allowance in allowances if allowance.overage]
    if allowances and not open_ended:
        return None

    # A team that lets its members go beyond its hours owes that time, even if it pays nothing else for them.
    if open_ended and open_ended[0][0] in book.teams:
        payer = open_ended[0][0].name

    choices = [(allowance.code, beyond) for terms, allowance in open_ended if terms.pays_for_members]
    choices += [(allowance.code, beyond) for _, allowance in open_ended[:1]]
    choices += [(booking.place.code, beyond * 100 / booking.place.percent), (RATES[booking.place.kind], beyond)]
    for code, quantity in choices:
        if (price := price_of(book, code, month_of(booking.day), booking.moment)) is not None:
            reason = f"{title}: {float(quantity):g} {UNITS[booking.place.kind]} x {float(price):.2f} ({code})"
            return Line(payer, rounded(quantity * price), reason)

    raise ValueError(f"the story has no price for {title}")


def charge_now(book: Book, booking: Booking) -> Line | None:
    circle = book.circle(booking.holder.name)
    related = [other for other in book.bookings if other.holder.name in circle and other.place.kind == booking.place.kind]
    return charge(book, booking, uncovered(book, related)[booking])


def days_here(book: Book, buyer: Person | Terms, month: date) -> list[date]:
    """The days on which a team exists, or a member has not left. A pause does not interrupt them."""
    if isinstance(buyer, Person):
        return [day for day in days_of(month) if not buyer.has_left(day)]

    first, last = book.team_days[buyer.name]
    return [day for day in days_of(month) if first <= day <= last]


def shares(book: Book, buyer: Person | Terms, days: list[tuple[date, str]], price_for: Callable[[str], Fraction]) -> Iterator[Line]:
    """The lines of one monthly fee, from what is owed for on each day of a month."""
    if not days:
        return

    first = days[0][0]
    length = len(days_of(month_of(first)))
    counts = Counter((payer_on(buyer, day), what) for day, what in days)
    if not book.prorate:
        counts = Counter({(payer_on(buyer, first), days[-1][1]): length})

    # Splitting a fee keeps its total, and leaves the earlier days alone. So an odd cent is the later payer's.
    before: Counter[str] = Counter()
    for (payer, what), count in counts.items():
        price = price_for(what)
        amount = rounded(price * (before[what] + count) / length) - rounded(price * before[what] / length)
        before[what] += count
        yield Line(payer, amount, f"{buyer.name} {what} in {first:%B}: {count}/{length} x {float(price):.2f}")


def fee_price(book: Book, month: date, code: str) -> Fraction:
    """Fees take the price of their month."""
    return price_of(book, code, month, book.moment) or Fraction(0)


def sale_price(book: Book, sale: Sale, month: date) -> Fraction:
    if sale.unit_amount is not None:
        return Fraction(sale.unit_amount)
    return price_of(book, sale.code, month, book.moment if sale.is_monthly else sale.moment) or Fraction(0)


def monthly_extra(book: Book, sale: Sale, month: date) -> Iterator[Line]:
    days = [(day, str(sale)) for day in days_here(book, sale.buyer, month) if sale.day <= day <= sale.until]
    return shares(book, sale.buyer, days, lambda _: sale.quantity * sale_price(book, sale, month))


def fees(book: Book, month: date) -> Iterator[Line]:
    """Teams, plans, assigned desks and monthly extras."""
    price_for = partial(fee_price, book, month)
    for team in book.teams:
        yield from shares(book, team, [(day, team.name) for day in days_here(book, team, month)], price_for)

    for person in book.people.values():
        yield from shares(book, person, [(day, plan.name) for day, plan in plan_days(person, month)], price_for)
        desk_days = [(day, desk.code) for day in days_here(book, person, month) if (desk := person.desks.on(day)) and desk.code]
        yield from shares(book, person, desk_days, price_for)

    for sale in book.sales:
        if sale.is_monthly:
            yield from monthly_extra(book, sale, month)


def fee_codes(book: Book, month: date) -> Iterator[str]:
    """The codes of the price list that some fee of a month has."""
    yield from (team.name for team in book.teams if days_here(book, team, month))

    for person in book.people.values():
        yield from (plan.name for _, plan in plan_days(person, month))
        yield from (desk.code for day in days_here(book, person, month) if (desk := person.desks.on(day)) and desk.code)

    for sale in book.sales:
        if sale.is_monthly and sale.code and any(monthly_extra(book, sale, month)):
            yield sale.code


def items(book: Book, month: date) -> Iterator[Line]:
    """Passes and single extras. An extra on a booking is owed on the booking's date, wherever that has moved, unless that is cancelled."""
    for each in book.passes:
        if month_of(each.first) == month:
            price = price_of(book, each.code, month, each.moment) or Fraction(0)
            yield Line(payer_on(each.holder, each.first), price, f"{each.holder.name} {each.code} {each.first}")

    for sale in book.sales:
        day = sale.booking.day if sale.booking else sale.day
        has_lapsed = sale.booking and sale.booking.is_cancelled and sale.unit_amount is None
        if not sale.is_monthly and month_of(day) == month and not has_lapsed:
            price = sale_price(book, sale, month)
            reason = f"{sale.buyer.name} {sale} {day}: {sale.quantity} x {float(price):.2f}"
            yield Line(payer_on(sale.buyer, day), sale.quantity * price, reason)


def charges_in(book: Book, month: date) -> dict[Booking, Line]:
    """A booking that the server took despite a hard limit was reported when it was made, and counts as nothing here."""
    return {
        booking: charge(book, booking, beyond) or Line(booking.holder.name, Fraction(0), f"{booking}: beyond a hard limit")
        for booking, beyond in uncovered(book, book.bookings).items()
        if month_of(booking.day) == month and not booking.is_cancelled
    }


def due_by(book: Book, months: list[date]) -> Counter[Line]:
    """All that the invoices of these months should have asked for together, as things stand now."""
    due: Counter[Line] = Counter()
    for month in months:
        due.update([*fees(book, month), *items(book, month), *charges_in(book, month).values()])

    if months and book.in_advance.on(months[-1]):
        due.update(fees(book, month_after(months[-1])))
    return due


def still_owed(due: Counter[Line], invoiced: Counter[Line]) -> list[Line]:
    """An invoice asks for what is due and was not invoiced, and gives back what was invoiced and is not due."""
    returned = [Line(line.payer, -line.amount, f"invoiced before: {line.reason}") for line in (invoiced - due).elements()]
    return [*(due - invoiced).elements(), *returned]
