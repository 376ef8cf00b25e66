# Rooms and desks: the lists, the page of one place, and taking places out of service.

places-add = { $kind ->
    [room] Ajouter une salle
    [parking] Ajouter une place de parking
   *[desk] Ajouter un poste
}
places-none = { $kind ->
    [room] Il n’y a pas encore de salles.
    [parking] Il n’y a pas encore de places de parking.
   *[desk] Il n’y a pas encore de postes.
}
places-no-floors = Il n’y a pas encore de plans. Dessinez-en un, ou indiquez son nombre de postes et de salles.
places-not-found = Aucun résultat.
places-select-all = Tout sélectionner sur cette page
places-selected = Sélection
places-print = Imprimer les codes d’arrivée
places-standard = Standard
places-standard-rules = Règles standard
places-zone-rules = Règles de la zone « { $zone } »
places-hours-count = Décompte des heures
places-count-once = Simple
places-count-double = Double
places-count-free = Gratuit
places-count-percent = { $percent } %
places-out = Hors service
places-out-until = Hors service jusqu’au { $date }
places-out-from = Hors service dès le { $date }
places-later = { $count } de plus

place-move = Déplacer sur le plan
place-about = À propos
place-details = Détails
place-no-amenities = Aucun équipement
place-no-description = Aucune
place-charging = Facturation
place-door = À la porte
place-display = Écran
place-no-display = Aucun
place-print = Imprimer le code
place-assigned = Attribué à
place-unassigned = Personne
place-standard-unless = Standard, sauf mention
place-change-rules = Modifier ces règles
place-approval = Le personnel approuve les réservations des membres.
place-public = Tout le monde peut demander cette salle.
place-not-public = Le public ne peut pas demander cette salle.
place-out-why = Pour des travaux ou un événement
place-all-out = Voir dans la liste

block-floors = Un étage entier :
block-whole-floor = Tout dans « { $hall } »
block-review-hint = S’il y a des réservations sur cette période, vous les verrez avant tout changement.
block-cancel-bookings = Annuler les réservations et mettre hors service
block-lifted = De nouveau en service.
block-restored = Réservations rétablies : { $count }.
block-not-restored = Réservations impossibles à rétablir, qui restent annulées : { $count }.
assignments-none = Aucun poste n’est attribué.
codes-only-in-service = Les postes désactivés sur le plan n’ont pas de code.
block-check-again = Vérifier à nouveau
block-keep-bookings = Pour garder ces réservations, déplacez-les d’abord ou choisissez d’autres horaires, puis vérifiez à nouveau.
