# Signing in, and the profile. Model-translated: no native speaker has reviewed it.

sign-out = Se déconnecter
no-account = Pas encore de compte ?
have-account = Vous avez déjà un compte ?
code-hint = Saisissez le code à 6 chiffres de votre application d’authentification ou un code de récupération.
password-once-more = Par sécurité, saisissez de nouveau votre mot de passe.
invite-have = J’ai un code d’invitation
password-forgotten = Mot de passe oublié ?
password-forgotten-why = Si un compte existe pour cette adresse, nous vous enverrons un lien pour réinitialiser votre mot de passe.
letter-send = Envoyer le lien
letter-again = Demander un nouveau lien
letters-done = Terminé
password-reset-sent = Si un compte existe pour cette adresse, nous vous avons envoyé un lien. Il expire dans 1 heure.
password-reset-done = Votre mot de passe est enregistré et les sessions précédentes sont fermées. Connectez-vous avec le nouveau mot de passe.
email-verify-ask = Envoyer l’e-mail de vérification
email-verification-sent = Nous vous avons envoyé un lien de vérification. Il expire dans 24 heures.
email-verification-done = Votre adresse e-mail est vérifiée.
name-hint = Facultatif. D’autres personnes peuvent voir ce nom.
password-hint = Au moins { $min } caractères. Quelques mots sans rapport entre eux font un mot de passe solide.
password-current = Mot de passe actuel
password-new = Nouveau mot de passe
password-change = Changer le mot de passe
profile-saved = Enregistré.
profile-calendar-closed = Votre lien de calendrier a été désactivé.
profile-password-changed = Mot de passe modifié. Toutes vos autres sessions ont été fermées.
privacy-shown = Afficher mon nom sur le plan
privacy-shown-hint = Les membres connectés voient votre nom, votre poste et l’horaire de chaque réservation, mais jamais votre adresse e-mail.
privacy-shown-needs-name = Saisissez d’abord votre nom ci-dessus. Les membres connectés le verront avec votre poste et votre horaire, mais jamais votre adresse e-mail.
privacy-bookable = Autoriser les autres membres à réserver pour moi
privacy-bookable-hint = Sinon, les membres ne peuvent pas vous ajouter à une réservation de groupe. L’accueil peut toujours réserver pour vous.
sessions = Sessions
session-this = Ce navigateur
session-browser = { $browser } sur { $system }
session-unknown = Navigateur inconnu
session-used = dernière utilisation : { $at }
session-close = Fermer la session
session-closed = La session a été fermée.
sessions-unlisted = Sessions plus anciennes non affichées : { $count }.
session-since = connexion : { $at }
sign-out-everywhere = Se déconnecter partout
calendar-why = Retrouvez vos réservations dans votre application de calendrier : créez un lien, puis abonnez-vous-y dans l’application.
calendar-secret = Gardez ce lien pour vous : quiconque le possède peut voir vos réservations. Il ne sera plus affiché, et tout nouveau lien le désactive.
security = Double authentification et jetons d’API
factor = Double authentification
factor-why = Connectez-vous avec un code fourni par une application de votre téléphone en plus du mot de passe : celui-ci ne suffira plus à ouvrir votre compte.
factor-set-up = Configurer
factor-anew = Recommencer la configuration
factor-secret = Scannez ce code QR avec votre application d’authentification, ou saisissez-y le code de configuration ci-dessous. Saisissez ensuite le code à 6 chiffres affiché.
factor-qr = Code QR pour votre application d’authentification
factor-open-app = Ou ouvrez l’application sur cet appareil
factor-confirm = Activer
factor-on = { $count ->
    [one] Activée. Il vous reste { $count } code de récupération.
   *[other] Activée. Il vous reste { $count } codes de récupération.
}
factor-on-now = La double authentification est activée.
factor-recovery = Conservez ces codes de récupération en lieu sûr ; ils ne seront plus affichés. Si vous perdez votre téléphone, chacun permet de vous connecter une fois.
factor-remove = Désactiver
tokens = Jetons d’API
tokens-why = Un jeton permet à une application d’agir en votre nom sans votre mot de passe, avec les seules autorisations que vous choisissez.
token-name = Nom du jeton
token-scopes = Autorisations
token-make = Créer un jeton
token-new = Votre nouveau jeton
token-once = Copiez ce jeton maintenant ; il ne sera plus affiché.
token-until = expire le { $date }
token-revoke = Révoquer
notices = Notifications
notices-about = M’envoyer un e-mail quand
notices-usual = Par défaut
notices-remind = Me rappeler une réservation avant son début
notices-remind-never = Jamais
notices-remind-minutes = { $count ->
    [one] { $count } minute avant
   *[other] { $count } minutes avant
}
notices-remind-hours = { $count ->
    [one] { $count } heure avant
   *[other] { $count } heures avant
}
my-data = Vos données
export = Exporter mes données
erase-why = Vos nom, e-mail, mot de passe et sessions seront supprimés, et vos réservations à venir annulées. Les réservations passées sont conservées sans votre nom. Cette action est irréversible.
erase-sure = Oui, supprimer définitivement mon compte
verify-link-sent = Vérifiez votre adresse e-mail pour réserver. Nous avons envoyé un lien à { $email }.
verify-link-sent-no-mail = Vérifiez votre adresse e-mail pour réserver. L’e-mail n’est pas configuré ici : aucun lien n’arrivera. Demandez de l’aide à un administrateur.
verify-link-needed = Votre adresse e-mail { $email } n’est pas encore vérifiée.
email-verified-already = Votre adresse e-mail est déjà vérifiée. Pour la changer, demandez un nouveau lien dans votre profil.
email-verify-sign-in = Si vous l’avez déjà utilisé, il n’y a rien d’autre à faire. Sinon, connectez-vous et demandez un nouveau lien.
invitation-dead = Cette invitation a été utilisée, a expiré ou a été retirée. Si vous avez un compte, connectez-vous. Sinon, demandez-en une nouvelle.
invitation-has-account = L’adresse invitée a déjà un compte : l’invitation n’est pas nécessaire pour se connecter.
invitation-role-not-given = Une invitation ne donne son rôle qu’à un nouveau compte. Pour un compte existant, demandez à un administrateur de changer le rôle.
invitation-new-account = Cette invitation concerne un nouveau compte
invitation-signed-in = Votre session est celle de { $name }.
invitation-sign-out = Se déconnecter et accepter
only-admin = Vous êtes le seul administrateur. Sans vous, personne ne pourra gérer les espaces ni les membres tant que l’exploitant du serveur n’en aura pas nommé un autre.
only-admin-add = Nommez d’abord un autre administrateur

# The owner's legal links
legal-privacy = Politique de confidentialité
legal-imprint = Mentions légales
legal-house-rules = Règlement intérieur
legal-links-hint = Facultatif. Ceux que vous renseignez figurent sur chaque page, dans chaque e-mail et à côté du bouton d’inscription.
field-privacy-url-malformed = Saisissez un lien complet commençant par https:// ou http://, sans espace ni mot de passe.
field-imprint-url-malformed = Saisissez un lien complet commençant par https:// ou http://, sans espace ni mot de passe.
field-house-rules-url-malformed = Saisissez un lien complet commençant par https:// ou http://, sans espace ni mot de passe.

# The navigation. Six of its labels share the width of a phone.
nav-desks = Postes
nav-bookings-short = Réservations
nav-admin-short = Gestion
