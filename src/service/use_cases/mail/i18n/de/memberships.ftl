## Teams, passes and overage

row-overage = Kontingent
booking-overage = Dieser Tag geht über Ihr Kontingent hinaus. Der Rest zählt als Mehrverbrauch.
team-invitation-subject = Eine Einladung in ein Team bei { $brand }
team-invitation =
    Sie sind in das Team { $team } bei { $brand } eingeladen. Melden Sie sich mit dieser Adresse an oder legen Sie damit ein Konto an, und antworten Sie innerhalb von 14 Tagen:

    { $link }

    Wenn Sie diese E-Mail nicht erwartet haben, können Sie sie ignorieren.
team-invitation-action = Einladung ansehen
pass-given-subject = Sie haben einen neuen Pass für { $brand }
pass-given =
    Sie haben einen neuen Pass: { $pass }. Er wird verwendet, wenn Sie mehr buchen, als Ihr Tarif und Ihr Team abdecken. So viel ist übrig:

    { $link }
pass-given-action = Restguthaben ansehen
pass-days = { $count ->
    [one] { $count } Tag
    *[other] { $count } Tage
    }
pass-hours = { $count ->
    [one] { $count } Stunde
    *[other] { $count } Stunden
    }
pass-unlimited = unbegrenzt
pass-until = gültig bis { $date }
member-notice-subject = Ein Mitglied hat gekündigt
member-notice =
    { $name } hat bei { $brand } gekündigt. Der letzte Tag ist { $date }. Auf der Seite des Mitglieds können Sie ihn ändern oder zurücknehmen:

    { $link }
member-notice-action = Mitglied öffnen
member-deleted-subject = Ein Mitglied hat sein Konto gelöscht
member-deleted =
    { $name } hatte einen Tarif bei { $brand } und hat das Konto gelöscht. Die Gebühren werden bis { $date } berechnet:

    { $link }
member-deleted-action = Monatsabschluss öffnen
newcomer-waits-subject = Jemand wartet auf die Zulassung
newcomer-waits =
    { $address } hat sich bei { $brand } registriert. Bis zur Zulassung öffnet die Person keine Tür und erhält keine Ankunftshinweise:

    { $link }
newcomer-waits-action = Seite öffnen
newcomer-joined-subject = Jemand ist über einen Link beigetreten
newcomer-joined =
    { $address } ist { $brand } über Ihren Link beigetreten und darf hinein. Auf der Seite der Person können Sie das zurücknehmen:

    { $link }
newcomer-joined-action = Seite öffnen
newcomer-admitted-subject = Jemand hat sich registriert
newcomer-admitted =
    { $address } hat sich bei { $brand } registriert und ist zugelassen. Auf der Seite der Person können Sie das zurücknehmen:

    { $link }
newcomer-admitted-action = Seite öffnen
admitted-subject = Sie sind zugelassen
admitted =
    Das Personal hat Sie bei { $brand } zugelassen. Ihre bestätigten Buchungen lassen Sie jetzt hinein:

    { $link }
admitted-action = Meine Buchungen öffnen
token-expiring-subject = Ein API-Token läuft bald ab
token-expiring =
    Ihr API-Token { $token } bei { $brand } läuft am { $date } ab. Wenn ein Programm es noch verwendet, geben Sie ihm vorher ein neues:

    { $link }
token-expiring-action = Meine Tokens öffnen
taken-back-subject = Ihre Zulassung wurde zurückgenommen
taken-back =
    Das Personal hat Ihre Zulassung bei { $brand } zurückgenommen. Ihre kommenden Buchungen lassen Sie nicht mehr hinein und kosten nichts:

    { $link }
taken-back-action = Meine Buchungen öffnen
not-admitted = Sie sind nicht zugelassen, daher lässt diese Buchung allein Sie nicht hinein. Fragen Sie das Personal.
