"""What the checks of the image and the chart share: commands, waiting, and a client that remembers every acknowledged booking."""

import contextlib
import datetime
import http.client
import itertools
import json
import re
import subprocess
import threading
import time
import urllib.error
import urllib.request

ACCOUNT = {"email": "first@example.com", "password": "seven desks by the window"}
BOOKING_PAUSE_S = 0.25
SLOW_S = 5
SLOT = datetime.timedelta(minutes=15)


def run(*command, stdin=None):
    done = subprocess.run(command, check=False, input=stdin, capture_output=True, text=True)
    assert done.returncode == 0, f"{' '.join(command)}: {done.stdout}{done.stderr}"
    return done.stdout


def attempt(*command):
    """Whether the command succeeded, and all that it printed."""
    done = subprocess.run(command, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    return done.returncode == 0, done.stdout


def eventually(what, check, seconds=120):
    began = time.monotonic()
    while not (found := check()):
        assert time.monotonic() - began < seconds, f"waited in vain: {what}"
        time.sleep(0.5)
    print(f"ok: {what} ({time.monotonic() - began:.0f} s)", flush=True)
    return found


def fetch(url, method="GET", body=None, headers=None, timeout_s=10, context=None):
    """The status and the body. The status is 0 if there is no answer."""
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Content-Type": "application/json", **(headers or {})}, method=method)
    try:
        try:
            response = urllib.request.urlopen(request, timeout=timeout_s, context=context)
        except urllib.error.HTTPError as refusal:
            response = refusal
        with response:
            text = response.read().decode()
            return response.status, json.loads(text) if "json" in response.headers.get("Content-Type", "") else text
    except (OSError, http.client.HTTPException) as error:
        return 0, str(error)


def first_link(log):
    return re.search(r"^(http://\S+)/register\?invite=(\S+)", log, re.MULTILINE)


def voters(status):
    """The ids of the voters in what `mesto cluster status --json --check` has answered; none unless all members serve and vote."""
    is_sound, text = status
    nodes = json.loads(text)["nodes"] if is_sound else []
    return sorted(node["id"] for node in nodes) if all(node["voter"] for node in nodes) else []


class Client:
    """Becomes the first administrator, and makes a space with a desk. `nodes` returns the URLs that it may ask now."""

    def __init__(self, nodes, invite):
        self.nodes, self.turns, self.headers = nodes, itertools.count(), {}
        self.acknowledged, self.longest_s = set(), 0
        self.slot = datetime.datetime.now(datetime.UTC).replace(minute=0, second=0, microsecond=0) + datetime.timedelta(days=1)
        assert self.call("POST", "/users", {**ACCOUNT, "display_name": "First", "invite": invite})["role"] == "admin"
        self.sign_in()
        days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
        desk = {"label": "A-1", "x": 60, "y": 60, "rotation": 0, "features": [], "active": True}
        hall = {"name": "Hall", "plan": {"width": 600, "height": 600, "walls": [], "labels": []}, "zones": [], "desks": [desk]}
        space = {"slug": "loft", "name": "Loft", "time_zone": "Etc/UTC", "slot_minutes": 15, "closures": [], "halls": [hall]}
        space |= {"opening_hours": {day: [["00:00", "24:00"]] for day in days}, "rules": {"days_ahead": 366}}
        self.call("PUT", "/admin/spaces/loft", space)
        self.desk = self.call("GET", "/spaces/loft")["halls"][0]["desks"][0]["id"]

    def call(self, method, path, body=None, node=None):
        """Asks one node after the other, with one idempotency key, until one decides."""
        headers, began = {**self.headers, "Idempotency-Key": f"request-{next(self.turns)}"}, time.monotonic()
        while True:
            nodes = [node] if node else self.nodes()
            url = nodes and f"{nodes[next(self.turns) % len(nodes)]}/api/v1{path}"
            status, answer = fetch(url, method, body, headers) if url else (0, "no node is in service")
            if 200 <= status < 300:
                self.longest_s = max(self.longest_s, time.monotonic() - began)
                return answer
            assert status in (0, 503) and time.monotonic() - began < 60, f"{method} {path}: {status} {answer}"
            if url and time.monotonic() - began > SLOW_S:
                print(f"    slow: {method} {url}: {status} {str(answer)[:200]}", flush=True)
            time.sleep(0.1)

    def sign_in(self):
        self.headers = {}
        self.headers = {"Authorization": "Bearer " + self.call("POST", "/sessions", ACCOUNT)["access_token"]}

    def book(self):
        self.slot += SLOT
        self.acknowledged.add(self.call("POST", "/bookings", {"desk": self.desk, "starts_at": self.slot.isoformat()})["id"])

    def check(self):
        """Every node has exactly the acknowledged bookings."""
        nodes = eventually("nodes are in service", self.nodes)
        for node in nodes:
            found, query = set(), ""
            while query is not None:
                page = self.call("GET", f"/bookings?limit=100{query}", node=node)
                found |= {booking["id"] for booking in page["items"]}
                query = page["next_cursor"] and f"&cursor={page['next_cursor']}"
            assert found == self.acknowledged, f"{node} lacks {self.acknowledged - found}, and adds {found - self.acknowledged}"
        print(f"ok: {len(nodes)} of {len(nodes)} nodes have all {len(found)} bookings; the slowest took {self.longest_s:.1f} s", flush=True)

    @contextlib.contextmanager
    def load(self):
        """Books while the block runs, and then checks the bookings."""
        ended, errors = threading.Event(), []

        def book_on():
            try:
                while not ended.wait(BOOKING_PAUSE_S):
                    self.book()
            except AssertionError as error:
                errors.append(error)

        self.sign_in()
        self.longest_s = 0
        thread = threading.Thread(target=book_on, daemon=True)
        thread.start()
        try:
            yield
        finally:
            ended.set()
        thread.join()
        assert not errors, errors
        self.book()
        self.check()
