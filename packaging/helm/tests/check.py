"""Follows the steps of docs/operating/containers.md for Kubernetes. scripts/steps/helm starts the control plane for it."""

import base64
import json
import time

import kubelet
from bookings import Client, attempt, eventually, fetch, first_link, run, voters
from kubelet import CORE, NAMESPACE, api

CHART = "packaging/helm/mesto"
INSTALL = ["install", "mesto", CHART, "--set", "image.repository=mesto"]
UPGRADE = ["upgrade", "mesto", CHART, "--reuse-values"]
# Several times as long as an empty node takes to join or to found a cluster.
WAITING_S = 20


def helm(*arguments):
    has_passed, said = attempt("helm", *arguments)
    assert has_passed and "warning" not in said.lower() and "PodSecurity" not in said, said


def upgrade(setting):
    helm(*UPGRADE, "--set", setting)


def mesto(pod, *arguments):
    return attempt("podman", "exec", f"mesto-{pod}", "mesto", *arguments)


def must(answer):
    assert answer[0], answer[1]
    return answer[1]


def log(pod):
    return attempt("podman", "logs", f"mesto-{pod}")[1]


def pods():
    return {pod["metadata"]["name"]: pod for pod in api(f"{CORE}/pods")["items"]}


def uids():
    return {pod["metadata"]["uid"] for pod in pods().values()}


def secrets():
    return api(f"{CORE}/secrets/mesto")["data"]


def in_service():
    slices = api(f"/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices?labelSelector=kubernetes.io/service-name=mesto")
    ready = [(it, end) for it in slices["items"] for end in it["endpoints"] or [] if end["conditions"]["ready"]]
    return [f"http://{end['addresses'][0]}:{it['ports'][0]['port']}" for it, end in ready]


def settles(what, count):
    """Waits until `count` pods of the newest revision serve, and are the only members. Returns their ids."""

    def ids():
        record = api(f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/mesto")
        status = record["status"]
        is_rolled_out = status.get("observedGeneration") == record["metadata"]["generation"] and status.get("updatedReplicas") == count
        if not (is_rolled_out and status["replicas"] == len(in_service()) == count):
            return None
        found = voters(mesto(1, "cluster", "status", "--json", "--check"))
        return len(found) == count and found

    return eventually(what, ids, 240)


def lose_volumes(*numbers):
    run("kubectl", "delete", "--wait=false", "pvc", *[f"data-mesto-{number}" for number in numbers])
    run("kubectl", "delete", "pod", *[f"mesto-{number}" for number in numbers])


def restart_all():
    run("kubectl", "delete", "pod", "--selector", "app.kubernetes.io/instance=mesto")


def install():
    labels = {f"pod-security.kubernetes.io/{mode}": "restricted" for mode in ("enforce", "warn")}
    api("/api/v1/namespaces", "POST", {"metadata": {"name": NAMESPACE, "labels": labels}})
    kubelet.start(machines=5)
    others = "oneNodePerMachine=false,existingSecret=own,storage.className=fast,nodeSelector.disk=ssd,tolerations[0].operator=Exists"
    others += ",env[0].name=A,env[0].value=b,podAnnotations.a=b,service.annotations.a=b,imagePullSecrets[0].name=pull"
    rendered = run("helm", "template", "other", CHART, "--set", f"image.repository=mesto,{others}")
    assert "kind: Secret" not in rendered
    run("kubectl", "apply", "--dry-run=server", "--warnings-as-errors", "--filename", "-", stdin=rendered)
    helm(*INSTALL)
    assert settles("the chart is installed under Pod Security `restricted`, and forms a cluster", 3) == [1, 2, 3]
    client = Client(in_service, eventually("the first pod prints a link", lambda: first_link(log(1)))[2])
    # Only a cluster with a data key stores a password.
    run("podman", "exec", "--interactive", "mesto-1", "mesto", "config", "set", "mail.smtp_password=-", stdin="a password")
    return client


def rolling_update():
    before, old = secrets(), uids()
    upgrade('config=[log]\nformat = "json"')
    assert settles("a new configuration is rolled out", 3) == [1, 2, 3]
    assert not old & uids() and log(1).startswith("{") and secrets() == before


def eviction():
    def evict(name):
        api(f"{CORE}/pods/{name}/eviction", "POST", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}})

    budget = f"/apis/policy/v1/namespaces/{NAMESPACE}/poddisruptionbudgets/mesto"
    eventually("the budget allows one disruption", lambda: api(budget)["status"]["disruptionsAllowed"] == 1)
    old = pods()["mesto-2"]["metadata"]["uid"]
    evict("mesto-2")
    try:
        evict("mesto-3")
    except AssertionError as refusal:
        assert "disruption budget" in str(refusal), refusal
    else:
        raise AssertionError("two pods were evicted at once")
    eventually("a second eviction is refused", lambda: old not in uids())
    settles("the evicted pod is back", 3)


def lost_volume():
    lose_volumes(1)
    assert settles("the first pod loses its volume, and is replaced", 3) == [2, 3, 4]
    assert not first_link(log(1))


