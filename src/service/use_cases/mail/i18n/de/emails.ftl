# The texts of emails, in German. Model-translated: no native speaker has reviewed it.

## Booking emails

greeting = Guten Tag,
greeting-by-name = Guten Tag { $name },
row-desk = { $kind ->
    [room] Besprechungsraum
    [parking] Parkplatz
   *[desk] Arbeitsplatz
}
row-title = Titel
row-guest = Gast
row-organiser = Gebucht von
row-note = Hinweis
guest-not-emailed = Ihr Gast hat keine E-Mail erhalten. Bitte informieren Sie ihn selbst.
row-hall = Bereich
row-time = Zeit
row-held-until = Freigehalten bis
row-check-in = Einchecken bis
check-in-deadline = { $time }, sonst wird die Buchung freigegeben
check-in-or-charge = { $time }, sonst wird die Buchung freigegeben und trotzdem berechnet
row-cancel-by = Stornieren bis
cancel-or-pay = { $time }. Danach können Sie nicht mehr stornieren, und der ganze Betrag ist fällig.
cancel-or-ask = { $time }. Danach kann nur das Personal stornieren.
membership-ends = Die Mitgliedschaft endet am { $date }.
membership-paused = Die Mitgliedschaft ist zu dieser Zeit pausiert.
place-removed = Dieser Platz wird nicht mehr angeboten.
subject-and-more = { $subject } und { $count } weitere
several-events = Diese E-Mail ändert mehrere Termine. Übernimmt Ihr Kalender nur den ersten, öffnen Sie die übrigen Anhänge.
row-reason = Grund
open-booking = Buchung ansehen
footer = Dies ist eine automatische E-Mail von { $brand }. Benachrichtigungen verwalten Sie in Ihrem Profil.
footer-to-guest = Sie erhalten diese E-Mail, weil Sie als Gast angegeben wurden. Wenn Sie keinen Besuch planen, können Sie sie ignorieren.

booked-subject = Buchung bestätigt
booked = Ihre Buchung ist bestätigt.
booked-by-another = { $kind ->
    [room] Für Sie wurde ein Besprechungsraum gebucht.
    [parking] Für Sie wurde ein Parkplatz gebucht.
   *[desk] Für Sie wurde ein Arbeitsplatz gebucht.
}
booked-to-guest = Sie werden als Gast erwartet. Ihre Buchung:
booked-to-host = Die Buchung für Ihren Gast ist bestätigt.

changed-subject = Buchung geändert
changed = Sie haben Ihre Buchung geändert. Die neuen Angaben:
changed-by-another = Jemand anderes hat Ihre Buchung geändert. Die neuen Angaben:
changed-to-guest = Die Buchung für Ihren Besuch wurde geändert. Die neuen Angaben:
changed-to-host = Die Buchung für Ihren Gast wurde geändert. Die neuen Angaben:

cancelled-subject = Buchung storniert
cancelled = Sie haben Ihre Buchung storniert.
cancelled-by-another = Ihre Buchung wurde storniert.
cancelled-to-guest = Die Buchung für Ihren Besuch wurde storniert.
cancelled-to-host = Die Buchung für Ihren Gast wurde storniert.

no-show-subject = { $kind ->
    [room] Besprechungsraum freigegeben
    [parking] Parkplatz freigegeben
   *[desk] Arbeitsplatz freigegeben
}
no-show = { $kind ->
    [room] Ihr Besprechungsraum wurde freigegeben, weil Sie nicht rechtzeitig eingecheckt haben.
    [parking] Ihr Parkplatz wurde freigegeben, weil Sie nicht rechtzeitig eingecheckt haben.
   *[desk] Ihr Arbeitsplatz wurde freigegeben, weil Sie nicht rechtzeitig eingecheckt haben.
}
no-show-to-guest = Die Buchung für Ihren Besuch wurde freigegeben, weil niemand rechtzeitig eingecheckt hat.
no-show-to-host = Die Buchung für Ihren Gast wurde freigegeben, weil niemand rechtzeitig eingecheckt hat.

promoted-subject = Über die Warteliste gebucht
promoted = { $kind ->
    [room] Ein Besprechungsraum von Ihrer Warteliste ist frei geworden und wurde für Sie gebucht.
    [parking] Ein Parkplatz von Ihrer Warteliste ist frei geworden und wurde für Sie gebucht.
   *[desk] Ein Arbeitsplatz von Ihrer Warteliste ist frei geworden und wurde für Sie gebucht.
}

