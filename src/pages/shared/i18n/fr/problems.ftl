# Titles and explanations of problems. Model-translated: no native speaker has reviewed it.

problem-malformed-json = Requête non valide
problem-malformed-json-why = La requête n’a pas le format attendu.
problem-malformed-toml = Requête non valide
problem-malformed-toml-why = La requête n’a pas le format attendu.
problem-invalid-query = Lien non valide
problem-invalid-query-why = Une partie de l’URL n’est pas valide.
problem-invalid-header = Requête non valide
problem-invalid-header-why = Une partie de la requête n’est pas valide.
problem-invalid-cursor = Cette page n’est plus disponible
problem-invalid-cursor-why = Revenez à la première page de la liste.
problem-cursor-expired = Les données ont été restaurées depuis
problem-cursor-expired-why = Revenez à la première page de la liste.
problem-bad-request = Requête non valide
problem-bad-request-why = La requête n’a pas le format attendu.
problem-invalid-fields = Vérifiez vos informations
problem-invalid-fields-why = Certains champs sont manquants ou non valides.
problem-unauthenticated = Veuillez vous connecter
problem-unauthenticated-why = Vous devez vous connecter pour voir cette page.
problem-token-expired = Veuillez vous reconnecter
problem-token-expired-why = Votre session a expiré.
problem-bad-credentials = Échec de la connexion
problem-bad-credentials-why = E-mail ou mot de passe incorrect.
problem-second-factor-required = Saisissez votre code de connexion
problem-second-factor-required-why = Saisissez le code de votre application d’authentification ou un code de récupération.
problem-code-rejected = Code non valide
problem-code-rejected-why = Ce code est incorrect ou a déjà été utilisé. Attendez le suivant et réessayez.
problem-insufficient-scope = Accès refusé
problem-insufficient-scope-why = Ce jeton n’a pas l’autorisation nécessaire.
problem-sign-in-too-old = Reconnectez-vous pour continuer
problem-sign-in-too-old-why = Par sécurité, cette modification demande une connexion récente.
problem-guests-not-allowed = Vous ne pouvez pas réserver pour un invité ici
problem-guests-not-allowed-why = Demandez à l’accueil de réserver pour votre invité.
problem-email-unverified = Votre adresse e-mail n’est pas vérifiée
problem-email-unverified-why = Demandez un e-mail de vérification depuis votre profil, puis ouvrez le lien qu’il contient.
problem-email-unverified-of-guest = Cette adresse n’est pas vérifiée
problem-email-unverified-of-guest-why = Quelqu’un a enregistré cette adresse sans la vérifier, le compte peut donc appartenir à un tiers. Demandez à la personne de la vérifier d’abord. Si le compte attend son admission et que vous savez à qui il est, admettez-le dans Aujourd’hui.
problem-mail-off = Les e-mails sont désactivés
problem-mail-off-why = Ce site n’envoie pas d’e-mails et ne peut donc pas vous envoyer de lien. Demandez de l’aide à un administrateur.
problem-invitation-needed = Invitation requise
problem-invitation-needed-why = Il vous faut une invitation pour créer un compte.
problem-email-domain-refused = Domaine de messagerie non autorisé
problem-email-domain-refused-why = Utilisez l’adresse e-mail d’une organisation autorisée.
problem-invite-invalid = Invitation non valide
problem-invite-invalid-why = Cette invitation a déjà été utilisée, a expiré ou est destinée à une autre adresse e-mail.
problem-second-factor-on = La double authentification est déjà activée
problem-second-factor-on-why = Désactivez-la d’abord.
problem-token-invalid = Ce lien n’est plus valide
problem-token-invalid-why = Il a déjà été utilisé, a expiré ou a été remplacé par un lien plus récent.
problem-email-already-verified = Votre adresse e-mail est déjà vérifiée
problem-email-already-verified-why = Vous n’avez rien d’autre à faire.
problem-session-unknown = Veuillez vous reconnecter
problem-session-unknown-why = Votre session est terminée.
problem-refresh-token-reused = Veuillez vous reconnecter
problem-refresh-token-reused-why = Votre session a été fermée pour des raisons de sécurité.
problem-form-refused = Ce formulaire a expiré
problem-form-refused-why = Votre session a changé depuis son ouverture, ou il a été envoyé depuis un autre site.
problem-forbidden = Accès refusé
problem-forbidden-why = Vous n’avez pas l’autorisation nécessaire.
problem-not-found = Page introuvable
problem-not-found-why = Cette page n’existe pas ou vous n’y avez pas accès.
problem-method-not-allowed = Page indisponible
problem-method-not-allowed-why = Cette page n’accepte pas ce type de requête.
problem-request-timeout = Délai dépassé
problem-request-timeout-why = Votre requête a mis trop de temps à nous parvenir.
problem-payload-too-large = Requête trop volumineuse
problem-payload-too-large-why = Les données envoyées dépassent la taille maximale.
form-too-large = Ce formulaire est trop volumineux pour être envoyé
form-too-much-text = L’un des champs contient beaucoup trop de texte : un formulaire accepte { $size } ko en tout. Revenez en arrière, raccourcissez le texte et renvoyez-le.
form-too-many-fields = Trop d’éléments sont remplis ou sélectionnés : le nombre maximal de valeurs par formulaire est de { $max }. Revenez en arrière et envoyez-en moins à la fois.
problem-uri-too-long = URL trop longue
problem-uri-too-long-why = Vérifiez le lien et réessayez.
problem-unsupported-media-type = Requête non valide
problem-unsupported-media-type-why = Cette page n’accepte que des formulaires.
problem-header-too-large = Requête trop volumineuse
problem-header-too-large-why = Les en-têtes de la requête sont trop longs. Essayez d’effacer les cookies de ce site.
problem-space-closed = Fermé aux réservations
problem-space-closed-why = Cet espace n’accepte pas de réservations pour le moment.
problem-desk-inactive = Hors service
problem-desk-inactive-why = La réservation est impossible pour le moment.
problem-stale-schedule = Les horaires ont changé
problem-stale-schedule-why = Les horaires ou les règles ont changé pendant votre réservation. Vérifiez les heures et réessayez.
problem-off-grid = Heure de début ou de fin non valide
problem-off-grid-why = Choisissez des heures qui correspondent aux créneaux de cet espace.
problem-outside-opening-hours = En dehors des heures d’ouverture
problem-outside-opening-hours-why = L’espace est fermé pendant tout ou partie de cette période.
problem-closed = Fermé à cette date
problem-closed-why = Veuillez choisir une autre date.
problem-in-the-past = Cet horaire est passé
problem-in-the-past-why = Veuillez choisir une heure de début plus tardive.
problem-too-short-notice = Délai trop court
problem-too-short-notice-why = Cet espace demande de réserver plus à l’avance.
problem-too-far-ahead = Date trop lointaine
problem-too-far-ahead-why = Les réservations pour cette date ne sont pas encore ouvertes.
problem-too-long = Réservation trop longue
problem-too-long-why = C’est plus long qu’une réservation ne peut l’être ici. Choisissez une durée plus courte ou une autre zone.
problem-too-short = Réservation trop courte
problem-too-short-why = { $slots ->
    [one] La durée minimale est de { $slots } créneau.
   *[other] La durée minimale est de { $slots } créneaux.
}
problem-quota-exceeded = Limite de réservation atteinte
problem-quota-exceeded-why = { $kind ->
    [guests] La limite de réservations à venir pour des invités est de { $max }.
    [hours_per_month] { $max ->
        [one] Votre formule comprend { $max } heure par mois.
       *[other] Votre formule comprend { $max } heures par mois.
    } Cette réservation dépasserait ce quota.
    [hours_per_day] { $max ->
        [one] Vous pouvez réserver jusqu’à { $max } heure par jour ici.
       *[other] Vous pouvez réserver jusqu’à { $max } heures par jour ici.
    }
    [room_hours_per_day] { $max ->
        [one] Vous pouvez réserver jusqu’à { $max } heure par jour, toutes salles confondues.
       *[other] Vous pouvez réserver jusqu’à { $max } heures par jour, toutes salles confondues.
    }
    [hours_per_week] { $max ->
        [one] Vous pouvez réserver jusqu’à { $max } heure par semaine dans cet espace.
       *[other] Vous pouvez réserver jusqu’à { $max } heures par semaine dans cet espace.
    }
   *[other] { $max ->
        [one] Vous pouvez avoir { $max } réservation à venir dans cet espace. Annulez-la ou attendez qu’elle se termine.
       *[other] Vous pouvez avoir jusqu’à { $max } réservations à venir dans cet espace. Annulez-en une ou attendez que l’une se termine.
    }
}
problem-quota-exceeded-of-guest = Ce membre a atteint sa limite de réservation
problem-quota-exceeded-of-guest-why = { $kind ->
    [guests] La limite de réservations à venir pour des invités est de { $max }.
    [hours_per_month] Les heures mensuelles de sa formule ({ $max }) ne suffisent pas pour cette réservation.
    [hours_per_day] { $max ->
        [one] Chaque membre peut réserver jusqu’à { $max } heure par jour ici.
       *[other] Chaque membre peut réserver jusqu’à { $max } heures par jour ici.
    }
    [room_hours_per_day] { $max ->
        [one] Chaque membre peut réserver jusqu’à { $max } heure par jour, toutes salles confondues.
       *[other] Chaque membre peut réserver jusqu’à { $max } heures par jour, toutes salles confondues.
    }
    [hours_per_week] { $max ->
        [one] Chaque membre peut réserver jusqu’à { $max } heure par semaine dans cet espace.
       *[other] Chaque membre peut réserver jusqu’à { $max } heures par semaine dans cet espace.
    }
   *[other] { $max ->
        [one] Chaque membre peut avoir { $max } réservation à venir dans cet espace.
       *[other] Chaque membre peut avoir jusqu’à { $max } réservations à venir dans cet espace.
    }
}
problem-no-membership = Pas d’adhésion ce jour-là
problem-no-membership-why = Votre adhésion est en pause ou terminée ce jour-là. Adressez-vous à l’accueil.
problem-no-membership-of-guest-why = L’adhésion de cette personne est en pause ou terminée ce jour-là.
problem-not-in-plan = Non compris dans votre formule
problem-not-in-plan-why = Votre formule ne comprend pas ce jour, cet espace, cette zone ou ce type de poste.
problem-not-in-plan-of-guest = Non compris dans la formule de ce membre
problem-not-in-plan-of-guest-why = Sa formule ne comprend pas ce jour, cet espace, cette zone ou ce type de poste.
problem-desk-assigned = Ce poste est attribué à quelqu’un d’autre
problem-desk-assigned-why = Il ne peut être réservé que les jours où son titulaire l’a libéré.
problem-desk-not-assigned = Ce poste n’est pas attribué
problem-desk-not-assigned-why = Seul un poste attribué peut être libéré ou repris.
problem-plan-name-taken = Ce nom est déjà utilisé
problem-plan-name-taken-why = Une autre formule le porte. Choisissez-en un autre.
problem-plan-in-use = Cette formule a encore des membres
problem-plan-in-use-why = Attribuez-leur une autre formule, ou aucune, avant de la supprimer.
problem-desk-blocked = Ce poste est bloqué
problem-desk-blocked-why = { $reasons ->
    [0] La réservation est impossible à cet horaire.
   *[other] La réservation est impossible à cet horaire : { $reason }.
}
problem-slot-taken = Ce poste n’est plus disponible
problem-slot-taken-why = { $others ->
    [0] Quelqu’un d’autre a réservé à cet horaire.
   *[other] Quelqu’un d’autre a réservé à cet horaire. D’autres places sont libres.
}
problem-slot-taken-of-kind = { $kind ->
    [room] Cette salle de réunion n’est plus disponible
    [parking] Cette place de parking n’est plus disponible
   *[desk] Ce poste n’est plus disponible
}
problem-desk-blocked-of-kind = { $kind ->
    [room] Cette salle de réunion est bloquée
    [parking] Cette place de parking est bloquée
   *[desk] Ce poste est bloqué
}
problem-slot-taken-own = Vous avez déjà réservé ce poste
problem-slot-taken-own-why = Votre réservation à cet horaire est confirmée. Vous n’avez rien d’autre à faire.
problem-slot-taken-own-of-guest = Ce membre a déjà réservé ce poste
problem-slot-taken-own-of-guest-why = Sa réservation à cet horaire est confirmée. Vous n’avez rien d’autre à faire.
problem-buffer-required = Trop proche d’une autre réservation
problem-buffer-required-why = Il faut un battement de { $time } entre les réservations de personnes différentes.
problem-user-already-booked = Vous avez déjà une réservation à cet horaire
problem-user-already-booked-why = Vous pouvez réserver un poste, une salle de réunion et une place de parking à la fois. Modifiez ou annulez d’abord votre autre réservation.
problem-user-already-booked-of-guest = Ce membre a déjà une réservation à cet horaire
problem-user-already-booked-of-guest-why = Un membre peut réserver un poste, une salle de réunion et une place de parking à la fois. Modifiez ou annulez d’abord son autre réservation.
problem-already-started = Cette réservation a déjà commencé
problem-already-started-why = Elle ne peut plus être annulée ni commencer à une autre heure. Tant qu’elle est en cours, vous pouvez la prolonger, partir plus tôt ou changer de poste.
problem-not-running = Cette réservation n’est pas en cours
problem-not-running-why = Vous ne pouvez partir plus tôt que pendant une réservation. Pour renoncer à une réservation future, annulez-la.
problem-too-late-to-cancel = Trop tard pour annuler ou modifier
problem-too-late-to-cancel-why = Une réservation peut être annulée ou modifiée jusqu’à { $time } avant son début. Adressez-vous à l’accueil.
problem-booking-cancelled = Cette réservation a été annulée
problem-booking-cancelled-why = Elle ne peut plus être modifiée. Veuillez en faire une nouvelle.
problem-version-mismatch = Cette page n’est plus à jour
problem-version-mismatch-why = Quelqu’un a fait des modifications depuis son ouverture, peut-être vous dans un autre onglet. Vérifiez-les et réessayez.
problem-email-taken = Cette adresse e-mail est déjà inscrite
problem-email-taken-why = Connectez-vous ou utilisez une autre adresse e-mail.
problem-slug-taken = Cet identifiant d’URL est déjà utilisé
problem-slug-taken-why = Un autre espace l’utilise. Choisissez-en un autre.
problem-name-taken = Ce nom est déjà utilisé
problem-name-taken-why = Une autre salle de cet espace le porte. Choisissez-en un autre.
problem-label-taken = Ce libellé est déjà utilisé
problem-label-taken-why = Un autre poste de cette salle le porte. Choisissez-en un autre.
problem-zone-in-use = Cette zone contient encore des postes
problem-zone-in-use-why = Déplacez d’abord ses postes dans une autre zone.
problem-bookings-in-the-way = Réservations en conflit
problem-bookings-in-the-way-why = Cette modification est en conflit avec des réservations existantes.
problem-bookings-ahead = Des réservations sont à venir
problem-bookings-ahead-why = Rien n’a été retiré. Si vous continuez, les réservations non commencées seront annulées. Celles en cours iront à leur terme.
problem-archived = Archivé
problem-archived-why = Cet espace, cette salle ou ce poste est archivé, ou un élément archivé porte ce nom. Restaurez-le d’abord sur la page de l’espace.
problem-full = Limite atteinte
problem-full-why = { $kind ->
    [attendees] Une réunion peut compter jusqu’à { $max } participants, y compris ceux qui ont été retirés.
    [series_bookings] Une série peut compter jusqu’à { $max } réservations, y compris celles annulées. Créez une nouvelle série.
    [series_gaps] Une série peut omettre jusqu’à { $max } dates. Terminez-la et créez-en une autre après la pause.
    [series_parts] Une série peut compter jusqu’à { $max } périodes ayant leur propre horaire, lieu ou contenu. Créez une nouvelle série.
    [rolling_series] Une personne peut avoir jusqu’à { $max } séries en cours. Terminez-en une d’abord.
    [stacked_series] Une personne peut avoir jusqu’à { $max } séries en cours au même endroit et à la même heure. Terminez-en une d’abord.
    [passes] Un membre peut avoir jusqu’à { $max } pass ni épuisés ni expirés. Retirez-en quelques-uns et donnez un pass plus grand.
    [changed_bookings] Une seule étape peut annuler ou modifier jusqu’à { $max } réservations. Annulez-en d’abord une partie.
   *[other] Le maximum est de { $max }.
}
problem-idempotency-key-reused = Ce formulaire a déjà été envoyé
problem-idempotency-key-reused-why = Rechargez la page et réessayez.
problem-bad-command = Requête non valide
problem-bad-command-why = La requête contient des informations contradictoires.
problem-already-initialized = Déjà configuré
problem-already-initialized-why = Le cluster ne peut être configuré qu’une fois.
problem-not-initialized = Pas encore configuré
problem-not-initialized-why = Un opérateur doit terminer la configuration de ce serveur.
problem-upgrade-pending = Pas encore disponible
problem-upgrade-pending-why = Ce sera disponible à la fin d’une mise à niveau du système. Réessayez plus tard ou, si vous avez saisi un texte long, raccourcissez-le.
problem-cluster-refused = Cette action est impossible pour le moment
problem-cluster-refused-why = Demandez des précisions à votre opérateur.
problem-too-many-attempts = Trop de tentatives
problem-too-many-attempts-why = Par sécurité, veuillez patienter { $wait } avant de réessayer.
problem-overloaded = Le serveur est occupé
problem-overloaded-why = Veuillez réessayer dans un instant.
problem-no-leader = Reconnexion…
problem-no-leader-why = Le service est brièvement indisponible. Cela dure en général une seconde, et cette page réessaiera automatiquement.
problem-outcome-unknown = Pas de réponse du serveur
problem-outcome-unknown-why = Le serveur a cessé de répondre pendant le traitement de votre demande.
problem-too-stale = Impossible de charger les dernières données
problem-too-stale-why = Ce serveur n’est peut-être pas à jour. Veuillez réessayer.
problem-index-not-reached = Mise à jour en cours
problem-index-not-reached-why = Les dernières modifications ne sont pas encore parvenues à ce serveur. Veuillez réessayer.
problem-held = Les réservations sont suspendues
problem-held-why = Pour le moment, rien ne peut être réservé ni modifié, et personne ne peut se connecter. Veuillez réessayer plus tard, ou vous adresser au personnel.
problem-unavailable = Serveur indisponible
problem-unavailable-why = Ce serveur n’accepte pas de requêtes pour le moment. Veuillez réessayer, et prévenir le personnel si cela dure.
problem-timed-out = Délai dépassé
problem-timed-out-why = Le serveur a mis trop de temps à répondre.
problem-internal = Une erreur s’est produite
problem-internal-why = Nous avons enregistré l’erreur. Veuillez réessayer. Si elle persiste, communiquez à l’accueil la référence ci-dessous.
problem-check-in-off = Aucune confirmation d’arrivée requise
problem-check-in-off-why = Cet espace ne demande pas de confirmer son arrivée.
problem-check-in-too-early = Trop tôt pour confirmer l’arrivée
problem-check-in-too-early-why = La confirmation ouvre peu avant le début de la réservation.
problem-check-in-too-late = Trop tard pour confirmer l’arrivée
problem-check-in-too-late-why = Le délai est écoulé et le poste a été libéré.
problem-wrong-desk-code = Ce code ne correspond pas au poste
problem-wrong-desk-code-why = Scannez de nouveau le code QR du poste.
problem-no-booking-here = Vous n’avez pas réservé ce poste aujourd’hui
problem-no-booking-here-why = Retrouvez votre poste dans « Réservations ».
problem-catching-up = Un instant
problem-catching-up-why = Nous mettons à jour les réservations. Veuillez réessayer.
problem-slot-free = Un poste est libre
problem-slot-free-why = Vous pouvez le réserver tout de suite, sans liste d’attente.
problem-already-waiting = Vous êtes déjà sur cette liste d’attente
problem-already-waiting-why = Vous avez la même demande pour cet horaire dans Réservations → Liste d’attente. Pour la modifier, quittez d’abord la liste.
problem-nothing-held = Vous n’avez d’option sur aucun poste
problem-nothing-held-why = L’option a expiré ou a déjà été confirmée.
problem-conflicts = Rien n’a encore été réservé
problem-conflicts-why = Au moins une de ces réservations est en conflit ; aucune n’a donc été faite.
problem-already-in-request = Il faut une personne différente par poste
problem-already-in-request-why = Le même poste ou la même personne figure deux fois au même horaire.
problem-other-space = Ces postes sont dans des espaces différents
problem-other-space-why = Les postes réservés ensemble doivent être dans le même espace.
problem-webhook-off = Ce webhook est désactivé
problem-webhook-off-why = Activez-le d’abord.
