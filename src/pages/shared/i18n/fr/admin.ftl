# The pages for administrators, in French. Model-translated: no native speaker has reviewed it.

## Everywhere
admin-spaces = Espaces
admin-bookings = Réservations
admin-users = Personnes
admin-cluster = Cluster
any = Tous
admin-done-saved = Enregistré.
admin-done-cancelled = Réservation annulée.
admin-done-removed = Retrait effectué.
admin-done-deleted = Suppression effectuée.
admin-done-archived = Élément archivé, car il a eu des réservations. Vous pouvez le restaurer sous « Plans des salles », ou un espace sur sa page.
admin-done-restored = Restauration effectuée.
admin-done-blocked = Postes bloqués.
admin-done-handed = Le rôle de leader a été transféré ou va l’être sous peu.
field-unknown-user = Aucun compte n’utilise cette adresse e-mail.
field-unknown-time-zone = Fuseau horaire inconnu. Saisissez une région et une ville, p. ex. Europe/Paris.
field-duplicate = C’est un doublon. La casse n’est pas prise en compte.
field-needs-release = Indiquez aussi le délai de libération, ou laissez vides les deux champs d’arrivée.
field-in-line = Ligne { $line } : { $what }
field-slug-malformed = Utilisez uniquement des minuscules (a–z), des chiffres et des tirets, p. ex. mon-espace.
field-closures-malformed = Commencez par une date qui existe, p. ex. 01/05/2027, ou une période, p. ex. 01/05/2027 – 03/05/2027. Mettez les autres dates sur des lignes distinctes.
field-closures-part-of-day = Omettez ici les heures. Pour une partie de la journée, ajoutez une demi-journée aux jours fériés ou utilisez « Postes bloqués ».
field-closures-out-of-range = Une période ne peut pas finir avant de commencer. Un espace peut avoir au plus 50 jours de fermeture à venir, sans doublon ; bloquez les postes pour une période plus longue.
field-time-zone-unconfirmed = Pas encore enregistré. Enregistrez de nouveau pour confirmer le nouveau fuseau horaire.
field-opening-hours-ambiguous = Utilisez le format 24 heures, p. ex. 09:00–17:00.
field-opening-hours-malformed = Utilisez un format comme 08:00–20:00 ou 8–20.
field-opening-hours-out-of-range = Les plages ne doivent être ni vides ni se chevaucher, et une journée en compte au plus 4. Les heures après minuit comptent pour le lendemain. Une journée entière s’écrit 00:00–24:00.

