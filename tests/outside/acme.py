"""ACME in a cluster of three, against Pebble. scripts/steps/acme runs this."""

import json
import os
import re
import signal
import socket
import ssl
import subprocess
import sys
import time
from base64 import urlsafe_b64encode
from collections.abc import Callable
from contextlib import suppress
from datetime import datetime
from http.client import HTTPConnection, HTTPSConnection
from pathlib import Path
from typing import TypeVar

from acme_front import Front

T = TypeVar("T")

MESTO, FOLDER, BASE = sys.argv[1], Path(sys.argv[2]), int(sys.argv[3])
HTTPS, DIRECTORY, MANAGEMENT, DNS, DNS_MANAGEMENT, UNUSED, FRONT = range(BASE + 1, BASE + 8)
NODES = [1, 2, 3]
SHORT_LIFETIME_S, LONG_LIFETIME_S = 15, 90 * 86_400
ENVIRONMENT = {
    name: value
    for name, value in os.environ.items()
    if not name.startswith(("MESTO_", "PEBBLE_")) and not name.lower().endswith("_proxy")
} | {"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_AUTHZREUSE": "0", "PEBBLE_WFE_NONCEREJECT": "0"}

running: dict[str, "subprocess.Popen[bytes]"] = {}


def address(node: int) -> str:
    """All nodes have the same port, because an authority validates at one port only."""
    return f"127.0.0.{node}"


def domain(node: int) -> str:
    return f"site-{node}.mesto.test"


def start(name: str, *words: str) -> None:
    with (FOLDER / f"{name}.log").open("ab") as file:
        running[name] = subprocess.Popen(words, cwd=FOLDER, env=ENVIRONMENT, stdout=file, stderr=file)


def start_node(node: int) -> None:
    start(f"node-{node}", MESTO, "serve", "--node", str(node))


def stop(name: str, how: signal.Signals) -> None:
    running[name].send_signal(how)
    running[name].wait(60)
    del running[name]


def log(name: str) -> str:
    return (FOLDER / f"{name}.log").read_text()


def node_logs() -> str:
    return "".join(log(f"node-{node}") for node in NODES)


