# The pages for members, in German. Model-translated: no native speaker has reviewed it.

## Around every page
about = Arbeitsplatz im Coworking-Space buchen: Live-Grundriss, zwei Klicks, keine Doppelbuchungen.
brand-label = Mesto-Startseite
nav-label = Hauptmenü
nav-find = Platz finden
nav-bookings = Buchungen
nav-profile = Profil
nav-admin = Verwalten
nav-sign-in = Anmelden
skip = Zum Inhalt springen
language = Sprache
theme = Design
theme-auto = System
theme-light = Hell
theme-dark = Dunkel
foot = keine Doppelbuchungen
stale = Verbindung wird wiederhergestellt… Diese Seite ist eventuell nicht ganz aktuell, und Buchen ist kurz nicht möglich. Sie wird automatisch aktualisiert.
again = Erneut versuchen
back = Zurück
to-start = Zur Startseite
more = Mehr anzeigen
save = Speichern

## What scripts say
js-sending = Einen Moment…
js-no-answer = Wir versuchen es weiter. Es wird nichts doppelt gebucht.
js-no-leader = Verbindung wird wiederhergestellt… Ihre Anfrage wird automatisch wiederholt.
js-waited = Entschuldigen Sie die Wartezeit.
js-gave-up = Der Server antwortet nicht. Sie können es bedenkenlos erneut versuchen: Ihre Anfrage wird nicht doppelt verarbeitet.
js-offline = Sie sind offline. Es geht weiter, sobald Sie wieder verbunden sind.
js-online = Sie sind wieder online.
js-changed = { "{" }desk{ "}" }: { "{" }state{ "}" }
js-live = Live
js-not-live = Neu verbinden…

## Start
next = Anstehende Buchungen
all-day = Ganztägig

## Finding a desk
desk-kind-none = { $kind ->
    [room] Keine Besprechungsräume frei
    [parking] Keine Parkplätze frei
   *[desk] Keine Arbeitsplätze frei
}
no-spaces = Noch keine Standorte. Ein Administrator muss zuerst einen anlegen.
sign-in-to-see = Manche Standorte sind nur für Mitglieder sichtbar. Melden Sie sich an, um sie zu sehen.
verify-to-see = Manche Standorte sind nur für Mitglieder mit bestätigter E-Mail-Adresse sichtbar.
people = Wer ist da
filter-unknown = Unbekannte Filter wurden ignoriert:
filter-unknown-value = { $name } „{ $value }“
date = Datum
from = Von
to = Bis
zone = Zone
features = Ausstattung
desk-kind = Art
desk-kinds-all = Alle
desk-kinds = { $kind ->
    [room] Räume
    [parking] Parkplätze
   *[desk] Arbeitsplätze
}
desk-kind-name = { $kind ->
    [room] Besprechungsraum
    [parking] Parkplatz
   *[desk] Arbeitsplatz
}
capacity = { $count ->
    [one] { $count } Person
   *[other] { $count } Personen
}
show = Anwenden
halls = Bereiche
shapes = Ansicht
shape-plan = Grundriss
shape-table = Liste
shape-timeline = Kalender
day-before = Vorheriger Tag
day-after = Nächster Tag
plan-label = Grundriss von { $hall }
picture-label = Lage des Platzes im Grundriss
book = Buchen
desk = Arbeitsplatz
state = Status
action = Aktion
state-mine = Ihr Platz
state-present = Aktueller Platz
state-partly = Teilweise frei
state-taken = Gebucht
state-blocked = Gesperrt
state-over = Vorbei
state-shut = Geschlossen
state-early = Noch nicht buchbar
shut-why = Der Standort ist geschlossen.
timeline-more = { $count ->
    [one] { $count } weiterer Platz wird nicht angezeigt. Filtern Sie nach Zone oder Ausstattung.
   *[other] { $count } weitere Plätze werden nicht angezeigt. Filtern Sie nach Zone oder Ausstattung.
}
go-on = Weiter
feature-monitor = Monitor
feature-standing = Stehtisch
feature-window = Fenster
feature-lamp = Lampe
feature-whiteboard = Whiteboard
feature-quiet = Ruhig
feature-phone = Telefon
feature-charger = Ladestation
feature-dock = Dockingstation

