"""What clients see through nginx and Caddy while nodes fail. scripts/steps/proxies starts the cluster and runs this."""

import datetime
import html
import os
import re
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import TypeVar
from urllib.parse import urlencode

from proxies import TIMEOUT_S, Headers, Proxy, Response, logs, running

T = TypeVar("T")

FOLDER = Path(sys.argv[1])
BASE = int(os.environ["MESTO_HTTP_BASE"])
NODES = [BASE + 1, BASE + 2, BASE + 3]
PORTS = {"nginx": BASE + 4, "caddy": BASE + 6}
PORTS_OF_SLOW_NODES = {"nginx": BASE + 7, "caddy": BASE + 9}
MEMBER = {"email": "member@example.com", "password": "member-example-password"}
ADMIN = {"email": "admin@example.com", "password": "admin-example-password"}
SPACE = "/api/v1/spaces/nevsky"
INVITES = "/api/v1/admin/invites"


def together(work: Callable[[T], object], items: Iterable[T]) -> None:
    with ThreadPoolExecutor(32) as pool:
        list(pool.map(work, items))


def check(work: Callable[[Proxy], None], proxies: list[Proxy]) -> None:
    together(work, proxies)
    print("ok:", work.__name__.replace("_", " "), flush=True)


def cluster(*arguments: str) -> None:
    subprocess.run(["scripts/cluster", *arguments], check=True, stdout=subprocess.DEVNULL)


@contextmanager
def both(label: str) -> Iterator[list[Proxy]]:
    """Both proxies, newly started: they know of no failure yet."""
    print(label, flush=True)
    with ExitStack() as stack:
        yield [stack.enter_context(running(name, FOLDER / f"{name} {label}".replace(" ", "-"), port, NODES)) for name, port in PORTS.items()]


def sign_in(proxy: Proxy, account: dict[str, str]) -> Headers:
    return [("Authorization", "Bearer " + proxy.expect(201, "POST", "/api/v1/sessions", account).json()["access_token"])]


DIRECT = Proxy("node 1", NODES[0])
AS_ADMIN = sign_in(DIRECT, ADMIN)
FEED_TOKEN = DIRECT.expect(201, "POST", "/api/v1/me/calendar-token", headers=AS_ADMIN).json()["token"]
FEED = f"/api/v1/me/calendar.ics?token={FEED_TOKEN}"
invites_made: list[str] = []
# Both proxies are checked at once, and change the same space.
changing_space = threading.Lock()


def rename_space(proxy: Proxy, headers: Headers = (), status: int = 200) -> Response:
    return proxy.expect(status, "PATCH", "/api/v1/admin/spaces/nevsky", {"name": f"Nevsky {time.time_ns()}"}, [*AS_ADMIN, *headers])


def paths_for_operators_are_closed(proxy: Proxy) -> None:
    for path in ["/metrics", "/api/v1/metrics", "/api/v1/cluster"]:
        DIRECT.expect(200, "GET", path, headers=AS_ADMIN)
        proxy.expect(404, "GET", path, headers=AS_ADMIN)


def uploads_may_be_large(proxy: Proxy) -> None:
    file = b"email,note\n" + b"".join(b"m%d@example.com,%s\n" % (number, b"x" * 10_000) for number in range(200))
    report = proxy.expect(200, "POST", "/api/v1/admin/imports/members?dry_run=true", file, AS_ADMIN).json()
    assert report["created"] == 200, report


