"""A stand-in for the kubelet, the volume provisioner and the cluster's DNS. It runs with podman what the API server's pods say."""

import base64
import os
import re
import shutil
import ssl
import threading
import time
import traceback
from pathlib import Path

from bookings import attempt, fetch, run

FOLDER = Path(os.environ["MESTO_ISOLATED"])
NAMESPACE = "desks"
CORE = f"/api/v1/namespaces/{NAMESPACE}"
TRUST = ssl.create_default_context(cafile=FOLDER / "api.crt")
POLL_S = 0.5


def api(path, method="GET", body=None):
    headers = {"Authorization": "Bearer " + os.environ["KUBE_TOKEN"]}
    if method == "PATCH":
        headers["Content-Type"] = "application/strategic-merge-patch+json"
    status, answer = fetch(f"https://127.0.0.1:6443{path}", method, body, headers, 30, TRUST)
    assert 200 <= status < 300, f"{method} {path}: {status} {answer}"
    return answer


def volume_of(claim):
    return FOLDER / "volumes" / api(f"{CORE}/persistentvolumeclaims/{claim}")["metadata"]["uid"]


class Pod:
    def __init__(self, record):
        self.record, self.spec, self.meta = record, record["spec"], record["metadata"]
        self.name, self.folder = self.meta["name"], FOLDER / "pods" / self.meta["uid"]
        (self.container,) = self.spec["containers"]
        self.is_deleted = threading.Event()
        self.address = None

    def prepare(self, volume):
        """Returns the volume's folder, with the owners and modes that the kubelet gives it for `fsGroup`."""
        group, folder = self.spec["securityContext"]["fsGroup"], self.folder / volume["name"]
        if "persistentVolumeClaim" in volume:
            folder = volume_of(volume["persistentVolumeClaim"]["claimName"])
            (folder / "lost+found").mkdir(parents=True, exist_ok=True)
        folder.mkdir(parents=True, exist_ok=True)
        source, files = volume.get("secret") or volume.get("configMap"), {}
        if "secret" in volume:
            files = {name: base64.b64decode(text) for name, text in api(f"{CORE}/secrets/{source['secretName']}")["data"].items()}
        elif "configMap" in volume:
            files = {name: text.encode() for name, text in api(f"{CORE}/configmaps/{source['name']}")["data"].items()}
        for name, content in files.items():
            file = folder / "..data" / name
            file.parent.mkdir(exist_ok=True)
            file.write_bytes(content)
            file.chmod(source["defaultMode"])
            (folder / name).symlink_to(f"..data/{name}")
        # At every start, as a storage driver may that ignores fsGroupChangePolicy.
        run("chgrp", "-R", str(group), str(folder))
        run("chmod", "-R", "g+rX" if source else "g+rwX", str(folder))
        run("find", str(folder), "-type", "d", "-exec", "chmod", "g+s", "{}", "+")
        return folder

    def arguments(self, container, volumes):
        user, own = self.spec["securityContext"], container["securityContext"]
        words = ["--user", f"{user['runAsUser']}:{user['runAsGroup']}", "--group-add", str(user["fsGroup"]), "--image-volume", "ignore"]
        words += [f"--read-only={own['readOnlyRootFilesystem']}", "--read-only-tmpfs=false", "--pull", "never"]
        words += [f"--cap-drop={name}" for name in own["capabilities"]["drop"]]
        words += [] if own["allowPrivilegeEscalation"] else ["--security-opt", "no-new-privileges"]
        for mount in container["volumeMounts"]:
            words += ["--volume", f"{volumes[mount['name']]}:{mount['mountPath']}:{'ro' if mount.get('readOnly') else 'rw'}"]
        for variable in container.get("env", []):
            if "valueFrom" in variable:
                label = re.fullmatch(r"metadata\.labels\['(.*)'\]", variable["valueFrom"]["fieldRef"]["fieldPath"])[1]
                variable = {**variable, "value": self.meta["labels"][label]}
            words += ["--env", f"{variable['name']}={variable['value']}"]
        return [*words, "--entrypoint", container["command"][0], container["image"], *container["command"][1:]]

    def passes(self, kind):
        probe = self.container.get(kind)
        if not probe:
            return True
        port = next(it["containerPort"] for it in self.container["ports"] if it["name"] == probe["httpGet"]["port"])
        return fetch(f"http://{self.address}:{port}{probe['httpGet']['path']}", timeout_s=probe["timeoutSeconds"])[0] == 200

    def report(self, is_ready):
        conditions = [{"type": kind, "status": str(is_ready)} for kind in ("ContainersReady", "Ready")]
        status = {"phase": "Running", "podIP": self.address, "podIPs": [{"ip": self.address}], "conditions": conditions}
        api(f"{CORE}/pods/{self.name}/status", "PATCH", {"status": status})

    def start(self):
        volumes = {volume["name"]: self.prepare(volume) for volume in self.spec["volumes"]}
        for container in self.spec.get("initContainers", []):
            run("podman", "run", "--rm", "--network", "none", *self.arguments(container, volumes))
        service = api(f"{CORE}/services/{self.spec['subdomain']}")["spec"]
        assert service["clusterIP"] == "None" and service["publishNotReadyAddresses"], "a pod that is not ready would have no name"
        alias = f"{self.spec['hostname']}.{self.spec['subdomain']}.{NAMESPACE}.svc.cluster.local"
        network = ["--network", "pods", "--network-alias", alias, "--hostname", self.spec["hostname"]]
        run("podman", "run", "--detach", "--name", self.name, *network, *self.arguments(self.container, volumes))
        self.address = run("podman", "inspect", "--format", "{{.NetworkSettings.Networks.pods.IPAddress}}", self.name).strip()
        self.report(False)

    def probe(self):
        """Probes until the pod is deleted. What would make a kubelet restart the container is a failure here."""
        has_started, is_ready, alive_at, failures = False, False, time.monotonic(), 0
        while not self.is_deleted.wait(2 if is_ready else POLL_S):
            kind = "livenessProbe" if has_started else "startupProbe"
            if self.passes(kind):
                has_started, alive_at = True, time.monotonic()
            else:
                assert run("podman", "inspect", "--format", "{{.State.Running}}", self.name) == "true\n", f"{self.name} has exited"
                patience_s = self.container[kind]["periodSeconds"] * self.container[kind]["failureThreshold"]
                assert time.monotonic() - alive_at < patience_s, f"{self.name} has failed its {kind}"
            failures = 0 if self.passes("readinessProbe") else failures + 1
            if is_ready != (failures == 0 or is_ready and failures < self.container["readinessProbe"]["failureThreshold"]):
                is_ready = not is_ready
                self.report(is_ready)

    def stop(self):
        if hook := self.container.get("lifecycle", {}).get("preStop"):
            run("podman", "exec", self.name, *hook["exec"]["command"])
        run("podman", "stop", "--time", str(self.spec["terminationGracePeriodSeconds"]), self.name)
        assert not hook or run("podman", "wait", self.name) == "0\n", f"{self.name} did not stop by itself"
        assert "panicked" not in attempt("podman", "logs", self.name)[1], f"{self.name} has panicked"
        run("podman", "rm", self.name)
        shutil.rmtree(self.folder)
        api(f"{CORE}/pods/{self.name}", "DELETE", {"gracePeriodSeconds": 0})

    def live(self):
        self.start()
        self.probe()
        self.stop()


