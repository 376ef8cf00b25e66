# Series.

series-months = { $count ->
    [1] Jeden Monat
    *[other] Alle { $count } Monate
    }
series-monthly = { $months } am { $day ->
    [0] letzten Tag
    *[other] { $day }.
    }
series-monthly-on = { $months } am { $day ->
    [0] letzten
    *[other] { $day }.
    } { $days }
series-weekly = { $count ->
    [1] Jede Woche am { $days }
   *[other] Alle { $count } Wochen am { $days }
}
series-daily = { $count ->
    [1] Täglich
   *[other] Alle { $count } Tage
}
series-daily-on = { $count ->
    [1] Jeden { $days }
   *[other] Alle { $count } Tage, am { $days }
}
weekday = { $day ->
    [1] Montag
    [2] Dienstag
    [3] Mittwoch
    [4] Donnerstag
    [5] Freitag
    [6] Samstag
   *[7] Sonntag
}
series-rule-until = { $rule }, bis { $until }
row-repeats = Wiederholung
row-former = Bisher
reply-by-link = Bitte antworten Sie über den Link. Eine Antwort aus Ihrem Kalenderprogramm kommt nicht an.
series-updated-subject = Serie aktualisiert
series-updated = Diese E-Mail aktualisiert den Serientermin in Ihrem Kalender.
series-skipped-subject = Ein Termin fällt aus
series-skipped = Ein Termin Ihrer Serie ließ sich nicht buchen. Die anderen bleiben. Sobald es möglich ist, bucht Mesto ihn und gibt Ihnen Bescheid.
series-skipped-to-attendee = Ein Termin dieser Besprechung fällt aus. Die anderen bleiben.
series-interrupted-subject = Die Serie ist unterbrochen
series-interrupted = Die nächsten Termine Ihrer Serie lassen sich derzeit nicht buchen. Mesto versucht es weiter und gibt Ihnen Bescheid. Mehr steht auf der Seite der Serie.
series-interrupted-to-attendee = Die nächsten Termine dieser Besprechung sind derzeit nicht gebucht. Sie erhalten eine E-Mail, wenn es weitergeht.
series-returned-subject = Termine sind doch gebucht
series-returned = Termine, die sich nicht buchen ließen, finden doch statt. Diese E-Mail trägt sie wieder in Ihren Kalender ein.
series-stopped-subject = Die Serie endet
series-stopped = Für diese Serie werden keine weiteren Termine gebucht.
skip-reason = { $code ->
    [closed] geschlossen
    [outside_opening_hours] außerhalb der Öffnungszeiten
    [slot_taken] schon gebucht
    [buffer_required] zu nah an einer anderen Buchung
    [desk_blocked] gesperrt
    [desk_inactive] außer Betrieb
    [user_already_booked] Sie haben eine andere Buchung
    [amount_exceeded] der Preis ist gestiegen
    [quota_exceeded] über Ihrem Limit oder Kontingent
    [not_in_plan] Sie haben dann keinen Tarif
    [space_closed] der Standort nimmt keine Buchungen an
    [over_capacity] der Raum ist zu klein
   *[other] die Regeln erlauben es nicht
}
stop-reason = { $code ->
    [no_shows] Dreimal in Folge hat niemand eingecheckt.
    [not_in_plan] Ihre Mitgliedschaft umfasst diesen Platz nicht mehr.
    [desk_removed] Dieser Platz wurde entfernt.
   *[other] Ihr Konto ist gesperrt.
}
staff-series-subject = Eine Serie wartet auf Ihre Entscheidung
staff-series-action = Anfragen öffnen
staff-series = Jemand hat { $place } als Serie angefragt, ab { $when }. Jeder Termin verfällt zu seinem Beginn, wenn Sie ihn nicht annehmen.
series-handed-over-subject = Eine Serie wurde übergeben
series-handed-over = Ein anderes Mitglied organisiert jetzt diese Serie. Diese E-Mail entfernt die kommenden Termine aus Ihrem Kalender.
