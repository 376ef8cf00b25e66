## The amount of a booking

row-amount = Amount
row-amount-of-dates = { $count ->
    [1] Amount for this date
   *[other] Amount for these { $count } dates
}
row-amount-to-come = { $count ->
    [1] Amount for the date to come
   *[other] Amount for the { $count } dates to come
}
amount-nothing = Nothing to pay
amount-still-counts = Nothing to pay. The time still counts as used.
amount-included = Included
amount-net = { $amount } net
amount-of-team = { $amount } net, on your team's invoice
amount-unpriced = Some of this time is not included. It has no price yet, and may be invoiced.
amount-with-sign = { $sign }{ $amount }
amount-with-code = { $code } { $amount }
amount-decimal-mark = { "." }
tariff-day = the day’s price
tariff-agreed = agreed
tariff-percent-off = { $percent }% off
