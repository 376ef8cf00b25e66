"""What the manual says that each payer owes, day by day, with prorated fees in advance. It knows nothing of the server."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import date, timedelta
from fractions import Fraction
from typing import NamedTuple

YEAR = 2027
FIRST_DAY, LAST_DAY = date(YEAR, 3, 1), date(YEAR, 8, 31)
ONE_DAY = timedelta(days=1)

# A day of 30 or of 31 is a whole number of cents of any multiple of this, so no rounding matters.
UNIT = Fraction("9.30")


def days(first: date, last: date) -> Iterator[date]:
    return (first + ONE_DAY * offset for offset in range((last - first).days + 1))


def end_of(month: int) -> date:
    return date(YEAR, month + 1, 1) - ONE_DAY


def money(amount: Fraction) -> str:
    return f"{float(amount):.2f}"


class Fee(NamedTuple):
    month: int
    payer: str
    holder: str
    code: str


class Held(NamedTuple):
    """One day of a thing that has a fee."""

    day: date
    holder: str
    thing: str
    code: str

    def fee_of(self, payer: str) -> Fee:
        return Fee(self.day.month, payer, self.holder, self.code)


class Use(NamedTuple):
    """A booking, or an extra that is sold once."""

    day: date
    holder: str
    text: str
    amount: Fraction


class Model:
    """A holder is a member, a team or an outside customer, by name. Months are those of YEAR, by number."""

    def __init__(self, invoiced_until: date) -> None:
        self.invoiced_until = invoiced_until
        self.prices: dict[tuple[str, int], Fraction] = {}
        self.invoiced_prices: dict[Fee, Fraction] = {}

        # The code of each day, by the holder and the thing that it holds, such as its plan or its desk.
        self.codes: defaultdict[tuple[str, str], dict[date, str]] = defaultdict(dict)
        self.companies: dict[tuple[str, date], str] = {}
        self.paused: set[tuple[str, int]] = set()
        self.last_days: dict[str, date] = {}
        self.uses: list[Use] = []
        self.formerly_invoiced: dict[Held, str] = {}

    def set_price(self, code: str, amount: Fraction, first_month: int = FIRST_DAY.month) -> None:
        self.prices |= {(code, month): amount for month in range(first_month, LAST_DAY.month + 1)}

    def hold(self, holder: str, thing: str, code: str, first: date, last: date = LAST_DAY) -> None:
        self.codes[holder, thing] |= dict.fromkeys(days(max(first, FIRST_DAY), last), code)

    def let_pay(self, payer: str, member: str, first: date) -> None:
        self.companies |= {(member, day): payer for day in days(max(first, FIRST_DAY), LAST_DAY)}

    def payer_of(self, holder: str, day: date) -> str:
        return self.companies.get((holder, day), holder)

    def held(self, last: date) -> Iterator[Held]:
        for (holder, thing), codes in self.codes.items():
            for day, code in codes.items():
                is_paused = thing == "plan" and (holder, day.month) in self.paused
                if day <= min(last, self.last_days.get(holder, last)) and not is_paused:
                    yield Held(day, holder, thing, code)

    def fee_days(self, last: date) -> Counter[Fee]:
        """A day that the former program has invoiced stays with the payer that it had."""
        return Counter(it.fee_of(self.formerly_invoiced.get(it) or self.payer_of(it.holder, it.day)) for it in self.held(last))

    def take_over(self, *holders: str, with_credits: bool = False) -> None:
        """The former program has invoiced these holders' fees as they stand now. Any later change is a difference."""
        taken = (it for it in self.held(self.invoiced_until) if it.holder in holders and (with_credits or it.thing != "credit"))
        self.formerly_invoiced |= {it: self.payer_of(it.holder, it.day) for it in taken}

    def price_of(self, fee: Fee) -> Fraction:
        return self.invoiced_prices.get(fee, self.prices[fee.code, fee.month])

    def keep_prices(self, payer: str, month: int) -> None:
        """A fee that is invoiced already keeps its price."""
        self.invoiced_prices |= {fee: self.price_of(fee) for fee in self.fee_days(end_of(month + 1)) if fee.payer == payer}

    def owed(self, payer: str, month: int) -> list[tuple[str, Fraction]]:
        """All that the payer's invoices up to those of `month` must have: its use, and the fees of one month more."""
        fee_days = self.fee_days(end_of(month + 1))
        fee_days.subtract(it.fee_of(former) for it, former in self.formerly_invoiced.items())

        lines = []
        for fee, count in sorted(fee_days.items()):
            if fee.payer == payer and count:
                price, length = self.price_of(fee), end_of(fee.month).day
                lines.append(
                    (f"{YEAR}-{fee.month:02} {fee.code} of {fee.holder}, {count}/{length} of {money(price)}", price * count / length)
                )
        for use in self.uses:
            if self.payer_of(use.holder, use.day) == payer and use.day <= end_of(month):
                lines.append((f"{use.day} {use.text} of {use.holder}", use.amount))
        return lines
