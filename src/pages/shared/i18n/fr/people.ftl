## Shared parts: the picker, tables and the message with Undo

picker-placeholder = Nom ou e-mail
picker-nobody = Aucun résultat
people-find = Chercher une personne
field-unknown-person = Personne n’a été trouvé sous ce nom. Essayez son adresse e-mail.
field-several-people = Plusieurs personnes correspondent. Précisez le nom, ou saisissez l’adresse e-mail.
field-other-kind = Vous avez changé de type. Choisissez de nouveau dans la liste.
table-range = { $first }–{ $last } sur { $total }
table-previous = Précédent
table-next = Suivant
notice-undo = Défaire
notice-close = Fermer

## The directory

phone = Téléphone
import-field-phone = Téléphone
people-erased = Compte supprimé
people-no-password = Jamais connecté
people-incomplete = Seuls les 100 000 premiers comptes sont parcourus.
people-total = { $count } au total
people-without-plan = { $count } sans formule
people-suspended = Suspendus : { $count }
people-select-all = Tout sélectionner sur cette page
people-selected = Sélection
people-cancel-bookings = Annuler aussi leurs réservations à venir
people-cancel-is-final = Ces réservations ne pourront pas être rétablies.
people-suspend-selected = Suspendre la sélection
people-plan-set = Formule changée en « { $plan } » pour { $count ->
        [one] { $count } personne
       *[other] { $count } personnes
    }.
people-were-suspended = Accès suspendu pour { $count ->
        [one] { $count } personne
       *[other] { $count } personnes
    }.
people-were-admitted = Accès rétabli pour { $count ->
        [one] { $count } personne
       *[other] { $count } personnes
    }.
people-not-changed = Sans changement : { $count }.

## A member's page

person-book = Réserver pour cette personne
person-book-in = Réserver à { $space }
person-no-bookings = Aucune réservation.
person-past = Réservations récentes
person-all-bookings = Toutes les réservations
person-history = Historique
person-all-history = Historique complet
person-booked = Réservé : { $booked }
person-booked-and-left = Réservé : { $booked }, reste { $left }
person-desk = Poste attribué
person-note = Note interne
person-note-hint = Seule l’équipe la voit. 500 caractères au plus.
person-email-hint = Une nouvelle adresse doit être vérifiée, et l’ancienne est prévenue.
person-email-hint-no-mail = Une nouvelle adresse doit être vérifiée.
person-email-admin = Les administrateurs changent leur adresse dans leur propre profil.
person-access = Accès
person-suspend-why = La personne est déconnectée partout et ne peut plus réserver. Ses jetons d’API, ses listes d’attente et les réservations de ses invités prennent fin.
person-cancel-bookings = Annuler aussi { $count ->
        [one] { $count } réservation à venir
       *[other] { $count } réservations à venir
    }
person-erase-why = Le nom, l’e-mail, le téléphone et la note sont supprimés, et les réservations à venir annulées. Les réservations passées restent sans nom. Cette action est définitive.
person-erase-sure = Oui, supprimer définitivement ce compte
field-sure-missing-field = Cochez la case pour confirmer.
person-saved = Informations de { $name } enregistrées.
person-email = { $name } a désormais l’adresse { $value }.
person-plan = Formule de { $name } changée en « { $value } ».
person-role = Rôle de { $name } changé en « { $value } ».
person-role-unverified = Rôle de { $name } changé en « { $value } ». Cette adresse n’est pas vérifiée : quelqu’un d’autre a pu l’inscrire.
person-suspended = Accès de { $name } suspendu. Ses réservations sont conservées.
person-suspended-and-cancelled = Accès de { $name } suspendu et réservations annulées. « Défaire » ne rétablit que l’accès.
person-admitted = Accès de { $name } rétabli.
person-erased = Le compte de { $name } est supprimé.
person-factor-off = La double authentification est désactivée. { $name } peut se connecter avec son seul mot de passe.
settings-front-desk = Autoriser l’accueil à chercher tous les membres et à ouvrir leurs pages
kind-phone-changed = Téléphone modifié
kind-note-changed = Note interne modifiée
kind-check-in-undone = Arrivée annulée

## Invitations, the welcome and a new address

