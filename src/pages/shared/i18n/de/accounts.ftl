# Signing in, and the profile. Model-translated: no native speaker has reviewed it.

sign-out = Abmelden
no-account = Noch kein Konto?
have-account = Sie haben schon ein Konto?
code-hint = Geben Sie den 6-stelligen Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.
password-once-more = Bitte geben Sie zur Sicherheit Ihr Passwort erneut ein.
invite-have = Ich habe einen Einladungscode
password-forgotten = Passwort vergessen?
password-forgotten-why = Wenn es zu dieser Adresse ein Konto gibt, senden wir Ihnen einen Link zum Zurücksetzen des Passworts.
letter-send = Link senden
letter-again = Neuen Link anfordern
letters-done = Fertig
password-reset-sent = Wenn es zu dieser Adresse ein Konto gibt, haben wir Ihnen einen Link gesendet. Er gilt 1 Stunde.
password-reset-done = Ihr Passwort ist gespeichert, und frühere Sitzungen sind beendet. Melden Sie sich mit dem neuen Passwort an.
email-verify-ask = Bestätigungs-E-Mail senden
email-verification-sent = Wir haben Ihnen einen Bestätigungslink gesendet. Er gilt 24 Stunden.
email-verification-done = Ihre E-Mail-Adresse ist bestätigt.
name-hint = Optional. Andere können diesen Namen sehen.
password-hint = Mindestens { $min } Zeichen. Ein paar unzusammenhängende Wörter ergeben ein starkes Passwort.
password-current = Aktuelles Passwort
password-new = Neues Passwort
password-change = Passwort ändern
profile-saved = Gespeichert.
profile-calendar-closed = Ihr Kalenderlink wurde deaktiviert.
profile-password-changed = Passwort geändert. Alle anderen Sitzungen wurden beendet.
privacy-shown = Meinen Namen im Grundriss zeigen
privacy-shown-hint = Angemeldete Mitglieder sehen zu jeder Buchung Ihren Namen, den Platz und die Zeit, aber nie Ihre E-Mail-Adresse.
privacy-shown-needs-name = Geben Sie zuerst oben Ihren Namen ein. Angemeldete Mitglieder sehen ihn mit Platz und Zeit, aber nie Ihre E-Mail-Adresse.
privacy-bookable = Andere Mitglieder dürfen für mich buchen
privacy-bookable-hint = Ist dies aus, können Mitglieder Sie keiner Gruppenbuchung hinzufügen. Der Empfang kann weiterhin für Sie buchen.
sessions = Sitzungen
session-this = Dieser Browser
session-browser = { $browser } auf { $system }
session-unknown = Unbekannter Browser
session-used = zuletzt genutzt: { $at }
session-close = Sitzung beenden
session-closed = Die Sitzung wurde beendet.
sessions-unlisted = Nicht aufgeführte ältere Sitzungen: { $count }.
session-since = angemeldet: { $at }
sign-out-everywhere = Überall abmelden
calendar-why = Sehen Sie Ihre Buchungen in Ihrer Kalender-App: Erstellen Sie einen Link und abonnieren Sie ihn dort.
calendar-secret = Halten Sie diesen Link geheim: Wer ihn hat, sieht Ihre Buchungen. Er wird nicht noch einmal angezeigt, und ein neuer Link deaktiviert ihn.
security = Zwei-Faktor-Authentifizierung und API-Tokens
factor = Zwei-Faktor-Authentifizierung
factor-why = Melden Sie sich zusätzlich mit einem Code aus einer App auf Ihrem Handy an. Ihr Passwort allein öffnet Ihr Konto dann nicht mehr.
factor-set-up = Einrichten
factor-anew = Neu einrichten
factor-secret = Scannen Sie diesen QR-Code mit Ihrer Authenticator-App oder geben Sie dort den Einrichtungscode unten ein. Geben Sie dann den angezeigten 6-stelligen Code ein.
factor-qr = QR-Code für Ihre Authenticator-App
factor-open-app = Oder die App auf diesem Gerät öffnen
factor-confirm = Aktivieren
factor-on = { $count ->
    [one] Aktiviert. Sie haben noch { $count } Wiederherstellungscode.
   *[other] Aktiviert. Sie haben noch { $count } Wiederherstellungscodes.
}
factor-on-now = Die Zwei-Faktor-Authentifizierung ist aktiviert.
factor-recovery = Bewahren Sie diese Wiederherstellungscodes sicher auf; sie werden nicht noch einmal angezeigt. Wenn Sie Ihr Handy verlieren, können Sie sich mit jedem einmal anmelden.
factor-remove = Deaktivieren
tokens = API-Tokens
tokens-why = Mit einem Token handelt eine App ohne Ihr Passwort in Ihrem Namen, nur mit den Berechtigungen, die Sie wählen.
token-name = Name des Tokens
token-scopes = Berechtigungen
token-make = Token erstellen
token-new = Ihr neues Token
token-once = Kopieren Sie dieses Token jetzt; es wird nicht noch einmal angezeigt.
token-until = gültig bis { $date }
token-revoke = Widerrufen
notices = Benachrichtigungen
notices-about = E-Mail an mich bei
notices-usual = Standard
notices-remind = Vor Beginn einer Buchung erinnern
notices-remind-never = Nie
notices-remind-minutes = { $count ->
    [one] { $count } Minute vorher
   *[other] { $count } Minuten vorher
}
notices-remind-hours = { $count ->
    [one] { $count } Stunde vorher
   *[other] { $count } Stunden vorher
}
my-data = Ihre Daten
export = Meine Daten exportieren
erase-why = Name, E-Mail-Adresse, Passwort und Sitzungen werden gelöscht und Ihre anstehenden Buchungen storniert. Vergangene Buchungen bleiben ohne Ihren Namen erhalten. Das lässt sich nicht rückgängig machen.
erase-sure = Ja, mein Konto endgültig löschen
verify-link-sent = Bestätigen Sie Ihre E-Mail-Adresse, um zu buchen. Wir haben einen Link an { $email } gesendet.
verify-link-sent-no-mail = Bestätigen Sie Ihre E-Mail-Adresse, um zu buchen. E-Mail ist hier nicht eingerichtet, daher kommt kein Link an. Wenden Sie sich an einen Administrator.
verify-link-needed = Ihre E-Mail-Adresse { $email } ist noch nicht bestätigt.
email-verified-already = Ihre E-Mail-Adresse ist bereits bestätigt. Um sie zu ändern, fordern Sie im Profil einen neuen Link an.
email-verify-sign-in = Wenn Sie ihn schon benutzt haben, ist nichts weiter zu tun. Melden Sie sich sonst an und fordern Sie einen neuen Link an.
invitation-dead = Diese Einladung wurde benutzt, ist abgelaufen oder wurde zurückgezogen. Wenn Sie ein Konto haben, melden Sie sich an. Bitten Sie sonst um eine neue Einladung.
invitation-has-account = Die eingeladene Adresse hat bereits ein Konto. Zum Anmelden brauchen Sie die Einladung nicht.
invitation-role-not-given = Eine Einladung gibt ihre Rolle nur einem neuen Konto. Bitten Sie bei einem bestehenden Konto einen Administrator, die Rolle zu ändern.
invitation-new-account = Diese Einladung gilt für ein neues Konto
invitation-signed-in = Sie sind als { $name } angemeldet.
invitation-sign-out = Abmelden und annehmen
only-admin = Sie sind der einzige Administrator. Ohne Sie kann niemand Standorte und Mitglieder verwalten, bis der Betreiber des Servers jemanden ernennt.
only-admin-add = Ernennen Sie zuerst jemand anderen

# The owner's legal links
legal-privacy = Datenschutzerklärung
legal-imprint = Impressum
legal-house-rules = Hausordnung
legal-links-hint = Optional. Ausgefüllte Links erscheinen auf jeder Seite, in jeder E-Mail und neben der Schaltfläche zum Registrieren.
field-privacy-url-malformed = Geben Sie einen vollständigen Link ein, der mit https:// oder http:// beginnt, ohne Leerzeichen und Passwort.
field-imprint-url-malformed = Geben Sie einen vollständigen Link ein, der mit https:// oder http:// beginnt, ohne Leerzeichen und Passwort.
field-house-rules-url-malformed = Geben Sie einen vollständigen Link ein, der mit https:// oder http:// beginnt, ohne Leerzeichen und Passwort.

# The navigation. Six of its labels share the width of a phone.
nav-desks = Plätze
nav-bookings-short = Buchungen
nav-admin-short = Verwalten
