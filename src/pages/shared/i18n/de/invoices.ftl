## The lines of an invoice

line-fee-for = { $name } für { $month }
line-fee-in-advance = Monatsbeitrag, im Voraus
line-monthly-in-advance = Monatlich, im Voraus
line-given-back = gutgeschrieben
line-added = seit der letzten Rechnung hinzugekommen
line-taken-back = zurückgenommen
line-change-of-fee = Geänderter Beitrag
charge = Zusatzbetrag
credit = Gutschrift
credit-note = Rechnungskorrektur
month-invoice = Rechnung { $number }
month-credit-note = Rechnungskorrektur { $number }
review-fee-for = { $line }, für { $month }
review-fee-for-next = { $line }, für den Folgemonat
review-fee-for-same = { $line }, für denselben Monat
review-change-of-fee = { $line }, Änderung des Beitrags für { $month }

## Month's end

total = Summe
total-fees = Beiträge
total-fees-in-advance = Beiträge, im Voraus
total-rooms-and-desks = Räume und Plätze
total-extras-and-credits = Extras und Gutschriften
payers = { $count ->
    [one] { $count } Zahler
   *[other] { $count } Zahler
}
payers-owe-nothing = Ohne Rechnung
export-for = Export für { $program }
export-preview-for = Export für { $program } (Vorschau)
export-preview-why = Bis zum Monatsabschluss ist die Datei eine Vorschau. Ihre Rechnungen haben eigene Nummern, damit ein Probeimport keine echte belegt.
export-part = { $file }, Teil { $part } von { $parts }
export-name-program = Buchhaltungsprogramm angeben…
field-month-no-price = In diesem Monat fehlt ein Preis, die Datei wäre also unvollständig. Der Monatsabschluss zeigt, welcher. Er darf 0 sein.
close-numbers = Die Rechnungen erhalten jetzt ihre Nummern. Die nächste ist { $number }.
close-earlier = Damit werden auch frühere Monate mit Rechnungen abgeschlossen: { $months }.
close-unchecked = Ein abgeschlossener Monat erhält keine neuen Namen, Kundennummern, Codes oder Beiträge. Der fehlende Preis eines Codes lässt sich nachtragen.
first-month-before = Ein anderes Programm hat diesen Monat abgerechnet, daher hat er hier keine Beträge.

## Things to check

check-no-price-why = Nicht in der Summe enthalten.
check-no-code = Kein Preis: { $line }
check-no-code-closed = Der Monat ist abgeschlossen. Was noch offen ist, kommt als Zusatzbetrag auf die nächste Rechnung.
check-pass-why = War es kein Geschenk, den Pass zurücknehmen und einen aus der Preisliste vergeben.
check-no-fee = { $plan } hat keinen Beitrag
check-no-fee-why = Dafür wird nichts abgerechnet. Ist das gewollt, 0 eintragen.
check-desk-without-price = Ein fester Platz hat keinen Preis, und sein Mitglied zahlt keinen Beitrag
check-extra-why = Es wird weiter abgerechnet.
check-no-currency = Die Rechnungen haben keine Währung
check-no-currency-why = Ihre Beträge sind bloße Zahlen.
check-no-account = Einige Positionen haben kein Konto
check-no-tax = Einige Positionen haben keinen Steuersatz
check-no-percentage = Der Steuersatz „{ $tax }“ nennt keinen Prozentsatz
check-no-percentage-why = Invoice Ninja würde keine Steuer berechnen. Passend ist ein Name wie „USt 19 %“.
check-by-hand = Von Hand in { $program } zu erfassen
check-by-hand-why = Nicht in der Datei, weil eine Gutschrift die Beträge mit ihrem Konto und Steuersatz übersteigt.
check-too-long = Zu lang für eine Datei für { $program }
check-too-long-why = Die Rechnung muss vor dem Import in ihrer Datei geteilt werden.
check-no-number-of = { $name } hat keine Kundennummer
check-no-number-why = Die Rechnung hätte keine Referenz.
check-namesakes-why = Ein anderer Name auf Rechnungen unterscheidet sie.
check-namesakes-closed = Dieser Monat behält seine Namen, einer muss also in der Datei geändert werden. Ein neuer Name auf Rechnungen gilt für spätere Monate.
check-add-number = Nummer eintragen
check-add-charge = Betrag hinzufügen
check-show-invoice = Rechnung zeigen
check-show-passes = Pässe zeigen
check-end-extra = Beenden
check-set-currency = Währung festlegen
check-set-default = Standard festlegen
check-change-tax = Namen ändern
check-change-price = Preis öffnen
check-change-name = Namen ändern

## Charges and credits

