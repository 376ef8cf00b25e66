## How an amount departs from the listed price

tariff-day = the day’s price
tariff-agreed = agreed
tariff-percent-off = { $percent }% off
tariff-bookings = { $count ->
    [one] { $count } booking
   *[other] { $count } bookings
}
tariff-with-cap = { $price }, at most { $amount } a day for one booking

## An amount that staff agree for a booking

agreed-amount = Agreed amount, net
agreed-amount-hint = It replaces the price, and uses no included time. Leave it empty for the usual price.
agreed-amount-of-dates-hint = For each date, in place of the price. Leave it empty for the usual price.
agreed-amount-set = Set the amount
notice-amount-set = The amount is set: { $name }, { $desk }, { $when }.
field-month-without-prices = Bookings have no amounts in this month.
problem-has-agreed-amount = An amount was agreed for this booking
problem-has-agreed-amount-why = It holds for this time and place. To change them, ask the staff, who confirm the amount or enter a new one.
kind-amount-agreed = Amount agreed
kind-usual-price-given = Usual price given
check-kept-prices = Bookings kept a price that today’s rules would not give
check-kept-amounts = { $amount } instead of { $usual }
