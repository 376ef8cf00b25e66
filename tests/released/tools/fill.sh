# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with node.sh and questions.sh
# Fills a node through its API with one record of every kind. The node's clock starts at `$fake_now`.

# Five minutes before noon in the spaces, whose time zone has a fixed offset that no update of the tz database will change.
readonly fake_now=2090-03-06T08:55:00Z password=a-password-of-a-test
readonly png=iVBORw0KGgoAAAANSUhEUgAAACAAAAAgAQAAAABbAUdZAAAAD0lEQVR42mP4AAQMg5cAAILLeAEig66BAAAAAElFTkSuQmCC

# at DAY HOUR
at() { printf '2090-03-%02dT%02d:00:00+03:00' "$1" "$2"; }

# slot DESK DAY HOUR: the JSON members that name one slot.
slot() { printf '"desk": "%s", "starts_at": "%s"' "$1" "$(at "$2" "$3")"; }

credentials() { printf '"email": "%s@example.com", "password": "%s"' "$1" "$password"; }

# sign_up NAME DISPLAY_NAME: prints the session.
sign_up() {
  call "" POST /users "{$(credentials "$1"), \"display_name\": \"$2\"}" >/dev/null
  call "" POST /sessions "{$(credentials "$1")}"
}

# book TOKEN DESK DAY HOUR: prints the id.
book() { call "$1" POST /bookings "{$(slot "$2" "$3" "$4")}" | jq -r .id; }

# make_space SLUG: prints the ids of its desks.
make_space() {
  call "$operator" POST /admin/spaces "$(jq -n --arg slug "$1" '{
    slug: $slug, name: "Коворкинг \($slug)", time_zone: "Etc/GMT-3",
    opening_hours: ([{key: ("mon", "tue", "wed", "thu", "fri", "sat", "sun"), value: [["08:00", "20:00"]]}] | from_entries),
    closures: [{date: "2090-05-01", reason: "Holiday"}],
    rules: {days_ahead: 60, hours_per_week: 40, check_in: {opens_minutes_before: 15, release_minutes_after: 15}},
    halls: [{
      name: "Main", plan: {width: 100, height: 100},
      zones: [{name: "Quiet", kind: "quiet", rules: {longest_slots: 2}}],
      desks: [
        {label: "A-1", x: 10, y: 10, features: ["monitor"]}, {label: "A-2", x: 20, y: 10},
        {label: "A-3", x: 30, y: 10, rotation: 90}, {label: "静-1", x: 40, y: 10, zone: "Quiet"}]}]}')" >/dev/null
  call "$operator" GET "/spaces/$1" | jq -r '[.halls[0].desks[].id] | join(" ")'
}

