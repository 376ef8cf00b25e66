# shellcheck shell=bash disable=SC2154 # uses the variables of node.sh and fill.sh
# The requests whose responses are recorded, in order.

# ask TOKEN METHOD PATH [BODY [IDEMPOTENCY_KEY]]: prints the request and its response as a line of JSON. `$keep` is a jq filter
# for the part of the response that is the same in every run. Of a problem only the code is kept, and of a calendar only the
# lines that programs act on, and of an invoice no descriptions, since texts for people may change. A CSV file is kept as one string.
ask() {
  local response
  response=$(request "$@")
  jq -cn --arg token "$1" --arg method "$2" --arg path "$3" --argjson body "${4:-null}" --arg key "${5:-}" \
    --argjson status "${response##*$'\n'}" --rawfile text <(printf %s "${response%$'\n'*}") '
    {$method, $path, $token, $key, $body} | with_entries(select(.value != "" and .value != null)) + {$status, response: (
      if $text == "" then null
      elif $text | startswith("BEGIN:VCALENDAR") then $text / "\r\n" | map(select(test("^(UID|DTSTART|DTEND|STATUS|SEQUENCE):")))
      elif $status >= 400 then $text | fromjson | {code}
      elif $path | test("^/(admin/exports/|me/charges)") then $text
      elif $path | test("^/admin/invoices") then $text | fromjson | del(.items[].lines[].description)
      else $text | fromjson | '"${keep:-.}"' end)}'
}

# ask_all LAST_INDEX
ask_all() {
  local path token index
  for token in "$anna" "$boris" "$vera"; do
    for path in /me /me/notifications /me/totp /me/sessions /me/tokens '/bookings?limit=100'; do ask "$token" GET "$path"; done
  done
  ask "$gleb" GET /me
  for path in '/me/plan?month=2090-03' /me/desks /spaces/loft; do ask "$anna" GET "$path"; done
  ask "" GET /spaces/loft
  ask "$boris" GET /waitlist
  ask "$anna" GET "/bookings/groups/$group"
  ask "$anna" GET "/bookings/series/$series"
  ask "$api_token" GET /me
  ask "" GET "${feed#/api/v1}"
  ask "" GET /spaces/nevsky
  keep='del(.index)' ask "" GET '/spaces/nevsky/availability?date=2090-03-07'
  for path in users settings invites outbox webhooks spaces/nevsky/blocks spaces/nevsky/export "desks/$a1/check-in-code" \
    branding plans identity-providers password-sign-in spaces/loft/archived 'bookings?space=loft&limit=100' \
    'bookings?space=nevsky&limit=100'; do
    ask "$vera" GET "/admin/$path"
  done
  # The cursor names the cluster, and each restore makes another.
  for index in "$1" 150 250; do keep='del(.resume_cursor)' ask "$vera" GET "/admin/audit?to=$index&limit=100"; done
  keep='del(.index)' ask "$vera" GET '/admin/spaces/nevsky/analytics?from=2090-03&to=2090-03'
  ask_about_format_8
  ask_about_format_9
  ask_about_format_10
  ask_about_format_11
  ask_about_format_12
  ask_about_new_letters

  # Writes that depend on old records. New ids depend on the log index, which differs from run to run.
  ask "$anna" POST /bookings "$first_booking" first-booking
  ask "$boris" POST /bookings "$first_booking"
  ask "$boris" POST /bookings "{$(slot "$a3" 7 9)}"
  ask "$anna" POST /bookings "{$(slot "$quiet" 7 14), \"ends_at\": \"$(at 7 17)\"}"
  ask "$api_token" POST /bookings "{$(slot "$a2" 21 10)}"
  keep='{desk, starts_at, ends_at, status}' ask "$anna" POST /bookings "{$(slot "$a2" 21 10)}"
  ask "" POST /sessions "{$(credentials anna)}"
  ask "$vera" PUT /admin/password-sign-in '{"enabled": true}'
  ask "" POST /sessions '{"email": "anna@example.com", "password": "not-her-password"}'
  keep='{token_type}' ask "" POST /sessions "{$(credentials anna)}"
  keep='{token_type}' ask "" POST /sessions/refresh "$(jq -c '{refresh_token}' <<<"$anna_session")"
  ask "" POST /sessions "{$(credentials vera)}"
  keep='{token_type}' ask "" POST /sessions "{$(credentials vera), \"code\": \"$recovery_code\"}"
  ask "" POST /password-resets/confirm "{\"token\": \"$password_reset\", \"password\": \"another-password-of-a-test\"}"
  ask "" POST /users "{$(credentials dina)}"
  keep='{email, role}' ask "" POST /users "{$(credentials dina), \"invite\": \"$invite\"}"
  use_format_8
  use_format_9
  use_format_10
  use_format_11
  use_format_12
  use_new_letters
  clear_fields
}

