## Standard rates, plans as sentences, and passes on the price list

rates = Tarifs standard
rates-why = Pour le temps qu’aucune formule ni aucun pass n’inclut. Tous les prix sont hors taxes.
rates-begin = Les tarifs standard s’appliquent à partir de { $month }. Les mois précédents gardent leurs règles.
rate-of-rooms = Les salles coûtent { $price }.
rate-of-desks = Les postes coûtent { $price }.
rate-of-parking = Le parking coûte { $price }.
rate-planned = Prévu : { $price }.
rate-none = { $kinds } : pas de tarif standard.
rate-own-price = { $name } coûte { $price }.
rate-more-own-prices = Autres avec leur propre prix : { $count }.
rate-hint = Il vaut pour ce qui est réservé à partir de maintenant. Laissez le prix vide pour ne pas en avoir.
rate-correct = Le corriger pour ce qui est déjà réservé
setup-rates-hint = Pour faire payer les personnes sans formule, saisissez des tarifs standard dans « Formules et prix ».
price-for-day = Un jour
price-a-day = { $amount } par jour
price-change-hint = Sans mois, ce qui est réservé ou vendu garde son prix, et un abonnement change ce mois-ci, ou le suivant s’il est déjà facturé. Un mois déjà commencé corrige tout depuis lors.
review-price-corrected = Corriger le prix de { $code }
review-price-corrected-why = Cela change aussi ce qui est déjà réservé ou vendu, à partir de { $month }. Pour ne changer que les nouvelles réservations, revenez et laissez le mois vide.
review-extra-without-plan = À partir du { $date }, il n’y a plus de formule, mais { $extra } continue et est facturé.
place-price-hint = Un prix par heure remplace le tarif standard. Le prix propre d’une formule pour le temps en plus passe avant les deux.
place-at-rate = Le tarif standard s’applique : { $price }.
place-paid-by-all = Les clients externes le paient, et les membres pour le temps qu’aucune formule ni aucun pass n’inclut.
place-paid-by-outsiders = Seuls les clients externes le paient. Les membres le paieront dès qu’il y aura un tarif standard par heure.
plan-price = Prix
plan-included = Chaque mois
plan-name = Nom
plan-guests-at-rate = Les invités coûtent le tarif standard, sur la facture de leur hôte.
included = Comprend { $list }.
included-then = Comprend { $list } ; { $more }.
included-not = { $kinds } : le tarif standard.
included-and = { $first } et { $last }
included-desk = de poste
included-room = de salle
included-parking = de parking
included-days = { $count ->
    [one] { $count } jour { $place }
   *[other] { $count } jours { $place }
}
included-hours = { $count ->
    [one] { $count } heure { $place }
   *[other] { $count } heures { $place }
}
included-all-days = des jours { $place } illimités
included-all-hours = des heures { $place } illimitées
included-more-at-rate = au-delà, le tarif standard s’applique
included-more-costs = au-delà, c’est { $price }
included-more-refused = on ne peut pas réserver plus
included-more-unpriced = on peut réserver plus, sans prix
beyond = Ensuite
beyond-rate = Le tarif standard
beyond-allowed = Plus, à facturer
beyond-own-price = Un prix propre
beyond-nothing = Rien de plus
beyond-unlimited = Sans limite : tout est inclus
beyond-price = Prix hors taxes par jour ou heure
beyond-codes = Codes pour les factures
beyond-code = Code de la ligne { $row }
field-price-unused = Personne ne paierait ce prix. Choisissez « Un prix propre », ou laissez-le vide.
field-amount-unlimited = Laissez vide pour ne pas limiter, ou choisissez ce qui vient ensuite.
field-amount-needed = Indiquez la quantité incluse, ou 0.
field-currency-unknown-value = Cette devise n’existe pas. Saisissez ses trois lettres, p. ex. EUR, USD ou JPY.
field-is-a-pass = C’est un pass. Donnez-le sur la page du membre pour qu’il reçoive ses jours ou ses heures.
field-not-a-pass = Ce pass n’est plus dans la liste des prix.
listed-pass = C’est un pass de jours ou d’heures
listed-pass-days = Valable (jours)
listed-pass-valid = { $count ->
    [one] { $pass }, valable { $count } jour
   *[other] { $pass }, valable { $count } jours
}
listed-pass-hint = Le personnel le donne sur la page d’un membre. S’il est valable quelques jours, la quantité peut rester vide pour ne pas avoir de limite.
pass-give-other = En donner un qui n’est pas dans la liste des prix
check-no-rate = Des membres ont réservé gratuitement des salles payantes
check-no-rate-why = Sans tarif standard, les salles sont gratuites pour les membres dont la formule ou l’équipe n’a pas d’heures de salle.
check-set-rate = Fixer un tarif
check-extra-without-plan = Un supplément mensuel continue après la fin de la formule
review-prices = Ces prix changent pour les nouvelles réservations, quand le temps n’est pas compris.
review-without-plan = Sans formule
review-total-of-team = Total hors taxes, payé par { $team }
price-now-and-next = { $present } actuellement, puis { $next }. Sans montant, les deux restent.
price-is-invoiced = Les abonnements de ce mois sont déjà facturés : un nouveau prix commence en { $month }.
beyond-unpriced = Du temps a été réservé avant d’avoir un prix. Le prix saisi ici vaut aussi pour ce temps.
price-day-amount = Au plus par jour et réservation (facultatif)
field-not-hourly = Cela ne vaut que pour un prix par heure. Laissez ce champ vide.
field-below-hour = Un jour ne peut pas coûter moins qu’une heure.
field-above-day-amount = C’est plus que le maximum d’un jour. Augmentez-le d’abord dans la salle ou le tarif standard.
beyond-percent-off = Remise en % (facultatif)
field-discount-unused = Personne n’aurait cette remise. Choisissez la première option sous « Ensuite », ou laissez ce champ vide.
discount-desk = { $percent } % de remise sur chaque poste
discount-room = { $percent } % de remise sur chaque salle
discount-of-kinds = { $percent } % de remise ({ $kinds })
discount-then = ensuite { $discount }
rate-of-team = { $name } : { $discount }.
rate-more-teams = Autres remises d’équipes : { $count }.
rates-agreed = Le personnel peut convenir d’un autre montant pour une réservation.
included-more-at-own-price = au-delà, le prix du lieu s’applique
place-paid-beyond-plans = Seuls les clients externes le paient, et les membres au-delà des heures de leur formule ou équipe. Avec un tarif standard par heure, tous le paient.
