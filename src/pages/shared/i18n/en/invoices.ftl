## The lines of an invoice

line-fee-for = { $name } for { $month }
line-fee-in-advance = Monthly fee, in advance
line-monthly-in-advance = Monthly, in advance
line-given-back = given back
line-added = added since the last invoice
line-taken-back = taken back
line-change-of-fee = Change of a fee
charge = Charge
credit = Credit
credit-note = Credit note
month-invoice = invoice { $number }
month-credit-note = credit note { $number }
review-fee-for = { $line }, for { $month }
review-fee-for-next = { $line }, for the month after
review-fee-for-same = { $line }, for the same month
review-change-of-fee = { $line }, change of the fee for { $month }

## Month's end

total = Total
total-fees = Fees
total-fees-in-advance = Fees, in advance
total-rooms-and-desks = Rooms and desks
total-extras-and-credits = Extras and credits
payers = { $count ->
    [one] { $count } payer
   *[other] { $count } payers
}
payers-owe-nothing = Owe nothing
export-for = Export for { $program }
export-preview-for = Export for { $program } (preview)
export-preview-why = Until the month is closed, the file is a preview. Its invoices have numbers of their own, so a trial import takes no real number.
export-part = { $file }, part { $part } of { $parts }
export-name-program = Name your accounting program…
field-month-no-price = Something in this month has no price, so the file would be incomplete. Set it under the things to check at month’s end. It may be 0.
close-numbers = Invoices get their numbers now. The next one is { $number }.
close-earlier = This also closes earlier months that have invoices: { $months }.
close-unchecked = A closed month can't get new names, customer numbers, codes or fees. A code's missing price can still be added.
first-month-before = Another program has invoiced this month, so it has no amounts here.

## Things to check

check-no-price-why = Not in the total.
check-no-code = No price: { $line }
check-no-code-closed = Its month is closed. If something is owed, add a charge to the next invoice.
check-pass-why = Unless it was a gift, take it back and give one from the price list.
check-no-fee = { $plan } has no fee
check-no-fee-why = Nothing is invoiced for it. Enter 0 if it is free.
check-desk-without-price = An assigned desk has no price, and its member pays no fee
check-extra-why = It is still invoiced.
check-no-currency = Your invoices have no currency
check-no-currency-why = Their amounts are plain numbers.
check-no-account = Some lines have no account
check-no-tax = Some lines have no tax rate
check-no-percentage = The tax rate “{ $tax }” names no percentage
check-no-percentage-why = Invoice Ninja would charge no tax. Use a name such as “VAT 20%”.
check-by-hand = To enter in { $program } by hand
check-by-hand-why = Not in the file, because a credit exceeds the charges with its account and tax rate.
check-too-long = Too long for one file of { $program }
check-too-long-why = Split the invoice in its file before you import it.
check-no-number-of = { $name } has no customer number
check-no-number-why = Their invoice would have no reference.
check-namesakes-why = Give one of them another name on invoices.
check-namesakes-closed = This month keeps its names, so change one in the file. A new name on invoices is for later months.
check-add-number = Add number
check-add-charge = Add a charge
check-show-invoice = Show invoice
check-show-passes = Show passes
check-end-extra = End it
check-set-currency = Set the currency
check-set-default = Set a default
check-change-tax = Change the name
check-change-price = Open the price
check-change-name = Change a name

## Charges and credits

charge-add = Add a charge or credit
charge-kind = What is it?
charge-kind-charge = A charge: they pay more
charge-kind-credit = A credit: they pay less
charge-month = On the invoice for
charge-monthly = Repeat it every month
charge-last-month = Last month (optional)
charge-last-month-hint = The last invoice that has it. If blank, it goes on until you end it.
charge-in-advance-hint = Like your fees, a monthly amount is for the month after its invoice.
charge-paid-by-team = { $team } pays for this member, so it goes on the invoice of { $team }.
charge-monthly-paid-by-team = A monthly amount goes on the invoice of { $team } while it pays for this member.
charge-save = Add to the invoice
charge-earlier = Earlier extras, charges and credits
charge-added = “{ $text }” is on the invoice of { $name } for { $month }.
field-amount-zero = Enter an amount other than 0.
field-amount-negative-charge = A charge has no minus. To take something off, choose a credit.
field-last-month-before-start = The last month can't be before the first.

## Billing details

billing-details = Billing details
billing-none = None, such as an address or a VAT number.
billing-name = Name on invoices
billing-name-hint = If blank, it is { $name }.
billing-name-is = Your invoices are addressed to { $name }. To change that, ask the staff.
billing-address = Postal address
billing-vat-number = VAT number
billing-reference = Their reference
billing-reference-hint = Such as the number of a purchase order.
billing-hint = An issued invoice keeps the details that it had.

## The settings of invoices

invoicing = Invoicing
invoicing-why = Mesto drafts each month’s invoices. Your accounting program adds the tax and sends them.
invoicing-terms = Currency and fees
invoicing-in-advance = Fees in advance
fees-timing = Monthly fees are invoiced
fees-afterwards = When their month has ended
fees-in-advance = In advance
fees-timing-hint = In advance, the invoice for March has March’s bookings and April’s fees. Later changes reach the next invoice by themselves.
review-two-fees = The invoices for { $month } have two months’ fees, once: those for { $month } and those for { $next }.
review-no-fee = The invoices for { $month } no longer have the fees for { $next }. No fee is invoiced twice.
invoicing-program = Accounting program
program-none = None, or another one
default-account = Default account
default-account-hint = For Xero, an account code such as 200. For QuickBooks, a product or service.
default-tax = Default tax rate
default-tax-hint = Its name, exactly as your program has it.
defaults-hint = The defaults are for every line whose price names none, in all open months.
invoicing-numbers = Invoice numbers
numbers-none = Made from the month and the payer, not in sequence
numbers-next-is = In sequence; the next is { $number }
numbers-prefix = Prefix (optional)
numbers-next = Next number
numbers-hint = Invoices are numbered without gaps: F- and 212 give F-0212. With {"{"}year{"}"} in the prefix, each year begins with 1. To stop, clear the next number.
limit-invoice-number = An invoice already has this number, or a higher one. Enter a higher number, or another prefix.
check-no-name = Invoices without a name
check-no-name-why = The name is erased, so the file has the payer's id in its place.
charge-item = Account and tax rate
charge-item-none = The usual ones
charge-item-hint = To give a deposit or a sale back, choose its item.
check-credit-in-pause = A monthly credit goes on during a pause
check-credit-why = It is paid out, although there is no fee.
