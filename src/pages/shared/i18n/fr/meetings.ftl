# Rooms and meetings.

series-months = { $count ->
    [1] Chaque mois
    *[other] Tous les { $count } mois
    }
series-monthly = { $months } le { $day ->
    [0] dernier jour
    *[other] { $day }
    }
series-monthly-on = { $months } le { $day ->
    [0] dernier
    [1] 1er
    *[other] { $day }e
    } { $days }
series-change = Modifier la série
series-holiday = Annuler pour des congés
series-holiday-first = Premier jour d’absence
series-holiday-last = Dernier jour d’absence
series-holiday-confirm = Annuler ces dates
question-optional = { $label } (facultatif)
field-missing = Ce champ est obligatoire.
field-not-a-number = Saisissez un nombre, comme 4 ou 2.5.
field-not-an-option = Choisissez l’une des options.
field-unknown-code = Ce code est faux, déjà utilisé ou expiré. Obtenez-en un autre dans Gérer → Paramètres → Appareils.
field-rules-questions-out-of-range = Vérifiez les questions : une liste demande 1 à 20 options différentes, et les textes ne doivent pas être trop longs.
problem-approval-required = L’équipe doit l’approuver à l’avance
problem-approval-required-why = Un créneau déjà commencé ne peut pas être demandé ici. Choisissez-en un plus tard, ou voyez l’accueil.
problem-approval-pending = La réservation n’est pas encore approuvée
problem-approval-pending-why = Vous pourrez signaler votre arrivée une fois qu’elle sera approuvée.
problem-not-pending = Cette demande n’est plus ouverte
problem-not-pending-why = Elle a été traitée, retirée, ou a expiré.
problem-over-capacity = La salle est trop petite
problem-over-capacity-why = Invitez moins de personnes ou choisissez une salle plus grande. Vous comptez aussi.
attendees = Participants
attendee-declined = a décliné
attendee-not-emailed = peut-être sans e-mail : prévenez-le
attendee-not-emailed-why = Les personnes sans compte ne reçoivent d’e-mail que si l’organisateur a vérifié son adresse dans son profil, et en nombre limité par jour.
invitations = Vous êtes invité
decline = Refuser
invitation-declined = Vous avez décliné l’invitation.
details-answer = Répondre aux questions
done-details = Détails enregistrés
done-details-of-guest = Détails enregistrés
done-requested = Demande envoyée
add-to-calendar = Ajouter à l’agenda
approval-needed = Ici, l’équipe approuve les réservations. Le créneau vous est retenu jusqu’à sa décision.
status-pending = En attente d’approbation
status-declined = Refusée
status-expired = Demande expirée
pending-why = Le créneau est retenu jusqu’à la décision de l’équipe, qui arrive par e-mail.
pending-why-no-mail = Le créneau est retenu jusqu’à la décision de l’équipe, qui apparaîtra sur cette page.
room-for = Une salle pour
room-now = Maintenant
room-find = Trouver une salle
room-none = Aucune salle de cette taille n’est libre à ce moment. Voici les autres créneaux.
visitors = Visiteurs
visitor-expect = Annoncer un visiteur
visitor-why = Pour une personne qui n’a pas besoin de poste. L’accueil l’attend, et l’hôte reçoit un e-mail à son arrivée.
visitor-why-no-mail = Pour une personne qui n’a pas besoin de poste. L’accueil l’attend.
visitor-email = E-mail (facultatif)
visitor-time = Attendu à
visitor-date-range = Choisissez une date entre aujourd’hui et le { $last }.
visitor-time-malformed = Saisissez une heure, par exemple 14:30.
visitor-add = Annoncer
visitor-added = L’accueil attend { $name }.
visitor-removed = Le visiteur a été retiré.
request-title = Salles à { $space }
request-why = Demandez une salle sans compte. Les heures sont locales ({ $city }).
request-not-free = Indisponible à cette date.
request-ask = Demander cette salle
request-end-first = La fin doit suivre le début.
request-taken = La salle n’est pas libre pendant toute cette durée.
request-longest = La durée maximale est de { $time }.
request-shortest = La durée minimale est de { $time }.
request-send = Envoyer la demande
request-sent = Consultez vos e-mails
request-sent-why = Confirmez la demande avec le lien dans l’heure. La salle n’est pas retenue avant cela.
request-confirm = Confirmer la demande
request-withdraw = Annuler la demande
request-of-public = sans compte
request-changed = Modifiée par le membre
requests = Demandes
requests-why = Chacune retient son créneau, et expire à son début sans votre approbation.
requests-none = Aucune demande en attente. L’approbation est une règle de l’espace ou de la zone.
requests-more = Demandes ultérieures : { $count }. Elles apparaissent quand vous traitez celles-ci.
requests-public = La page pour votre site :
approve = Approuver
decline-reason = Motif (facultatif)
notice-approved = { $desk } approuvée pour { $name } : { $when }.
notice-declined = { $desk } refusée pour { $name } : { $when }.
notice-change-declined = Modification refusée. { $name } garde { $desk } : { $when }.
rule-approval = L’équipe approuve les réservations des membres
rule-public-requests = Le public peut demander les salles
questions = Questions
questions-hint = Elles sont posées à la réservation, et l’équipe voit les réponses. Effacez le texte d’une question pour la retirer.
questions-of-zone = Poser celles-ci au lieu de celles de l’espace
question-number = Question { $number }
question-label = Texte
question-type = Réponse
question-type-text = Un texte
question-type-number = Un nombre
question-type-checkbox = Une case à cocher
question-type-choice = Une liste
question-options = Options, une par ligne
question-required = Obligatoire
devices = Appareils
devices-why = Une tablette devant une salle montre si elle est libre, et permet d’arriver et de réserver. Dans le hall, elle montre la journée. Une porte demande si quelqu’un peut entrer.
device-add = Ajouter un appareil
device-at-room = Écran devant { $room }
device-in-lobby = Écran dans le hall
device-door = Porte ou portail Wi-Fi
device-show-titles = Afficher les titres
device-hide-titles = Masquer les titres
device-pair = Associer une tablette
device-revoke = Révoquer
device-inactive = Il ne fonctionne plus : son espace est archivé, ou la personne qui l’a installé n’est plus administratrice. Associez-le ou ajoutez-le de nouveau.
device-token = Voici le jeton de la porte. Copiez-le maintenant : il ne s’affiche qu’une fois.
device-code = Sur la tablette, ouvrez { $link } et saisissez ce code dans les 10 minutes :
display = Écran
display-pair = Associer cette tablette
display-pair-why = Un administrateur obtient le code dans Gérer → Paramètres → Appareils. Ne vous connectez pas sur cette tablette.
display-code = Code
display-stale = Pas de connexion. Cet écran n’est peut-être plus à jour.
display-free = Libre
display-free-until = Libre jusqu’à { $time }
display-taken = Occupée jusqu’à { $time }
display-closed = Indisponible
display-book = Réserver jusqu’à { $time }
display-undo = Annuler cette réservation
display-next = Ensuite
kind-approval-requested = Approbation demandée
kind-approved = Demande approuvée
kind-declined = Demande refusée ou expirée
kind-staff-email-due = E-mail à l’équipe
kind-details-changed = Réponses ou participants modifiés
kind-handed-over = Réservation transférée
kind-attendee-email-due = E-mail à un participant
kind-attendee-arrived = Participant arrivé
kind-visitor-expected = Visiteur annoncé
kind-visitor-arrived = Visiteur arrivé
kind-visitor-removed = Visiteur retiré
kind-device-saved = Appareil enregistré
kind-device-paired = Tablette associée
kind-device-deleted = Appareil révoqué
kind-device-used = Action sur un appareil
approve-series = Approuver toutes les dates ({ $count })
notice-approved-several = Demandes approuvées : { $count }.
series-not-changed = Rien n’a été modifié. Ces dates l’empêchent :
field-no-dates = La série n’a aucune date ces jours-là.

