# The pages for administrators, in German. Model-translated: no native speaker has reviewed it.

## Everywhere
admin-spaces = Standorte
admin-bookings = Buchungen
admin-users = Personen
admin-cluster = Cluster
any = Alle
admin-done-saved = Gespeichert.
admin-done-cancelled = Buchung storniert.
admin-done-removed = Entfernt.
admin-done-deleted = Gelöscht.
admin-done-archived = Archiviert, weil es dafür Buchungen gab. Wiederherstellen können Sie es unter „Grundrisse“, einen Standort auf seiner Seite.
admin-done-restored = Wiederhergestellt.
admin-done-blocked = Plätze gesperrt.
admin-done-handed = Die Leader-Rolle wurde übergeben oder wird es in Kürze.
field-unknown-user = Zu dieser E-Mail-Adresse gibt es kein Konto.
field-unknown-time-zone = Unbekannte Zeitzone. Geben Sie Region und Stadt ein, z. B. Europe/Berlin.
field-duplicate = Dieser Eintrag ist doppelt. Groß- und Kleinschreibung zählt nicht.
field-needs-release = Geben Sie auch die Freigabezeit ein oder lassen Sie beide Check-in-Felder leer.
field-in-line = Zeile { $line }: { $what }
field-slug-malformed = Verwenden Sie nur Kleinbuchstaben (a–z), Ziffern und Bindestriche, z. B. mein-standort.
field-closures-malformed = Beginnen Sie mit einem gültigen Datum, z. B. 01.05.2027, oder einem Zeitraum, z. B. 01.05.2027 – 03.05.2027. Weitere Daten gehören in eigene Zeilen.
field-closures-part-of-day = Lassen Sie die Uhrzeiten hier weg. Für einen Teil des Tages tragen Sie einen halben Feiertag ein oder verwenden Sie „Gesperrte Plätze“.
field-closures-out-of-range = Ein Zeitraum darf nicht vor seinem Beginn enden. Ein Standort kann höchstens 50 bevorstehende Schließtage haben, jeden nur einmal; sperren Sie die Plätze für längere Zeit.
field-time-zone-unconfirmed = Noch nicht gespeichert. Speichern Sie erneut, um die neue Zeitzone zu bestätigen.
field-opening-hours-ambiguous = Verwenden Sie das 24-Stunden-Format, z. B. 09:00–17:00.
field-opening-hours-malformed = Verwenden Sie ein Format wie 08:00–20:00 oder 8–20.
field-opening-hours-out-of-range = Zeiträume dürfen weder leer sein noch sich überschneiden; pro Tag sind bis zu 4 möglich. Stunden nach Mitternacht zählen zum nächsten Tag. Ein ganzer Tag ist 00:00–24:00.