held-subject = { $kind ->
    [room] Bestätigen Sie Ihren Besprechungsraum
    [parking] Bestätigen Sie Ihren Parkplatz
   *[desk] Bestätigen Sie Ihren Arbeitsplatz
}
held = { $kind ->
    [room] Ein Besprechungsraum von Ihrer Warteliste wird für Sie freigehalten. Bestätigen Sie ihn bis zur unten genannten Zeit unter „Buchungen“.
    [parking] Ein Parkplatz von Ihrer Warteliste wird für Sie freigehalten. Bestätigen Sie ihn bis zur unten genannten Zeit unter „Buchungen“.
   *[desk] Ein Arbeitsplatz von Ihrer Warteliste wird für Sie freigehalten. Bestätigen Sie ihn bis zur unten genannten Zeit unter „Buchungen“.
}

hold-expired-subject = Vormerkung abgelaufen
hold-expired = { $kind ->
    [room] Ihre Vormerkung für diesen Besprechungsraum ist abgelaufen, weil sie nicht rechtzeitig bestätigt wurde.
    [parking] Ihre Vormerkung für diesen Parkplatz ist abgelaufen, weil sie nicht rechtzeitig bestätigt wurde.
   *[desk] Ihre Vormerkung für diesen Arbeitsplatz ist abgelaufen, weil sie nicht rechtzeitig bestätigt wurde.
}

reminder-subject = Erinnerung
reminder = Ihre Buchung beginnt bald.

wait-ended-subject = Wartelisteneintrag beendet
wait-ended-displaced = { $kind ->
    [room] Öffnungszeiten oder Grundriss haben sich geändert, daher wird der gewünschte Besprechungsraum oder Zeitraum nicht mehr angeboten. Sie wurden von der Warteliste genommen.
    [parking] Öffnungszeiten oder Grundriss haben sich geändert, daher wird der gewünschte Parkplatz oder Zeitraum nicht mehr angeboten. Sie wurden von der Warteliste genommen.
   *[desk] Öffnungszeiten oder Grundriss haben sich geändert, daher wird der gewünschte Arbeitsplatz oder Zeitraum nicht mehr angeboten. Sie wurden von der Warteliste genommen.
}
wait-ended = Es ist nicht rechtzeitig ein Platz frei geworden. Sie stehen nicht mehr auf der Warteliste.

date = { $day }. { $month ->
    [1] Januar
    [2] Februar
    [3] März
    [4] April
    [5] Mai
    [6] Juni
    [7] Juli
    [8] August
    [9] September
    [10] Oktober
    [11] November
   *[12] Dezember
} { $year }

## Emails with a token

password-reset-subject = Ihr { $brand }-Passwort zurücksetzen
password-reset =
    Wir haben eine Anfrage erhalten, das Passwort Ihres { $brand }-Kontos zurückzusetzen. Wählen Sie innerhalb von 1 Stunde über diesen Link ein neues Passwort:

    { $link }

    Wenn Sie das nicht angefordert haben, können Sie diese E-Mail ignorieren. Ihr Passwort bleibt unverändert.

email-verification-subject = Bestätigen Sie Ihre E-Mail-Adresse für { $brand }
email-verification =
    Bitte bestätigen Sie die E-Mail-Adresse Ihres { $brand }-Kontos. Öffnen Sie dazu innerhalb von 24 Stunden diesen Link:

    { $link }

    Wenn Sie kein { $brand }-Konto haben, können Sie diese E-Mail ignorieren.

## The test email

test-email-subject = Test-E-Mail von Mesto
test-email = Dies ist eine Test-E-Mail von Mesto. Da sie angekommen ist, funktionieren die E-Mail-Einstellungen. Sie brauchen nicht zu antworten.

## Buttons

password-reset-action = Neues Passwort festlegen
email-verification-action = E-Mail-Adresse bestätigen

## A change of address

email-change-subject = Bestätigen Sie Ihre neue E-Mail-Adresse für { $brand }
email-change =
    Diese Adresse soll für ein Konto bei { $brand } verwendet werden. Bestätigen Sie das innerhalb von 24 Stunden über diesen Link:

    { $link }

    Wenn die Anfrage nicht von Ihnen stammt, verwenden Sie den Link nicht: Ihre Adresse würde sonst einem fremden Konto zugeordnet.
email-change-action = Neue Adresse bestätigen
address-changed-subject = Die E-Mail-Adresse Ihres Kontos bei { $brand } wurde geändert
address-changed =
    Ihr Konto bei { $brand } hat eine neue E-Mail-Adresse; an diese hier gehen keine E-Mails mehr. Melden Sie sich mit der neuen Adresse an:

    { $link }

    Wenn Sie diese Änderung nicht erwartet haben, wenden Sie sich an das Team Ihres Standorts.
address-changed-action = Anmelden

## Edits of the floor plan, and groups

