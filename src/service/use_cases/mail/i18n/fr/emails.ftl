# The texts of emails, in French. Model-translated: no native speaker has reviewed it.

## Booking emails

greeting = Bonjour,
greeting-by-name = Bonjour { $name },
row-desk = { $kind ->
    [room] Salle de réunion
    [parking] Place de parking
   *[desk] Poste
}
row-title = Titre
row-guest = Invité
row-organiser = Réservé par
row-note = Remarque
guest-not-emailed = Aucun e-mail n’a été envoyé à votre invité. Merci de le prévenir vous-même.
row-hall = Salle
row-time = Horaire
row-held-until = Option jusqu’au
row-check-in = Arrivée à confirmer avant le
check-in-deadline = { $time }, sinon la réservation sera libérée
check-in-or-charge = { $time }, sinon la réservation sera libérée et quand même facturée
row-cancel-by = Annuler avant le
cancel-or-pay = { $time }. Ensuite, vous ne pouvez plus annuler, et le montant entier est dû.
cancel-or-ask = { $time }. Ensuite, seule l’équipe peut annuler.
membership-ends = L’abonnement prend fin le { $date }.
membership-paused = L’abonnement est en pause à ce moment-là.
place-removed = Cette place n’est plus proposée.
subject-and-more = { $subject }, et { $count } de plus
several-events = Cet e-mail modifie plusieurs événements. Si votre agenda ne prend que le premier, ouvrez les autres pièces jointes.
row-reason = Motif
open-booking = Voir la réservation
footer = Ceci est un e-mail automatique de { $brand }. Vous pouvez gérer les notifications dans votre profil.
footer-to-guest = Vous recevez cet e-mail car vous figurez comme invité. Si vous n’avez pas de visite prévue, vous pouvez l’ignorer.

booked-subject = Réservation confirmée
booked = Votre réservation est confirmée.
booked-by-another = { $kind ->
    [room] Une salle de réunion a été réservée pour vous.
    [parking] Une place de parking a été réservée pour vous.
   *[desk] Un poste a été réservé pour vous.
}
booked-to-guest = Nous attendons votre visite. Votre réservation :
booked-to-host = La réservation pour votre invité est confirmée.

changed-subject = Réservation modifiée
changed = Vous avez modifié votre réservation. Voici les nouvelles informations :
changed-by-another = Quelqu’un d’autre a modifié votre réservation. Voici les nouvelles informations :
changed-to-guest = La réservation pour votre visite a changé. Voici les nouvelles informations :
changed-to-host = La réservation pour votre invité a changé. Voici les nouvelles informations :

cancelled-subject = Réservation annulée
cancelled = Vous avez annulé votre réservation.
cancelled-by-another = Votre réservation a été annulée.
cancelled-to-guest = La réservation pour votre visite a été annulée.
cancelled-to-host = La réservation pour votre invité a été annulée.

no-show-subject = { $kind ->
    [room] Salle de réunion libérée
    [parking] Place de parking libérée
   *[desk] Poste libéré
}
no-show = { $kind ->
    [room] Votre salle de réunion a été libérée, car vous n’avez pas confirmé votre arrivée à temps.
    [parking] Votre place de parking a été libérée, car vous n’avez pas confirmé votre arrivée à temps.
   *[desk] Votre poste a été libéré, car vous n’avez pas confirmé votre arrivée à temps.
}
no-show-to-guest = La réservation pour votre visite a été libérée, car personne n’a confirmé son arrivée à temps.
no-show-to-host = La réservation pour votre invité a été libérée, car personne n’a confirmé son arrivée à temps.

promoted-subject = Réservé depuis la liste d’attente
promoted = { $kind ->
    [room] Une salle de réunion que vous attendiez s’est libérée et a été réservée pour vous.
    [parking] Une place de parking que vous attendiez s’est libérée et a été réservée pour vous.
   *[desk] Un poste que vous attendiez s’est libéré et a été réservé pour vous.
}

