## The lines of an invoice

line-fee-for = { $name } pour { $month }
line-fee-in-advance = Forfait mensuel, d’avance
line-monthly-in-advance = Mensuel, d’avance
line-given-back = remboursé
line-added = ajouté depuis la dernière facture
line-taken-back = annulé
line-change-of-fee = Forfait modifié
charge = Frais
credit = Crédit
credit-note = Avoir
month-invoice = facture { $number }
month-credit-note = avoir { $number }
review-fee-for = { $line }, pour { $month }
review-fee-for-next = { $line }, pour le mois suivant
review-fee-for-same = { $line }, pour le même mois
review-change-of-fee = { $line }, modification du forfait pour { $month }

## Month's end

total = Total
total-fees = Forfaits
total-fees-in-advance = Forfaits, d’avance
total-rooms-and-desks = Salles et postes
total-extras-and-credits = Suppléments et crédits
payers = { $count ->
    [one] { $count } payeur
   *[other] { $count } payeurs
}
payers-owe-nothing = Sans facture
export-for = Exporter pour { $program }
export-preview-for = Exporter pour { $program } (aperçu)
export-preview-why = Tant que le mois n’est pas clôturé, le fichier est un aperçu. Ses factures ont leurs propres numéros : un essai n’en prend aucun vrai.
export-part = { $file }, partie { $part } sur { $parts }
export-name-program = Indiquer le logiciel de comptabilité…
field-month-no-price = Il manque un prix ce mois-là, le fichier serait donc incomplet. La clôture du mois indique lequel. Il peut être de 0.
close-numbers = Les factures reçoivent maintenant leurs numéros. Le prochain est { $number }.
close-earlier = Cela clôture aussi des mois précédents qui ont des factures : { $months }.
close-unchecked = Un mois clôturé ne reçoit plus de noms, de numéros de client, de codes ni de forfaits. Le prix manquant d’un code peut encore être ajouté.
first-month-before = Un autre logiciel a facturé ce mois, il n’a donc pas de montants ici.

## Things to check

check-no-price-why = Absent du total.
check-no-code = Sans prix : { $line }
check-no-code-closed = Son mois est clôturé. Si un montant est dû, ajoutez des frais à la prochaine facture.
check-pass-why = Sauf si c’était un cadeau, reprenez-le et donnez-en un de la liste des prix.
check-no-fee = { $plan } n’a pas de prix mensuel
check-no-fee-why = Rien n’est facturé. Saisissez 0 si c’est gratuit.
check-desk-without-price = Un poste attribué n’a pas de prix, et son membre ne paie pas de forfait
check-extra-why = Il reste facturé.
check-no-currency = Vos factures n’ont pas de devise
check-no-currency-why = Leurs montants sont de simples nombres.
check-no-account = Des lignes n’ont pas de compte comptable
check-no-tax = Des lignes n’ont pas de taux de taxe
check-no-percentage = Le taux de taxe « { $tax } » n’indique pas de pourcentage
check-no-percentage-why = Invoice Ninja n’appliquerait aucune taxe. Utilisez un nom comme « TVA 20 % ».
check-by-hand = À saisir à la main dans { $program }
check-by-hand-why = Absent du fichier, car un crédit dépasse les frais de même compte et de même taux.
check-too-long = Trop longue pour un fichier de { $program }
check-too-long-why = Scindez la facture dans son fichier avant de l’importer.
check-no-number-of = { $name } n’a pas de numéro de client
check-no-number-why = La facture n’aurait pas de référence.
check-namesakes-why = Donnez à l’un d’eux un autre nom sur les factures.
check-namesakes-closed = Ce mois garde ses noms : modifiez-en un dans le fichier. Un nouveau nom vaut pour les mois suivants.
check-add-number = Ajouter le numéro
check-add-charge = Ajouter des frais
check-show-invoice = Voir la facture
check-show-passes = Voir les pass
check-end-extra = Y mettre fin
check-set-currency = Choisir la devise
check-set-default = Définir par défaut
check-change-tax = Modifier le nom
check-change-price = Ouvrir le prix
check-change-name = Modifier un nom

## Charges and credits

