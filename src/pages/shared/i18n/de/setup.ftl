# The first page of a cluster without an administrator
first-run = Willkommen bei Mesto
first-run-why = Mesto läuft und braucht den ersten Administrator.
first-run-link = Öffnen Sie Ihren Einladungslink
first-run-link-why = Der erste Server hat ihn beim ersten Start im Terminal oder Journal ausgegeben. Er gilt einmal und einen Tag lang. Nach der Registrierung führt Sie ein Assistent durch die Einrichtung.
first-run-lost = Kein Link?
first-run-lost-why = Für einen neuen führen Sie dies mit Ihrer E-Mail-Adresse auf dem Server aus:
first-run-member = Sie möchten einen Arbeitsplatz buchen? Diese Seite wird noch eingerichtet. Bitte kommen Sie später wieder.

# The setup guide
setup-guide = Einrichtungsassistent
setup-welcome = Richten wir Ihren Standort ein
setup-welcome-why = Ihr Administratorkonto ist bereit. Sie können jeden Schritt überspringen und später unter „Verwalten“ nachholen.
setup-ready = Ihr Standort ist bereit für Buchungen
setup-ready-why = Sie können zu jedem Schritt zurückkehren, um etwas zu ergänzen oder zu ändern.
setup-start = Loslegen
setup-continue = Weiter
setup-save = Speichern und weiter
setup-skip = Diesen Schritt überspringen
setup-leave = Assistent verlassen
setup-step-done = Erledigt:
setup-see-plan = Grundriss ansehen
setup-further = Nächste Schritte
setup-settings = Registrierung
setup-settings-why = Legen Sie fest, wer ein Konto anlegen darf. Standardmäßig dürfen das alle.
setup-sso-why = Mitglieder melden sich mit Google, Microsoft oder einem anderen Anbieter an.
setup-brand = Name und Logo
setup-brand-summary = Auf jeder Seite und in E-Mails zu sehen
setup-brand-why = Mitglieder sehen Ihren Namen und Ihr Logo auf jeder Seite und in E-Mails.
setup-brand-name = Name Ihres Coworking-Space oder Unternehmens
setup-brand-logo = Logo (optional)
setup-brand-colour = Akzentfarbe wählen
setup-image-hint = PNG, JPEG oder WebP.
setup-space = Standort
setup-space-summary = Zeitzone und Öffnungszeiten
setup-space-why = Ein Standort hat eigene Öffnungszeiten und Regeln.
setup-halls = Bereiche und Arbeitsplätze
setup-halls-summary = Nach Anzahl oder aus einer Datei, auf einem Bild Ihrer Etage
setup-halls-why = Ein Bereich ist eine Etage oder Fläche mit eigenem Grundriss. Die Arbeitsplätze werden in Reihen angeordnet und lassen sich später verschieben.
setup-halls-file = Arbeitsplätze stattdessen aus einer Datei importieren
setup-hall-first = Ihr erster Bereich
setup-hall-another = Weiterer Bereich
setup-hall-desks = Arbeitsplätze
setup-hall-rooms = Besprechungsräume
setup-hall-prefix = Bezeichnungen beginnen mit
setup-hall-prefix-hint = A- ergibt A-1, A-2 und so weiter. Verwenden Sie für den Import von Buchungen die Bezeichnungen aus Ihrer Datei.
setup-hall-image = Bild der Etage (optional)
setup-hall-upload = Bild hochladen
setup-hall-add = Bereich hinzufügen
setup-hall-counts = Arbeitsplätze: { $desks } · Besprechungsräume: { $rooms }
setup-prices-summary = Ihre Währung und was Mitglieder zahlen
setup-prices-why = Ein Tarif legt fest, was ein Mitglied monatlich zahlt und wie viel es buchen kann. Wenn niemand zahlt, überspringen Sie diesen Schritt.
setup-room-label = Raum { $number }
setup-members-summary = Aus einer Tabelle, mit Einladungen per E-Mail
setup-bookings-summary = Vergangene und künftige Buchungen aus Ihrem bisherigen System
setup-invite = Eine Person einladen
hall-from-count = Viele Arbeitsplätze hinzufügen

# The form of a new space
space-slug-suggested = Wird in Links verwendet. Leer lassen, um ihn aus dem Namen zu bilden.
space-slot-shortest = Kürzeste Buchung
space-slot-day = Ein ganzer Tag
space-always-open = Täglich rund um die Uhr geöffnet
space-opens = Öffnet um
space-closes = Schließt um
space-new-private = Nur Angemeldete sehen einen neuen Standort. Sie können das später ändern und für jeden Tag eigene Zeiten festlegen.
field-opening-hours-no-days = Wählen Sie mindestens einen Tag.
field-name-full = Dieser Bereich oder sein Standort ist voll, daher wurden nicht alle Arbeitsplätze hinzugefügt.
field-name-archived = Dieser Bereich oder einer seiner Arbeitsplätze ist archiviert. Stellen Sie ihn wieder her oder wählen Sie einen anderen Namen.

# Empty pages
empty-spaces = Es gibt noch keinen Standort. Legen Sie einen an, um Arbeitsplätze hinzuzufügen und Buchungen anzunehmen.
empty-desks = Hier gibt es noch keine Arbeitsplätze. Fügen Sie sie nach Anzahl oder aus einer Datei hinzu.
empty-desks-member = Hier gibt es noch keine Arbeitsplätze. Schauen Sie später wieder vorbei oder wenden Sie sich an einen Administrator.
empty-add-desks = Arbeitsplätze hinzufügen
empty-members = Bisher haben nur Sie ein Konto. Importieren Sie Ihre Mitglieder oder laden Sie sie einzeln ein.
empty-bookings = Keine passenden Buchungen. Ändern Sie die Filter oder buchen Sie für ein Mitglied.
empty-history = Hier gibt es noch keine Buchungen.
empty-filtered = Keine Treffer. Versuchen Sie andere Filter.
empty-clear-filters = Filter zurücksetzen
empty-usage = Wählen Sie einen anderen Monat oder Standort.
empty-invites = Erstellen Sie oben eine, oder laden Sie viele Personen aus einer Tabelle ein.
setup-access = Wer beitreten darf
setup-access-summary = Bis Sie wählen, kann sich jeder registrieren und buchen.
setup-access-hint = Importierte und eingeladene Mitglieder können sich immer anmelden. Ohne Tarif gibt es kein Monatslimit.
setup-domains-hint = Zum Beispiel example.com. Mitglieder müssen ihre Adresse dann vor dem Buchen bestätigen.

# The last step of the guide
setup-first = Erste Buchung
setup-first-summary = Für einen Kunden buchen und den Preis sehen
setup-first-why = Prüfen Sie Ihre Preise und buchen Sie für einen Kunden. Das Formular zeigt den Preis, bevor Sie bestätigen. Sie können einen erfundenen Namen verwenden und danach stornieren.
setup-first-free = Ohne Standardpreis ist die Buchung kostenlos.
setup-first-room = Raum buchen
setup-first-desk = Platz buchen
setup-first-parking = Parkplatz buchen
setup-first-done = Ihre erste Buchung steht. „Heute“ zeigt, wer kommt, und „Monatsabschluss“, was abzurechnen ist.
setup-first-trial = War sie nur ein Test, stornieren Sie sie, sonst wird sie abgerechnet.
