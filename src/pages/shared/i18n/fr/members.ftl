# The pages for members, in French. Model-translated: no native speaker has reviewed it.

## Around every page
about = Réservez un poste dans un espace de coworking : plan en direct, deux clics, aucune double réservation.
brand-label = Accueil de Mesto
nav-label = Menu principal
nav-find = Réserver
nav-bookings = Réservations
nav-profile = Profil
nav-admin = Gestion
nav-sign-in = Se connecter
skip = Aller au contenu
language = Langue
theme = Thème
theme-auto = Système
theme-light = Clair
theme-dark = Sombre
foot = aucune double réservation
stale = Reconnexion… Cette page n’est peut-être pas tout à fait à jour et les réservations sont suspendues un instant. Elle s’actualisera automatiquement.
again = Réessayer
back = Retour
to-start = Retour à l’accueil
more = Afficher plus
save = Enregistrer

## What scripts say
js-sending = Un instant…
js-no-answer = Nouvel essai en cours. Rien ne sera réservé deux fois.
js-no-leader = Reconnexion… Votre demande sera renvoyée automatiquement.
js-waited = Merci d’avoir patienté.
js-gave-up = Le serveur ne répond pas. Vous pouvez réessayer sans risque : votre demande ne sera pas traitée deux fois.
js-offline = Vous êtes hors ligne. Nous reprendrons dès le retour de la connexion.
js-online = Vous êtes de nouveau en ligne.
js-changed = { "{" }desk{ "}" } : { "{" }state{ "}" }
js-live = En direct
js-not-live = Reconnexion…

## Start
next = Réservations à venir
all-day = Toute la journée

## Finding a desk
desk-kind-none = { $kind ->
    [room] Aucune salle de réunion libre
    [parking] Aucune place de parking libre
   *[desk] Aucun poste libre
}
no-spaces = Aucun espace pour l’instant. Un administrateur doit en créer un.
sign-in-to-see = Certains espaces ne sont visibles que des membres. Connectez-vous pour les voir.
verify-to-see = Certains espaces ne sont visibles que des membres dont l’adresse e-mail est vérifiée.
people = Qui est là
filter-unknown = Des filtres inconnus ont été ignorés :
filter-unknown-value = { $name } « { $value } »
date = Date
from = De
to = À
zone = Zone
features = Équipements
desk-kind = Type
desk-kinds-all = Tous
desk-kinds = { $kind ->
    [room] Salles de réunion
    [parking] Parking
   *[desk] Postes
}
desk-kind-name = { $kind ->
    [room] Salle de réunion
    [parking] Place de parking
   *[desk] Poste
}
capacity = { $count ->
    [one] { $count } personne
   *[other] { $count } personnes
}
show = Appliquer
halls = Salles
shapes = Affichage
shape-plan = Plan
shape-table = Liste
shape-timeline = Calendrier
day-before = Jour précédent
day-after = Jour suivant
plan-label = Plan de la salle { $hall }
picture-label = Emplacement du poste sur le plan
book = Réserver
desk = Poste
state = Statut
action = Action
state-mine = À vous
state-present = Poste actuel
state-partly = Libre en partie
state-taken = Réservé
state-blocked = Bloqué
state-over = Passé
state-shut = Fermé
state-early = Pas encore ouvert
shut-why = L’espace est fermé.
timeline-more = { $count ->
    [one] { $count } autre poste n’est pas affiché. Filtrez par zone ou par équipement.
   *[other] { $count } autres postes ne sont pas affichés. Filtrez par zone ou par équipement.
}
go-on = Continuer
feature-monitor = Écran
feature-standing = Bureau debout
feature-window = Fenêtre
feature-lamp = Lampe
feature-whiteboard = Tableau blanc
feature-quiet = Calme
feature-phone = Téléphone
feature-charger = Borne de recharge
feature-dock = Station d’accueil

## Booking
when = Quand
has = Équipements
where = Où
check-in = Arrivée
check-in-here = Confirmer mon arrivée
check-in-here-of-guest = Confirmer l’arrivée du membre
check-in-by = Confirmez votre arrivée avant { $time }, sinon la réservation sera libérée.
check-in-opens = Vous pourrez confirmer votre arrivée à partir de { $time }.
scan-free = Libre maintenant.
scan-until = Réserver jusqu’à
scan-book = Réserver et confirmer l’arrivée
scan-elsewhere = Vous avez en ce moment une réservation pour { $desk }.
checked-in = Votre arrivée est confirmée.
checked-in-of-guest = Arrivée confirmée.
released = { $kind ->
    [room] La salle de réunion a été libérée, car personne n’a confirmé son arrivée à temps.
    [parking] La place a été libérée, car personne n’a confirmé son arrivée à temps.
   *[desk] Le poste a été libéré, car personne n’a confirmé son arrivée à temps.
}
another-desk = { $kind ->
    [room] Choisir une autre salle de réunion
    [parking] Choisir une autre place
   *[desk] Choisir un autre poste
}
alternatives = Libres à proximité à cet horaire
title = Titre
done-titled = Titre enregistré
guest = Invité
host = Hôte
guest-name = Nom de l’invité
guest-email = E-mail de l’invité (facultatif)
guest-erased = Nom effacé
guest-not-emailed = Aucun e-mail n’a été envoyé sur l’état actuel de la réservation. Prévenez votre invité vous-même.
see-that-booking = Voir la réservation
move = Modifier la réservation
move-here = Déplacer ici
extend-to = Prolonger jusqu’à { $time }
change-desk = { $kind ->
        [room] Changer de salle ou d’heure de fin
       *[other] Changer de poste ou d’heure de fin
    }