charge-add = Betrag oder Gutschrift hinzufügen
charge-kind = Worum geht es?
charge-kind-charge = Ein Zusatzbetrag: Die Rechnung steigt
charge-kind-credit = Eine Gutschrift: Die Rechnung sinkt
charge-month = Auf der Rechnung für
charge-monthly = Jeden Monat wiederholen
charge-last-month = Letzter Monat (optional)
charge-last-month-hint = Die letzte Rechnung, auf der es steht. Bleibt das Feld leer, läuft es, bis es beendet wird.
charge-in-advance-hint = Wie die Beiträge gilt ein monatlicher Betrag für den Monat nach seiner Rechnung.
charge-paid-by-team = { $team } zahlt für dieses Mitglied, daher kommt es auf die Rechnung von { $team }.
charge-monthly-paid-by-team = Ein monatlicher Betrag kommt auf die Rechnung von { $team }, solange das Team für dieses Mitglied zahlt.
charge-save = Auf die Rechnung setzen
charge-earlier = Bisherige Extras, Beträge und Gutschriften
charge-added = „{ $text }“ steht auf der Rechnung von { $name } für { $month }.
field-amount-zero = Der Betrag darf nicht 0 sein.
field-amount-negative-charge = Ein Zusatzbetrag hat kein Minus. Für einen Abzug gibt es die Gutschrift.
field-last-month-before-start = Der letzte Monat darf nicht vor dem ersten liegen.

## Billing details

billing-details = Rechnungsdaten
billing-none = Keine, etwa Anschrift oder USt-IdNr.
billing-name = Name auf Rechnungen
billing-name-hint = Bleibt das Feld leer, gilt { $name }.
billing-name-is = Rechnungen gehen an { $name }. Ändern kann das nur das Personal.
billing-address = Anschrift
billing-vat-number = USt-IdNr.
billing-reference = Referenz des Kunden
billing-reference-hint = Zum Beispiel eine Bestellnummer.
billing-hint = Eine ausgestellte Rechnung behält ihre bisherigen Angaben.

## The settings of invoices

invoicing = Abrechnung
invoicing-why = Mesto entwirft die Rechnungen jedes Monats. Das Buchhaltungsprogramm ergänzt die Steuer und versendet sie.
invoicing-terms = Währung und Beiträge
invoicing-in-advance = Beiträge im Voraus
fees-timing = Monatsbeiträge werden abgerechnet
fees-afterwards = Nach Ende ihres Monats
fees-in-advance = Im Voraus
fees-timing-hint = Im Voraus enthält die Rechnung für März die Buchungen des März und die Beiträge für April. Spätere Änderungen kommen von selbst auf die nächste Rechnung.
review-two-fees = Die Rechnungen für { $month } enthalten einmalig die Beiträge zweier Monate: für { $month } und für { $next }.
review-no-fee = Die Rechnungen für { $month } enthalten die Beiträge für { $next } nicht mehr. Kein Beitrag wird doppelt abgerechnet.
invoicing-program = Buchhaltung
program-none = Kein oder ein anderes Programm
default-account = Standardkonto
default-account-hint = Für Xero ein Konto wie 200. Für QuickBooks ein Produkt oder eine Dienstleistung.
default-tax = Standardsteuersatz
default-tax-hint = Sein Name, genau wie im Programm.
defaults-hint = Die Standardwerte gelten in allen offenen Monaten für jede Position, deren Preis keine eigenen hat.
invoicing-numbers = Rechnungsnummern
numbers-none = Aus Monat und Zahler gebildet, nicht fortlaufend
numbers-next-is = Fortlaufend; die nächste ist { $number }
numbers-prefix = Präfix (optional)
numbers-next = Nächste Nummer
numbers-hint = Rechnungen werden lückenlos nummeriert: F- und 212 ergeben F-0212. Mit {"{"}year{"}"} im Präfix beginnt jedes Jahr mit 1. Zum Beenden leeren Sie die nächste Nummer.
limit-invoice-number = Eine Rechnung hat schon diese oder eine höhere Nummer. Nötig ist eine höhere Nummer oder ein anderes Präfix.
check-no-name = Rechnungen ohne Namen
check-no-name-why = Der Name ist gelöscht, daher steht in der Datei die Kennung des Zahlers.
charge-item = Konto und Steuersatz
charge-item-none = Die üblichen
charge-item-hint = Um eine Kaution oder einen Verkauf zu erstatten, wählen Sie den Artikel.
check-credit-in-pause = Eine monatliche Gutschrift läuft in einer Pause weiter
check-credit-why = Sie wird ausgezahlt, obwohl kein Beitrag anfällt.