## Booking
when = Wann
has = Ausstattung
where = Wo
check-in = Check-in
check-in-here = Einchecken
check-in-here-of-guest = Mitglied einchecken
check-in-by = Checken Sie bis { $time } ein, sonst wird die Buchung freigegeben.
check-in-opens = Das Einchecken ist ab { $time } möglich.
scan-free = Jetzt frei.
scan-until = Buchen bis
scan-book = Buchen und einchecken
scan-elsewhere = Sie haben gerade { $desk } gebucht.
checked-in = Sie sind eingecheckt.
checked-in-of-guest = Eingecheckt.
released = { $kind ->
    [room] Der Raum wurde freigegeben, weil niemand rechtzeitig eingecheckt hat.
    [parking] Der Parkplatz wurde freigegeben, weil niemand rechtzeitig eingecheckt hat.
   *[desk] Der Arbeitsplatz wurde freigegeben, weil niemand rechtzeitig eingecheckt hat.
}
another-desk = { $kind ->
    [room] Anderen Raum wählen
    [parking] Anderen Parkplatz wählen
   *[desk] Anderen Arbeitsplatz wählen
}
alternatives = Zu dieser Zeit in der Nähe frei
title = Titel
done-titled = Titel gespeichert
guest = Gast
host = Gastgeber
guest-name = Name des Gastes
guest-email = E-Mail des Gastes (optional)
guest-erased = Name gelöscht
guest-not-emailed = Zum aktuellen Stand der Buchung wurde keine E-Mail gesendet. Bitte informieren Sie Ihren Gast selbst.
see-that-booking = Buchung ansehen
move = Buchung ändern
move-here = Hierher umbuchen
extend-to = Bis { $time } verlängern
change-desk = { $kind ->
        [room] Raum oder Ende ändern
       *[other] Platz oder Ende ändern
    }
cancel = Stornieren
cancel-free = Kostenlos stornieren
restore-booking = Buchung wiederherstellen
booking-title = { $kind ->
    [room] Raum { $desk }
    [parking] Parkplatz { $desk }
   *[desk] Arbeitsplatz { $desk }
}
all-bookings = Meine Buchungen ansehen
booking-more = Mehr
done-here = Willkommen! Sie sind eingecheckt.
done-here-of-guest = Eingecheckt.
done-walked-in = Gebucht und eingecheckt. Willkommen!
done-booked = Buchung bestätigt
done-booked-of-guest = Buchung des Mitglieds bestätigt
done-moved = Buchung geändert
done-ended = Buchung beendet. Sie zählt bis { $time }: insgesamt { $length }.
done-cancelled = Buchung storniert
done-cancelled-of-guest = Buchung des Mitglieds storniert
done-back = Buchung wiederhergestellt
done-back-of-guest = Buchung des Mitglieds wiederhergestellt
done-waited = Entschuldigen Sie die Wartezeit.
status-active = Gebucht
status-held = Wartet auf Bestätigung
status-now = Jetzt
status-past = Vergangen
status-cancelled = Storniert
show-upcoming = Anstehend
show-active = Anstehend
show-past = Vergangen
show-cancelled = Storniert
show-all = Alle
none-upcoming = Sie haben keine anstehenden Buchungen.
none-there = Keine Einträge.

## Waitlist
wait-title = Auf die Warteliste
wait-join = Auf die Warteliste
wait-give-back = Ablehnen
done-joined = Sie stehen auf der Warteliste.
done-left = Sie haben die Warteliste verlassen.
show-waiting = Warteliste