## Spaces
space = Espace
space-new = Nouvel espace
space-make = Créer l’espace
place-name = Nom
space-slug = Identifiant d’URL
space-slug-hint = Utilisé dans les liens. Minuscules (a–z), chiffres et tirets.
space-time-zone = Fuseau horaire
space-time-zone-hint = P. ex. Europe/Paris. Toutes les heures sont dans ce fuseau.
space-slot = Durée d’un créneau (minutes)
space-slot-hint = La plus courte durée réservable.
space-counts = { $halls ->
    [one] { $halls } salle
   *[other] { $halls } salles
} · { $desks ->
    [one] { $desks } poste
   *[other] { $desks } postes
}
space-open = Ouvert aux réservations
space-shut = Fermé aux réservations
space-as-member = Voir comme un membre
space-all = Tous les espaces
space-settings = Horaires et règles
space-takes-bookings = Ouvert aux réservations
space-visibility = Qui peut voir cet espace
space-members-only = Membres uniquement
space-public = Tout le monde
space-archived = Archivé
remove-space = Retirer l’espace…
remove-hall = Retirer la salle…
remove-desk = Retirer…
remove-space-title = Retirer l’espace « { $name } » ?
remove-hall-title = Retirer la salle « { $name } » ?
remove-desk-title = Retirer le poste « { $name } » ?
remove-why = S’il n’a jamais eu de réservation, l’élément est supprimé définitivement avec tout son contenu. Sinon, il est archivé : les membres ne le voient plus, son historique et ses statistiques restent, et vous pouvez le restaurer.
remove-do = Retirer
remove-and-cancel = Annuler les réservations et retirer
remove-keep = Conserver
restore = Restaurer
archived-why = Archivé. Les membres ne peuvent ni le voir ni le réserver.
archived-parts = Salles et postes archivés
space-hours = Heures d’ouverture
space-hours-hint = P. ex. 08:00–20:00. Séparez les plages par des virgules. Laissez vides les jours de fermeture. Les horaires de nuit, comme 22:00–06:00, sont enregistrés en deux plages, coupées à minuit.
time-zone-change = Passer au fuseau horaire { $zone } ?
time-zone-change-why = Rien n’a encore été enregistré. Les réservations et blocages existants restent au même instant : leur heure locale peut donc changer et sortir des heures d’ouverture. Les membres ne sont avertis que dans ce cas.
time-zone-change-example = Par exemple, la réservation du { $before } s’affichera ainsi : { $after }.
time-zone-change-confirm = Changer de fuseau et enregistrer
space-rules = Règles de réservation
space-tab-hours = Horaires
space-tab-rules = Règles
space-tab-details = Détails
hours-copy = Copier lundi sur mar.–ven.
hours-break = Pause
hours-break-remove = Supprimer la pause
hours-closed = Fermé
hours-save = Enregistrer les horaires
hours-unsaved = Pas encore enregistré
hours-hint = Fuseau horaire : { $city }. Si des réservations sortent des nouveaux horaires, vous les verrez avant tout changement.
holidays = Jours de fermeture
holidays-none = Aucune fermeture n’est prévue.
holidays-later = Fermetures suivantes : { $count }
holidays-past = Fermetures passées : { $count }
holiday-add = Ajouter
holiday-last-day = Dernier jour (facultatif)
holiday-reason = Nom, visible par les membres
holiday-closed = Fermeture
holiday-closed-all-day = Fermé toute la journée
holiday-closed-from = Fermé à partir de { $from }
holiday-closed-until = Fermé jusqu’à { $until }
holiday-closed-between = Fermé de { $from } à { $until }
holiday-booked = Encore réservé : { $count }
holiday-removed = La fermeture est supprimée.
field-holiday-malformed = Choisissez une date.
field-holiday-before-first = Le dernier jour ne peut pas précéder le premier.
field-holiday-out-of-range = Un espace peut avoir au plus 50 jours de fermeture. Supprimez ceux qui sont passés, ou bloquez les postes pour une période plus longue.
stranded = { $count ->
    [one] { $count } réservation tombe un jour de fermeture ou hors des heures d’ouverture
   *[other] { $count } réservations tombent un jour de fermeture ou hors des heures d’ouverture
}
stranded-so-far = Au moins { $count } réservations tombent un jour de fermeture ou hors des heures d’ouverture
stranded-why = Ces réservations restent actives. Leurs membres peuvent les déplacer ou les annuler, et vous aussi.
stranded-of-day = { $count ->
    [one] { $count } réservation
   *[other] { $count } réservations
}
rule-days-ahead = Réservation à l’avance (jours max.)
rule-book-running-slot = Les membres peuvent réserver dès maintenant, sans attendre la prochaine heure de début
rule-minimum-notice-minutes = Préavis minimal
rule-cancel-notice-minutes = Délai d’annulation
rule-buffer-minutes = Battement entre deux membres
rule-shortest-slots = Durée minimale
rule-longest-slots = Durée maximale
rule-open-bookings-per-user = Réservations à venir max. par membre
rule-guests-per-member = Invités par membre (0 : personnel uniquement)
rule-hours-per-day = Heures par jour et par membre
rule-hours-per-week = Heures hebdomadaires par membre
rule-check-in-opens-minutes-before = Confirmation possible avant le début
rule-check-in-release-minutes-after = Libérer le poste sans confirmation après
hall-edit = Modifier le plan
hall-new = Nouvelle salle
hall-new-name = Salle { $number }
hall-any = Toutes les salles

## Blocks
blocks = Postes bloqués
blocks-none = Aucun poste n’est bloqué.
block-remove = Retirer
block-reason-hint = Visible des membres. 40 caractères au plus.
block-from = Une réservation est en cours. Début du blocage au plus tôt : { $at }
reason = Motif
from-day = Date de début
from-time = Heure de début
to-day = Date de fin
to-time = Heure de fin

## Check-in codes
codes = Codes d’arrivée
codes-why = Les codes renvoient à l’adresse par laquelle vous avez ouvert cette page : imprimez-la donc depuis votre URL publique. Découpez chaque code et posez-le sur son poste. Quiconque a un code peut confirmer son arrivée sans être sur place.
codes-of = Code d’arrivée pour { $desk }
codes-scan = Scannez pour confirmer votre arrivée

## Bookings of everyone
admin-today = Aujourd’hui
today-who = Nom
today-expected = Attendus
today-arrived = Arrivés
today-no-show = Absences
today-check-in = Confirmer l’arrivée
walk-in = Invité sans réservation
guest-of = Invité par { $host }
cancel-question = Annuler cette réservation ?
cancel-reason = Motif (facultatif)
cancel-reason-hint = Le membre le voit avec la réservation et dans l’e-mail. 280 caractères au plus.
cancel-confirm = Annuler la réservation
book-for = Réserver pour un membre
who = Membre
order = Trier par
order-start = Heure de début
order-newest = Plus récentes d’abord
order-why = Les plus récentes figurent en premier. Pour trier par heure de début, choisissez un espace et le statut « À venir ».
user-unknown = Aucun compte n’utilise cette adresse e-mail.
clear = Annulation groupée
clear-why = Annule toutes les réservations de cette période qui n’ont pas encore commencé.
clear-hall = Salle
clear-notice = Message aux membres concernés
clear-notice-hint = Affiché avec chaque réservation annulée. 280 caractères au plus.
clear-sure = Oui, annuler toutes ces réservations
clear-do = Annuler les réservations
cleared = { $count ->
    [0] Aucune réservation à annuler sur cette période.
    [one] { $count } réservation annulée.
   *[other] { $count } réservations annulées.
}
clear-on = Annuler les réservations restantes à partir du { $at }