## Spaces
space = Standort
space-new = Neuer Standort
space-make = Standort anlegen
place-name = Name
space-slug = URL-Kürzel
space-slug-hint = Wird in Links verwendet. Kleinbuchstaben (a–z), Ziffern und Bindestriche.
space-time-zone = Zeitzone
space-time-zone-hint = z. B. Europe/Berlin. Alle Zeiten gelten in dieser Zeitzone.
space-slot = Zeitfenster (Minuten)
space-slot-hint = Die kürzeste buchbare Zeit.
space-counts = { $halls ->
    [one] { $halls } Bereich
   *[other] { $halls } Bereiche
} · { $desks ->
    [one] { $desks } Platz
   *[other] { $desks } Plätze
}
space-open = Buchbar
space-shut = Nicht buchbar
space-as-member = Als Mitglied ansehen
space-all = Alle Standorte
space-settings = Zeiten und Regeln
space-takes-bookings = Buchbar
space-visibility = Wer diesen Standort sieht
space-members-only = Nur Mitglieder
space-public = Alle
space-archived = Archiviert
remove-space = Standort entfernen…
remove-hall = Bereich entfernen…
remove-desk = Entfernen…
remove-space-title = Standort „{ $name }“ entfernen?
remove-hall-title = Bereich „{ $name }“ entfernen?
remove-desk-title = Platz „{ $name }“ entfernen?
remove-why = Gab es nie eine Buchung, wird er samt Inhalt endgültig gelöscht. Andernfalls wird er archiviert: Mitglieder sehen ihn nicht mehr, Verlauf und Statistik bleiben erhalten, und Sie können ihn wiederherstellen.
remove-do = Entfernen
remove-and-cancel = Buchungen stornieren und entfernen
remove-keep = Behalten
restore = Wiederherstellen
archived-why = Archiviert. Für Mitglieder weder sichtbar noch buchbar.
archived-parts = Archivierte Bereiche und Plätze
space-hours = Öffnungszeiten
space-hours-hint = z. B. 08:00–20:00. Trennen Sie mehrere Zeiträume mit Kommas. Lassen Sie geschlossene Tage leer. Zeiten über Nacht wie 22:00–06:00 werden um Mitternacht in zwei Zeiträume geteilt.
time-zone-change = Zeitzone auf { $zone } ändern?
time-zone-change-why = Noch wurde nichts gespeichert. Bestehende Buchungen und Sperren behalten ihren Zeitpunkt. Ihre Ortszeit kann sich daher ändern und außerhalb der Öffnungszeiten liegen. Nur in diesem Fall erhalten Mitglieder eine E-Mail.
time-zone-change-example = Die Buchung für { $before } wird zum Beispiel als { $after } angezeigt.
time-zone-change-confirm = Zeitzone ändern und speichern
space-rules = Buchungsregeln
space-tab-hours = Zeiten
space-tab-rules = Regeln
space-tab-details = Angaben
hours-copy = Montag auf Di–Fr übertragen
hours-break = Pause
hours-break-remove = Pause entfernen
hours-closed = Geschlossen
hours-save = Zeiten speichern
hours-unsaved = Noch nicht gespeichert
hours-hint = Zeitzone: { $city }. Liegen Buchungen außerhalb der neuen Zeiten, sehen Sie sie, bevor sich etwas ändert.
holidays = Schließtage
holidays-none = Es sind keine Schließtage geplant.
holidays-later = Spätere Schließtage: { $count }
holidays-past = Vergangene Schließtage: { $count }
holiday-add = Hinzufügen
holiday-last-day = Letzter Tag (optional)
holiday-reason = Name, für Mitglieder sichtbar
holiday-closed = Geschlossen
holiday-closed-all-day = Ganztägig geschlossen
holiday-closed-from = Geschlossen ab { $from }
holiday-closed-until = Geschlossen bis { $until }
holiday-closed-between = Geschlossen von { $from } bis { $until }
holiday-booked = Noch gebucht: { $count }
holiday-removed = Der Schließtag wurde entfernt.
field-holiday-malformed = Wählen Sie ein Datum.
field-holiday-before-first = Der letzte Tag darf nicht vor dem ersten liegen.
field-holiday-out-of-range = Ein Standort kann höchstens 50 Schließtage haben. Entfernen Sie vergangene, oder sperren Sie die Plätze für einen längeren Zeitraum.
stranded = { $count ->
    [one] { $count } Buchung liegt an einem Schließtag oder außerhalb der Öffnungszeiten
   *[other] { $count } Buchungen liegen an Schließtagen oder außerhalb der Öffnungszeiten
}
stranded-so-far = Mindestens { $count } Buchungen liegen an Schließtagen oder außerhalb der Öffnungszeiten
stranded-why = Diese Buchungen gelten weiterhin. Die Mitglieder können sie verschieben oder stornieren, und Sie auch.
stranded-of-day = { $count ->
    [one] { $count } Buchung
   *[other] { $count } Buchungen
}
rule-days-ahead = Buchbar im Voraus (Tage)
rule-book-running-slot = Mitglieder können ab sofort buchen, ohne auf die nächste Startzeit zu warten
rule-minimum-notice-minutes = Mindestvorlauf
rule-cancel-notice-minutes = Stornofrist
rule-buffer-minutes = Puffer zwischen Mitgliedern
rule-shortest-slots = Mindestdauer
rule-longest-slots = Höchstdauer
rule-open-bookings-per-user = Max. anstehende Buchungen pro Mitglied
rule-guests-per-member = Gäste pro Mitglied (0: nur Personal)
rule-hours-per-day = Tagesstunden pro Mitglied
rule-hours-per-week = Wochenstunden pro Mitglied
rule-check-in-opens-minutes-before = Check-in öffnet vor Beginn
rule-check-in-release-minutes-after = Platz ohne Check-in freigeben nach
hall-edit = Grundriss bearbeiten
hall-new = Neuer Bereich
hall-new-name = Bereich { $number }
hall-any = Alle Bereiche

## Blocks
blocks = Gesperrte Plätze
blocks-none = Es sind keine Plätze gesperrt.
block-remove = Entfernen
block-reason-hint = Für Mitglieder sichtbar. Bis zu 40 Zeichen.
block-from = Eine Buchung läuft gerade. Frühester Beginn der Sperre: { $at }
reason = Grund
from-day = Startdatum
from-time = Beginn
to-day = Enddatum
to-time = Ende

## Check-in codes
codes = Check-in-Codes
codes-why = Die Codes verweisen auf die Adresse, unter der Sie diese Seite geöffnet haben; drucken Sie sie daher über Ihre öffentliche URL. Schneiden Sie jeden Code aus und bringen Sie ihn an seinem Platz an. Wer einen Code hat, kann auch einchecken, ohne am Platz zu sein.
codes-of = Check-in-Code für { $desk }
codes-scan = Zum Einchecken scannen

## Bookings of everyone
admin-today = Heute
today-who = Name
today-expected = Erwartet
today-arrived = Angekommen
today-no-show = Nicht erschienen
today-check-in = Einchecken
walk-in = Gast ohne Buchung
guest-of = Gast von { $host }
cancel-question = Diese Buchung stornieren?
cancel-reason = Grund (optional)
cancel-reason-hint = Das Mitglied sieht ihn bei der Buchung und in der E-Mail. Bis zu 280 Zeichen.
cancel-confirm = Buchung stornieren
book-for = Für ein Mitglied buchen
who = Mitglied
order = Sortieren nach
order-start = Beginn
order-newest = Neueste zuerst
order-why = Die neuesten stehen oben. Um nach Beginn zu sortieren, wählen Sie einen Standort und den Status „Anstehend“.
user-unknown = Zu dieser E-Mail-Adresse gibt es kein Konto.
clear = Mehrere stornieren
clear-why = Storniert alle Buchungen in diesem Zeitraum, die noch nicht begonnen haben.
clear-hall = Bereich
clear-notice = Nachricht an betroffene Mitglieder
clear-notice-hint = Wird bei jeder stornierten Buchung angezeigt. Bis zu 280 Zeichen.
clear-sure = Ja, alle diese Buchungen stornieren
clear-do = Buchungen stornieren
cleared = { $count ->
    [0] In diesem Zeitraum gibt es nichts zu stornieren.
    [one] { $count } Buchung storniert.
   *[other] { $count } Buchungen storniert.
}
clear-on = Übrige Buchungen ab { $at } stornieren

