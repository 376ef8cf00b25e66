# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with fill.sh and questions.sh
# The records of format 9.

# 420 days before `$fake_now`. Bookings become anonymous after 400.
readonly fake_past=2089-01-10T08:55:00Z

# book_in_past TOKEN DAY: prints the id of a booking of two hours.
book_in_past() {
  call "$1" POST /bookings \
    "{\"desk\": \"$plain_desk\", \"starts_at\": \"2089-$2T10:00:00+03:00\", \"ends_at\": \"2089-$2T12:00:00+03:00\"}" | field id
}

# At `$fake_past`. All of Olga's January will be anonymous, and a part of Pavel's.
fill_the_past() {
  local olga pavel
  call "$operator" POST /admin/spaces "$(jq -n '{
    slug: "attic", name: "Attic", time_zone: "Etc/GMT-3", address: "Невский проспект, 1",
    opening_hours: ([{key: ("mon", "tue", "wed", "thu", "fri", "sat", "sun"), value: [["08:00", "20:00"]]}] | from_entries),
    rules: {days_ahead: 60, guests_per_member: 2, questions: [{key: "project", label: "Project", type: "text"}]},
    halls: [{
      name: "Main", plan: {width: 900, height: 600}, zones: [{name: "Studio", kind: "quiet", rules: {approval: true}}],
      desks: [
        {label: "B-1", x: 100, y: 100}, {label: "B-2", x: 300, y: 100}, {label: "S-1", x: 100, y: 300, zone: "Studio"},
        {label: "S-2", x: 300, y: 300, zone: "Studio"}, {label: "Library", x: 600, y: 300, kind: "room", capacity: 4}]}]}')"
  read -r plain_desk lent_desk studio_1 studio_2 library < <(call "" GET /spaces/attic | jq -r '[.halls[0].desks[].id] | join(" ")')

  olga=$(sign_up olga Olga | field access_token)
  pavel=$(sign_up pavel Pavel | field access_token)
  call "$operator" POST /admin/plans '{"name": "Hourly", "allowances": [{"unit": "hours", "amount": 1, "kinds": ["desk"], "overage": true}]}'
  call "$operator" POST /admin/teams '{"name": "Founders"}'
  call "$operator" PATCH /admin/users/pavel@example.com '{"plan": "Hourly", "team": "Founders"}'

  book_in_past "$olga" 01-11
  book_in_past "$pavel" 01-12
  january=$(book_in_past "$pavel" 01-31)
  february=$(book_in_past "$pavel" 02-10)
}

# After `fill_format_8`: what needs emails, passwords, or more time than the killed run has.
prepare_format_9() {
  rm "$work/cookies"
  sign_in_by_provider fedor
  rm "$work/cookies"
  call "$vera" PUT /admin/password-sign-in '{"enabled": true}'
  submit /sign-in /sign-in "email=anna@example.com&password=$password"
  call "$vera" PUT /admin/password-sign-in '{"enabled": false}'

  wait_until emailed_token attendance/unsubscribe client@example.org
  attendance=$(emailed_token attendance/unsubscribe client@example.org | sed -n 1p)
  renamed=$(call "$vera" GET /admin/spaces/attic/halls/Main | jq '{
    name, plan, zones: [.zones[] | {id, name, kind, rules: {approval: true}}], desks: [.desks[0] | {id, x, y, label: "Window"}]}')

  # The search for an erased address is stored only if it has more than a thousand records to read.
  call "$vera" POST '/spaces/attic/visitors#[1-1000]' "{\"name\": \"Visitor\", \"expected_at\": \"$(at 25 12)\"}"
}

fill_statements() {
  call "$vera" POST /admin/statements/2089-02/close
  call "$vera" POST "/bookings/$january/waive" '{"reason": "Не было света"}'
  call "$vera" POST /admin/statements/2089-03/close
  call "$vera" POST "/bookings/$february/waive" '{"reason": "No heating"}'

  call "$vera" POST /bookings "{$(slot "$plain_desk" 2 10), \"user\": \"pavel@example.com\", \"record_visit\": true}"
  call "$vera" PATCH /admin/users/pavel@example.com '{"plan": "Ten days", "team": null}'
  call "$vera" PATCH /admin/users/olga@example.com '{"next_team": {"team": "Founders", "from": "2090-05-01"}}'

  call "$vera" PATCH "/admin/desks/$lent_desk" '{"assigned_to": "olga@example.com"}'
  call "$vera" POST "/desks/$lent_desk/release" '{"from": "2090-03-15", "until": "2090-03-15"}'
  call "$vera" PATCH "/admin/desks/$lent_desk" '{"assigned_to": null}'
}

fill_invitations() {
  call "$vera" PATCH "/admin/desks/$library" '{"description": "Тихая комната", "approval": false}'
  room_feed=$(call "$boris" POST "/desks/$library/calendar-token" | field path)
  weekly=$(call "$vera" POST /bookings/series "{$(slot "$library" 15 10), \"every\": \"week\", \"until\": \"2090-03-29\",
    \"title\": \"Reading\", \"description\": \"Bring a book\", \"attendees\": [{\"email\": \"boris@example.com\"}]}" | field id)

  call "" POST /attendance "{\"token\": \"$attendance\", \"response\": \"accepted\"}"
  submit /profile /attendance "token=$attendance&do=stop"
}

fill_waiting_changes() {
  waiting_change=$(call "$boris" POST /bookings \
    "{$(slot "$studio_1" 16 10), \"guest\": {\"name\": \"Guest\"}, \"answers\": {\"project\": \"First\"}}" | field id)
  call "$vera" POST "/bookings/$waiting_change/approve"
  call "$boris" PATCH "/bookings/$waiting_change" '{"answers": {"project": "Second"}}'
  call "$boris" PATCH "/bookings/$waiting_change" "{$(slot "$studio_2" 16 12)}"

  # For `leave_work_for_the_timer`.
  approved=$(book "$boris" "$studio_1" 17 10)
  call "$vera" POST "/bookings/$approved/approve"
}

# Only the pages undo a new booking.
fill_undos() {
  local id token
  submit /profile "/bookings/$(book "$anna" "$flex" 6 11)/undo-new"

  book "$vera" "$flex" 6 12
  call "$door" POST /spaces/forum/entries '{"email": "vera@example.com"}'

  token=$(call "$vera" POST /admin/devices \
    "{\"name\": \"Panel\", \"kind\": \"display\", \"space\": \"forum\", \"desks\": [\"$meeting_room\"]}" | field token)
  submit /profile /display "code=$token"
  submit /profile /display/press "action=book&id=$meeting_room&at=2090-03-06T09:00:00Z"
  id=$(call "$vera" GET "/admin/bookings?space=forum&desk=$meeting_room" | field id)
  submit /profile /display/press "action=undo&id=$id"
}

# Needs the cluster's time to stand still, or the search for Fedor's address would finish.
fill_format_9() {
  fill_statements
  fill_invitations
  fill_waiting_changes
  fill_undos

  book "$boris" "$plain_desk" 18 10
  call "$vera" POST /waitlist "{$(slot "$plain_desk" 18 10), \"answers\": {\"project\": \"Third\"}}"
  call "$vera" PUT /admin/spaces/attic/halls/Main "$renamed"
  call "$vera" DELETE "/visitors/$(call "$vera" GET '/spaces/attic/visitors?date=2090-03-25' | field id)"

  call "$operator" PUT /admin/users/olga@example.com/password '{"password": "another-password-of-a-test"}'
  call "$operator" DELETE /admin/users/fedor@example.com
}
