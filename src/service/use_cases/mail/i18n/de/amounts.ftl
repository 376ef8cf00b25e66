## The amount of a booking

row-amount = Betrag
row-amount-of-dates = { $count ->
    [1] Betrag für diesen Termin
   *[other] Betrag für diese { $count } Termine
}
row-amount-to-come = { $count ->
    [1] Betrag für den kommenden Termin
   *[other] Betrag für die { $count } kommenden Termine
}
amount-nothing = Nichts zu zahlen
amount-still-counts = Nichts zu zahlen. Die Zeit gilt trotzdem als genutzt.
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