## Users
user-role = Rôle
user-since = Inscription
user-unproven = E-mail non vérifié
user-give-role = Modifier
user-bar = Suspendre
user-admit = Rétablir l’accès
user-factor-off = Désactiver la double authentification
user-factor-why = Pour les utilisateurs qui ont perdu leur téléphone et leurs codes de récupération. Vérifiez d’abord leur identité : ensuite, le mot de passe suffit pour accéder au compte.
user-factor-sure = Oui, désactiver
role-front-desk = Accueil
role-member = Membre
role-admin = Administrateur
account-active = Actif
account-disabled = Suspendu
account-erased = Supprimé

## The editor of plans
editor-noscript = L’éditeur a besoin de JavaScript, désactivé dans ce navigateur. Vous pouvez tout de même ajouter et modifier des postes ci-dessous, ou envoyer un espace entier sous forme de fichier par l’API.
editor-tools = Outils
editor-several = Sélection multiple
editor-canvas = Plan
editor-panel = Propriétés
editor-hall = Salle
editor-width = Largeur (cm)
editor-height = Profondeur (cm)
editor-grid = Grille (cm)
editor-snap = Aligner sur la grille
editor-zones = Zones
editor-zone-add = Ajouter une zone
editor-zone-name = Nom de la zone
editor-zone-kind = Type de zone, en minuscules (a–z)
editor-zone-remove = Retirer la zone
editor-capacity = Capacité (personnes)
editor-size-usual = Laissez la largeur et la profondeur vides pour la taille habituelle.
editor-amenity-new = Nouvel équipement
editor-amenity-add = Ajouter
editor-amenities-hint = Séparez-les par des virgules, p. ex. imprimante, grand écran.
field-features-too-many = Saisissez au plus 12 équipements.
editor-zone-slot = Durée d’un créneau
editor-zone-slot-space = Mêmes créneaux que l’espace
editor-zone-slot-minutes = Créneaux de { $count } minutes
editor-zone-slot-day = Journées entières
editor-desk-new = Ajouter un poste, une salle de réunion ou une place de parking
editor-desk-edit = Modifier
editor-label = Libellé
editor-turn = Rotation (°)
editor-number = Numérotation
editor-number-first = Commencer à
editor-number-do = Renuméroter
editor-active = Réservable
editor-text = Texte
editor-merge = Fusionner mes modifications
editor-theirs = Abandonner mes modifications
editor-help = Aide et raccourcis
editor-help-mouse = Choisissez un outil, puis cliquez sur le plan pour ajouter un poste ou un texte, ou faites glisser pour tracer un mur. Faites glisser un élément pour le déplacer, ou la poignée ronde pour faire pivoter un poste. Faites glisser sur plusieurs éléments pour les sélectionner. Avec l’outil des postes, faites glisser pour placer une rangée.
editor-help-keys = Clavier : Tab pour atteindre le plan, la lettre d’un outil pour le choisir, les flèches pour se déplacer et Entrée pour placer.
editor-table = { $count ->
    [0] Aucun poste pour l’instant
   *[other] Liste des postes ({ $count })
}
editor-table-label = Postes de cette salle
editor-at = Position
desk-on = En service
desk-off = Hors service
desk-switch-off = Mettre hors service
desk-switch-on = Remettre en service
tool-select = Sélectionner
tool-desk = Poste
tool-wall = Mur
tool-word = Texte
act-undo = Défaire
act-redo = Refaire
act-smaller = Réduire
act-larger = Agrandir
act-turn-left = Pivoter à gauche
act-turn-right = Pivoter à droite
act-double = Dupliquer
act-remove = Retirer
act-row = Aligner en ligne
act-column = Aligner en colonne
act-spread = Répartir uniformément
keys-tools = Sélectionner, Poste, Mur, Texte
keys-move = Déplacer la sélection ou le curseur d’un pas de grille
keys-fine = Déplacer de 1 cm
keys-next = Sélectionner l’élément précédent ou suivant
keys-enter = Placer un élément, commencer ou finir un mur, ou modifier la sélection
keys-turn = Pivoter de 90° (15° avec Maj)
keys-double = Dupliquer
keys-delete = Retirer (les postes enregistrés sont mis hors service)
keys-all = Tout sélectionner
keys-undo = Défaire, refaire
keys-save = Enregistrer
keys-escape = Désélectionner

