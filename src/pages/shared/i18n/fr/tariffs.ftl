## How an amount departs from the listed price

tariff-day = prix à la journée
tariff-agreed = convenu
tariff-percent-off = { $percent } % de remise
tariff-bookings = { $count ->
    [one] { $count } réservation
   *[other] { $count } réservations
}
tariff-with-cap = { $price }, au plus { $amount } par jour et réservation

## An amount that staff agree for a booking

agreed-amount = Montant convenu, HT
agreed-amount-hint = Il remplace le prix et n’utilise pas de temps inclus. Laissez vide pour le prix habituel.
agreed-amount-of-dates-hint = Pour chaque date, à la place du prix. Laissez vide pour le prix habituel.
agreed-amount-set = Fixer le montant
notice-amount-set = Montant fixé : { $name }, { $desk }, { $when }.
field-month-without-prices = Ce mois-là, les réservations n’ont pas de montant.
problem-has-agreed-amount = Un montant a été convenu pour cette réservation
problem-has-agreed-amount-why = Il vaut pour cet horaire et ce lieu. Pour les modifier, adressez-vous au personnel, qui confirme le montant ou en saisit un autre.
kind-amount-agreed = Montant convenu
kind-usual-price-given = Prix habituel appliqué
check-kept-prices = Des réservations ont gardé un prix que les règles actuelles ne donneraient pas
check-kept-amounts = { $amount } au lieu de { $usual }
