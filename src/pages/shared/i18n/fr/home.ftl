# The home page. Model-translated: no native speaker has reviewed it.

start-title = Accueil
hero = Un poste à votre nom.
hero-why = Voyez quels postes sont libres en ce moment et réservez en deux clics, même en déplacement. Aucune double réservation.
just-look = Voir les postes
hello = Bonjour, { $name }
all-upcoming = Voir les { $count } réservations
usual = Votre poste habituel
to-plan = Voir le plan
free-count = { $count ->
    [0] aucun poste libre
    [one] { $count } poste libre
   *[other] { $count } postes libres
}
done-erased = Votre compte a été supprimé.

## Today

home-book-today = Réserver aujourd’hui
home-book-tomorrow = Réserver pour demain
home-nothing-today = Aucune réservation
home-suggestion = Vous pourriez prendre : { $desk }, { $time }.
home-assigned = Votre poste attribué
home-checked-in = Arrivée confirmée
home-rooms = Réserver une salle

## Lists of dates, such as "3, 4 and 9 March"

dates-day = { $day ->
    [1] 1er
   *[other] { $day }
}
dates-with-month = { $day } { $month }
dates-with-month-american = { $day } { $month }
dates-and = { $others } et { $last }

## The planner

planner-title = Planifiez votre semaine
planner-hint = Choisissez vos jours
planner-earlier = Semaines précédentes
planner-later = Semaines suivantes
planner-time = Horaire
planner-usual = habituel
planner-yours = Votre poste
planner-key-closed = Fermé
# These two stand inside a day, which has room for about six letters.
planner-closed = Fermé
planner-full = Plein
planner-on = { $dates } : { $what }
planner-window = Réservation possible jusqu’au { $date }.
planner-over = Cet horaire est passé.
planner-closed-because = Fermé : { $reason }.
planner-not-yet = Ce jour ne peut pas encore être réservé.
planner-full-why = Aucun poste n’est libre à cet horaire.
planner-too-many = La limite est de { $max } jours à la fois.
planner-check = Vérifier la disponibilité
planner-free = { $count ->
    [one] { $desk } est libre ce jour-là.
   *[other] { $desk } est libre les { $count } jours.
}
planner-free-else = { $count ->
    [one] { $desk } est libre l’autre jour.
   *[other] { $desk } est libre les { $count } autres jours.
}
planner-other-desk = { $date } : { $desk } n’est pas libre, vous aurez { $other }.
planner-other-time = { $date } : l’horaire sera { $time }.
planner-skipped = Non inclus : { $dates }. { $why }
planner-total = { $time } au total
planner-book = { $count ->
    [one] Réserver le { $dates }
   *[other] Réserver les { $dates }
}
planner-request = { $count ->
    [one] Demander le { $dates }
   *[other] Demander les { $dates }
}
planner-book-ticked = Réserver les jours choisis
planner-no-days = Choisissez au moins un jour.
planner-review = Pas encore réservé. Vérifiez les détails, puis réservez.
planner-desk-on = { $count ->
    [one] { $desk } le { $dates }
   *[other] { $desk } les { $dates }
}
planner-booked = Réservé : { $what }.
planner-requested = Demandé : { $what }.
planner-not-booked = Non réservé : { $dates }. { $why }
planner-undo-too-late = Toujours réservé : { $dates }. Il est trop tard pour revenir en arrière, mais vous pouvez annuler selon les règles.