## What the editor says by itself; words in brackets are filled in
ed-desk = Poste [label] en [x], [y]
ed-off = Poste [label], hors service, en [x], [y]
ed-wall = Mur de [x1], [y1] à [x2], [y2]
ed-word = Texte « [text] »
ed-selected = Sélection : [count]
ed-selected-none = Aucune sélection
ed-moved = Éléments déplacés : [count]
ed-turned = Pivoté à [degrees]°
ed-placed = Poste [label] placé en [x], [y]
ed-removed = Éléments retirés : [count]
ed-switched-off = Les postes enregistrés ne peuvent pas être retirés, car des réservations y renvoient. Mis hors service : [count]
ed-undone = Annulé
ed-redone = Rétabli
ed-nothing-to-undo = Rien à annuler
ed-nothing-to-redo = Rien à rétablir
ed-pointer = [x], [y]
ed-wall-begun = Mur commencé en [x], [y]. Appuyez sur Entrée pour terminer
ed-tool-select = Sélectionner
ed-tool-desk = Poste : cliquez sur le plan ou appuyez sur Entrée
ed-tool-wall = Mur : faites glisser ou appuyez sur Entrée à chaque extrémité
ed-tool-word = Texte : cliquez sur le plan ou appuyez sur Entrée
ed-saved = Enregistré. Les membres voient désormais le nouveau plan.
ed-saving = Enregistrement…
ed-unsaved = Modifications non enregistrées
ed-no-answer = L’enregistrement est toujours en cours. Vos modifications restent sur cette page et ne seront pas appliquées deux fois.
ed-signed-out = Votre session a été fermée. Connectez-vous dans un autre onglet, puis enregistrez de nouveau. Vos modifications restent sur cette page.
ed-merged = Modifications fusionnées. Vérifiez-les, puis enregistrez.
ed-clash = Quelqu’un d’autre a enregistré cette salle depuis que vous l’avez ouverte. Vos modifications sont toujours là. Vous pouvez les fusionner et vérifier le résultat avant d’enregistrer. Si vous avez modifié le même élément, votre version est conservée.
ed-new-word = Texte
ed-new-zone = Zone 1
ed-no-zone = Aucune
ed-numbered = Numérotés de [first] à [last]
ed-adjusted = [typed] ne convient pas ici ; la valeur [value] est utilisée.

## The cluster
cluster-leader = Leader
cluster-term = Mandat
cluster-format = Format de stockage
cluster-version = Version
cluster-commit = Entrées validées
cluster-snapshot = Index de l’instantané
cluster-log = Entrées du journal
cluster-age = Âge des données
cluster-node = Nœud { $node }
cluster-name = Nœud
cluster-seen-by = Vu par le nœud { $node }
cluster-address = Adresse
cluster-applied = Appliquées
cluster-lag = Retard
cluster-digest = Empreinte des données
cluster-charts = Métriques en direct de ce nœud
cluster-charts-why = Métriques du nœud qui sert cette page, hors requêtes de la page elle-même. Chaque nœud expose toutes ses métriques sur /metrics.
cluster-history = Événements depuis l’ouverture de cette page
cluster-history-none = Aucun événement pour l’instant.
cluster-elected = Le nœud [node] est le leader (mandat [term])
cluster-lost = Aucun leader (mandat [term])
cluster-do = Actions
cluster-transfer = Transférer le rôle de leader
cluster-transfer-to = Nouveau leader
cluster-transfer-any = Nœud le plus à jour
cluster-transfer-why = À utiliser avant une maintenance du leader. Aucune réservation n’est perdue, mais réserver pendant le transfert peut prendre un peu plus de temps.
cluster-take-snapshot = Créer un instantané de ce nœud
cluster-snapshot-why = Les instantanés sont créés automatiquement à mesure que le journal grandit. En créer un avant de remplacer un nœud peut faire gagner du temps.
node-leader = Leader
node-follower = Suiveur
node-candidate = Candidat
node-learner = Apprenant
node-read-only = Lecture seule
node-stopped = Arrêté
node-unknown = Injoignable
chart-requests = Requêtes
chart-failures = Erreurs (5xx)
chart-half = Latence médiane
chart-slow = Latence p99
chart-commits = Validations
chart-lag = Retard max. (entrées)
chart-disk = Espace disque utilisé
verdict-well = Le cluster fonctionne bien
verdict-well-why = { $count ->
    [one] Les réservations continueront si { $count } nœud tombe en panne.
   *[other] Les réservations continueront si { $count } nœuds tombent en panne.
}
verdict-no-leader = Aucun leader
verdict-no-leader-why = Les réservations sont indisponibles. Une élection dure environ une seconde. Si cela persiste, vérifiez que les nœuds se joignent à leurs adresses de pairs.
verdict-no-majority = Pas de quorum : { $count } sur { $max } nœuds requis en ligne
verdict-no-majority-why = Les réservations sont indisponibles. Redémarrez les autres nœuds : toutes les modifications confirmées sont sur leurs disques. Si ces disques sont définitivement perdus, un opérateur peut rétablir le service à partir des données restantes avec mesto recover.
verdict-behind = Le nœud { $min } a { $count } entrées de retard
verdict-behind-why = Un nœud qui vient de démarrer rattrape son retard automatiquement. Si le retard continue de croître, son disque ou son réseau est trop lent.
verdict-differ = Les nœuds { $min } et { $max } ont divergé
verdict-differ-why = Ils ont appliqué les mêmes entrées mais contiennent des données différentes, ce qui ne devrait jamais arriver. Sauvegardez les deux, arrêtez le dernier restauré ou modifié, et comparez-les avec mesto verify.
verdict-upgrade-rolling = Mise à niveau en cours
verdict-upgrade-rolling-why = Tous les nœuds n’exécutent pas encore la nouvelle version. Démarrez ou redémarrez les autres avec celle-ci, un par un.
verdict-upgrade-waiting = Mise à niveau prête à être finalisée
verdict-upgrade-waiting-why = Tous les nœuds exécutent la nouvelle version. Pour finir, exécutez mesto cluster upgrade. L’ancienne version ne démarrera plus ensuite.

