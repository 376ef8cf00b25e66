# Rooms and meetings.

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
series-change = Serie ändern
series-holiday = Für einen Urlaub stornieren
series-holiday-first = Erster Urlaubstag
series-holiday-last = Letzter Urlaubstag
series-holiday-confirm = Diese Termine stornieren
question-optional = { $label } (optional)
field-missing = Dieses Feld ist erforderlich.
field-not-a-number = Geben Sie eine Zahl ein, etwa 4 oder 2.5.
field-not-an-option = Wählen Sie eine der Möglichkeiten.
field-unknown-code = Dieser Code ist falsch, verbraucht oder abgelaufen. Einen neuen gibt es unter Verwalten → Einstellungen → Geräte.
field-rules-questions-out-of-range = Prüfen Sie die Fragen: Eine Auswahl braucht 1 bis 20 verschiedene Möglichkeiten, und die Texte dürfen nicht zu lang sein.
problem-approval-required = Das Personal muss das vorab bestätigen
problem-approval-required-why = Eine Zeit, die schon begonnen hat, lässt sich hier nicht anfragen. Wählen Sie eine spätere oder fragen Sie am Empfang.
problem-approval-pending = Die Buchung ist noch nicht bestätigt
problem-approval-pending-why = Sie können einchecken, sobald das Personal sie bestätigt hat.
problem-not-pending = Diese Anfrage ist nicht mehr offen
problem-not-pending-why = Sie wurde entschieden, zurückgezogen oder ist verfallen.
problem-over-capacity = Der Raum ist zu klein
problem-over-capacity-why = Laden Sie weniger Personen ein oder wählen Sie einen größeren Raum. Sie selbst zählen mit.
attendees = Teilnehmende
attendee-declined = abgesagt
attendee-not-emailed = vielleicht nicht benachrichtigt: bitte selbst Bescheid geben
invitations = Sie sind eingeladen
decline = Ablehnen
invitation-declined = Sie haben die Einladung abgelehnt.
details-answer = Fragen beantworten
done-details = Angaben gespeichert
done-details-of-guest = Angaben gespeichert
done-requested = Anfrage gesendet
add-to-calendar = Zum Kalender hinzufügen
approval-needed = Buchungen werden hier vom Personal bestätigt. Bis dahin bleibt die Zeit für Sie reserviert.
status-pending = Wartet auf Bestätigung
status-declined = Abgelehnt
status-expired = Anfrage verfallen
pending-why = Die Zeit bleibt reserviert, bis das Personal entscheidet. Die Entscheidung kommt per E-Mail.
pending-why-no-mail = Die Zeit bleibt reserviert, bis das Personal entscheidet. Die Entscheidung erscheint auf dieser Seite.
room-for = Ein Raum für
room-now = Jetzt
room-find = Raum finden
room-none = Dann ist kein Raum dieser Größe frei. Hier sind die anderen Zeiten.
visitors = Besuch
visitor-expect = Besuch anmelden
visitor-why = Für Besuch, der keinen Platz braucht. Der Empfang erwartet ihn, und der Gastgeber bekommt bei der Ankunft eine E-Mail.
visitor-why-no-mail = Für Besuch, der keinen Platz braucht. Der Empfang erwartet ihn.
visitor-email = E-Mail (optional)
visitor-time = Erwartet um
visitor-date-range = Wählen Sie ein Datum von heute bis { $last }.
visitor-time-malformed = Geben Sie eine Uhrzeit ein, z. B. 14:30.
visitor-add = Anmelden
visitor-added = Der Empfang erwartet { $name }.
visitor-removed = Der Besuch wurde entfernt.
request-title = Räume bei { $space }
request-why = Fragen Sie einen Raum ohne Konto an. Alle Zeiten sind Ortszeit ({ $city }).
request-not-free = An diesem Tag nicht verfügbar.
request-ask = Diesen Raum anfragen
request-end-first = Das Ende muss nach dem Beginn liegen.
request-taken = Der Raum ist nicht die ganze Zeit frei.
request-longest = Die Höchstdauer beträgt { $time }
request-shortest = Die Mindestdauer beträgt { $time }
request-send = Anfrage senden
request-sent = Sehen Sie in Ihr Postfach
request-sent-why = Bestätigen Sie die Anfrage innerhalb einer Stunde über den Link darin. Bis dahin ist der Raum nicht reserviert.
request-confirm = Anfrage bestätigen
request-withdraw = Anfrage stornieren
request-of-public = ohne Konto
request-changed = Vom Mitglied geändert
requests = Anfragen
requests-why = Jede hält ihre Zeit frei und verfällt zu ihrem Beginn, wenn Sie sie nicht annehmen.
requests-none = Keine Anfrage wartet. Die Bestätigung ist eine Regel eines Space oder einer Zone.
requests-more = Spätere Anfragen: { $count }. Sie erscheinen, wenn Sie diese entscheiden.
requests-public = Die Seite für Ihre Website:
approve = Annehmen
decline-reason = Grund (optional)
notice-approved = { $desk } für { $name } bestätigt: { $when }.
notice-declined = { $desk } für { $name } abgelehnt: { $when }.
rule-approval = Das Personal bestätigt Buchungen der Mitglieder
rule-public-requests = Auch ohne Konto kann man Räume anfragen
questions = Fragen
questions-hint = Sie werden beim Buchen gestellt, und das Personal sieht die Antworten. Leeren Sie den Text einer Frage, um sie zu entfernen.
questions-of-zone = Diese statt der Fragen des Space stellen
question-number = Frage { $number }
question-label = Text
question-type = Antwort
question-type-text = Ein Text
question-type-number = Eine Zahl
question-type-checkbox = Ein Kästchen
question-type-choice = Eine Auswahl
question-options = Möglichkeiten, eine pro Zeile
question-required = Pflichtfeld
devices = Geräte
devices-why = Ein Tablet am Raum zeigt, ob er frei ist, und erlaubt Check-in und Buchen. In der Lobby zeigt es den Tag. Eine Tür fragt, ob jemand hereindarf.
device-add = Gerät hinzufügen
device-at-room = Anzeige an { $room }
device-in-lobby = Anzeige in der Lobby
device-door = Tür oder WLAN-Portal
device-show-titles = Titel anzeigen
device-hide-titles = Titel verbergen
device-pair = Tablet koppeln
device-revoke = Widerrufen
device-inactive = Es funktioniert nicht mehr: Sein Space ist archiviert, oder wer es eingerichtet hat, ist kein Administrator mehr. Koppeln Sie es neu oder fügen Sie es neu hinzu.
device-token = Das ist das Token der Tür. Kopieren Sie es jetzt: Es wird nur einmal angezeigt.
device-code = Öffnen Sie auf dem Tablet { $link } und geben Sie innerhalb von 10 Minuten diesen Code ein:
display = Anzeige
display-pair = Dieses Tablet koppeln
display-pair-why = Den Code bekommt ein Administrator unter Verwalten → Einstellungen → Geräte. Melden Sie sich auf diesem Tablet nicht an.
display-code = Code
display-stale = Keine Verbindung. Diese Anzeige ist vielleicht veraltet.
display-free = Frei
display-free-until = Frei bis { $time }
display-taken = Belegt bis { $time }
display-closed = Nicht verfügbar
display-book = Bis { $time } buchen
display-undo = Diese Buchung stornieren
display-next = Danach
kind-approval-requested = Bestätigung angefragt
kind-approved = Anfrage angenommen
kind-declined = Anfrage abgelehnt oder verfallen
kind-staff-email-due = E-Mail an das Personal
kind-details-changed = Antworten oder Teilnehmende geändert
kind-attendee-email-due = E-Mail an Teilnehmende
kind-attendee-arrived = Teilnehmende Person angekommen
kind-visitor-expected = Besuch angemeldet
kind-visitor-arrived = Besuch angekommen
kind-visitor-removed = Besuch entfernt
kind-device-saved = Gerät gespeichert
kind-device-paired = Tablet gekoppelt
kind-device-deleted = Gerät widerrufen
kind-device-used = Aktion an einem Gerät
approve-series = Alle Termine annehmen ({ $count })
notice-approved-several = Angenommene Anfragen: { $count }.
series-not-changed = Nichts wurde geändert. Diese Termine stehen im Weg:
field-no-dates = Die Serie hat an diesen Tagen keinen Termin.

