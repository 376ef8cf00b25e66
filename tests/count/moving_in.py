"""Moves a space in from a former program, closes four months, and compares each payer's invoices with an independent count.

    MESTO_BIN=target/debug/mesto python3 tests/count/moving_in.py [--seed N]

Six seeds in a row have each kind of `invoiced_until`, with the import before and after that answer.
Exit code 1: something differs. Exit code 77: libfaketime is not installed.
"""

import argparse
import os
from collections import defaultdict
from collections.abc import Callable
from datetime import date
from fractions import Fraction
from functools import partial
from random import Random
from typing import Any

from moving_in_model import ONE_DAY, YEAR, Model, days, end_of, money
from moving_in_space import FIRST_NUMBER, PLANS, Row, Space

from node import Refused, running

MARCH, APRIL, MAY, JUNE, JULY = range(3, 8)
MOVING_DAY = date(YEAR, MARCH, 25)

Agenda = defaultdict[date, list[Callable[[], None]]]


def on(month: int, day: int) -> date:
    return date(YEAR, month, day)


class Audit:
    """Issues invoices, and compares all that are issued with the model."""

    def __init__(self, space: Space) -> None:
        self.space = space
        self.issued: dict[str, Any] = {}
        self.invoiced_through: dict[str, int] = {}
        self.differences: dict[str, str] = {}

    def listed(self, month: int) -> list[Any]:
        invoices, cursor = [], ""
        while cursor is not None:
            page = self.space.node.call("GET", f"/admin/invoices?month={YEAR}-{month:02}&limit=10&cursor={cursor}")
            invoices += page["items"]
            cursor = page["next_cursor"]
        return invoices

    def issue_now(self, name: str) -> None:
        try:
            invoice = self.space.send(name, "POST", "/admin/invoices", {"payer": self.space.ids[name]})
            self.issued[invoice["id"]] = invoice
        except Refused as refusal:
            # The comparison below shows whether that is true.
            if refusal.code != "nothing_to_invoice":
                raise
        self.compare(name, self.space.today.month, list(self.issued.values()))

    def close(self, month: int) -> None:
        self.space.send("", "POST", f"/admin/statements/{YEAR}-{month:02}/close", None)

        # The running month can already have an invoice, which took the closed month's draft along.
        invoices = [invoice for closed in range(1, month + 1) for invoice in self.listed(closed)]
        self.expect(all(invoice["issued"] for invoice in invoices), "a closed month has a draft")
        invoices += [invoice for invoice in self.listed(month + 1) if invoice["issued"]]

        self.check_records(invoices)
        for name in self.space.ids:
            # For an account that is younger than the month, the manual allows the first fee on this invoice or on the next.
            if self.space.added_on.get(name, MOVING_DAY) <= end_of(month):
                self.compare(name, month, invoices)

    def check_records(self, invoices: list[Any]) -> None:
        numbers = sorted(invoice["number"] for invoice in invoices)
        self.expect(numbers == [f"F-{FIRST_NUMBER + index:04}" for index in range(len(numbers))], f"numbers repeat or have gaps: {numbers}")
        strangers = {invoice["payer"] for invoice in invoices} - set(self.space.ids.values())
        self.expect(not strangers, f"unknown payers have invoices: {strangers}")

        listed = {invoice.get("id"): invoice for invoice in invoices if invoice["issued"]}
        for key, first in self.issued.items():
            for again in listed.get(key), self.space.node.call("GET", f"/admin/invoices/{key}"):
                # `closed` describes the invoice's month.
                is_same = again is not None and again | {"closed": True} == first | {"closed": True}
                self.expect(is_same, f"an issued invoice has changed\nfrom {first}\nto   {again}")
        self.issued = listed | self.issued

    def expect(self, holds: bool, text: str) -> None:
        if not holds:
            self.differences.setdefault(text.splitlines()[0], f"===== {self.space.today}: {text}")

    def compare(self, name: str, month: int, invoices: list[Any]) -> None:
        """Explains only a payer's first difference, because the later totals repeat it."""
        space = self.space
        month = self.invoiced_through[name] = max(month, self.invoiced_through.get(name, month))
        owed = space.model.owed(name, month)
        space.model.keep_prices(name, month)

        theirs = [invoice for invoice in invoices if invoice["payer"] == space.ids[name]]
        expected = sum((amount for _, amount in owed), Fraction())
        got = sum((Fraction(invoice["total"]) for invoice in theirs), Fraction())
        if got == expected:
            return

        members = {member for (member, _), payer in space.model.companies.items() if payer == name}
        text = [f"===== {name} on {space.today}, through month {month}: expected {money(expected)}, got {money(got)}"]
        text += [entry for whose, entry in space.history if whose in {"", name} | members]
        text += ["----- expected", *(f"{money(amount):>10} {line}" for line, amount in owed)]
        for invoice in theirs:
            text.append(f"----- got {invoice['number']} of {invoice['date']}")
            text += [f"{line['amount']!s:>10} {line['description']}" for line in invoice["lines"]]
        self.differences.setdefault(name, "\n".join(text))


