## Rules that are in each other's way, and the daily limits of rooms

rules-conflict = In „{ $place }“ könnte niemand buchen. Diese Einstellungen schließen jede Buchung aus: { $settings }.
rule-room-hours-per-day = Tagesstunden in allen Räumen zusammen
means-room-hours = Ein Mitglied kann in allen Räumen zusammen { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    } pro Tag buchen.
room-rule-daily = Ein Mitglied kann in diesem Raum { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    } pro Tag buchen.
room-rule-daily-alone = Ein hier gesetztes Limit zählt nur die Stunden in diesem Raum.
room-rule-daily-together = Alle Räume zusammen begrenzen
room-rule-each = Für jeden Raum einzeln übernehmen
room-rule-each-done = Für jeden Raum einzeln gespeichert
