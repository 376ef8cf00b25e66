"""Lives three months of a coworking space, and compares every invoice with an independent count, to the cent.

    MESTO_BIN=target/debug/mesto python3 tests/count/count.py [--seed N] [--whole-months] [--in-advance] [--brief]

Exit code 1: something differs. Exit code 77: libfaketime is not installed.
"""

import argparse
import os
from functools import partial
from random import Random

from audit import Audit
from billing import Billing
from book import Book, days_of, month_after
from everyday import Everyday
from office import ONE_DAY, Office
from story import MONTHS, Story

from node import running


def live(office: Office, audit: Audit, seed: int, is_in_advance: bool) -> None:
    chance = Random(seed)
    story, everyday = Story(office, chance), Everyday(office, chance)
    billing = Billing(story, audit)
    story.begin()
    billing.begin()
    if is_in_advance:
        billing.plan_fees_in_advance(from_the_start=seed % 2 == 1)

    # Closing comes first on its day, which is one of the next month's first three.
    for month in MONTHS[:-1]:
        story.agenda[month_after(month).replace(day=chance.randint(1, 3))].insert(0, partial(audit.close, month))

    for month in MONTHS:
        for day in days_of(month):
            for action in story.agenda[day]:
                action()
            everyday.live()

            office.today = day + ONE_DAY
            office.node.wake_on(office.today)

    audit.close(MONTHS[-1])
    billing.change_settings()
    audit.finish()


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
    parser.add_argument("--in-advance", action="store_true", help="fees in advance: always with an odd seed, for a while with an even one")
    parser.add_argument("--brief", action="store_true", help="one line for each difference, without histories")
    options = parser.parse_args()
    binary = os.environ.get("MESTO_BIN") or parser.error("set MESTO_BIN to the binary")

    with running(binary, MONTHS[0]) as node:
        office = Office(node, Book(prorate=not options.whole_months), MONTHS[0])
        audit = Audit(office)
        try:
            live(office, audit, options.seed, options.in_advance)
        finally:
            explain(office, options.brief)

    payers = office.book.people.keys() | {team.name for team in office.book.teams}
    differing = payers & {name for name, _ in office.differences}
    print(f"seed {options.seed}: {len(office.book.bookings)} bookings in {node.requests} requests")
    print(f"{audit.invoices} closed invoices, of which {audit.credit_notes} are below zero, in {audit.parts} files for programs")
    print(f"{office.amounts_compared} amounts of bookings compared; {len(differing)} of {len(payers)} payers differ")
    return 1 if office.differences else 0


if __name__ == "__main__":
    raise SystemExit(main())
