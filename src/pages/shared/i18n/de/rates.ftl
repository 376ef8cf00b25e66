## Standard rates, plans as sentences, and passes on the price list

rates = Standardpreise
rates-why = Für Zeit, die kein Tarif und kein Pass enthält. Alle Preise sind netto.
rates-begin = Standardpreise gelten ab { $month }. Frühere Monate behalten die Regeln, mit denen sie begonnen haben.
rate-of-rooms = Besprechungsräume kosten { $price }.
rate-of-desks = Arbeitsplätze kosten { $price }.
rate-of-parking = Parkplätze kosten { $price }.
rate-planned = Geplant: { $price }.
rate-none = { $kinds }: kein Standardpreis.
rate-own-price = { $name } kostet { $price }.
rate-more-own-prices = Weitere mit eigenem Preis: { $count }.
rate-hint = Er gilt für alles, was ab jetzt gebucht wird. Ohne Betrag gibt es keinen Standardpreis.
rate-correct = Für bestehende Buchungen korrigieren
setup-rates-hint = Sollen Personen ohne Tarif zahlen, tragen Sie unter „Tarife und Preise“ Standardpreise ein.
price-for-day = Einen Tag
price-a-day = { $amount } pro Tag
price-change-hint = Bleibt das Feld leer, behält Gebuchtes und Verkauftes seinen Preis, und eine Gebühr ändert sich ab diesem Monat, oder ab dem nächsten, wenn dieser abgerechnet ist. Ein begonnener Monat korrigiert alles seitdem.
review-price-corrected = Preis von { $code } korrigieren
review-price-corrected-why = Das ändert ab { $month } auch, was schon gebucht oder verkauft ist. Soll der Preis nur für neue Buchungen gelten, gehen Sie zurück und lassen Sie den Monat leer.
review-extra-without-plan = Ab { $date } gibt es keinen Tarif mehr, aber { $extra } läuft weiter und wird berechnet.
place-price-hint = Ein Stundenpreis ersetzt den Standardpreis. Der eigene Preis eines Tarifs für weitere Zeit geht beiden vor.
place-at-rate = Es gilt der Standardpreis: { $price }.
place-paid-by-all = Ihn zahlen externe Kunden, und Mitglieder für Zeit, die kein Tarif und kein Pass enthält.
place-paid-by-outsiders = Ihn zahlen nur externe Kunden. Mitglieder zahlen ihn, sobald es einen Standardpreis pro Stunde gibt.
plan-price = Preis
plan-included = Jeden Monat
plan-name = Name
plan-guests-at-rate = Gäste kosten den Standardpreis, auf der Rechnung ihrer Gastgeber.
included = Enthält { $list }.
included-then = Enthält { $list }; { $more }.
included-not = { $kinds }: der Standardpreis.
included-and = { $first } und { $last }
included-desk = am Arbeitsplatz
included-room = im Besprechungsraum
included-parking = auf dem Parkplatz
included-days = { $count ->
    [one] { $count } Tag { $place }
   *[other] { $count } Tage { $place }
}
included-hours = { $count ->
    [one] { $count } Stunde { $place }
   *[other] { $count } Stunden { $place }
}
included-all-days = beliebig viele Tage { $place }
included-all-hours = beliebig viele Stunden { $place }
included-more-at-rate = mehr kostet den Standardpreis
included-more-costs = mehr kostet { $price }
included-more-refused = mehr kann nicht gebucht werden
included-more-unpriced = mehr kann gebucht werden und hat keinen Preis
beyond = Danach
beyond-rate = Der Standardpreis
beyond-allowed = Mehr, auf Rechnung
beyond-own-price = Ein eigener Preis
beyond-nothing = Nicht mehr
beyond-unlimited = Kein Limit: alles enthalten
beyond-price = Nettopreis pro Tag oder Stunde
beyond-codes = Codes für Rechnungen
beyond-code = Code der Zeile { $row }
field-price-unused = Diesen Preis würde niemand zahlen. Wählen Sie „Ein eigener Preis“, oder lassen Sie ihn leer.
field-amount-unlimited = Lassen Sie das Feld für „kein Limit“ leer, oder wählen Sie, was danach gilt.
field-amount-needed = Geben Sie an, wie viel enthalten ist, oder 0.
field-currency-unknown-value = Diese Währung gibt es nicht. Geben Sie ihre drei Buchstaben ein, z. B. EUR, USD oder JPY.
field-is-a-pass = Das ist ein Pass. Vergeben Sie ihn auf der Seite des Mitglieds, damit es die Tage oder Stunden erhält.
field-not-a-pass = Dieser Pass steht nicht mehr auf der Preisliste.
listed-pass = Es ist ein Pass für Tage oder Stunden
listed-pass-days = Gültig für (Tage)
listed-pass-valid = { $count ->
    [one] { $pass }, { $count } Tag gültig
   *[other] { $pass }, { $count } Tage gültig
}
listed-pass-hint = Das Personal vergibt ihn auf der Seite eines Mitglieds. Gilt er nur einige Tage, kann die Menge für „unbegrenzt“ leer bleiben.
pass-give-other = Einen vergeben, der nicht auf der Preisliste steht
check-no-rate = Mitglieder haben Räume mit Preis kostenlos gebucht
check-no-rate-why = Ohne Standardpreis sind Räume für Mitglieder kostenlos, deren Tarif oder Team keine Raumstunden hat.
check-set-rate = Standardpreis festlegen
check-extra-without-plan = Ein monatliches Extra läuft nach dem Ende des Tarifs weiter
review-prices = Diese Preise ändern sich für neue Buchungen, soweit die Zeit nicht enthalten ist.
review-without-plan = Ohne Tarif
review-total-of-team = Nettosumme, bezahlt von { $team }
price-now-and-next = Jetzt { $present }, dann { $next }. Bleibt das Feld leer, gilt beides weiter.
price-is-invoiced = Die Gebühren dieses Monats sind abgerechnet. Ein neuer Preis gilt daher ab { $month }.
beyond-unpriced = Manche Zeit wurde gebucht, bevor sie einen Preis hatte. Ein hier eingetragener Preis gilt auch für sie.
price-day-amount = Höchstens pro Tag und Buchung (optional)
field-not-hourly = Das gibt es nur für einen Stundenpreis. Bitte leer lassen.
field-below-hour = Ein Tag kann nicht weniger kosten als eine Stunde.
field-above-day-amount = Das ist mehr als der Höchstpreis eines Tages. Dieser muss zuerst beim Raum oder beim Standardpreis erhöht werden.
beyond-percent-off = Rabatt in % (optional)
field-discount-unused = Diesen Rabatt bekäme niemand. Bitte unter „Danach“ den ersten Eintrag wählen oder das Feld leer lassen.
discount-desk = { $percent } % Rabatt auf jeden Arbeitsplatz
discount-room = { $percent } % Rabatt auf jeden Raum
discount-of-kinds = { $percent } % Rabatt ({ $kinds })
discount-then = danach { $discount }
rate-of-team = { $name }: { $discount }.
rate-more-teams = Weitere Rabatte von Teams: { $count }.
rates-agreed = Für eine einzelne Buchung kann das Personal einen anderen Betrag vereinbaren.
included-more-at-own-price = mehr kostet den Preis des Platzes oder Raums
place-paid-beyond-plans = Das zahlen nur externe Kunden, und Mitglieder über die Stunden ihres Tarifs oder Teams hinaus. Mit einem Standardpreis pro Stunde zahlen es alle.
