## The review of a change of terms

review-nothing-saved = Vérification · rien n’est encore enregistré
review-save = { $count ->
        [0] Enregistrer la modification
        [one] Enregistrer et annuler { $count } réservation
       *[other] Enregistrer et annuler { $count } réservations
    }
review-stale = Quelque chose a changé depuis cette vérification, rien n’a donc été enregistré. Vérifiez de nouveau.
review-again = Vérifier de nouveau
review-before = Avant
review-after = Après
review-dates = Dates
review-months = De { $first } à { $last }, chaque mois
review-months-from = { $first } et tous les mois suivants
review-month-count = { $count ->
        [one] { $count } mois
       *[other] { $count } mois
    }
review-no-line = rien
review-correction = { $line }, correction de { $month }
review-no-other-month = Aucun autre mois ne change.
review-no-month = Aucun relevé ne change.
review-new = Nouveau
review-all-names = Tous les noms
review-and-more = et { $count } de plus
review-more-payers = Autres payeurs dont les lignes changent : { $count }. Pour tous les voir, faites la modification en plusieurs fois.
review-unlimited = Peut réserver gratuitement et sans limite : { $dates }.
review-unlimited-why = Sans formule, rien ne limite les réservations d’un membre. Une formule par défaut s’applique à tous ceux qui n’en ont pas, personnel compris.
review-over-limit = Les réservations de { $month } dépassent un forfait qui n’autorise aucun dépassement. Elles sont conservées et comptent comme dépassement.
review-desk-without-plan = À partir du { $date }, il n’y a plus de formule, mais { $desk } reste attribué et facturé.
review-cancelled = { $count ->
        [one] { $count } réservation sera annulée
       *[other] { $count } réservations seront annulées
    }
review-uncovered = { $count ->
        [one] { $count } réservation n’est plus couverte
       *[other] { $count } réservations ne sont plus couvertes
    }
review-uncovered-why = Les nouvelles conditions ne les permettraient pas, mais elles ne sont pas annulées. Elles sont gratuites, sauf si une ligne ci-dessus les facture.
review-restored = { $count ->
        [one] { $count } réservation sera rétablie
       *[other] { $count } réservations seront rétablies
    }
review-booked = { $count ->
        [one] { $count } réservation revient
       *[other] { $count } réservations reviennent
    } à la liste d’attente
review-series-end = { $count ->
        [one] { $count } réservation récurrente se termine
       *[other] { $count } réservations récurrentes se terminent
    } plus tôt
review-date-count = { $count ->
        [one] { $count } date
       *[other] { $count } dates
    }
review-it-ends = La série se termine.
review-it-goes-on = La série continue.
review-no-bookings = Aucune réservation n’est annulée ni laissée sans couverture.
review-undone = La modification est annulée.
review-undo-refused = Il n’est plus possible d’annuler : les conditions ont de nouveau changé, ou trop de temps s’est écoulé.
review-change-of = Modifier { $name }
review-default-plan = Changer la formule par défaut
terms-ended = Abonnement terminé
