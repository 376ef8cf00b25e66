# shellcheck shell=bash disable=SC2154 # $bin and $tools are the caller's
# Runs the released binary `$bin` as three nodes in a temporary directory.

# The disks name the ports 9611 to 9613 and 9621 to 9623, and tests/it/released/three_nodes.rs starts the nodes on them.
http_port=9611
# shellcheck source-path=SCRIPTDIR
source "$tools/node.sh"

pids=()
trap 'kill -KILL "${pids[@]}" 2>/dev/null || true; rm -rf "$work"' EXIT

start_nodes() {
  local id
  for id in 1 2 3; do
    if (: <"/dev/tcp/127.0.0.1/$((9610 + id))") 2>/dev/null; then die "port $((9610 + id)) is in use"; fi
    env "${fake_clock[@]}" "$bin" serve --node "$id" >>"$work/node-$id.log" 2>&1 &
    pids[id]=$!
  done
}

# start_cluster MORE_TABLES: node 1 leads.
start_cluster() {
  local id
  printf '[mail]\ntransport = "off"\n%s\n' "$1" >"$MESTO_CONFIG"
  for id in 1 2 3; do
    printf '[[nodes]]\nid = %d\nhttp = "127.0.0.1:%d"\npeer = "127.0.0.1:%d"\ndata = "node-%d"\n' "$id" $((9610 + id)) $((9620 + id)) "$id"
  done >>"$MESTO_CONFIG"

  start_nodes
  "$bin" cluster wait --live
  "$bin" cluster init
  wait_until can_read
  "$bin" cluster transfer-leader --to 1
}

# kill_node ID
kill_node() {
  kill -KILL "${pids[$1]}" || true
  wait "${pids[$1]}" 2>/dev/null || true
  unset "pids[$1]"
}

# pack FILE FOLDER...
pack() { tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime=@0 -c "${@:2}" | gzip -9n >"$1"; }
