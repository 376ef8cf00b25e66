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
pick-why = { $kind ->
    [room] Wählen Sie einen freien Besprechungsraum, um Details zu sehen.
    [parking] Wählen Sie einen freien Parkplatz, um Details zu sehen.
   *[desk] Wählen Sie einen freien Arbeitsplatz, um Details zu sehen.
}
free-times = Frei
free-never = An diesem Tag nicht verfügbar
free-not-yet = Noch nicht buchbar
not-yet = { $count ->
    [0] Dieser Tag ist ab { $date } buchbar (nur am selben Tag).
    [one] Dieser Tag ist ab { $date } buchbar ({ $count } Tag im Voraus).
   *[other] Dieser Tag ist ab { $date } buchbar ({ $count } Tage im Voraus).
}
book-part = Freie Zeit buchen
sign-in-to-book = Zum Buchen anmelden
shut-title = An diesem Tag geschlossen
shut-because = Der Standort ist geschlossen: { $reason }.
shut-next = Zum nächsten Öffnungstag
moving-banner = Sie ändern Ihre Buchung: { $desk }, { $when }. Sie bleibt bestehen, bis die Änderung bestätigt ist.
moving-banner-of-guest = Sie ändern die Buchung eines Mitglieds: { $desk }, { $when }. Sie bleibt bestehen, bis die Änderung bestätigt ist.
moving-leave = Buchung beibehalten
any-desk = Beliebigen freien Platz buchen
any-desk-none = Kein Platz ist die ganze Zeit frei. Versuchen Sie eine kürzere.