unavailable-subject = Ihre Buchung ist nicht wie geplant nutzbar
unavailable = Eine Änderung durch das Team betrifft diese Buchung. Sie ist nicht storniert. Wer sie gebucht hat, kann sie ohne Frist verschieben oder stornieren.
note-out-of-service = Dieser Platz ist außer Betrieb.
note-closed = Der Standort ist in dieser Zeit ganz oder teilweise geschlossen.
changed-place = Der Platz dieser Buchung hat einen neuen Namen oder ist wieder nutzbar. Die Buchung gilt wie folgt:
time-kept-subject = Ihr Kalender wird aktualisiert
time-kept = Die gesetzliche Zeit in dieser Zeitzone hat sich geändert. Die Buchung behält ihre Ortszeit, und diese E-Mail korrigiert Ihren Kalender:
time-lost-subject = Die Buchung hat eine andere Ortszeit
time-lost = Die gesetzliche Zeit in dieser Zeitzone hat sich geändert, und die gebuchte Ortszeit ist nicht mehr frei. Bitte prüfen Sie die neue Zeit:
row-booked-for = Gebucht für
staff-time-lost-subject = Eine Buchung hat eine andere Ortszeit
staff-time-lost-action = Buchung ansehen
staff-time-lost = Die gesetzliche Zeit in dieser Zeitzone hat sich geändert, und eine Buchung von { $place } konnte ihre Ortszeit nicht behalten, weil diese nicht mehr frei ist. Sie gilt jetzt für { $when }. Bitte klären Sie, ob das der Person passt, die gebucht hat.

    { $link }
group-booked-subject = Gruppenbuchung bestätigt
group-booked =
    Sie haben { $place } für andere gebucht: { $when }. Hier können Sie die Gruppe ansehen oder stornieren:

    { $link }
group-booked-action = Gruppe ansehen

## An account's security

security-subject = { $brand }: { $what }
security =
    { $what }.{ $ended }

    Wenn Sie das nicht erwartet haben, wenden Sie sich sofort an das Team Ihres Standorts. Ihr Konto können Sie hier prüfen:

    { $link }
security-action = Konto prüfen
security-changed = Ihr Konto wurde geändert
security-password-changed = Ihr Passwort wurde geändert
security-password-set = Ihr Passwort wurde vom Team geändert
security-password-removed = Ihr Passwort wurde entfernt, weil Sie sich mit einem Firmenkonto angemeldet haben
security-factor-on = Die Zwei-Faktor-Authentifizierung wurde eingeschaltet
security-factor-off = Die Zwei-Faktor-Authentifizierung wurde ausgeschaltet
security-factor-removed = Die Zwei-Faktor-Authentifizierung wurde vom Team ausgeschaltet
security-ended-feed = Ihr Kalenderabo ist beendet: Erstellen Sie im Profil einen neuen Link und abonnieren Sie ihn.
security-ended-tokens = API-Tokens aus der Zeit vor der Bestätigung Ihrer Adresse sind beendet.
security-ended-factor = Die Zwei-Faktor-Authentifizierung ist aus, weil Ihre Adresse nicht bestätigt war. Sie können sie wieder einschalten.
security-ended-providers = Firmenkonten mit einer früheren Adresse melden Sie nicht mehr an.
suspended-subject = Ihr Konto bei { $brand } ist gesperrt
suspended =
    Das Team hat Ihr Konto gesperrt. Sie können sich weder anmelden noch buchen. Wenden Sie sich bei Fragen an das Team Ihres Standorts:

    { $link }
suspended-action = Website öffnen
wait-free-subject = Jetzt frei
wait-free = Der Platz, auf den Sie warten, ist frei, aber Sie haben zu dieser Zeit eine andere Buchung. Verschieben Sie diese, wenn Sie den Platz möchten. Er ist nicht für Sie reserviert.
wait-free-passed-over = Der Platz, auf den Sie warten, ist frei, aber die Warteliste konnte ihn nicht wie vereinbart für Sie buchen. Er ist nicht für Sie reserviert, und Sie bleiben auf der Warteliste.
open-bookings = Meine Buchungen ansehen
open-move = Buchung verschieben
wait-blocked-subject = Zu dieser Zeit geschlossen
wait-blocked = Das Team hat den Platz, auf den Sie warten, für diese Zeit ganz oder teilweise gesperrt. Sie bleiben auf der Warteliste, falls er wieder öffnet.
unavailable-running = Das Team hat diesen Platz während Ihrer Buchung gesperrt. Die Buchung ist nicht storniert. Sie können sie auf ihrer Seite beenden oder den Platz wechseln.
wait-mostly-free-subject = Für den größten Teil Ihrer Zeit frei
wait-mostly-free = Dieser Platz ist für den größten Teil der Zeit frei, auf die Sie warten. Buchen Sie ihn, wenn Ihnen das genügt; er ist nicht für Sie reserviert. Sie bleiben auf der Warteliste.
