"""The count's own record of what was done. It holds facts, and no amount that the server has worked out.

A month is written as its first day. A moment is the number of an entry in the diary, so moments say what came first.
"""

from dataclasses import dataclass, field
from datetime import date, timedelta
from fractions import Fraction
from typing import Generic, TypeVar

T = TypeVar("T")

UNITS = {"room": "hours", "desk": "days"}
RATES = {"room": "room-rate", "desk": "desk-rate"}


def month_of(day: date) -> date:
    return day.replace(day=1)


def month_after(month: date) -> date:
    return month_of(month + timedelta(days=31))


def days_of(month: date) -> list[date]:
    days = (month + timedelta(days=number) for number in range(31))
    return [day for day in days if day.month == month.month]


@dataclass(frozen=True)
class Allowance:
    """Hours of rooms or days of desks. An amount of None is unlimited."""

    kind: str
    amount: int | None
    overage: bool = False
    code: str | None = None


@dataclass(frozen=True)
class Terms:
    """A plan or a team. Its name is also the code of its fee."""

    name: str
    allowances: tuple[Allowance, ...] = ()
    charge_guests: bool = False
    pays_for_members: bool = False


@dataclass(frozen=True)
class Place:
    label: str
    kind: str
    percent: int = 100
    code: str | None = None


@dataclass
class Timeline(Generic[T]):
    """What holds on each day. A later entry replaces earlier ones from its first day on."""

    entries: list[tuple[date, T | None]] = field(default_factory=list)

    def on(self, day: date) -> T | None:
        return next((value for first, value in reversed(self.entries) if first <= day), None)


@dataclass(eq=False)
class Person:
    """A member, or an outside customer."""

    name: str
    is_outside: bool = False
    plans: Timeline[Terms] = field(default_factory=Timeline)
    teams: Timeline[Terms] = field(default_factory=Timeline)
    desks: Timeline[Place] = field(default_factory=Timeline)
    absences: list[tuple[date, date]] = field(default_factory=list)

    @property
    def email(self) -> str:
        return f"{self.name.lower()}@example.com"

    def is_away(self, day: date) -> bool:
        return any(first <= day <= last for first, last in self.absences)

    def has_left(self, day: date) -> bool:
        return any(first <= day and last == date.max for first, last in self.absences)


@dataclass(frozen=True)
class Price:
    code: str
    amount: Fraction
    month: date
    moment: int
    reaches_back: bool


@dataclass(frozen=True)
class Pass:
    holder: Person
    code: str
    kind: str
    amount: int
    first: date
    last: date
    moment: int


@dataclass(eq=False)
class Booking:
    """`start` is in minutes of the local day. `parts` has the moment and the minutes of the booking and of each extension."""

    holder: Person
    place: Place
    day: date
    start: int
    moment: int
    parts: list[tuple[int, int]]
    guest: str | None = None
    is_cancelled: bool = False
    id: str = ""

    @property
    def end(self) -> int:
        return self.start + sum(minutes for _, minutes in self.parts)

    def __str__(self) -> str:
        hours = "-".join(f"{minute // 60}:{minute % 60:02}" for minute in (self.start, self.end))
        guest = f" for {self.guest}" if self.guest else ""
        return f"#{self.moment} {self.place.label} {self.day} {hours}{guest}"


@dataclass(eq=False)
class Sale:
    """An extra. With an amount of its own, which a credit has below zero, it takes no price from the list."""

    buyer: Person | Terms
    code: str | None
    quantity: int
    day: date
    moment: int
    booking: Booking | None = None
    is_monthly: bool = False
    until: date = date.max
    unit_amount: str | None = None
    description: str | None = None
    id: str = ""

    def __str__(self) -> str:
        return f"#{self.moment} {self.description or self.code}"


@dataclass
class Book:
    """`in_advance` says of each month whether its invoices have the next month's fees. `team_days` has a first and a last day."""

    prorate: bool
    in_advance: Timeline[bool] = field(default_factory=Timeline)
    # The month and the code of each fee that a closed invoice has in advance.
    prepaid: set[tuple[date, str]] = field(default_factory=set)
    rates_since: int | None = None
    people: dict[str, Person] = field(default_factory=dict)
    teams: list[Terms] = field(default_factory=list)
    team_days: dict[str, tuple[date, date]] = field(default_factory=dict)
    billing_names: dict[str, str] = field(default_factory=dict)
    prices: list[Price] = field(default_factory=list)
    passes: list[Pass] = field(default_factory=list)
    bookings: list[Booking] = field(default_factory=list)
    sales: list[Sale] = field(default_factory=list)
    diary: list[tuple[str | None, str]] = field(default_factory=list)

    @property
    def moment(self) -> int:
        return len(self.diary)

    def circle(self, name: str) -> set[str]:
        """The payer, and everybody whose doings can change what they owe, because they share teams."""
        names = {name}
        groups = [{person.name} | {team.name for _, team in person.teams.entries if team} for person in self.people.values()]
        while joined := [group for group in groups if group & names and not group <= names]:
            names = names.union(*joined)
        return names