## Statistics
statistics = Statistiques
statistics-how = Une réservation compte dans le mois où elle commence, et ses heures là où elles tombent, dans le fuseau horaire de l’espace. L’occupation repose sur les heures d’ouverture et les postes en service de chaque jour.
month-from = Mois de début
month-to = Mois de fin
stat-bookings = Réservations
stat-hours = Heures réservées
stat-occupancy = Occupation
stat-cancelled = Annulées
stat-no-shows = Absences
stat-by-month = Occupation par mois (%)
stat-by-weekday = Occupation par jour de la semaine (%)
stat-by-hour = Occupation par heure (%)
stat-by-lead = Réservations par délai d’anticipation
stat-by-zone = Occupation par zone
stat-by-desk = Occupation par poste
stat-none = Aucune réservation sur cette période.
stat-as-table = Afficher en tableau
stat-table-below = Les chiffres figurent dans le tableau ci-dessous.
lead-after = après le début
unit-hour = h
unit-ms = ms
unit-mb = Mo
unit-per-second = /s
percent = { $whole },{ $tenths } %
unit-day = j

## Audit log
admin-audit = Journal d’audit
audit-what = Événement
audit-who = Par
audit-place = Index du journal
audit-chain = Empreinte
audit-booking = Réservation
audit-account = Concerne
audit-operator = Opérateur
audit-system = Système
chain-whole = { $count ->
    [one] Journal d’audit vérifié : { $count } enregistrement contrôlé à l’instant
   *[other] Journal d’audit vérifié : les { $count } enregistrements ont été contrôlés à l’instant
}
chain-so-far = Journal d’audit vérifié en partie : les { $count } premiers enregistrements ont été contrôlés à l’instant
chain-broken = Échec de la vérification du journal d’audit
chain-head = Dernière empreinte :
chain-why = L’empreinte de chaque enregistrement couvre celui-ci et l’empreinte précédente. Conservez la dernière ailleurs : si quelqu’un réécrit le journal, elle ne correspondra plus. Pour vérifier tout le journal, utilisez l’API ou mesto verify.
kind-booked = Réservation créée
kind-moved = Réservation modifiée
kind-cancelled = Réservation annulée
kind-imported = Import
kind-blocked = Blocage
kind-unblocked = Déblocage
kind-space-changed = Espace modifié
kind-archived = Archivé
kind-restored = Restauré
kind-deleted = Supprimé
kind-hall-changed = Salle modifiée
kind-desk-changed = Poste modifié
kind-plan-saved = Formule enregistrée
kind-plan-deleted = Formule supprimée
kind-plan-set = Formule du membre modifiée
kind-desk-assigned = Poste attribué
kind-desk-unassigned = Attribution retirée
kind-desk-released = Poste attribué libéré
kind-desk-taken-back = Poste attribué repris
kind-feed-opened = Lien de calendrier créé
kind-feed-closed = Lien de calendrier désactivé
kind-checked-in = Arrivée confirmée
kind-no-show = Absence
kind-wait-joined = Inscription en liste d’attente
kind-wait-left = Retrait de la liste d’attente
kind-wait-ended = Demande en liste d’attente terminée
kind-promoted = Réservé depuis la liste d’attente
kind-held = Poste en option
kind-hold-confirmed = Option confirmée
kind-hold-expired = Option expirée
kind-guest-email-due = E-mail à l’invité
kind-title-changed = Titre modifié
kind-reminder-due = Rappel
kind-webhook-made = Webhook créé
kind-webhook-changed = Webhook modifié
kind-webhook-removed = Webhook supprimé
kind-webhook-secret-rotated = Secret du webhook renouvelé
kind-ping = Test du webhook envoyé
kind-webhook-replayed = Événements du webhook renvoyés
kind-webhook-disabled = Échec d’envoi du webhook
kind-registered = Compte créé
kind-renamed = Nom modifié
kind-privacy-changed = Confidentialité modifiée
kind-role-set = Rôle modifié
kind-barred = Suspendu
kind-admitted = Accès rétabli
kind-password-changed = Mot de passe modifié
kind-password-reset = Mot de passe réinitialisé
kind-session-opened = Connexion
kind-session-closed = Session terminée
kind-api-token-made = Jeton d’API créé
kind-api-token-revoked = Jeton d’API révoqué
kind-second-factor-on = Double authentification activée
kind-second-factor-off = Double authentification désactivée
kind-email-verified = E-mail vérifié
kind-erased = Compte supprimé
kind-settings-changed = Paramètres modifiés
kind-invite-made = Invitation créée
kind-invite-removed = Invitation retirée
kind-signing-key-installed = Clé de signature installée
kind-access-tokens-revoked = Jetons d’accès révoqués
kind-desk-codes-rotated = Codes des postes renouvelés
kind-webhook-key-rotated = Clé des webhooks renouvelée
kind-config-changed = Réglages d’e-mail, de sauvegarde ou de webhooks modifiés
kind-data-key-installed = Clé de données installée
with-features = Équipements