def mesto(*words: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run([MESTO, *words], cwd=FOLDER, env=ENVIRONMENT, capture_output=True, text=True, timeout=90, check=False)


def done(*words: str) -> str:
    result = mesto(*words)
    assert result.returncode == 0, f"{words}: {result.stdout}{result.stderr}"
    return result.stdout


def until(what: str, look: Callable[[], T | None], seconds: int = 60) -> T:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with suppress(OSError):
            if found := look():
                print(f"ok: {what}", flush=True)
                return found
        time.sleep(0.1)
    raise AssertionError(f"waited in vain: {what}")


def point(name: str, node: int) -> bool:
    for path, body in [("/clear-a", {"host": name}), ("/add-a", {"host": name, "addresses": [address(node)]})]:
        connection = HTTPConnection("127.0.0.1", DNS_MANAGEMENT, timeout=10)
        connection.request("POST", path, json.dumps(body))
        assert connection.getresponse().status == 200
    return True


def pebble_root() -> str:
    context = ssl.create_default_context(cafile=FOLDER / "pebble.pem")
    connection = HTTPSConnection("127.0.0.1", MANAGEMENT, timeout=10, context=context)
    connection.request("GET", "/roots/0")
    return connection.getresponse().read().decode()


def certificate(node: int, context: ssl.SSLContext) -> bytes | None:
    with socket.create_connection((address(node), HTTPS), 10) as plain, context.wrap_socket(plain, server_hostname=domain(1)) as tls:
        return tls.getpeercert(binary_form=True)


def shared_certificate(nodes: list[int], other_than: bytes | None = None) -> bytes | None:
    """The certificate that all these nodes serve, verified as a browser would."""
    context = ssl.create_default_context(cafile=FOLDER / "root.pem")
    served = {certificate(node, context) for node in nodes}
    return served.pop() if len(served) == 1 and other_than not in served else None


def leader() -> int:
    return int(until("a node leads", lambda: json.loads(done("cluster", "status", "--json"))["leader"]))


def prepare(lifetime_s: int, directory_port: int) -> None:
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -keyout pebble.key -out pebble.pem"
    names = ["-subj", "/CN=directory", "-addext", "subjectAltName=IP:127.0.0.1"]
    subprocess.run([*request.split(), *names], cwd=FOLDER, check=True, capture_output=True)
    pebble = {
        "listenAddress": f"127.0.0.1:{DIRECTORY}",
        "managementListenAddress": f"127.0.0.1:{MANAGEMENT}",
        "certificate": "pebble.pem",
        "privateKey": "pebble.key",
        "httpPort": UNUSED,
        "tlsPort": HTTPS,
        "certificateValidityPeriod": lifetime_s,
    }
    (FOLDER / "pebble.json").write_text(json.dumps({"pebble": pebble}))
    nodes = "".join(
        f'[[nodes]]\nid = {node}\nhttp = "{address(node)}:{HTTPS}"\npeer = "127.0.0.1:{BASE + 10 + node}"\ndata = "node-{node}"\n'
        for node in NODES
    )
    (FOLDER / "cluster.toml").write_text(
        f"{nodes}[storage]\nlow_disk_mb = 0\n"
        f"[tls]\nacme_domains = {json.dumps([domain(node) for node in NODES])}\nacme_email = 'operator@example.com'\n"
        f"acme_directory = 'https://127.0.0.1:{directory_port}/dir'\nacme_ca_file = 'pebble.pem'\n"
    )
    off = [f"-{flag}=" for flag in ["http01", "https01", "tlsalpn01", "defaultIPv4", "defaultIPv6"]]
    start("dns", "pebble-challtestsrv", f"-dns01=127.0.0.1:{DNS}", f"-management=127.0.0.1:{DNS_MANAGEMENT}", *off)
    start("pebble", "pebble", "-config", "pebble.json", "-dnsserver", f"127.0.0.1:{DNS}")
    until("the name server runs", lambda: point(domain(1), 1))
    (FOLDER / "root.pem").write_text(until("Pebble runs", pebble_root))


def start_cluster() -> None:
    done("cluster", "secrets")
    for node in NODES:
        start_node(node)
    done("cluster", "init", "--timeout-s", "60")
    done("cluster", "wait", "--timeout-s", "60")


def check_orders() -> None:
    prepare(SHORT_LIFETIME_S, DIRECTORY)
    # Each name leads to another node, so followers must answer challenges too. The third name does not resolve yet.
    point(domain(2), 2)
    start_cluster()
    cause = f"could not validate {domain(3)}"
    until("without a certificate, the status names the cause", lambda: cause in done("cluster", "status"))
    assert mesto("cluster", "status", "--check").returncode == 1
    token = FOLDER / "data/operator.token"
    right = token.read_text()
    token.write_text("another-operator-token-0123456789-0123456789")
    refused = mesto("cluster", "snapshot", "--timeout-s", "1")
    assert "not trusted" in refused.stderr, f"a node that does not know the token was trusted: {refused.stderr}"
    token.write_text(right)

    # The wait after the second attempt is 30 seconds.
    running["node-1"].send_signal(signal.SIGHUP)
    until("a second attempt begins", lambda: "attempt=2" in node_logs())
    done("cluster", "transfer-leader")
    point(domain(3), 3)

    def after_sighup() -> bytes | None:
        running["node-1"].send_signal(signal.SIGHUP)
        return shared_certificate(NODES)

    first = until("SIGHUP ends the backoff, and all nodes serve one certificate", after_sighup, 25)
    assert "attempt=3" in node_logs(), "a new leader forgot the backoff"
    url = ["--server", f"https://127.0.0.1:{HTTPS}", "--tls-name", domain(1), "--ca-file", "root.pem"]
    until("the cluster is healthy by its public certificate", lambda: mesto("cluster", "status", "--check", *url).returncode == 0)
    # Commands know the nodes by a key that derives from the token, and the certificate's key is wrapped by the data key.
    for verb in ["operator-token", "data-key"]:
        done("cluster", "rotate", verb)

    dead = leader()
    left = [node for node in NODES if node != dead]
    point(domain(dead), left[0])
    stop(f"node-{dead}", signal.SIGKILL)
    last = until("the others serve on", lambda: shared_certificate(left))
    until("a new leader renews", lambda: shared_certificate(left, other_than=last))
    assert "now 1 accounts" in log("pebble") and "now 2 accounts" not in log("pebble"), "the account is not shared"

    stop("pebble", signal.SIGKILL)
    for node in left:
        stop(f"node-{node}", signal.SIGTERM)
    start_node(left[0])
    # Unverified, because the certificate may have expired by now.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    restarted = until("a node restarts alone", lambda: certificate(left[0], context))
    assert b"Pebble Intermediate" in restarted and restarted != first, "its first handshake lacks the renewed certificate"
    for forbidden in ["PRIVATE KEY", "key_pkcs8", "panicked", "cluster upgrade"]:
        assert forbidden not in node_logs(), forbidden


def renewal_id(der: bytes) -> str:
    """The identifier of RFC 9773, section 4.1, from the fields that OpenSSL prints."""
    words = ["openssl", "x509", "-inform", "der", "-noout", "-serial", "-ext", "authorityKeyIdentifier"]
    lines = subprocess.run(words, input=der, capture_output=True, check=True).stdout.decode().split()
    serial = int(lines[0].removeprefix("serial="), 16)
    parts = [bytes.fromhex(lines[-1].removeprefix("keyid:").replace(":", "")), serial.to_bytes(serial.bit_length() // 8 + 1, "big")]
    return ".".join(urlsafe_b64encode(part).decode().rstrip("=") for part in parts)


def check_waits_and_revocation() -> None:
    prepare(LONG_LIFETIME_S, FRONT)
    front = Front(FRONT, DIRECTORY, FOLDER / "pebble.pem", FOLDER / "pebble.key")
    front.retry_after = "86400"
    for node in NODES:
        point(domain(node), node)
    start_cluster()
    until("the status names the rate limit", lambda: "too many certificates" in done("cluster", "status"))
    done("cluster", "transfer-leader")
    # Without Retry-After, the second order would come after 5 seconds.
    time.sleep(10)
    assert len(front.orders) == 1, "Retry-After was not obeyed"
    next_attempt = re.search(r"the next attempt is at ([\dT:-]+)Z", done("cluster", "status"))
    assert next_attempt and datetime.fromisoformat(f"{next_attempt[1]}+00:00").timestamp() > time.time() + 86_000

    def reload_leader() -> None:
        running[f"node-{leader()}"].send_signal(signal.SIGHUP)

    front.retry_after = None
    reload_leader()
    first = until("SIGHUP ends the wait", lambda: shared_certificate(NODES))
    until("the leader asks when to renew", lambda: renewal_id(first) in front.asked)
    until("the cluster is healthy", lambda: mesto("cluster", "status", "--check").returncode == 0)

    front.is_revoked = lambda certificate: certificate == renewal_id(first)
    reload_leader()
    second = until("a revoked certificate is renewed", lambda: shared_certificate(NODES, other_than=first))
    assert front.orders == [None, None, renewal_id(first)], front.orders
    until("the leader asks about the new one", lambda: renewal_id(second) in front.asked)
    assert len(front.asked) <= 2 + len(NODES), f"the leader asks too often: {front.asked}"

    # An authority that wants every certificate renewed gets orders after 0, 5 and 35 seconds.
    front.is_revoked = lambda _: True
    reload_leader()
    until("two more orders follow", lambda: len(front.orders) >= 5)
    time.sleep(12)
    assert len(front.orders) == 5, "the leader renews in a loop"


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    try:
        {"orders": check_orders, "waits": check_waits_and_revocation}[sys.argv[4]]()
    except BaseException:
        for file in sorted(FOLDER.glob("*.log")):
            lines = [line for line in file.read_text().splitlines() if "status=200" not in line]
            print(f"--- {file.name}", *lines[-25:], sep="\n")
        raise
    finally:
        for name in list(running):
            stop(name, signal.SIGKILL)


main()
