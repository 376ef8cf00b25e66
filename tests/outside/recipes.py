"""Runs the programs of docs/api/recipes.md as they are printed, against a cluster with the example space.

scripts/steps/client-from-document runs this in the folder of the generated package. Its arguments are the checkout and the first node's
address. MESTO_RECIPES_SEED chooses another month.
"""

import datetime
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import time
import uuid

import httpx

ROOT = pathlib.Path(sys.argv[1])
FIRST_PORT = httpx.URL(sys.argv[2]).port
SEED = int(os.environ.get("MESTO_RECIPES_SEED", "1"))
TODAY = datetime.datetime.now(datetime.UTC).date()
NIGHTS = 30
NIGHTS_WITHOUT_LEADER = (9, 21)
PATIENCE_S = 30

# What the page says that a copy leaves out.
DERIVED = {
    "users": set(),
    "bookings": {"status", "amount", "paid_by", "user_email", "user_name", "desk_label"},
    "sales": {"amount", "unit_amount", "has_price"},
}


def url(node: int) -> str:
    return f"http://127.0.0.1:{FIRST_PORT + node - 1}"


def cluster(*words: str) -> None:
    subprocess.run([ROOT / "scripts/cluster", *words], check=True, capture_output=True)


class Staff:
    """An administrator's program, which asks another node after a failure."""

    def __init__(self) -> None:
        self.token = None
        self.node = 1
        account = {"email": "admin@example.com", "password": "admin-example-password"}
        self.token = self.must("POST", "/sessions", account)["access_token"]

    def call(self, method: str, path: str, body: dict | None = None) -> httpx.Response:
        headers = {} if method == "GET" else {"Idempotency-Key": str(uuid.uuid4())}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"

        deadline = time.monotonic() + PATIENCE_S
        while time.monotonic() < deadline:
            try:
                response = httpx.request(method, f"{url(self.node)}/api/v1{path}", json=body, headers=headers)
                if response.status_code < 500:
                    return response
            except httpx.TransportError:
                pass
            self.node = self.node % 3 + 1
            time.sleep(0.1)
        raise TimeoutError(f"{method} {path}")

    def must(self, method: str, path: str, body: dict | None = None) -> dict:
        response = self.call(method, path, body)
        assert response.is_success, f"{method} {path}: {response.text}"
        return response.json() if response.content else {}

    def list(self, name: str) -> dict[str, dict]:
        records, cursor = {}, ""
        while cursor is not None:
            page = self.must("GET", f"/admin/{name}?limit=100&cursor={cursor}")
            records |= {record["id"]: record for record in page["items"]}
            cursor = page["next_cursor"]
        return records

    def new_token(self, scope: str) -> str:
        return self.must("POST", "/me/tokens", {"name": scope, "scopes": [scope]})["token"]


def write_recipes() -> None:
    page = (ROOT / "docs/api/recipes.md").read_text()
    programs = re.findall(r"```python\n(# (\w+\.py) .*?)```", page, re.DOTALL)
    assert [name for _, name in programs] == ["crm.py", "nightly.py", "accounting.py"], "each recipe needs its test"
    for program, name in programs:
        pathlib.Path(name).write_text(program)


def run(staff: Staff, token: str, *words: str) -> str:
    environment = os.environ | {"MESTO_URL": url(staff.node), "MESTO_TOKEN": token}
    return subprocess.run([sys.executable, *words], env=environment, check=True, stdout=subprocess.PIPE, text=True).stdout


def crm_and_accounting(staff: Staff) -> None:
    staff.must("POST", "/admin/plans", {"name": "Recipe", "code": "RECIPE"})
    staff.must("PUT", "/admin/prices/RECIPE", {"amount": "120"})
    staff.must("PUT", "/admin/prices/LUNCH", {"amount": "8.50"})
    staff.must("PATCH", "/admin/invoicing", {"currency": "EUR", "prorate": False})
    token = staff.new_token("admin")

    add = ["crm.py", "add", "C-17", "bea@example.com", "Bea Berg", "Recipe"]
    added = run(staff, token, *add)
    assert run(staff, token, *add) == added, "a repeat makes no second account"

    last_day = TODAY + datetime.timedelta(days=70)
    assert run(staff, token, "crm.py", "end", "C-17", str(last_day)) == f"{added.split()[0]} {last_day}\n"

    sale = staff.must("POST", "/admin/sales", {"code": "LUNCH", "quantity": 2, "user": "bea@example.com"})
    printed = run(staff, staff.new_token("admin_read"), "accounting.py", sale["date"][:7])
    assert "Bea Berg 137.00 EUR draft" in printed, printed