## Group bookings
together = Gruppenbuchung
together-seats = Arbeitsplätze
together-near = Freie Plätze nah beieinander
together-none = { $count ->
    [one] Zu dieser Zeit ist kein Platz frei.
   *[other] In keinem Bereich sind zu dieser Zeit { $count } Plätze frei. Versuchen Sie eine andere Zeit oder weniger Plätze.
}
together-take = Auswählen
together-pick = Oder Plätze selbst wählen
together-who = Plätze zuteilen
together-who-why = Geben Sie Namen oder E-Mail jeder Person ein und lassen Sie Ihren eigenen Platz leer. Per Name finden Sie, wer angezeigt werden möchte. Ist ein Platz nicht buchbar, wird keiner gebucht.
together-email = Die Person an { $desk }
together-self = Sie
together-instead = Platz { $desk } ersetzen
together-book = { $count ->
    [one] { $count } Platz buchen
   *[other] { $count } Plätze buchen
}
conflict-of-another = Diese Person hat zu dieser Zeit eine andere Buchung, hat ein Buchungslimit erreicht oder müsste zahlen.
group = Gruppenbuchung
group-size = { $count ->
    [one] { $count } Platz
   *[other] { $count } Plätze zusammen gebucht
}
group-cancel = { $count ->
    [one] Buchung stornieren
   *[other] Alle { $count } Buchungen stornieren
}
seat-own = Ihr Platz
seat-others = anderes Mitglied
done-group-booked = Gruppenbuchung bestätigt
done-group-cancelled = Gruppenbuchung storniert

## Recurring bookings
series = Serienbuchung
series-title = Buchung wiederholen
series-weekly = { $count ->
    [1] Jede Woche am { $days }
   *[other] Alle { $count } Wochen am { $days }
}
series-daily = { $count ->
    [1] Täglich
   *[other] Alle { $count } Tage
}
series-daily-on = { $count ->
    [1] Jeden { $days }
   *[other] Alle { $count } Tage, am { $days }
}
series-more = { $count ->
    [one] { $count } weiterer Termin in dieser Serie
   *[other] { $count } weitere Termine in dieser Serie
}
series-cancel = { $count ->
    [one] Anstehende Buchung stornieren
   *[other] Alle { $count } anstehenden Buchungen stornieren
}
series-cancel-from = Diese und folgende Buchungen stornieren
done-series-booked = Buchungen bestätigt
done-series-cancelled = Buchungen storniert

## Accounts
sign-in = Anmelden
register = Konto erstellen
email = E-Mail
password = Passwort
code = Code
invite = Einladungscode
letters = E-Mails
email-verify = E-Mail bestätigen
name = Name
profile-you = Persönliche Angaben
privacy = Privatsphäre
calendar = Kalender
calendar-open = Kalenderlink erstellen
calendar-close = Link deaktivieren
calendar-address = Ihr Kalenderlink
scope-read = Alles sehen, was Sie sehen können
scope-book = Buchungen anlegen, ändern und stornieren sowie feste Plätze freigeben
scope-admin-read = Sehen, was Sie verwalten, ohne Türcodes, und nichts ändern
membership = Mitgliedschaft
membership-no-plan = Kein Tarif
membership-no-plan-why = Sie können überall buchen, wo die Regeln des Standorts es erlauben.
membership-left = Obergrenze für { $month }: Sie können noch { $left } von { $total } buchen.
membership-spaces = Standorte
membership-zones = Zonen
membership-kinds = Arten
membership-hours = Stunden pro Monat
membership-all = Alle
membership-none = Keine
membership-unlimited = Unbegrenzt
membership-desks = Arbeitsplätze
membership-rooms = Besprechungsräume
membership-parking = Parkplätze
assigned-desk = Ihr Arbeitsplatz: { $desk }, { $space }
release = Platz freigeben
release-why = Geben Sie Ihren Platz frei, während Sie weg sind, damit andere ihn buchen können. Ihre eigenen Buchungen bleiben bestehen.
release-from = Erster Tag
release-until = Letzter Tag
release-past = Wählen Sie heute oder einen späteren Tag.
release-too-far = Dieses Datum liegt zu weit entfernt. Prüfen Sie das Jahr.
release-done = Platz freigegeben
release-tag = Freigegeben
take-back = Zurücknehmen
take-back-days = Diese Tage zurücknehmen
take-back-done = Der Platz ist wieder für Sie reserviert

