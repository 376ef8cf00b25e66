# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with fill.sh and questions.sh
# The records of format 11.

# Five days before `$fake_now`, and 20 seconds before noon in the spaces.
readonly fake_first_of_month=2090-03-01T08:59:40Z

# At `$fake_first_of_month`. The team is invoiced for February, and not for March.
delete_team_on_the_first() {
  call "$operator" POST /admin/teams '{"name": "Movers", "code": "TEAM", "from": "2090-02-01"}'
  call "$operator" DELETE /admin/teams/Movers
}

# At `$fake_first_of_month`. The outside customer is a no-show a minute after noon, if a mail server has accepted their link.
open_harbour() {
  call "$operator" POST /admin/spaces "$(jq -n '{
    slug: "harbour", name: "Harbour", time_zone: "Etc/GMT-3",
    opening_hours: ([{key: ("mon", "tue", "wed", "thu", "fri", "sat", "sun"), value: [["08:00", "20:00"]]}] | from_entries),
    rules: {days_ahead: 30, charge_no_shows: true},
    halls: [{
      name: "Main", plan: {width: 900, height: 600},
      desks: [
        {label: "H-1", x: 100, y: 100}, {label: "H-2", x: 300, y: 100}, {label: "Bridge", x: 200, y: 400, kind: "room", capacity: 4},
        {label: "Cabin", x: 600, y: 400, kind: "room", capacity: 4, rules: {check_in: {opens_minutes_before: 15, release_minutes_after: 1}}}]}]}')"
  read -r pier rented_desk bridge cabin < <(call "" GET /spaces/harbour | jq -r '[.halls[0].desks[].id] | join(" ")')

  uma=$(sign_up uma Uma | field access_token)
  call "$operator" PUT /admin/users/uma@example.com/role '{"role": "front_desk", "space": "harbour"}'
  absent_customer=$(call "$uma" POST /bookings \
    "{$(slot "$cabin" 1 12), \"ends_at\": \"$(at 1 14)\", \"without_host\": true,
    \"guest\": {\"name\": \"Sea  Lines\", \"email\": \"sea-lines@example.org\"}}" | field id)
}

is_customer_absent() { [[ $(call "$uma" GET "/bookings/$absent_customer") == *'"no_show":true'* ]]; }

# Needs emails as files, which is no mail server.
invite_without_server() {
  printf 'email,name\nrita@example.com,Rita\n' | upload POST /admin/imports/members
  call "$vera" POST /admin/imports/invitations '{"users": ["rita@example.com"]}'
}

# After `fill_format_10`: the older kinds of records that the new ones refer to.
prepare_format_11() {
  printf 'email,name\nlev@example.com,Lev\nmila@example.com,Mila\nnina@example.com,Nina\noleg@example.com,Oleg\n' | upload POST /admin/imports/members
  call "$operator" POST /admin/teams '{"name": "Sailors", "code": "TEAM", "from": "2090-02-01"}'
  call "$operator" POST /admin/teams '{"name": "Divers", "code": "TEAM", "from": "2090-02-01"}'
  subscribe_to_dates

  local terms='"plan": "Resident", "plan_from": "2090-02-10"'
  call "$operator" PATCH /admin/users/lev@example.com "{$terms, \"team\": \"Sailors\", \"team_from\": \"2090-02-10\"}"
  call "$operator" PATCH /admin/users/mila@example.com "{$terms, \"team\": \"Divers\", \"team_from\": \"2090-02-10\"}"
  call "$operator" PATCH /admin/users/nina@example.com "{$terms}"
  call "$operator" PATCH /admin/users/oleg@example.com "{$terms}"

  paused_booking=$(call "$vera" POST /bookings "{$(slot "$pier" 21 10), \"user\": \"nina@example.com\"}" | field id)
  obstacle=$(call "$vera" POST /bookings "{$(slot "$bridge" 17 9), \"user\": \"lev@example.com\"}" | field id)
}

fill_prices() {
  call "$vera" PATCH /admin/invoicing '{"currency": "EUR", "due_days": 10, "prorate": true, "from": "2090-02"}'
  call "$vera" PUT /admin/prices/RES '{"amount": "250.00", "description": "Резидент", "account": "8400", "tax": "VAT 19"}'
  call "$vera" PUT /admin/prices/RES '{"amount": "275.50", "from": "2090-04"}'
  call "$vera" PUT /admin/prices/TEAM '{"amount": "900"}'
  call "$vera" PUT /admin/prices/TEAM '{"amount": "950", "from": "2090-05"}'
  call "$vera" DELETE /admin/prices/TEAM/2090-05
  call "$vera" PUT /admin/prices/CABIN '{"amount": "30", "per": "hour"}'
  call "$vera" PUT /admin/prices/DESK '{"amount": "400", "per": "month"}'
  call "$vera" PUT /admin/prices/LOCKER '{"amount": "15", "description": "Locker"}'

  call "$vera" PATCH /admin/teams/Sailors '{"pays_for_members": true, "pays_from": "2090-03", "billing_email": "bills@example.org"}'
}

