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
meeting-cancelled-for-all = Diese Besprechung ist abgesagt.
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
room-request = Jemand hat mit dieser Adresse bei { $brand } einen Raum angefragt. Wenn Sie das waren, bestätigen Sie es innerhalb einer Stunde. Bis dahin ist der Raum nicht reserviert.{ $about }

    { $link }

    Heben Sie diese E-Mail auf: Derselbe Link zeigt die Entscheidung und erlaubt das Stornieren. Wenn Sie es nicht waren, ignorieren Sie sie.
footer-to-requester = Sie erhalten diese E-Mail, weil bei { $brand } ein Platz für Sie angefragt wurde. Wenn Sie selbst angefragt haben, können Sie über den Link in unserer ersten E-Mail einchecken oder stornieren.
open-invitation = Zusagen, absagen oder einchecken
open-former-invitation = Einladung ansehen
footer-to-outsider = Sie erhalten diese E-Mail, weil Sie zu einer Besprechung bei { $brand } eingeladen wurden. Über denselben Link können Sie solche E-Mails abbestellen.
row-description = Beschreibung
row-address = Anschrift
row-arrival = Bei der Ankunft
row-approved-as = Weiter reserviert
row-affected = Gilt für
row-series = Serie
row-other-date = Ausnahme
row-cancelled-date = Nicht am
series-dates = { $count ->
    [one] { $count } Termin
   *[other] { $count } Termine
}
series-this-date = nur diesen Termin
series-from-this-date = { $count } Termine, ab diesem
series-until = noch { $dates }, bis { $date }
attendees-not-emailed = Vielleicht nicht benachrichtigte Teilnehmende: { $count }. Sie haben das heutige Limit für externe Adressen erreicht, Ihre eigene ist nicht bestätigt, oder sie möchten keine Einladungen. Bitte geben Sie selbst Bescheid.
change-declined-subject = Änderung nicht bestätigt
change-declined = Ihre Änderung wurde abgelehnt oder nicht rechtzeitig entschieden. Die Buchung bleibt, wie sie bestätigt war:
staff-change-subject = Eine Änderung wartet auf Ihre Entscheidung
staff-change-action = Anfragen öffnen
staff-change = Jemand möchte eine Buchung ändern in { $place }: { $when }. Ohne Ihre Bestätigung bleibt sie, wie sie war.

    { $link }
staff-answers-subject = Die Antworten einer bestätigten Buchung wurden geändert
staff-answers-action = Änderungen ansehen
staff-answers = Die Antworten für { $place } wurden seit der Bestätigung geändert: { $when }. Die Buchung bleibt bestätigt.

    { $link }
attendee-declined-subject = Abgesagt: { $name }, { $when }
attendee-declined-action = Sehen, wer kommt
attendee-declined = { $name } hat für Ihre Besprechung abgesagt: { $when }.

    { $link }
series-declined-subject = Abgesagt: { $name }, mehrere Termine
series-declined-action = Sehen, wer kommt
series-declined = { $name } hat für alle Termine Ihrer Besprechung ab diesem abgesagt: { $when }.

    { $link }
row-contact = Fragen
footer-to-customer = Sie erhalten diese E-Mail wegen Ihrer Buchung bei { $brand }. Behalten Sie den Link für sich: Er zeigt, wie Sie hineinkommen, und Sie können damit einchecken oder stornieren.