## Settings, invitations
admin-settings = Paramètres
admin-done-retried = Nouvel essai en cours.
admin-done-dropped = E-mail abandonné. Il ne sera pas envoyé.
registration = Qui peut s’inscrire
registration-open = Tout le monde
registration-invitation = Sur invitation uniquement
registration-domains = Domaines autorisés uniquement
registration-which = Domaines autorisés
registration-which-hint = Un par ligne, p. ex. example.com. 20 au plus. Ne s’applique qu’avec « Domaines autorisés uniquement ».
registration-invited = Les personnes invitées peuvent toujours s’inscrire.
settings-verify = Exiger un e-mail vérifié pour réserver et pour voir les espaces des membres et les collègues
settings-common-passwords = Refuser les mots de passe courants, comme 12345678
settings-guest-days = Effacer les données des invités après (jours)
settings-guest-days-hint = À compter de la fin ou de l’annulation de la réservation. 30 si le champ est vide.
settings-anonymize = Anonymiser les réservations passées après (jours)
settings-anonymize-hint = Laissez vide pour les conserver. Cette action est irréversible. Les statistiques restent, et le journal d’audit indique toujours l’auteur de chaque modification.
settings-language = Langue par défaut des e-mails
admin-plans = Formules
membership-plans = Formules d’abonnement
membership-plan = Formule
membership-set = Attribuer la formule
membership-new = Nouvelle formule
membership-create = Créer la formule
membership-delete = Supprimer la formule
membership-members = Membres : { $count }
membership-lists-hint = Un poste doit correspondre à chaque liste où quelque chose est sélectionné. Ne sélectionnez rien pour tout autoriser.
membership-removed = (retiré)
assignments = Postes attribués
assignment-new = Attribuer un poste
assignment-end = Retirer l’attribution
assignment-hint = Les autres ne peuvent réserver le poste que les jours où son titulaire le libère. Les réservations existantes sont conservées.
field-assigned-to-unknown-value = Aucun compte n’utilise cette adresse e-mail.
field-zones-unknown-value = Ne sélectionnez que des zones des espaces sélectionnés.
usage = Utilisation par membre
usage-month = Mois
usage-guests = Invités
usage-upcoming = À venir
usage-none = Aucune réservation ce mois-là.
usage-hint = Temps utilisé jusqu’ici. Les réservations annulées et les absences ne comptent pas.

invites = Invitations
invites-none = Aucune invitation.
invite-make-title = Inviter quelqu’un
invite-make = Créer une invitation
invite-days = Expire après (jours)
invite-days-hint = De 1 à 90.
invite-new = Code d’invitation
invite-link = Lien pour s’inscrire
invite-max-uses = Personnes pouvant utiliser le lien
invite-max-uses-hint = Seulement pour des membres, et seulement sans adresse.
invite-uses = Inscrits : { $uses } sur { $max }
invite-once = Copiez le lien maintenant ; il ne sera plus affiché. Vous pouvez le retirer dans la liste ci-dessous.
invite-anyone = Toute personne ayant le lien
invite-until = Expiration
invite-open = En attente
invite-used = Utilisée
invite-expired = Expirée

