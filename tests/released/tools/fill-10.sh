# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with fill.sh and questions.sh
# The records of format 10.

# Only a verified address, such as Anna's, is stored with its account.
readonly member_and_outsider='[{"email": "anna@example.com"}, {"email": "partner@example.org", "name": "Partner"}]'

# After `fill_format_9`: the older kinds of records that the new ones refer to.
prepare_format_10() {
  call "$operator" POST /admin/spaces "$(jq -n '{
    slug: "garden", name: "Garden", time_zone: "Etc/GMT-3",
    opening_hours: ([{key: ("mon", "tue", "wed", "thu", "fri", "sat", "sun"), value: [["08:00", "20:00"]]}] | from_entries),
    closures: [{date: "2090-03-23"}],
    rules: {days_ahead: 30, book_running_slot: true, questions: [{key: "project", label: "Project", type: "text"}]},
    halls: [{
      name: "Main", plan: {width: 900, height: 600},
      desks: [
        {label: "G-1", x: 100, y: 100}, {label: "G-2", x: 300, y: 100}, {label: "G-3", x: 500, y: 100},
        {label: "Gazebo", x: 200, y: 400, kind: "room", capacity: 4}, {label: "Orangery", x: 600, y: 400, kind: "room", capacity: 4}]}]}')"
  read -r garden_desk leased_desk sold_desk gazebo orangery < <(call "" GET /spaces/garden | jq -r '[.halls[0].desks[].id] | join(" ")')

  printf 'email,name\njan@example.com,Jan\nkira@example.com,Kira\n' | upload POST /admin/imports/members
  call "$vera" POST /bookings "{$(slot "$garden_desk" 28 10), \"user\": \"jan@example.com\"}"
  call "$vera" POST /bookings "{$(slot "$sold_desk" 1 10), \"user\": \"kira@example.com\", \"record_visit\": true}"
}

fill_membership_dates() {
  call "$operator" POST /admin/plans \
    '{"name": "Resident", "code": "RES", "allowances": [{"unit": "hours", "amount": 1, "kinds": ["room"], "overage": true, "code": "ROOM"}]}'
  call "$operator" POST /admin/teams '{"name": "Florists", "code": "TEAM", "customer_ref": "К-7", "from": "2090-02-01", "until": "2090-12-31"}'
  call "$operator" POST /admin/plans '{"name": "Trial", "code": "TRY"}'
  call "$operator" DELETE /admin/plans/Trial

  printf 'email,plan,Contract start,customer_ref\nida@example.com,Resident,2090-02-10,C-1\n' | upload POST /admin/imports/members
  call "$operator" PATCH /admin/users/jan@example.com '{"plan": "Resident", "plan_from": "2090-02-15", "customer_ref": "C-2"}'
  call "$operator" PATCH /admin/users/kira@example.com \
    '{"plan": "Resident", "plan_from": "2090-03-01", "plan_until": "2090-08-31", "team": "Florists", "team_from": "2090-03-10"}'

  call "$operator" PATCH "/admin/desks/$leased_desk" \
    '{"assigned_to": "kira@example.com", "assigned_from": "2090-02-20", "assigned_until": "2090-06-30", "code": "DESK"}'
  call "$operator" PATCH "/admin/desks/$sold_desk" '{"assigned_to": "ida@example.com", "assigned_from": "2090-04-01"}'
  call "$operator" DELETE "/admin/desks/$sold_desk"
}

# Jan leaves, and loses a booking and a pass. Kira's leaving is undone.
fill_endings() {
  local ending='{"until": "2090-03-20", "cancel_bookings": true}'
  call "$vera" POST /admin/users/jan@example.com/passes \
    '{"unit": "days", "amount": 2, "kinds": ["desk"], "covers_from": "2090-04-01", "code": "PASS"}'
  call "$vera" POST /admin/users/jan@example.com/membership/end "$ending"

  call "$vera" POST /admin/users/kira@example.com/membership/end "$ending"
  call "$vera" POST /admin/users/kira@example.com/membership/undo
}

fill_rolling_series() {
  call "$vera" PATCH "/admin/desks/$orangery" '{"charge_percent": 150}'
  rolling=$(call "$vera" POST /bookings/series "{$(slot "$orangery" 9 14), \"every\": \"week\", \"rolling\": true,
    \"skip_conflicts\": true, \"except\": [\"2090-04-13\"], \"title\": \"Летучка\", \"description\": \"Bring seeds\",
    \"answers\": {\"project\": \"Roses\"}, \"attendees\": $member_and_outsider}" | field id)
  moved_date=$(call "$vera" PATCH "/bookings/series/$rolling" '{"from": "2090-03-16", "start_time": "16:00"}' | jq -r '.bookings[1].id')

  cancelled_series=$(call "$vera" POST /bookings/series \
    "{\"booking\": \"$(book "$vera" "$garden_desk" 11 17)\", \"every\": \"week\", \"rolling\": true}" | field id)
  call "$vera" POST "/bookings/series/$cancelled_series/cancel"
  call "$vera" POST "/bookings/series/$cancelled_series/restore"
  call "$vera" POST "/bookings/series/$cancelled_series/cancel"
}

fill_begun_day() {
  ended=$(call "$vera" POST /bookings "{$(slot "$orangery" 6 11), \"user\": \"ida@example.com\"}" | field id)
  call "$vera" POST "/bookings/$ended/end" '{"at_once": true}'

  wanted=$(book "$boris" "$gazebo" 21 15)
  call "$vera" POST /waitlist "{$(slot "$gazebo" 21 15), \"title\": \"Tea\", \"description\": \"Green\", \"move_booking\": true,
    \"attendees\": $member_and_outsider}"
  call "$vera" POST /admin/bookings/cancel \
    "{\"space\": \"garden\", \"starts_at\": \"$(at 22 8)\", \"ends_at\": \"$(at 22 20)\", \"notice\": \"Frost\", \"block\": true}"
}

# A visit in a closed month turns out to have been somebody else's.
fill_correction() {
  local olga
  corrected=$(call "$vera" POST /bookings "{\"desk\": \"$plain_desk\", \"user\": \"pavel@example.com\", \"record_visit\": true,
    \"starts_at\": \"2090-01-16T10:10:00+03:00\", \"ends_at\": \"2090-01-16T12:40:00+03:00\"}" | field id)
  call "$vera" POST /admin/statements/2090-01/close

  olga=$(call "$vera" GET /admin/users/olga@example.com | field id)
  call "$vera" PATCH "/bookings/$corrected" "{\"user\": \"$olga\"}"
}

# Needs the cluster's time to stand still, or the records for Undo would expire.
fill_format_10() {
  fill_membership_dates
  fill_endings
  fill_rolling_series
  fill_begun_day
  fill_correction

  call "$vera" PATCH /admin/settings \
    '{"privacy_url": "https://example.com/privacy", "imprint_url": "https://example.com/imprint", "house_rules_url": "https://example.com/rules"}'
}
