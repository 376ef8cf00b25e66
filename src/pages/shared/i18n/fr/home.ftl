# The home page. Model-translated: no native speaker has reviewed it.

start-title = Accueil
hero = Un poste à votre nom.
hero-why = Voyez quels postes sont libres en ce moment et réservez en deux clics, même en déplacement. Aucune double réservation.
just-look = Voir les postes
hello = Bonjour, { $name }
nothing-next = Aucune réservation à venir
nothing-next-why = Choisissez un poste suggéré ou ouvrez le plan.
all-upcoming = Voir les { $count } réservations
usual = Votre poste habituel
same-as-last = Comme la dernière fois
working-week = Du lundi au vendredi
next-week = La semaine prochaine
offer-booked = Vous avez déjà une réservation pour le reste de cette journée.
to-plan = Voir le plan
free-count = { $count ->
    [0] aucun poste libre
    [one] { $count } poste libre
   *[other] { $count } postes libres
}
done-erased = Votre compte a été supprimé.