## Users
user-role = Rolle
user-since = Dabei seit
user-unproven = E-Mail nicht bestätigt
user-give-role = Ändern
user-bar = Sperren
user-admit = Entsperren
user-factor-off = Zwei-Faktor-Authentifizierung deaktivieren
user-factor-why = Für Benutzer, die Handy und Wiederherstellungscodes verloren haben. Prüfen Sie zuerst die Identität: Danach genügt das Passwort für den Zugang zum Konto.
user-factor-sure = Ja, deaktivieren
role-front-desk = Empfang
role-member = Mitglied
role-admin = Administrator
account-active = Aktiv
account-disabled = Gesperrt
account-erased = Gelöscht

## The editor of plans
editor-noscript = Der Editor braucht JavaScript, das in diesem Browser deaktiviert ist. Sie können unten trotzdem Plätze hinzufügen und bearbeiten oder einen ganzen Standort als Datei über die API hochladen.
editor-tools = Werkzeuge
editor-several = Mehrfachauswahl
editor-canvas = Grundriss
editor-panel = Eigenschaften
editor-hall = Bereich
editor-width = Breite (cm)
editor-height = Tiefe (cm)
editor-grid = Raster (cm)
editor-snap = Am Raster ausrichten
editor-zones = Zonen
editor-zone-add = Zone hinzufügen
editor-zone-name = Name der Zone
editor-zone-kind = Art der Zone, in Kleinbuchstaben (a–z)
editor-zone-remove = Zone entfernen
editor-capacity = Kapazität (Personen)
editor-size-usual = Lassen Sie Breite und Tiefe für die Standardgröße leer.
editor-amenity-new = Neue Ausstattung
editor-amenity-add = Hinzufügen
editor-amenities-hint = Mit Kommas trennen, z. B. Monitor, großer Bildschirm.
field-features-too-many = Geben Sie höchstens 12 Ausstattungsmerkmale ein.
editor-zone-slot = Zeitfenster
editor-zone-slot-space = Wie am Standort
editor-zone-slot-minutes = Zeitfenster von { $count } Minuten
editor-zone-slot-day = Ganze Tage
editor-desk-new = Arbeitsplatz, Raum oder Parkplatz hinzufügen
editor-desk-edit = Bearbeiten
editor-label = Bezeichnung
editor-turn = Drehung (°)
editor-number = Nummerierung
editor-number-first = Beginnen bei
editor-number-do = Neu nummerieren
editor-active = Buchbar
editor-text = Text
editor-merge = Meine Änderungen zusammenführen
editor-theirs = Meine Änderungen verwerfen
editor-help = Hilfe und Tastenkürzel
editor-help-mouse = Wählen Sie ein Werkzeug und klicken Sie in den Grundriss, um einen Platz oder Text hinzuzufügen, oder ziehen Sie, um eine Wand zu zeichnen. Ziehen Sie ein Element, um es zu verschieben, oder den runden Griff, um einen Platz zu drehen. Ziehen Sie über mehrere Elemente, um sie auszuwählen. Ziehen Sie mit dem Werkzeug für Plätze, um eine ganze Reihe zu setzen.
editor-help-keys = Tastatur: Tab führt zum Grundriss, der Buchstabe eines Werkzeugs wählt es aus, die Pfeiltasten bewegen und die Eingabetaste platziert.
editor-table = { $count ->
    [0] Noch keine Plätze
   *[other] Liste der Plätze ({ $count })
}
editor-table-label = Plätze in diesem Bereich
editor-at = Position
desk-on = In Betrieb
desk-off = Außer Betrieb
desk-switch-off = Außer Betrieb nehmen
desk-switch-on = In Betrieb nehmen
tool-select = Auswählen
tool-desk = Platz
tool-wall = Wand
tool-word = Text
act-undo = Rückgängig
act-redo = Wiederholen
act-smaller = Verkleinern
act-larger = Vergrößern
act-turn-left = Nach links drehen
act-turn-right = Nach rechts drehen
act-double = Duplizieren
act-remove = Entfernen
act-row = In einer Reihe ausrichten
act-column = In einer Spalte ausrichten
act-spread = Gleichmäßig verteilen
keys-tools = Auswählen, Platz, Wand, Text
keys-move = Auswahl oder Cursor um einen Rasterschritt bewegen
keys-fine = Um 1 cm bewegen
keys-next = Vorheriges oder nächstes Element auswählen
keys-enter = Element platzieren, Wand beginnen oder beenden oder Auswahl bearbeiten
keys-turn = Um 90° drehen (15° mit Umschalt)
keys-double = Duplizieren
keys-delete = Entfernen (gespeicherte Plätze werden außer Betrieb genommen)
keys-all = Alles auswählen
keys-undo = Rückgängig, wiederholen
keys-save = Speichern
keys-escape = Auswahl aufheben

