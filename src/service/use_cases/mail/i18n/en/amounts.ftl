## The amount of a booking

row-amount = Amount
row-amount-of-date = Amount for this date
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
