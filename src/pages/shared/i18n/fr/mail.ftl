# The mail settings, and the notice that leads to them
mail-not-set-up = L’envoi d’e-mails n’est pas configuré.
mail-not-set-up-why = Les invitations, les confirmations et les liens de réinitialisation du mot de passe ne parviennent à personne.
mail-set-up = Configurer les e-mails
mail-summary = Pour que les invitations et les confirmations parviennent à vos membres
mail-settings = Paramètres des e-mails
mail-why = L’envoi d’e-mails n’est pas encore configuré. Connectez un serveur de messagerie pour que les membres reçoivent invitations, confirmations et liens de réinitialisation.
mail-in-use = Les e-mails sont envoyés par { $from } via { $host }.
mail-saved = Enregistré. Envoyez un e-mail de test pour vérifier qu’il arrive.
mail-outbox = E-mails non distribués

# What only the operator can put right. A command or a key follows the colon.
mail-needs-upgrade = Ces paramètres pourront être enregistrés à la fin d’une mise à niveau du système. Demandez à la personne qui gère vos serveurs de la terminer avec :
mail-needs-data-key = Un mot de passe ou un secret ne peut pas encore être enregistré, faute de clé pour le chiffrer. Demandez à la personne qui gère vos serveurs d’en créer une avec :
mail-kept-off = Le fichier de configuration de ce serveur désactive l’envoi : ce formulaire serait sans effet. Demandez à la personne qui gère vos serveurs d’en retirer cette ligne :
mail-overridden = Ces paramètres sont fixés dans la configuration de certains de vos serveurs. Ils y ont priorité sur cette page :
mail-on-servers = sur le nœud { $nodes }
mail-locked = Fixé dans le fichier de configuration ou l’environnement de ce serveur.
mail-ask-operator = La personne qui gère vos serveurs doit d’abord intervenir ; voir ci-dessus.

# The form
mail-server = Serveur de messagerie
mail-smtp-how = Votre fournisseur indique ces informations sous « SMTP » ou « courrier sortant ».
mail-gmail-how = Gmail et Google Workspace exigent un mot de passe d’application, et non votre mot de passe habituel. Activez la validation en deux étapes du compte, puis créez-en un sur
mail-microsoft-how = Microsoft 365 abandonne les mots de passe pour l’envoi : la connexion passe par une application (OAuth). Un administrateur de votre Microsoft 365 l’inscrit une seule fois.
mail-microsoft-steps = Comment inscrire l’application
mail-microsoft-register = Dans le centre d’administration Microsoft Entra, ouvrez « Inscriptions d’applications » et ajoutez-en une. Sous « Certificats et secrets », créez un secret client.
mail-microsoft-permit = Sous « Autorisations d’API », ajoutez l’autorisation d’application SMTP.SendAsApp d’Office 365 Exchange Online et accordez le consentement administrateur.
mail-microsoft-powershell = Dans Exchange Online PowerShell, autorisez l’application à utiliser la boîte aux lettres. Prenez l’ID d’objet dans « Applications d’entreprise », et non dans « Inscriptions d’applications ».
mail-host = Nom du serveur
mail-host-hint = Par exemple, smtp.example.com
mail-port = Port
mail-tls = Chiffrement
mail-tls-starttls = STARTTLS (port habituel : 587)
mail-tls-implicit = SSL/TLS (port habituel : 465)
mail-tls-none = Aucun
mail-user = Nom d’utilisateur
mail-user-hint = Laissez vide si le serveur ne demande pas d’identifiants.
mail-mailbox = Adresse e-mail du compte expéditeur
mail-app-password = Mot de passe d’application
mail-tenant = ID de l’annuaire (locataire)
mail-client-id = ID d’application (client)
mail-id-hint = Sur la page de vue d’ensemble de l’application.
mail-secret-hint = Il est stocké chiffré et n’est plus jamais affiché.
mail-client-secret-hint = La valeur du secret, et non son ID. Notez sa date d’expiration : l’envoi s’arrêtera jusqu’à la saisie d’un nouveau.
mail-secret-kept = Laissez vide pour conserver celui qui est enregistré. Pour un autre serveur, saisissez-le à nouveau.
mail-secret-again = Saisissez-le à nouveau : il n’a pas été enregistré.
mail-from = Expéditeur
mail-from-hint = Une adresse, avec un nom si vous le souhaitez : Notre espace <desks@example.com>
mail-from-hint-mailbox = Laissez vide pour utiliser l’adresse du compte, ou ajoutez-y un nom : Notre espace <desks@example.com>
mail-public-url = Adresse web de ce site
mail-public-url-hint = Les liens des e-mails y mènent : elle doit donc fonctionner pour vos membres.
mail-advanced = Serveur et port
mail-save = Vérifier et enregistrer
mail-save-hint = La vérification peut prendre dix secondes.

