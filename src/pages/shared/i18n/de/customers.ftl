# Outside customers

customers = Externe Kunden
customers-why = Personen ohne Konto, die gebucht haben. Wählen Sie im Buchungsformular „Für einen externen Kunden“, um für sie zu buchen.
customers-none = Kein Kunde gefunden.
customer-find = Name oder Adresse
customer-last = Neueste Buchung
customer-last-booking = neueste Buchung { $date }
customer-new = Neuer Kunde
customer-known = Das kommt auf die Rechnung von { $name }; dieser Kunde ist schon bekannt.
customer-another = Das ist ein anderer Kunde mit eigener Rechnung
customer-gets-link = Der Kunde erhält per E-Mail einen Link zum Einchecken. Der Link zeigt Titel und Agenda.
customer-no-link = Der Kunde erhält keinen Link per E-Mail. Die Buchung bleibt daher auch ohne Check-in bestehen.
customer-no-mail-server = E-Mail ist hier nicht eingerichtet, daher erhält der Kunde keinen Link. Die Buchung bleibt auch ohne Check-in bestehen.
customer-correct = Name oder Adresse berichtigen
undelivered = E-Mail nicht zugestellt
undelivered-to = Eine E-Mail an { $name } wurde nicht zugestellt
undelivered-advice = Prüfen Sie die Adresse, oder melden Sie sich auf anderem Weg.
customer-correct-why = In einer Serie gilt das für alle Termine. Eine neue Adresse erhält die Bestätigung, und der Link an die alte wird ungültig.
customer-correct-why-no-mail = In einer Serie gilt das für alle Termine.
customer-all-bookings = Seite des Kunden
customer-change-hint = Die Buchungen werden angepasst. Eine neue Adresse erhält die Bestätigungen, und Links an die alte werden ungültig.
customer-change-hint-no-mail = Die Buchungen werden angepasst.
customer-merge = Mit anderem Kunden zusammenführen…
customer-merge-title = { $name } mit einem anderen Kunden zusammenführen
customer-merge-why = Der gewählte Kunde bleibt und erhält die Buchungen und Extras aller offenen Monate. Abgeschlossene Rechnungen ändern sich nicht. Das lässt sich nicht rückgängig machen.
customer-merge-into = Mit { $name } zusammenführen
customer-erase = Diesen Kunden löschen…
customer-erase-why = Die anstehenden Buchungen werden ohne E-Mail storniert. Name und Adresse bleiben nur auf Rechnungen, solange Ihre Einstellungen Namen dort aufbewahren. Das lässt sich nicht rückgängig machen.
customer-erase-confirm = Endgültig löschen
admin-done-customer-erased = Der Kunde ist gelöscht.
admin-done-customer-merged = Die Kunden sind zusammengeführt.
kind-customer-changed = Externer Kunde berichtigt
kind-customers-merged = Externe Kunden zusammengeführt
kind-customer-erased = Externer Kunde gelöscht
override-displaces = { $name } hat hier zu dieser Zeit eine Serie ({ $rule }). Wenn Sie buchen, fällt dieser Termin aus.

# The page of a customer's link

customer-questions = Fragen? Schreiben Sie an
customer-cancel = Diese Buchung stornieren
customer-cancel-date = Diesen Termin stornieren
customer-cancel-confirm = Ja, stornieren
