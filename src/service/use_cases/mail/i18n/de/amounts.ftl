## The amount of a booking

row-amount = Betrag
row-amount-of-date = Betrag für diesen Termin
amount-included = Enthalten
amount-net = { $amount } netto
amount-of-team = { $amount } netto, auf der Rechnung Ihres Teams
amount-unpriced = Ein Teil dieser Zeit ist nicht enthalten. Er hat noch keinen Preis und kann in Rechnung gestellt werden.
amount-with-sign = { $amount } { $sign }
amount-with-code = { $amount } { $code }
amount-decimal-mark = ,
tariff-day = Tagespreis
tariff-agreed = vereinbart
tariff-percent-off = { $percent } % Rabatt