def pages_sign_in_beside_foreign_cookies(proxy: Proxy) -> None:
    def cookies(lines: list[str]) -> Headers:
        ours = "; ".join(line.split(";")[0] for line in lines)
        return [("Cookie", "theme=dark"), ("Cookie", f'city=Москва; bare; =; json={{"a": 1}}; {ours}')]

    page = proxy.expect(200, "GET", "/sign-in")
    jar = page.headers.get_all("Set-Cookie")
    form = page.text.split('action="/sign-in"')[1].split("</form>")[0]
    fields = {name: html.unescape(value) for name, value in re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', form)}
    origin = f"{'https' if proxy.tls else 'http'}://127.0.0.1:{proxy.port}"
    headers = [("Content-Type", "application/x-www-form-urlencoded"), ("Origin", origin), *cookies(jar)]
    jar += proxy.expect(303, "POST", "/sign-in", urlencode(fields | MEMBER).encode(), headers).headers.get_all("Set-Cookie")
    assert MEMBER["email"] in proxy.expect(200, "GET", "/profile", headers=cookies(jar)).text


def events_arrive_at_once_behind_a_password_gate(proxy: Proxy) -> None:
    with changing_space, proxy.open("GET", f"{SPACE}/events", headers=[("Authorization", "Basic Z2F0ZTpnYXRl")]) as stream:
        assert stream.status == 200, (proxy.name, stream.status)
        assert stream.readline() == b"event: ready\n"
        rename_space(proxy)
        assert any(line in (b"event: change\n", b"event: reset\n") for line in stream)


def etags_of_compressed_responses_match(proxy: Proxy) -> None:
    def tag_of(response: Response) -> str:
        assert response.headers["Content-Encoding"] == "gzip", proxy.name
        return response.headers["ETag"]

    today = datetime.datetime.now(datetime.UTC).date()
    availability = f"{SPACE}/availability?date={today + datetime.timedelta(days=14 - today.weekday())}"
    with changing_space:
        proxy.expect(304, "GET", availability, headers=[("If-None-Match", tag_of(proxy.expect(200, "GET", availability)))])
        if_match = [("If-Match", tag_of(rename_space(proxy)))]
        rename_space(proxy, if_match)
        rename_space(proxy, if_match, 412)


def a_client_that_provokes_503_harms_nobody(proxy: Proxy) -> None:
    for _ in range(3):
        for path, headers in [(f"{SPACE}?consistency=local&max_staleness_ms=0", []), (SPACE, [("Mesto-Min-Index", "9" * 15)])]:
            assert proxy.expect(503, "GET", path, headers=headers).json()["retryable"]
            proxy.expect(200, "GET", SPACE)
    sign_in(proxy, MEMBER)


def reads_succeed(proxy: Proxy) -> None:
    together(lambda path: proxy.expect(200, "GET", path), [SPACE, FEED, FEED, FEED, "/sign-in", SPACE] * 2)


def writes_without_a_key_succeed(proxy: Proxy) -> None:
    def invite(_: int) -> None:
        invites_made.append(proxy.expect(201, "POST", INVITES, {}, AS_ADMIN).json()["id"])

    together(invite, range(3))


def sign_ins_succeed(proxy: Proxy) -> None:
    for _ in range(6):
        sign_in(proxy, MEMBER)


def requests_pass_a_frozen_node(proxy: Proxy) -> None:
    kinds = [reads_succeed, writes_without_a_key_succeed, sign_ins_succeed]
    if proxy.name == "nginx":
        together(lambda kind: kind(proxy), kinds)
    else:
        # Caddy cannot send a body twice, so writes are safe only once its health check has failed, which the reads wait for.
        for kind in kinds:
            kind(proxy)


def no_write_is_doubled(proxy: Proxy) -> None:
    listed = proxy.expect(200, "GET", INVITES, headers=AS_ADMIN).json()["items"]
    assert sorted(invite["id"] for invite in listed) == sorted(invites_made), (listed, invites_made)


def a_feed_fails_without_nodes(proxy: Proxy) -> None:
    assert proxy.send("GET", FEED, headers=[("Referer", f"https://mesto.example.com{FEED}")]).status in (502, 503)


def slow_requests_succeed(name: str) -> None:
    """Real nodes cannot be made slow at will, so these are mocks. They answer after five seconds, and record what they receive."""
    received: list[tuple[str, str | None, bytes]] = []
    # Larger than nginx's buffer in memory.
    body = b"x" * 100_000

    class SlowNode(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            if self.path != "/readyz":
                received.append((self.path, self.headers["Idempotency-Key"], self.rfile.read(int(self.headers["Content-Length"] or 0))))
                time.sleep(5)
            with suppress(ConnectionError):
                self.send_response(204)
                self.end_headers()

        do_POST = do_GET

        def log_message(self, *_: object) -> None:
            pass

    nodes = [ThreadingHTTPServer(("127.0.0.1", 0), SlowNode) for _ in range(3)]
    for node in nodes:
        threading.Thread(target=node.serve_forever, daemon=True).start()
    with running(name, FOLDER / f"{name}-slow", PORTS_OF_SLOW_NODES[name], [node.server_port for node in nodes]) as proxy:
        writes = [("POST", path, body) for path in ["/api/v1/one", "/two", "/admin/cluster/snapshot"]]
        together(lambda request: proxy.expect(204, *request), [("GET", "/api/v1/read"), ("GET", "/admin/cluster"), *writes])
    first_keys = []
    for _, path, _ in writes:
        tries = [(key, content) for own, key, content in received if own == path]
        key = tries[0][0]
        assert set(tries) == {(key, body)}, f"{name}: the tries of {path} differ"
        assert len(tries) == 1 or (key and "cluster" not in path), f"{name}: {path} could take effect twice"
        first_keys += [key] if key else []
    assert len(set(first_keys)) == len(first_keys), f"{name}: two writes share a key"


def wait_until_ready(ports: list[int]) -> None:
    deadline = time.monotonic() + TIMEOUT_S
    while any(Proxy("node", port).send("GET", "/readyz").status != 200 for port in ports):
        assert time.monotonic() < deadline, "the nodes are not ready"
        time.sleep(0.1)


def with_real_nodes() -> None:
    with both("all nodes up") as proxies:
        check(paths_for_operators_are_closed, proxies)
        check(uploads_may_be_large, proxies)
        check(a_client_that_provokes_503_harms_nobody, proxies)
        check(pages_sign_in_beside_foreign_cookies, proxies)
        check(events_arrive_at_once_behind_a_password_gate, proxies)
        check(etags_of_compressed_responses_match, proxies)
    with both("one node frozen") as proxies:
        cluster("pause", "2")
        check(requests_pass_a_frozen_node, proxies)
        cluster("resume", "2")
    wait_until_ready(NODES)
    with both("one node killed") as proxies:
        cluster("kill", "1")
        # The writes come first and together, so that one meets the dead node before a health check does.
        for work in [writes_without_a_key_succeed, sign_ins_succeed, reads_succeed, events_arrive_at_once_behind_a_password_gate]:
            check(work, proxies)
        check(no_write_is_doubled, proxies)
    with both("all nodes killed") as proxies:
        cluster("kill", "2")
        cluster("kill", "3")
        check(a_feed_fails_without_nodes, proxies)
    # nginx's port for plain HTTP logs too.
    with running("nginx", FOLDER / "nginx-plain", PORTS["nginx"], NODES):
        Proxy("nginx", PORTS["nginx"] + 1).expect(308, "GET", FEED)


def no_log_has_the_token(name: str) -> None:
    text = "".join(logs(folder) for folder in FOLDER.glob(f"{name}-*"))
    assert "/calendar.ics" in text, f"{name} logged no request for the feed"
    assert FEED_TOKEN not in text, f"{name} logged the token of a feed"


with ThreadPoolExecutor() as background:
    slow = [background.submit(slow_requests_succeed, name) for name in PORTS]
    with_real_nodes()
    for result in slow:
        result.result()
print("ok: slow requests succeed")
together(no_log_has_the_token, PORTS)
print("ok: no log has the token")