def values():
    for setting, cause in (("replicaCount=5", "replicaCount"), ("storage.storageClass=fast", "storageClass"), ("config=[tls]", "Ingress")):
        has_passed, said = attempt("helm", "template", *INSTALL[1:], "--set", setting)
        assert not has_passed and cause in said, said
    settings = ["ipv6=true", "podLabels.team=desks", "priorityClassName=high", "podSecurityContext.runAsUser=null"]
    settings += ["extraVolumes[0].name=archive,extraVolumes[0].persistentVolumeClaim.claimName=shared"]
    settings += ["extraVolumeMounts[0].name=archive,extraVolumeMounts[0].mountPath=/archive"]
    rendered = run("helm", "template", "other", *INSTALL[2:], "--no-hooks", "--set", ",".join(settings))
    assert all(it in rendered for it in ("[::]:8201", "team: desks", "high", "claimName: shared", "/archive")) and "runAsUser" not in rendered
    run("kubectl", "apply", "--dry-run=server", "--filename", "-", stdin=rendered)
    print("ok: optional values are accepted, and unknown ones refused")


def scaling():
    old = uids()
    upgrade("replicas=5")
    settles("three nodes become five", 5)
    assert len({pod["spec"]["nodeName"] for pod in pods().values()}) == 5, "pods share a machine"
    has_passed, said = attempt("helm", *UPGRADE, "--set", "replicas=2")
    assert not has_passed and "no majority" in said, said
    for last in (5, 4):
        upgrade(f"replicas={last - 1}")
        run("kubectl", "wait", "--for=delete", f"pod/mesto-{last}", "--timeout=90s")
        eventually("the doctor advises to remove the voter that is gone", lambda: "shut down for good" in mesto(1, "doctor")[1])
        must(mesto(1, "cluster", "remove-node", "--peer", f"mesto-{last}.mesto-nodes.{NAMESPACE}.svc.cluster.local:8201"))
        run("kubectl", "delete", "pvc", f"data-mesto-{last}")
    assert settles("five nodes become three", 3) == [2, 3, 4]
    assert uids() == old, "scaling has restarted a pod"


def new_data_key():
    assert not mesto(1, "cluster", "rotate", "data-key", "--timeout-s", "3")[0], "a key was rotated that no file holds"
    revision = json.loads(run("helm", "history", "mesto", "--max", "1", "--output", "json"))[0]["revision"]
    upgrade("writableDataKey=true")
    settles("the pods have a writable data key", 3)
    must(mesto(1, "cluster", "rotate", "data-key"))
    keys = run("podman", "exec", "mesto-1", "cat", "/run/mesto/data.key")
    assert len(keys.split()) == 2
    encoded = base64.b64encode(keys.encode()).decode()
    run("kubectl", "patch", "secret", "mesto", "--patch-file", "/dev/stdin", stdin=json.dumps({"data": {"data.key": encoded}}))
    # A rollback is the harder way to writableDataKey=false: it must not bring the old Secret back.
    helm("rollback", "mesto", str(revision))
    settles("the pods read the new data key from the Secret", 3)
    assert secrets()["data.key"] == encoded


def lost_majority(client):
    old_addresses = {pod["status"]["podIP"] for pod in pods().values()}
    lose_volumes(1, 2)

    def answers(path):
        addresses = {pod["status"].get("podIP") for pod in pods().values()} - {None}
        return [fetch(f"http://{address}:8101{path}") for address in addresses] if addresses != old_addresses else []

    eventually("two of three volumes are lost, and all pods are alive", lambda: [it[0] for it in answers("/livez")] == [200] * 3)
    deadline = time.monotonic() + WAITING_S
    while time.monotonic() < deadline:
        assert [it[0] for it in answers("/readyz")] == [503] * 3, answers("/readyz")
        time.sleep(1)
    assert not in_service() and not first_link(log(1)) and "waits" in log(1)
    print("ok: they wait for a person:", *[it[1]["detail"] for it in answers("/readyz")], sep="\n    ", flush=True)

    upgrade("maintenance=true")
    restart_all()
    eventually("the pods run no node", lambda: len(in_service()) == 3)
    run("podman", "exec", "mesto-3", "mv", "node-3", "node-3.lost")
    must(mesto(3, "recover", "node-3.lost", "--node", "3", "--yes-i-accept-data-loss"))
    upgrade("maintenance=false")
    restart_all()
    settles("the cluster is recovered from the last volume", 3)
    client.sign_in()
    client.book()
    client.check()


def second_installation(client):
    before = secrets()
    helm("uninstall", "mesto")
    eventually("the release is uninstalled", lambda: not pods())
    helm(*INSTALL)
    settles("a second installation finds the volumes and the secrets", 3)
    assert secrets() == before
    client.book()
    client.check()


try:
    booker = install()
    values()
    for step in (rolling_update, eviction, lost_volume, scaling, new_data_key):
        with booker.load():
            step()
    lost_majority(booker)
    second_installation(booker)
except AssertionError:
    kubelet.print_logs()
    print(attempt("kubectl", "get", "pods,pvc,statefulsets")[1], flush=True)
    raise
