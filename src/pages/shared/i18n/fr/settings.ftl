## The settings page

subject-joining = Inscription
subject-language = Langue
subject-legal-links = Liens juridiques
subject-websites = Votre site web
subject-retention = Confidentialité
joining-open = Tout le monde peut créer un compte.
joining-invitation = Seules les personnes invitées peuvent créer un compte.
joining-domains = Les personnes ayant une adresse chez { $domains } peuvent créer un compte.
joining-verified = Il faut une adresse e-mail vérifiée pour réserver.
default-plan-from = { $plan }. Cela vaut à partir de { $month }.
front-desk-sees-all = Peut rechercher tous les membres et ouvrir leurs pages.
front-desk-sees-bookings = Ne voit que les membres qui réservent dans son espace.
language-state = { $language }, pour les e-mails aux personnes qui n’en ont pas choisi.
legal-links-none = Aucun lien vers la confidentialité, les mentions légales ou le règlement.
websites-none = Aucun autre site web n’affiche les disponibilités.
websites-which = Sites web autorisés à afficher les disponibilités et vos tarifs
websites-hint = Un par ligne. Avec et sans www, ils comptent pour deux. Les espaces privés restent masqués.
field-allowed-origins-malformed = Saisissez l’adresse de chaque site, comme https://example.com, sans *.
limit-origins = Vous pouvez indiquer 20 sites web au plus.
retention-guests = Les invités sont effacés après { $days ->
        [one] { $days } jour.
       *[other] { $days } jours.
    }
retention-anonymized = Les réservations sont anonymisées après { $days } jours.
retention-kept = Les réservations passées sont conservées.
state-not-set-up = Non configuré
branding-own-logo = votre logo
branding-own-color = votre couleur
emails-state = Envoyés par votre serveur de messagerie
emails-some-failed = Des échecs
devices-state = Écrans et portes : { $count }
imports-state = Membres, postes et réservations, en tableurs
head-more = Plus

## The editor of a plan

plan-where = Où
plan-everywhere = Les membres peuvent réserver partout.
plan-only = Seulement : { $places }
plan-guests = Invités
plan-guests-count = Les invités utilisent les jours et les heures de leur hôte.
plan-guests-free = Les invités n’utilisent pas les jours et les heures de leur hôte.
plan-cap = Plafond
plan-cap-hours = Au plus { $hours } h par mois en tout.
plan-cap-none = Il n’y a pas de plafond pour le total des heures.

## Invitations

invite-emails = Adresses e-mail
invite-emails-hint = Une ou plusieurs ; chacune reçoit une invitation par e-mail. Laissez vide pour un lien utilisable par plusieurs personnes.
invite-emails-hint-no-mail = Une ou plusieurs ; vous obtenez un lien à transmettre à chacune. Laissez vide pour un lien utilisable par plusieurs personnes.
invite-malformed = « { $text } » n’est pas une adresse e-mail. Personne n’a été invité.

## Today and statistics

attention = À traiter
attention-more = { $count } de plus
attention-failed-emails = Certains e-mails n’ont pas pu être envoyés
attention-setup = Terminer la configuration
attention-failed-webhooks = Un webhook échoue
attention-without-plan = { $count ->
        [one] { $count } personne n’a
       *[other] { $count } personnes n’ont
    } ni formule ni limite mensuelle
recent-days = Postes et salles réservés par jour
occupancy-today = Postes réservés ou attribués aujourd’hui : { $share } % · { $taken } sur { $all }

## The list of bookings

bookings-none-so-far = Aucun résultat pour l’instant. Affichez la suite pour chercher plus loin.
outside-customer = Client externe
book-for-customer = Réserver pour un client externe
