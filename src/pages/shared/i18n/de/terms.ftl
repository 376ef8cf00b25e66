## The review of a change of terms

review-nothing-saved = Prüfung · noch ist nichts gespeichert
review-save = { $count ->
        [0] Änderung speichern
        [one] Speichern und { $count } Buchung stornieren
       *[other] Speichern und { $count } Buchungen stornieren
    }
review-stale = Seit Sie diese Prüfung gesehen haben, hat sich etwas geändert. Es wurde nichts gespeichert. Prüfen Sie sie erneut.
review-again = Erneut prüfen
review-before = Vorher
review-after = Nachher
review-dates = Zeiträume
review-months = { $first } bis { $last }, jeden Monat
review-months-from = { $first } und jeder spätere Monat
review-month-count = { $count ->
        [one] { $count } Monat
       *[other] { $count } Monate
    }
review-no-line = entfällt
review-correction = { $line }, Korrektur für { $month }
review-no-other-month = Kein anderer Monat ändert sich.
review-no-month = Keine Abrechnung ändert sich.
review-new = Neu
review-all-names = Alle Namen
review-and-more = und { $count } weitere
review-more-payers = Weitere Zahler, deren Posten sich ändern: { $count }. Um alle zu sehen, teilen Sie die Änderung auf.
review-unlimited = Kann kostenlos und unbegrenzt buchen: { $dates }.
review-unlimited-why = Ohne Tarif sind die Buchungen eines Mitglieds unbegrenzt. Ein Standardtarif gilt für alle ohne eigenen Tarif, auch für das Personal.
review-over-limit = Die Buchungen im { $month } überschreiten ein Kontingent, das keinen Mehrverbrauch erlaubt. Sie bleiben und zählen als Mehrverbrauch.
review-desk-without-plan = Ab { $date } besteht kein Tarif mehr, aber { $desk } bleibt zugewiesen und wird abgerechnet.
review-cancelled = { $count ->
        [one] { $count } Buchung wird
       *[other] { $count } Buchungen werden
    } storniert
review-uncovered = { $count ->
        [one] { $count } Buchung bleibt
       *[other] { $count } Buchungen bleiben
    } ohne Deckung
review-uncovered-why = Die neuen Bedingungen erlauben sie nicht, sie werden aber nicht storniert. Sie sind kostenlos, sofern kein Posten oben sie berechnet.
review-restored = { $count ->
        [one] { $count } Buchung wird
       *[other] { $count } Buchungen werden
    } wiederhergestellt
review-booked = { $count ->
        [one] { $count } Buchung geht
       *[other] { $count } Buchungen gehen
    } an die Warteliste
review-series-end = { $count ->
        [one] { $count } Serie endet
       *[other] { $count } Serien enden
    } früher
review-date-count = { $count ->
        [one] { $count } Termin
       *[other] { $count } Termine
    }
review-it-ends = Die Serie endet.
review-it-goes-on = Die Serie läuft weiter.
review-no-bookings = Keine Buchung wird storniert oder bleibt ohne Deckung.
review-undone = Die Änderung wurde rückgängig gemacht.
review-undo-refused = Das lässt sich nicht mehr rückgängig machen: Die Bedingungen wurden erneut geändert, oder es ist zu viel Zeit vergangen.
review-change-of = { $name } ändern
review-default-plan = Standardtarif ändern
terms-ended = Mitgliedschaft beendet
