# The front desk's page for today. Model-translated: no native speaker has reviewed it.

state-free = Libre
today-held = En option
today-ended = Terminées
today-search = Rechercher par nom, e-mail ou poste
today-nobody = Il n’y a aucune réservation ce jour-là.
today-no-match = Aucune réservation de ce jour ne correspond à cette recherche.
today-incomplete = Il y a trop d’activité aujourd’hui pour tout afficher. La liste complète est dans « Réservations ».
today-arrived-at = Arrivée à { $time }
today-held-until = Option jusqu’à { $time }
today-check-in-by = Arrivée avant { $time }
walk-in-until = Jusqu’à
walk-in-longest = Le plus longtemps possible
walk-in-seat = Installer l’invité
walk-in-full = Aucun poste n’est libre pour le moment.
today-assigned = Attribué
today-others = Membres sans réservation
today-show-all = Tout afficher ({ $count })
visitors-more = Autres : { $count }. Utilisez la recherche.
visitor-checked-in = Arrivée de { $name } enregistrée.
request-decide = Décider