# totp_code BASE32_SECRET: RFC 6238, at the node's time.
totp_code() {
  local key counter mac offset
  key=$(base32 -d <<<"$1" | basenc --base16)
  counter=$(printf '%016X' $((($(date +%s) + clock_offset_s) / 30)))
  mac=$(basenc --base16 -d <<<"$counter" | openssl dgst -sha1 -mac HMAC -macopt "hexkey:$key" -r)
  offset=$((16#${mac:39:1} * 2))
  printf '%06d' $(((16#${mac:offset:8} & 0x7fffffff) % 1000000))
}

has_failed_email() { [[ $(call "$operator" GET /admin/outbox) == *'"refused"'* ]]; }

# emailed_token PATH_PATTERN [RECIPIENT]
emailed_token() { grep -rlZ --exclude '*.part' "^To: .*${2:-}" "$work/mail" | xargs -0r grep -m 1 -hoP "$1"'\?token=\K[\w-]+'; }

# Needs the mail server that refuses Anna.
fill_with_failing_mail() {
  read -r a1 a2 a3 quiet < <(make_space nevsky)
  anna_session=$(sign_up anna "Анна Иванова")
  anna=$(jq -r .access_token <<<"$anna_session")
  first_booking="{$(slot "$a1" 7 10)}"
  call "$anna" POST /bookings "$first_booking" first-booking >/dev/null
  wait_until has_failed_email
}

# Needs emails as files.
fill_the_rest() {
  local id secret moika
  boris=$(sign_up boris Boris | jq -r .access_token)
  vera=$(sign_up vera "薇拉" | jq -r .access_token)
  gleb=$(sign_up gleb Gleb | jq -r .access_token)
  call "$operator" PUT /admin/users/vera@example.com/role '{"role": "admin"}'
  call "$gleb" DELETE /me

  api_token=$(call "$anna" POST /me/tokens '{"name": "Script", "scopes": ["read"]}' | jq -r .token)
  feed=$(call "$anna" POST /me/calendar-token | jq -r .path)
  call "$anna" PUT /me/notifications "$(call "$anna" GET /me/notifications | jq '.language = "ru" | .reminder_minutes = 30')"
  secret=$(call "$vera" POST /me/totp | jq -r .secret)
  recovery_code=$(call "$vera" POST /me/totp/confirm "{\"code\": \"$(totp_code "$secret")\"}" | jq -r '.recovery_codes[0]')
  call "" POST /password-resets '{"email": "boris@example.com"}'
  wait_until emailed_token password-reset
  password_reset=$(emailed_token password-reset)
  invite=$(call "$vera" POST /admin/invites '{"role": "front_desk", "space": "nevsky"}' | jq -r .token)
  call "$vera" PATCH /admin/settings '{"registration": {"policy": "invitation"}, "language": "ru"}'
  webhook=$(call "$vera" POST /admin/webhooks "{\"url\": \"http://127.0.0.1:$webhook_port/\"}" | jq -r .id)

  id=$(book "$anna" "$a1" 6 12)
  call "$anna" POST "/bookings/$id/check-in"
  id=$(book "$boris" "$a2" 7 10)
  call "$boris" PATCH "/bookings/$id" "{$(slot "$quiet" 7 11)}"
  id=$(book "$anna" "$a2" 8 10)
  call "$boris" POST /waitlist "{$(slot "$a2" 8 10)}"
  call "$anna" POST "/bookings/$id/cancel"
  id=$(book "$anna" "$a2" 8 15)
  call "$boris" POST /waitlist "{$(slot "$a2" 8 15), \"hold\": true}"
  call "$anna" POST "/bookings/$id/cancel"
  call "$vera" POST /waitlist "{$(slot "$a1" 7 10)}"
  book "$anna" "$a3" 9 10
  call "$vera" POST /admin/bookings/cancel \
    "{\"space\": \"nevsky\", \"starts_at\": \"$(at 9 8)\", \"ends_at\": \"$(at 9 20)\", \"notice\": \"Power cut\"}"
  call "$vera" POST /admin/spaces/nevsky/blocks \
    "{\"desks\": [\"$a3\"], \"starts_at\": \"$(at 7 8)\", \"ends_at\": \"$(at 7 14)\", \"reason\": \"Repair\"}"
  group=$(call "$anna" POST /bookings/group \
    "{\"starts_at\": \"$(at 10 10)\", \"seats\": [{\"desk\": \"$a1\"}, {\"desk\": \"$a2\", \"email\": \"boris@example.com\"}]}" |
    jq -r .id)
  series=$(call "$anna" POST /bookings/series "{$(slot "$a1" 13 10), \"every\": \"week\", \"until\": \"2090-03-27\"}" | jq -r .id)
  id=$(call "$anna" GET /me | jq -r .id)
  call "$vera" POST /admin/bookings/import "{\"space\": \"nevsky\", \"bookings\": [{\"user\": \"$id\", $(slot "$a1" 1 10)}]}"

  # The waitlist for `leave_work_for_the_timer`.
  read -r moika _ < <(make_space moika)
  book "$boris" "$moika" 20 15
  call "$vera" POST /waitlist "{$(slot "$moika" 20 15)}"
}

# upload METHOD PATH: sends standard input as the operator.
upload() {
  curl --silent --show-error --fail-with-body --noproxy '*' -X "$1" -H "authorization: Bearer $operator" --data-binary @- "$origin/api/v1$2"
}

# The records of format 7, after `fill_the_rest`. Rotating the data key wraps the keys that were stored in clear until then.
fill_format_7() {
  local room parking own spare
  call "$operator" POST /cluster/rotate/data-key
  call "$operator" POST /admin/spaces '{
    "slug": "loft", "name": "Loft", "time_zone": "Etc/GMT-3", "visibility": "members",
    "opening_hours": {"mon": [["08:00", "20:00"]], "tue": [["08:00", "20:00"]]},
    "rules": {"guests_per_member": 2, "book_running_slot": true},
    "halls": [{
      "name": "Main", "plan": {"width": 900, "height": 600}, "zones": [{"name": "Rooms", "kind": "quiet", "rules": {"slot_minutes": 30}}],
      "desks": [
        {"label": "R-1", "x": 200, "y": 200, "zone": "Rooms", "kind": "room", "capacity": 6, "size": {"width": 300, "height": 200}},
        {"label": "P-1", "x": 600, "y": 100, "kind": "parking"}, {"label": "L-1", "x": 600, "y": 300, "features": ["4K экран"]},
        {"label": "L-2", "x": 600, "y": 500}]}]}'
  read -r room parking own spare < <(call "$anna" GET /spaces/loft | jq -r '[.halls[0].desks[].id] | join(" ")')
  call "$vera" POST /admin/plans '{"name": "Flex 40", "spaces": ["nevsky", "moika", "loft"], "hours_per_month": 40}'
  call "$vera" PATCH /admin/users/anna@example.com '{"plan": "Flex 40"}'
  call "$vera" PATCH "/admin/desks/$own" '{"assigned_to": "anna@example.com"}'
  call "$anna" POST "/desks/$own/release" '{"from": "2090-03-13", "until": "2090-03-13"}'
  call "$anna" PATCH /me '{"show_on_plan": true}'
  call "$anna" POST /me/email/verification
  wait_until emailed_token 'verif[\w/-]*'
  call "" POST /email-verifications/confirm "{\"token\": \"$(emailed_token 'verif[\w/-]*')\"}"

  call "$anna" POST /bookings "{$(slot "$room" 7 10), \"title\": \"Планёрка\"}"
  book "$anna" "$parking" 7 10
  call "$anna" POST /bookings "{$(slot "$spare" 7 10), \"guest\": {\"name\": \"Guest\", \"email\": \"guest@example.org\"}}"
  call "$vera" DELETE "/admin/desks/$spare" '{"cancel_bookings": true, "notice": "Sold"}'
  call "$anna" POST /bookings "{$(slot "$own" 13 10), \"guest\": {\"name\": \"Guest\"}}"
  call "$vera" PATCH /admin/settings '{"language": "de", "guest_retention_days": 10, "anonymize_after_days": 400}'
  call "$vera" PUT /admin/branding "{\"name\": \"Hub\", \"accent_color\": \"#b4367a\", \"logo\": \"$png\"}"
  base64 -d <<<"$png" | upload PUT /admin/spaces/loft/halls/Main/image
  printf 'email,name\nzoya@example.com,Zoya\n' | upload POST '/admin/imports/members?invite=true'

  call "$vera" POST /admin/identity-providers \
    "{\"name\": \"Acme\", \"issuer\": \"$issuer\", \"client_id\": \"mesto\", \"client_secret\": \"a-client-secret-of-a-test\"}"
  sign_in_by_provider egor
  call "$vera" PUT /admin/password-sign-in '{"enabled": false}'
}

# The space of format 8, after `fill_format_7`. Boris books the running slot, and is a no-show a minute later.
prepare_format_8() {
  call "$operator" POST /admin/spaces '{
    "slug": "forum", "name": "Forum", "time_zone": "Etc/GMT-3",
    "opening_hours": {"mon": [["08:00", "20:00"]], "tue": [["08:00", "20:00"]]},
    "rules": {"days_ahead": 120, "book_running_slot": true, "charge_no_shows": true,
      "questions": [{"key": "project", "label": "Project", "type": "text"}]},
    "halls": [{
      "name": "Main", "plan": {"width": 900, "height": 600},
      "zones": [
        {"name": "Events", "kind": "quiet", "rules": {"approval": true, "public_requests": true, "questions": [
          {"key": "purpose", "label": "Цель встречи", "type": "text", "required": true},
          {"key": "people", "label": "People", "type": "number"}, {"key": "coffee", "label": "Coffee", "type": "checkbox"},
          {"key": "layout", "label": "Seating", "type": "choice", "options": ["Boardroom", "Theatre"]}]}},
        {"name": "Acme office", "kind": "quiet"},
        {"name": "Drop-in", "kind": "quiet", "rules": {"check_in": {"opens_minutes_before": 15, "release_minutes_after": 1}}}],
      "desks": [
        {"label": "E-1", "x": 200, "y": 200, "zone": "Events", "kind": "room", "capacity": 4},
        {"label": "M-1", "x": 200, "y": 400, "kind": "room", "capacity": 4}, {"label": "T-1", "x": 600, "y": 100, "zone": "Acme office"},
        {"label": "D-1", "x": 600, "y": 300, "zone": "Drop-in"}, {"label": "F-1", "x": 600, "y": 500}]}]}'
  read -r event_room meeting_room team_desk drop_in flex < <(call "" GET /spaces/forum | jq -r '[.halls[0].desks[].id] | join(" ")')
  call "$vera" PATCH /admin/plans/Flex%2040 '{"spaces": ["nevsky", "moika", "loft", "forum"]}'
  no_show=$(call "$boris" POST /bookings "{$(slot "$drop_in" 6 11), \"ends_at\": \"$(at 6 13)\"}" | jq -r .id)
}

# field NAME: the first string of that name in the JSON on standard input. Without jq, which takes too long to start.
field() { grep -oP "\"$1\":\"\\K[^\"]+" | sed -n 1p; }

is_no_show() { [[ $(call "$boris" GET "/bookings/$no_show") == *'"no_show":true'* ]]; }

fill_allowances() {
  local pass
  call "$vera" POST /admin/plans '{"name": "Basic", "allowances": [{"unit": "days", "amount": 2, "kinds": ["parking"]}]}'
  call "$vera" PATCH /admin/settings '{"default_plan": "Basic", "front_desk_sees_members": true}'
  call "$vera" POST /admin/plans '{"name": "Ten days", "allowances": [{"unit": "days", "amount": 5, "kinds": ["desk"]}]}'
  call "$vera" PATCH /admin/plans/Ten%20days '{"charge_guests": true, "allowances": [
    {"unit": "days", "amount": 10, "kinds": ["desk"]}, {"unit": "hours", "amount": 1, "kinds": ["room"], "overage": true}]}'
  call "$vera" POST /admin/teams '{"name": "Acme", "allowances": [{"unit": "hours", "amount": 1, "kinds": ["room"]}]}'
  call "$vera" PATCH /admin/teams/Acme '{"zones": ["Acme office"]}'
  call "$vera" POST /admin/teams '{"name": "Gone"}'
  call "$vera" DELETE /admin/teams/Gone
  call "$vera" PATCH /admin/users/boris@example.com \
    '{"plan": "Ten days", "team": "Acme", "manages_team": true, "next_plan": {"plan": "Basic", "from": "2090-05-01"}}'
  team_invitation=$(call "$boris" POST /me/team/invitations '{"email": "anna@example.com"}' | field id)
  pass=$(call "$vera" POST /admin/users/boris@example.com/passes '{"unit": "days", "amount": 1, "kinds": ["parking"]}' | field id)
  call "$vera" DELETE "/admin/users/boris@example.com/passes/$pass"
  call "$vera" POST /admin/users/boris@example.com/passes '{"unit": "hours", "amount": 1, "kinds": ["room"], "expires_on": "2090-03-31"}'
  # One hour each of the plan, the team, the pass and overage.
  call "$boris" POST /bookings "{$(slot "$meeting_room" 14 10), \"ends_at\": \"$(at 14 14)\"}"
  call "$boris" POST /bookings "{$(slot "$team_desk" 13 10), \"answers\": {\"project\": \"Mesto\"}}"
}

# ask_for_room HOUR: prints the id of Anna's pending booking.
ask_for_room() {
  call "$anna" POST /bookings "{$(slot "$event_room" 13 "$1"),
    \"answers\": {\"purpose\": \"Собеседование\", \"people\": 3, \"coffee\": true, \"layout\": \"Theatre\"}}" | field id
}

fill_meetings() {
  local id
  call "$vera" POST "/bookings/$(ask_for_room 12)/approve"
  call "$vera" POST "/bookings/$(ask_for_room 13)/decline" '{"reason": "Painting"}'
  pending=$(ask_for_room 14)
  call "" POST /spaces/forum/requests \
    "{$(slot "$event_room" 14 15), \"name\": \"Client\", \"email\": \"public@example.org\", \"answers\": {\"purpose\": \"Talk\"}}"
  wait_until emailed_token requests/confirm
  public_request=$(emailed_token requests/confirm)
  call "" POST /requests/confirm "{\"token\": \"$public_request\"}"

  meeting=$(call "$anna" POST /bookings "{$(slot "$meeting_room" 6 12), \"title\": \"Planning\", \"attendees\": [
    {\"email\": \"boris@example.com\"}, {\"email\": \"client@example.org\", \"name\": \"Client\"}, {\"email\": \"vera@example.com\"}]}" |
    field id)
  call "$vera" DELETE "/bookings/$meeting/attendance"
  call "$vera" POST "/bookings/$meeting/attendees/1/check-in"
  id=$(call "$anna" POST /spaces/forum/visitors "{\"name\": \"Courier\", \"expected_at\": \"$(at 6 12)\"}" | field id)
  call "$vera" POST "/visitors/$id/check-in"
  call "$vera" POST /spaces/forum/visitors "{\"name\": \"Inspector\", \"email\": \"inspector@example.org\", \"expected_at\": \"$(at 7 9)\"}"

  door=$(call "$vera" POST /admin/devices '{"name": "Front door", "kind": "door", "space": "forum"}' door | field token)
  id=$(call "$vera" POST /admin/devices \
    "{\"name\": \"Tablet\", \"kind\": \"display\", \"space\": \"forum\", \"desks\": [\"$meeting_room\"], \"show_titles\": true}" | field id)
  call "$vera" POST "/admin/devices/$id/pairing"

  monthly=$(call "$anna" POST /bookings/series \
    "{$(slot "$flex" 14 10), \"every\": \"month\", \"weekdays\": [\"tue\"], \"until\": \"2090-06-30\"}" | field id)
}

fill_people() {
  local provider zoya
  call "$vera" PATCH /admin/users/boris@example.com '{"phone": "+7 812 555-01-00", "note": "Ключ от шкафчика 12"}'
  call "$anna" POST /me/email '{"email": "anna@example.org"}'
  wait_until emailed_token email-verification anna@example.org
  new_address=$(emailed_token email-verification anna@example.org)

  provider=$(call "$vera" GET /admin/identity-providers | field id)
  call "$vera" PATCH "/admin/identity-providers/$provider" \
    '{"domains": ["example.com"], "trust_unverified_emails": true, "team_claim": "department", "session_hours": 24, "tokens_lapse": true}'
  call "$operator" PUT /admin/users/egor@example.com/role '{"role": "admin"}'
  # Only a page copies an invitation link, and only while passwords are on.
  call "$vera" PUT /admin/password-sign-in '{"enabled": true}'
  zoya=$(call "$vera" GET /admin/users/zoya@example.com | field id)
  copied_link=$(submit "/admin/users/$zoya" "/admin/users/$zoya/invitation" | grep -oP 'password-reset\?token=\K[\w-]+')
  call "$vera" PUT /admin/password-sign-in '{"enabled": false}'
}

# A webhook gets the events about memberships only if it names them. The new address makes the operator its owner.
# `visitor_expected` is left out, because format 9 needs a thousand visitors.
subscribe_to_everything() {
  call "$operator" PATCH "/admin/webhooks/$webhook" '{"url": "http://127.0.0.1:'"$webhook_port"'/all", "events": [
    "booked", "moved", "cancelled", "imported", "desk_changed", "hall_changed", "space_changed", "blocked", "unblocked", "checked_in",
    "no_show", "wait_joined", "wait_left", "wait_ended", "promoted", "held", "hold_confirmed", "hold_expired", "reminder_due",
    "plan_set", "next_plan_set", "team_set", "pass_given", "pass_removed",
    "approval_requested", "approved", "declined", "attendee_arrived", "visitor_arrived",
    "archived", "restored", "deleted", "title_changed", "details_changed", "check_in_undone", "visitor_removed",
    "device_saved", "device_paired", "device_deleted", "place_changed",
    "registered", "erased", "renamed", "email_changed", "email_verified", "phone_changed", "note_changed", "privacy_changed",
    "role_set", "barred", "admitted", "desk_assigned", "desk_unassigned", "desk_released", "desk_taken_back",
    "plan_saved", "plan_deleted", "team_saved", "team_deleted", "settings_changed", "branding_changed", "month_closed"]}'
}