topic-booked = Bestätigung einer Buchung
topic-changed = Änderung einer Buchung
topic-cancelled = Stornierung einer Buchung
topic-no-show = Freigabe nach verpasstem Check-in
topic-promoted = Buchung über die Warteliste
topic-held = Vormerkung über die Warteliste
topic-hold-expired = Ablauf einer Vormerkung
topic-reminder = Baldiger Beginn einer Buchung
topic-wait-ended = Ende des Wartens ohne Platz
erase = Konto löschen

## Offline
offline-title = Keine Verbindung
offline-why = Sie sind offline oder der Server ist nicht erreichbar. Diese Seite lädt automatisch neu, sobald die Verbindung wieder steht.

## What went wrong
outcome-not-applied = Es wurde nichts geändert.
outcome-unknown = Wir konnten nicht feststellen, ob Ihre Anfrage ausgeführt wurde. Sie können es bedenkenlos erneut versuchen: Sie wird nicht doppelt verarbeitet.
request-id = Referenz für den Support:
account-limit = Zu viele Änderungen in kurzer Zeit
account-limit-why = Bitte warten Sie { $wait } und versuchen Sie es erneut. Stornieren, Einchecken und Einzelbuchungen ohne weitere Angaben sind weiterhin möglich.

## One tap, and what fits an allowance

own-desk-waits = { $desk } gehört Ihnen, ganz ohne Buchung.

## Terms, and changes that others make

extend = Verlängern
terms-cancel = Sie können eine Buchung bis { $time } vor Beginn stornieren oder ändern.
terms-binding = Diese Buchung können Sie nicht mehr stornieren oder verschieben: Die Frist endet { $time } vor Beginn.
terms-check-in = Checken Sie spätestens { $time } nach Beginn ein, sonst wird die Buchung freigegeben.
deadline-ahead = Stornieren oder ändern können Sie bis { $time }.
deadline-passed = Die Stornofrist endete am { $time }. Der Empfang hilft Ihnen weiter.
unavailable-out-of-service = Außer Betrieb
unavailable-closed = Zu dieser Zeit geschlossen
unavailable-why = Das hat sich nach der Buchung geändert, daher gilt keine Stornofrist. Verschieben oder stornieren Sie sie.
done-promoted = Sie standen auf der Warteliste, daher ist jetzt { $desk } für Sie gebucht: { $when }
done-held = Sie standen auf der Warteliste, daher ist jetzt { $desk } für Sie reserviert: { $when }
groups-for-others = Für andere gebucht
seat-moved = verschoben, gehört nicht mehr zur Gruppe

## Links and forms that no longer work as they are

input-kept-as = Ihre Eingaben sind erhalten. Sie sind jetzt als { $name } angemeldet und können sie erneut senden.
input-kept-sign-in = Ihre Eingaben sind erhalten. Melden Sie sich in einem neuen Tab an, kehren Sie hierher zurück und senden Sie sie erneut.
input-send = Erneut senden
scan-refused = Sie haben hier keine Buchung und können diesen Platz jetzt nicht nehmen.
end-now = Jetzt beenden
end-confirm = Buchung beenden
end-frees-now = Der Platz ist sofort für andere frei. Die Buchung zählt bis { $time }: insgesamt { $length }.
end-frees-later = Der Platz ist ab { $time } für andere frei. Die Buchung zählt bis dahin: insgesamt { $length }.
end-over = Diese Buchung ist bereits beendet.
charged-time = Zählt als { $time } ({ $length })
late-check-in = Erneut buchen und einchecken
late-still-free = Der Check-in wurde verpasst, aber der Platz ist noch frei.
late-taken = Der Check-in wurde verpasst, und jemand anderes hat jetzt den Platz.
late-refused = Der Check-in wurde verpasst, und der Platz lässt sich nicht erneut buchen: { $why }
end-frees-for-waitlist = Der Platz geht sofort an die Warteliste und den Empfang zurück. Die Buchung zählt bis { $time }: insgesamt { $length }.