cancel = Annuler
cancel-free = Annuler sans frais
restore-booking = Rétablir la réservation
booking-title = { $kind ->
    [room] Salle de réunion { $desk }
    [parking] Place de parking { $desk }
   *[desk] Poste { $desk }
}
all-bookings = Voir mes réservations
booking-more = Plus
done-here = Bienvenue ! Votre arrivée est confirmée.
done-here-of-guest = Arrivée confirmée.
done-walked-in = C’est réservé, et votre arrivée est enregistrée. Bienvenue !
done-booked = Réservation confirmée
done-booked-of-guest = Réservation du membre confirmée
done-moved = Réservation modifiée
done-ended = Réservation terminée. Elle compte jusqu’à { $time } : { $length } en tout.
done-cancelled = Réservation annulée
done-cancelled-of-guest = Réservation du membre annulée
done-back = Réservation rétablie
done-back-of-guest = Réservation du membre rétablie
done-waited = Merci d’avoir patienté.
status-active = Confirmée
status-held = En attente de confirmation
status-now = En cours
status-past = Passée
status-cancelled = Annulée
show-upcoming = À venir
show-active = À venir
show-past = Passées
show-cancelled = Annulées
show-all = Toutes
none-upcoming = Vous n’avez aucune réservation à venir.
none-there = Rien à afficher.

## Waitlist
wait-title = Rejoindre la liste d’attente
wait-join = Rejoindre la liste d’attente
wait-give-back = Refuser
done-joined = Vous êtes sur la liste d’attente.
done-left = Vous avez quitté la liste d’attente.
show-waiting = Liste d’attente

## Group bookings
together = Réservation de groupe
together-seats = Postes
together-near = Postes libres proches les uns des autres
together-none = { $count ->
    [one] Aucun poste n’est libre à cet horaire.
   *[other] Aucune salle n’a { $count } postes libres à cet horaire. Essayez un autre horaire ou moins de postes.
}
together-take = Sélectionner
together-pick = Ou choisissez vous-même les postes
together-who = Attribuer les postes
together-who-why = Saisissez le nom ou l’e-mail de chaque personne et laissez votre poste vide. Le nom trouve ceux qui acceptent d’être affichés. Si un poste ne peut pas être réservé, aucun ne l’est.
together-email = La personne au poste { $desk }
together-self = Vous
together-instead = Remplacer le poste { $desk }
together-book = { $count ->
    [one] Réserver { $count } poste
   *[other] Réserver { $count } postes
}
conflict-of-another = Cette personne a une autre réservation à cet horaire, a atteint une limite de réservation ou devrait payer.
group = Réservation de groupe
group-size = { $count ->
    [one] { $count } poste
   *[other] { $count } postes réservés ensemble
}
group-cancel = { $count ->
    [one] Annuler la réservation
   *[other] Annuler les { $count } réservations
}
seat-own = votre poste
seat-others = un autre membre
done-group-booked = Réservation de groupe confirmée
done-group-cancelled = Réservation de groupe annulée

## Recurring bookings
series = Réservation récurrente
series-title = Répéter la réservation
series-weekly = { $count ->
    [1] Chaque semaine ({ $days })
   *[other] Toutes les { $count } semaines ({ $days })
}
series-daily = { $count ->
    [1] Chaque jour
   *[other] Tous les { $count } jours
}
series-daily-on = { $count ->
    [1] Chaque { $days }
   *[other] Tous les { $count } jours ({ $days })
}
series-more = { $count ->
    [one] { $count } autre dans cette série
   *[other] { $count } autres dans cette série
}
series-cancel = { $count ->
    [one] Annuler la réservation à venir
   *[other] Annuler les { $count } réservations à venir
}
series-cancel-from = Annuler cette réservation et les suivantes
done-series-booked = Réservations confirmées
done-series-cancelled = Réservations annulées

