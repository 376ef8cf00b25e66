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
review-more-payers = Weitere Zahler: { $count }. Die Summen enthalten sie.
review-totals = Alle Rechnungen zusammen, netto
review-unlimited = Kann kostenlos und unbegrenzt buchen: { $dates }.
review-unlimited-why = Ohne Tarif sind die Buchungen eines Mitglieds unbegrenzt. Ein Standardtarif gilt für alle ohne eigenen Tarif, auch für das Personal.
review-over-limit = Die Buchungen im { $month } überschreiten ein Kontingent, das nicht mehr erlaubt. Sie bleiben und werden als zusätzliche Zeit berechnet.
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
default-plan-saved = Gespeichert. Rückgängig stellt nur den früheren Standardtarif wieder her.

## The pages of a member and of a team

person-tab-membership = Mitgliedschaft
person-tab-statements = Abrechnungen
person-tab-details = Angaben und Zugang
terms-team-details = Angaben und Kontingente
terms-with-desks = { $plan }, mit { $desks }
terms-no-end = Unbefristet
terms-all-dates = Alle Zeiträume
terms-planned = Geplant
terms-pause = Pause
terms-change-plan = Tarif ändern
terms-change-team = Team ändern
terms-change-desk = Platz ändern
terms-change-allowances = Kontingente ändern
terms-pause-button = Pausieren
terms-resume = Fortsetzen
terms-end = Beenden
terms-add-member = Mitglied hinzufügen
terms-plan-of = Tarif von { $name } ändern
terms-team-of = Team von { $name } ändern
terms-desk-of = Platz von { $name } ändern
terms-pause-of = Mitgliedschaft von { $name } pausieren
terms-resume-of = Mitgliedschaft von { $name } fortsetzen
terms-withdraw-of = Änderung für { $name } zurückziehen
terms-end-team = Team { $name } beenden
terms-create-team = Team { $name } anlegen
terms-delete-team = Team { $name } löschen
terms-no-undo = Das lässt sich nicht rückgängig machen.
terms-assignment-of = Zuweisung von { $desk } ändern
terms-assignment-saved = Die Zuweisung von { $desk } ist gespeichert.
terms-review = Änderung prüfen
terms-saved = Die Mitgliedschaft von { $name } ist gespeichert.
terms-no-end-hint = Leer lassen für unbefristet.
terms-new-desk = Neuer Platz
terms-no-desk = Kein neuer Platz
terms-desk-assigned = zugewiesen
terms-give-up = { $desk } ab dem ersten Tag abgeben
terms-pause-why = Für einen ganz pausierten Monat wird kein Tarif abgerechnet. Team, Plätze und alles nach der Pause bleiben.
terms-pause-cancel = Buchungen während der Pause stornieren
terms-resume-from = Erster Tag nach der Pause
terms-end-why = Tarif, Team und Plätze enden nach dem letzten Tag. Das Konto bleibt.
terms-end-cancel = Spätere Buchungen stornieren und Serien beenden
terms-end-members = Auch die Mitgliedschaften seiner Mitglieder beenden
terms-end-members-hint = Sonst behalten sie ihre eigenen Tarife und Plätze, die weiter abgerechnet werden.
person-suspend-and-end = { $name } sperren und die Mitgliedschaft heute beenden
person-suspended-and-ended = { $name } ist gesperrt, und die Mitgliedschaft endet heute.
person-manager = { $name } verwaltet jetzt das Team.
person-not-manager = { $name } verwaltet das Team nicht mehr.
people-set-plan = Tarif „{ $plan }“ für { $count ->
        [one] { $count } Person
       *[other] { $count } Personen
    } festlegen
limit-not-paused = An diesem Tag ist die Mitgliedschaft nicht pausiert.
membership-paused = Ihre Mitgliedschaft pausiert von { $from } bis { $until }. Die Tage danach können Sie buchen.
people-leaves-before = Der letzte Tag der Mitgliedschaft ist { $date }. Für eine Rückkehr ändern Sie den Tarif auf der Seite des Mitglieds.
review-end-removed = Die Mitgliedschaft läuft weiter, obwohl als letzter Tag { $date } eingetragen war.