ask_about_format_8() {
  local path
  for path in '/me/plan?month=2090-03' '/me/plan?month=2090-05' '/me/team?month=2090-03' '/me/team/bookings?month=2090-03' \
    '/bookings?attending=true'; do
    ask "$boris" GET "$path"
  done
  for path in /me/team/invitations "/bookings/$meeting" "/bookings/series/$monthly" /spaces/forum /spaces/forum/visitors; do
    ask "$anna" GET "$path"
  done
  ask "$vera" GET '/spaces/forum/visitors?date=2090-03-07'
  for path in teams 'users?team=Acme' users/boris@example.com/passes devices spaces/forum/export 'usage?month=2090-03&by=team' \
    'bookings?space=forum&limit=100' 'bookings?space=forum&approval=pending'; do
    ask "$vera" GET "/admin/$path"
  done
}

# Writes that depend on the records of format 8. Passwords must be on.
use_format_8() {
  ask "$anna" POST /bookings "{$(slot "$team_desk" 14 16)}"
  keep='{team, manages_team}' ask "$anna" POST "/me/team/invitations/$team_invitation/accept"
  keep='{desk, status}' ask "$anna" POST /bookings "{$(slot "$team_desk" 14 16)}"
  ask "$anna" POST /bookings "{$(slot "$meeting_room" 14 17)}"
  ask "$anna" POST /bookings "{$(slot "$event_room" 14 17)}"
  keep='{id, approval, answers}' ask "$vera" POST "/bookings/$pending/approve"
  ask "" POST /requests/confirm "{\"token\": \"$public_request\"}"
  keep='{id, status}' ask "" POST /requests/withdraw "{\"token\": \"$public_request\"}"
  ask "$door" POST /spaces/forum/entries '{"email": "client@example.org"}'
  ask "$door" POST /spaces/forum/entries '{"email": "inspector@example.org"}'
  ask "" POST /password-resets/confirm "{\"token\": \"$copied_link\", \"password\": \"another-password-of-a-test\"}"
  ask "" POST /email-verifications/confirm "{\"token\": \"$new_address\"}"
  keep='{email, email_verified}' ask "$anna" GET /me
}

ask_about_format_9() {
  local path
  for path in statements/{2089-01,2089-02,2089-03,2089-04,2090-03} 'usage?month=2089-01' users/olga@example.com spaces/attic/export \
    'bookings?space=attic&limit=100'; do
    ask "$vera" GET "/admin/$path"
  done
  for path in "/bookings/$january" "/bookings/$waiting_change" "/bookings/series/$weekly" /waitlist; do ask "$vera" GET "$path"; done
  keep='del(.index)' ask "$vera" GET '/admin/spaces/attic/analytics?from=2089-01&to=2089-02'
  ask "$boris" GET /me/statements/2090-03
  ask "" GET "${room_feed#/api/v1}"
}

# Writes that depend on the records of format 9.
use_format_9() {
  ask "$vera" POST /bookings "{$(slot "$studio_1" 16 10)}"
  keep='{desk, starts_at, approval, answers}' ask "$vera" POST "/bookings/$waiting_change/decline" '{"reason": "Painting"}'
  ask "$vera" POST /admin/statements/2090-02/close
}

