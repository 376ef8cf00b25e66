# The first page of a cluster without an administrator
first-run = Bienvenue dans Mesto
first-run-why = Mesto fonctionne et attend son premier administrateur.
first-run-link = Ouvrez votre lien d’invitation
first-run-link-why = Le premier serveur l’a affiché dans son terminal ou son journal au premier démarrage. Il est valable une fois, pendant un jour. Après votre inscription, un assistant vous guide dans la configuration.
first-run-lost = Pas de lien ?
first-run-lost-why = Pour en obtenir un nouveau, exécutez ceci sur le serveur avec votre adresse e-mail :
first-run-member = Vous voulez réserver un poste ? Ce site est en cours de configuration. Revenez plus tard.

# The setup guide
setup-guide = Assistant de configuration
setup-welcome = Configurons votre espace
setup-welcome-why = Votre compte administrateur est prêt. Vous pouvez passer chaque étape et y revenir depuis Gestion.
setup-ready = Votre espace est prêt pour les réservations
setup-ready-why = Vous pouvez revenir à chaque étape pour ajouter ou modifier quelque chose.
setup-start = Commencer
setup-continue = Continuer
setup-save = Enregistrer et continuer
setup-skip = Passer cette étape
setup-leave = Quitter l’assistant
setup-step-done = Terminé :
setup-see-plan = Voir le plan
setup-further = Étapes suivantes
setup-settings = Inscription
setup-settings-why = Choisissez qui peut créer un compte. Par défaut, tout le monde.
setup-sso-why = Les membres se connectent avec Google, Microsoft ou un autre fournisseur.
setup-brand = Nom et logo
setup-brand-summary = Affichés sur chaque page et dans les e-mails
setup-brand-why = Les membres voient votre nom et votre logo sur chaque page et dans les e-mails.
setup-brand-name = Nom de votre espace de coworking ou entreprise
setup-brand-logo = Logo (facultatif)
setup-brand-colour = Choisir une couleur d’accent
setup-image-hint = PNG, JPEG ou WebP.
setup-space = Espace
setup-space-summary = Son fuseau horaire et ses horaires
setup-space-why = Un espace est un lieu, avec ses propres horaires et règles.
setup-halls = Salles et postes
setup-halls-summary = D’après un nombre ou un fichier, sur une image de votre étage
setup-halls-why = Une salle est un étage ou une surface avec son propre plan. Les postes sont placés en rangées, et vous pourrez les déplacer.
setup-halls-file = Importer plutôt les postes depuis un fichier
setup-hall-first = Votre première salle
setup-hall-another = Une autre salle
setup-hall-desks = Postes
setup-hall-rooms = Salles de réunion
setup-hall-prefix = Les libellés commencent par
setup-hall-prefix-hint = A- donne A-1, A-2, etc. Pour importer des réservations, utilisez les libellés de votre fichier.
setup-hall-image = Image de l’étage (facultatif)
setup-hall-upload = Envoyer l’image
setup-hall-add = Ajouter la salle
setup-hall-counts = Postes : { $desks } · Salles de réunion : { $rooms }
setup-prices-summary = Votre devise, et ce que paient les membres
setup-prices-why = Une formule indique ce qu’un membre paie chaque mois et combien il peut réserver. Si personne ne paie, passez cette étape.
setup-room-label = Réunion { $number }
setup-members-summary = Depuis un tableur, avec invitations par e-mail
setup-bookings-summary = Réservations passées et à venir de votre ancien système
setup-invite = Inviter une personne
hall-from-count = Ajouter des postes en nombre

# The form of a new space
space-slug-suggested = Utilisé dans les liens. Laissez vide pour le créer à partir du nom.
space-slot-shortest = Réservation la plus courte
space-slot-day = Une journée entière
space-always-open = Ouvert 24 h sur 24, tous les jours
space-opens = Ouvre à
space-closes = Ferme à
space-new-private = Seules les personnes connectées voient un nouvel espace. Vous pourrez changer cela et définir des horaires pour chaque jour.
field-opening-hours-no-days = Sélectionnez au moins un jour.
field-name-full = Cette salle ou son espace est plein : tous les postes n’ont pas été ajoutés.
field-name-archived = Cette salle ou l’un de ses postes est archivé. Restaurez-le ou choisissez un autre nom.

# Empty pages
empty-spaces = Il n’y a pas encore d’espace. Créez-en un pour ajouter des postes et accepter des réservations.
empty-desks = Il n’y a pas encore de postes ici. Ajoutez-les d’après un nombre ou un fichier.
empty-desks-member = Il n’y a pas encore de postes ici. Revenez plus tard ou demandez à un administrateur d’en ajouter.
empty-add-desks = Ajouter des postes
empty-members = Vous êtes le seul utilisateur pour l’instant. Importez vos membres ou invitez-les un par un.
empty-bookings = Aucune réservation ne correspond. Modifiez les filtres ou réservez pour un membre.
empty-history = Pas encore de réservations ici.
empty-filtered = Aucun résultat. Essayez d’autres filtres.
empty-clear-filters = Effacer les filtres
empty-usage = Choisissez un autre mois ou un autre espace.
empty-invites = Créez-en une ci-dessus, ou invitez de nombreuses personnes depuis un tableur.
setup-access = Qui peut s’inscrire
setup-access-summary = Tant que vous n’avez pas choisi, tout le monde peut s’inscrire et réserver.
setup-access-hint = Les membres importés et invités peuvent toujours se connecter. Sans formule, il n’y a pas de limite mensuelle.
setup-domains-hint = Par exemple example.com. Les membres devront vérifier leur adresse avant de réserver.

# The last step of the guide
setup-first = Première réservation
setup-first-summary = Réservez pour un client et voyez le prix
setup-first-why = Vérifiez vos tarifs, puis réservez pour un client. Le formulaire affiche le prix avant la confirmation. Vous pouvez utiliser un nom inventé et annuler ensuite.
setup-first-free = Sans tarif, la réservation est gratuite.
setup-first-room = Réserver une salle
setup-first-desk = Réserver un poste
setup-first-parking = Réserver une place de parking
setup-first-done = Votre première réservation est faite. « Aujourd’hui » montre qui vient, et « Clôture du mois » ce qu’il faut facturer.
setup-first-trial = Si ce n’était qu’un essai, annulez-la, sinon elle sera facturée.
