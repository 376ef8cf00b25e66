"""Runs the image as docs/operating/containers.md does: alone, and with compose.yaml. scripts/steps/container prepares podman for it."""

from bookings import Client, attempt, eventually, fetch, first_link, run, voters

COMPOSE = ["docker-compose", "--file", "packaging/docker/compose.yaml"]


def log(container):
    return attempt("podman", "logs", container)[1]


def mesto(container, *arguments):
    return attempt("podman", "exec", container, "mesto", *arguments)


def single_node():
    start = ["podman", "run", "--detach", "--name", "mesto", "--publish", "127.0.0.1:8101:8101", "--volume", "mesto:/var/lib/mesto"]
    run(*start, "mesto")
    site, invite = eventually("one command gives a node and a link", lambda: first_link(log("mesto"))).groups()
    client = Client(lambda: [site], invite)
    client.book()
    run("podman", "stop", "mesto")
    assert run("podman", "wait", "mesto") == "0\n", "the node did not stop by itself"
    run("podman", "rm", "mesto")

    run(*start, "--read-only", "--cap-drop", "all", "mesto")
    eventually("a new container serves from the volume", lambda: fetch(f"{site}/readyz")[0] == 200)
    client.book()
    client.check()
    assert not first_link(log("mesto")), "a second link was printed"
    assert "panicked" not in log("mesto")
    run("podman", "rm", "--force", "mesto")

    has_started, said = attempt("podman", "run", "--rm", "--env", "MESTO_NODE=2", "mesto")
    assert not has_started and "cluster.toml" in said, said
    print("ok: a numbered node without its file founds no cluster")


def three_nodes():
    first, second, third = (f"mesto-node-{number}-1" for number in (1, 2, 3))

    def members():
        return voters(mesto(first, "cluster", "status", "--json", "--check"))

    run(*COMPOSE, "up", "--detach")
    site, invite = eventually("compose prints a link", lambda: first_link(log(first))).groups()
    assert site == "http://node-1.localhost:8101", site
    eventually("three nodes vote", lambda: members() == [1, 2, 3])
    run("podman", "healthcheck", "run", third)
    client = Client(lambda: [f"http://127.0.0.1:810{number}" for number in (1, 2, 3)], invite)

    # Only a cluster with a data key stores a password.
    run("podman", "exec", "--interactive", first, "mesto", "config", "set", "mail.smtp_password=-", stdin="a password")
    run("podman", "exec", first, "mesto", "config", "set", "mail.public_url=https://desks.example.com")
    eventually("the file leaves the public address to the cluster", lambda: "https://desks.example.com" in mesto(second, "config", "show")[1])

    with client.load():
        run(*COMPOSE, "rm", "--stop", "--force", "node-2")
        run("podman", "volume", "rm", "mesto_node-2")
        run(*COMPOSE, "up", "--detach", "--no-recreate", "node-2")
        eventually("a node without its volume is replaced", lambda: members() == [1, 3, 4])
        run("podman", "healthcheck", "run", second)
        run("podman", "exec", first, "mesto", "cluster", "rotate", "data-key")
    assert not any("panicked" in log(container) for container in (first, second, third))

    run(*COMPOSE, "down")
    run(*COMPOSE, "up", "--detach")
    eventually("the cluster is back after `down` and `up`", lambda: members() == [1, 3, 4])
    client.check()


try:
    single_node()
    three_nodes()
except AssertionError:
    for name in run("podman", "ps", "--all", "--format", "{{.Names}}").split():
        print(f"--- {name}", *[line for line in log(name).splitlines() if "http::shell" not in line][-20:], sep="\n")
    raise