## Emails
outbox-why = Les membres reçoivent des e-mails sur leurs réservations. Si le serveur de messagerie en rejette un, il est renvoyé, puis marqué en échec et conservé ici.
outbox-waiting = Nouvel essai prévu
outbox-dead = En échec
outbox-none = Aucun e-mail non distribué.
outbox-about = Sujet
outbox-trouble = Erreur
outbox-tried = Tentatives
outbox-again = Prochaine tentative
outbox-times = { $count ->
    [one] { $count } tentative
   *[other] { $count } tentatives
}
outbox-given-up = En échec
outbox-retry = Réessayer maintenant
outbox-drop = Abandonner
outbox-pushed-out = Anciens e-mails en échec, retirés de la liste
outbox-tokens-waiting = E-mails de réinitialisation et de vérification en attente
outbox-tokens-failed = E-mails de réinitialisation et de vérification en échec
outbox-outage = Messagerie en panne depuis
outbox-outage-hint = Les e-mails sont en attente et partiront automatiquement.
outbox-cause-connection = La connexion au serveur de messagerie échoue
outbox-cause-timeout = Le serveur de messagerie ne répond pas
outbox-cause-tls = Impossible d’établir une connexion chiffrée avec le serveur de messagerie
outbox-cause-greeting = Le serveur de messagerie refuse la connexion
outbox-cause-login = Le serveur de messagerie rejette les identifiants
outbox-password-retired = Microsoft 365 n’accepte plus de mot de passe (5.7.30 ou 5.7.139). Connectez-le plutôt avec OAuth (XOAUTH2).
outbox-cause-sender = Le serveur de messagerie rejette l’expéditeur
outbox-cause-messages = Le serveur de messagerie rejette tous les e-mails
outbox-cause-folder = Impossible d’écrire dans le dossier des e-mails
trouble-unsent = En attente d’envoi
trouble-rate-limit = Trop d’e-mails vers une même adresse
trouble-postponed = Différé par le serveur de messagerie ({ $code })
trouble-refused = Rejeté par le serveur de messagerie ({ $code })
trouble-malformed = Adresse e-mail non valide

## Webhooks
webhooks = Webhooks
webhooks-why = Envoyez les événements à d’autres applications dès qu’ils se produisent.
webhook-url = URL de destination
webhook-url-hint = Doit commencer par https://. Les requêtes sont signées selon la spécification Standard Webhooks.
webhook-of = Événements
webhook-last = Dernier envoi
webhook-never = Aucun pour l’instant
webhook-everywhere = Tous les espaces
webhook-everything = Tous les événements, y compris les futurs types
webhook-some = Événements sélectionnés uniquement
webhook-which = Événements sélectionnés
webhook-kinds = { $count ->
    [one] { $count } type d’événement
   *[other] { $count } types d’événement
}
webhook-new = Nouveau webhook
webhook-make = Créer le webhook
webhook-secret = Secret de signature
webhook-secret-once = Copiez maintenant ce secret dans l’application destinataire ; il ne sera plus affiché.
webhook-change = Destination et événements
webhook-untried = Non testé
webhook-untried-title = Aucun envoi pour l’instant
webhook-untried-why = Envoyez un événement de test pour vérifier que la destination répond.
webhook-well = Actif
webhook-well-title = Actif. Dernier envoi : { $since } UTC
webhook-well-why = Les événements sont envoyés dans l’ordre, peu après s’être produits.
webhook-failing = En erreur
webhook-failing-title = Les envois échouent depuis le { $since } UTC
webhook-failing-why = Les événements en attente sont conservés et seront envoyés dans l’ordre au retour de la destination. Après 36 heures d’échecs, le webhook est désactivé automatiquement.
webhook-paused = Désactivé
webhook-paused-title = Désactivé par un administrateur
webhook-paused-why = Les nouveaux événements sont conservés et seront envoyés quand vous le réactiverez.
webhook-gave-up = Échec de l’envoi
webhook-gave-up-title = Désactivé automatiquement : les envois échouent depuis le { $since } UTC
webhook-gave-up-why = Réparez la destination, puis activez le webhook. Les envois reprennent là où ils s’étaient arrêtés, sans perte d’événement.
webhook-tries = { $count ->
    [one] { $count } tentative échouée, le { $at } UTC
   *[other] { $count } tentatives échouées, la dernière le { $at } UTC
}
webhook-next = prochaine tentative le { $at } UTC
webhook-answered = La destination a répondu { $status }
webhook-unresolved = Le nom d’hôte n’a pas pu être résolu
webhook-forbidden = Cette adresse n’est pas autorisée
webhook-unreachable = Connexion à la destination impossible
webhook-tls = Le certificat n’est pas fiable ou la destination ne prend pas en charge TLS
webhook-timed-out = La destination n’a pas répondu à temps
webhook-delivered = Envoyés
webhook-worked-off = Position dans le journal des événements
webhook-old-secret = Expiration de l’ancien secret (UTC)
webhook-ping = Envoyer un événement de test
webhook-off = Désactiver
webhook-on = Activer
webhook-remove = Supprimer…
webhook-remove-why = La destination ne recevra plus d’événements. Cette action est irréversible.
webhook-remove-sure = Supprimer le webhook
webhook-rotate = Renouveler le secret
webhook-overlap = Garder l’ancien secret actif pendant (heures)
webhook-overlap-hint = Laisse à l’application destinataire le temps de basculer. De 0 à 168.
webhook-rotate-do = Créer un nouveau secret
webhook-replay = Renvoyer ou ignorer des événements
webhook-from = Index du journal
webhook-from-hint = Tel qu’affiché dans le journal d’audit. Un index antérieur renvoie les événements à partir de ce point, avec les mêmes ID. Un index ultérieur ignore les événements intermédiaires.
webhook-replay-do = Envoyer à partir de cet index
admin-done-on = Webhook activé. Les envois reprennent là où ils s’étaient arrêtés.
admin-done-off = Webhook désactivé. Les nouveaux événements sont conservés jusqu’à sa réactivation.
admin-done-pinged = Événement de test en file d’attente. Rechargez dans un instant pour voir le résultat.
admin-done-replayed = Les envois reprennent à partir de cet index.

