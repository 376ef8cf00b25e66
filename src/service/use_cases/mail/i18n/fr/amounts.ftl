## The amount of a booking

row-amount = Montant
row-amount-of-dates = { $count ->
    [1] Montant pour cette date
   *[other] Montant pour ces { $count } dates
}
row-amount-to-come = { $count ->
    [1] Montant pour la date à venir
   *[other] Montant pour les { $count } dates à venir
}
amount-nothing = Rien à payer
amount-still-counts = Rien à payer. Le temps compte quand même comme utilisé.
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