held-subject = { $kind ->
    [room] Confirmez votre salle de réunion
    [parking] Confirmez votre place de parking
   *[desk] Confirmez votre poste
}
held = { $kind ->
    [room] Une salle de réunion que vous attendiez est retenue pour vous. Confirmez-la dans « Réservations » avant l’heure indiquée.
    [parking] Une place de parking que vous attendiez est retenue pour vous. Confirmez-la dans « Réservations » avant l’heure indiquée.
   *[desk] Un poste que vous attendiez est retenu pour vous. Confirmez-le dans « Réservations » avant l’heure indiquée.
}

hold-expired-subject = Option expirée
hold-expired = { $kind ->
    [room] Votre option sur cette salle de réunion a expiré, faute de confirmation à temps.
    [parking] Votre option sur cette place de parking a expiré, faute de confirmation à temps.
   *[desk] Votre option sur ce poste a expiré, faute de confirmation à temps.
}

reminder-subject = Rappel
reminder = Votre réservation commence bientôt.

wait-ended-subject = Demande en liste d’attente terminée
wait-ended-displaced = { $kind ->
    [room] Les horaires ou le plan ont changé : la salle de réunion ou le créneau demandé n’est plus proposé. Vous n’êtes plus sur la liste d’attente.
    [parking] Les horaires ou le plan ont changé : la place de parking ou le créneau demandé n’est plus proposé. Vous n’êtes plus sur la liste d’attente.
   *[desk] Les horaires ou le plan ont changé : le poste ou le créneau demandé n’est plus proposé. Vous n’êtes plus sur la liste d’attente.
}
wait-ended = Aucune place ne s’est libérée à temps. Vous n’êtes plus sur la liste d’attente.

date = { $day ->
    [1] 1er
   *[other] { $day }
} { $month ->
    [1] janvier
    [2] février
    [3] mars
    [4] avril
    [5] mai
    [6] juin
    [7] juillet
    [8] août
    [9] septembre
    [10] octobre
    [11] novembre
   *[12] décembre
} { $year }

## Emails with a token

password-reset-subject = Réinitialisez votre mot de passe { $brand }
password-reset =
    Nous avons reçu une demande de réinitialisation du mot de passe de votre compte { $brand }. Utilisez ce lien dans l’heure pour en choisir un nouveau :

    { $link }

    Si vous n’êtes pas à l’origine de cette demande, ignorez cet e-mail. Votre mot de passe ne changera pas.

email-verification-subject = Vérifiez votre adresse e-mail pour { $brand }
email-verification =
    Veuillez vérifier l’adresse e-mail de votre compte { $brand }. Utilisez ce lien dans les 24 heures :

    { $link }

    Si vous n’avez pas de compte { $brand }, vous pouvez ignorer cet e-mail.

## The test email

test-email-subject = E-mail de test de Mesto
test-email = Ceci est un e-mail de test de Mesto. Puisqu’il est arrivé, les paramètres de messagerie fonctionnent. Il est inutile d’y répondre.

## Buttons

password-reset-action = Choisir un nouveau mot de passe
email-verification-action = Vérifier votre adresse

## A change of address

email-change-subject = Confirmez votre nouvelle adresse pour { $brand }
email-change =
    Nous avons reçu une demande d’utilisation de cette adresse pour un compte { $brand }. Confirmez-la avec ce lien sous 24 heures :

    { $link }

    Si cette demande ne vient pas de vous, n’utilisez pas le lien : votre adresse serait attribuée au compte de quelqu’un d’autre.
email-change-action = Confirmer la nouvelle adresse
address-changed-subject = L’adresse de votre compte { $brand } a changé
address-changed =
    Votre compte { $brand } a une nouvelle adresse e-mail, et celle-ci ne reçoit plus ses messages. Connectez-vous avec la nouvelle adresse :

    { $link }

    Si vous n’attendiez pas ce changement, contactez l’équipe de votre espace.
address-changed-action = Se connecter

## Edits of the floor plan, and groups