# The records of format 8, a minute or more after `prepare_format_8`. None of the stored settings makes a node connect anywhere.
fill_format_8() {
  wait_until is_no_show
  fill_allowances
  fill_meetings
  fill_people
  subscribe_to_everything
  call "$operator" PATCH /cluster/config '{
    "mail.from": "desks@example.com", "mail.smtp_password": "a-password-of-a-test", "mail.smtp_oauth_client_secret": "a-secret-of-a-test",
    "backup.s3_access_key_id": "a-key-of-a-test", "backup.s3_secret_access_key": "a-secret-of-a-test"}'
}

# Without jq, which takes too long to start.
applied_index() { call "$operator" GET /cluster | grep -oP '"applied":\K\d+' | head -n 1; }

# Leaves the index in `$applied`.
has_applied_more_than() {
  applied=$(applied_index)
  ((applied > $1))
}

change_schedule() {
  schedule_changes=$((${schedule_changes:-0} + 1))
  call "$operator" PATCH /admin/spaces/moika "{\"closures\": [{\"date\": \"2090-06-$((10 + schedule_changes % 20))\"}]}" >/dev/null
}

# An outdated waitlist and an unfinished review exist only until the leader's next timer tick, at most 250 ms later. This makes
# both just after a tick. `$view` is the cluster at that moment.
leave_work_for_the_timer() {
  for _ in {1..20}; do
    if try_to_leave_work; then return; fi
  done
  die "the machine is too busy to make two changes between timer ticks"
}

# Fails if a tick has added an entry to the three that the last two changes make.
try_to_leave_work() {
  local before
  call "$boris" PATCH "/bookings/$approved" "{$(slot "$studio_1" 17 12)}" >/dev/null
  # Lets the mailer and earlier ticks finish, whose entries would be counted below.
  sleep 2
  before=$(applied_index)
  change_schedule
  wait_until has_applied_more_than $((before + 2))
  change_schedule
  call "$vera" POST "/bookings/$approved/decline" '{"reason": "Painting"}' >/dev/null
  view=$(call "$operator" GET /cluster)
  [[ $view =~ \"applied\":([0-9]+) ]] && ((BASH_REMATCH[1] == applied + 3))
}
