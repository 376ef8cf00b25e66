# The booking sheet and the waitlist. Model-translated: no native speaker has reviewed it.

instead-of = Remplace
guest-book = Réserver pour un invité
guest-ends-first = La fin doit être postérieure au début.
waitlist = Liste d’attente
waitlist-empty = Vous n’êtes sur aucune liste d’attente. Si un poste est réservé, vous pouvez rejoindre sa liste d’attente.
wait-why = Premier arrivé, premier servi : une place qui se libère revient à la première personne de la liste.
wait-which = Préférence
wait-desk = { $kind ->
    [room] Salle de réunion { $desk }
    [parking] Place de parking { $desk }
   *[desk] Poste { $desk }
}
wait-any = { $kind ->
    [room] N’importe quelle salle de réunion ({ $place })
    [parking] N’importe quelle place ({ $place })
   *[desk] N’importe quel poste ({ $place })
}
wait-how = Dès qu’une place se libère
wait-book = La réserver automatiquement
wait-hold = La retenir 15 minutes, le temps que je confirme
wait-will-book = réservation automatique
wait-will-hold = option de 15 minutes
wait-place = { $count ->
    [1] Vous êtes en tête de liste
   *[other] Numéro { $count } sur la liste d’attente
}
wait-held = Nous vous gardons { $desk } jusqu’à { $time }
wait-held-of-guest = Option sur { $desk } jusqu’à { $time }
wait-confirm = Confirmer
wait-leave = Quitter la liste d’attente
series-every = Répétition
series-every-week = Chaque semaine
series-every-fortnight = Toutes les 2 semaines
series-every-day = Chaque jour d’ouverture
series-weekdays = Jours de la semaine
series-free-then = libres à la place : { $desks }
hold-over = Cette offre a pris fin. Cherchez une place libre ou réinscrivez-vous sur la liste d’attente.
series-every-month = Chaque mois, à cette date
series-every-month-weekday = Chaque mois, ce jour de la semaine
series-change-confirm = Modifier ces dates
done-series-changed = Réservations modifiées
approval-again = Plus de temps ou une autre salle demande une approbation. D’ici là, et en cas de refus, votre réservation reste telle quelle.
day-nothing-free = Rien n’est disponible ce jour-là. Choisissez-en un autre.
sheet-for = Pour
sheet-for-me = Pour moi
sheet-for-member = Pour un membre
sheet-for-guest = Pour un invité
sheet-for-customer = Pour un client externe
override-book = Réserver quand même, hors horaires ou limites
override-record = Enregistrer même si l’espace était fermé
override-ahead = Ces règles seront ignorées : { $rules }
override-done = Le personnel a fait une exception : { $rules }
series-every-once = Ne se répète pas
notice-made = Réservé : { $desk }, { $when }
notice-requested = Demandé : { $desk }, { $when }
notice-moved = Modifié : { $desk }, { $when }
series-scope = S’applique à
series-scope-one = Cette date
series-scope-later = Cette date et les suivantes
sheet-title = { $kind ->
    [room] Réserver une salle
    [parking] Réserver une place
   *[desk] Réserver un poste
}
sheet-title-change = Modifier la réservation
sheet-add-title = Ajouter un titre
sheet-add-agenda = Ajouter un ordre du jour ou un lien vidéo
sheet-agenda = Ordre du jour ou lien vidéo
sheet-silent-agenda = Ne pas envoyer le nouvel ordre du jour par e-mail
sheet-second-time = { $time } (la seconde fois)
sheet-date-range = Choisissez une date entre le { $first } et le { $last }.
sheet-local-time = heure de { $city }
sheet-about-room = À propos de cette salle
sheet-not-free = Indisponible à cette heure
sheet-free-at = libre { $times }
sheet-at-least = Ici, une réservation dure au moins { $time }.
sheet-at-most = Ici, une réservation dure au plus { $time }.
sheet-open-until = La dernière date réservable pour le moment est le { $date }.
sheet-seats = { $count ->
    [one] { $desk } a { $count } place, organisateur compris.
   *[other] { $desk } a { $count } places, organisateur compris.
}
sheet-shorten = Raccourcir à { $when }
sheet-every-weekday = { $weekday ->
    [mon] Chaque lundi
    [tue] Chaque mardi
    [wed] Chaque mercredi
    [thu] Chaque jeudi
    [fri] Chaque vendredi
    [sat] Chaque samedi
   *[sun] Chaque dimanche
}
sheet-more-weekdays = Autres jours
sheet-until = Jusqu’au
sheet-until-too-many = Une série compte au plus { $max } dates. Celle-ci peut donc durer jusqu’au { $date }.
sheet-until-too-far = Choisissez une fin au plus tard le { $date }.
sheet-until-no-date = Aucune date ne tombe entre le { $date } et cette fin. Choisissez-en une plus tardive.
sheet-skipped-date = Le { $date } est ignoré :
sheet-skipped-dates = { $dates } sont ignorés :
sheet-skipped-range = { $count } dates du { $first } au { $last } sont ignorées :
sheet-skip-taken = { $desk } a déjà une réservation { $time }.
sheet-people = Personnes
sheet-people-label = Personnes à inviter
sheet-people-add = Nom ou e-mail
sheet-people-add-button = Ajouter
sheet-people-nobody = Personne n’a été trouvé parmi ceux qui affichent leur nom. Saisissez une adresse e-mail pour inviter qui vous voulez.
sheet-invited = Invitations : { $count } sur { $all }
sheet-check-people = Rien n’est encore enregistré. Tout le monde ne recevrait pas une invitation complète : vérifiez les personnes, puis appuyez à nouveau.
sheet-withheld-unverified = Tant que l’adresse de l’organisateur n’est pas vérifiée, seuls les membres reçoivent un e-mail, sans le texte qui contient un lien, une adresse ou un numéro.
sheet-guest-unverified = Votre invité ne recevra un e-mail qu’une fois votre adresse vérifiée.
sheet-verify-sent = Nous avons envoyé un lien à { $email }. Ouvrez-le, puis continuez ici.
sheet-withheld-no-plan = Sans formule ni équipe, les invitations aux personnes extérieures n’ont ni titre, ni ordre du jour, ni lien. Envoyez-les vous-même.
chip-emailed = reçoit une invitation
chip-invited = a déjà une invitation
chip-host = organise
chip-no-address = sans invitation : pas d’adresse
chip-mail-off = pas d’e-mail : non configuré
chip-over-limit = peut-être sans e-mail : limite du jour
chip-without-title = invitation sans le titre
chip-without-agenda = invitation sans ordre du jour ni lien
chip-without-both = invitation sans titre, ordre du jour ni lien
chip-remove = Retirer { $name }
sheet-check = Vérifier la disponibilité
sheet-book = Réserver
sheet-book-when = Réserver { $when }
sheet-book-dates = { $count ->
    [one] Réserver { $count } date
   *[other] Réserver { $count } dates
}
sheet-request = Demander
sheet-request-when = Demander { $when }
sheet-request-dates = { $count ->
    [one] Demander { $count } date
   *[other] Demander { $count } dates
}
sheet-save = Enregistrer
sheet-move-when = Passer au { $when }
notice-made-dates = { $count ->
    [one] { $count } date réservée : { $desk }, { $when }
   *[other] { $count } dates réservées : { $desk }, à partir de { $when }
}
notice-requested-dates = { $count ->
    [one] { $count } date demandée : { $desk }, { $when }
   *[other] { $count } dates demandées : { $desk }, à partir de { $when }
}
field-not-waitable = Vous ne pouvez attendre que pour une seule réservation à votre nom.
js-not-booked = Fermé sans enregistrer.
js-reopen = Rouvrir
chip-unverified = peut-être sans e-mail
sheet-without-details = D’ici là, cela fonctionne sans titre, ordre du jour ni personnes.
sheet-save-dates = { $count ->
    [one] Enregistrer { $count } date
   *[other] Enregistrer { $count } dates
}
wait-move = Si j’ai réservé une autre place entre-temps, déplacer cette réservation ici
wait-will-move = votre autre réservation sera déplacée ici
wait-will-tell = vous avez alors une autre réservation et recevrez donc seulement un e-mail
wait-will-tell-no-mail = vous avez alors une autre réservation, la place ne sera donc pas réservée pour vous
wait-over = Vous n’êtes plus sur cette liste d’attente.
wait-closed = Fermé à ce moment. Vous restez sur la liste en cas de réouverture.
sheet-rolls-on = Les dates suivantes sont réservées dès leur ouverture, sans fin.
sheet-rolls-until = Les dates suivantes sont réservées dès leur ouverture, jusqu’au { $date }.
sheet-rolls-overage = Elles peuvent aussi dépasser le quota.
sheet-no-end-hint = Pour une série sans fin, effacez son dernier jour.
field-silent-several-dates = Un ordre du jour pour plusieurs dates est toujours envoyé par e-mail. Décochez la case, ou choisissez « Cette date ».
