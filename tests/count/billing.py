"""The part of the story that is about invoices: fees in advance, credits, billing names and numbers.

`some_day` is never before the 6th, so what is entered on it comes after the month before was closed.
"""

from datetime import date
from functools import partial

from audit import OWN_ACCOUNTS, Audit
from book import Person, Terms, days_of
from office import ONE_DAY
from story import (
    APRIL,
    FEBRUARY,
    FIXED_DESKS,
    GUILD,
    KILN,
    LAST_DAY,
    LITE,
    MARCH,
    PAYERS,
    RESIDENT,
    Story,
)

MILL = Terms("Mill")
LATECOMER = Terms("Latecomer")
# Firms that only have a letterbox here. They make each program's file too large for one part.
FIRMS = [Terms(f"Firm{number}") for number in range(1, 61)]


class Billing:
    def __init__(self, story: Story, audit: Audit) -> None:
        self.story = story
        self.audit = audit
        self.office = story.office
        self.people = story.people
        self.on = story.on
        self.some_day = story.some_day

    def begin(self) -> None:
        office = self.office
        first_number = self.story.chance.choice([1, 41, 9900])
        office.set_invoicing({"number_prefix": "RE-27-", "next_number": first_number, "account": "8400", "tax": "19% VAT"})

        # Erasing an outside customer's name is the one change that a closed month's file is meant to have, so it is put off.
        office.node.call("PATCH", "/admin/settings", {"guest_retention_days": 365, "invoice_names_days": 365})

        for name, plan in PAYERS.items():
            self.story.join(name, plan)
        for team in [MILL, *FIRMS]:
            self.found(team)
        for code, (account, tax) in OWN_ACCOUNTS.items():
            office.set_price(code, "9", more={"account": account, "tax": tax})

        self.plan_late_changes()
        self.plan_desks()
        self.plan_credits()
        self.plan_monthly_extras()
        self.plan_names()
        self.on(MARCH.replace(day=28), self.charge_postage)

    def found(self, team: Terms) -> None:
        self.office.add_team(team)
        self.office.set_price(team.name, "29")

    def plan_fees_in_advance(self, from_the_start: bool) -> None:
        if from_the_start:
            self.office.set_in_advance(True, FEBRUARY)
        else:
            self.on(self.some_day(MARCH), partial(self.office.set_in_advance, True, MARCH))
            self.on(self.some_day(APRIL), partial(self.office.set_in_advance, False, APRIL))

    def plan_late_changes(self) -> None:
        """Fees change after they may have been invoiced in advance. Both months have them, since a story may switch on late."""
        office, people = self.office, self.people

        # The design's example.
        self.on(MARCH.replace(day=17), partial(office.set_plan, people["Nele"], RESIDENT, MARCH.replace(day=17)))
        self.on(APRIL.replace(day=10), partial(office.set_plan, people["Nele"], LITE, APRIL.replace(day=16)))

        # One leaves in mid-month, one was forgotten and left with the closed month, and one pauses for all of April.
        self.on(MARCH.replace(day=5), partial(office.end_membership, people["Bea"], self.some_day(MARCH)))
        self.on(self.some_day(APRIL), partial(office.end_membership, people["Ben"], APRIL - ONE_DAY))
        self.on(self.some_day(APRIL), partial(office.pause, people["Bo"], APRIL, LAST_DAY))
        self.on(APRIL.replace(day=5), partial(office.pause, people["Britt"], self.some_day(APRIL), date(2027, 5, 12)))

        # The payer changes for a whole month, in mid-month and back, and for everybody in a team.
        self.on(self.some_day(APRIL), partial(office.set_team, people["Bruno"], KILN, APRIL))
        self.on(MARCH.replace(day=5), partial(office.set_team, people["Cora"], KILN, self.some_day(MARCH)))
        self.on(APRIL.replace(day=5), partial(office.leave_team, people["Cora"], self.some_day(APRIL)))
        for name in ("Mia", "Max"):
            office.set_team(people[name], MILL, FEBRUARY)
        self.on(self.some_day(APRIL), partial(office.let_pay, MILL, APRIL))

        self.on(self.some_day(MARCH), partial(self.found, LATECOMER))
        self.on(MARCH.replace(day=5), partial(office.end_team, FIRMS[0], self.some_day(MARCH)))
        self.on(APRIL.replace(day=5), partial(office.end_team, FIRMS[1], self.some_day(APRIL)))

        prices = [
            (MARCH, "Choir", "66", MARCH), (MARCH, "locker", "28", None), (APRIL, "Resident", "325", None),
            (APRIL, "Strict", "79", APRIL), (APRIL, "Acme", "90", None), (APRIL, "Host", "185", date(2027, 5, 1)),
        ]  # fmt: skip
        for month, code, amount, first_month in prices:
            self.on(self.some_day(month), partial(office.set_price, code, amount, first_month))

    def plan_desks(self) -> None:
        """A desk ends with the membership, runs through a pause, follows the payer, or is given back."""
        office, people = self.office, self.people
        for name, desk in zip(("Bea", "Bo", "Cora"), FIXED_DESKS):
            office.assign(people[name], desk, FEBRUARY)

        self.on(MARCH.replace(day=5), partial(office.assign, people["Fritz"], FIXED_DESKS[-1], self.some_day(MARCH)))
        self.on(APRIL.replace(day=5), partial(office.take_desk, people["Fritz"], FIXED_DESKS[-1], self.some_day(APRIL)))
        self.on(self.some_day(APRIL), partial(office.set_price, "fixed-desk", "135", more={"per": "month"}))

    def plan_credits(self) -> None:
        office, people = self.office, self.people

        # The deposit comes back in the month after its owner has left.
        office.enter(people["Bea"], "500", "Deposit", code="deposit")
        self.on(self.some_day(APRIL), partial(office.enter, people["Bea"], "-500", "Deposit returned", code="deposit"))

        # A credit is larger than any one charge, larger than all of them, or just as large.
        office.enter(people["Cem"], "12.50", "Key, -1st floor", quantity=2)
        office.enter(people["Cem"], "-45.01", 'Goodwill for the "quiet" zone')
        self.on(self.some_day(MARCH), partial(office.enter, people["Cem"], "-400", "Water damage"))
        office.sell(people["Zeno"], "lunch", 2)
        office.enter(people["Zeno"], "-18", "Lunch was cold", code="lunch", quantity=2)

        # The only charge has the credit's tax, but another account.
        self.on(self.some_day(MARCH), partial(office.sell, people["Zeno"], "printing", 5))
        self.on(self.some_day(MARCH), partial(office.enter, people["Zeno"], "-10", "Goodwill"))

        # A team has a credit of its own, and those of the members that it pays for.
        self.on(self.some_day(MARCH), partial(office.enter, GUILD, "-30", "Goodwill"))
        self.on(self.some_day(FEBRUARY), partial(office.enter, people["Kai"], "-30", "Goodwill"))

        # A credit follows its booking into March. Outside customers have theirs on a booking, or by themselves.
        moving = self.story.meet("Dana", FEBRUARY.replace(day=24), 17, 60)
        office.enter(people["Dana"], "-7.50", "No projector", booking=moving)
        self.on(FEBRUARY.replace(day=23), partial(office.change, moving, MARCH.replace(day=9)))
        office.enter(people["Odile"], "-10", "No projector", booking=self.story.meet("Odile", FEBRUARY.replace(day=5), 17, 120))
        self.on(self.some_day(MARCH), partial(self.credit_customer, people["Odile"]))

        # What is entered for a closed month, or removed from it, reaches the next invoice.
        self.on(self.some_day(MARCH), partial(office.enter, people["Fritz"], "-15", "Forgotten credit", day=self.some_day(FEBRUARY)))
        self.on(self.some_day(APRIL), partial(office.enter, people["Max"], "60", "Forgotten charge", day=self.some_day(MARCH)))
        self.on(self.some_day(MARCH), partial(office.remove_sale, office.enter(people["Britt"], "-25", "Meant for somebody else")))

    def credit_customer(self, customer: Person) -> None:
        rows = self.audit.read(FEBRUARY)[customer.name]
        self.office.ids[customer.name] = rows[0]["Payer"]
        self.office.enter(customer, "-20", "Goodwill")

    def plan_monthly_extras(self) -> None:
        office, people = self.office, self.people
        monthly = partial(office.enter, is_monthly=True)

        monthly(people["Dana"], "-20", "Discount for three months", until=LAST_DAY)
        monthly(people["Cora"], "-35", "Welcome discount", day=self.some_day(FEBRUARY), until=self.some_day(APRIL))
        self.on(self.some_day(APRIL), partial(monthly, people["Fritz"], "-10", "Loyalty discount", day=APRIL))

        # They end with the membership or the team, and run through a pause.
        monthly(people["Bea"], "-20", "Discount")
        monthly(people["Bo"], "7", "Shelf", quantity=3)
        for firm in FIRMS[:3]:
            monthly(firm, "11", "Forwarding")
            office.sell(firm, "scanning", 2, is_monthly=True)

        # One is cut short, and one is withdrawn before any of its months is closed.
        parking = monthly(people["Dana"], "80", "Parking")
        self.on(APRIL.replace(day=5), partial(office.end_sale, parking, self.some_day(APRIL)))
        self.on(self.some_day(APRIL), partial(office.remove_sale, monthly(people["Mia"], "45", "Storage", day=APRIL)))

    def plan_names(self) -> None:
        """Names and settings change between closings, and must leave closed months alone."""
        office, people = self.office, self.people
        office.set_billing(people["Rita"], 'Müller, Rita "Text & Ton"')
        office.set_billing(people["Kai"], "Kai Krüger")
        office.set_billing(KILN, "Kiln: Keramik GmbH")

        self.on(self.some_day(MARCH), partial(office.set_billing, people["Rita"], "Text & Ton UG"))
        self.on(self.some_day(MARCH), partial(office.set_billing, GUILD, "Гильдия переводчиков"))
        self.on(self.some_day(APRIL), partial(office.set_billing, people["Cem"], "Cem Yılmaz"))
        self.on(self.some_day(MARCH), partial(office.set_invoicing, {"program": "quickbooks"}))
        self.on(self.some_day(APRIL), partial(office.set_invoicing, {"account": "4400"}))

    def charge_postage(self) -> None:
        """So many rows that QuickBooks's limit of rows comes before its limit of invoices, in this month alone."""
        for firm in FIRMS[1:]:
            for day in days_of(MARCH)[:17]:
                self.office.enter(firm, f"1.{day.day:02}", f"Postage of {day}", day=day)

    def change_settings(self) -> None:
        """After the last closing. A new tax comes only now: the design does not say how QuickBooks gets a refund at the old one."""
        self.office.set_invoicing({"number_prefix": "X-", "next_number": 20000, "due_days": 30, "program": "xero", "tax": "20% VAT"})
        self.office.set_billing(KILN, "Kiln AG")
