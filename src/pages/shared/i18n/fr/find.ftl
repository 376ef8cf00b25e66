# Find a desk. Model-translated: no native speaker has reviewed it.

find-title = Trouver un poste
find-summary = Libres : { $free } sur { $all }
desk-kind-find = { $kind ->
    [room] Trouver une salle de réunion
    [parking] Trouver une place de parking
   *[desk] Trouver un poste
}
people-name = Nom ou partie du nom
people-none = Personne ne correspond à ce jour et à ce nom.
people-why = Cette liste ne montre que les membres qui ont choisi d’apparaître sur le plan. Vous pouvez le choisir dans votre profil :
sit-near = S’installer à côté
end-day = Date de fin
same-day = Le même jour
zone-any = Toutes les zones
more-filters = Filtres
plan-zoom = Agrandir
desk-card = Poste sélectionné
pick-title = { $kind ->
    [room] Choisissez une salle de réunion
    [parking] Choisissez une place de parking
   *[desk] Choisissez un poste
}
free-times = Libre
free-never = Indisponible à cette date
free-not-yet = Pas encore réservable
not-yet = { $count ->
    [0] Les réservations pour cette date ouvrent le { $date } (le jour même uniquement).
    [one] Les réservations pour cette date ouvrent le { $date } ({ $count } jour à l’avance).
   *[other] Les réservations pour cette date ouvrent le { $date } ({ $count } jours à l’avance).
}
sign-in-to-book = Se connecter pour réserver
shut-title = Fermé à cette date
shut-because = L’espace est fermé : { $reason }.
shut-next = Prochain jour d’ouverture
moving-banner = Vous modifiez votre réservation : { $desk }, { $when }. Vous la gardez tant que la modification n’est pas confirmée.
moving-banner-of-guest = Vous modifiez la réservation d’un membre : { $desk }, { $when }. Elle est conservée tant que la modification n’est pas confirmée.
moving-leave = Garder la réservation actuelle
any-desk = Réserver un poste libre
any-desk-none = Aucun poste n’est libre pendant toute cette durée. Essayez plus court.
strip-today = Auj.
strip-booked = Vous avez une réservation
strip-other = Autre date
card-book = Réserver { $when }
card-move = Déplacer : { $when }
card-uses = { $source ->
    [team] Utilise { $amount } du quota de votre équipe
    [pass] Utilise { $amount } de votre pass
   *[plan] Utilise { $amount } de votre formule
}
desk-outside-plan = Hors de votre formule, ou réservé à une équipe.
find-too-short = Ici, une réservation dure au moins { $time }.
find-too-long = Ici, une réservation dure au plus { $time }.
find-already-booked = Vous avez déjà une réservation à cette heure.
find-own = Votre réservation ce jour-là : { $desk }, { $when }
find-own-then = À cette heure, vous avez { $desk } : { $when }
find-day-over = Il est trop tard pour réserver ce jour.
find-for-team = Réserver pour un membre de l’équipe
any-desk-late = Cet horaire ne peut plus être réservé. Vérifiez le nouvel horaire et réessayez.
