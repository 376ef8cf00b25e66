## The amount on a form and on a booking

amount-included = { $time } enthalten
amount-without-price = { $time } noch ohne Preis
amount-unpriced = Nicht enthalten: { $amount } im { $month }. Das kann in Rechnung gestellt werden.
amount-net = { $amount } netto
amount-same = { $amount } (wie bisher)
amount-more = { $amount } ({ $difference } mehr als bisher)
amount-less = { $amount } ({ $difference } weniger als bisher)
amount-undecided = Bis zu { $amount } mehr, sobald über die angefragte Änderung entschieden ist.
amount-at-most = Ein Platz von der Warteliste kostet höchstens { $amount } netto.
amount-only-if-free = Ein Platz von der Warteliste wird nur gebucht, wenn er Sie nichts kostet.
amount-invoiced = Der Betrag kommt auf die Monatsrechnung.
amount-invoiced-to-you = Der Betrag kommt auf Ihre Rechnung.
amount-invoiced-to-member = Der Betrag kommt auf die Rechnung des Mitglieds.
amount-invoiced-to-team = Der Betrag kommt auf die Rechnung des Teams.
amount-invoiced-to-customer = Der Betrag kommt auf die Rechnung des Kunden.
amount-of-booking = Betrag
amount-an-hour = { $amount } pro Stunde
amount-a-day = { $amount } pro Tag
amount-a-month = { $amount } pro Monat

## A button with its amount. $action is its other words, such as "Book", and must come first.

amount-for = { $action } für { $amount }
amount-for-up-to = { $action } für bis zu { $amount }

## An amount that has not been agreed to

amount-title = Betrag prüfen
amount-confirm = Bestätigen
amount-check = Noch ist nichts gespeichert. Bitte prüfen Sie den Betrag.
amount-risen = Der Betrag ist inzwischen gestiegen. Noch ist nichts gespeichert.
amount-is-higher = Es würde mehr kosten als angezeigt.
series-price-risen = Ein Preis ist seit Ihrer Zustimmung gestiegen. Termine, die mehr kosten, fallen aus.
series-would-cost = Er würde { $amount } kosten
series-costs-hint = Sonst werden solche Termine ausgelassen. Keiner kostet mehr als zu den heutigen Preisen.
series-agree-to-price = Zum neuen Preis fortsetzen

## A payer's own month

month-left = Übrig im { $month }
month-prices = Preise
month-more = Darüber hinaus: { $price }
month-own-costs = Ihre Preise und Ihre Kosten in diesem Monat
month-so-far = Bisher in diesem Monat
month-fee = Monatsbeitrag
month-corrects = Korrektur für { $month }
month-paid-by-team = Zahlt Ihr Team
month-is-open = Nettobeträge, einschließlich kommender Buchungen. Sie können sich bis zum Monatsabschluss ändern.
month-is-final = Nettobeträge. Der Monat ist abgeschlossen, sie sind endgültig.
month-earlier = Frühere Monate
month-not-final = noch nicht endgültig

## A refusal

problem-amount-exceeded = Der Betrag ist gestiegen
problem-amount-exceeded-why = Es würde mehr kosten als angezeigt, daher wurde nichts gebucht.
problem-costs-another-member = Jemand anderes müsste zahlen
problem-costs-another-member-why = Ein Platz würde eine andere Person Geld oder einen Pass kosten. Bitten Sie sie, selbst zu buchen.

## Cancelling, and a missed check-in

amount-after-cancelling = Nach der Stornierung zu zahlen:
cancel-question-several = Diese Buchungen stornieren?
cancel-confirm-several = Buchungen stornieren
customer-cancel-until = Stornieren können Sie bis { $time }.
customer-owed-later = Danach sind { $amount } netto zu zahlen.
no-show-charged = Eine versäumte Buchung wird trotzdem berechnet.
no-show-counts = Eine versäumte Buchung wird trotzdem auf das Kontingent angerechnet.
no-show-owed = Die versäumte Buchung wird berechnet: { $amount } netto.
