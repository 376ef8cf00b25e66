"""What people do by chance: book, cancel, move, extend, bring guests have lunch and complain."""

from datetime import date, timedelta
from random import Random

from book import Booking, Person, Place, month_of
from office import Office
from story import DESKS, LAST_DAY, REMOVAL, REMOVED, ROOMS, SCRIPTED, STEADFAST, STUDIO

CLOSING = 20 * 60


class Everyday:
    def __init__(self, office: Office, chance: Random) -> None:
        self.office = office
        self.book = office.book
        self.chance = chance

    def live(self) -> None:
        habits = {self.meet: 13, self.work: 10, self.invite: 2, self.lunch: 2, self.cancel: 4, self.move: 4, self.extend: 5}
        habits[self.complain] = 1
        for person in self.book.people.values():
            if person.name not in SCRIPTED and self.chance.random() < 0.4:
                self.chance.choices(list(habits), list(habits.values()))[0](person)

    def soon(self) -> date:
        return self.office.today + timedelta(days=self.chance.randint(0, 12))

    def on(self, day: date) -> list[Booking]:
        return [booking for booking in self.book.bookings if booking.day == day and not booking.is_cancelled]

    def fits(self, person: Person, place: Place, day: date, start: int, end: int, moving: Booking | None = None) -> bool:
        """Only what should succeed is tried, so that any refusal but that of a hard limit is a surprise."""
        if day > LAST_DAY or end > CLOSING or person.is_away(day) or (person.name == REMOVED and self.office.today <= REMOVAL < day):
            return False

        rivals = [other for other in self.on(day) if other is not moving and (other.place == place or other.holder is person)]
        return not any(other.start < end and start < other.end for other in rivals)

    def has_desk(self, person: Person, day: date) -> bool:
        return any(booking.holder is person and booking.place.kind == "desk" for booking in self.on(day))

    def length(self, room: Place, choices: list[int]) -> int:
        """The studio goes by half hours. Its half minutes have a scene of their own, so that they cannot hide other differences."""
        return self.chance.choice([minutes for minutes in choices if room != STUDIO or minutes % 30 == 0])

    def meet(self, person: Person, guest: str | None = None) -> None:
        room, day, start = self.chance.choice(ROOMS), self.soon(), self.chance.randrange(9 * 60, 17 * 60, 15)
        minutes = self.length(room, [45, 45, 60, 75, 90, 120, 180])
        if not self.fits(person, room, day, start, start + minutes):
            return

        booking = self.office.reserve(person, room, day, start, minutes, guest)
        if booking and self.chance.random() < 0.05:
            self.office.sell(person, "lunch", self.chance.randint(2, 6), booking)

    def work(self, person: Person, guest: str | None = None) -> None:
        """Some come back in the afternoon, which must not cost a second day."""
        desk, day = self.chance.choice(DESKS), self.soon()
        if self.has_desk(person, day) or not self.fits(person, desk, day, 9 * 60, 17 * 60):
            return

        if self.office.reserve(person, desk, day, 9 * 60, 180, guest) and not guest and self.chance.random() < 0.2:
            self.office.reserve(person, desk, day, 14 * 60, 180)

    def invite(self, person: Person) -> None:
        if not person.is_outside:
            self.chance.choice([self.meet, self.work])(person, f"Guest {self.book.moment}")

    def lunch(self, person: Person) -> None:
        if not person.is_outside and not person.is_away(self.office.today):
            self.office.sell(person, "lunch", self.chance.randint(1, 5))

    def complain(self, person: Person) -> None:
        if not person.is_outside:
            self.office.enter(person, self.chance.choice(["-5", "-12.50", "-30", "-0.99"]), "Goodwill", quantity=self.chance.randint(1, 3))

    def upcoming(self, person: Person) -> Booking | None:
        if person.name in STEADFAST:
            return None

        own = [each for each in self.book.bookings if each.holder is person and each.day >= self.office.today and not each.is_cancelled]
        return self.chance.choice(own) if own else None

    def cancel(self, person: Person) -> None:
        if booking := self.upcoming(person):
            self.office.cancel(booking)

    def move(self, person: Person) -> None:
        """Within the month and under the same terms, where a move must not change any amount."""
        booking, day = self.upcoming(person), self.soon()
        if not booking or day == booking.day or not self.fits(person, booking.place, day, booking.start, booking.end):
            return

        before, after = ((month_of(each), person.plans.on(each), person.teams.on(each)) for each in (booking.day, day))
        desks_that_day = [other for other in self.on(booking.day) if other.holder is person and other.place.kind == "desk"]
        if before == after and (booking.place.kind == "room" or (desks_that_day == [booking] and not self.has_desk(person, day))):
            self.office.change(booking, day)

    def extend(self, person: Person) -> None:
        """Only the newest booking of those that share hours: the design does not say how old the added time of another is."""
        circle = self.book.circle(person.name)
        meetings = [each for each in self.book.bookings if each.holder.name in circle and each.place in ROOMS and not each.is_cancelled]
        if not meetings or meetings[-1].holder is not person or meetings[-1].day < self.office.today:
            return

        booking = meetings[-1]
        minutes = self.length(booking.place, [15, 45, 60])
        if self.fits(person, booking.place, booking.day, booking.end, booking.end + minutes, booking):
            self.office.change(booking, booking.day, minutes)
