# The booking sheet and the waitlist. Model-translated: no native speaker has reviewed it.

confirm-title = { $kind ->
    [room] Diesen Raum buchen?
    [parking] Diesen Parkplatz buchen?
   *[desk] Diesen Arbeitsplatz buchen?
}
confirm-move-title = Ihre Buchung ändern?
confirm-move-title-of-guest = Diese Buchung ändern?
book-confirm = Buchung bestätigen
move-confirm = Änderung bestätigen
instead-of = Ersetzt
guest-book = Für einen Gast buchen
guest-ends-first = Das Ende muss nach dem Beginn liegen.
book-instead = { $desk } buchen
waitlist = Warteliste
waitlist-empty = Sie stehen auf keiner Warteliste. Ist ein Platz gebucht, können Sie sich auf seine Warteliste setzen.
wait-why = Es geht der Reihe nach: Wird ein Platz frei, erhält ihn die erste Person auf der Warteliste.
wait-which = Wunsch
wait-desk = { $kind ->
    [room] Raum { $desk }
    [parking] Parkplatz { $desk }
   *[desk] Arbeitsplatz { $desk }
}
wait-any = { $kind ->
    [room] Beliebiger Raum in { $place }
    [parking] Beliebiger Parkplatz in { $place }
   *[desk] Beliebiger Arbeitsplatz in { $place }
}
wait-how = Sobald etwas frei wird
wait-book = Automatisch buchen
wait-hold = 15 Minuten freihalten, damit ich bestätigen kann
wait-will-book = wird automatisch gebucht
wait-will-hold = wird 15 Minuten freigehalten
wait-place = { $count ->
    [1] Sie sind als Nächstes dran
   *[other] Nummer { $count } auf der Warteliste
}
wait-held = { $desk } wird bis { $time } für Sie freigehalten
wait-held-of-guest = { $desk } wird bis { $time } freigehalten
wait-confirm = Bestätigen
wait-leave = Warteliste verlassen
series-every = Wiederholung
series-every-week = Jede Woche
series-every-fortnight = Alle 2 Wochen
series-every-day = An jedem Öffnungstag
series-weekdays = Wochentage
series-until = Enddatum
series-until-hint = Bis zu { $max } Termine. Ist ein Termin nicht buchbar, wird keiner gebucht.
series-book = Alle Termine buchen
series-without = Übrige Termine buchen
series-free-then = stattdessen frei: { $desks }
book-what-fits = Stattdessen { $when } buchen
series-total = Bis zu { $count ->
        [one] { $count } Buchung
       *[other] { $count } Buchungen
    } mit { $time } insgesamt.
series-left = In dem Monat sind noch höchstens { $time } buchbar, auch über das Kontingent hinaus.
hold-over = Dieses Angebot ist abgelaufen. Suchen Sie einen freien Platz oder setzen Sie sich erneut auf die Warteliste.
move-instead = Zu { $desk } wechseln
series-every-month = Jeden Monat an diesem Datum
series-every-month-weekday = Jeden Monat an diesem Wochentag
series-change-confirm = Diese Termine ändern
done-series-changed = Buchungen geändert
approval-again = Mehr Zeit oder ein anderer Raum muss bestätigt werden. Bis zur Entscheidung und bei einer Ablehnung bleibt Ihre Buchung, wie sie ist.
request-confirm-booking = Anfragen
day-nothing-free = An diesem Tag ist nichts frei. Wählen Sie einen anderen.
sheet-for = Für
sheet-for-me = Mich
sheet-for-member = Ein Mitglied
sheet-for-guest = Einen Gast
sheet-more = Titel, Wiederholung und mehr
sheet-more-change = Titel und mehr
sheet-change-place = Zeit oder Ort ändern
sheet-except = Nicht am: { $dates }.
series-every-once = Einmal
notice-made = Gebucht: { $desk }, { $when }
notice-requested = Angefragt: { $desk }, { $when }
notice-moved = Geändert: { $desk }, { $when }
series-scope = Gilt für
series-scope-one = Diesen Termin
series-scope-later = Diesen und spätere Termine
