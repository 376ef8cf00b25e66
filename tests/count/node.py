"""One node on loopback, with a clock that can be moved, and a client of its API."""

import http.client
import json
import os
import socket
import subprocess
import tempfile
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any

PASSWORD = "a password for counting"
# A single server holds after a step of over a day.
CLOCK_STEP = timedelta(hours=20)


def morning_of(day: date) -> datetime:
    """A time at which every slot of the day is still ahead."""
    return datetime(day.year, day.month, day.day, 4, tzinfo=UTC)


class Refused(Exception):
    """The server answered with a problem."""

    def __init__(self, request: str, problem: str) -> None:
        super().__init__(f"{request}: {problem}")
        self.code: str = json.loads(problem)["code"]


class Node:
    """Calls are the owner's unless they name another token."""

    def __init__(self, folder: Path, port: int, day: date) -> None:
        self.clock = folder / "clock"
        self.port = port
        self.token = ""
        self.requests = 0
        self.set_clock(morning_of(day))

    def wake_on(self, day: date) -> None:
        """Moves the clock to the early morning. A write after each step makes the node follow it."""
        morning = morning_of(day)
        while self.now != morning:
            self.set_clock(min(morning, self.now + CLOCK_STEP))
            self.call("PATCH", "/admin/users/owner@example.com", {"note": self.now.isoformat()})

    def set_clock(self, now: datetime) -> None:
        self.now = now

        # The node reads the file all the time, and must never see half of it.
        draft = self.clock.with_suffix(".new")
        draft.write_text(f"{round(now.timestamp() - time.time()):+d}\n")
        draft.replace(self.clock)

    def fetch(self, method: str, path: str, body: object = None, token: str | None = None) -> bytes:
        """Retries with one key while the node is starting or busy."""
        headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
        if bearer := self.token if token is None else token:
            headers["Authorization"] = f"Bearer {bearer}"
        payload = None if body is None else json.dumps(body, default=str)

        for _ in range(150):
            self.requests += 1
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
            try:
                connection.request(method, "/api/v1" + path, payload, headers)
                response = connection.getresponse()
                content = response.read()
                if response.status < 300:
                    return content
                if response.status != 503:
                    raise Refused(f"{method} {path} {payload}", content.decode())
            except ConnectionError:
                pass
            finally:
                connection.close()
            time.sleep(0.2)

        raise SystemExit(f"the node does not answer {method} {path}")

    def call(self, method: str, path: str, body: object = None, token: str | None = None) -> Any:
        return json.loads(self.fetch(method, path, body, token) or "null")

    def sign_in(self, email: str) -> str:
        return str(self.call("POST", "/sessions", {"email": email, "password": PASSWORD}, token="")["access_token"])


def free_ports() -> tuple[int, int]:
    with socket.create_server(("127.0.0.1", 0)) as first, socket.create_server(("127.0.0.1", 0)) as second:
        return first.getsockname()[1], second.getsockname()[1]


def with_clock(clock: Path) -> dict[str, str]:
    """Only the calendar jumps: timeouts keep real time. Settings of the caller's own cluster are left out."""
    library = next(Path("/usr/lib").glob("*/faketime/libfaketime.so.1"), None)
    if library is None:
        print("SKIPPED: this needs libfaketime")
        raise SystemExit(77)

    return {name: value for name, value in os.environ.items() if not name.startswith("MESTO_")} | {
        "LD_PRELOAD": str(library),
        "FAKETIME_TIMESTAMP_FILE": str(clock),
        "FAKETIME_NO_CACHE": "1",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
    }


@contextmanager
def running(binary: str, day: date) -> Iterator[Node]:
    """A new cluster of one node, with an owner whose token outlives the months."""
    with tempfile.TemporaryDirectory(prefix="mesto-count-") as name:
        folder = Path(name)
        port, peer = free_ports()
        node = Node(folder, port, day)
        environment = with_clock(node.clock) | {"MESTO_CONFIG": str(folder / "node" / "cluster.toml")}

        def command(*arguments: str, text: str = "") -> None:
            done = subprocess.run([binary, *arguments], env=environment, input=text, text=True, capture_output=True, check=False)
            if done.returncode:
                raise SystemExit(f"mesto {' '.join(arguments)}: {done.stderr}")

        command("init", "--dir", str(folder / "node"), "--http", f"127.0.0.1:{port}", "--peer", f"127.0.0.1:{peer}")
        with (folder / "log").open("w") as log:
            server = subprocess.Popen([binary, "serve"], env=environment, stdout=log, stderr=log)

        try:
            command("cluster", "wait")
            command("config", "set", "mail.transport=off")
            command("admin", "create", "owner@example.com", "--password-stdin", text=PASSWORD)
            wanted = {"name": "count", "scopes": ["read", "book", "admin"], "expires_in_days": 366}
            node.token = node.call("POST", "/me/tokens", wanted, node.sign_in("owner@example.com"))["token"]
            yield node
        finally:
            server.kill()
            server.wait()
