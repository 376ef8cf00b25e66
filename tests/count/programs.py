"""The files for accounting programs: what each program demands of them, and what hledger makes of them."""

import codecs
import csv
import io
import os
import re
import subprocess
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from fractions import Fraction
from pathlib import Path

Row = dict[str, str]


@dataclass(frozen=True)
class Program:
    """The texts are headings. `required` lists those that need a value besides the ones with a star."""

    name: str
    number: str
    payer: str
    quantity: str
    unit_amount: str
    amount: str | None = None
    required: tuple[str, ...] = ()
    most_rows: int | None = None
    most_invoices: int | None = None
    takes_credits: bool = True
    takes_colons: bool = True

    def amount_of(self, row: Row) -> Fraction:
        return Fraction(row[self.quantity] or 0) * Fraction(row[self.unit_amount] or 0)

    def shows(self, name: str, shown: str) -> bool:
        """Where a name can have no colon, anything else may stand in its place."""
        if self.takes_colons:
            return shown == name
        return re.fullmatch("[^:]*".join(re.escape(piece.strip()) for piece in name.split(":")), shown) is not None


PROGRAMS = [
    Program("xero", "*InvoiceNumber", "*ContactName", "*Quantity", "*UnitAmount", required=("*AccountCode", "*TaxType"), most_rows=500),
    Program(
        "quickbooks", "*InvoiceNo", "*Customer", "ItemQuantity", "ItemRate", "*ItemAmount",
        most_rows=1000, most_invoices=100, takes_credits=False, takes_colons=False,
    ),
    Program("invoice_ninja", "Invoice Number", "Client Name", "Item Quantity", "Item Cost", required=("Invoice Date", "Item Notes")),
]  # fmt: skip


def rows_of(file: bytes) -> list[Row]:
    return list(csv.DictReader(io.StringIO(file.decode("utf-8-sig"), newline="")))


def faults_of_row(program: Program, row: Row) -> Iterator[str]:
    starred = [heading for heading in row if heading.startswith("*")]
    for heading in {*starred, *program.required, program.number, program.payer, program.quantity, program.unit_amount}:
        if not row.get(heading):
            yield f"{heading} is empty"

    if not re.fullmatch(r"-?\d+(\.\d\d?)?", row[program.unit_amount]):
        yield f"{program.unit_amount} is not in whole cents"
    if (program.amount_of(row) * 100).denominator != 1:
        yield "the program would have to round the row"
    if program.amount and Fraction(row[program.amount] or 0) != program.amount_of(row):
        yield f"{program.amount} is not the quantity times the rate"
    if not program.takes_credits and any(row[heading].startswith("-") for heading in (program.quantity, program.unit_amount)):
        yield "the row is negative"


def faults(program: Program, parts: list[bytes]) -> Iterator[str]:
    """Why the program would refuse these parts of a month's file, or read them wrongly."""
    parts_with: Counter[str] = Counter()
    for position, part in enumerate(parts, 1):
        rows = rows_of(part)
        numbers = {row[program.number] for row in rows}
        parts_with.update(numbers)

        if part.startswith(codecs.BOM_UTF8):
            yield f"part {position} begins with a byte-order mark"
        if len(rows) > (program.most_rows or len(rows)) or len(numbers) > (program.most_invoices or len(numbers)):
            yield f"part {position} has {len(numbers)} invoices in {len(rows)} rows"
        yield from (f"{fault}: {row}" for row in rows for fault in faults_of_row(program, row))

    yield from (f"{number} is in {count} parts" for number, count in parts_with.items() if count > 1)


def added_by_hledger(program: Program, parts: list[bytes]) -> dict[str, Fraction]:
    """The total of each invoice number. Four decimals are shown, so that hledger's rounding hides nothing."""
    rules = Path(__file__).with_name(f"{program.name}.rules")
    command = ["hledger", "balance", "invoices", "--cost", "--no-total", "--output-format=csv", "--commodity-style=1.0000 EUR"]

    with tempfile.TemporaryDirectory(prefix="mesto-count-") as folder:
        for position, part in enumerate(parts):
            file = Path(folder) / f"{position}.csv"
            file.write_bytes(part)
            command.append(f"--file={file}")

        # hledger reads files in the encoding of the locale.
        report = subprocess.check_output([*command, f"--rules-file={rules}"], env=os.environ | {"LC_ALL": "C.UTF-8"})

    return {row["account"].removeprefix("invoices:"): Fraction(row["balance"].removesuffix(" EUR")) for row in rows_of(report)}
