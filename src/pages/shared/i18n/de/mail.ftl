# The mail settings, and the notice that leads to them
mail-not-set-up = E-Mail ist nicht eingerichtet.
mail-not-set-up-why = Einladungen, Bestätigungen und Links zum Zurücksetzen des Passworts erreichen niemanden.
mail-set-up = E-Mail einrichten
mail-summary = Damit Einladungen und Bestätigungen Ihre Mitglieder erreichen
mail-settings = E-Mail-Einstellungen
mail-why = E-Mail ist noch nicht eingerichtet. Verbinden Sie einen Mailserver, damit Mitglieder Einladungen, Bestätigungen und Links zum Zurücksetzen des Passworts erhalten.
mail-in-use = E-Mails werden von { $from } über { $host } gesendet.
mail-saved = Gespeichert. Senden Sie eine Test-E-Mail, um zu sehen, ob sie ankommt.
mail-outbox = Nicht zugestellte E-Mails

# What only the operator can put right. A command or a key follows the colon.
mail-needs-upgrade = Diese Einstellungen lassen sich speichern, sobald ein Systemupdate abgeschlossen ist. Bitten Sie die Person, die Ihre Server betreibt, es abzuschließen mit:
mail-needs-data-key = Ein Passwort oder Secret lässt sich noch nicht speichern, weil ein Schlüssel zum Verschlüsseln fehlt. Bitten Sie die Person, die Ihre Server betreibt, einen zu erstellen mit:
mail-kept-off = Die Konfigurationsdatei dieses Servers schaltet den Versand ab, daher hätte dieses Formular keine Wirkung. Bitten Sie die Person, die Ihre Server betreibt, diese Zeile daraus zu entfernen:
mail-overridden = Diese Einstellungen sind in der Konfiguration einiger Ihrer Server festgelegt. Dort haben sie Vorrang vor dieser Seite:
mail-on-servers = auf Knoten { $nodes }
mail-locked = In der Konfigurationsdatei oder Umgebung dieses Servers festgelegt.
mail-ask-operator = Zuerst muss die Person handeln, die Ihre Server betreibt; siehe oben.

# The form
mail-server = Mailserver
mail-smtp-how = Ihr E-Mail-Anbieter nennt diese Angaben unter „SMTP“ oder „Postausgang“.
mail-gmail-how = Gmail und Google Workspace brauchen ein App-Passwort, nicht Ihr übliches. Aktivieren Sie die 2-Faktor-Authentifizierung für das Konto und erstellen Sie eines unter
mail-microsoft-how = Microsoft 365 schafft Passwörter für den Versand ab, daher verbinden Sie es als App (OAuth). Ein Administrator Ihres Microsoft 365 registriert die App einmalig.
mail-microsoft-steps = So registrieren Sie die App
mail-microsoft-register = Öffnen Sie im Microsoft Entra Admin Center die App-Registrierungen und fügen Sie eine hinzu. Erstellen Sie unter „Zertifikate & Geheimnisse“ ein Client-Secret.
mail-microsoft-permit = Fügen Sie unter „API-Berechtigungen“ die Anwendungsberechtigung SMTP.SendAsApp von Office 365 Exchange Online hinzu und erteilen Sie die Administratorzustimmung.
mail-microsoft-powershell = Erlauben Sie der App in Exchange Online PowerShell, das Postfach zu nutzen. Nehmen Sie die Objekt-ID aus „Unternehmensanwendungen“, nicht aus den App-Registrierungen.
mail-host = Servername
mail-host-hint = Zum Beispiel smtp.example.com
mail-port = Port
mail-tls = Verschlüsselung
mail-tls-starttls = STARTTLS (meist Port 587)
mail-tls-implicit = SSL/TLS (meist Port 465)
mail-tls-none = Keine
mail-user = Benutzername
mail-user-hint = Leer lassen, wenn der Server keine Anmeldung verlangt.
mail-mailbox = E-Mail-Adresse des sendenden Kontos
mail-app-password = App-Passwort
mail-tenant = Verzeichnis-ID (Mandant)
mail-client-id = Anwendungs-ID (Client)
mail-id-hint = Von der Übersichtsseite der App.
mail-secret-hint = Es wird verschlüsselt gespeichert und nie wieder angezeigt.
mail-client-secret-hint = Der Wert des Secrets, nicht seine ID. Notieren Sie das Ablaufdatum: Danach ruht der Versand, bis Sie ein neues eingeben.
mail-secret-kept = Leer lassen, um das gespeicherte zu behalten. Für einen anderen Server erneut eingeben.
mail-secret-again = Geben Sie es erneut ein: Es wurde nicht gespeichert.
mail-from = Absender
mail-from-hint = Eine Adresse, auf Wunsch mit Namen: Unser Space <desks@example.com>
mail-from-hint-mailbox = Leer lassen, um die Adresse des Kontos zu verwenden, oder einen Namen ergänzen: Unser Space <desks@example.com>
mail-public-url = Webadresse dieser Website
mail-public-url-hint = Links in E-Mails führen hierher, sie muss also für Ihre Mitglieder erreichbar sein.
mail-advanced = Server und Port
mail-save = Prüfen und speichern
mail-save-hint = Die Prüfung kann zehn Sekunden dauern.

