# The home page. Model-translated: no native speaker has reviewed it.

start-title = Startseite
hero = Ein Platz, der auf Sie wartet.
hero-why = Sehen Sie, welche Arbeitsplätze gerade frei sind, und buchen Sie mit zwei Klicks, auch unterwegs. Ohne Doppelbuchungen.
just-look = Arbeitsplätze ansehen
hello = Hallo, { $name }
nothing-next = Keine anstehenden Buchungen
nothing-next-why = Wählen Sie einen vorgeschlagenen Arbeitsplatz oder öffnen Sie den Grundriss.
all-upcoming = Alle { $count } Buchungen ansehen
usual = Ihr Stammplatz
same-as-last = Wie beim letzten Mal
working-week = Montag bis Freitag
next-week = Nächste Woche
offer-booked = Für den Rest dieses Tages haben Sie bereits eine Buchung.
to-plan = Grundriss ansehen
free-count = { $count ->
    [0] keine Plätze frei
    [one] { $count } Platz frei
   *[other] { $count } Plätze frei
}
done-erased = Ihr Konto wurde gelöscht.