## Accounts
sign-in = Se connecter
register = Créer un compte
email = E-mail
password = Mot de passe
code = Code
invite = Code d’invitation
letters = E-mails
email-verify = Vérifier l’e-mail
name = Nom
profile-you = Informations personnelles
privacy = Confidentialité
calendar = Calendrier
calendar-open = Créer un lien de calendrier
calendar-close = Désactiver le lien
calendar-address = Votre lien de calendrier
scope-read = Voir tout ce que vous pouvez voir
scope-book = Créer, modifier et annuler des réservations, et libérer des postes attribués
scope-admin-read = Voir ce que vous gérez, sans les codes de porte, et ne rien modifier
membership = Abonnement
membership-no-plan = Aucune formule
membership-no-plan-why = Vous pouvez réserver partout où les règles de l’espace le permettent.
membership-left = Plafond pour { $month } : vous pouvez encore réserver { $left } sur { $total }.
membership-spaces = Espaces
membership-zones = Zones
membership-kinds = Types
membership-hours = Heures par mois
membership-all = Tout
membership-none = Aucun
membership-unlimited = Illimité
membership-desks = Postes
membership-rooms = Salles de réunion
membership-parking = Parking
assigned-desk = Votre poste : { $desk }, { $space }
release = Libérer le poste
release-why = Libérez votre poste pendant votre absence pour que d’autres puissent le réserver. Vos propres réservations sont conservées.
release-from = Premier jour
release-until = Dernier jour
release-past = Choisissez aujourd’hui ou un jour ultérieur.
release-too-far = Cette date est trop lointaine. Vérifiez l’année.
release-done = Poste libéré
release-tag = Libéré
take-back = Reprendre
take-back-days = Reprendre ces jours
take-back-done = Le poste vous est de nouveau réservé

topic-booked = Une réservation est confirmée
topic-changed = Une réservation est modifiée
topic-cancelled = Une réservation est annulée
topic-no-show = Un poste est libéré faute d’arrivée confirmée
topic-promoted = Un poste est réservé depuis la liste d’attente
topic-held = Un poste de la liste d’attente est en option
topic-hold-expired = Une option expire
topic-reminder = Une réservation commence bientôt
topic-wait-ended = Une attente se termine sans poste
erase = Supprimer le compte

## Offline
offline-title = Pas de connexion
offline-why = Vous êtes hors ligne ou le serveur est injoignable. Cette page se rechargera automatiquement au retour de la connexion.

## What went wrong
outcome-not-applied = Rien n’a été modifié.
outcome-unknown = Nous n’avons pas pu confirmer que votre demande a abouti. Vous pouvez réessayer sans risque : elle ne sera pas traitée deux fois.
request-id = Référence pour l’assistance :
account-limit = Trop de modifications en peu de temps
account-limit-why = Veuillez patienter { $wait } avant de réessayer. Vous pouvez toujours annuler, confirmer votre arrivée et faire une réservation simple, sans détails.

## One tap, and what fits an allowance

own-desk-waits = { $desk } est à vous, sans réservation.

## Terms, and changes that others make

extend = Prolonger
terms-cancel = Vous pouvez annuler ou modifier une réservation jusqu’à { $time } avant son début.
terms-binding = Vous ne pourrez ni annuler ni déplacer cette réservation : le délai d’annulation prend fin { $time } avant le début.
terms-check-in = Signalez votre arrivée au plus tard { $time } après le début, sinon la réservation est libérée.
deadline-ahead = Vous pouvez l’annuler ou la modifier jusqu’au { $time }.
deadline-passed = Le délai d’annulation a pris fin le { $time }. Adressez-vous à l’accueil.
unavailable-out-of-service = Hors service
unavailable-closed = Fermé à ce moment
unavailable-why = Cela a changé après la réservation : aucun délai d’annulation ne s’applique. Déplacez-la ou annulez-la.
done-promoted = Vous étiez sur la liste d’attente, { $desk } est donc réservé pour vous : { $when }
done-held = Vous étiez sur la liste d’attente, { $desk } est donc retenu pour vous : { $when }
groups-for-others = Réservé pour d’autres
seat-moved = déplacée, ne fait plus partie du groupe

## Links and forms that no longer work as they are

input-kept-as = Votre saisie est conservée. Votre session est maintenant celle de { $name } ; vous pouvez la renvoyer.
input-kept-sign-in = Votre saisie est conservée. Connectez-vous dans un nouvel onglet, revenez ici et renvoyez-la.
input-send = Renvoyer
scan-refused = Vous n’avez pas de réservation ici et ne pouvez pas prendre cette place maintenant.
end-now = Terminer maintenant
end-confirm = Terminer la réservation
end-frees-now = La place se libère tout de suite. La réservation compte jusqu’à { $time } : { $length } en tout.
end-frees-later = La place se libère à { $time }. La réservation compte jusque-là : { $length } en tout.
end-over = Cette réservation est déjà terminée.
charged-time = Compte comme { $time } ({ $length })
late-check-in = Réserver à nouveau et confirmer l’arrivée
late-still-free = L’arrivée n’a pas été confirmée à temps, mais la place est encore libre.
late-taken = L’arrivée n’a pas été confirmée à temps, et quelqu’un d’autre a pris la place.
late-refused = L’arrivée n’a pas été confirmée à temps, et la place ne peut pas être réservée à nouveau : { $why }
end-frees-for-waitlist = La place revient aussitôt à la liste d’attente et à l’accueil. La réservation compte jusqu’à { $time } : { $length } au total.