fill_extras() {
  local mistake
  locker=$(call "$vera" POST /admin/sales '{"code": "LOCKER", "user": "lev@example.com", "from": "2090-02-15"}' | field id)
  call "$vera" PATCH "/admin/sales/$locker" '{"until": "2090-06-30"}'
  call "$vera" POST /admin/sales '{"code": "LUNCH", "team": "Sailors", "quantity": 2.5, "date": "2090-03-03"}'
  call "$vera" POST /admin/sales "{\"code\": \"LOCKER\", \"booking\": \"$absent_customer\"}"

  mistake=$(call "$vera" POST /admin/sales '{"code": "LOCKER", "user": "nina@example.com"}' | field id)
  call "$vera" DELETE "/admin/sales/$mistake"
}

fill_pauses_and_timelines() {
  call "$vera" POST /admin/users/nina@example.com/membership/pause '{"from": "2090-03-20", "until": "2090-05-31", "cancel_bookings": true}'
  call "$vera" POST /admin/users/nina@example.com/membership/resume '{"from": "2090-05-10"}'
  call "$vera" POST /admin/teams/Divers/end '{"until": "2090-04-15", "cancel_bookings": true}'
  call "$vera" PATCH /admin/users/oleg@example.com '{"status": "disabled"}'

  printf '%s\n' email,plan,start_date,later_plans,later_teams,pauses,absences \
    'sofia@example.com,Resident,2085-05-01,2090-07-01.. Hourly,2090-06-01.. Sailors,2090-04-01..2090-04-30,2090-09-01..2090-09-30' |
    upload POST /admin/imports/members
  invite_with_plan=$(call "$vera" POST /admin/invites '{"plan": "Resident", "plan_from": "2090-04-01"}' | field token)
}

fill_rooms() {
  call "$vera" PATCH /admin/spaces/harbour/messages '{"arrival_instructions": "Позвоните дважды"}'
  call "$vera" PATCH "/admin/desks/$cabin" '{"code": "CABIN", "charge_percent": 200}'
  call "$vera" PATCH "/admin/desks/$bridge" '{"rules": {"longest_slots": 2, "shortest_slots": null, "buffer_minutes": 15, "check_in": null}}'
  printf 'hall,label,code\nMain,H-2,DESK\n' | upload POST '/admin/imports/desks?space=harbour'

  overridden=$(call "$vera" POST /bookings "{$(slot "$bridge" 8 18), \"ends_at\": \"$(at 8 22)\", \"override_rules\": true,
    \"description\": \"Charts\", \"attendees\": $member_and_outsider}" | field id)
  call "$vera" PATCH "/bookings/$overridden" '{"description": "Maps", "send_description": false}'
}

# The date of `$obstacle` is refused, and waits for its return.
fill_retried_series() {
  retried=$(call "$vera" POST /bookings/series "{$(slot "$bridge" 10 9), \"every\": \"week\", \"rolling\": true,
    \"skip_conflicts\": true, \"allow_overage\": true, \"title\": \"Watch\"}" | field id)

  handed_over=$(call "$vera" POST /bookings/series "{$(slot "$pier" 12 13), \"every\": \"week\", \"rolling\": true}" | field id)
  call "$vera" PATCH "/bookings/series/$handed_over" '{"every": "week", "interval": 2}'
  call "$vera" PATCH "/bookings/series/$handed_over" '{"user": "lev@example.com"}'
}

# A webhook gets the events about dates only if it names them. After `subscribe_to_everything`.
subscribe_to_dates() {
  call "$operator" PATCH "/admin/webhooks/$webhook" "$(call "$operator" GET "/admin/webhooks/$webhook" | jq '{events: (.events + [
    "next_team_set", "membership_dates_changed", "membership_ended", "membership_paused", "membership_resumed", "assignment_dates_changed"])}')"
}

# Needs the cluster's time to stand still, or the former terms would expire.
fill_format_11() {
  fill_prices
  fill_extras
  fill_pauses_and_timelines
  fill_rooms
  fill_retried_series
}
