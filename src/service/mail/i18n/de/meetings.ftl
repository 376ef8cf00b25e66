# Emails about meetings.

requested-subject = Anfrage eingegangen
requested = Diese Buchung muss vom Personal bestätigt werden. Die Zeit bleibt bis dahin reserviert, und Sie erhalten dann eine weitere E-Mail.
approved-subject = Anfrage angenommen
approved = Die Anfrage wurde angenommen, die Buchung ist bestätigt.
declined-subject = Anfrage abgelehnt
declined = Die Anfrage wurde abgelehnt, die Zeit ist nicht mehr reserviert.
request-expired-subject = Anfrage verfallen
request-expired = Die Anfrage wurde vor ihrem Beginn nicht angenommen, es gibt daher keine Buchung.
meeting-invited-subject = Einladung
meeting-invited = Sie sind zu einer Besprechung eingeladen.
meeting-changed-subject = Besprechung aktualisiert
meeting-changed = Eine Besprechung, zu der Sie eingeladen sind, wurde aktualisiert. Die Angaben:
meeting-cancelled-subject = Einladung zurückgenommen
meeting-cancelled = Sie werden zu dieser Besprechung nicht mehr erwartet.
meeting-pending = Der Raum ist noch nicht bestätigt.
footer-to-attendee = Sie erhalten diese E-Mail, weil Sie zu einer Besprechung bei { $brand } eingeladen wurden.
staff-request-subject = Eine Anfrage wartet auf Ihre Entscheidung
staff-request-action = Anfragen öffnen
staff-request = Jemand hat { $place } angefragt: { $when }. Die Anfrage verfällt zu ihrem Beginn, wenn Sie sie nicht annehmen.

    { $link }
visitor-arrived-subject = Ihr Besuch ist da
visitor-arrived-action = Meine Buchungen ansehen
visitor-arrived = { $name } hat eingecheckt und wartet auf Sie.

    { $link }
room-request-subject = Bestätigen Sie Ihre Raumanfrage
room-request-action = Anfrage bestätigen
room-request = Jemand hat mit dieser Adresse bei { $brand } einen Raum angefragt. Wenn Sie das waren, bestätigen Sie es innerhalb einer Stunde. Bis dahin ist der Raum nicht reserviert.

    { $link }

    Heben Sie diese E-Mail auf: Derselbe Link zeigt die Entscheidung und erlaubt das Stornieren. Wenn Sie es nicht waren, ignorieren Sie sie.
footer-to-requester = Sie erhalten diese E-Mail, weil bei { $brand } ein Platz für Sie angefragt wurde. Wenn Sie selbst angefragt haben, können Sie über den Link in unserer ersten E-Mail stornieren.
