"""A real Postfix takes the email of a running cluster. No refusal may lose an email or hold up another."""

import datetime
import os
import pathlib
import tempfile
import urllib.request

from client import BASES, call, sign_in
from postfix_server import Postfix, until

LOGS = pathlib.Path(os.environ["MESTO_DATA"])
PASSWORD = "a password of a person"
LABEL = "=?utf-8?q?x?="
DAY = datetime.date.today() + datetime.timedelta(days=3)


def outage_gauges() -> list[bool]:
    def gauge(base: str) -> bool:
        with urllib.request.urlopen(f"{base}/metrics", timeout=20) as response:
            return "mesto_mail_outage 1" in response.read().decode().splitlines()

    return [gauge(base) for base in BASES]


def check(postfix: Postfix) -> None:
    admin = sign_in("admin@example.com", "admin-example-password")
    hours = {key: [["00:00", "24:00"]] for key in ("mon", "tue", "wed", "thu", "fri", "sat", "sun")}
    hall = {"name": "Attic", "plan": {"width": 100, "height": 100}, "desks": [{"label": LABEL, "x": 10, "y": 10}]}
    space = {"slug": "mail", "name": "Café", "time_zone": "UTC", "slot_minutes": 60, "opening_hours": hours, "halls": [hall]}
    desk = call("/admin/spaces/mail", admin, space, "PUT")["halls"][0]["desks"][0]["id"]
    tokens: dict[str, str] = {}
    free_hours = iter(range(24))

    def book(*addresses: str) -> None:
        for address in addresses:
            if address not in tokens:
                call("/users", body={"email": address, "password": PASSWORD})
                call(f"/admin/users/{address}", admin, {"admitted": True}, "PATCH")
                tokens[address] = sign_in(address, PASSWORD)
            call("/bookings", tokens[address], {"desk": desk, "starts_at": f"{DAY}T{next(free_hours):02}:00:00Z"})

    def expect(delivered: int, waiting: int, dead: int, cause: str | None) -> None:
        def holds() -> bool:
            outboxes = [call("/admin/outbox", admin, node=node) for node in range(len(BASES))]
            seen = {(it["waiting"], it["dead"], (it.get("outage") or {}).get("cause")) for it in outboxes}
            return seen == {(waiting, dead, cause)} and len(postfix.delivered()) == delivered

        until(f"{delivered} are delivered, {waiting} wait and {dead} have failed, with the outage {cause}", holds)
        assert outage_gauges() == [cause is not None] * len(BASES)

    members = ("anna@example.com", "boris@example.com", "vera@example.com")
    postfix.start(virtual_mailbox_domains="")
    book(*members)
    expect(0, 3, 0, "messages")
    assert any("WARN" in line and "mail outage" in line for log in LOGS.glob("*.log") for line in log.read_text().splitlines())
    print("relaying is denied to everybody: an outage on every node")

    postfix.start()
    book("ivan15.1.87@example.com", "gleb@elsewhere.example", "anna@example.com")
    expect(4, 1, 1, None)
    print("an unknown user and a foreign domain hold up nobody, and the emails that waited are sent")

    postfix.start(smtpd_sender_restrictions="reject")
    book("boris@example.com")
    expect(4, 2, 1, "messages")
    postfix.stop()
    book("vera@example.com")
    expect(4, 3, 1, "connection")
    postfix.start()
    expect(6, 1, 1, None)
    print("a refused sender and a stopped server lose nothing")

    delivered = postfix.delivered()
    assert len({message["Message-ID"] for message in delivered}) == len(delivered)
    for message in delivered:
        assert f": {LABEL}, Café, " in message["Subject"], message["Subject"]
        alternatives = {part.get_content_type(): part for part in next(message.iter_parts()).iter_parts()}
        assert alternatives["text/calendar"].get_param("method") == "REQUEST", message
        text = alternatives["text/plain"].get_content()
        assert "Hall: Attic" in text and "https://desks.mesto.example/bookings/bkg_" in text, text
    print("each email came once, with its desk's label as text, its hall, its link and its invitation")


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        postfix = Postfix(pathlib.Path(folder))
        try:
            check(postfix)
        except AssertionError:
            log = postfix.folder / "postfix.log"
            print(log.read_text()[-4000:] if log.exists() else "Postfix has logged nothing")
            raise
        finally:
            postfix.stop()


main()