## Invitations, waiting changes and room calendars

description = Description
accept = Accepter
accept-all = Accepter toutes les dates
decline-all = Refuser toutes les dates
attendee-accepted = a accepté
invitation-accepted = Vous avez accepté l’invitation.
invitation-dates = Se répète. Dates à venir : { $count }
attendance = Invitation
attendance-dates = Toutes les dates
attendance-invalid = Ce lien ne fonctionne pas
attendance-invalid-why = Il est peut-être incomplet, ou la réunion est ancienne. Utilisez le lien de votre dernier e-mail ou demandez à votre hôte.
attendance-cancelled = Cette réunion a été annulée
attendance-over = Cette réunion est terminée
attendance-uninvited = Vous n’êtes plus invité à cette réunion
attendance-arrived = Votre arrivée est enregistrée.
attendance-stop = Ne plus recevoir d’invitations
attendance-stopped = Votre adresse ne reçoit plus nos invitations ni leurs mises à jour.
attendance-resume = Recevoir de nouveau les invitations
approved-as = Approuvé auparavant
change-take-back = Retirer la modification
notice-declined-several = Demandes refusées : { $count }
done-series-partly = Tout n’a pas été annulé : une réservation commencée ou dont le délai d’annulation est passé est maintenue.
room-feed = S’abonner à l’agenda de cette salle
room-feeds = Agendas des salles
room-feed-why = Voyez dans votre agenda quand cette salle est occupée : créez un lien, puis abonnez-vous dans l’application. Il ne montre ni titres ni noms.
room-feed-secret = Toute personne ayant ce lien voit quand la salle est occupée. Il ne sera plus affiché, et un nouveau lien le désactive.
room-feed-closed = Le lien est désactivé.
space-address = Adresse, pour les invitations
series-rule-until = { $rule }, jusqu’au { $until }
series-scope-all = Toutes les dates à venir
series-move-later = Déplacer aussi les dates suivantes
series-move-all = Déplacer toutes les dates
series-skip-conflicts = Modifier les autres et laisser ces dates telles quelles
done-series-unchanged = Rien n’a changé : les autres dates sont déjà comme celle-ci
done-series-skipped = Réservations modifiées, sauf aux dates où c’était impossible
done-series-restored = Réservations rétablies
done-series-restored-partly = Réservations rétablies, sauf aux dates qui ne sont plus disponibles
series-restore = Rétablir les dates annulées
series-end = Annuler toutes les dates à venir
series-earlier = Dates précédentes ({ $count })
series-rolls-on = Réservé jusqu’au { $date }. Les dates suivantes sont réservées dès leur ouverture.
series-stopped = { $code ->
    [no_shows] Cette série s’est arrêtée, car personne n’a confirmé son arrivée trois fois de suite.
    [not_in_plan] Cette série s’est arrêtée, car l’abonnement ne comprend plus cette place.
    [desk_removed] Cette série s’est arrêtée, car sa place a été retirée.
   *[other] Cette série s’est arrêtée, car le compte était suspendu.
}
series-continue = Reprendre sans date de fin
series-gaps = Dates sautées
series-left-out = Omise
series-gap-kept = La réservation reste telle quelle.
series-put-back = Réserver cette date
meeting-other-dates = Autres dates
approve-rolling = Approuver ces dates et toutes les suivantes
request-single-dates = Décider date par date ({ $count })
undo-move-refused = Le déplacement n’a pas été annulé. { $why }.
undo-end-done = La réservation continue
undo-end-refused = L’action n’a pas été annulée. { $why }.
problem-too-late-to-undo = Il n’est plus possible d’annuler cette action
problem-too-late-to-undo-why = Vous pouvez encore modifier ou annuler la réservation sur sa page.
series-change-rhythm = Changer la fréquence
series-interrupted = Aucune date n’est réservée à partir du { $date }.
series-obstacle = { $code ->
    [no_shows] Personne n’a confirmé son arrivée trois fois de suite.
    [not_in_plan] L’abonnement ne comprend pas cette place à ces dates.
    [desk_removed] Sa place a été retirée.
   *[other] Le compte est suspendu.
}
series-retried = La série reprend d’elle-même dès que cela change.
series-go-on = Reprendre la série
series-allow-costs = Autoriser suppléments et carnets pour les dates suivantes
series-costs-skipped = Une date qui coûterait un supplément ou utiliserait un carnet est sautée.
series-costs-allowed = Les dates suivantes peuvent coûter un supplément ou utiliser un carnet.
series-refuse-costs = Sauter plutôt ces dates
series-unbooked = Séries sans date réservée
series-next = prochaine le { $date }
series-cannot-book = non réservable pour l’instant
today-wait-add = Ajouter à la liste d’attente
today-wait-why = Dès qu’une place se libère, elle est réservée pour le membre, qui reçoit un e-mail.
today-wait-why-no-mail = Dès qu’une place se libère, elle est réservée pour le membre. L’e-mail n’est pas configuré : prévenez-le vous-même.
today-wait-who = Membre
today-wait-added = Ajouté à la liste d’attente
today-wait-remove = Retirer
today-wait-removed = Retiré de la liste d’attente
series-hand-over = Transmettre à un collègue
series-hand-over-why = Les prochaines dates lui reviennent, avec leurs détails et leurs participants, et comptent dans sa formule.
series-hand-over-confirm = Transmettre
series-successor = Nouvel organisateur
series-successor-hint = L’adresse e-mail d’un membre de votre équipe, ou d’un participant qui a accepté toutes les dates.
series-rhythm-from = Le compte part du { $date }. Les dates réservées qui ne conviennent plus sont annulées.
series-people = Personnes : un nom ou une adresse e-mail par ligne
done-series-handed-over = La série est transmise.
field-user-no-successor = Choisissez un membre de votre équipe, ou un participant qui a accepté toutes les dates.
field-user-untrusted-successor = Les participants externes perdraient le titre et l’ordre du jour. Ce membre doit d’abord confirmer son adresse e-mail, et avoir une formule ou une équipe.
unavailable-running-why = Cela a changé après la réservation. Déplacez-la, ou terminez-la maintenant.
undo-move-done = Déplacement annulé
arrival = À votre arrivée
arrival-away = Votre abonnement est en pause ou terminé, donc cette réservation ne vous donne pas accès.
arrival-no-access = Pas d’accès
arrival-no-access-why = Le membre est suspendu, en pause ou parti. La réservation occupe toujours sa place, mais n’ouvre aucune porte.