unavailable-subject = Votre réservation ne peut pas être utilisée comme prévu
unavailable = L’équipe a fait une modification qui touche cette réservation. Elle n’est pas annulée. Son auteur peut la déplacer ou l’annuler sans délai.
note-out-of-service = Cette place est hors service.
note-closed = L’espace est fermé pendant tout ou partie de cette période.
changed-place = La place de cette réservation a un nouveau nom, ou est de nouveau utilisable. La réservation est la suivante :
time-kept-subject = Votre calendrier est mis à jour
time-kept = L’heure légale de ce fuseau horaire a changé. La réservation garde son heure locale, et cet e-mail corrige votre calendrier :
time-lost-subject = La réservation a une autre heure locale
time-lost = L’heure légale de ce fuseau horaire a changé, et l’heure locale réservée n’est plus libre. Veuillez vérifier la nouvelle heure :
row-booked-for = Réservé pour
staff-time-lost-subject = Une réservation a une autre heure locale
staff-time-lost-action = Voir la réservation
staff-time-lost = L’heure légale de ce fuseau horaire a changé, et une réservation de { $place } n’a pas pu garder son heure locale, qui n’est plus libre. Elle a maintenant lieu le { $when }. Veuillez vérifier que cela convient à la personne qui a réservé.

    { $link }
group-booked-subject = Réservation de groupe confirmée
group-booked =
    Vous avez réservé { $place } pour d’autres : { $when }. Consultez ou annulez le groupe ici :

    { $link }
group-booked-action = Voir le groupe

## An account's security

security-subject = { $brand } : { $what }
security =
    { $what }.{ $ended }

    Si vous ne vous y attendiez pas, contactez tout de suite l’équipe de votre espace. Vous pouvez vérifier votre compte ici :

    { $link }
security-action = Vérifier votre compte
security-changed = Votre compte a été modifié
security-password-changed = Votre mot de passe a été changé
security-password-set = Votre mot de passe a été changé par l’équipe
security-password-removed = Votre mot de passe a été supprimé après une connexion avec un compte d’entreprise
security-factor-on = L’authentification à deux facteurs a été activée
security-factor-off = L’authentification à deux facteurs a été désactivée
security-factor-removed = L’authentification à deux facteurs a été désactivée par l’équipe
security-ended-feed = Votre flux de calendrier a pris fin : créez un nouveau lien dans votre profil et réabonnez-vous.
security-ended-tokens = Les jetons d’API antérieurs à la vérification de votre adresse ont pris fin.
security-ended-factor = L’authentification à deux facteurs est désactivée, car votre adresse n’était pas vérifiée. Vous pouvez la réactiver.
security-ended-providers = Les comptes d’entreprise liés à une ancienne adresse ne vous connectent plus.
suspended-subject = Votre compte { $brand } est suspendu
suspended =
    L’équipe a suspendu votre compte : vous ne pouvez ni vous connecter ni réserver. Pour toute question, contactez l’équipe de votre espace :

    { $link }
suspended-action = Ouvrir le site
wait-free-subject = Place libre
wait-free = La place que vous attendez est libre, mais vous avez une autre réservation à ce moment-là. Déplacez-la si vous voulez cette place. Elle ne vous est pas réservée.
wait-free-passed-over = La place que vous attendez est libre, mais la liste d’attente n’a pas pu la réserver comme vous l’aviez accepté. Elle ne vous est pas réservée, et vous restez sur la liste d’attente.
open-bookings = Voir mes réservations
open-move = Déplacer ma réservation
wait-blocked-subject = Fermé à ce moment-là
wait-blocked = L’équipe a fermé la place que vous attendez pour tout ou partie de cette période. Vous restez sur la liste d’attente au cas où elle rouvrirait.
unavailable-running = L’équipe a fermé cette place pendant votre réservation. Celle-ci n’est pas annulée. Vous pouvez la terminer sur sa page ou changer de place.
wait-mostly-free-subject = Libre pour l’essentiel de votre créneau
wait-mostly-free = Cette place est libre pendant l’essentiel du créneau que vous attendez. Réservez-la si cela vous suffit ; elle ne vous est pas gardée. Vous restez sur la liste d’attente.