## What the editor says by itself; words in brackets are filled in
ed-desk = Platz [label] bei [x], [y]
ed-off = Platz [label], außer Betrieb, bei [x], [y]
ed-wall = Wand von [x1], [y1] bis [x2], [y2]
ed-word = Text „[text]“
ed-selected = Ausgewählt: [count]
ed-selected-none = Nichts ausgewählt
ed-moved = Verschoben: [count]
ed-turned = Auf [degrees]° gedreht
ed-placed = Platz [label] bei [x], [y] gesetzt
ed-removed = Entfernt: [count]
ed-switched-off = Gespeicherte Plätze lassen sich nicht entfernen, weil Buchungen auf sie verweisen. Außer Betrieb genommen: [count]
ed-undone = Rückgängig gemacht
ed-redone = Wiederholt
ed-nothing-to-undo = Nichts rückgängig zu machen
ed-nothing-to-redo = Nichts zu wiederholen
ed-pointer = [x], [y]
ed-wall-begun = Wand bei [x], [y] begonnen. Mit der Eingabetaste beenden
ed-tool-select = Auswählen
ed-tool-desk = Platz: in den Grundriss klicken oder Eingabetaste drücken
ed-tool-wall = Wand: ziehen oder an beiden Enden die Eingabetaste drücken
ed-tool-word = Text: in den Grundriss klicken oder Eingabetaste drücken
ed-saved = Gespeichert. Mitglieder sehen jetzt den neuen Grundriss.
ed-saving = Wird gespeichert…
ed-unsaved = Ungespeicherte Änderungen
ed-no-answer = Das Speichern wird weiter versucht. Ihre Änderungen bleiben auf dieser Seite und werden nicht doppelt angewendet.
ed-signed-out = Sie wurden abgemeldet. Melden Sie sich in einem anderen Tab an und speichern Sie erneut. Ihre Änderungen bleiben auf dieser Seite.
ed-merged = Änderungen zusammengeführt. Prüfen und speichern Sie sie.
ed-clash = Jemand anderes hat diesen Bereich gespeichert, nachdem Sie ihn geöffnet haben. Ihre Änderungen sind noch da. Sie können sie zusammenführen und das Ergebnis vor dem Speichern prüfen. Haben beide dasselbe Element geändert, gilt Ihre Version.
ed-new-word = Text
ed-new-zone = Zone 1
ed-no-zone = Keine
ed-numbered = Von [first] bis [last] nummeriert
ed-adjusted = [typed] passt hier nicht, daher wird [value] verwendet.

## The cluster
cluster-leader = Leader
cluster-term = Term
cluster-format = Speicherformat
cluster-version = Version
cluster-commit = Bestätigte Einträge
cluster-snapshot = Snapshot-Index
cluster-log = Log-Einträge
cluster-age = Alter der Daten
cluster-node = Knoten { $node }
cluster-name = Knoten
cluster-seen-by = Aus Sicht von Knoten { $node }
cluster-address = Adresse
cluster-applied = Angewendet
cluster-lag = Rückstand
cluster-digest = Prüfsumme der Daten
cluster-charts = Live-Metriken dieses Knotens
cluster-charts-why = Metriken des Knotens, der diese Seite ausliefert, ohne die Anfragen der Seite selbst. Jeder Knoten stellt alle seine Metriken unter /metrics bereit.
cluster-history = Ereignisse seit dem Öffnen dieser Seite
cluster-history-none = Noch keine Ereignisse.
cluster-elected = Knoten [node] ist Leader (Term [term])
cluster-lost = Kein Leader (Term [term])
cluster-do = Aktionen
cluster-transfer = Leader-Rolle übergeben
cluster-transfer-to = Neuer Leader
cluster-transfer-any = Aktuellster Knoten
cluster-transfer-why = Nutzen Sie dies vor Wartungsarbeiten am Leader. Es gehen keine Buchungen verloren, aber wer während der Übergabe bucht, wartet eventuell kurz.
cluster-take-snapshot = Snapshot dieses Knotens erstellen
cluster-snapshot-why = Snapshots entstehen automatisch, wenn das Log wächst. Einer vor dem Austausch eines Knotens kann Zeit sparen.
node-leader = Leader
node-follower = Follower
node-candidate = Kandidat
node-learner = Learner
node-read-only = Nur lesend
node-stopped = Gestoppt
node-unknown = Nicht erreichbar
chart-requests = Anfragen
chart-failures = Fehler (5xx)
chart-half = Latenz (Median)
chart-slow = Latenz (p99)
chart-commits = Commits
chart-lag = Max. Rückstand (Einträge)
chart-disk = Belegter Speicher
verdict-well = Der Cluster ist in Ordnung
verdict-well-why = { $count ->
    [one] Buchen funktioniert weiter, wenn { $count } Knoten ausfällt.
   *[other] Buchen funktioniert weiter, wenn { $count } Knoten ausfallen.
}
verdict-no-leader = Kein Leader
verdict-no-leader-why = Buchen ist nicht möglich. Eine Wahl dauert etwa eine Sekunde. Hält der Zustand an, prüfen Sie, ob die Knoten einander unter ihren Peer-Adressen erreichen.
verdict-no-majority = Kein Quorum: { $count } von { $max } nötigen Knoten erreichbar
verdict-no-majority-why = Buchen ist nicht möglich. Starten Sie die anderen Knoten neu: Alle bestätigten Änderungen liegen auf deren Datenträgern. Sind diese endgültig verloren, kann der Betreiber den Dienst mit mesto recover aus den übrigen Daten wiederherstellen.
verdict-behind = Knoten { $min } liegt { $count } Einträge zurück
verdict-behind-why = Ein gerade gestarteter Knoten holt automatisch auf. Wächst der Rückstand weiter, ist sein Datenträger oder Netzwerk zu langsam.
verdict-differ = Die Knoten { $min } und { $max } weichen voneinander ab
verdict-differ-why = Sie haben dieselben Einträge angewendet, enthalten aber verschiedene Daten. Das darf nie passieren. Sichern Sie beide, stoppen Sie den zuletzt wiederhergestellten oder geänderten und vergleichen Sie sie mit mesto verify.
verdict-upgrade-rolling = Upgrade läuft
verdict-upgrade-rolling-why = Noch läuft nicht jeder Knoten mit der neuen Version. Starten Sie die übrigen nacheinander damit.
verdict-upgrade-waiting = Upgrade kann abgeschlossen werden
verdict-upgrade-waiting-why = Alle Knoten laufen mit der neuen Version. Führen Sie zum Abschluss mesto cluster upgrade aus. Danach startet die alte Version nicht mehr.