def print_logs():
    for name in sorted(run("podman", "ps", "--all", "--format", "{{.Names}}").split()):
        lines = [line for line in attempt("podman", "logs", name)[1].splitlines() if "http::shell" not in line]
        print(f"--- {name}", *lines[-20:], sep="\n", flush=True)


def in_background(work):
    def guarded():
        try:
            work()
        except Exception:  # noqa: BLE001 - any failure of this thread ends the check
            print_logs()
            traceback.print_exc()
            os._exit(1)

    threading.Thread(target=guarded, daemon=True).start()


def watch():
    pods, provisioned = {}, set()
    while True:
        for claim in api(f"{CORE}/persistentvolumeclaims")["items"]:
            uid, spec = claim["metadata"]["uid"], claim["spec"]
            if uid not in provisioned:
                provisioned.add(uid)
                volume = {"accessModes": spec["accessModes"], "capacity": spec["resources"]["requests"]}
                volume["hostPath"] = {"path": str(FOLDER / "volumes" / uid)}
                volume["claimRef"] = {"namespace": NAMESPACE, "name": claim["metadata"]["name"], "uid": uid}
                api("/api/v1/persistentvolumes", "POST", {"metadata": {"name": uid}, "spec": volume})
        for record in api(f"{CORE}/pods")["items"]:
            uid = record["metadata"]["uid"]
            if uid not in pods and record["spec"].get("nodeName"):
                pods[uid] = Pod(record)
                in_background(pods[uid].live)
            if uid in pods and "deletionTimestamp" in record["metadata"]:
                pods[uid].is_deleted.set()
        time.sleep(POLL_S)


def start(machines):
    run("podman", "network", "create", "pods")
    room = {"cpu": "8", "memory": "16Gi", "pods": "10"}
    for number in range(machines):
        name = f"machine-{number}"
        metadata = {"name": name, "labels": {"kubernetes.io/hostname": name}}
        api("/api/v1/nodes", "POST", {"metadata": metadata, "status": {"capacity": room, "allocatable": room}})
    in_background(watch)
