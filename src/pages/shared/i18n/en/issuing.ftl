## Issued invoices

invoice-now = Invoice now
invoice-back = Back
invoices-issued = Invoices
invoices-none = None has been issued yet.
invoice-numbered = Invoice { $number }
credit-note-numbered = Credit note { $number }
invoice-dates = Dated { $date } · due { $due }
invoice-is-net = Net amounts. The invoice that you are sent adds any tax.
invoice-covers = What it covers
invoice-covers-usual = All that this month’s closing would invoice
invoice-covers-until = All up to the end of { $month }
invoice-gets-number = It gets the number { $number }.
invoice-is-final = An issued invoice can’t be changed. The next one corrects it.
invoice-preview-again = Update the preview
invoice-issue = Issue the invoice
credit-note-issue = Issue the credit note
invoice-issued = Issued. Export it for your accounting program, which sends it.
invoice-nothing-due = Nothing is due that is not on an invoice already.
invoice-no-address = It has no postal address. Add one first if it needs it: an issued invoice keeps its recipient.
invoice-team-hint = A team is invoiced for its members only if its page says that it pays for them.
invoice-unpriced = Lines without a price, which stay in the draft: { $count }.
invoice-never-changes = It never changes. If it is wrong, correct the booking or the plan, or add a credit, and invoice again. It is also in its month’s file:
invoice-not-sent = Mesto does not send it or record its payment. Import its file into your accounting program, which does both.
invoice-issued-early = Invoiced early
invoice-left = Left to invoice
invoices-early = Issued before the closing: { $count }
invoices-without-early = Without the invoices issued before the closing
export-invoices = Export invoices
export-other-formats = Other formats
export-lacking = { $file }, less { $count } to enter by hand
field-program-lacks-invoices = The file would lack invoices that your program can’t import. The things to check name them.
field-total-changed = The invoice has changed. Check it again before you issue it.
field-date-invoiced-elsewhere = Your former program has invoiced that month. Choose a later date.
field-number-prefix-wrong-year = Last year has an open month, whose invoices would get this year. Close it first, or write {"{"}year{"}"} for the year.
problem-nothing-to-invoice = There is nothing to invoice
problem-nothing-to-invoice-why = All that is due is on an invoice already.
problem-already-invoiced = An invoice has been issued for that month
problem-already-invoiced-why = So it keeps its currency, and can’t count as invoiced by another program.
kind-invoice-issued = Invoice issued
check-credited-twice = A fee comes back beside a credit
check-credited-twice-why = If the credit was for the same days, they are given back twice.
check-show-credit = Show the credit
review-fee-not-paid-by-team = The team does not get the fee for { $month }: a whole month’s fee stays with whoever pays on its first day. For the team to pay, let the team and this member’s place in it begin on the 1st.
erase-invoices-kept-years = Invoices keep the name and the billing details for { $count } years, as bookkeeping needs.
erase-invoices-kept-days = Invoices keep the name and the billing details for { $count } days.

## Moving in

invoicing-moving-in = Former program
moving-in-question = Until when has your former program invoiced the fees?
moving-in-hint = Mesto invoices your present and imported members from the day after. Skip this if you had no other program.
moving-in-why = Some members began before this month. What another program has invoiced is not owed again here.
moving-in-is = Your former program has invoiced the fees until { $date }
moving-in-none = None: Mesto invoices every fee
import-field-billing-name = Name on invoices
import-field-billing-address = Billing address
import-field-billing-postcode = Postcode
import-field-billing-city = City
import-field-billing-country = Country
import-field-vat-number = VAT number
import-field-billing-reference = Billing reference
import-unread-columns = Not imported: { $headers }.

## Offices

offices = Offices
office-team = Or a team that rents it
office-team-hint = Its members come in and book it for nothing, and the month’s price is on its invoice. Set that under Price.
field-team-conflict = Name a member or a team, not both.
problem-rented-by-month = This room is rented by the month
problem-rented-by-month-why = It has no price for an hour. Staff can book it at an agreed amount.
kind-office-changed = Rental of an office changed

## Notice

notice = End my membership
notice-earliest = { $date } at the earliest.
notice-why = You owe your fees until that day, and your later bookings are cancelled. The staff are told, and only they can take it back.
notice-give = Give notice
erase-ends-membership = Your membership ends with the account. You still owe this month, or up to the last day of your notice, and the staff are told.
notice-given = You have given notice. Your last day is { $date }.
problem-notice-too-early = Your membership can’t end so early
problem-notice-too-early-why = Choose the end of this month or a later day, and no day within a fixed term.
problem-already-leaving = Your membership has a last day already
problem-already-leaving-why = Only the staff can change it.
problem-fixed-term = Your plan has a fixed term
problem-fixed-term-why = Ask the staff to end it, or to delete your account.
kind-notice-email-due = Owner told of a notice

## A new member

new-member = New member
new-member-invite = Email them a link to set a password
new-member-add = Add the member
new-member-add-and-invoice = Add and invoice
