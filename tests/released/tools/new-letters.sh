# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with fill.sh and questions.sh
# Names with letters that Unicode 18 adds or gives another case, and the questions about them. The compiler of 0.7.0 has Unicode 17,
# and its ICU library has 18. So that release keeps such customers and codes apart, but not plans, teams, desks or domains.

# Each capital is new. Of the small letters, only the last one is. They are written as UTF-8, which needs no locale.
readonly capital_omega=$'\xea\x9f\x9d' small_omega=$'\xc9\xb7'                  # U+A7DD, U+0277
readonly capital_r=$'\xea\x9f\xa2' small_r=$'\xc9\xbc'                          # U+A7E2, U+027C
readonly capital_script=$'\xea\xad\xac' small_script=$'\xea\xad\x8b'            # U+AB6C, U+AB4B
readonly capital_astral=$'\xf0\x9d\xbd\x80' small_astral=$'\xf0\x9d\xbd\x81'    # U+1DF40, U+1DF41

readonly new_capitals=$capital_omega$capital_r$capital_script$capital_astral
readonly new_smalls=$small_omega$small_r$small_script$small_astral
readonly twin_customers=("Studio $capital_omega" "Studio $small_omega" "Atelier $capital_astral" "Atelier $small_astral")

in_url() { jq -rn --arg text "$1" '$text | @uri'; }

# book_for_twins DAY COMMAND: `call` or `ask`.
book_for_twins() {
  local name hour=9
  for name in "${twin_customers[@]}"; do
    "$2" "$vera" POST /bookings "$(for_customer "$loom" "$1" "$hour" "\"name\": \"$name\"")"
    hour=$((hour + 1))
  done
}

fill_new_letters() {
  book_for_twins 13 call

  call "$vera" PUT "/admin/prices/$(in_url "P$new_capitals")" '{"amount": "10"}'
  call "$vera" PUT "/admin/prices/$(in_url "P$new_smalls")" '{"amount": "11"}'
  call "$vera" POST /admin/plans "{\"name\": \"Plan $new_capitals\", \"code\": \"P$new_capitals\"}"
  call "$vera" POST /admin/teams "{\"name\": \"Team $new_capitals\"}"
  printf '%s\n' hall,label,x,y "Main,D-$new_capitals,500,100" | upload POST '/admin/imports/desks?space=mill'

  printf '%s\n' email,name,plan,team "uni@example.com,Uni $new_capitals,Plan $new_capitals,Team $new_smalls" \
    "uni@$capital_omega.example.com,Uni $new_smalls,Plan $new_smalls,Team $new_capitals" | upload POST /admin/imports/members
  call "$operator" PUT /admin/users/uni@example.com/password "{\"password\": \"a-password-$new_capitals\"}"
}

ask_about_new_letters() {
  local letters name
  for letters in "$new_capitals" "$new_smalls"; do
    ask "$vera" GET "/admin/plans/$(in_url "Plan $letters")"
    ask "$vera" GET "/admin/teams/$(in_url "Team $letters")"
    ask "$vera" GET "/admin/users?team=$(in_url "Team $letters")"
    ask "$vera" GET "/admin/users?q=$(in_url "$letters")"
  done
  for name in "${twin_customers[@]}"; do ask "$vera" GET "/admin/customers?q=$(in_url "$name")"; done
  for name in example.com {"$small_omega","$capital_omega"}.example.com; do ask "$vera" GET "/admin/users/$(in_url "uni@$name")"; done
}

# Passwords must be on.
use_new_letters() {
  local letters address
  keep='{starts_at, status, guest}' book_for_twins 14 ask
  ask "$vera" GET /admin/customers

  for letters in "$new_capitals" "$new_smalls"; do
    keep='{token_type}' ask "" POST /sessions "{\"email\": \"uni@example.com\", \"password\": \"a-password-$letters\"}"
    ask "$vera" POST /admin/teams "{\"name\": \"Team $letters\"}"
    ask "$vera" POST /admin/plans "{\"name\": \"Plan $letters\"}"
    keep='{code, has_price}' ask "$vera" POST /admin/sales "{\"code\": \"P$letters\", \"user\": \"uni@example.com\"}"
  done

  keep='del(.lines[].payer)' ask "$vera" GET /admin/statements/2090-03

  for address in {"$capital_omega","$small_omega"}@example.org uni@{"$capital_omega","$small_omega","$small_script","$small_astral"}.example.org; do
    keep='{email}' ask "$vera" POST /admin/invites "{\"email\": \"$address\"}"
  done
}