# The test email
mail-test = Test-E-Mail
mail-test-to = Senden an
mail-test-send = Test-E-Mail senden
mail-test-sent = Der Mailserver hat die E-Mail an { $to } angenommen.
mail-test-look = Kommt sie nicht an, sehen Sie im Spam-Ordner nach.
mail-test-failed = Die Test-E-Mail ist fehlgeschlagen

# Errors
mail-not-saved = Es wurde nichts geändert
mail-advice-name = Kein Server hat diesen Namen. Prüfen Sie die Schreibweise.
mail-advice-private = Dieser Server steht in einem privaten Netz. Nur die Person, die Ihre Server betreibt, kann ihn zulassen.
mail-advice-connection = Der Mailserver ist nicht erreichbar. Prüfen Sie Name, Port und Verschlüsselung. Manche Hoster sperren ausgehende E-Mails, bis man sie um Freigabe bittet.
mail-advice-encryption = Eine sichere Anmeldung am Mailserver ist nicht möglich. Prüfen Sie, ob die Verschlüsselung zum Port passt und der Servername der Angabe Ihres Anbieters entspricht.
mail-advice-password = Der Mailserver lehnt Benutzername oder Passwort ab. Viele Anbieter verlangen hier ein App-Passwort.
mail-advice-token = Die App konnte sich nicht bei Microsoft anmelden. Prüfen Sie Mandanten-ID, Client-ID und das Secret, das abgelaufen sein kann.
mail-advice-permission = Die App darf nicht aus diesem Postfach senden. Prüfen Sie die Schritte 2 und 3 der Registrierung. Neue Berechtigungen können eine halbe Stunde brauchen.
mail-advice-sender = Der Mailserver verweigert den Versand. Prüfen Sie, ob er eine Anmeldung verlangt und ob das Konto die Absenderadresse verwenden darf.
mail-advice-recipient = Der Mailserver lehnt diesen Empfänger ab. Prüfen Sie die Adresse und ob der Server eine Anmeldung verlangt.
mail-advice-unconfirmed = Der Mailserver hat die E-Mail nicht rechtzeitig bestätigt. Sie kann trotzdem ankommen.
field-secret-missing = Bitte füllen Sie dieses Feld aus. Ein gespeichertes Passwort oder Secret wird nie an einen anderen Server gesendet.
field-no-data-key = Dies lässt sich erst speichern, wenn es einen Schlüssel zum Verschlüsseln gibt; siehe oben.
field-smtp-host-malformed = Geben Sie nur den Servernamen ein, ohne Port oder „smtp://“.
field-smtp-port-malformed = Geben Sie eine Zahl von 1 bis 65535 ein.
field-smtp-user-malformed = Prüfen Sie den Benutzernamen. Eine Anmeldung braucht außerdem Verschlüsselung.
field-tenant-malformed = Geben Sie ID oder Domain des Mandanten oder eine vollständige https-Token-URL ein.
field-public-url-malformed = Geben Sie eine Adresse ohne Pfad ein, etwa https://desks.example.com
field-smtp-password-malformed = Geben Sie eine Zeile mit höchstens 2048 Zeichen ein.
field-smtp-oauth-client-secret-malformed = { field-smtp-password-malformed }
field-smtp-oauth-client-id-malformed = Geben Sie eine Zeile mit höchstens 512 Zeichen ein.

# The emails of an example cluster
mailbox = Beispiel-E-Mails
mailbox-why = Dieses Beispiel hat keinen Mailserver. Deshalb stehen hier die E-Mails, die es senden würde, die neueste zuerst. Ihre Links funktionieren.
mailbox-empty = Noch wurde keine E-Mail geschrieben. Buchen Sie einen Platz, dann erscheint hier die Bestätigung.
mailbox-to = An { $address }
mailbox-note = Dies ist ein Beispiel, deshalb wird die E-Mail nicht gesendet. Melden Sie sich als Administrator an, um sie zu lesen:
