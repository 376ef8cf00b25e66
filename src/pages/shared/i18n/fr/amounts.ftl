## The amount on a form and on a booking

amount-included = Inclus : { $time }
amount-without-price = { $time } encore sans prix
amount-unpriced = Non inclus : { $amount } en { $month }. Ce temps peut être facturé.
amount-net = { $amount } HT
amount-same = { $amount } (comme maintenant)
amount-more = { $amount } ({ $difference } de plus)
amount-less = { $amount } ({ $difference } de moins)
amount-undecided = Jusqu’à { $amount } de plus, une fois la modification en attente tranchée.
amount-at-most = Une place de la liste d’attente coûtera au plus { $amount } HT.
amount-only-if-free = Une place de la liste d’attente n’est réservée que si elle ne vous coûte rien.
amount-invoiced = Ce montant ira sur la facture du mois.
amount-invoiced-to-you = Ce montant ira sur votre facture.
amount-invoiced-to-member = Ce montant ira sur la facture du membre.
amount-invoiced-to-team = Ce montant ira sur la facture de l’équipe.
amount-invoiced-to-customer = Ce montant ira sur la facture du client.
amount-of-booking = Montant
amount-an-hour = { $amount } par heure
amount-a-day = { $amount } par jour
amount-a-month = { $amount } par mois

## A button with its amount. $action is its other words, such as "Book", and must come first.

amount-for = { $action } pour { $amount }
amount-for-up-to = { $action } pour { $amount } au plus

## An amount that has not been agreed to

amount-title = Vérifiez le montant
amount-confirm = Confirmer
amount-check = Rien n’est encore enregistré. Vérifiez le montant.
amount-risen = Le montant a augmenté entre-temps. Rien n’est encore enregistré.
amount-is-higher = Cela coûterait plus que le montant affiché.
series-price-risen = Un prix a augmenté depuis votre accord. Les dates qui coûtent plus sont sautées.
series-would-cost = Elle coûterait { $amount }
series-costs-hint = Sinon, ces dates sont ignorées. Aucune ne coûte plus qu’aux tarifs d’aujourd’hui.
series-agree-to-price = Continuer au nouveau prix

## A payer's own month

month-left = Reste en { $month }
month-prices = Prix
month-more = Au-delà : { $price }
month-own-costs = Vos tarifs et vos frais de ce mois
month-so-far = Ce mois-ci, à ce jour
month-fee = Forfait mensuel
month-corrects = Correction : { $month }
month-paid-by-team = Payé par votre équipe
month-is-open = Montants HT, réservations à venir comprises. Ils peuvent changer jusqu’à la clôture du mois.
month-is-final = Montants HT. Ce mois est clôturé, ils sont définitifs.
month-earlier = Mois précédents
month-not-final = pas encore définitif

## A refusal

problem-amount-exceeded = Le montant a augmenté
problem-amount-exceeded-why = Cela coûterait plus que le montant affiché. Rien n’a été réservé.
problem-costs-another-member = Quelqu’un d’autre devrait payer
problem-costs-another-member-why = Une place coûterait de l’argent ou un pass à un collègue. Demandez-lui de la réserver lui-même.

## Cancelling, and a missed check-in

amount-after-cancelling = Dû après l’annulation :
cancel-question-several = Annuler ces réservations ?
cancel-confirm-several = Annuler les réservations
customer-cancel-until = Vous pouvez annuler jusqu’au { $time }.
customer-owed-later = Passé ce délai, { $amount } HT sont dus.
no-show-charged = Une réservation manquée reste facturée.
no-show-counts = Une réservation manquée reste imputée au forfait.
no-show-owed = La réservation manquée est facturée : { $amount } HT.
