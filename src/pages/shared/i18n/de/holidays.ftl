## The bookings in a new holiday

holiday-save-and-cancel = { $count ->
    [one] Speichern und { $count } Buchung stornieren
   *[other] Speichern und { $count } Buchungen stornieren
}
holiday-save-and-keep = Speichern und Buchungen behalten
holiday-affected-why = Noch ist nichts gespeichert. Stornierte Buchungen kosten nichts. Behaltene lassen sich auch nach der Frist verschieben oder stornieren. In beiden Fällen erhalten die Buchenden eine E-Mail.
holiday-affected-why-no-mail = Noch ist nichts gespeichert. Stornierte Buchungen kosten nichts. Behaltene lassen sich auch nach der Frist verschieben oder stornieren. E-Mail ist nicht eingerichtet; benachrichtigen Sie die Buchenden selbst.
holiday-booking-stays = Wird nicht storniert

## The days of a public calendar

holiday-file-regional = Nur in einigen Regionen
holiday-file-observances = Tage, die keine gesetzlichen Feiertage sind: { $count }
holiday-file-unmarked = Dieser Kalender gibt nicht an, welche Tage gesetzliche Feiertage sind. Deshalb ist keiner angehakt.
holiday-file-unlisted = Spätere Tage, die nicht aufgeführt und vielleicht keine gesetzlichen Feiertage sind: { $count }