## Statistics
statistics = Statistik
statistics-how = Eine Buchung zählt in dem Monat, in dem sie beginnt, ihre Stunden dort, wo sie anfallen, in der Zeitzone des Standorts. Die Auslastung beruht auf den Öffnungszeiten und den Plätzen in Betrieb, die der jeweilige Tag hatte.
month-from = Erster Monat
month-to = Letzter Monat
stat-bookings = Buchungen
stat-hours = Gebuchte Stunden
stat-occupancy = Auslastung
stat-cancelled = Storniert
stat-no-shows = Nicht erschienen
stat-by-month = Auslastung nach Monat (%)
stat-by-weekday = Auslastung nach Wochentag (%)
stat-by-hour = Auslastung nach Uhrzeit (%)
stat-by-lead = Buchungen nach Vorlaufzeit
stat-by-zone = Auslastung nach Zone
stat-by-desk = Auslastung nach Platz
stat-none = Keine Buchungen in diesem Zeitraum.
stat-as-table = Als Tabelle anzeigen
stat-table-below = Die Zahlen stehen in der Tabelle unten.
lead-after = nach Beginn
unit-hour = h
unit-ms = ms
unit-mb = MB
unit-per-second = /s
percent = { $whole },{ $tenths } %
unit-day = T

## Audit log
admin-audit = Audit-Log
audit-what = Ereignis
audit-who = Von
audit-place = Log-Index
audit-chain = Hash
audit-booking = Buchung
audit-account = Betrifft
audit-operator = Betreiber
audit-system = System
chain-whole = { $count ->
    [one] Audit-Log geprüft: soeben { $count } Eintrag kontrolliert
   *[other] Audit-Log geprüft: soeben alle { $count } Einträge kontrolliert
}
chain-so-far = Audit-Log teilweise geprüft: soeben die ersten { $count } Einträge kontrolliert
chain-broken = Prüfung des Audit-Logs fehlgeschlagen
chain-head = Neuester Hash:
chain-why = Der Hash jedes Eintrags umfasst den Eintrag und den vorherigen Hash. Bewahren Sie den neuesten Hash anderswo auf: Schreibt jemand das Log um, stimmt er nicht mehr. Das ganze Log prüfen Sie mit der API oder mesto verify.
kind-booked = Gebucht
kind-moved = Buchung geändert
kind-cancelled = Storniert
kind-imported = Importiert
kind-blocked = Gesperrt
kind-unblocked = Entsperrt
kind-space-changed = Standort geändert
kind-archived = Archiviert
kind-restored = Wiederhergestellt
kind-deleted = Gelöscht
kind-hall-changed = Bereich geändert
kind-desk-changed = Platz geändert
kind-plan-saved = Tarif gespeichert
kind-plan-deleted = Tarif gelöscht
kind-plan-set = Tarif des Mitglieds geändert
kind-desk-assigned = Platz zugewiesen
kind-desk-unassigned = Zuweisung aufgehoben
kind-desk-released = Fester Platz freigegeben
kind-desk-taken-back = Fester Platz zurückgenommen
kind-feed-opened = Kalenderlink erstellt
kind-feed-closed = Kalenderlink deaktiviert
kind-checked-in = Eingecheckt
kind-no-show = Nicht erschienen
kind-wait-joined = Auf Warteliste gesetzt
kind-wait-left = Warteliste verlassen
kind-wait-ended = Wartelisteneintrag beendet
kind-promoted = Über die Warteliste gebucht
kind-held = Platz vorgemerkt
kind-hold-confirmed = Vormerkung bestätigt
kind-hold-expired = Vormerkung abgelaufen
kind-guest-email-due = E-Mail an Gast
kind-title-changed = Titel geändert
kind-reminder-due = Erinnerung
kind-webhook-made = Webhook erstellt
kind-webhook-changed = Webhook geändert
kind-webhook-removed = Webhook gelöscht
kind-webhook-secret-rotated = Webhook-Secret erneuert
kind-ping = Webhook-Test gesendet
kind-webhook-replayed = Webhook-Ereignisse erneut zugestellt
kind-webhook-disabled = Webhook-Zustellung fehlgeschlagen
kind-registered = Registriert
kind-renamed = Umbenannt
kind-privacy-changed = Privatsphäre geändert
kind-role-set = Rolle geändert
kind-barred = Gesperrt
kind-admitted = Zugang wiederhergestellt
kind-password-changed = Passwort geändert
kind-password-reset = Passwort zurückgesetzt
kind-session-opened = Angemeldet
kind-session-closed = Sitzung beendet
kind-api-token-made = API-Token erstellt
kind-api-token-revoked = API-Token widerrufen
kind-second-factor-on = Zweiter Faktor aktiviert
kind-second-factor-off = Zweiter Faktor deaktiviert
kind-email-verified = E-Mail bestätigt
kind-erased = Konto gelöscht
kind-settings-changed = Einstellungen geändert
kind-invite-made = Einladung erstellt
kind-invite-removed = Einladung entfernt
kind-signing-key-installed = Signaturschlüssel installiert
kind-access-tokens-revoked = Zugriffstokens widerrufen
kind-desk-codes-rotated = Platzcodes erneuert
kind-webhook-key-rotated = Webhook-Schlüssel erneuert
kind-config-changed = Einstellungen für E-Mail, Backup oder Webhooks geändert
kind-data-key-installed = Datenschlüssel installiert
with-features = Ausstattung

