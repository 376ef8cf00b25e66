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
pick-why = { $kind ->
    [room] Choisissez une salle de réunion libre pour en voir les détails.
    [parking] Choisissez une place libre pour en voir les détails.
   *[desk] Choisissez un poste libre pour en voir les détails.
}
free-times = Libre
free-never = Indisponible à cette date
free-not-yet = Pas encore réservable
not-yet = { $count ->
    [0] Les réservations pour cette date ouvrent le { $date } (le jour même uniquement).
    [one] Les réservations pour cette date ouvrent le { $date } ({ $count } jour à l’avance).
   *[other] Les réservations pour cette date ouvrent le { $date } ({ $count } jours à l’avance).
}
book-part = Réserver la plage libre
sign-in-to-book = Se connecter pour réserver
shut-title = Fermé à cette date
shut-because = L’espace est fermé : { $reason }.
shut-next = Prochain jour d’ouverture
moving-banner = Vous modifiez votre réservation : { $desk }, { $when }. Vous la gardez tant que la modification n’est pas confirmée.
moving-banner-of-guest = Vous modifiez la réservation d’un membre : { $desk }, { $when }. Elle est conservée tant que la modification n’est pas confirmée.
moving-leave = Garder la réservation actuelle
any-desk = Réserver un poste libre
any-desk-none = Aucun poste n’est libre pendant toute cette durée. Essayez plus court.
