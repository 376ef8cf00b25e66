# The booking sheet and the waitlist. Model-translated: no native speaker has reviewed it.

confirm-title = { $kind ->
    [room] Réserver cette salle de réunion ?
    [parking] Réserver cette place de parking ?
   *[desk] Réserver ce poste ?
}
confirm-move-title = Modifier votre réservation ?
confirm-move-title-of-guest = Modifier cette réservation ?
book-confirm = Confirmer la réservation
move-confirm = Confirmer la modification
instead-of = Remplace
guest-book = Réserver pour un invité
guest-ends-first = La fin doit être postérieure au début.
book-instead = Réserver { $desk }
waitlist = Liste d’attente
waitlist-empty = Vous n’êtes sur aucune liste d’attente. Si un poste est réservé, vous pouvez rejoindre sa liste d’attente.
wait-why = Premier arrivé, premier servi : une place qui se libère revient à la première personne de la liste.
wait-which = Préférence
wait-desk = { $kind ->
    [room] Salle de réunion { $desk }
    [parking] Place de parking { $desk }
   *[desk] Poste { $desk }
}
wait-any = { $kind ->
    [room] N’importe quelle salle de réunion ({ $place })
    [parking] N’importe quelle place ({ $place })
   *[desk] N’importe quel poste ({ $place })
}
wait-how = Dès qu’une place se libère
wait-book = La réserver automatiquement
wait-hold = La retenir 15 minutes, le temps que je confirme
wait-will-book = réservation automatique
wait-will-hold = option de 15 minutes
wait-place = { $count ->
    [1] Vous êtes en tête de liste
   *[other] Numéro { $count } sur la liste d’attente
}
wait-held = Nous vous gardons { $desk } jusqu’à { $time }
wait-held-of-guest = Option sur { $desk } jusqu’à { $time }
wait-confirm = Confirmer
wait-leave = Quitter la liste d’attente
series-every = Répétition
series-every-week = Chaque semaine
series-every-fortnight = Toutes les 2 semaines
series-every-day = Chaque jour d’ouverture
series-weekdays = Jours de la semaine
series-until = Date de fin
series-until-hint = Jusqu’à { $max } dates. Si une date ne peut pas être réservée, aucune ne le sera.
series-book = Réserver toutes les dates
series-without = Réserver les autres dates
series-free-then = libres à la place : { $desks }
book-what-fits = Réserver plutôt { $when }
series-total = Jusqu’à { $count ->
        [one] { $count } réservation
       *[other] { $count } réservations
    }, { $time } au total.
series-left = Vous pouvez encore réserver au plus { $time } ce mois-là, dépassement compris.
hold-over = Cette offre a pris fin. Cherchez une place libre ou réinscrivez-vous sur la liste d’attente.
move-instead = Passer à { $desk }
series-every-month = Chaque mois, à cette date
series-every-month-weekday = Chaque mois, ce jour de la semaine
series-change-confirm = Modifier ces dates
done-series-changed = Réservations modifiées
approval-again = Plus de temps ou une autre salle demande une approbation. D’ici là, et en cas de refus, votre réservation reste telle quelle.
request-confirm-booking = Demander
day-nothing-free = Rien n’est disponible ce jour-là. Choisissez-en un autre.
sheet-for = Pour
sheet-for-me = Moi
sheet-for-member = Un membre
sheet-for-guest = Un invité
sheet-more = Titre, répétition et plus
sheet-more-change = Titre et plus
sheet-change-place = Modifier l’heure ou le lieu
sheet-except = Sauf : { $dates }.
series-every-once = Une fois
notice-made = Réservé : { $desk }, { $when }
notice-requested = Demandé : { $desk }, { $when }
notice-moved = Modifié : { $desk }, { $when }
series-scope = S’applique à
series-scope-one = Cette date
series-scope-later = Cette date et les suivantes
