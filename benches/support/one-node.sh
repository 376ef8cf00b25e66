# shellcheck shell=bash
# Sourced by the benchmarks that run one node with the large example. They set `root` first.

: "${root:?}"
[[ -n ${MESTO_BIN:-} ]] || (cd "$root" && cargo build --release --locked --bin mesto)
MESTO_BIN=${MESTO_BIN:-${CARGO_TARGET_DIR:-$root/target}/release/mesto}
mkdir -p "$root/target"
MESTO_DATA=$(mktemp -d "$root/target/bench-data.XXXXXX")
MESTO_HTTP_BASE=$("$root/scripts/steps/free-ports")
MESTO_PEER_BASE=$((MESTO_HTTP_BASE + 10))
export MESTO_BIN MESTO_DATA MESTO_HTTP_BASE MESTO_PEER_BASE
readonly url=http://127.0.0.1:$((MESTO_HTTP_BASE + 1))
trap '"$root/scripts/cluster" down >/dev/null 2>&1; rm -rf "$MESTO_DATA"' EXIT

mesto() { MESTO_CONFIG=$MESTO_DATA/cluster.toml "$MESTO_BIN" "$@" >/dev/null; }
fetch() { curl -fsS -b "$MESTO_DATA/cookies" -c "$MESTO_DATA/cookies" "$url$1" "${@:2}"; }

# start SCALE: a fresh node with the large example.
start() {
  "$root/scripts/cluster" up --nodes 1 --fresh >/dev/null
  mesto demo --large --scale "$1"
}

# sign_in WHO: a new session of the example's admin or member.
sign_in() {
  rm -f "$MESTO_DATA/cookies"
  local form
  form=$(fetch /sign-in | grep -o 'name="form" value="[^"]*' | cut -d '"' -f 4 | sed -n 1p)
  fetch /sign-in -H "Origin: $url" -d "form=$form" -d "email=$1@example.com" -d "password=$1-example-password"
}