def former_members(chance: Random) -> list[Row]:
    """Those whose plan or payer changes later have a fixed plan. The others get any."""
    long_ago, this_year, this_month = date(YEAR - 6, 5, 17), on(1, chance.randint(1, 31)), on(MARCH, chance.randint(2, 14))
    plans = {"Ada": "Lite", "Ben": "Resident", "Cleo": "Flex", "Dan": "Resident", "Eva": "Flex"}
    plans |= {name: chance.choice(list(PLANS)) for name in ("Finn", "Gus", "Hana", "Ivo", "Jo", "Kai", "Lea", "Max", "Nia")}
    return [
        *(Row(name, plan, chance.choice([long_ago, this_year, this_month])) for name, plan in plans.items()),
        Row("Olga", "Lite", long_ago),
        Row("Pia", "Resident", on(MARCH, 20)),
        Row("Quin", "Flex", on(APRIL, 1), end=end_of(JUNE)),
        Row("Rex", "Flex", long_ago, end=date(YEAR - 1, 12, 31)),
        Row("Sam", "Lite", this_year, end=on(MAY, 12)),
        Row("Tara", "Resident", long_ago, "Acme"),
        Row("Uma", "Flex", this_year, "Acme"),
        Row("Vic", "Lite", this_month, "Acme"),
        Row("Wes", "Flex", this_year, "Bolt"),
        Row("Xena", "Resident", this_month, "Bolt"),
        Row("Yan", "", this_year, "Studio"),
    ]


def move_in(space: Space, chance: Random, imports_first: bool) -> None:
    space.open()
    space.add_team("Acme", on(1, 1), pays=True)
    space.add_team("Bolt", on(1, 1), "TEAM", pays=True)
    space.add_team("Studio", on(1, 1))
    space.assign("Studio", "Office-1", on(1, 1))
    for name in "Kai", "Lea":
        space.register(name)

    if not imports_first:
        space.answer()
    present = set(space.ids)

    # These fees begin before the day of the answer, so all but the credit are the former program's in either order.
    first = on(MARCH, 14)
    space.import_members(former_members(chance))
    for number, name in enumerate(("Finn", "Hana", "Kai", "Tara"), 1):
        space.assign(name, f"Desk-{number}", first)
    for name in "Gus", "Ivo", "Uma":
        space.add_locker(name, first)
    space.add_monthly_credit("Max", first, end_of(MAY))
    if imports_first:
        space.answer()
    else:
        space.model.take_over(*(space.ids.keys() - present))


def plan_changes(space: Space, chance: Random, agenda: Agenda) -> None:
    def some_day(month: int) -> date:
        """After the closing of the month before."""
        return on(month, chance.randint(6, 28))

    def add_forgotten_member() -> None:
        space.add_member("Zoe", "Flex", on(MARCH, 10))
        space.model.take_over("Zoe")

    def soon() -> date:
        return on(MARCH, chance.randint(26, 31))

    steps: list[tuple[date, Callable[[], None]]] = [
        # Who comes
        (soon(), add_forgotten_member),
        (on(MARCH, 26), partial(space.add_member, "Abe", "Resident", soon())),
        (soon(), partial(space.add_member, "Bea", "Flex", some_day(APRIL), "Acme")),
        (some_day(APRIL), partial(space.add_member, "Cid", "Lite", some_day(APRIL))),
        (some_day(MAY), partial(space.add_member, "Dora", "Lite", some_day(MAY))),
        (on(JUNE, 1), partial(space.add_member, "Eli", "Resident", on(JUNE, 1))),
        (on(APRIL, 8), partial(space.add_team, "Forge", on(APRIL, 10), "TEAM")),
        (on(APRIL, 9), partial(space.assign, "Forge", "Office-2", on(APRIL, 10))),
        # What changes
        (on(MARCH, 26), partial(space.change_plan, "Ada", "Resident", on(MARCH, 26))),
        (soon(), partial(space.change_plan, "Ben", "Flex", some_day(APRIL))),
        (some_day(APRIL), partial(space.change_plan, "Cleo", "Resident", some_day(APRIL))),
        (some_day(MAY), partial(space.change_plan, "Dan", "Lite", some_day(MAY))),
        (soon(), partial(space.change_plan, "Uma", "Resident", soon())),
        (some_day(APRIL), partial(space.join, "Eva", "Bolt", some_day(APRIL))),
        (some_day(JUNE), partial(space.join, "Xena", "Acme", some_day(JUNE))),
        (soon(), partial(space.assign, "Nia", "Desk-5", some_day(APRIL))),
        (on(MARCH, 26), partial(space.add_locker, "Pia", soon())),
        (some_day(APRIL), partial(space.add_monthly_credit, "Olga", some_day(APRIL), some_day(JUNE))),
        (some_day(MAY), partial(space.sell_lunches, "Max", 2, some_day(APRIL))),
        (soon(), partial(space.pause, "Finn", APRIL)),
        (some_day(APRIL), partial(space.pause, "Gus", chance.choice([MAY, JUNE]))),
        (on(MAY, 6), partial(space.pause, "Jo", MAY)),
        (some_day(APRIL), partial(space.raise_price, "Resident", JUNE)),
        (some_day(MAY), partial(space.raise_price, "Lite")),
        # Who leaves
        (on(MARCH, 26), partial(space.end, "Hana", soon())),
        (some_day(APRIL), partial(space.end, "Ivo", some_day(APRIL))),
        (some_day(MAY), partial(space.end, "Vic", some_day(MAY))),
        (soon(), partial(space.give_notice, "Kai", chance.choice([end_of(MARCH), some_day(APRIL)]))),
        (some_day(MAY), partial(space.give_notice, "Lea", chance.choice([end_of(MAY), some_day(JUNE)]))),
        (some_day(MAY), partial(space.end_team, "Studio", some_day(JUNE))),
    ]
    for day, step in steps:
        agenda[day].append(step)


