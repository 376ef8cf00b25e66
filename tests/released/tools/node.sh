# shellcheck shell=bash disable=SC2034 # its variables are for the scripts that source it
# Runs the released binary `$bin` as a cluster of one in a temporary directory, and calls its API.

# The recorded disks name these ports. No test uses them. A cluster of several nodes sets its own `$http_port` first.
readonly http_port=${http_port:-9601} peer_port=9602 smtp_port=9603 webhook_port=9604 acme_port=9605
export MESTO_CLUSTER_SECRET=the-cluster-secret-of-a-test-0123456789
export MESTO_OPERATOR_TOKEN=the-operator-token-of-a-test-0123456789
unset MESTO_DATA_DIR MESTO_NODE
readonly operator=$MESTO_OPERATOR_TOKEN origin=http://127.0.0.1:$http_port

work=$(mktemp -d)
export MESTO_CONFIG=$work/cluster.toml
node="" stub="" authority=""
trap 'kill -KILL $node $stub $authority 2>/dev/null || true; rm -rf "$work"' EXIT

die() {
  echo "error: $*" >&2
  exit 1
}

# configure DATA_DIRECTORY MAIL_TRANSPORT WEBHOOKS_ENABLED [MORE_TABLES]
configure() {
  cat >"$MESTO_CONFIG" <<EOF
[[nodes]]
id = 1
http = "127.0.0.1:$http_port"
peer = "127.0.0.1:$peer_port"
data = "$1"
[mail]
transport = "$2"
spool = "mail"
smtp_host = "127.0.0.1"
smtp_port = $smtp_port
smtp_tls = "none"
[webhooks]
enabled = $3
allowed_networks = ["127.0.0.1"]
${4:-}
EOF
}

# start [VARIABLE=VALUE...]
# shellcheck disable=SC2154 # $bin is the caller's
start() {
  if (: <"/dev/tcp/127.0.0.1/$http_port") 2>/dev/null; then die "port $http_port is in use"; fi
  env "$@" "$bin" serve --node 1 >>"$work/node.log" 2>&1 &
  node=$!
  "$bin" cluster wait --live >/dev/null || die "the node did not start: $(tail "$work/node.log")"
  "$bin" cluster init --if-needed >/dev/null
  wait_until can_read
}

# Not `cluster wait`: on the real clock, a node with the recorded data is never ready.
can_read() {
  local scheme=http
  if grep -qF '[tls]' "$MESTO_CONFIG"; then scheme=https; fi
  curl --silent --fail --insecure --noproxy '*' -o /dev/null "$scheme://127.0.0.1:$http_port/api/v1/spaces"
}

# stop SIGNAL
stop() {
  kill "-$1" "$node"
  wait "$node" 2>/dev/null || [[ $1 == KILL ]]
  node=""
}

# request TOKEN METHOD PATH [BODY [IDEMPOTENCY_KEY]]: prints the response body, then the status on a line of its own.
request() {
  curl --silent --show-error --noproxy '*' --request "$2" "$origin/api/v1$3" --write-out '\n%{http_code}' \
    ${1:+--header "authorization: Bearer $1"} ${4:+--json "$4"} ${5:+--header "idempotency-key: $5"}
}

# As `request`, but prints only the body, and fails unless the status is 2xx.
call() {
  local response
  response=$(request "$@")
  [[ ${response##*$'\n'} == 2?? ]] || die "$2 $3: $response"
  printf '%s\n' "${response%$'\n'*}"
}

# wait_until COMMAND...
wait_until() {
  local deadline=$((SECONDS + 120))
  until "$@"; do
    ((SECONDS < deadline)) || die "timed out waiting for: $*"
    sleep 0.01
  done
}

# advance_clock SECONDS: for the nodes that start from now on.
advance_clock() {
  clock_offset_s=$((${clock_offset_s:-0} + $1))
  fake_clock=("LD_PRELOAD=$(faketime -m -f +0 printenv LD_PRELOAD)" "FAKETIME=$(printf %+d "$clock_offset_s")"
    FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_DISABLE_SHM=1)
}

set_clock() { advance_clock $(($(date -d "$1" +%s) - $(date +%s) - ${clock_offset_s:-0})); }
