# Find a desk. Model-translated: no native speaker has reviewed it.

find-title = Arbeitsplatz finden
find-summary = { $free } von { $all } frei
desk-kind-find = { $kind ->
    [room] Besprechungsraum finden
    [parking] Parkplatz finden
   *[desk] Arbeitsplatz finden
}
people-name = Name oder Teil davon
people-none = Für diesen Tag und Namen ist niemand eingetragen.
people-why = Diese Liste zeigt nur Mitglieder, die im Grundriss erscheinen möchten. Sie können das in Ihrem Profil einstellen:
sit-near = In der Nähe sitzen
end-day = Enddatum
same-day = Selber Tag
zone-any = Alle Zonen
more-filters = Filter
plan-zoom = Vergrößern
desk-card = Ausgewählter Platz
pick-title = { $kind ->
    [room] Besprechungsraum wählen
    [parking] Parkplatz wählen
   *[desk] Arbeitsplatz wählen
}
free-times = Frei
free-never = An diesem Tag nicht verfügbar
free-not-yet = Noch nicht buchbar
not-yet = { $count ->
    [0] Dieser Tag ist ab { $date } buchbar (nur am selben Tag).
    [one] Dieser Tag ist ab { $date } buchbar ({ $count } Tag im Voraus).
   *[other] Dieser Tag ist ab { $date } buchbar ({ $count } Tage im Voraus).
}
sign-in-to-book = Zum Buchen anmelden
shut-title = An diesem Tag geschlossen
shut-because = Der Standort ist geschlossen: { $reason }.
shut-next = Zum nächsten Öffnungstag
moving-banner = Sie ändern Ihre Buchung: { $desk }, { $when }. Sie bleibt bestehen, bis die Änderung bestätigt ist.
moving-banner-of-guest = Sie ändern die Buchung eines Mitglieds: { $desk }, { $when }. Sie bleibt bestehen, bis die Änderung bestätigt ist.
moving-leave = Buchung beibehalten
any-desk = Beliebigen Platz buchen
any-desk-none = Kein Platz ist die ganze Zeit frei. Versuchen Sie eine kürzere.
strip-today = Heute
strip-booked = Sie haben eine Buchung
strip-other = Anderes Datum
card-book = { $when } buchen
card-move = Auf { $when } umbuchen
card-uses = { $source ->
    [team] Verbraucht { $amount } vom Kontingent Ihres Teams
    [pass] Verbraucht { $amount } von Ihrem Pass
   *[plan] Verbraucht { $amount } von Ihrem Tarif
}
desk-outside-plan = Nicht in Ihrem Tarif oder für ein Team reserviert.
find-too-short = Eine Buchung dauert hier mindestens { $time }.
find-too-long = Eine Buchung dauert hier höchstens { $time }.
find-already-booked = Sie haben zu dieser Zeit schon eine Buchung.
find-own = Ihre Buchung an diesem Tag: { $desk }, { $when }
find-own-then = Zu dieser Zeit haben Sie { $desk }: { $when }
find-day-over = Für diesen Tag ist es zum Buchen zu spät.
find-for-team = Für ein Teammitglied buchen
any-desk-late = Diese Zeit ist nicht mehr buchbar. Prüfen Sie die neue Zeit und versuchen Sie es erneut.
