## The amount on a form and on a booking

amount-included = { $time } included
amount-without-price = { $time } without a price yet
amount-unpriced = { $amount } in { $month } is not included, and may be invoiced.
amount-net = { $amount } net
amount-same = { $amount } (the same as now)
amount-more = { $amount } ({ $difference } more than now)
amount-less = { $amount } ({ $difference } less than now)
amount-undecided = Up to { $amount } more, once staff have decided on the change that waits.
amount-at-most = A place from the waitlist will cost at most { $amount } net.
amount-only-if-free = A place from the waitlist is booked only if it costs you nothing.
amount-invoiced = It goes on the month's invoice.
amount-invoiced-to-you = It goes on your invoice.
amount-invoiced-to-member = It goes on the member's invoice.
amount-invoiced-to-team = It goes on the team's invoice.
amount-invoiced-to-customer = It goes on the customer's invoice.
amount-of-booking = Amount
amount-an-hour = { $amount } an hour
amount-a-day = { $amount } a day
amount-a-month = { $amount } a month

## A button with its amount. $action is its other words, such as "Book", and must come first.

amount-for = { $action } for { $amount }
amount-for-up-to = { $action } for up to { $amount }

## An amount that has not been agreed to

amount-title = Check the amount
amount-confirm = Confirm
amount-check = Nothing is saved yet. Please check the amount.
amount-risen = The amount has risen since you saw it. Nothing is saved yet.
amount-is-higher = It would cost more than was shown.
series-price-risen = A price has risen since you agreed to it, so dates that cost more are skipped.
series-would-cost = It would cost { $amount }
series-costs-hint = Otherwise such dates are skipped. None costs more than at today’s prices.
series-agree-to-price = Go on at the new price

## A payer's own month

month-left = Left in { $month }
month-prices = Prices
month-more = More: { $price }
month-own-costs = Your prices, and your costs this month
month-so-far = So far this month
month-fee = Monthly fee
month-corrects = Correction of { $month }
month-paid-by-team = Paid by your team
month-is-open = Net amounts, with the bookings still to come. They can change until the month is closed.
month-is-final = Net amounts. This month is closed, and they are final.
month-earlier = Earlier months
month-not-final = not final yet

## A refusal

problem-amount-exceeded = The amount has risen
problem-amount-exceeded-why = It would cost more than was shown, so nothing was booked.
problem-costs-another-member = Somebody else would have to pay
problem-costs-another-member-why = A desk would cost a colleague money or a pass. Ask them to book it themselves.

## Cancelling, and a missed check-in

amount-after-cancelling = Owed after cancelling:
cancel-question-several = Cancel these bookings?
cancel-confirm-several = Cancel bookings
customer-cancel-until = You can cancel until { $time }.
customer-owed-later = After that, { $amount } net is owed.
no-show-charged = A missed booking is charged all the same.
no-show-counts = A missed booking still counts against the allowance.
no-show-owed = The missed booking is charged: { $amount } net.
