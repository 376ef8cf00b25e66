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
review-more-payers = Autres payeurs : { $count }. Les totaux les comprennent.
review-totals = Toutes les factures ensemble, HT
review-unlimited = Peut réserver gratuitement et sans limite : { $dates }.
review-unlimited-why = Sans formule, rien ne limite les réservations d’un membre. Une formule par défaut s’applique à tous ceux qui n’en ont pas, personnel compris.
review-over-limit = Les réservations de { $month } dépassent un forfait qui n’autorise rien de plus. Elles sont conservées et facturées comme temps en plus.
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
default-plan-saved = Enregistré. L’annulation ne rétablit que l’ancienne formule par défaut.

## The pages of a member and of a team

person-tab-membership = Abonnement
person-tab-statements = Relevés
person-tab-details = Coordonnées et accès
terms-team-details = Informations et forfaits
terms-with-desks = { $plan }, avec { $desks }
terms-no-end = Sans date de fin
terms-all-dates = Toutes les dates
terms-planned = Prévu
terms-pause = Pause
terms-change-plan = Changer de formule
terms-change-team = Changer d’équipe
terms-change-desk = Changer de poste
terms-change-allowances = Modifier les forfaits
terms-pause-button = Mettre en pause
terms-resume = Reprendre
terms-end = Résilier
terms-add-member = Ajouter un membre
terms-plan-of = Changer la formule de { $name }
terms-team-of = Changer l’équipe de { $name }
terms-desk-of = Changer le poste de { $name }
terms-pause-of = Mettre en pause l’abonnement de { $name }
terms-resume-of = Reprendre l’abonnement de { $name }
terms-withdraw-of = Annuler une modification pour { $name }
terms-end-team = Résilier l’équipe { $name }
terms-create-team = Créer l’équipe { $name }
terms-delete-team = Supprimer l’équipe { $name }
terms-no-undo = Cette action est irréversible.
terms-assignment-of = Modifier l’attribution de { $desk }
terms-assignment-saved = L’attribution de { $desk } est enregistrée.
terms-review = Vérifier la modification
terms-saved = L’abonnement de { $name } est enregistré.
terms-no-end-hint = Laissez vide s’il n’y a pas de fin.
terms-new-desk = Nouveau poste
terms-no-desk = Pas de nouveau poste
terms-desk-assigned = attribué
terms-give-up = Libérer { $desk } à partir du premier jour
terms-pause-why = Un mois entièrement en pause ne facture aucune formule. L’équipe, les postes et tout ce qui suit la pause sont conservés.
terms-pause-cancel = Annuler les réservations pendant la pause
terms-resume-from = Premier jour de retour
terms-end-why = La formule, l’équipe et les postes prennent fin après le dernier jour. Le compte est conservé.
terms-end-cancel = Annuler les réservations ultérieures et terminer les séries
terms-end-members = Résilier aussi les abonnements de ses membres
terms-end-members-hint = Sinon, ils gardent leurs formules et leurs postes, qui restent facturés.
person-suspend-and-end = Suspendre { $name } et résilier l’abonnement aujourd’hui
person-suspended-and-ended = Le compte de { $name } est suspendu et l’abonnement prend fin aujourd’hui.
person-manager = { $name } gère désormais l’équipe.
person-not-manager = { $name } ne gère plus l’équipe.
people-set-plan = Attribuer la formule « { $plan } » à { $count ->
        [one] { $count } personne
       *[other] { $count } personnes
    }
limit-not-paused = L’abonnement n’est pas en pause ce jour-là.
membership-paused = Votre abonnement est en pause du { $from } au { $until }. Vous pouvez réserver les jours suivants.
people-leaves-before = Le dernier jour de l’adhésion est { $date }. Pour un retour, changez la formule sur la page du membre.
review-end-removed = L’adhésion continue, alors que son dernier jour était fixé : { $date }.
