"""Mail and backup are set once in a running cluster, and return after all its machines are destroyed."""

import datetime
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import urllib.parse
from typing import Any

from client import BASES, call, sign_in
from postfix_server import PORT, Postfix, until

MESTO = os.environ["MESTO_BIN"]
ARCHIVE = "s3://backups/mesto"
# Only `restore` and `verify` get these. The nodes have no variable and no edited file.
S3 = {name: os.environ[name] for name in ("AWS_ENDPOINT_URL", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")}
ANNA = {"email": "anna@example.com", "password": "a password of a person"}
DAY = datetime.date.today() + datetime.timedelta(days=3)


class Machine:
    """A folder, two ports and a node."""

    def __init__(self, folder: pathlib.Path, base: str) -> None:
        self.folder = folder
        port = urllib.parse.urlsplit(base).port or 0
        self.place = ["--dir", str(folder), "--http", f"127.0.0.1:{port}", "--peer", f"127.0.0.1:{port + 10}"]
        self.environment = {"MESTO_CONFIG": str(folder / "cluster.toml")}
        self.node: subprocess.Popen[bytes] | None = None

    def run(self, *words: str, typed: str = "", variables: dict[str, str] | None = None, check: bool = True) -> str:
        environment = self.environment | (variables or {})
        ended = subprocess.run([MESTO, *words], env=environment, input=typed, capture_output=True, text=True, check=False)
        assert not check or ended.returncode == 0, f"mesto {words[0]}: {ended.stdout}{ended.stderr}"
        return ended.stdout

    def serve(self) -> None:
        with (self.folder / "log").open("ab") as log:
            self.node = subprocess.Popen([MESTO, "serve"], env=self.environment, stdout=log, stderr=log)

    def diagnosis(self) -> Any:
        return json.loads(self.run("doctor", "--json", check=False))

    def destroy(self) -> None:
        if self.node:
            self.node.kill()
            self.node.wait()
        shutil.rmtree(self.folder, ignore_errors=True)


def grow(first: Machine, others: list[Machine]) -> None:
    first.serve()
    for machine in others:
        machine.run("join", first.run("cluster", "token").strip(), *machine.place)
        machine.serve()
    until("three nodes vote", lambda: first.diagnosis()["failures_tolerated"] == 1)


def book(postfix: Postfix, desk: str, hour: int) -> str:
    booking: str = call("/bookings", sign_in(*ANNA.values()), {"desk": desk, "starts_at": f"{DAY}T{hour}:00:00Z"})["id"]
    until("the booking's email arrives", lambda: any(booking in str(it.get_body(("plain",)).get_content()) for it in postfix.delivered()))
    return booking


def await_doctor(machine: Machine) -> None:
    until("the doctor finds nothing", lambda: [it["kind"] for it in machine.diagnosis()["findings"] if it["kind"] != "stalling"] == [])


def last_archived(machine: Machine, folder: str, key: pathlib.Path) -> int:
    report = machine.run("verify", folder, "--identity", str(key), "--latest", variables=S3, check=False)
    chain = re.search(r"indexes \d+ to (\d+)", report)
    return int(chain[1]) if chain and "sound" in report else 0


def await_archive(machine: Machine, key: pathlib.Path) -> None:
    status = json.loads(machine.run("cluster", "status", "--json"))
    applied = max(node["applied"] for node in status["nodes"])
    until("everything is in the archive", lambda: last_archived(machine, f"{ARCHIVE}/{status['cluster']}", key) >= applied)


def check(folder: pathlib.Path, postfix: Postfix, machines: list[Machine]) -> None:
    first, *others = machines
    first.run("init", *first.place)
    grow(first, others)
    operator = (first.folder / "operator.token").read_text().strip()
    hours = {key: [["00:00", "24:00"]] for key in ("mon", "tue", "wed", "thu", "fri", "sat", "sun")}
    hall = {"name": "Attic", "plan": {"width": 100, "height": 100}, "desks": [{"label": "A", "x": 10, "y": 10}]}
    space = {"slug": "attic", "name": "Attic", "time_zone": "UTC", "slot_minutes": 60, "opening_hours": hours, "halls": [hall]}
    desk = call("/admin/spaces/attic", operator, space, "PUT")["halls"][0]["desks"][0]["id"]
    call("/users", body=ANNA)

    key = folder / "backup-key.txt"
    subprocess.run(["age-keygen", "-o", key], check=True, capture_output=True)
    recipient = subprocess.check_output(["age-keygen", "-y", key], text=True).strip()
    mail = f"transport=smtp smtp_host=127.0.0.1 smtp_port={PORT} smtp_tls=none from=desks@mesto.example public_url=https://desks.mesto.example"
    others[0].run("config", "set", *[f"mail.{value}" for value in mail.split()])
    backup = f"to={ARCHIVE} recipient={recipient} s3_endpoint={S3['AWS_ENDPOINT_URL']} s3_access_key_id=- s3_secret_access_key=-"
    secrets = f"{S3['AWS_ACCESS_KEY_ID']}\n{S3['AWS_SECRET_ACCESS_KEY']}\n"
    others[1].run("config", "set", *[f"backup.{value}" for value in backup.split()], typed=secrets)
    before = book(postfix, desk, 10)
    await_archive(first, key)
    await_doctor(first)
    print("two commands have turned on mail and an encrypted backup")

    data_key = (first.folder / "data.key").read_bytes()
    for machine in machines:
        machine.destroy()
    first.run("init", *first.place)
    (first.folder / "data.key").write_bytes(data_key)
    print(first.run("restore", ARCHIVE, "--identity", str(key), variables=S3))
    grow(first, others)
    assert call(f"/bookings/{before}", sign_in(*ANNA.values()))["status"] == "active"
    first.run("cluster", "transfer-leader", "--to", "3")
    book(postfix, desk, 11)
    await_archive(first, key)
    await_doctor(first)
    print("with the archive's address, its credentials, the age identity and data.key, bookings, mail and backup are back")


def main() -> None:
    with tempfile.TemporaryDirectory() as temporary, tempfile.TemporaryDirectory() as of_postfix:
        folder, postfix = pathlib.Path(temporary), Postfix(pathlib.Path(of_postfix))
        machines = [Machine(folder / f"machine-{number}", base) for number, base in enumerate(BASES, 1)]
        try:
            postfix.start()
            check(folder, postfix, machines)
        except AssertionError:
            for log in folder.glob("*/log"):
                print(log, *[line for line in log.read_text().splitlines() if " INFO " not in line][-20:], sep="\n")
            raise
        finally:
            for machine in machines:
                machine.destroy()
            postfix.stop()


main()
