# shellcheck shell=bash
# Sourced by scripts that ask a cluster from outside. Starts three nodes on loopback addresses, with a folder ($folder) and ports of
# their own, which are gone when the script ends.

# What asks the nodes would take a proxy of the environment's otherwise, which cannot reach them.
no_proxy=127.0.0.1,localhost${no_proxy:+,$no_proxy}
export no_proxy NO_PROXY=$no_proxy

folder=$(mktemp -d)
export MESTO_DATA=$folder/cluster
MESTO_HTTP_BASE=$(scripts/steps/free-ports)
MESTO_PEER_BASE=$((MESTO_HTTP_BASE + 10))
export MESTO_HTTP_BASE MESTO_PEER_BASE MESTO_LOW_DISK_MB=0
cluster_script=$PWD/scripts/cluster
clean() {
  "$cluster_script" down >/dev/null 2>&1 || true
  rm -rf "$folder"
}
trap clean EXIT
scripts/cluster up >/dev/null
node=http://127.0.0.1:$((MESTO_HTTP_BASE + 1))

# request METHOD PATH BODY [TOKEN]; answers the body, and fails where the answer is no success.
request() {
  curl --silent --show-error --fail --request "$1" "$node/api/v1$2" -H 'Content-Type: application/json' \
    ${4:+-H "Authorization: Bearer $4"} --data "$3"
}

# sign_in EMAIL PASSWORD; answers an access token.
sign_in() {
  request POST /sessions "{\"email\":\"$1\",\"password\":\"$2\"}" |
    python3 -c 'import json, sys; print(json.load(sys.stdin)["access_token"])'
}

# settings SED_EXPRESSION; changes the configuration, and starts every node anew with it.
settings() {
  local id
  sed -i "$1" "$MESTO_DATA/cluster.toml"
  for id in 1 2 3; do
    scripts/cluster stop $id >/dev/null
    scripts/cluster start $id >/dev/null
  done
}

# Every panic of a node is a failure, even one that a client got over by asking again.
no_node_panicked() { ! grep -n 'panicked' "$MESTO_DATA"/*.log; }