charge-add = Ajouter des frais ou un crédit
charge-kind = De quoi s’agit-il ?
charge-kind-charge = Des frais : la facture augmente
charge-kind-credit = Un crédit : la facture diminue
charge-month = Sur la facture du mois
charge-monthly = Répéter chaque mois
charge-last-month = Dernier mois (facultatif)
charge-last-month-hint = La dernière facture où il figure. Sans mois, il continue jusqu’à ce que vous y mettiez fin.
charge-in-advance-hint = Comme vos forfaits, un montant mensuel vaut pour le mois qui suit sa facture.
charge-paid-by-team = { $team } paie pour ce membre : cela figurera sur la facture de { $team }.
charge-monthly-paid-by-team = Un montant mensuel figure sur la facture de { $team } tant que l’équipe paie pour ce membre.
charge-save = Ajouter à la facture
charge-earlier = Suppléments, frais et crédits précédents
charge-added = « { $text } » figure sur la facture de { $name } pour { $month }.
field-amount-zero = Saisissez un montant autre que 0.
field-amount-negative-charge = Des frais n’ont pas de signe moins. Pour déduire un montant, choisissez un crédit.
field-last-month-before-start = Le dernier mois ne peut pas précéder le premier.

## Billing details

billing-details = Coordonnées de facturation
billing-none = Aucune, comme une adresse ou un numéro de TVA.
billing-name = Nom sur les factures
billing-name-hint = Par défaut : { $name }.
billing-name-is = Vos factures sont au nom de { $name }. Pour le modifier, adressez-vous à l’accueil.
billing-address = Adresse postale
billing-vat-number = Numéro de TVA
billing-reference = Référence du client
billing-reference-hint = Par exemple un numéro de bon de commande.
billing-hint = Une facture émise garde les coordonnées qu’elle avait.

## The settings of invoices

invoicing = Facturation
invoicing-why = Mesto prépare les factures de chaque mois. Votre logiciel de comptabilité ajoute la taxe et les envoie.
invoicing-terms = Devise et forfaits
invoicing-in-advance = Forfaits d’avance
fees-timing = Les forfaits mensuels sont facturés
fees-afterwards = À la fin de leur mois
fees-in-advance = D’avance
fees-timing-hint = D’avance, la facture de mars contient les réservations de mars et les forfaits d’avril. Les modifications ultérieures passent d’elles-mêmes sur la facture suivante.
review-two-fees = Les factures pour { $month } contiennent, une seule fois, deux mois de forfaits : { $month } et { $next }.
review-no-fee = Les factures pour { $month } ne contiennent plus les forfaits pour { $next }. Aucun forfait n’est facturé deux fois.
invoicing-program = Logiciel de comptabilité
program-none = Aucun, ou un autre
default-account = Compte par défaut
default-account-hint = Pour Xero, un code de compte comme 200. Pour QuickBooks, un produit ou un service.
default-tax = Taux de taxe par défaut
default-tax-hint = Son nom, exactement comme dans votre logiciel.
defaults-hint = Ces valeurs s’appliquent à toute ligne dont le prix n’en indique pas, dans tous les mois ouverts.
invoicing-numbers = Numéros de facture
numbers-none = Formés du mois et du payeur, sans suite continue
numbers-next-is = En suite continue ; le prochain est { $number }
numbers-prefix = Préfixe (facultatif)
numbers-next = Prochain numéro
numbers-hint = Les factures sont numérotées sans trou : F- et 212 donnent F-0212. Avec {"{"}year{"}"} dans le préfixe, chaque année commence à 1. Pour arrêter, effacez le prochain numéro.
limit-invoice-number = Une facture porte déjà ce numéro ou un numéro supérieur. Saisissez un numéro plus élevé ou un autre préfixe.
check-no-name = Factures sans nom
check-no-name-why = Le nom est effacé ; le fichier contient l’identifiant du payeur à sa place.
charge-item = Compte et taux de taxe
charge-item-none = Les habituels
charge-item-hint = Pour rembourser une caution ou une vente, choisissez son article.
check-credit-in-pause = Un crédit mensuel continue pendant une pause
check-credit-why = Il est versé, bien qu’aucun abonnement ne soit dû.
