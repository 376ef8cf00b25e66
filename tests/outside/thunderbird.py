"""Thunderbird takes an outsider's emails about a weekly meeting, and must then show exactly Mesto's dates."""

import datetime
import email
import email.policy
import json
import pathlib
import socket
import subprocess
import sys
import time
import zoneinfo

from client import BASES, call, sign_in

FOLDER = pathlib.Path(sys.argv[1])
OUTSIDER = "otto@example.org"
ZONE = zoneinfo.ZoneInfo("Europe/Berlin")
SCRIPT = pathlib.Path(__file__).with_name("thunderbird.js").read_text()
# Mesto sends a person three updates of one meeting in a minute, and merges the rest into a later one.
MAIL_SECONDS = 90


def until(what, wait_seconds, attempt):
    """The first result of `attempt` that is not None."""
    deadline = time.monotonic() + wait_seconds
    while (result := attempt()) is None:
        assert time.monotonic() < deadline, f"{what} did not come about"
        time.sleep(0.2)
    return result


class Thunderbird:
    """A headless Thunderbird with a new profile, which runs scripts through its Marionette port."""

    def __init__(self):
        profile = FOLDER / "profile"
        profile.mkdir()
        # Its own zone differs from the space's, and changes its clocks on other dates.
        environment = {"HOME": str(FOLDER), "PATH": "/usr/bin:/bin", "TZ": "America/New_York"}
        command = ["thunderbird", "--headless", "--marionette", "--remote-allow-system-access", "--profile", profile]
        self.process = subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.stream = None

    def connect(self):
        def attempt():
            try:
                return socket.create_connection(("127.0.0.1", 2828), timeout=120)
            except OSError:
                return None

        self.stream = until("Thunderbird's start", 120, attempt).makefile("rwb")
        self.receive()
        self.send("WebDriver:NewSession", {})
        self.send("Marionette:SetContext", {"value": "chrome"})

    def receive(self):
        length = b"".join(iter(lambda: self.stream.read(1) or b":", b":"))
        return json.loads(self.stream.read(int(length)))

    def send(self, command, parameters):
        message = json.dumps([0, 1, command, parameters]).encode()
        self.stream.write(b"%d:%s" % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.receive()
        assert error is None, error
        return result

    def run(self, function, *arguments):
        script = f"{SCRIPT}\nreturn actions.{function}(...arguments);"
        return self.send("WebDriver:ExecuteScript", {"script": script, "args": arguments})["value"]


def emails(seen):
    """The iTIP messages to the outsider that are not in `seen`, or None."""
    new = []
    for file in sorted(set(FOLDER.rglob("*.eml")) - seen, key=lambda it: it.stat().st_mtime):
        seen.add(file)
        message = email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
        if OUTSIDER in message["To"]:
            new += [part.get_content() for part in message.walk() if part.get_content_type() == "text/calendar"]
    return new or None


def take_emails(thunderbird, seen, count, what):
    """Gives Thunderbird the next `count` emails, each about one event, and returns the dates that it then shows."""
    messages = []
    while len(messages) < count:
        messages += until(f"email {len(messages) + 1} about {what}", MAIL_SECONDS, lambda: emails(seen))
    assert len(messages) == count, f"{len(messages)} emails about {what}"
    assert all(message.count("BEGIN:VEVENT") == 1 for message in messages)
    return [thunderbird.run("take", message, OUTSIDER) for message in messages][-1]


def local(date, days, hour):
    """An hour in the space, some days after a date."""
    return datetime.datetime.combine(date + datetime.timedelta(days=days), datetime.time(hour), ZONE)


def seconds(text):
    return int(datetime.datetime.fromisoformat(text).timestamp())


def first_date():
    """A Tuesday, three weeks or more before the clocks change."""
    date = datetime.date.today() + datetime.timedelta(days=2)

    def offset(days):
        return local(date, days, 9).utcoffset()

    while date.weekday() != 1 or offset(0) != offset(21) or offset(21) == offset(35):
        date += datetime.timedelta(days=1)
    return date


def dates_of(series):
    """The start and end in seconds, and the title, of each booking that is not cancelled."""
    active = [it for it in series["bookings"] if it["status"] == "active"]
    return sorted([seconds(it["starts_at"]), seconds(it["ends_at"]), f"{it['title']} · Room, Studio"] for it in active)


def main(thunderbird):
    admin = sign_in("admin@example.com", "admin-example-password")
    hours = {day: [["08:00", "20:00"]] for day in ["mon", "tue", "wed", "thu", "fri"]}
    hall = {"name": "Hall", "plan": {"width": 900, "height": 900}, "desks": [{"label": "Room", "x": 400, "y": 400, "kind": "room"}]}
    space = {"slug": "studio", "name": "Studio", "time_zone": ZONE.key, "opening_hours": hours, "rules": {"days_ahead": 366}, "halls": [hall]}
    room = call("/admin/spaces", admin, space)["halls"][0]["desks"][0]["id"]
    first, seen = first_date(), set()

    def at(days, hour):
        return local(first, days, hour).isoformat()

    wanted = {"desk": room, "starts_at": at(0, 9), "rrule": "FREQ=WEEKLY;COUNT=8", "title": "Sync", "attendees": [{"email": OUTSIDER}]}
    series = call("/bookings/series", admin, wanted)
    path, bookings = f"/bookings/series/{series['id']}", [f"/bookings/{it['id']}" for it in series["bookings"]]
    thunderbird.connect()
    thunderbird.run("begin", OUTSIDER)
    for what, count, request in [
        ("creation, across a change of the clocks", 1, None),
        ("a moved date", 2, (bookings[1], admin, {"starts_at": at(9, 15)}, "PATCH")),
        ("a cancelled date", 1, (bookings[2] + "/cancel", admin, {})),
        ("a change from a date on", 2, (path, admin, {"from": at(21, 0), "start_time": "11:00", "title": "Review"}, "PATCH")),
        ("the first date cancelled", 1, (bookings[0] + "/cancel", admin, {})),
        ("other weekdays", 2, (path, admin, {"from": at(28, 0), "weekdays": ["mon", "wed"]}, "PATCH")),
        ("the room's feed", 0, None),
        ("the series cancelled", 3, (path + "/cancel", admin, {})),
    ]:
        if request:
            call(*request)
        expected = dates_of(call(path, admin))
        if what == "the room's feed":
            link = BASES[0].removesuffix("/api/v1") + call(f"/desks/{room}/calendar-token", admin, {})["path"]
            shown, expected = thunderbird.run("subscribe", link), [[start, end, "Room"] for start, end, _ in expected]
        else:
            shown = take_emails(thunderbird, seen, count, what)
        assert sorted(shown) == expected, f"after {what}:\n{sorted(shown)}\n{expected}"
        print(f"{what}: {len(shown)} dates")


if __name__ == "__main__":
    program = Thunderbird()
    try:
        main(program)
    finally:
        program.process.kill()
