# The home page. Model-translated: no native speaker has reviewed it.

start-title = Startseite
hero = Ein Platz, der auf Sie wartet.
hero-why = Sehen Sie, welche Arbeitsplätze gerade frei sind, und buchen Sie mit zwei Klicks, auch unterwegs. Ohne Doppelbuchungen.
just-look = Arbeitsplätze ansehen
hello = Hallo, { $name }
all-upcoming = Alle { $count } Buchungen ansehen
usual = Ihr Stammplatz
to-plan = Grundriss ansehen
free-count = { $count ->
    [0] keine Plätze frei
    [one] { $count } Platz frei
   *[other] { $count } Plätze frei
}
done-erased = Ihr Konto wurde gelöscht.

## Today

home-book-today = Für heute buchen
home-book-tomorrow = Für morgen buchen
home-nothing-today = Nichts gebucht
home-suggestion = Noch frei: { $desk }, { $time }.
home-assigned = Ihnen zugewiesen
home-checked-in = Eingecheckt
home-rooms = Raum buchen

## Lists of dates, such as "3, 4 and 9 March"

dates-day = { $day }.
dates-with-month = { $day } { $month }
dates-with-month-american = { $day } { $month }
dates-and = { $others } und { $last }

## The planner

planner-title = Woche planen
planner-hint = Tage auswählen
planner-earlier = Frühere Wochen
planner-later = Spätere Wochen
planner-time = Zeit
planner-usual = wie immer
planner-yours = Ihr Platz
planner-key-closed = Geschlossen
# These two stand inside a day, which has room for about six letters.
planner-closed = Zu
planner-full = Voll
planner-on = { $dates }: { $what }
planner-window = Buchbar bis { $date }.
planner-over = Diese Zeit ist vorbei.
planner-closed-because = Geschlossen: { $reason }.
planner-not-yet = Dieser Tag ist noch nicht buchbar.
planner-full-why = Zu dieser Zeit ist kein Platz frei.
planner-too-many = Höchstens { $max } Tage auf einmal.
planner-check = Verfügbarkeit prüfen
planner-free = { $count ->
    [1] { $desk } ist an diesem Tag frei.
    [2] { $desk } ist an beiden Tagen frei.
   *[other] { $desk } ist an allen { $count } Tagen frei.
}
planner-free-else = { $count ->
    [one] Am anderen Tag ist { $desk } frei.
   *[other] An den anderen { $count } Tagen ist { $desk } frei.
}
planner-other-desk = { $date }: { $desk } ist nicht frei, Sie bekommen { $other }.
planner-other-time = { $date }: Sie bekommen { $time }.
planner-skipped = Ohne { $dates }. { $why }
planner-total = Insgesamt { $time }
planner-book = { $dates } buchen
planner-request = { $dates } anfragen
planner-book-ticked = Gewählte Tage buchen
planner-no-days = Wählen Sie mindestens einen Tag.
planner-review = Noch nicht gebucht. Prüfen Sie die Angaben und buchen Sie dann.
planner-desk-on = { $desk } am { $dates }
planner-booked = Gebucht: { $what }.
planner-requested = Angefragt: { $what }.
planner-not-booked = Nicht gebucht: { $dates }. { $why }
planner-undo-too-late = Weiterhin gebucht: { $dates }. Rückgängig machen geht nicht mehr, stornieren können Sie im Rahmen der Regeln.
