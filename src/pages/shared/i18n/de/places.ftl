# Rooms and desks: the lists, the page of one place, and taking places out of service.

places-add = { $kind ->
    [room] Raum hinzufügen
    [parking] Parkplatz hinzufügen
   *[desk] Platz hinzufügen
}
places-none = { $kind ->
    [room] Es gibt noch keine Räume.
    [parking] Es gibt noch keine Parkplätze.
   *[desk] Es gibt noch keine Plätze.
}
places-no-floors = Es gibt noch keine Grundrisse. Zeichnen Sie einen Bereich, oder geben Sie an, wie viele Plätze und Räume er hat.
places-not-found = Nichts gefunden.
places-select-all = Alle auf dieser Seite auswählen
places-selected = Ausgewählt
places-print = Check-in-Codes drucken
places-standard = Standard
places-standard-rules = Standardregeln
places-zone-rules = Regeln der Zone „{ $zone }“
places-hours-count = Stunden zählen
places-count-once = Einfach
places-count-double = Doppelt
places-count-free = Kostenlos
places-count-percent = { $percent } %
places-out = Außer Betrieb
places-out-until = Gesperrt bis { $date }
places-out-from = Gesperrt ab { $date }
places-later = { $count } weitere

place-move = Auf dem Grundriss verschieben
place-about = Angaben
place-details = Eckdaten
place-no-amenities = Keine Ausstattung
place-no-description = Keine
place-charging = Abrechnung
place-door = An der Tür
place-display = Display
place-no-display = Keines
place-print = Code drucken
place-assigned = Vergeben an
place-unassigned = Niemanden
place-standard-unless = Standard, wenn nicht markiert
place-change-rules = Diese Regeln ändern
place-approval = Das Team genehmigt die Buchungen der Mitglieder.
place-public = Externe können diesen Raum anfragen.
place-not-public = Externe können diesen Raum nicht anfragen.
place-out-why = Für Reparaturen oder eine Veranstaltung
place-all-out = In der Liste zeigen

block-floors = Ein ganzer Bereich:
block-whole-floor = Alles in „{ $hall }“
block-review-hint = Gibt es zu dieser Zeit Buchungen, sehen Sie sie, bevor sich etwas ändert.
block-cancel-bookings = Buchungen stornieren und außer Betrieb nehmen
block-lifted = Wieder in Betrieb.
block-restored = Wiederhergestellte Buchungen: { $count }.
block-not-restored = Buchungen, die sich nicht wiederherstellen ließen und storniert bleiben: { $count }.
assignments-none = Es sind keine Plätze fest vergeben.
codes-only-in-service = Plätze, die im Grundriss abgeschaltet sind, haben keinen Code.
block-check-again = Erneut prüfen
block-keep-bookings = Um diese Buchungen zu behalten, verschieben Sie sie zuerst oder wählen Sie andere Zeiten, und prüfen Sie erneut.
