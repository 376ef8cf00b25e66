"""Who is in the space, what it sells, and what is bound to happen. The seed chooses many of the dates.

The story keeps away from what the design leaves open, so that a difference is a fault and not a matter of taste.
"""

from collections import defaultdict
from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from random import Random

from book import Allowance, Booking, Person, Place, Terms
from office import Office

FEBRUARY, MARCH, APRIL = MONTHS = [date(2027, month, 1) for month in (2, 3, 4)]
LAST_DAY = date(2027, 4, 30)

BOARDROOM = Place("Boardroom", "room", 200, "boardroom")
STUDIO = Place("Studio", "room", 150)
ROOMS = [BOARDROOM, STUDIO, Place("Room 1", "room"), Place("Room 2", "room"), Place("Room 3", "room")]
DESKS = [Place(f"Desk {number}", "desk") for number in range(1, 13)]
# Chance never books this room, so the scenes find it free.
LIBRARY = Place("Library", "room")
# These are assigned by the month, and never booked.
FIXED_DESKS = [Place(f"Fixed desk {number}", "desk", code="fixed-desk") for number in range(1, 5)]

RESIDENT = Terms("Resident", (Allowance("room", 8, True, "resident-hour"), Allowance("desk", None)))
LITE = Terms("Lite", (Allowance("room", 0, True, "lite-hour"), Allowance("desk", 2, True, "lite-day")))
FLEX = Terms("Flex", (Allowance("room", 4, True), Allowance("desk", 3, True)))
STRICT = Terms("Strict", (Allowance("room", 3), Allowance("desk", 2)))
UNLIMITED = Terms("Unlimited", (Allowance("room", None), Allowance("desk", None)))
DESK_ONLY = Terms("Deskonly", (Allowance("desk", None),))
HOST = Terms("Host", (Allowance("room", 5, True, "host-hour"), Allowance("desk", 3, True)), charge_guests=True)
PLANS = [RESIDENT, LITE, FLEX, STRICT, UNLIMITED, DESK_ONLY, HOST]

ACME = Terms("Acme", (Allowance("room", 4, True, "acme-hour"),), pays_for_members=True)
KILN = Terms("Kiln", pays_for_members=True)
GUILD = Terms("Guild", (Allowance("room", 10, True, "guild-hour"),))
CHOIR = Terms("Choir", (Allowance("room", 5),))
PAIR = Terms("Pair", (Allowance("room", 3, True),), pays_for_members=True)
TEAMS = [ACME, KILN, GUILD, CHOIR, PAIR]

# Fees are whole euros, so that no share of one ends in half a cent. Unlimited's divides by 28, 30 and 31 days, so that
# it does not matter whether the days before and after a pause are rounded together.
PRICES = {
    "Resident": "310", "Lite": "31", "Flex": "149", "Strict": "89", "Unlimited": "520.80", "Deskonly": "199", "Host": "175",
    "Acme": "100", "Kiln": "40", "Guild": "150", "Choir": "60", "Pair": "45",
    "room-rate": "20", "desk-rate": "24", "resident-hour": "15", "lite-hour": "17.90", "lite-day": "19",
    "acme-hour": "12", "guild-hour": "13.33", "hours-5": "70", "lunch": "18", "locker": "25",
}  # fmt: skip

# The plan and the team that people have on the first day.
FOUNDERS: dict[str, tuple[Terms | None, Terms | None]] = {
    "Rita": (RESIDENT, None), "Lars": (LITE, None), "Fay": (FLEX, None), "Sten": (STRICT, None), "Uma": (UNLIMITED, None),
    "Dirk": (DESK_ONLY, None), "Hanna": (HOST, None), "Nora": (None, None), "Nils": (None, None),
    "Dora": (RESIDENT, None), "Udo": (LITE, None), "Wanda": (FLEX, None), "Bert": (UNLIMITED, None),
    "Lea": (RESIDENT, None), "Leo": (FLEX, None), "Paula": (FLEX, None), "Piet": (UNLIMITED, None), "Pia": (LITE, None),
    "Tess": (None, None), "Tom": (FLEX, None), "Tilda": (FLEX, None), "Theo": (STRICT, None),
    "Alma": (None, ACME), "Arno": (LITE, ACME), "Ada": (FLEX, ACME), "Axel": (LITE, None),
    "Kai": (RESIDENT, KILN), "Kira": (None, KILN), "Kurt": (FLEX, KILN),
    "Gus": (None, GUILD), "Gina": (DESK_ONLY, GUILD), "Gert": (STRICT, GUILD), "Cleo": (LITE, CHOIR), "Carl": (None, CHOIR),
    "Pat": (None, PAIR), "Pam": (None, PAIR), "Eva": (FLEX, None), "Emil": (None, None), "Erik": (FLEX, None),
}  # fmt: skip
CUSTOMERS = ["Olga", "Otto", "Oskar", "Odile"]