## Edit conflicts
clash-kept = Vos modifications sont toujours là. Si quelqu’un a changé un champ, sa valeur actuelle figure dessous. Enregistrez de nouveau pour la remplacer par la vôtre.
clash-now = Valeur actuelle : { $value }
clash-nothing = Actuellement vide
field-url-malformed = Saisissez une URL valide commençant par https:// et sans mot de passe. Écrivez un nom d’hôte international sous sa forme xn--.
field-events-unknown-value = Sélectionnez au moins un événement, ou choisissez-les tous.

## The bookings that an edit affects

affected-title = Cette modification touche des réservations
affected-why = Rien n’est encore enregistré. Si vous enregistrez, ces réservations restent et leurs titulaires reçoivent un e-mail. Qui ne peut pas utiliser la sienne pourra la déplacer ou l’annuler hors délai.
affected-why-no-mail = Rien n’est encore enregistré. Si vous enregistrez, ces réservations restent jusqu’à leur annulation. L’envoi d’e-mails n’est pas configuré, prévenez donc vous-même leurs titulaires. Qui ne peut pas utiliser la sienne pourra la déplacer ou l’annuler hors délai.
affected-save = Enregistrer et prévenir
affected-save-no-mail = Enregistrer
affected-renamed = Change de nom ou de type
affected-limits = Cette modification touche des limites
affected-limits-why = Rien n’est encore enregistré. Si vous enregistrez, les nouveaux créneaux modifieront ces limites.
affected-length = { $new } au lieu de { $old }
affected-more = … et peut-être d’autres
clear-block = Garder cette période fermée, pour que personne ne la réserve, même depuis la liste d’attente
clear-blocked = La période reste fermée. Supprimez ses blocages pour la rouvrir.
clear-preview = Voir les réservations concernées
clear-nobody = Aucune réservation ne serait annulée.
kind-place-changed = Place réservée modifiée
kind-time-zone-rules-changed = Règles du fuseau horaire modifiées
kind-organiser-email-due = E-mail à l’organisateur d’un groupe
remove-assigned = Ce poste est attribué à { $name }, qui ne recevra pas d’e-mail à ce sujet.
clear-started = a commencé et reste ; prévenez la personne vous-même

# How a typed 03/04/2027 is read: "day-first", or "either" to refuse it as ambiguous.
typed-date-order = day-first
field-closures-ambiguous = Le jour et le mois peuvent être confondus. Écrivez p. ex. 3 avril 2027 ou 2027-04-03.
field-accent-color-malformed = Saisissez une couleur sous la forme # et six chiffres hexadécimaux, p. ex. #0d6854.
field-url-address-forbidden = Les webhooks ne peuvent appeler que des adresses https publiques et les réseaux autorisés par l’opérateur.
field-space-not-found = Cet espace n’existe plus. Choisissez-en un autre.
field-spaces-unknown-value = Un de ces espaces n’existe plus. Décochez sa case.
field-zones-out-of-range = Une salle peut avoir au plus 20 zones, chacune avec son propre nom.
limit-block-desks = Sélectionnez de 1 à 64 postes.
limit-block-length = Le nombre de postes multiplié par le nombre de jours ne peut pas dépasser 2 048. Choisissez une fin plus proche ou moins de postes.
limit-cancel-length = Choisissez une période de 400 jours au plus.
limit-texts-together = Les questions et les motifs de fermeture sont trop longs au total. Raccourcissez-en quelques-uns.
limit-desk-capacity = La capacité doit être de 1 à 1 000 personnes.
limit-desk-position = Chaque poste doit se trouver sur le plan. Déplacez-le ou agrandissez le plan.
limit-desk-size = La largeur et la hauteur doivent être comprises entre 10 et 10 000.
limit-hall-desks = Une salle peut avoir au plus 500 postes.
limit-hall-text = Le nom, les textes et les noms des zones peuvent compter 3 960 lettres latines au total, et moins dans d’autres alphabets. Raccourcissez-en quelques-uns.
limit-plan-labels = Un plan peut avoir au plus 30 textes, tous à l’intérieur de ses bords.
limit-plan-size = La largeur et la hauteur du plan doivent être comprises entre 1 et 10 000.
limit-walls = Un plan peut avoir au plus 160 murs, tous à l’intérieur de ses bords.
limit-shortest = La réservation la plus courte ne peut pas dépasser la plus longue, ni dans l’espace ni dans l’une de ses zones.
kind-wait-email-due = E-mail à une personne sur liste d’attente
clear-running = a commencé et reste donc ; son membre est prévenu
clear-ended = est terminée et compte encore pour cette période
kind-user-email-due = E-mail sur un nouveau titre ou une nouvelle description
