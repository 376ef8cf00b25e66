## Shared parts: the picker, tables and the message with Undo

picker-placeholder = Name oder E-Mail
picker-nobody = Niemand gefunden
people-find = Person suchen
field-unknown-person = Unter diesem Namen wurde niemand gefunden. Versuchen Sie die E-Mail-Adresse.
field-several-people = Mehrere Personen passen. Geben Sie mehr vom Namen oder die E-Mail-Adresse ein.
field-other-kind = Sie haben die Art geändert. Wählen Sie erneut aus der Liste.
table-range = { $first }–{ $last } von { $total }
table-previous = Zurück
table-next = Weiter
notice-undo = Rückgängig
notice-close = Schließen

## The directory

phone = Telefon
import-field-phone = Telefon
people-erased = Gelöschtes Konto
people-no-password = Noch nicht angemeldet
people-incomplete = Nur die ersten 100.000 Konten werden durchsucht.
people-total = { $count } insgesamt
people-without-plan = { $count } ohne Tarif
people-suspended = { $count } gesperrt
people-select-all = Alle auf dieser Seite auswählen
people-selected = Ausgewählt
people-cancel-bookings = Auch ihre anstehenden Buchungen stornieren
people-cancel-is-final = „Rückgängig“ stellt diese Buchungen nicht wieder her.
people-suspend-selected = Ausgewählte sperren
people-plan-set = Tarif für { $count ->
        [one] { $count } Person
       *[other] { $count } Personen
    } in „{ $plan }“ geändert.
people-were-suspended = { $count ->
        [one] { $count } Person
       *[other] { $count } Personen
    } gesperrt.
people-were-admitted = { $count ->
        [one] { $count } Person
       *[other] { $count } Personen
    } entsperrt.
people-not-changed = Nicht geändert: { $count }.

## A member's page

person-book = Für diese Person buchen
person-book-in = In { $space } buchen
person-no-bookings = Es ist nichts gebucht.
person-past = Letzte Buchungen
person-all-bookings = Alle Buchungen
person-history = Verlauf
person-all-history = Gesamter Verlauf
person-booked = { $booked } gebucht
person-booked-and-left = { $booked } gebucht, { $left } übrig
person-desk = Fester Arbeitsplatz
person-note = Interne Notiz
person-note-hint = Nur das Team sieht sie. Bis zu 500 Zeichen.
person-email-hint = Eine neue Adresse muss erneut bestätigt werden; die alte wird benachrichtigt.
person-email-hint-no-mail = Eine neue Adresse muss erneut bestätigt werden.
person-email-admin = Administratoren ändern ihre Adresse im eigenen Profil.
person-access = Zugang
person-suspend-why = Die Person wird überall abgemeldet und kann nicht buchen. Ihre API-Tokens, Wartelisteneinträge und Gästebuchungen enden.
person-cancel-bookings = Auch { $count ->
        [one] { $count } anstehende Buchung
       *[other] { $count } anstehende Buchungen
    } stornieren
person-erase-why = Name, E-Mail, Telefon und Notiz werden gelöscht und anstehende Buchungen storniert. Vergangene Buchungen bleiben ohne Namen. Das lässt sich nicht rückgängig machen.
person-erase-sure = Ja, dieses Konto endgültig löschen
field-sure-missing-field = Setzen Sie zur Bestätigung das Häkchen.
person-saved = Angaben von { $name } gespeichert.
person-email = { $name } hat jetzt die Adresse { $value }.
person-plan = Tarif von { $name } in „{ $value }“ geändert.
person-role = Rolle von { $name } in „{ $value }“ geändert.
person-role-unverified = Rolle von { $name } in „{ $value }“ geändert. Diese Adresse ist nicht bestätigt; jemand anderes könnte sie registriert haben.
person-suspended = { $name } ist gesperrt. Die eigenen Buchungen bleiben bestehen.
person-suspended-and-cancelled = { $name } ist gesperrt, die Buchungen sind storniert. „Rückgängig“ stellt nur den Zugang wieder her.
person-admitted = { $name } ist entsperrt.
person-erased = Das Konto von { $name } ist gelöscht.
person-factor-off = Die Zwei-Faktor-Authentifizierung ist aus. { $name } kann sich jetzt nur mit dem Passwort anmelden.
settings-front-desk = Der Empfang darf alle Mitglieder suchen und ihre Seiten öffnen
kind-phone-changed = Telefon geändert
kind-note-changed = Interne Notiz geändert
kind-check-in-undone = Check-in zurückgenommen

## Invitations, the welcome and a new address