# These are here for the scenes about invoices.
PAYERS = {
    "Bea": RESIDENT, "Ben": RESIDENT, "Bo": FLEX, "Britt": FLEX, "Bruno": RESIDENT, "Cem": LITE, "Cora": FLEX, "Dana": RESIDENT,
    "Fritz": FLEX, "Mia": FLEX, "Max": RESIDENT, "Nele": None, "Zeno": None,
}  # fmt: skip

# These do only what their scenes say.
SCRIPTED = {"Pat", "Pam", "Eva", "Emil", "Erik", "Odile", *PAYERS}
# These draw on two sources. The design does not say whether freed time moves from one to the other, so they free none.
STEADFAST = {"Tess", "Tom", "Tilda", "Theo", "Tara", "Ada", "Gert"}
# The design does not say who owes a booking that lies after a removal, so this member makes none beforehand.
REMOVED, REMOVAL = "Arno", date(2027, 3, 25)


class Story:
    def __init__(self, office: Office, chance: Random) -> None:
        self.office = office
        self.chance = chance
        self.people = office.book.people
        self.agenda: dict[date, list[Callable[[], object]]] = defaultdict(list)

    def on(self, day: date, action: Callable[[], object]) -> None:
        self.agenda[day].append(action)

    def some_day(self, month: date) -> date:
        return month.replace(day=self.chance.randint(6, 24))

    def meet(self, name: str, day: date, hour: int, minutes: int, room: Place = LIBRARY) -> Booking:
        booking = self.office.reserve(self.people[name], room, day, hour * 60, minutes)
        if booking is None:
            raise SystemExit(f"{name} cannot book {room.label} on {day}")
        return booking

    def begin(self) -> None:
        office = self.office
        office.open_space([*ROOMS, LIBRARY, *DESKS, *FIXED_DESKS])
        for plan in PLANS:
            office.add_plan(plan)
        for team in TEAMS:
            office.add_team(team)
        for code, amount in PRICES.items():
            office.set_price(code, amount)
        office.set_price("boardroom", "50", more={"per": "hour"})
        office.set_price("fixed-desk", "120", more={"per": "month"})

        for name, (first_plan, first_team) in FOUNDERS.items():
            self.join(name, first_plan)
            if first_team:
                office.set_team(self.people[name], first_team, FEBRUARY)
        for name in CUSTOMERS:
            office.add_person(Person(name, is_outside=True))

        # Booked before there are rates, and so free.
        self.meet("Emil", FEBRUARY.replace(day=9), 9, 120)
        office.enter_rates()

        self.plan_prices()
        self.plan_terms()
        self.plan_passes()
        self.plan_scenes()

    def join(self, name: str, plan: Terms | None) -> None:
        self.office.add_person(Person(name))
        if plan:
            self.office.set_plan(self.people[name], plan, self.office.today)

    def plan_prices(self) -> None:
        """From now on, from a later month, and as corrections. Host's hour gets its first price late."""
        changes = [
            (FEBRUARY, "room-rate", "22.50", None), (FEBRUARY, "host-hour", "16", None), (FEBRUARY, "lite-day", "21", None),
            (FEBRUARY, "Lite", "35", MARCH), (FEBRUARY, "resident-hour", "16.50", MARCH),
            (MARCH, "lunch", "20", None), (MARCH, "Flex", "159", None), (MARCH, "acme-hour", "14", None),
            (MARCH, "desk-rate", "27", None), (MARCH, "room-rate", "25", APRIL), (MARCH, "Guild", "165", APRIL),
            (MARCH, "lite-hour", "16.70", MARCH), (APRIL, "guild-hour", "14.10", APRIL), (APRIL, "lunch", "19", APRIL),
        ]  # fmt: skip
        for month, code, amount, first_month in changes:
            self.on(self.some_day(month), partial(self.office.set_price, code, amount, first_month))
        self.on(self.some_day(MARCH), partial(self.office.set_price, "boardroom", "55", more={"per": "hour"}))

    def plan_terms(self) -> None:
        office, people = self.office, self.people
        for name, plan, month in [("Jan", RESIDENT, FEBRUARY), ("Jule", FLEX, MARCH), ("Jo", LITE, APRIL)]:
            self.on(self.some_day(month), partial(self.join, name, plan))
        for name, month in [("Lea", MARCH), ("Leo", APRIL)]:
            last = self.some_day(month)
            self.on(last - timedelta(days=4), partial(office.end_membership, people[name], last))

        # A change of plan is entered ahead, on its day, or afterwards.
        changes = [
            ("Dora", LITE, MARCH), ("Udo", RESIDENT, MARCH), ("Bert", FLEX, FEBRUARY), ("Bert", UNLIMITED, APRIL),
            ("Wanda", RESIDENT, FEBRUARY), ("Wanda", DESK_ONLY, MARCH), ("Wanda", LITE, APRIL), ("Kai", FLEX, APRIL),
        ]  # fmt: skip
        for name, plan, month in changes:
            first = self.some_day(month)
            self.on(first + timedelta(days=self.chance.choice([-4, 0, 0, 3])), partial(office.set_plan, people[name], plan, first))

        pauses = [
            ("Paula", self.some_day(FEBRUARY), self.some_day(MARCH)),
            ("Piet", MARCH.replace(day=8), MARCH.replace(day=19)),
            ("Pia", self.some_day(FEBRUARY), self.some_day(APRIL)),
        ]
        for name, first, last in pauses:
            self.on(first - timedelta(days=3), partial(office.pause, people[name], first, last))

        office.set_team(people["Axel"], ACME, self.some_day(MARCH))
        office.leave_team(people["Kurt"], self.some_day(APRIL))
        self.on(REMOVAL, partial(office.remove_from_team, people[REMOVED], people["Alma"]))
        for name in ("Rita", "Kira"):
            self.on(self.some_day(FEBRUARY), partial(office.sell, people[name], "locker", 1, is_monthly=True))

    def plan_passes(self) -> None:
        """Everybody gets their passes before they book, since the design does not say whether a pass covers earlier bookings."""
        office, people = self.office, self.people
        listed: dict[str, object] = {"pass": {"unit": "days", "amount": 5, "kinds": ["desk"], "valid_days": 365}}
        more = listed if office.has_rates else {}
        office.set_price("days-5", "100", more=more)

        office.give_pass(people["Tess"], "days-5", "desk", 5)
        office.give_pass(people["Tess"], "hours-5", "room", 5, MARCH.replace(day=10))
        office.give_pass(people["Tom"], "hours-5", "room", 5, FEBRUARY.replace(day=14))
        office.give_pass(people["Tilda"], "hours-5", "room", 5, APRIL.replace(day=20))
        office.give_pass(people["Tilda"], "days-5", "desk", 5)
        office.give_pass(people["Theo"], "hours-5", "room", 5, MARCH.replace(day=20))

        self.on(FEBRUARY.replace(day=10), partial(office.set_price, "days-5", "110", more=more))
        self.on(FEBRUARY.replace(day=15), partial(self.join, "Tara", None))
        self.on(FEBRUARY.replace(day=15), lambda: office.give_pass(people["Tara"], "days-5", "desk", 5))

    def plan_scenes(self) -> None:
        """What chance would seldom bring about."""
        office, people = self.office, self.people

        # Lunches follow their booking into March, where it keeps February's rate. Those of a cancelled booking stay.
        moving = self.meet("Emil", FEBRUARY.replace(day=27), 9, 105)
        dropped = self.meet("Emil", FEBRUARY.replace(day=20), 9, 60)
        office.sell(people["Emil"], "lunch", 6, moving)
        office.sell(people["Emil"], "lunch", 2, dropped)
        self.on(FEBRUARY.replace(day=18), partial(office.cancel, dropped))
        self.on(FEBRUARY.replace(day=26), partial(office.change, moving, MARCH.replace(day=2)))

        # Freed hours cover the overage, after the rate has risen.
        freed = self.meet("Eva", FEBRUARY.replace(day=26), 9, 180)
        self.meet("Eva", FEBRUARY.replace(day=26), 13, 180)
        self.on(FEBRUARY.replace(day=25), partial(office.cancel, freed))

        # The boardroom is half covered; then a pass that expires goes before the plan, which is left for later.
        self.meet("Erik", FEBRUARY.replace(day=3), 9, 180, BOARDROOM)
        self.on(MARCH, partial(office.give_pass, people["Erik"], "hours-5", "room", 5, MARCH.replace(day=10)))
        self.on(MARCH, partial(self.meet, "Erik", MARCH.replace(day=5), 9, 240))
        self.on(MARCH, partial(self.meet, "Erik", MARCH.replace(day=15), 9, 300))

        # Three quarters of an hour at 150 % are not a whole number of minutes.
        self.meet("Odile", FEBRUARY.replace(day=4), 9, 45, STUDIO)

        # Neither an extension nor a move takes the team's hours from a colleague who has them already.
        longer = self.meet("Pat", FEBRUARY.replace(day=25), 9, 60)
        self.meet("Pam", FEBRUARY.replace(day=25), 14, 120)
        later = self.meet("Pat", FEBRUARY.replace(day=28), 9, 120)
        self.on(FEBRUARY.replace(day=25), partial(office.change, longer, longer.day, 60))
        self.on(FEBRUARY.replace(day=25), partial(self.meet, "Pam", MARCH.replace(day=3), 9, 180))
        self.on(FEBRUARY.replace(day=27), partial(office.change, later, MARCH.replace(day=4)))