class Month:
    """Random changes of members, bookings and sales. Some are refused, as in life."""

    def __init__(self, staff: Staff) -> None:
        self.staff = staff
        self.random = random.Random(SEED)
        self.ids = {"usr": [], "bkg": [], "sal": []}
        self.done = set()
        self.kinds = [self.join, self.rename, self.book, self.move, self.cancel, self.sell, self.take_back, self.erase]

    def change(self) -> None:
        [kind] = self.random.choices(self.kinds, weights=[3, 1, 6, 2, 2, 4, 1, 1])
        response = self.staff.call(*kind())
        if response.is_success:
            self.done.add(kind)
        if response.status_code == 201:
            new = response.json()["id"]
            self.ids[new[:3]].append(new)

    def any(self, prefix: str) -> str:
        return self.random.choice(self.ids[prefix] or [f"{prefix}_0000000000000"])

    def place(self) -> dict:
        date = TODAY + datetime.timedelta(days=self.random.randint(1, NIGHTS))
        day = self.staff.must("GET", f"/spaces/nevsky/availability?date={date}")
        if not day["desks"]:
            return self.place()
        desk = self.random.choice(day["desks"])
        return {"desk": desk["desk"], "starts_at": day["slots"][self.random.choice(desk["free"])]["starts_at"]}

    def join(self) -> tuple:
        name = f"person-{self.random.getrandbits(32)}"
        return "POST", "/admin/users", {"email": f"{name}@example.com", "display_name": name, "plan": "Recipe"}

    def rename(self) -> tuple:
        return "PATCH", f"/admin/users/{self.any('usr')}", {"display_name": f"Name {self.random.getrandbits(32)}"}

    def book(self) -> tuple:
        return "POST", "/bookings", self.place() | {"user": self.any("usr"), "title": "Private"}

    def move(self) -> tuple:
        return "PATCH", f"/bookings/{self.any('bkg')}", self.place()

    def cancel(self) -> tuple:
        return "POST", f"/bookings/{self.any('bkg')}/cancel", None

    def sell(self) -> tuple:
        once = {"booking": self.any("bkg")}
        monthly = {"user": self.any("usr"), "from": str(TODAY + datetime.timedelta(days=1))}
        return "POST", "/admin/sales", {"code": "LUNCH"} | self.random.choice([once, monthly])

    def take_back(self) -> tuple:
        return "DELETE", f"/admin/sales/{self.any('sal')}", None

    def erase(self) -> tuple:
        return "DELETE", f"/admin/users/{self.any('usr')}", None


def nightly_copy(staff: Staff) -> None:
    token = staff.new_token("admin_read")
    month = Month(staff)

    for night in range(NIGHTS):
        killed = None
        if night in NIGHTS_WITHOUT_LEADER:
            killed = str(staff.must("GET", "/cluster")["leader"])
            cluster("kill", killed)
        for _ in range(12):
            month.change()
        run(staff, token, "nightly.py", "copy.json")
        if killed:
            cluster("start", killed)

    assert month.done == set(month.kinds), f"seed {SEED} never did some kind of change"
    assert_is_equal(staff)

    # A cursor of another cluster is what a client holds after a restore.
    pathlib.Path("copy.json").write_text(json.dumps({"cursor": "1.0.1.1", "users": {"gone": {}}, "bookings": {}, "sales": {}}))
    run(staff, token, "nightly.py", "copy.json")
    assert_is_equal(staff)


def assert_is_equal(staff: Staff) -> None:
    copy = json.loads(pathlib.Path("copy.json").read_text())
    for name, derived in DERIVED.items():
        listed = staff.list(name)
        assert copy[name].keys() == listed.keys(), f"seed {SEED}: the copy has other {name}"
        for key, record in listed.items():
            wanted = {field: value for field, value in record.items() if field not in derived}
            assert copy[name][key] == wanted, f"seed {SEED}: {copy[name][key]} is not {wanted}"
        print(f"the copy has the same {len(listed)} {name}")


def main() -> None:
    write_recipes()
    staff = Staff()
    crm_and_accounting(staff)
    nightly_copy(staff)


if __name__ == "__main__":
    main()
