## The menu and the overview

menu = Menü
menu-reports = Berichte
menu-set-up = Einrichten
menu-space = Standort
menu-places = Räume und Plätze
menu-floor-plans = Grundrisse
menu-system = System

## Today

today-late = Verspätet
walk-in-host = Gastgeber (optional)

## Messages after an action, which the audit log uses too

notice-booked = { $desk } für { $name } gebucht: { $when }
notice-seated = { $name } sitzt an { $desk }: { $when }
notice-checked-in = { $name } ist an { $desk } eingecheckt.
notice-check-in-undone = Check-in von { $name } an { $desk } zurückgenommen.
notice-cancelled = Buchung von { $desk } für { $name } storniert: { $when }
notice-restored = Buchung von { $desk } für { $name } wiederhergestellt: { $when }
notice-assigned = { $desk } ist { $name } fest zugewiesen.
notice-unassigned = { $desk } ist { $name } nicht mehr zugewiesen.
audit-moved = Buchung von { $name } auf { $desk } geändert: { $when }
audit-no-show = { $name } hat nicht eingecheckt, { $desk } wurde freigegeben.
audit-imported = Importierte Buchungen: { $value }
audit-proof = Vollständigkeit des Protokolls prüfen

## Booking rules

rule-no-limit = Unbegrenzt
rule-none = Keine
rule-usual = Standard
rule-no-check-in = Kein Check-in
means-days-ahead = Mitglieder können bis zu { $count ->
        [one] { $count } Tag
       *[other] { $count } Tage
    } im Voraus buchen.
means-shortest = Eine Buchung ist mindestens { $time } lang.
means-longest = Eine Buchung ist höchstens { $time } lang.
means-notice = Sie muss { $time } vor Beginn erfolgen.
means-cancel-notice = Sie kann bis { $time } vor Beginn storniert werden.
means-buffer = Zwischen zwei Mitgliedern bleibt ein Platz { $time } frei.
means-open-bookings = Ein Mitglied kann { $count ->
        [one] { $count } anstehende Buchung
       *[other] { $count } anstehende Buchungen
    } haben.
means-daily-hours = Ein Mitglied kann { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    } pro Tag buchen.
means-weekly-hours = Ein Mitglied kann { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    } pro Woche buchen.
means-guests = Ein Mitglied kann für { $count ->
        [one] { $count } Gast
       *[other] { $count } Gäste
    } gleichzeitig buchen.
means-check-in = Ohne Check-in wird der Platz { $time } nach Beginn freigegeben.
means-check-in-opens = Der Check-in öffnet { $time } vor Beginn.
zone-rules = Regeln einer Zone
rules-ahead = Vorlauf
rules-length = Dauer
rules-length-unset = Es ist keine Mindest- oder Höchstdauer festgelegt.
rules-for-rooms = Nur für Räume legen Sie es auf der Seite eines Raums fest und übernehmen es für alle Räume.
rules-cancelling = Stornieren
rules-cancelling-unset = Mitglieder können bis zum Beginn stornieren.
rules-check-in = Check-in
rules-check-in-unset = Niemand muss einchecken.
rules-gap = Puffer
rules-gap-unset = Zwischen Buchungen gibt es keinen Puffer.
rules-limits = Grenzen
rules-limits-unset = Ein Mitglied kann beliebig viele Buchungen haben.
rules-guests = Gäste
rules-guests-unset = Nur das Personal kann für Gäste buchen.
rules-approval = Bestätigung
rules-approval-unset = Buchungen sind sofort bestätigt.
rules-except = Eine andere Regel gilt für: { $places }.
rules-public = Externe
rules-public-unset = Ohne Konto kann man keine Räume anfragen.
rules-discard = Abbrechen
zone-as-space = Wie der Standort: { $value }
zone-yes = Ja
zone-no = Nein
arrival-title = Hinweise zur Ankunft
arrival-who = Zugelassene Mitglieder, ihre Gäste und externe Kunden erhalten dies mit einer bestätigten Buchung, per E-Mail und auf deren Seite. Wer einen Platz oder ein Büro hat, sieht es auf der Startseite. Teilnehmende und Kalender erhalten es nicht.
arrival-who-no-mail = Zugelassene Mitglieder, ihre Gäste und externe Kunden erhalten dies mit einer bestätigten Buchung, auf deren Seite. Wer einen Platz oder ein Büro hat, sieht es auf der Startseite. Teilnehmende und Kalender erhalten es nicht.
holidays-after-hours = Speichern Sie zuerst die Zeiten, dann die freien Tage.
