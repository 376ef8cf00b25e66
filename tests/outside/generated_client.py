"""Calls whose responses a generated client can only read if the OpenAPI document is exact.

scripts/steps/client-from-document runs this with the address of a node, in the folder of the generated package.
"""

import datetime
import sys

from mesto_client import AuthenticatedClient, Client, models
from mesto_client.api.accounts import sign_in
from mesto_client.api.admin import change_user, create_plan, show_user
from mesto_client.api.bookings import check_booking, create_booking
from mesto_client.api.spaces import show_availability

MEMBER = "member@example.com"


def signed_in(node: str, email: str, password: str) -> AuthenticatedClient:
    credentials = models.Credentials(email=email, password=password)
    session = sign_in.sync(client=Client(node), body=credentials)
    return AuthenticatedClient(node, session.access_token)


def free_slot(member: AuthenticatedClient) -> tuple[str, datetime.datetime]:
    """Returns a desk, and the start of a slot in which it is free."""
    date = datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days=2)
    day = show_availability.sync("nevsky", client=member, date=date, from_="10:00", feature=["monitor"])
    desk = day.desks[0]
    return desk.desk, day.slots[desk.free[0]].starts_at


def give_a_plan(admin: AuthenticatedClient) -> None:
    """One operation returns a review for a dry run, and its usual type otherwise."""
    allowance = {"unit": "days", "amount": 10, "kinds": ["desk"]}
    wanted = models.NewMembershipPlan.from_dict({"name": "Ten days", "allowances": [allowance]})
    plan = create_plan.sync(client=admin, body=wanted)
    change = models.UserChangeRequest(plan=plan.id)

    review = change_user.sync(MEMBER, client=admin, body=change, dry_run=True)
    assert isinstance(review, models.ReviewBody), review
    assert show_user.sync(MEMBER, client=admin).plan != plan.id, "a dry run changes nothing"

    user = change_user.sync(MEMBER, client=admin, body=change)
    assert isinstance(user, models.UserBody), user
    assert user.plan == plan.id, user


def check_a_booking(member: AuthenticatedClient) -> None:
    """The check names the allowance that the booking would use."""
    desk, starts_at = free_slot(member)
    wanted = models.CheckRequest(desk=desk, intervals=[models.IntervalRequest(starts_at=starts_at)])

    checked = check_booking.sync(client=member, body=wanted)
    assert checked.intervals[0].allowed, checked
    assert [use.quantity for use in checked.uses] == [1], checked


def book_twice(member: AuthenticatedClient) -> None:
    """The members that a code adds to its problem have types too."""
    desk, starts_at = free_slot(member)
    wanted = models.BookingRequest(desk=desk, starts_at=starts_at)
    booking = create_booking.sync(client=member, body=wanted)

    refused = create_booking.sync(client=member, body=wanted)
    assert refused.booking == booking.id, refused
    assert refused.taken.starts_at == starts_at, refused


def main(node: str) -> None:
    admin = signed_in(node, "admin@example.com", "admin-example-password")
    member = signed_in(node, MEMBER, "member-example-password")

    give_a_plan(admin)
    check_a_booking(member)
    book_twice(member)


if __name__ == "__main__":
    main(sys.argv[1])
