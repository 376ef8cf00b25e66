# shellcheck shell=bash disable=SC2154 # uses the variables of node.sh and fill.sh
# A node that was stopped while it closed February, and the questions about the closing that it then finishes.

# A step of closing stores 64 payers, so February takes five.
readonly more_payers=256 closing_steps=5

# Every eighth of them is paid for by a team, whose invoice therefore has lines from each step.
add_payers() {
  local number team
  {
    echo email,name,plan,start_date,team
    for ((number = 1; number <= more_payers; number++)); do
      if ((number % 8)); then team=""; else team=Weavers; fi
      echo "payer-$number@example.com,Payer $number,Weaver,2090-02-$((10 + number % 18)),$team"
    done
  } | upload POST /admin/imports/members
}

# Leaves in `node-1` a closing that has taken some of its steps, and notes that state.
interrupt_closing() {
  start
  add_payers
  stop TERM
  cp -a "$work/node-1" "$work/open-february"

  # Without a grace period, the node does not wait for the request that closes.
  configure node-1 off false $'[http]\nshutdown_grace_ms = 1'
  for _ in {1..20}; do
    if try_to_interrupt_closing; then
      configure node-1 off false
      return
    fi
    rm -r "$work/node-1"
    cp -a "$work/open-february" "$work/node-1"
  done
  die "the closing always ended before the node did"
}

try_to_interrupt_closing() {
  local before client report index
  start
  # Lets the timer's first entries pass, which would be counted below.
  sleep 2
  before=$(applied_index)
  request "$vera" POST /admin/statements/2090-02/close 2>/dev/null &
  client=$!
  wait_until has_applied_more_than "$before"
  stop TERM
  wait "$client" || true

  report=$("$bin" verify "$work/node-1")
  index=$(grep -oP '^state .* at index \K\d+' <<<"$report")
  jq -n --argjson index "$index" --arg digest "$(grep -oP '^digest +\K\w+' <<<"$report")" '{$index, $digest}' >"$work/out/closing.state.json"
  (($(grep -oP '^log +records \d+ to \K\d+' <<<"$report") < before + closing_steps - 1))
}

is_february_closed() { [[ $(call "$vera" GET /admin/statements/2090-02) == *'"closed_at":"'* ]]; }

# The leader finishes the closing by itself.
ask_about_closing() {
  local path
  wait_until is_february_closed
  for path in statements/2090-0{1,2} 'invoices?limit=100&month=2090-0'{1,2} \
    exports/{invoices,statement,charges}'?month=2090-02' invoicing; do
    ask "$vera" GET "/admin/$path"
  done
}
