"""What staff do: each method asks the server, and enters in the book only what succeeded."""

from dataclasses import asdict, replace
from datetime import date, datetime, timedelta
from fractions import Fraction
from typing import Any
from zoneinfo import ZoneInfo

from book import (
    RATES,
    UNITS,
    Book,
    Booking,
    Pass,
    Person,
    Place,
    Price,
    Sale,
    Terms,
    month_after,
    month_of,
)
from rules import Line, charge_now

from node import PASSWORD, Node, Refused

ZONE = "Europe/Berlin"
ONE_DAY = timedelta(days=1)


def interval(booking: Booking) -> dict[str, str]:
    midnight = datetime(booking.day.year, booking.day.month, booking.day.day, tzinfo=ZoneInfo(ZONE))
    start, end = (midnight + timedelta(minutes=minute) for minute in (booking.start, booking.end))
    return {"starts_at": start.isoformat(), "ends_at": end.isoformat()}


def kind_of(payer: Person | Terms) -> str:
    if isinstance(payer, Terms):
        return "team"
    return "customer" if payer.is_outside else "user"


class Office:
    def __init__(self, node: Node, book: Book, today: date) -> None:
        self.node = node
        self.book = book
        self.today = today
        self.ids: dict[str, str] = {}
        self.invoicing: dict[str, object] = {}
        self.has_rates = False
        self.amounts_compared = 0
        self.differences: list[tuple[str, str]] = []

    def note(self, name: str | None, text: str) -> None:
        """Writes the diary. An entry without a name concerns everybody."""
        self.book.diary.append((name, f"{self.today} {name or 'owner'}: {text}"))

    def differs(self, name: str, text: str) -> None:
        self.differences.append((name, f"{self.today} {name}: {text}"))

    # The space and its prices

    def open_space(self, places: list[Place]) -> None:
        desks = [
            {"label": place.label, "kind": place.kind, "x": 50 + 100 * number, "y": 50}
            | ({"charge_percent": place.percent} if place.kind == "room" else {})
            for number, place in enumerate(places)
        ]
        space = {
            "slug": "spree",
            "name": "Spree",
            "time_zone": ZONE,
            "slot_minutes": 15,
            "opening_hours": {day: [["08:00", "20:00"]] for day in ("mon", "tue", "wed", "thu", "fri", "sat", "sun")},
            "rules": {"days_ahead": 90, "guests_per_member": 20},
            "halls": [{"name": "Hall", "plan": {"width": 100 * len(places), "height": 100}, "desks": desks}],
        }
        self.node.call("PUT", "/admin/spaces/spree", space)
        self.node.call("PATCH", "/admin/invoicing", {"currency": "EUR", "prorate": self.book.prorate})

        for hall in self.node.call("GET", "/spaces/spree")["halls"]:
            self.ids |= {desk["label"]: desk["id"] for desk in hall["desks"]}
        for place in places:
            if place.code:
                self.node.call("PATCH", f"/admin/desks/{self.ids[place.label]}", {"code": place.code})

    def enter_rates(self) -> None:
        """A server that refuses rates fails the count, but the months are still lived, to show what else differs."""
        rates = [{"kinds": [kind], "unit": UNITS[kind], "code": code} for kind, code in RATES.items()]
        try:
            self.node.call("PATCH", "/admin/invoicing", {"rates": rates})
            self.has_rates = True
        except Refused as refusal:
            self.differs("owner", str(refusal))

        self.book.rates_since = self.book.moment
        self.note(None, "enters the standard rates")

    def set_price(self, code: str, amount: str, month: date | None = None, more: dict[str, object] | None = None) -> None:
        self.node.call("PUT", f"/admin/prices/{code}", {"amount": amount} | ({"from": f"{month:%Y-%m}"} if month else {}) | (more or {}))

        # A code's first price does not replace the rate that a booking was confirmed with.
        is_correction = month is not None and month <= self.today

        # A fee that is invoiced stays as it is, unless the owner names its month.
        current = month_of(self.today)
        usual_month = month_after(current) if (current, code) in self.book.prepaid else current
        self.book.prices.append(Price(code, Fraction(amount), month or usual_month, self.book.moment, is_correction))
        self.note(None, f"{code} costs {amount}" + (f" from {month:%B}" if month else ""))

    def add_terms(self, path: str, terms: Terms, more: dict[str, object]) -> None:
        allowances = [
            {"kinds": [each.kind], "unit": UNITS[each.kind], "amount": each.amount, "overage": each.overage, "code": each.code}
            for each in terms.allowances
        ]
        body = {"name": terms.name, "code": terms.name, "allowances": allowances} | more
        self.ids[terms.name] = self.node.call("POST", path, body)["id"]

    def add_plan(self, plan: Terms) -> None:
        self.add_terms("/admin/plans", plan, {"charge_guests": plan.charge_guests})

    def add_team(self, team: Terms) -> None:
        self.add_terms("/admin/teams", team, {"pays_for_members": team.pays_for_members, "from": self.today})
        self.book.teams.append(team)
        self.book.team_days[team.name] = (self.today, date.max)
        self.note(team.name, f"is founded: {asdict(team)}")

    def end_team(self, team: Terms, last: date) -> None:
        """Only for a team without members."""
        self.node.call("POST", f"{self.account(team)}/end", {"until": last, "cancel_bookings": True})
        self.book.team_days[team.name] = (self.book.team_days[team.name][0], last)
        self.note(team.name, f"ends after {last}")

    def let_pay(self, team: Terms, month: date) -> None:
        """Only for a team without allowances, whose members stay."""
        self.node.call("PATCH", self.account(team), {"pays_for_members": True, "pays_from": f"{month:%Y-%m}"})
        for person in self.book.people.values():
            if person.teams.on(month) == team:
                person.teams.entries.append((month, replace(team, pays_for_members=True)))
        self.note(team.name, f"pays for its members from {month:%B}")

    # Invoices

    def set_invoicing(self, settings: dict[str, object]) -> None:
        self.node.call("PATCH", "/admin/invoicing", settings)
        self.invoicing |= settings
        self.note(None, f"sets {settings}")

    def set_in_advance(self, is_on: bool, month: date) -> None:
        self.set_invoicing({"fees_in_advance": is_on, "from": f"{month:%Y-%m}"})
        self.book.in_advance.entries.append((month, is_on))

    def set_billing(self, payer: Person | Terms, name: str) -> None:
        billing = {"name": name, "address": "Uferstraße 8\n13357 Berlin", "vat_number": "DE123456789", "reference": "PO 4711"}
        self.node.call("PATCH", self.account(payer), {"billing": billing})
        self.book.billing_names[payer.name] = name
        self.note(payer.name, f"is invoiced as {name}")

    # People and their terms

    def add_person(self, person: Person) -> None:
        if not person.is_outside:
            account = {"email": person.email, "password": PASSWORD, "display_name": person.name}
            self.ids[person.name] = self.node.call("POST", "/users", account, token="")["id"]
            self.node.call("PATCH", self.account(person), {"admitted": True})
        self.book.people[person.name] = person

    def account(self, payer: Person | Terms) -> str:
        return f"/admin/{kind_of(payer)}s/{self.ids[payer.name]}"

    def set_plan(self, person: Person, plan: Terms, first: date) -> None:
        self.node.call("PATCH", self.account(person), {"plan": plan.name, "plan_from": first})
        person.plans.entries.append((first, plan))
        self.note(person.name, f"has from {first} the plan {asdict(plan)}")

    def set_team(self, person: Person, team: Terms, first: date) -> None:
        self.node.call("PATCH", self.account(person), {"team": team.name, "team_from": first})
        person.teams.entries.append((first, team))
        self.note(person.name, f"is in {team.name} from {first}")

    def leave_team(self, person: Person, last: date) -> None:
        self.node.call("PATCH", self.account(person), {"team_until": last})
        person.teams.entries.append((last + ONE_DAY, None))
        self.note(person.name, f"is in the team until {last}")

    def remove_from_team(self, person: Person, manager: Person) -> None:
        """The day of the removal has begun, so it is still the team's."""
        self.node.call("PATCH", self.account(manager), {"manages_team": True})
        self.node.call("DELETE", f"/me/team/members/{self.ids[person.name]}", token=self.node.sign_in(manager.email))
        person.teams.entries.append((self.today + ONE_DAY, None))
        self.note(person.name, f"is removed from the team by {manager.name}")

    def assign(self, person: Person, desk: Place, first: date) -> None:
        self.node.call("PATCH", f"/admin/desks/{self.ids[desk.label]}", {"assigned_to": self.ids[person.name], "assigned_from": first})
        person.desks.entries.append((first, desk))
        self.note(person.name, f"has {desk.label} from {first}")

    def take_desk(self, person: Person, desk: Place, last: date) -> None:
        self.node.call("PATCH", f"/admin/desks/{self.ids[desk.label]}", {"assigned_until": last})
        person.desks.entries.append((last + ONE_DAY, None))
        self.note(person.name, f"has {desk.label} until {last}")

    def pause(self, person: Person, first: date, last: date) -> None:
        self.node.call("POST", f"{self.account(person)}/membership/pause", {"from": first, "until": last, "cancel_bookings": True})
        self.enter_absence(person, first, last)
        self.note(person.name, f"pauses from {first} to {last}, and loses the bookings of those days")

    def end_membership(self, person: Person, last: date) -> None:
        self.node.call("POST", f"{self.account(person)}/membership/end", {"until": last, "cancel_bookings": True})
        self.enter_absence(person, last + ONE_DAY, date.max)
        self.note(person.name, f"leaves after {last}, and loses later bookings")

    def enter_absence(self, person: Person, first: date, last: date) -> None:
        person.absences.append((first, last))
        for booking in self.book.bookings:
            if booking.holder is person and person.is_away(booking.day):
                booking.is_cancelled = True

    # Passes and extras

    def give_pass(self, person: Person, code: str, kind: str, amount: int, last: date | None = None) -> None:
        """A pass without a last day is one of the price list, where its code says everything."""
        spelled_out = {"unit": UNITS[kind], "amount": amount, "kinds": [kind], "expires_on": last}
        self.node.call("POST", f"{self.account(person)}/passes", {"code": code} | (spelled_out if last or not self.has_rates else {}))
        self.book.passes.append(Pass(person, code, kind, amount, self.today, last or date.max, self.book.moment))
        self.note(person.name, f"gets the pass {code}: {amount} {UNITS[kind]}" + (f" until {last}" if last else ""))

    def record(self, sale: Sale) -> Sale:
        body = {"code": sale.code, "quantity": sale.quantity, "unit_amount": sale.unit_amount, "description": sale.description}
        if sale.booking:
            target: dict[str, object] = {"booking": sale.booking.id}
        else:
            target = {kind_of(sale.buyer): self.ids[sale.buyer.name], "from" if sale.is_monthly else "date": sale.day}
            target |= {"until": sale.until} if sale.until != date.max else {}
        sale.id = self.node.call("POST", "/admin/sales", {name: value for name, value in body.items() if value} | target)["id"]

        self.book.sales.append(sale)
        when = f"each month from {sale.day} to {sale.until}" if sale.is_monthly else f"on {sale.booking or sale.day}"
        self.note(sale.buyer.name, f"buys {sale.quantity} of {sale} at {sale.unit_amount or 'its price'} {when}")
        return sale

    def sell(self, buyer: Person | Terms, code: str, quantity: int, booking: Booking | None = None, is_monthly: bool = False) -> Sale:
        return self.record(Sale(buyer, code, quantity, self.today, self.book.moment, booking, is_monthly))

    def enter(self, buyer: Person | Terms, amount: str, description: str, **more: Any) -> Sale:
        """A charge or a credit with its own amount. It is for today unless `more`, which has fields of a sale, says otherwise."""
        sale = Sale(buyer, None, 1, self.today, self.book.moment, unit_amount=amount, description=description)
        return self.record(replace(sale, **more))

    def end_sale(self, sale: Sale, last: date) -> None:
        self.node.call("PATCH", f"/admin/sales/{sale.id}", {"until": last})
        sale.until = last
        self.note(sale.buyer.name, f"has {sale} until {last}")

    def remove_sale(self, sale: Sale) -> None:
        self.node.call("DELETE", f"/admin/sales/{sale.id}")
        self.book.sales.remove(sale)
        self.note(sale.buyer.name, f"did not buy {sale} after all")

    # Bookings

    def compare_amount(self, booking: Booking, answer: dict[str, Any], expected: Line | None, where: str) -> None:
        """The design does not say whether a booking's amount includes its extras, so those are left to the invoice."""
        if not self.has_rates or expected is None or any(sale.booking is booking for sale in self.book.sales):
            return

        self.amounts_compared += 1
        if Fraction(answer.get("amount") or 0) != expected.amount:
            counted = f"{float(expected.amount):.2f} for {expected.reason}"
            self.differs(booking.holder.name, f"{where} shows {answer.get('amount')}; counted {counted}")

    def ask_for(self, booking: Booking, method: str, path: str, body: object, expected: Line | None) -> bool:
        """Sends a booking or a change that the book already has. The server must refuse exactly what a hard limit forbids."""
        try:
            answer = self.node.call(method, path, body)
        except Refused as refusal:
            if refusal.code != "quota_exceeded":
                raise
            if expected:
                self.differs(booking.holder.name, f"refused, though no hard limit forbids {expected.reason}")
            return False

        if expected is None:
            self.differs(booking.holder.name, f"accepted, though a hard limit forbids {booking}")
        booking.id = answer["id"]
        self.compare_amount(booking, answer, expected, f"the answer to {method}")
        return True

    def reserve(self, person: Person, place: Place, day: date, start: int, minutes: int, guest: str | None = None) -> Booking | None:
        booking = Booking(person, place, day, start, self.book.moment, [(self.book.moment, minutes)], guest)
        self.book.bookings.append(booking)
        expected = charge_now(self.book, booking)

        body: dict[str, object] = {"desk": self.ids[place.label]}
        if person.is_outside:
            body |= {"guest": {"name": person.name, "email": person.email}, "without_host": True}
        else:
            body |= {"user": self.ids[person.name]}
            check = self.node.call("POST", "/bookings/check", body | {"for_guest": bool(guest), "intervals": [interval(booking)]})
            self.compare_amount(booking, check["intervals"][0] | check, expected, "the check")
            body |= {"guest": {"name": guest}} if guest else {}

        if not self.ask_for(booking, "POST", "/bookings", body | interval(booking), expected):
            self.book.bookings.remove(booking)
            return None
        self.note(person.name, f"books {booking}")
        return booking

    def change(self, booking: Booking, day: date, added_minutes: int = 0) -> None:
        """Time that is added, or brought into another month, queues behind what is booked there, so that it raises nobody's amount."""
        before = (booking.day, booking.parts)
        if month_of(day) != month_of(booking.day):
            booking.parts = [(self.book.moment, booking.end - booking.start)]
        if added_minutes:
            booking.parts = [*booking.parts, (self.book.moment, added_minutes)]
        booking.day = day

        if self.ask_for(booking, "PATCH", f"/bookings/{booking.id}", interval(booking), charge_now(self.book, booking)):
            self.note(booking.holder.name, f"{'extends' if added_minutes else 'moves'} to {booking}")
        else:
            booking.day, booking.parts = before

    def cancel(self, booking: Booking) -> None:
        self.node.call("POST", f"/bookings/{booking.id}/cancel", {})
        booking.is_cancelled = True
        self.note(booking.holder.name, f"cancels {booking}")