## Settings, invitations
admin-settings = Einstellungen
admin-done-retried = Wird jetzt erneut versucht.
admin-done-dropped = E-Mail verworfen. Sie wird nicht gesendet.
registration = Wer sich registrieren darf
registration-open = Alle
registration-invitation = Nur Eingeladene
registration-domains = Nur erlaubte E-Mail-Domains
registration-which = Erlaubte Domains
registration-which-hint = Eine pro Zeile, z. B. example.com. Bis zu 20. Gilt nur bei „Nur erlaubte E-Mail-Domains“.
registration-invited = Eingeladene können sich immer registrieren.
settings-verify = Bestätigte E-Mail-Adresse verlangen, um zu buchen und Standorte für Mitglieder sowie Kollegen zu sehen
settings-common-passwords = Verbreitete Passwörter wie 12345678 ablehnen
settings-guest-days = Gästedaten löschen nach (Tage)
settings-guest-days-hint = Ab Ende oder Stornierung der Buchung. Ohne Angabe 30.
settings-anonymize = Vergangene Buchungen anonymisieren nach (Tage)
settings-anonymize-hint = Leer lassen, um sie zu behalten. Das lässt sich nicht rückgängig machen. Die Statistik bleibt, und das Audit-Log zeigt weiterhin, wer was geändert hat.
settings-language = Standardsprache für E-Mails
admin-plans = Tarife
membership-plans = Tarife
membership-plan = Tarif
membership-set = Tarif zuweisen
membership-new = Neuer Tarif
membership-create = Tarif anlegen
membership-delete = Tarif löschen
membership-members = Mitglieder: { $count }
membership-lists-hint = Ein Platz muss zu jeder Liste passen, in der etwas ausgewählt ist. Ohne Auswahl ist alles erlaubt.
membership-removed = (entfernt)
assignments = Feste Plätze
assignment-new = Platz zuweisen
assignment-end = Zuweisung aufheben
assignment-hint = Andere können den Platz nur an Tagen buchen, an denen er freigegeben wurde. Bestehende Buchungen bleiben erhalten.
field-assigned-to-unknown-value = Zu dieser E-Mail-Adresse gibt es kein Konto.
field-zones-unknown-value = Wählen Sie nur Zonen der ausgewählten Standorte.
usage = Nutzung nach Mitglied
usage-month = Monat
usage-guests = Gäste
usage-upcoming = Anstehend
usage-none = Keine Buchungen in diesem Monat.
usage-hint = Bisher genutzte Zeit. Stornierte und nicht angetretene Buchungen zählen nicht.

invites = Einladungen
invites-none = Keine Einladungen.
invite-make-title = Jemanden einladen
invite-make = Einladung erstellen
invite-days = Gültig für (Tage)
invite-days-hint = 1 bis 90.
invite-new = Einladungscode
invite-link = Link zum Beitreten
invite-max-uses = Personen, die den Link nutzen können
invite-max-uses-hint = Nur für Mitglieder, und nur wenn keine Adresse angegeben ist.
invite-uses = Beigetreten: { $uses } von { $max }
invite-once = Den Link jetzt kopieren; er wird nicht noch einmal angezeigt. Er lässt sich in der Liste unten zurückziehen.
invite-anyone = Alle mit dem Link
invite-until = Gültig bis
invite-open = Offen
invite-used = Verwendet
invite-expired = Abgelaufen

## Emails
outbox-why = Mitglieder erhalten E-Mails zu ihren Buchungen. Lehnt der Mailserver eine E-Mail ab, wird sie erneut versucht, dann als fehlgeschlagen markiert und hier aufbewahrt.
outbox-waiting = Wird wiederholt
outbox-dead = Fehlgeschlagen
outbox-none = Keine unzugestellten E-Mails.
outbox-about = Thema
outbox-trouble = Fehler
outbox-tried = Versuche
outbox-again = Nächster Versuch
outbox-times = { $count ->
    [one] { $count } Versuch
   *[other] { $count } Versuche
}
outbox-given-up = Fehlgeschlagen
outbox-retry = Jetzt wiederholen
outbox-drop = Verwerfen
outbox-pushed-out = Ältere fehlgeschlagene E-Mails, nicht mehr aufgeführt
outbox-tokens-waiting = Wartende Passwort- und Bestätigungs-E-Mails
outbox-tokens-failed = Fehlgeschlagene Passwort- und Bestätigungs-E-Mails
outbox-outage = E-Mail-Störung seit
outbox-outage-hint = Die E-Mails warten und werden automatisch gesendet.
outbox-cause-connection = Die Verbindung zum Mailserver schlägt fehl
outbox-cause-timeout = Der Mailserver antwortet nicht
outbox-cause-tls = Zum Mailserver lässt sich keine verschlüsselte Verbindung aufbauen
outbox-cause-greeting = Der Mailserver verweigert die Verbindung
outbox-cause-login = Der Mailserver lehnt die Anmeldung ab
outbox-password-retired = Microsoft 365 akzeptiert kein Passwort mehr (5.7.30 oder 5.7.139). Verbinden Sie es stattdessen über OAuth (XOAUTH2).
outbox-cause-sender = Der Mailserver lehnt den Absender ab
outbox-cause-messages = Der Mailserver lehnt jede E-Mail ab
outbox-cause-folder = Der E-Mail-Ordner ist nicht beschreibbar
trouble-unsent = Wartet auf Versand
trouble-rate-limit = Zu viele E-Mails an eine Adresse
trouble-postponed = Vom Mailserver zurückgestellt ({ $code })
trouble-refused = Vom Mailserver abgelehnt ({ $code })
trouble-malformed = Ungültige E-Mail-Adresse