## Invitations, waiting changes and room calendars

description = Beschreibung
accept = Zusagen
accept-all = Für alle Termine zusagen
decline-all = Alle Termine ablehnen
attendee-accepted = zugesagt
invitation-accepted = Sie haben zugesagt.
invitation-dates = Wiederholt sich. Kommende Termine: { $count }
attendance = Einladung
attendance-dates = Alle Termine
attendance-invalid = Dieser Link funktioniert nicht
attendance-invalid-why = Vielleicht ist er unvollständig, oder die Besprechung liegt lange zurück. Nutzen Sie den Link aus der neuesten E-Mail oder fragen Sie die einladende Person.
attendance-cancelled = Diese Besprechung wurde abgesagt
attendance-over = Diese Besprechung ist vorbei
attendance-uninvited = Sie sind zu dieser Besprechung nicht mehr eingeladen
attendance-arrived = Sie sind eingecheckt.
attendance-stop = Keine Einladungen mehr an meine Adresse
attendance-stopped = Ihre Adresse erhält von uns keine Einladungen und Änderungen mehr.
attendance-resume = Wieder Einladungen erhalten
approved-as = Bisher bestätigt
change-take-back = Änderung zurücknehmen
notice-declined-several = Abgelehnte Anfragen: { $count }
done-series-partly = Nicht alle wurden storniert: Eine Buchung, die begonnen hat oder deren Stornofrist vorbei ist, bleibt.
room-feed = Kalender dieses Raums abonnieren
room-feeds = Raumkalender
room-feed-why = Sehen Sie in Ihrer Kalender-App, wann dieser Raum belegt ist: Erstellen Sie einen Link und abonnieren Sie ihn in der App. Er zeigt keine Titel und keine Namen.
room-feed-secret = Wer diesen Link hat, sieht, wann der Raum belegt ist. Er wird nicht noch einmal angezeigt, und ein neuer Link deaktiviert diesen.
room-feed-closed = Der Link ist deaktiviert.
space-address = Anschrift, für Einladungen
series-rule-until = { $rule }, bis { $until }
series-scope-all = Alle kommenden Termine
series-move-later = Auch die späteren Termine verschieben
series-move-all = Alle Termine verschieben
series-skip-conflicts = Die anderen ändern und diese Termine so lassen
done-series-unchanged = Nichts geändert: Die anderen Termine sind schon wie dieser
done-series-skipped = Buchungen geändert, außer an den Terminen, an denen es nicht ging
done-series-restored = Buchungen wiederhergestellt
done-series-restored-partly = Buchungen wiederhergestellt, außer an Terminen, die nicht mehr frei sind
series-restore = Stornierte Termine wiederherstellen
series-end = Alle kommenden Termine stornieren
series-earlier = Frühere Termine ({ $count })
series-rolls-on = Gebucht bis { $date }. Spätere Termine werden gebucht, sobald sie buchbar sind.
series-stopped = { $code ->
    [no_shows] Diese Serie wurde beendet, weil dreimal in Folge niemand eingecheckt hat.
    [not_in_plan] Diese Serie wurde beendet, weil die Mitgliedschaft diesen Platz nicht mehr umfasst.
    [desk_removed] Diese Serie wurde beendet, weil ihr Platz entfernt wurde.
   *[other] Diese Serie wurde beendet, weil das Konto gesperrt war.
}
series-continue = Ohne Ende fortsetzen
series-gaps = Ausgelassene Termine
series-left-out = Ausgelassen
series-gap-kept = Die Buchung bleibt, wie sie war.
series-put-back = Diesen Termin buchen
meeting-other-dates = Weitere Termine
approve-rolling = Diese und alle späteren Termine genehmigen
request-single-dates = Termine einzeln entscheiden ({ $count })
undo-move-refused = Nicht zurückverschoben. { $why }.
problem-too-late-to-undo = Das lässt sich nicht mehr rückgängig machen
problem-too-late-to-undo-why = Sie können die Buchung auf ihrer Seite noch ändern oder stornieren.
series-change-rhythm = Rhythmus ändern
series-interrupted = Ab { $date } werden keine Termine gebucht.
series-obstacle = { $code ->
    [no_shows] Dreimal in Folge hat niemand eingecheckt.
    [not_in_plan] Die Mitgliedschaft umfasst diesen Platz dann nicht.
    [desk_removed] Ihr Platz wurde entfernt.
   *[other] Das Konto ist gesperrt.
}
series-retried = Die Serie geht von selbst weiter, sobald sich das ändert.
series-go-on = Serie fortsetzen
series-allow-costs = Zusatzkosten und Pässe für spätere Termine erlauben
series-costs-skipped = Ein Termin, der extra kosten oder einen Pass nutzen würde, fällt aus.
series-costs-allowed = Spätere Termine dürfen extra kosten oder einen Pass nutzen.
series-refuse-costs = Solche Termine auslassen
series-unbooked = Serien ohne gebuchten Termin
series-next = nächster Termin am { $date }
series-cannot-book = derzeit nicht buchbar
today-wait-add = Auf die Warteliste setzen
today-wait-why = Sobald ein Platz frei ist, wird er für das Mitglied gebucht, das eine E-Mail erhält.
today-wait-why-no-mail = Sobald ein Platz frei ist, wird er für das Mitglied gebucht. E-Mail ist nicht eingerichtet; sagen Sie bitte selbst Bescheid.
today-wait-who = Mitglied
today-wait-added = Auf die Warteliste gesetzt
today-wait-remove = Entfernen
today-wait-removed = Von der Warteliste entfernt
series-hand-over = An jemand anderen übergeben
series-hand-over-why = Die kommenden Termine gehen mit Angaben und Teilnehmenden an diese Person über und zählen zu deren Tarif.
series-hand-over-confirm = Übergeben
series-successor = Neue Leitung
series-successor-hint = Die E-Mail-Adresse eines Teammitglieds oder einer Person, die alle Termine zugesagt hat.
series-rhythm-from = Gezählt wird ab { $date }. Gebuchte Termine, die nicht mehr passen, werden storniert.
series-people = Personen: ein Name oder eine E-Mail-Adresse pro Zeile
done-series-handed-over = Die Serie ist übergeben.
field-user-no-successor = Wählen Sie ein Mitglied Ihres Teams oder jemanden, der allen Terminen zugesagt hat.
field-user-untrusted-successor = Externe Teilnehmende würden Titel und Agenda verlieren. Dieses Mitglied braucht zuerst eine bestätigte E-Mail-Adresse und einen Tarif oder ein Team.
unavailable-running-why = Das hat sich nach der Buchung geändert. Verschieben Sie sie, oder beenden Sie sie jetzt.
undo-move-done = Zurückverschoben
arrival = Bei der Ankunft
arrival-verify = Bestätigen Sie Ihre E-Mail-Adresse, um zu sehen, wie Sie hineinkommen.
arrival-away = Ihre Mitgliedschaft ist pausiert oder beendet, daher gibt Ihnen diese Buchung keinen Zutritt.
arrival-no-access = Kein Zutritt
arrival-no-access-why = Das Mitglied ist gesperrt, pausiert oder ausgetreten. Die Buchung belegt ihren Platz weiterhin, öffnet aber keine Tür.
