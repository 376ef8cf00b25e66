calendar-day = Tag
calendar-week = Woche
calendar-month = Monat
calendar-mine = Meine Woche
calendar-earlier = Früher
calendar-later = Später
calendar-new = Neue Buchung
calendar-key-mine = Ihre Buchung
calendar-key-taken = Gebucht
calendar-key-unbookable = Nicht buchbar
calendar-opens-on = Dieser Tag ist ab { $date } buchbar.
calendar-times-of = Ortszeit: { $city }
calendar-how = Ziehen, um zu buchen oder eine Buchung zu verschieben.
calendar-count = { $count ->
        [one] { $count } Buchung
       *[other] { $count } Buchungen
    }
sheet-edit = Titel, Zeit oder Ort bearbeiten
sheet-edit-meeting = Titel, Personen, Zeit oder Raum bearbeiten
attendee-member = Mitglied
undone = Buchung kostenlos rückgängig gemacht
undo-too-late = Diese Buchung lässt sich nicht mehr rückgängig machen. Sie kann noch storniert oder beendet werden, soweit die Regeln es erlauben.
room-photo = Foto
room-photo-of = Foto von { $room }
room-photo-remove = Foto entfernen
room-public-link = Link zum Teilen
room-public-no-mail = Niemand kann eine Anfrage senden, solange E-Mail nicht eingerichtet ist.
room-public-teams = Dieser Raum ist einem Team vorbehalten und kann nicht öffentlich angefragt werden.
room-pair = Display koppeln
room-edit = Name, Kapazität und Ausstattung
request-no-mail = Anfragen sind derzeit nicht möglich, da diese Website keine E-Mails sendet. Bitte wenden Sie sich direkt an den Standort.
display-end = Jetzt beenden (zählt bis { $time })
setup-room-capacity = Personen pro Raum
zone-hours-of-space = Wie der Standort
zone-hours-own = Eigene Zeiten dieser Zone
people-invite-selected = Einladung senden
field-series-date = Spätere Termine lassen sich nur auf einen anderen Wochentag derselben Woche verschieben. Ändern Sie sonst nur diesen Termin.
room-public-requests = Externe können diesen Raum anfragen
