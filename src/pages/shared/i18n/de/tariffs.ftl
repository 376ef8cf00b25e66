## How an amount departs from the listed price

tariff-day = Tagespreis
tariff-agreed = vereinbart
tariff-percent-off = { $percent } % Rabatt
tariff-bookings = { $count ->
    [one] { $count } Buchung
   *[other] { $count } Buchungen
}
tariff-with-cap = { $price }, höchstens { $amount } pro Tag und Buchung

## An amount that staff agree for a booking

agreed-amount = Vereinbarter Betrag, netto
agreed-amount-hint = Er ersetzt den Preis und verbraucht keine enthaltene Zeit. Leer gilt der übliche Preis.
agreed-amount-of-dates-hint = Für jeden Termin, anstelle des Preises. Leer gilt der übliche Preis.
agreed-amount-set = Betrag festlegen
notice-amount-set = Betrag festgelegt: { $name }, { $desk }, { $when }.
field-month-without-prices = In diesem Monat haben Buchungen keine Beträge.
problem-has-agreed-amount = Für diese Buchung wurde ein Betrag vereinbart
problem-has-agreed-amount-why = Er gilt für diese Zeit und diesen Platz. Für eine Änderung wenden Sie sich an das Personal, das den Betrag bestätigt oder einen neuen einträgt.
kind-amount-agreed = Betrag vereinbart
kind-usual-price-given = Üblicher Preis gesetzt
check-kept-prices = Buchungen haben einen Preis behalten, den die heutigen Regeln nicht ergäben
check-kept-amounts = { $amount } statt { $usual }