## Webhooks
webhooks = Webhooks
webhooks-why = Ereignisse sofort an andere Apps senden.
webhook-url = Endpunkt-URL
webhook-url-hint = Muss mit https:// beginnen. Anfragen werden nach der Spezifikation Standard Webhooks signiert.
webhook-of = Ereignisse
webhook-last = Letzte Zustellung
webhook-never = Noch keine
webhook-everywhere = Alle Standorte
webhook-everything = Alle Ereignisse, auch künftige Arten
webhook-some = Nur ausgewählte Ereignisse
webhook-which = Ausgewählte Ereignisse
webhook-kinds = { $count ->
    [one] { $count } Ereignisart
   *[other] { $count } Ereignisarten
}
webhook-new = Neuer Webhook
webhook-make = Webhook erstellen
webhook-secret = Signatur-Secret
webhook-secret-once = Kopieren Sie dieses Secret jetzt in die empfangende App; es wird nicht noch einmal angezeigt.
webhook-change = Endpunkt und Ereignisse
webhook-untried = Nicht getestet
webhook-untried-title = Noch keine Zustellungen
webhook-untried-why = Senden Sie ein Testereignis, um zu prüfen, ob der Endpunkt antwortet.
webhook-well = Aktiv
webhook-well-title = Aktiv. Letzte Zustellung: { $since } UTC
webhook-well-why = Ereignisse werden der Reihe nach zugestellt, kurz nachdem sie eintreten.
webhook-failing = Gestört
webhook-failing-title = Zustellungen schlagen seit { $since } UTC fehl
webhook-failing-why = Ausstehende Ereignisse bleiben erhalten und werden der Reihe nach zugestellt, sobald der Endpunkt wieder antwortet. Nach 36 Stunden erfolgloser Versuche wird der Webhook automatisch deaktiviert.
webhook-paused = Deaktiviert
webhook-paused-title = Von einem Administrator deaktiviert
webhook-paused-why = Neue Ereignisse bleiben erhalten und werden zugestellt, sobald Sie ihn wieder aktivieren.
webhook-gave-up = Zustellung fehlgeschlagen
webhook-gave-up-title = Automatisch deaktiviert: Zustellungen schlagen seit { $since } UTC fehl
webhook-gave-up-why = Reparieren Sie den Endpunkt und aktivieren Sie dann den Webhook. Die Zustellung geht dort weiter, wo sie aufgehört hat; kein Ereignis geht verloren.
webhook-tries = { $count ->
    [one] { $count } Fehlversuch, am { $at } UTC
   *[other] { $count } Fehlversuche, zuletzt am { $at } UTC
}
webhook-next = nächster Versuch am { $at } UTC
webhook-answered = Der Endpunkt antwortete mit { $status }
webhook-unresolved = Der Hostname ließ sich nicht auflösen
webhook-forbidden = Diese Adresse ist nicht erlaubt
webhook-unreachable = Keine Verbindung zum Endpunkt
webhook-tls = Das Zertifikat ist nicht vertrauenswürdig oder der Endpunkt unterstützt kein TLS
webhook-timed-out = Der Endpunkt hat nicht rechtzeitig geantwortet
webhook-delivered = Zugestellt
webhook-worked-off = Position im Ereignisprotokoll
webhook-old-secret = Altes Secret gültig bis (UTC)
webhook-ping = Testereignis senden
webhook-off = Deaktivieren
webhook-on = Aktivieren
webhook-remove = Löschen…
webhook-remove-why = Der Endpunkt erhält dann keine Ereignisse mehr. Das lässt sich nicht rückgängig machen.
webhook-remove-sure = Webhook löschen
webhook-rotate = Secret erneuern
webhook-overlap = Altes Secret bleibt gültig für (Stunden)
webhook-overlap-hint = Gibt der empfangenden App Zeit zum Wechseln. 0 bis 168.
webhook-rotate-do = Neues Secret erstellen
webhook-replay = Ereignisse erneut zustellen oder überspringen
webhook-from = Log-Index
webhook-from-hint = Wie im Audit-Log angezeigt. Ein früherer Index stellt die Ereignisse ab dort erneut zu, mit denselben IDs. Ein späterer überspringt die Ereignisse dazwischen.
webhook-replay-do = Ab diesem Index zustellen
admin-done-on = Webhook aktiviert. Die Zustellung geht dort weiter, wo sie aufgehört hat.
admin-done-off = Webhook deaktiviert. Neue Ereignisse bleiben erhalten, bis Sie ihn wieder aktivieren.
admin-done-pinged = Testereignis eingereiht. Laden Sie die Seite gleich neu, um das Ergebnis zu sehen.
admin-done-replayed = Die Zustellung geht ab diesem Index weiter.

