"""Closes months, and holds the server's files of invoices against the count."""

from collections import Counter, defaultdict
from datetime import date
from fractions import Fraction
from itertools import count

from book import month_after
from office import Office
from programs import PROGRAMS, Program, Row, added_by_hledger, faults, rows_of
from rules import Line, charges_in, due_by, fee_codes, still_owed

# The account and the tax of the codes that do not take the defaults.
OWN_ACCOUNTS = {"scanning": ("8300", "7% VAT"), "printing": ("8500", "19% VAT")}


def total_of(rows: list[Row]) -> Fraction:
    return sum((Fraction(row["Quantity"]) * Fraction(row["UnitAmount"] or 0) for row in rows), Fraction(0))


def totals_of(lines: list[Line]) -> dict[str, Fraction]:
    totals: dict[str, Fraction] = defaultdict(Fraction)
    for line in lines:
        totals[line.payer] += line.amount
    return totals


class Audit:
    """`invoiced` is what the count, not the server, has put on the closed months' invoices. `files` has those months' files by path."""

    def __init__(self, office: Office) -> None:
        self.office = office
        self.book = office.book
        self.closed: list[date] = []
        self.invoiced: Counter[Line] = Counter()
        self.files: dict[str, bytes] = {}
        self.defaults: list[tuple[object, object]] = []
        self.invoices = 0
        self.credit_notes = 0
        self.parts = 0

    def export(self, month: date, query: str = "") -> bytes:
        path = f"/admin/exports/invoices?month={month:%Y-%m}{query}"
        file = self.office.node.fetch("GET", path)
        if month in self.closed:
            self.files.setdefault(path, file)
        return file

    def read(self, month: date) -> dict[str, list[Row]]:
        """The rows of each payer in the file for no program. Outside customers get their ids from the server, so they are known by name."""
        names = {identifier: name for name, identifier in self.office.ids.items()}

        rows = defaultdict(list)
        for row in rows_of(self.export(month)):
            rows[names.get(row["Payer"], row["ContactName"])].append(row)
        return dict(rows)

    def close(self, month: date) -> None:
        office = self.office
        for booking, line in charges_in(self.book, month).items():
            office.compare_amount(booking, office.node.call("GET", f"/bookings/{booking.id}"), line, "at the month's end, the booking")

        due = due_by(self.book, [*self.closed, month])
        lines = still_owed(due, self.invoiced)
        following = still_owed(due_by(self.book, [*self.closed, month, month_after(month)]), due)
        self.compare(f"{month:%B}, still open,", self.read(month), lines)
        self.compare(f"the month after an open {month:%B}", self.read(month_after(month)), following)

        office.node.call("POST", f"/admin/statements/{month:%Y-%m}/close")
        office.note(None, f"closes {month:%B}")
        self.closed.append(month)
        self.invoiced = due
        if self.book.in_advance.on(month):
            self.book.prepaid.update((month_after(month), code) for code in fee_codes(self.book, month_after(month)))

        invoices = self.read(month)
        self.compare(f"{month:%B}", invoices, lines)
        self.compare(f"the month after a closed {month:%B}", self.read(month_after(month)), following)
        self.check_numbers(month, invoices)
        self.check_details(month, invoices)

        totals = totals_of(lines)
        for program in PROGRAMS:
            self.check_program(program, month, {rows[0]["InvoiceNumber"]: payer for payer, rows in invoices.items()}, totals)

        self.invoices += len(invoices)
        self.credit_notes += sum(total < 0 for total in totals.values())

    def compare(self, title: str, invoices: dict[str, list[Row]], lines: list[Line]) -> None:
        totals = totals_of(lines)
        for payer in sorted(invoices.keys() | totals.keys()):
            rows = invoices.get(payer, [])
            if totals[payer] == total_of(rows) and all(row["UnitAmount"] for row in rows):
                continue

            report = [f"{title} is invoiced {float(total_of(rows)):.2f}; counted {float(totals[payer]):.2f}"]
            report += [f"    counted  {float(line.amount):8.2f}  {line.reason}" for line in lines if line.payer == payer]
            report += [f"    invoiced {row['Quantity']} x {row['UnitAmount'] or 'no price'}  {row['Description']}" for row in rows]
            self.office.differs(payer, "\n".join(report))

    def check_numbers(self, month: date, invoices: dict[str, list[Row]]) -> None:
        """Each payer has one number, and the month's numbers go on where the last month's stopped."""
        settings = self.office.invoicing
        first = int(str(settings["next_number"])) + self.invoices
        wanted = Counter(f"{settings['number_prefix']}{number:04}" for number in range(first, first + len(invoices)))
        given = Counter(number for rows in invoices.values() for number in {row["InvoiceNumber"] for row in rows})

        if given != wanted:
            self.office.differs("owner", f"{month:%B} lacks the numbers {list(wanted - given)}, and has {list(given - wanted)} too many")

    def check_details(self, month: date, invoices: dict[str, list[Row]]) -> None:
        """A row that corrects a closed month may have the default account and tax of that month."""
        self.defaults.append((self.office.invoicing["account"], self.office.invoicing["tax"]))
        for payer, rows in invoices.items():
            for row in rows:
                accounts = [OWN_ACCOUNTS[row["Code"]]] if row["Code"] in OWN_ACCOUNTS else self.defaults
                if (shown := (row["AccountCode"], row["TaxType"])) not in accounts:
                    self.office.differs(payer, f"{month:%B} has {shown} for {row['Description']}, and none of {accounts}")
                if row["ContactName"] != self.name_of(payer):
                    self.office.differs(payer, f"{month:%B} is addressed to {row['ContactName']}, and not to {self.name_of(payer)}")

    def name_of(self, payer: str) -> str:
        return self.book.billing_names.get(payer, payer)

    def parts_for(self, program: Program, month: date) -> list[bytes]:
        parts: list[bytes] = []
        for position in count(1):
            # A file without its credit notes has to be asked for.
            incomplete = "" if program.takes_credits else "&incomplete=true"
            part = self.export(month, f"&program={program.name}&part={position}{incomplete}")
            if not rows_of(part):
                break
            if part in parts:
                raise SystemExit(f"part {position} for {program.name} repeats an earlier one")
            parts.append(part)
        return parts

    def check_program(self, program: Program, month: date, payers: dict[str, str], totals: dict[str, Fraction]) -> None:
        """`payers` has the payer of each invoice number, and `totals` what the count says that each payer owes."""
        title = f"{month:%B} for {program.name}"
        parts = self.parts_for(program, month)
        self.parts += len(parts)
        for fault in faults(program, parts):
            self.office.differs("owner", f"{title}: {fault}")

        invoices = defaultdict(list)
        for part in parts:
            for row in rows_of(part):
                invoices[row[program.number]].append(row)
        added = added_by_hledger(program, parts)
        if unknown := (invoices.keys() | added.keys()) - payers.keys():
            self.office.differs("owner", f"{title} has numbers that are nobody's: {sorted(unknown)}")

        for number, payer in payers.items():
            rows = invoices[number]
            if totals[payer] < 0 and not program.takes_credits:
                if rows:
                    self.office.differs(payer, f"{title} has {number}, though it is below zero")
                continue

            if totals[payer] and not rows:
                self.office.differs(payer, f"{title} lacks {number}; counted {float(totals[payer]):.2f}")
                continue

            for reader, total in [("the rows", sum(program.amount_of(row) for row in rows)), ("hledger", added.get(number, 0))]:
                if total != totals[payer]:
                    self.office.differs(payer, f"{title} is {float(total):.2f} by {reader}; counted {float(totals[payer]):.2f}")
            for shown in {row[program.payer] for row in rows}:
                if not program.shows(self.name_of(payer), shown):
                    self.office.differs(payer, f"{title} is addressed to {shown}, and not to {self.name_of(payer)}")

    def finish(self) -> None:
        """Every file of a closed month is still what it was at the closing."""
        for path, before in self.files.items():
            after = self.office.node.fetch("GET", path)
            if after != before:
                changed = next((pair for pair in zip(before.splitlines(), after.splitlines()) if pair[0] != pair[1]), "its length")
                self.office.differs("owner", f"{path} has changed since the closing: {changed}")
