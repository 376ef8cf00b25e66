"""A program of somebody else is told what happens in a running cluster, whose leader is killed meanwhile.

Every booking must be told, in order; what comes twice must have the same id and the same body. Each signature is checked twice: by the
library of the Standard Webhooks convention, and by the function that docs/api/webhooks.md prints.

    webhooks.py [TRUSTED UNTRUSTED]

With two folders of server.pem and server.key the program is called over TLS. The cluster trusts whoever made the first certificate. A
program with the other one must be told nothing.
"""

import datetime
import http.server
import pathlib
import re
import ssl
import sys
import threading
import time

from client import call, cluster, free_slots, leader, persistently, sign_in
from standardwebhooks.webhooks import Webhook, WebhookVerificationError

IN_DAYS = (datetime.date.today() + datetime.timedelta(days=4)).isoformat()
BOOKINGS = 24


def documented():
    """The function of the guide, as it stands there."""
    guide = pathlib.Path("docs/api/webhooks.md").read_text()
    (source,) = re.findall(r"```python\n(.*?)```", guide, re.DOTALL)
    names = {}
    exec(source, names)
    return names["is_from_mesto"]


class Receiver(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    taken = []
    failures = 0

    def do_POST(self):
        body = self.rfile.read(int(self.headers["content-length"]))
        # The first of them is not taken at first.
        status = 204
        if Receiver.failures > 0:
            Receiver.failures -= 1
            status = 503
        else:
            Receiver.taken.append(({name.lower(): value for name, value in self.headers.items()}, body))
        self.send_response(status)
        self.send_header("content-length", "0")
        self.end_headers()

    def log_message(self, *arguments):
        pass


class Impostor(http.server.BaseHTTPRequestHandler):
    """Whoever has a certificate that nobody trusts."""

    taken = []

    def do_POST(self):
        Impostor.taken.append(self.path)
        self.send_error(500)


def listen(handler, folder=None):
    """Serves on a port of its own, over TLS with the certificate of a folder, and answers the address for a webhook."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
    url = f"http://127.0.0.1:{server.server_port}/in"
    if folder:
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(f"{folder}/server.pem", f"{folder}/server.key")
        server.socket = context.wrap_socket(server.socket, server_side=True)
        url = f"https://localhost:{server.server_port}/in"
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return url


def refuse_untrusted(admin, folder):
    """A program whose certificate nobody vouches for is called, told nothing, and named as the trouble that it is."""
    hook = persistently("/admin/webhooks", admin, {"url": listen(Impostor, folder)})
    persistently(f"/admin/webhooks/{hook['id']}/ping", admin, {})
    failing, deadline = None, time.monotonic() + 60
    while time.monotonic() < deadline and failing is None:
        time.sleep(0.2)
        failing = call(f"/admin/webhooks/{hook['id']}", admin)["failing"]
    assert failing and failing["trouble"] == "tls", failing
    assert Impostor.taken == [], "an untrusted receiver was told something"
    call(f"/admin/webhooks/{hook['id']}", admin, method="DELETE")
    print("https: nothing to a receiver with an untrusted certificate")


def main():
    trusted, untrusted = sys.argv[1:] or (None, None)
    url = listen(Receiver, trusted)
    admin = sign_in("admin@example.com", "admin-example-password")
    if untrusted:
        refuse_untrusted(admin, untrusted)
    member = sign_in("member@example.com", "member-example-password")
    wanted = {"url": url, "space": "nevsky", "events": ["booked"]}
    hook = persistently("/admin/webhooks", admin, wanted)
    Receiver.failures = 1
    slots = {}
    for desk, _, starts_at, _ in free_slots("nevsky", IN_DAYS):
        slots.setdefault(starts_at, desk)
    made = []
    killed = None
    for turn in range(BOOKINGS):
        if turn == BOOKINGS // 2:
            killed = leader()
            cluster("kill", str(killed))
        starts_at, desk = sorted(slots.items())[turn % len(slots)]
        booking = persistently("/bookings", member, {"desk": desk, "starts_at": starts_at})
        made.append(booking["id"])
        persistently(f"/bookings/{booking['id']}/cancel", member, {})
    cluster("start", str(killed))

    def told():
        return list(dict.fromkeys(headers["webhook-id"] for headers, _ in Receiver.taken))

    deadline = time.monotonic() + 60
    while time.monotonic() < deadline and len(told()) < BOOKINGS:
        time.sleep(0.2)
    check, library = documented(), Webhook(hook["secret"])
    bodies, bookings = {}, []
    for headers, body in Receiver.taken:
        assert check(hook["secret"], headers, body), headers
        message = library.verify(body, headers)
        assert bodies.setdefault(headers["webhook-id"], body) == body, "one id, two messages"
        if message["data"]["booking"] not in bookings:
            bookings.append(message["data"]["booking"])
        assert not check(hook["secret"], headers, body + b" ")
        try:
            library.verify(body, {**headers, "webhook-id": "msg_0000000000000"})
            raise SystemExit("a forged message passed")
        except WebhookVerificationError:
            pass
    assert bookings == made, f"told: {bookings}, made: {made}"
    twice = len(Receiver.taken) - len(bodies)
    assert twice <= 16, f"{twice} messages came twice"
    state = call(f"/admin/webhooks/{hook['id']}", admin)
    assert state["failing"] is None and state["state"] == "active", state
    print(f"{url.split(':')[0]}: {len(made)} bookings, each told in order and rightly signed, {twice} of them twice under the same id")


main()
