## The amount of a booking

row-amount = Montant
row-amount-of-date = Montant pour cette date
amount-included = Inclus
amount-net = { $amount } HT
amount-of-team = { $amount } HT, sur la facture de votre équipe
amount-unpriced = Une partie de ce temps n’est pas incluse. Elle n’a pas encore de prix et peut être facturée.
amount-with-sign = { $amount } { $sign }
amount-with-code = { $amount } { $code }
amount-decimal-mark = ,
tariff-day = prix à la journée
tariff-agreed = convenu
tariff-percent-off = { $percent } % de remise
