# The front desk's page for today. Model-translated: no native speaker has reviewed it.

state-free = Libre
today-held = En option
today-ended = Terminées
today-search = Rechercher par nom, e-mail ou poste
today-nobody = Il n’y a aucune réservation ce jour-là.
today-no-match = Personne ne correspond à cette recherche ce jour-là.
today-search-all-days = Chercher sur tous les jours
today-incomplete = Il y a trop d’activité aujourd’hui pour tout afficher. La liste complète est dans « Réservations ».
today-arrived-at = Arrivée à { $time }
today-held-until = gardé jusqu’à { $time }
today-check-in-by = Arrivée avant { $time }
today-search-short = Nom, e-mail, poste
today-add = Ajouter
today-requests = { $count ->
        [one] { $count } demande
       *[other] { $count } demandes
    }
today-arrivals = Arrivées
today-next = Prochaines arrivées
today-none-expected = Plus personne n’est attendu.
today-none-arrived = Personne n’est sur place.
today-none-ended = Aucune réservation n’est encore terminée.
today-check-in-short = Enregistrer
today-visitor = Visiteur
today-to-see = pour { $host }
today-due-at = depuis { $time }
today-open-booking = Réservation
today-open-member = Profil
walk-in-until = Jusqu’à
walk-in-longest = Le plus longtemps possible
walk-in-seat = Installer l’invité
walk-in-full = Aucun poste n’est libre pour le moment.
today-assigned = Attribué
today-others = Membres sans réservation
today-show-all = Tout afficher ({ $count })
visitor-checked-in = Arrivée de { $name } enregistrée.
request-decide = Décider
