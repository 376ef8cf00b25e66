# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with fill.sh and questions.sh
# The records of format 12.

# At `$fake_past`. Yuri's second hour is overage of his team, and his January will be anonymous.
fill_past_overage() {
  local yuri
  yuri=$(sign_up yuri Yuri | field access_token)
  call "$operator" PATCH /admin/invoicing '{"currency": "EUR"}'
  call "$operator" PUT /admin/prices/OVER '{"amount": "7.50"}'
  call "$operator" POST /admin/teams \
    '{"name": "Weavers", "allowances": [{"unit": "hours", "amount": 1, "kinds": ["desk"], "overage": true, "code": "OVER"}]}'
  call "$operator" PATCH /admin/users/yuri@example.com '{"team": "Weavers"}'
  book_in_past "$yuri" 01-13
}

# At `$fake_past`. Only a member without dates has a list of the teams that they have left. Format 12 gives dates to whoever has a team
# and changes it, so Xaver gets his next team before his first.
fill_past_change_of_team() {
  printf 'email,name\nxaver@example.com,Xaver\n' | upload POST /admin/imports/members
  call "$operator" PATCH /admin/users/xaver@example.com '{"next_team": {"team": "Weavers", "from": "2089-02-01"}}'
  call "$operator" PATCH /admin/users/xaver@example.com '{"team": "Founders"}'
}

# Before `fill_format_10`, which closes January. Its numbered invoices then have February's fees, of which one has no price in January.
prepare_fees_in_advance() {
  call "$operator" PATCH /admin/invoicing '{"fees_in_advance": true, "from": "2090-01"}'
  call "$operator" PATCH /admin/invoicing '{"program": "xero", "account": "200", "tax": "VAT 7", "number_prefix": "F-", "next_number": 212}'
  call "$operator" PUT /admin/prices/WEAVE '{"amount": "310", "description": "Weaver"}'
  call "$operator" PUT /admin/prices/DYE '{"amount": "56", "from": "2090-02"}'
  call "$operator" POST /admin/plans '{"name": "Weaver", "code": "WEAVE"}'
  call "$operator" POST /admin/plans '{"name": "Dyer", "code": "DYE"}'

  call "$operator" PATCH /admin/teams/Weavers '{"pays_for_members": true, "pays_from": "2090-01",
    "billing": {"name": "Weber KG", "address": "Kanalweg 12\nBerlin", "vat_number": "DE1", "reference": "PO-7"}}'
  call "$operator" PATCH /admin/users/yuri@example.com '{"plan": "Weaver", "plan_from": "2090-01-17"}'

  printf '%s\n' email,name,plan,start_date,later_plans 'wanda@example.com,Wanda,Weaver,2090-01-01,2090-02-01.. Dyer' |
    upload POST /admin/imports/members
}

# After `fill_format_11`: the older kinds of records that the new ones refer to.
prepare_format_12() {
  call "$operator" POST /admin/spaces "$(jq -n '{
    slug: "mill", name: "Mill", time_zone: "Etc/GMT-3",
    opening_hours: ([{key: ("mon", "tue", "wed", "thu", "fri", "sat", "sun"), value: [["08:00", "20:00"]]}] | from_entries),
    closures: [{date: "2090-03-26", closed_from: "13:00"}],
    rules: {days_ahead: 30, longest_minutes: 240, hours_per_day: 6},
    halls: [{
      name: "Main", plan: {width: 900, height: 600},
      desks: [{label: "Spindle", x: 100, y: 100}, {label: "Loom", x: 200, y: 400, kind: "room", capacity: 4}]}]}')"
  read -r spindle loom < <(call "" GET /spaces/mill | jq -r '[.halls[0].desks[].id] | join(" ")')

  printf 'email,name\nquinn@example.com,Quinn\n' | upload POST /admin/imports/members
  call "$operator" PUT /admin/users/quinn@example.com/role '{"role": "front_desk", "space": "mill"}'
  subscribe_to_sales
}