def plan_use(space: Space, chance: Random, agenda: Agenda) -> None:
    """Only those who neither pause nor leave, so that nothing lapses."""
    regulars = ["Ada", "Ben", "Eva", "Max", "Olga", "Tara", "Wes", "Xena"]
    for day in [MOVING_DAY, *chance.sample(list(days(MOVING_DAY + ONE_DAY, end_of(JUNE))), 20)]:
        agenda[day].append(partial(space.book, chance.choice(regulars), day + 3 * ONE_DAY, 9, chance.randint(1, 3)))
        agenda[day].append(partial(space.sell_lunches, chance.choice(regulars), chance.randint(1, 4), day))
    for day in on(MARCH, 27), on(MAY, 14):
        agenda[day].append(partial(space.book, "Outsider", day, 14, 2))


def plan_invoices(audit: Audit, chance: Random, agenda: Agenda) -> None:
    space = audit.space

    def issue_to_anybody() -> None:
        audit.issue_now(chance.choice(list(space.ids)))

    for month in MARCH, APRIL, MAY, JUNE:
        for day in chance.choices(list(days(max(MOVING_DAY, on(month, 6)), end_of(month))), k=8):
            agenda[day].append(issue_to_anybody)

        # Nothing comes between these two: the manual does not say which invoice would have such a change.
        agenda[on(month + 1, chance.randint(2, 5))] += [issue_to_anybody, partial(audit.close, month)]

    agenda[on(MARCH, 26)].append(partial(audit.issue_now, "Abe"))
    agenda[on(MAY, 14)].append(partial(audit.issue_now, "Outsider"))
    agenda[on(JUNE, 10)] += [partial(space.book, "Nia", on(JUNE, 15), 17, 2), partial(audit.issue_now, "Nia")]
    agenda[on(JUNE, 11)].append(partial(space.cancel_last_booking, "Nia"))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    seed = parser.parse_args().seed
    binary = os.environ.get("MESTO_BIN") or parser.error("set MESTO_BIN to the binary")

    chance = Random(seed)
    invoiced_until = [on(chance.choice([MARCH, APRIL]), 15), end_of(MARCH), end_of(APRIL)][seed % 3]
    imports_first = seed % 2 == 1
    print(
        f"seed {seed}: fees are invoiced until {invoiced_until}, and the import comes {'before' if imports_first else 'after'} that answer"
    )

    with running(binary, MOVING_DAY) as node:
        space = Space(node, Model(invoiced_until), MOVING_DAY)
        audit = Audit(space)
        agenda: Agenda = defaultdict(list)
        agenda[MOVING_DAY].append(partial(move_in, space, chance, imports_first))
        plan_changes(space, chance, agenda)
        plan_use(space, chance, agenda)
        plan_invoices(audit, chance, agenda)
        try:
            for day in sorted(agenda):
                space.today = day
                node.wake_on(day)
                for step in agenda[day]:
                    step()
        finally:
            for text in audit.differences.values():
                print(f"\n{text}")

    print(f"{len(audit.issued)} invoices for {len(space.ids)} members, teams and customers; {len(audit.differences)} differences")
    return 1 if audit.differences else 0


if __name__ == "__main__":
    raise SystemExit(main())