ask_about_format_10() {
  local path
  for path in users/{ida,jan,kira}@example.com users/jan@example.com/passes 'users/kira@example.com/membership/end?until=2090-04-30' \
    statements/{2090-01,2090-02,2090-04} "desks/$leased_desk" spaces/garden/{export,blocks,archived} 'bookings?space=garden&limit=100'; do
    ask "$vera" GET "/admin/$path"
  done
  for path in "$corrected" "$ended" "series/$rolling" "series/$cancelled_series"; do ask "$vera" GET "/bookings/$path"; done
}

# Writes that depend on the records of format 10.
use_format_10() {
  local dates='{skipped, bookings: [.bookings[] | {id, starts_at, status}]}'
  ask "$vera" PATCH /admin/users/olga@example.com '{"plan": "Resident", "plan_from": "2089-02-01"}'
  ask "$vera" POST /admin/users/jan@example.com/membership/undo
  ask "$vera" GET /admin/users/jan@example.com/passes

  keep='{id, starts_at}' ask "$vera" POST "/bookings/$moved_date/undo"
  keep=$dates ask "$vera" GET "/bookings/series/$rolling"
  keep=$dates ask "$vera" POST "/bookings/series/$cancelled_series/restore" '{}'

  keep='{status}' ask "$vera" POST "/bookings/$wanted/cancel"
  keep='{items: [.items[] | {starts_at, status, title}]}' ask "$vera" GET "/admin/bookings?space=garden&desk=$gazebo"
}

ask_about_format_11() {
  local path
  for path in prices invoicing 'invoicing?month=2090-01' 'sales?user=lev@example.com' 'sales?team=Sailors' "sales?booking=$absent_customer" \
    users/{lev,mila,nina,oleg,rita,sofia}@example.com teams/{Sailors,Divers} statements/2090-{05,09} "desks/"{"$bridge","$cabin","$rented_desk"} \
    spaces/harbour/{messages,export} spaces/{nevsky,garden}/waitlist 'bookings?space=harbour&limit=100' \
    'exports/invoices?month=2090-'{02,03,04,'03&fees=false'} exports/{statement,charges}'?month=2090-03' exports/members \
    'exports/desks?space=harbour'; do
    ask "$vera" GET "/admin/$path"
  done
  for path in "$overridden" "$absent_customer" "$paused_booking" series "series/$retried" "series/$handed_over"; do
    ask "$vera" GET "/bookings/$path"
  done
  ask "$anna" GET "/bookings/$overridden"
  ask "$anna" GET /admin/prices
  ask "$boris" GET '/me/charges?month=2090-03'

  keep='del(.bookings[].index)' ask "$vera" PUT '/admin/prices/RES?dry_run=true' '{"amount": "300", "from": "2090-03"}'
  keep='del(.bookings[].index)' ask "$vera" PATCH '/admin/users/lev@example.com?dry_run=true' '{"plan": "Hourly", "plan_from": "2090-03-15"}'
  keep='del(.bookings[].index)' ask "$vera" POST '/admin/teams/Sailors/end?dry_run=true' '{"until": "2090-03-15", "cancel_bookings": true}'
}

# Writes that depend on the records of format 11. February is closed by now.
use_format_11() {
  local dates='{skipped, bookings: [.bookings[] | {starts_at, status}]}'
  ask "$vera" PUT /admin/prices/RES '{"amount": "1", "from": "2090-02"}'
  ask "$vera" PATCH "/admin/sales/$locker" '{"until": null}'
  ask "$vera" GET '/admin/exports/invoices?month=2090-02'

  ask "$vera" POST /bookings "{$(slot "$pier" 22 10), \"user\": \"nina@example.com\"}"
  ask "$vera" POST /admin/users/nina@example.com/membership/resume '{"from": "2090-03-20"}'
  keep='{id, status}' ask "$vera" GET "/bookings/$paused_booking"
  ask "$vera" POST /admin/users/mila@example.com/membership/undo

  keep='{email}' ask "" POST /users "{$(credentials timur), \"invite\": \"$invite_with_plan\"}"
  keep='{plan, next_plan}' ask "$vera" GET /admin/users/timur@example.com

  ask "$vera" POST /bookings "{$(slot "$bridge" 9 10), \"ends_at\": \"$(at 9 13)\"}"
  keep=$dates ask "$vera" PATCH "/bookings/series/$retried" '{"include": ["2090-03-17"], "skip_conflicts": true}'
}

