# shellcheck shell=bash
# Sourced by scripts that run the image, from the root of the repository. They install their tools, and call `isolate` and
# `build_image`. Podman then keeps everything in $folder, which is gone when the script ends.

PATH=$PATH:/usr/sbin
tools=$(realpath -m "${MESTO_TOOLS_DIR:-target/tools}")

skip() {
  echo "$1"
  exit 77
}

# from_conda FOLDER PACKAGE...: installs them once, and puts their programs on the path.
from_conda() {
  if [[ ! -e $tools/$1/installed ]]; then
    command -v micromamba >/dev/null || skip "micromamba is not installed"
    micromamba create --quiet --yes --prefix "$tools/$1" --channel conda-forge "${@:2}" >/dev/null || skip "${*:2} cannot be installed"
    touch "$tools/$1/installed"
  fi
  PATH=$tools/$1/bin:$PATH
}

install_podman() {
  local packages=(podman runc netavark aardvark-dns iptables iproute2 python3 openssl)
  command -v apt-get >/dev/null || skip "apt-get is not installed"
  [[ $(dpkg-query --show --showformat '${db:Status-Status}\n' "${packages[@]}" 2>&1 | sort -u) != installed ]] || return 0
  apt-get -qq update >/dev/null 2>&1 || true
  DEBIAN_FRONTEND=noninteractive apt-get -qq --yes --no-install-recommends -o DPkg::Lock::Timeout=300 install "${packages[@]}" \
    >/dev/null 2>&1 || skip "podman cannot be installed"
}

# isolate SCRIPT: runs it again with a network, mounts and processes of its own, so that nothing outlives it or reaches other hosts.
isolate() {
  [[ -z ${MESTO_ISOLATED:-} ]] || return 0
  local namespaces=(unshare --net --mount --pid --fork --kill-child --mount-proc) status=0
  ((EUID == 0)) || skip "only root can make the namespaces"
  "${namespaces[@]}" true || skip "no namespaces can be made"
  install_podman
  MESTO_BASE_ROOT=$(scripts/steps/debian-root) || exit
  [[ -n ${MESTO_BIN:-} ]] || cargo build --release --locked --bin mesto
  MESTO_BIN=$(realpath "${MESTO_BIN:-${CARGO_TARGET_DIR:-target}/release/mesto}")
  folder=$(mktemp -d)
  export MESTO_BASE_ROOT MESTO_BIN
  MESTO_ISOLATED=$folder "${namespaces[@]}" "$1" &
  # The job is left only if this script is interrupted.
  trap 'jobs -p | xargs -r kill -KILL; wait; rm -rf --one-file-system "$folder"' EXIT
  wait $! || status=$?
  exit $status
}

configure_podman() {
  folder=$MESTO_ISOLATED
  unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY MESTO_{CONFIG,NODE,IMAGE} CONTAINER_HOST DOCKER_CONTEXT
  ip link set lo up
  # Debian 12's netavark lets its bridge change its hardware address when a container starts. Without this announcement, the
  # containers that run already can lose their name server until their ARP entry expires.
  echo 1 >/proc/sys/net/ipv4/conf/all/arp_notify
  mount -t tmpfs tmpfs /run
  mount -t tmpfs tmpfs /dev/shm
  export CONTAINERS_CONF=$folder/containers.conf CONTAINERS_STORAGE_CONF=$folder/storage.conf TMPDIR=$folder
  # The containers' name server then answers at once that an unknown name does not exist.
  export AARDVARK_NO_PROXY=1
  printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "/run/containers"\n' "$folder/storage" >"$CONTAINERS_STORAGE_CONF"
  # Debian's crun refuses hybrid cgroups, and podman's own limits may be above this machine's.
  cat >"$CONTAINERS_CONF" <<END
[containers]
default_ulimits = ["nofile=$(ulimit -Hn):$(ulimit -Hn)", "nproc=4096:4096"]
log_driver = "k8s-file"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
[network]
network_backend = "netavark"
network_config_dir = "$folder/networks"
END
  trap 'podman rm --all --force --time 0 >/dev/null 2>&1 || true' EXIT
}

# Makes the image `mesto` from the binary.
build_image() {
  configure_podman
  tar -C "$MESTO_BASE_ROOT" -c . | podman import --quiet - localhost/base >/dev/null || skip "podman cannot store an image here"
  podman run --rm localhost/base true || skip "podman cannot run a container here"
  mkdir "$folder/binary"
  cp "$MESTO_BIN" "$folder/binary/mesto"
  SECONDS=0
  podman build --quiet --pull=never --layers=false --file packaging/docker/Dockerfile --build-arg BASE=localhost/base \
    --build-context "binary=$folder/binary" --tag docker.io/library/mesto . >/dev/null
  echo "ok: the image is built from the binary in $SECONDS s"
}
