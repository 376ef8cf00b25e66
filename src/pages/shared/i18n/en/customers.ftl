# Outside customers

customers = Outside customers
customers-why = People without an account who have booked. To book for one, choose “For an outside customer” on the booking form.
customers-none = No customer was found.
customer-find = Name or address
customer-last = Latest booking
customer-last-booking = latest booking { $date }
customer-new = New customer
customer-known = This goes on the invoice of { $name }, whom you know already.
customer-another = This is another customer, with their own invoice
customer-gets-link = They are emailed a link, with which they check in. It shows the title and the agenda.
customer-no-link = They get no link by email, so the booking stays even if nobody checks in.
customer-no-mail-server = Email is not set up here, so no link reaches them, and the booking stays even if nobody checks in.
customer-correct = Correct the name or address
undelivered = Email not delivered
undelivered-to = An email to { $name } was not delivered
undelivered-advice = Check the address, or get in touch another way.
customer-correct-why = In a series, this holds for all dates. A new address gets the confirmation, and the link that went to the old one stops working.
customer-correct-why-no-mail = In a series, this holds for all dates.
customer-all-bookings = The customer's page
customer-change-hint = Their bookings follow. A new address gets the confirmations, and links that went to the old one stop working.
customer-change-hint-no-mail = Their bookings follow.
customer-merge = Merge into another customer…
customer-merge-title = Merge { $name } into another customer
customer-merge-why = The customer whom you choose stays, and gets the bookings and extras of all open months. Closed invoices don't change. You can't undo this.
customer-merge-into = Merge into { $name }
customer-erase = Erase this customer…
customer-erase-why = Their upcoming bookings are cancelled without an email. Their name and address stay only on invoices, for as long as your settings keep names there. You can't undo this.
customer-erase-confirm = Erase for good
admin-done-customer-erased = The customer is erased.
admin-done-customer-merged = The customers are merged.
kind-customer-changed = Outside customer corrected
kind-customers-merged = Outside customers merged
kind-customer-erased = Outside customer erased
override-displaces = { $name } has a series here at this time ({ $rule }). If you book, it skips this date.

# The page of a customer's link

customer-questions = Questions? Write to
customer-cancel = Cancel this booking
customer-cancel-date = Cancel this date
customer-cancel-confirm = Yes, cancel it