ask_about_format_12() {
  local path
  for path in customers "customers/$school" 'customers?q=school' "sales?customer=$school&month=2090-03" 'sales?team=Weavers&month=2090-03' \
    teams/Weavers users/{yuri,wanda,xaver}@example.com 'invoices?month='{2089-01,2090-01,2090-02,2090-03,2090-04} \
    'exports/invoices?month=2090-01'{,'&program='{xero,quickbooks,invoice_ninja}} spaces/mill/export 'bookings?space=mill&limit=100'; do
    ask "$vera" GET "/admin/$path"
  done
  ask "$vera" GET "/bookings/series/$evening_class"
  ask "$reading_token" GET /admin/invoicing
  ask "$reading_token" GET /admin/webhooks
}

# Writes that depend on the records of format 12. February is closed by now.
use_format_12() {
  local name booking='{desk, starts_at, status, guest}'
  ask "$vera" GET '/admin/invoices?month=2090-02'
  ask "$vera" PATCH /admin/invoicing '{"number_prefix": "F-", "next_number": 212}'
  ask "$reading_token" PATCH /admin/invoicing '{"due_days": 5}'

  # The school is found by the address of the customer who was merged into it.
  keep=$booking ask "$vera" POST /bookings "$(for_customer "$loom" 24 10 '"name": "Somebody", "email": "teacher@example.org"')"
  ask "$vera" GET /admin/customers

  ask "$vera" POST /bookings "{$(slot "$spindle" 24 10), \"user\": \"wanda@example.com\", \"max_amount\": \"0.01\"}"
  ask "$vera" POST /bookings "{$(slot "$loom" 25 10), \"ends_at\": \"$(at 25 15)\"}"
  ask "$vera" POST /bookings "{$(slot "$spindle" 26 15)}"
  keep='{unit, amount, code}' ask "$vera" POST /admin/users/wanda@example.com/passes '{"code": "TEN"}'
  ask "$vera" POST "/bookings/$priced_booking/waive" '{"reason": "Noise"}'

  # The link has two uses.
  for name in xenia zahar yana; do keep='{email}' ask "" POST /users "{$(credentials "$name"), \"invite\": \"$join_link\"}"; done
}

# In a `PATCH`, `null` clears a field, and the fields that are left out keep their values.
clear_fields() {
  ask "$vera" PATCH /admin/users/boris@example.com '{"phone": null, "next_plan": null}'
  ask "$vera" PATCH /admin/users/kira@example.com '{"plan_until": null}'
  ask "$vera" PATCH /admin/teams/Florists '{"customer_ref": null, "until": null}'
  ask "$vera" PATCH /admin/teams/Sailors '{"billing_email": null}'
  ask "$vera" PATCH /admin/plans/Flex%2040 '{"hours_per_month": null}'
  ask "$vera" PATCH "/admin/desks/$cabin" '{"code": null}'
  ask "$vera" PATCH "/admin/desks/$library" '{"approval": null}'
  ask "$vera" PATCH "/admin/desks/$leased_desk" '{"assigned_until": null}'
  ask "$vera" PATCH /admin/settings '{"default_plan": null, "imprint_url": null}'
  ask "$vera" PATCH /admin/spaces/harbour/messages '{"arrival_instructions": null}'
  ask "$vera" PATCH /admin/teams/Weavers '{"billing": {"vat_number": null}}'
  ask "$vera" PATCH "/admin/customers/$school" '{"email": null, "billing": {"reference": null}}'
  ask "$vera" PATCH /admin/invoicing '{"program": null, "number_prefix": null}'
  keep='{title, description}' ask "$vera" PATCH "/bookings/series/$weekly" '{"title": null}'
  keep='{title}' ask "$vera" PATCH "/bookings/$overridden" '{"description": null}'
}