invite-emailed = Die Einladung ist unterwegs an { $email }.
welcome = Willkommen bei { $brand }
welcome-by-name = Willkommen bei { $brand }, { $name }
welcome-why = Legen Sie ein Passwort fest, dann können Sie Ihren ersten Platz buchen.
welcome-shown = Andere Mitglieder dürfen meinen Namen sehen
welcome-start = Loslegen
email-change = E-Mail-Adresse ändern
email-new = Neue E-Mail-Adresse
email-new-hint = Wir senden einen Link dorthin. Ihre Adresse ändert sich, sobald Sie ihn bestätigen.
email-change-sent = Wir haben einen Link an { $email } gesendet. Er ist 24 Stunden gültig.
email-not-sent = E-Mail ist hier nicht eingerichtet, daher kommt kein Link an. Wenden Sie sich an einen Administrator.
nav-home = Start
take-back-booked = { $name } hat Ihren Platz gebucht: { $when }
take-back-somebody = Ein anderes Mitglied
take-back-others = Die anderen Tage können Sie zurücknehmen.
person-revoke = Die alte Adresse gehörte jemand anderem: abmelden und Passwort entfernen
people-bookings-cancelled = Ihre Buchungen sind storniert. „Rückgängig“ stellt nur den Zugang wieder her.
usage-no-member = Kunden und gelöschte Personen
block-desks = Plätze (mehrere mit Umschalt oder Strg)
email-change-send = Bestätigungslink senden
email-change-confirm = { $email } wird die Adresse des Kontos von { $name }. Wenn Sie das nicht sind, schließen Sie diese Seite.
email-change-done = Ihre Adresse ist jetzt { $email }.
field-has-account = Zu dieser Adresse gibt es schon ein Konto. Sie finden es unter „Personen“.

# The result of sending invitations to the selected members
invited-sent = Gesendete Einladungen: { $count }.
invited-sent-no-mail = Erstellte Einladungen: { $count }. E-Mail ist nicht eingerichtet, daher kommt keine an.
invited-none = Es wurde keine Einladung gesendet.
invited-nobody-selected = Wählen Sie zuerst die Mitglieder aus, die Sie einladen möchten.
invited-already = Bereits eingeladen: { $count }. Eine Einladung lässt sich erneut senden, wenn sie { $days } Tage nach dem Versand abläuft. Bis dahin können Sie den Link auf der Seite des Mitglieds kopieren.
invited-can-sign-in = Können sich bereits anmelden: { $count }.
invited-inactive = Gesperrt oder gelöscht: { $count }.
people-paused = Pausiert
people-has-left = Ausgetreten

admit = Zulassen
admit-take-back = Zulassung zurücknehmen
admit-done = { $name } ist zugelassen.
admit-taken-back = { $name } ist nicht mehr zugelassen.
admission = Zulassung
admission-hint = Ohne sie öffnet die Person keine Tür, erhält keine Ankunftshinweise und sieht keine Namen. Eine Buchung mit Preis braucht Ihre Zustimmung. Der Standardtarif wird ab dem Tag der Zulassung berechnet.
admission-back-hint = Nach einer Rücknahme lassen die kommenden Buchungen niemanden hinein und kosten nichts. Die Gebühren für eigenen Tarif und Platz laufen weiter, bis Sie sie beenden.
standing-waiting = Wartet seit { $date } auf die Zulassung.
standing-taken-back = Zurückgenommen am { $date }.
standing-by-link = Zugelassen am { $date }, über einen Beitrittslink.
standing-by-invitation = Zugelassen am { $date }, über eine Einladung.
standing-by-address = Zugelassen am { $date }, über eine bestätigte Adresse.
standing-by-upgrade = Zugelassen am { $date }, als bisheriges Mitglied.
standing-by-staff = Zugelassen am { $date }, vom Personal.
newcomers-waiting = { $count ->
        [one] { $count } Person wartet auf die Zulassung
       *[other] { $count } Personen warten auf die Zulassung
    }
newcomers-joined = { $count ->
        [one] { $count } Person ist diese Woche über einen Link beigetreten
       *[other] { $count } Personen sind diese Woche über einen Link beigetreten
    }
newcomers-all = Alle ansehen
newcomer-unverified = Adresse nicht bestätigt
people-admitted = Zugelassen
people-not-admitted = Nicht zugelassen
people-strangers = { $count } nicht zugelassen
people-now-admitted = Zugelassen: { $count }.
people-now-strangers = Nicht mehr zugelassen: { $count }.
request-admits = Diese Person ist nicht zugelassen. Mit der Zustimmung lassen Sie sie zu.
home-not-admitted = Das Personal muss Sie noch zulassen. Kostenloses können Sie schon buchen; eine Buchung mit Preis wartet auf Zustimmung. Nach der Zulassung zeigen Ihre Buchungen, wie Sie hineinkommen.
arrival-stranger = Das Personal muss Sie noch zulassen. Bitten Sie es bis dahin, Sie hereinzulassen.
arrival-stranger-why = Diese Person ist nicht zugelassen. Sie öffnet keine Tür und erhält keine Ankunftshinweise.
problem-not-admitted = Das Personal hat Sie nicht zugelassen
problem-not-admitted-why = Fragen Sie am Empfang. Nach Ihrer Zulassung ist das möglich.
token-last-used = zuletzt verwendet am { $date }
token-unused = keine Verwendung erfasst
attention-token = Ihr API-Token { $name } läuft binnen einer Woche ab
settings-front-desk-amounts = Der Empfang darf eine Buchung erlassen oder ihren Betrag vereinbaren, bis ihr Monat abgeschlossen ist
kind-admission-changed = Zulassung erteilt oder zurückgenommen
kind-newcomer-email-due = Inhaber über Neuzugang informiert
kind-api-token-expiring = API-Token läuft bald ab
newcomers-decided = Ihre Entscheidungen zur Zulassung heute: { $count }
newcomer-has-request = Hat eine Anfrage
arrival-taken-back = Das Personal hat Ihre Zulassung zurückgenommen. Ihre Buchungen lassen Sie daher nicht hinein.
approval-of-stranger = Sie sind nicht zugelassen, daher ist dies eine Anfrage. Die Zeit bleibt für Sie reserviert, bis das Personal entscheidet.
