## The menu and the overview

menu = Menu
menu-reports = Rapports
menu-set-up = Configurer
menu-space = Espace
menu-places = Salles et postes
menu-floor-plans = Plans des salles
menu-system = Système

## Today

today-late = En retard
walk-in-host = Hôte (facultatif)

## Messages after an action, which the audit log uses too

notice-booked = Réservation de { $desk } pour { $name } : { $when }
notice-seated = { $name } a le poste { $desk } : { $when }
notice-checked-in = Arrivée de { $name } confirmée à { $desk }.
notice-check-in-undone = Arrivée de { $name } à { $desk } annulée.
notice-cancelled = Réservation de { $desk } pour { $name } annulée : { $when }
notice-restored = Réservation de { $desk } pour { $name } rétablie : { $when }
notice-assigned = { $desk } attribué à { $name }.
notice-unassigned = { $desk } n’est plus attribué à { $name }.
audit-moved = Réservation de { $name } modifiée, { $desk } : { $when }
audit-no-show = { $name } n’a pas confirmé son arrivée, et { $desk } a été libéré.
audit-imported = Réservations importées : { $value }
audit-proof = Vérifier que le journal est complet

## Booking rules

rule-no-limit = Sans limite
rule-none = Aucun
rule-usual = Par défaut
rule-no-check-in = Pas de confirmation d’arrivée
means-days-ahead = Les membres peuvent réserver jusqu’à { $count ->
        [one] { $count } jour
       *[other] { $count } jours
    } à l’avance.
means-shortest = Une réservation dure au moins { $time }.
means-longest = Une réservation dure au plus { $time }.
means-notice = Elle doit être faite { $time } avant le début.
means-cancel-notice = Elle peut être annulée jusqu’à { $time } avant le début.
means-buffer = Un poste reste libre { $time } entre deux membres.
means-open-bookings = Un membre peut avoir { $count ->
        [one] { $count } réservation
       *[other] { $count } réservations
    } à venir.
means-daily-hours = Un membre peut réserver { $count ->
        [one] { $count } heure
       *[other] { $count } heures
    } par jour.
means-weekly-hours = Un membre peut réserver { $count ->
        [one] { $count } heure
       *[other] { $count } heures
    } par semaine.
means-guests = Un membre peut réserver pour { $count ->
        [one] { $count } invité
       *[other] { $count } invités
    } à la fois.
means-check-in = Sans confirmation d’arrivée, le poste est libéré { $time } après le début.
means-check-in-opens = L’arrivée peut être confirmée { $time } avant le début.
zone-rules = Règles d’une zone
rules-ahead = À l’avance
rules-length = Durée
rules-length-unset = Aucune durée minimale ou maximale n’est fixée.
rules-for-rooms = Pour les salles seules, réglez-le sur la page d’une salle, puis appliquez-le à toutes.
rules-cancelling = Annulation
rules-cancelling-unset = Les membres peuvent annuler jusqu’au début.
rules-check-in = Arrivée
rules-check-in-unset = Personne n’a à confirmer son arrivée.
rules-gap = Battement
rules-gap-unset = Il n’y a pas de battement entre les réservations.
rules-limits = Limites
rules-limits-unset = Un membre peut avoir autant de réservations qu’il veut.
rules-guests = Invités
rules-guests-unset = Seule l’équipe peut réserver pour des invités.
rules-approval = Approbation
rules-approval-unset = Les réservations sont confirmées aussitôt.
rules-except = Une autre règle s’applique à : { $places }.
rules-public = Le public
rules-public-unset = Le public ne peut pas demander de salles.
rules-discard = Annuler
zone-as-space = Comme l’espace : { $value }
zone-yes = Oui
zone-no = Non
arrival-title = Consignes d’arrivée
arrival-who = Les membres admis, leurs invités et les clients externes les reçoivent avec une réservation confirmée, par e-mail et sur sa page. Qui a un poste ou un bureau les voit sur l’accueil. Pas les participants ni les agendas.
arrival-who-no-mail = Les membres admis, leurs invités et les clients externes les reçoivent avec une réservation confirmée, sur sa page. Qui a un poste ou un bureau les voit sur l’accueil. Pas les participants ni les agendas.
holidays-after-hours = Enregistrez d’abord les horaires, puis modifiez les fermetures.