# A webhook gets the events of sales, prices and customers only if it names them. After `subscribe_to_dates`.
subscribe_to_sales() {
  call "$operator" PATCH "/admin/webhooks/$webhook" "$(call "$operator" GET "/admin/webhooks/$webhook" | jq '{events: (.events + [
    "extra_saved", "extra_removed", "price_changed", "invoicing_changed", "billing_changed", "membership_updated",
    "customer_changed", "customers_merged", "customer_erased"])}')"
}

# Wanda's first booking keeps the first price, and Yuri's is overage of his team.
fill_rates() {
  call "$vera" PUT /admin/prices/HOUR '{"amount": "4"}'
  call "$vera" PUT /admin/prices/TEN '{"amount": "120", "pass": {"unit": "days", "amount": 10, "kinds": ["desk"], "valid_days": 90}}'
  call "$vera" PATCH /admin/invoicing '{"rates": [{"kinds": ["desk"], "unit": "hours", "code": "HOUR"}]}'
  priced_booking=$(call "$vera" POST /bookings "{$(slot "$spindle" 9 10), \"user\": \"wanda@example.com\", \"max_amount\": \"4\"}" | field id)
  call "$vera" PUT /admin/prices/HOUR '{"amount": "5"}'
  call "$vera" POST /bookings "{$(slot "$spindle" 10 10), \"user\": \"wanda@example.com\"}"
  call "$vera" POST /bookings "{$(slot "$spindle" 11 10), \"ends_at\": \"$(at 11 13)\", \"user\": \"yuri@example.com\"}"

  call "$vera" PATCH /admin/plans/Dyer '{"code": "WEAVE"}'
}

# January's invoice has Yuri's plan for all of February.
fill_credits() {
  call "$vera" PATCH /admin/users/yuri@example.com '{"plan": "Hourly", "plan_from": "2090-02-16"}'
  call "$vera" POST /admin/sales '{"team": "Weavers", "unit_amount": "-30", "description": "Goodwill"}'
  call "$vera" PATCH /admin/users/wanda@example.com '{"billing": {"name": "Wanda Roth", "reference": "PO-8"}}'
}

# for_customer DESK DAY HOUR GUEST_MEMBERS [MORE_MEMBERS]: the body of a booking for an outside customer.
for_customer() { printf '{%s, "without_host": true, "guest": {%s}%s}' "$(slot "$1" "$2" "$3")" "$4" "${5:+, $5}"; }

# customer_id WORD: the oldest customer with this word in their name.
customer_id() { call "$vera" GET "/admin/customers?q=$1" | field id; }

fill_customers() {
  evening_class=$(call "$vera" POST /bookings/series \
    "$(for_customer "$loom" 9 18 '"name": "School", "email": "office@example.org"' '"every": "week", "until": "2090-03-23"')" | field id)
  school=$(customer_id school)
  call "$vera" PATCH "/admin/customers/$school" '{"billing": {"name": "School No. 5", "reference": "PO-9"}}'
  call "$vera" POST /admin/sales "{\"code\": \"LOCKER\", \"customer\": \"$school\"}"

  call "$vera" POST /bookings "$(for_customer "$loom" 10 10 '"name": "Teacher", "email": "teacher@example.org"')"
  call "$vera" POST "/admin/customers/$(customer_id teacher)/merge" "{\"into\": \"$school\"}"

  call "$vera" POST /bookings "$(for_customer "$loom" 11 10 '"name": "Passer-by"')"
  call "$vera" DELETE "/admin/customers/$(customer_id passer)"
}

fill_access() {
  join_link=$(call "$vera" POST /admin/invites '{"max_uses": 2}' | field token)
  reading_token=$(call "$vera" POST /me/tokens '{"name": "Accounts", "scopes": ["admin_read"]}' | field token)
  call "$vera" PATCH /admin/settings '{"allowed_origins": ["https://example.com"]}'
  call "$operator" DELETE /admin/users/quinn@example.com
}

fill_format_12() {
  fill_rates
  fill_credits
  fill_customers
  fill_access
}