# The test email
mail-test = E-mail de test
mail-test-to = Envoyer à
mail-test-send = Envoyer un e-mail de test
mail-test-sent = Le serveur a accepté l’e-mail pour { $to }.
mail-test-look = S’il n’arrive pas, regardez dans les courriers indésirables.
mail-test-failed = L’e-mail de test a échoué

# Errors
mail-not-saved = Rien n’a été modifié
mail-advice-name = Aucun serveur ne porte ce nom. Vérifiez son orthographe.
mail-advice-private = Ce serveur se trouve dans un réseau privé. Seule la personne qui gère vos serveurs peut l’autoriser.
mail-advice-connection = Le serveur de messagerie est injoignable. Vérifiez son nom, son port et le chiffrement. Certains hébergeurs bloquent les e-mails sortants tant qu’on ne leur demande pas de les autoriser.
mail-advice-encryption = Une connexion sécurisée au serveur est impossible. Vérifiez que le chiffrement correspond au port et que le nom du serveur est celui qu’indique votre fournisseur.
mail-advice-password = Le serveur rejette le nom d’utilisateur ou le mot de passe. De nombreux fournisseurs exigent ici un mot de passe d’application.
mail-advice-token = L’application n’a pas pu se connecter à Microsoft. Vérifiez l’ID de locataire, l’ID client et le secret, qui a peut-être expiré.
mail-advice-permission = L’application ne peut pas envoyer depuis cette boîte. Vérifiez les étapes 2 et 3 de son inscription. De nouvelles autorisations peuvent mettre une demi-heure à s’appliquer.
mail-advice-sender = Le serveur refuse l’envoi. Vérifiez s’il demande des identifiants et si ce compte peut utiliser l’adresse de l’expéditeur.
mail-advice-recipient = Le serveur refuse ce destinataire. Vérifiez l’adresse, et si le serveur demande des identifiants.
mail-advice-unconfirmed = Le serveur n’a pas confirmé l’e-mail à temps. Il peut encore arriver.
field-secret-missing = Veuillez remplir ce champ. Un mot de passe ou un secret enregistré n’est jamais envoyé à un autre serveur.
field-no-data-key = Impossible de l’enregistrer tant qu’il n’y a pas de clé pour le chiffrer ; voir ci-dessus.
field-smtp-host-malformed = Saisissez seulement le nom du serveur, sans port ni « smtp:// ».
field-smtp-port-malformed = Saisissez un nombre de 1 à 65535.
field-smtp-user-malformed = Vérifiez le nom d’utilisateur. Une connexion exige aussi le chiffrement.
field-tenant-malformed = Saisissez l’ID ou le domaine du locataire, ou une URL de jeton https complète.
field-public-url-malformed = Saisissez une adresse sans chemin, comme https://desks.example.com
field-smtp-password-malformed = Saisissez une ligne de 2048 caractères au plus.
field-smtp-oauth-client-secret-malformed = { field-smtp-password-malformed }
field-smtp-oauth-client-id-malformed = Saisissez une ligne de 512 caractères au plus.

# The emails of an example cluster
mailbox = E-mails de l’exemple
mailbox-why = Cet exemple n’a pas de serveur de messagerie. Voici donc les e-mails qu’il enverrait, du plus récent au plus ancien. Leurs liens fonctionnent.
mailbox-empty = Aucun e-mail n’a encore été écrit. Réservez un poste, et sa confirmation apparaîtra ici.
mailbox-to = À { $address }
mailbox-note = Ceci est un exemple, l’e-mail n’est donc pas envoyé. Connectez-vous comme administrateur pour le lire :
