"""What staff and members do in a space that moves in. Each step goes to the node and to the model."""

import json
from datetime import date
from fractions import Fraction
from typing import Any, NamedTuple
from urllib.request import ProxyHandler, Request, build_opener

from moving_in_model import UNIT, YEAR, Model, Use, end_of, money

from node import PASSWORD, Node

PLANS = {"Resident": 30 * UNIT, "Flex": 17 * UNIT, "Lite": 7 * UNIT}
MONTHLY = PLANS | {"TEAM": 11 * UNIT, "OFFICE": 130 * UNIT, "DESK": 13 * UNIT, "LOCKER": 2 * UNIT}
ROOM_HOUR, LUNCH, CREDIT = Fraction("21.50"), Fraction("8.45"), -3 * UNIT
FIRST_NUMBER = 212


class Row(NamedTuple):
    """A member in the former program's file."""

    name: str
    plan: str
    start: date
    team: str = ""
    end: date | None = None


def email(name: str) -> str:
    return f"{name.lower()}@example.com"


class Space:
    def __init__(self, node: Node, model: Model, today: date) -> None:
        self.node = node
        self.model = model
        self.today = today
        self.ids: dict[str, str] = {}
        self.places: dict[str, str] = {}
        self.added_on: dict[str, date] = {}
        self.paying_teams: set[str] = set()
        self.bookings: dict[str, tuple[str, Use]] = {}
        self.history: list[tuple[str, str]] = []

    def send(self, name: str, method: str, path: str, body: object, token: str | None = None) -> Any:
        """Calls the node, and keeps the request to explain a difference of `name`, or of anybody if that is empty."""
        self.history.append((name, f"{self.today} {name}: {method} {path} {json.dumps(body, default=str)}"))
        return self.node.call(method, path, body, token)

    def open(self) -> None:
        labels = {"Meeting": "room", "Office-1": "room", "Office-2": "room"} | {f"Desk-{number}": "desk" for number in range(1, 6)}
        desks = [{"label": label, "kind": kind, "x": 100 * index + 50, "y": 50} for index, (label, kind) in enumerate(labels.items())]
        hours = {day: [["08:00", "20:00"]] for day in ("mon", "tue", "wed", "thu", "fri", "sat", "sun")}
        hall = {"name": "Hall", "plan": {"width": 1000, "height": 400}, "desks": desks}
        space = self.node.call(
            "POST", "/admin/spaces", {"slug": "mill", "name": "Mill", "time_zone": "UTC", "opening_hours": hours, "halls": [hall]}
        )
        self.places = {desk["label"]: desk["id"] for desk in space["halls"][0]["desks"]}

        settings = {"currency": "EUR", "prorate": True, "fees_in_advance": True, "number_prefix": "F-", "next_number": FIRST_NUMBER}
        self.node.call("PATCH", "/admin/invoicing", settings)
        for code, amount in (MONTHLY | {"ROOM": ROOM_HOUR, "LUNCH": LUNCH}).items():
            self.node.call(
                "PUT", f"/admin/prices/{code}", {"amount": money(amount)} | ({"per": "month"} if code in ("OFFICE", "DESK") else {})
            )
            self.model.set_price(code, amount)
        self.model.set_price("CREDIT", CREDIT)
        self.node.call("PATCH", "/admin/invoicing", {"rates": [{"kinds": ["room"], "unit": "hours", "code": "ROOM"}]})
        for plan in PLANS:
            self.node.call("POST", "/admin/plans", {"name": plan, "code": plan})

    def answer(self) -> None:
        self.send("", "PATCH", "/admin/invoicing", {"invoiced_until": self.model.invoiced_until})
        self.model.take_over(*self.ids, with_credits=True)

    def import_members(self, rows: list[Row]) -> None:
        lines = ["Email,Name,Plan,Start date,Company,End date"]
        for row in rows:
            lines.append(f"{email(row.name)},{row.name},{row.plan},{row.start},{row.team},{row.end or ''}")
            self.history.append((row.name, f"{self.today} {row.name}: imported as {lines[-1]}"))
            if row.plan:
                self.model.hold(row.name, "plan", row.plan, row.start)
            if row.team in self.paying_teams:
                self.model.let_pay(row.team, row.name, row.start)
            if row.end:
                self.model.last_days[row.name] = row.end

        # The node's own client sends only JSON.
        headers = {"Authorization": f"Bearer {self.node.token}", "Content-Type": "text/csv"}
        request = Request(f"http://127.0.0.1:{self.node.port}/api/v1/admin/imports/members", "\n".join(lines).encode(), headers)
        with build_opener(ProxyHandler({})).open(request, timeout=60) as response:
            result = json.load(response)
        if result["refused"]:
            raise SystemExit(f"the import refused rows: {result}")
        self.ids |= {row.name: self.node.call("GET", f"/admin/users/{email(row.name)}")["id"] for row in rows}

    def register(self, name: str) -> None:
        self.node.call("POST", "/users", {"email": email(name), "password": PASSWORD, "display_name": name}, token="")
        self.node.call("PATCH", f"/admin/users/{email(name)}", {"admitted": True})

    def add_member(self, name: str, plan: str, first: date, team: str | None = None) -> None:
        body = {"email": email(name), "display_name": name, "plan": plan, "plan_from": first}
        self.ids[name] = self.send(name, "POST", "/admin/users", body)["id"]
        self.added_on[name] = self.today
        self.model.hold(name, "plan", plan, first)
        if team:
            self.join(name, team, first)

    def add_team(self, name: str, first: date, code: str | None = None, pays: bool = False) -> None:
        self.ids[name] = self.send(name, "POST", "/admin/teams", {"name": name, "from": first, "code": code, "pays_for_members": pays})[
            "id"
        ]
        if code:
            self.model.hold(name, "team", code, first)
        if pays:
            self.paying_teams.add(name)

    def change_plan(self, name: str, plan: str, first: date) -> None:
        self.send(name, "PATCH", f"/admin/users/{self.ids[name]}", {"plan": plan, "plan_from": first})
        self.model.hold(name, "plan", plan, first)

    def join(self, name: str, team: str, first: date) -> None:
        self.send(name, "PATCH", f"/admin/users/{self.ids[name]}", {"team": team, "team_from": first})
        self.model.let_pay(team if team in self.paying_teams else name, name, first)

    def assign(self, name: str, place: str, first: date) -> None:
        code = "OFFICE" if place.startswith("Office") else "DESK"
        path = f"/admin/desks/{self.places[place]}"
        self.node.call("PATCH", path, {"code": code})
        self.send(name, "PATCH", path, {"assigned_to": self.ids[name], "assigned_from": first})
        self.model.hold(name, place, code, first)

    def add_locker(self, name: str, first: date) -> None:
        self.send(name, "POST", "/admin/sales", {"user": self.ids[name], "code": "LOCKER", "from": first})
        self.model.hold(name, "locker", "LOCKER", first)

    def add_monthly_credit(self, name: str, first: date, last: date) -> None:
        credit = {"user": self.ids[name], "unit_amount": money(CREDIT), "description": "Discount", "from": first, "until": last}
        self.send(name, "POST", "/admin/sales", credit)
        self.model.hold(name, "credit", "CREDIT", first, last)

    def sell_lunches(self, name: str, quantity: int, day: date) -> None:
        self.send(name, "POST", "/admin/sales", {"user": self.ids[name], "code": "LUNCH", "quantity": quantity, "date": day})
        self.model.uses.append(Use(day, name, f"{quantity} lunches", quantity * LUNCH))

    def book(self, name: str, day: date, hour: int, hours: int) -> None:
        """A name without an account is an outside customer."""
        is_member = self.ids.get(name, "").startswith("usr_")
        holder = {"user": self.ids[name]} if is_member else {"guest": {"name": name, "email": email(name)}, "without_host": True}
        times = {"starts_at": f"{day}T{hour:02}:00:00Z", "ends_at": f"{day}T{hour + hours:02}:00:00Z"}
        booking = self.send(name, "POST", "/bookings", {"desk": self.places["Meeting"], **times, **holder})
        if not is_member:
            self.ids[name] = booking["customer"]

        use = Use(day, name, f"{hours} room hours", hours * ROOM_HOUR)
        self.model.uses.append(use)
        self.bookings[name] = booking["id"], use

    def cancel_last_booking(self, name: str) -> None:
        booking, use = self.bookings.pop(name)
        self.send(name, "POST", f"/bookings/{booking}/cancel", {})
        self.model.uses.remove(use)

    def pause(self, name: str, month: int) -> None:
        """Only whole months: the manual does not say what a part of one costs with prorated fees."""
        body = {"from": date(YEAR, month, 1), "until": end_of(month), "cancel_bookings": True}
        self.send(name, "POST", f"/admin/users/{self.ids[name]}/membership/pause", body)
        self.model.paused.add((name, month))

    def end(self, name: str, last: date) -> None:
        self.send(name, "POST", f"/admin/users/{self.ids[name]}/membership/end", {"until": last, "cancel_bookings": True})
        self.model.last_days[name] = last

    def give_notice(self, name: str, last: date) -> None:
        self.send(name, "POST", "/me/membership/end", {"until": last}, self.node.sign_in(email(name)))
        self.model.last_days[name] = last

    def end_team(self, name: str, last: date) -> None:
        """For a team whose members have no fees of their own."""
        self.send(name, "POST", f"/admin/teams/{self.ids[name]}/end", {"until": last, "cancel_bookings": True})
        self.model.last_days[name] = last

    def raise_price(self, code: str, first_month: int | None = None) -> None:
        """Without a month it begins with the next, because a closed invoice has this month's fee (`from` in the OpenAPI document)."""
        amount = MONTHLY[code] + 2 * UNIT
        self.send(
            "", "PUT", f"/admin/prices/{code}", {"amount": money(amount)} | ({"from": f"{YEAR}-{first_month:02}"} if first_month else {})
        )
        self.model.set_price(code, amount, first_month or self.today.month + 1)