invite-emailed = L’invitation est en route vers { $email }.
welcome = Bienvenue chez { $brand }
welcome-by-name = Bienvenue chez { $brand }, { $name }
welcome-why = Choisissez un mot de passe pour réserver votre premier poste.
welcome-shown = Autoriser mes collègues à voir mon nom
welcome-start = Commencer
email-change = Changer d’adresse e-mail
email-new = Nouvelle adresse e-mail
email-new-hint = Nous y enverrons un lien. Votre adresse changera quand vous l’aurez confirmé.
email-change-sent = Nous avons envoyé un lien à { $email }. Il expire dans 24 heures.
email-not-sent = L’e-mail n’est pas configuré ici : aucun lien n’arrivera. Demandez de l’aide à un administrateur.
nav-home = Accueil
take-back-booked = { $name } a réservé votre poste : { $when }
take-back-somebody = Un autre membre
take-back-others = Vous pouvez reprendre les autres jours.
person-revoke = L’ancienne adresse était celle d’une autre personne : la déconnecter et supprimer son mot de passe
people-bookings-cancelled = Leurs réservations sont annulées. « Défaire » ne rétablit que l’accès.
usage-no-member = Clients et personnes effacées
block-desks = Postes (plusieurs avec Maj ou Ctrl)
email-change-send = Envoyer le lien de confirmation
email-change-confirm = { $email } devient l’adresse du compte de { $name }. Si ce n’est pas vous, fermez cette page.
email-change-done = Votre adresse est désormais { $email }.
field-has-account = Cette adresse a déjà un compte. Retrouvez-le dans Personnes.

# The result of sending invitations to the selected members
invited-sent = Invitations envoyées : { $count }.
invited-sent-no-mail = Invitations créées : { $count }. L’e-mail n’est pas configuré : aucune n’arrivera.
invited-none = Aucune invitation n’a été envoyée.
invited-nobody-selected = Sélectionnez d’abord les membres à inviter.
invited-already = Déjà invités : { $count }. Une invitation peut être renvoyée à son expiration, { $days } jours après l’envoi. D’ici là, copiez son lien sur la page du membre.
invited-can-sign-in = Peuvent déjà se connecter : { $count }.
invited-inactive = Suspendus ou supprimés : { $count }.
people-paused = En pause
people-has-left = Adhésion terminée

admit = Admettre
admit-take-back = Retirer l’admission
admit-done = L’admission de { $name } est enregistrée.
admit-taken-back = L’admission de { $name } est retirée.
admission = Admission
admission-hint = Sans elle, la personne n’ouvre aucune porte, ne reçoit pas les consignes d’arrivée et ne voit aucun nom. Une réservation payante attend votre accord. La formule par défaut est due dès le jour de l’admission.
admission-back-hint = Si vous la retirez, ses réservations à venir ne laissent entrer personne et ne coûtent rien. Sa propre formule et son poste restent dus jusqu’à ce que vous y mettiez fin.
standing-waiting = Attend son admission depuis le { $date }.
standing-taken-back = Retirée le { $date }.
standing-by-link = Admission le { $date }, par un lien d’inscription.
standing-by-invitation = Admission le { $date }, sur invitation.
standing-by-address = Admission le { $date }, par une adresse vérifiée.
standing-by-upgrade = Admission le { $date }, comme membre existant.
standing-by-staff = Admission le { $date }, par le personnel.
newcomers-waiting = { $count ->
        [one] { $count } personne attend son admission
       *[other] { $count } personnes attendent leur admission
    }
newcomers-joined = { $count ->
        [one] { $count } personne s’est inscrite par un lien cette semaine
       *[other] { $count } personnes se sont inscrites par un lien cette semaine
    }
newcomers-all = Tout voir
newcomer-unverified = Adresse non vérifiée
people-admitted = Admis
people-not-admitted = Non admis
people-strangers = { $count } sans admission
people-now-admitted = Admissions : { $count }.
people-now-strangers = Admissions retirées : { $count }.
request-admits = Cette personne n’est pas admise. Accepter la demande l’admet.
home-not-admitted = Le personnel doit encore vous admettre. Vous pouvez déjà réserver ce qui est gratuit ; une réservation payante attend son accord. Après l’admission, vos réservations indiquent comment entrer.
arrival-stranger = Le personnel doit encore vous admettre. D’ici là, demandez-lui de vous ouvrir.
arrival-stranger-why = Cette personne n’est pas admise : elle n’ouvre aucune porte et ne reçoit pas les consignes d’arrivée.
problem-not-admitted = Le personnel ne vous a pas admis
problem-not-admitted-why = Adressez-vous à l’accueil. Ce sera possible après votre admission.
token-last-used = dernière utilisation le { $date }
token-unused = aucune utilisation relevée
attention-token = Votre jeton d’API { $name } expire d’ici une semaine
settings-front-desk-amounts = Autoriser l’accueil à offrir une réservation ou à convenir de son montant, jusqu’à la clôture de son mois
kind-admission-changed = Admission accordée ou retirée
kind-newcomer-email-due = Gérant prévenu d’une inscription
kind-api-token-expiring = Jeton d’API bientôt expiré
newcomers-decided = Vos décisions d’admission du jour : { $count }
newcomer-has-request = A une demande
arrival-taken-back = Le personnel a retiré votre admission : vos réservations ne vous permettent pas d’entrer.
approval-of-stranger = Sans admission, ceci est une demande. Le créneau vous est retenu jusqu’à la décision du personnel.