## Edit conflicts
clash-kept = Ihre Eingaben sind noch da. Hat jemand ein Feld geändert, steht der aktuelle Wert darunter. Speichern Sie erneut, um ihn mit Ihrem zu überschreiben.
clash-now = Aktueller Wert: { $value }
clash-nothing = Derzeit leer
field-url-malformed = Geben Sie eine gültige URL ein, die mit https:// beginnt und kein Passwort enthält. Schreiben Sie internationale Hostnamen in der Form mit xn--.
field-events-unknown-value = Wählen Sie mindestens ein Ereignis oder alle Ereignisse.

## The bookings that an edit affects

affected-title = Diese Änderung betrifft Buchungen
affected-why = Noch ist nichts gespeichert. Wenn Sie speichern, bleiben diese Buchungen bestehen, und die Betroffenen erhalten eine E-Mail. Wer seine Buchung nicht nutzen kann, darf sie auch nach der Frist verschieben oder stornieren.
affected-why-no-mail = Noch ist nichts gespeichert. Wenn Sie speichern, bleiben diese Buchungen bestehen, bis sie storniert werden. E-Mail ist nicht eingerichtet, informieren Sie die Betroffenen also selbst. Wer seine Buchung nicht nutzen kann, darf sie auch nach der Frist verschieben oder stornieren.
affected-save = Speichern und benachrichtigen
affected-save-no-mail = Speichern
affected-renamed = Erhält einen anderen Namen oder Typ
affected-limits = Diese Änderung betrifft Buchungsgrenzen
affected-limits-why = Noch ist nichts gespeichert. Wenn Sie speichern, ändern die neuen Zeitfenster diese Grenzen.
affected-length = { $new } statt { $old }
affected-more = … und möglicherweise weitere
clear-block = Diese Zeit gesperrt lassen, damit sie niemand neu bucht, auch nicht über die Warteliste
clear-blocked = Die Zeit bleibt gesperrt. Entfernen Sie die Sperren, um sie wieder zu öffnen.
clear-preview = Betroffene Buchungen anzeigen
clear-nobody = Es würde keine Buchung storniert.
kind-place-changed = Gebuchter Platz geändert
kind-time-zone-rules-changed = Regeln der Zeitzone geändert
kind-organiser-email-due = E-Mail an die buchende Person einer Gruppe
remove-assigned = Der Platz ist { $name } zugewiesen. Dazu wird keine E-Mail gesendet.
clear-started = hat begonnen und bleibt; bitte selbst Bescheid geben

# How a typed 03/04/2027 is read: "day-first", or "either" to refuse it as ambiguous.
typed-date-order = day-first
field-closures-ambiguous = Tag und Monat sind nicht eindeutig. Schreiben Sie z. B. 3. April 2027 oder 2027-04-03.
field-accent-color-malformed = Geben Sie eine Farbe als # mit sechs Hexadezimalziffern ein, z. B. #0d6854.
field-url-address-forbidden = Webhooks können nur öffentliche https-Adressen aufrufen und Netze, die der Betreiber freigegeben hat.
field-space-not-found = Diesen Standort gibt es nicht mehr. Wählen Sie einen anderen.
field-spaces-unknown-value = Einen dieser Standorte gibt es nicht mehr. Entfernen Sie sein Häkchen.
field-zones-out-of-range = Ein Bereich kann höchstens 20 Zonen haben, jede mit eigenem Namen.
limit-block-desks = Wählen Sie 1 bis 64 Plätze aus.
limit-block-length = Die Zahl der Plätze mal die Zahl der Tage darf höchstens 2048 sein. Wählen Sie ein früheres Ende oder weniger Plätze.
limit-cancel-length = Wählen Sie einen Zeitraum von höchstens 400 Tagen.
limit-texts-together = Die Fragen und die Gründe der Schließtage sind zusammen zu lang. Kürzen Sie einige davon.
limit-desk-capacity = Die Kapazität muss 1 bis 1000 Personen betragen.
limit-desk-position = Jeder Platz muss auf dem Grundriss liegen. Verschieben Sie ihn oder vergrößern Sie den Grundriss.
limit-desk-size = Breite und Höhe müssen zwischen 10 und 10 000 liegen.
limit-hall-desks = Ein Bereich kann höchstens 500 Plätze haben.
limit-hall-text = Name, Texte und Zonennamen dürfen zusammen 3960 lateinische Buchstaben haben, in anderen Schriften weniger. Kürzen Sie einige davon.
limit-plan-labels = Ein Grundriss kann höchstens 30 Texte haben, alle innerhalb seiner Ränder.
limit-plan-size = Breite und Höhe eines Grundrisses müssen zwischen 1 und 10 000 liegen.
limit-walls = Ein Grundriss kann höchstens 160 Wände haben, alle innerhalb seiner Ränder.
limit-shortest = Die kürzeste Buchung darf nicht länger sein als die längste, weder im Standort noch in einer seiner Zonen.
kind-wait-email-due = E-Mail an eine Person auf der Warteliste
clear-running = hat begonnen und bleibt; das Mitglied wird benachrichtigt
clear-ended = ist beendet und zählt noch für diese Zeit
kind-user-email-due = E-Mail zu neuem Titel oder neuer Beschreibung
