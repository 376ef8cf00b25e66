calendar-day = Jour
calendar-week = Semaine
calendar-month = Mois
calendar-mine = Ma semaine
calendar-earlier = Plus tôt
calendar-later = Plus tard
calendar-new = Nouvelle réservation
calendar-key-mine = Votre réservation
calendar-key-taken = Réservé
calendar-key-unbookable = Non réservable
calendar-opens-on = Ce jour sera réservable à partir du { $date }.
calendar-times-of = Heure locale : { $city }
calendar-how = Faites glisser pour réserver ou déplacer une réservation.
calendar-count = { $count ->
        [one] { $count } réservation
       *[other] { $count } réservations
    }
sheet-edit = Modifier le titre, l’heure ou le lieu
sheet-edit-meeting = Modifier le titre, les personnes, l’heure ou la salle
attendee-member = membre
undone = Réservation annulée, sans frais
undo-too-late = Cette réservation ne peut plus être retirée. Elle peut encore être annulée ou terminée selon les règles.
room-photo = Photo
room-photo-of = Photo de { $room }
room-photo-remove = Retirer la photo
room-public-link = Lien à partager
room-public-no-mail = Personne ne peut envoyer de demande tant que l’e-mail n’est pas configuré.
room-public-teams = Cette salle est réservée à une équipe ; le public ne peut pas la demander.
room-pair = Associer un écran
room-edit = Nom, capacité et équipements
request-no-mail = Les demandes sont impossibles pour le moment, car ce site n’envoie pas d’e-mails. Contactez directement l’espace.
display-end = Terminer maintenant (compte jusqu’à { $time })
setup-room-capacity = Personnes par salle
zone-hours-of-space = Comme l’espace
zone-hours-own = Horaires propres à cette zone
people-invite-selected = Envoyer l’invitation
field-series-date = Les dates suivantes ne peuvent passer qu’à un autre jour de la même semaine. Sinon, modifiez cette date seule.
room-public-requests = Le public peut demander cette salle
