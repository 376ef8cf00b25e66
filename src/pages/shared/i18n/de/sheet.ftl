# The booking sheet and the waitlist. Model-translated: no native speaker has reviewed it.

instead-of = Ersetzt
guest-book = Für einen Gast buchen
guest-ends-first = Das Ende muss nach dem Beginn liegen.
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
series-free-then = stattdessen frei: { $desks }
hold-over = Dieses Angebot ist abgelaufen. Suchen Sie einen freien Platz oder setzen Sie sich erneut auf die Warteliste.
series-every-month = Jeden Monat an diesem Datum
series-every-month-weekday = Jeden Monat an diesem Wochentag
series-change-confirm = Diese Termine ändern
done-series-changed = Buchungen geändert
approval-again = Mehr Zeit oder ein anderer Raum muss bestätigt werden. Bis zur Entscheidung und bei einer Ablehnung bleibt Ihre Buchung, wie sie ist.
day-nothing-free = An diesem Tag ist nichts frei. Wählen Sie einen anderen.
sheet-for = Für
sheet-for-me = Für mich
sheet-for-member = Für ein Mitglied
sheet-for-guest = Für einen Gast
sheet-for-customer = Für einen externen Kunden
override-book = Trotzdem buchen, außerhalb der Zeiten oder Grenzen
override-record = Auch erfassen, wenn geschlossen war
override-ahead = Diese Regeln werden übergangen: { $rules }
override-done = Das Personal hat eine Ausnahme gemacht: { $rules }
series-every-once = Keine Wiederholung
notice-made = Gebucht: { $desk }, { $when }
notice-requested = Angefragt: { $desk }, { $when }
notice-moved = Geändert: { $desk }, { $when }
series-scope = Gilt für
series-scope-one = Diesen Termin
series-scope-later = Diesen und spätere Termine
sheet-title = { $kind ->
    [room] Raum buchen
    [parking] Parkplatz buchen
   *[desk] Arbeitsplatz buchen
}
sheet-title-change = Buchung ändern
sheet-add-title = Titel hinzufügen
sheet-add-agenda = Agenda oder Videolink hinzufügen
sheet-agenda = Agenda oder Videolink
sheet-silent-agenda = Neue Agenda nicht per E-Mail senden
sheet-second-time = { $time } (zum zweiten Mal)
sheet-date-range = Wählen Sie ein Datum von { $first } bis { $last }.
sheet-local-time = Ortszeit { $city }
sheet-about-room = Über diesen Raum
sheet-not-free = Zu dieser Zeit nicht frei
sheet-free-at = frei { $times }
sheet-at-least = Buchungen dauern hier mindestens { $time }.
sheet-at-most = Buchungen dauern hier höchstens { $time }.
sheet-open-until = Der letzte jetzt buchbare Tag ist { $date }.
sheet-seats = { $count ->
    [one] { $desk } hat { $count } Platz, die einladende Person mitgezählt.
   *[other] { $desk } hat { $count } Plätze, die einladende Person mitgezählt.
}
sheet-shorten = Auf { $when } kürzen
sheet-every-weekday = { $weekday ->
    [mon] Jeden Montag
    [tue] Jeden Dienstag
    [wed] Jeden Mittwoch
    [thu] Jeden Donnerstag
    [fri] Jeden Freitag
    [sat] Jeden Samstag
   *[sun] Jeden Sonntag
}
sheet-more-weekdays = Weitere Wochentage
sheet-until = Bis
sheet-until-too-many = Eine Serie hat höchstens { $max } Termine. Diese kann also bis { $date } dauern.
sheet-until-too-far = Wählen Sie ein Ende bis spätestens { $date }.
sheet-until-no-date = Zwischen { $date } und diesem Ende liegt kein Termin. Wählen Sie ein späteres.
sheet-skipped-date = { $date } entfällt:
sheet-skipped-dates = { $dates } entfallen:
sheet-skipped-range = { $count } Termine von { $first } bis { $last } entfallen:
sheet-skip-taken = { $desk } ist { $time } schon gebucht.
sheet-people = Personen
sheet-people-label = Personen einladen
sheet-people-add = Name oder E-Mail
sheet-people-add-button = Hinzufügen
sheet-people-nobody = Unter denen, die ihren Namen zeigen, niemand gefunden. Mit einer E-Mail-Adresse laden Sie jeden ein.
sheet-invited = Einladungen: { $count } von { $all }
sheet-check-people = Noch ist nichts gespeichert. Nicht alle bekämen eine vollständige Einladung: Prüfen Sie die Personen unten und drücken Sie dann erneut.
sheet-withheld-unverified = Bis die E-Mail-Adresse der einladenden Person bestätigt ist, bekommen nur Mitglieder eine E-Mail, und zwar ohne Text mit Link, Adresse oder Telefonnummer.
sheet-guest-unverified = Ihr Gast erhält erst eine E-Mail, wenn Ihre eigene Adresse bestätigt ist.
sheet-verify-sent = Wir haben einen Link an { $email } gesendet. Öffnen Sie ihn und machen Sie dann hier weiter.
sheet-withheld-no-plan = Ohne Tarif oder Team enthalten Einladungen an Externe weder Titel noch Agenda oder Link. Senden Sie diese selbst.
chip-emailed = bekommt eine Einladung
chip-invited = eingeladen
chip-host = lädt ein
chip-no-address = nicht eingeladen: keine Adresse
chip-mail-off = keine E-Mail: hier nicht eingerichtet
chip-over-limit = evtl. keine E-Mail: Tageslimit
chip-without-title = Einladung ohne Titel
chip-without-agenda = Einladung ohne Agenda und Link
chip-without-both = Einladung ohne Titel, Agenda und Link
chip-remove = { $name } entfernen
sheet-check = Verfügbarkeit prüfen
sheet-book = Buchen
sheet-book-when = { $when } buchen
sheet-book-dates = { $count ->
    [one] { $count } Termin buchen
   *[other] { $count } Termine buchen
}
sheet-request = Anfragen
sheet-request-when = { $when } anfragen
sheet-request-dates = { $count ->
    [one] { $count } Termin anfragen
   *[other] { $count } Termine anfragen
}
sheet-save = Speichern
sheet-move-when = Auf { $when } ändern
notice-made-dates = { $count ->
    [one] { $count } Termin gebucht: { $desk }, { $when }
   *[other] { $count } Termine gebucht: { $desk }, ab { $when }
}
notice-requested-dates = { $count ->
    [one] { $count } Termin angefragt: { $desk }, { $when }
   *[other] { $count } Termine angefragt: { $desk }, ab { $when }
}
field-not-waitable = Warten können Sie nur auf eine einzelne eigene Buchung.
js-not-booked = Ohne Speichern geschlossen.
js-reopen = Wieder öffnen
chip-unverified = evtl. keine E-Mail
sheet-without-details = Bis dahin geht es ohne Titel, Agenda und Personen.
sheet-save-dates = { $count ->
    [one] { $count } Termin speichern
   *[other] { $count } Termine speichern
}
wait-move = Falls ich bis dahin einen anderen Platz gebucht habe, diese Buchung hierher verschieben
wait-will-move = Ihre andere Buchung wird hierher verschoben
wait-will-tell = Sie haben dann eine andere Buchung und bekommen daher nur eine E-Mail
wait-will-tell-no-mail = Sie haben dann eine andere Buchung, daher wird nicht für Sie gebucht
wait-over = Sie stehen nicht mehr auf dieser Warteliste.
wait-closed = Zu dieser Zeit geschlossen. Der Eintrag bleibt auf der Liste, falls wieder geöffnet wird.
sheet-rolls-on = Spätere Termine werden gebucht, sobald sie buchbar sind, ohne Ende.
sheet-rolls-until = Spätere Termine werden gebucht, sobald sie buchbar sind, bis { $date }.
sheet-rolls-overage = Auch sie können über das Kontingent hinausgehen.
sheet-no-end-hint = Für eine Serie ohne Ende leeren Sie den letzten Tag.
field-silent-several-dates = Eine Agenda für mehrere Termine wird immer per E-Mail verschickt. Entfernen Sie das Häkchen oder wählen Sie „Diesen Termin“.
