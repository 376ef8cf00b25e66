"""Lives three months of a coworking space, and compares every invoice with an independent count, to the cent.

    MESTO_BIN=target/debug/mesto python3 tests/count/count.py [--seed N] [--whole-months] [--brief]

Exit code 1: something differs. Exit code 77: libfaketime is not installed.
"""

import argparse
import csv
import io
import os
from collections import defaultdict
from datetime import date
from fractions import Fraction
from random import Random

from book import Book, days_of
from everyday import Everyday
from office import ONE_DAY, Office
from rules import charges_in, owed
from story import MONTHS, Story

from node import running

Row = dict[str, str]


def invoices(office: Office, month: date) -> dict[str, list[Row]]:
    """The rows of each payer. Outside customers get their ids from the server, so they are known by name."""
    names = {identifier: name for name, identifier in office.ids.items()}
    text = office.node.fetch("GET", f"/admin/exports/invoices?month={month:%Y-%m}")

    rows = defaultdict(list)
    for marked in csv.DictReader(io.StringIO(text)):
        row = {column.lstrip("*"): value for column, value in marked.items()}
        rows[names.get(row["Payer"], row["ContactName"])].append(row)
    return rows


def close(office: Office, month: date) -> int:
    """Closes a month and compares it. Returns how many payers it has."""
    for booking, line in charges_in(office.book, month).items():
        office.compare_amount(booking, office.node.call("GET", f"/bookings/{booking.id}"), line, "at the month's end, the booking")

    office.node.call("POST", f"/admin/statements/{month:%Y-%m}/close")
    rows = invoices(office, month)
    lines = owed(office.book, month)

    payers = sorted(rows.keys() | {line.payer for line in lines if line.amount})
    for payer in payers:
        own = [line for line in lines if line.payer == payer]
        counted = sum(line.amount for line in own)
        invoiced = sum(Fraction(row["Quantity"]) * Fraction(row["UnitAmount"] or 0) for row in rows[payer])
        if counted == invoiced and all(row["UnitAmount"] for row in rows[payer]):
            continue

        report = [f"{month:%B} is invoiced {float(invoiced):.2f}; counted {float(counted):.2f}"]
        report += [f"    counted  {float(line.amount):8.2f}  {line.reason}" for line in own]
        report += [f"    invoiced {row['Quantity']} x {row['UnitAmount'] or 'no price'}  {row['Description']}" for row in rows[payer]]
        office.differs(payer, "\n".join(report))

    return len(payers)


def live(office: Office, chance: Random) -> int:
    """Returns how many invoices were compared."""
    story, everyday = Story(office, chance), Everyday(office, chance)
    story.begin()

    compared = 0
    for month in MONTHS:
        for day in days_of(month):
            for action in story.agenda[day]:
                action()
            everyday.live()

            office.today = day + ONE_DAY
            office.node.wake_on(office.today)
        compared += close(office, month)

    return compared


def explain(office: Office, is_brief: bool) -> None:
    for name in sorted({name for name, _ in office.differences}):
        texts = [text for whose, text in office.differences if whose == name]
        if is_brief:
            print(*(text.splitlines()[0] for text in texts), sep="\n")
            continue

        concerned = office.book.circle(name) | {None}
        print(f"\n===== {name}: history", *(text for whose, text in office.book.diary if whose in concerned), sep="\n")
        print(f"----- {name}: differences", *texts, sep="\n")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--whole-months", action="store_true", help="turn `prorate` off")
    parser.add_argument("--brief", action="store_true", help="one line for each difference, without histories")
    options = parser.parse_args()
    binary = os.environ.get("MESTO_BIN") or parser.error("set MESTO_BIN to the binary")

    with running(binary, MONTHS[0]) as node:
        office = Office(node, Book(prorate=not options.whole_months), MONTHS[0])
        try:
            compared = live(office, Random(options.seed))
        finally:
            explain(office, options.brief)

    payers = office.book.people.keys() | {team.name for team in office.book.teams}
    differing = payers & {name for name, _ in office.differences}
    print(f"seed {options.seed}: {len(office.book.bookings)} bookings in {node.requests} requests")
    print(f"{compared} invoices and {office.amounts_compared} amounts compared; {len(differing)} of {len(payers)} payers differ")
    return 1 if office.differences else 0


if __name__ == "__main__":
    raise SystemExit(main())
