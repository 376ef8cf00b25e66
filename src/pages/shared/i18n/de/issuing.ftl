## Issued invoices

invoice-now = Jetzt abrechnen
invoice-back = Zurück
invoices-issued = Rechnungen
invoices-none = Noch keine ausgestellt.
invoice-numbered = Rechnung { $number }
credit-note-numbered = Rechnungskorrektur { $number }
invoice-dates = Datum: { $date } · fällig: { $due }
invoice-is-net = Nettobeträge. Die Rechnung, die Sie erhalten, enthält zusätzlich die Steuer.
invoice-covers = Zeitraum
invoice-covers-usual = Alles, was dieser Monatsabschluss abrechnen würde
invoice-covers-until = Alles bis Ende { $month }
invoice-gets-number = Sie erhält die Nummer { $number }.
invoice-is-final = Eine ausgestellte Rechnung lässt sich nicht ändern. Die nächste korrigiert sie.
invoice-preview-again = Vorschau aktualisieren
invoice-issue = Rechnung ausstellen
credit-note-issue = Rechnungskorrektur ausstellen
invoice-issued = Ausgestellt. Exportieren Sie sie für Ihre Buchhaltung, die sie versendet.
invoice-nothing-due = Es ist nichts fällig, was nicht schon auf einer Rechnung steht.
invoice-no-address = Sie hat keine Postanschrift. Ergänzen Sie diese zuerst, falls nötig: Eine ausgestellte Rechnung behält ihren Empfänger.
invoice-team-hint = Ein Team erhält die Posten seiner Mitglieder nur, wenn es laut seiner Seite für sie zahlt.
invoice-unpriced = Positionen ohne Preis, die im Entwurf bleiben: { $count }.
invoice-never-changes = Sie ändert sich nie. Ist sie falsch, korrigieren Sie Buchung oder Tarif, oder erfassen Sie eine Gutschrift, und rechnen Sie erneut ab. Sie steht auch in der Datei ihres Monats:
invoice-not-sent = Mesto versendet sie nicht und erfasst keine Zahlung. Importieren Sie ihre Datei in Ihr Buchhaltungsprogramm, das beides tut.
invoice-issued-early = Vorab abgerechnet
invoice-left = Noch abzurechnen
invoices-early = Vor dem Abschluss ausgestellt: { $count }
invoices-without-early = Ohne die vor dem Abschluss ausgestellten Rechnungen
export-invoices = Rechnungen exportieren
export-other-formats = Andere Formate
export-lacking = { $file }, ohne { $count } zur Erfassung von Hand
field-program-lacks-invoices = In der Datei würden Rechnungen fehlen, die Ihr Programm nicht importieren kann. Die Prüfliste nennt sie.
field-total-changed = Die Rechnung hat sich geändert. Prüfen Sie sie vor dem Ausstellen noch einmal.
field-date-invoiced-elsewhere = Diesen Monat hat Ihr früheres Programm abgerechnet. Wählen Sie ein späteres Datum.
field-number-prefix-wrong-year = Das Vorjahr hat einen offenen Monat, dessen Rechnungen dieses Jahr erhielten. Schließen Sie ihn zuerst ab, oder schreiben Sie {"{"}year{"}"} für das Jahr.
problem-nothing-to-invoice = Es gibt nichts abzurechnen
problem-nothing-to-invoice-why = Alles Fällige steht schon auf einer Rechnung.
problem-already-invoiced = Für diesen Monat wurde schon eine Rechnung ausgestellt
problem-already-invoiced-why = Er behält daher seine Währung und kann nicht als anderswo abgerechnet gelten.
kind-invoice-issued = Rechnung ausgestellt
check-credited-twice = Eine Gebühr wird neben einer Gutschrift erstattet
check-credited-twice-why = Galt die Gutschrift denselben Tagen, werden sie doppelt erstattet.
check-show-credit = Gutschrift zeigen
review-fee-not-paid-by-team = Das Team erhält die Gebühr für { $month } nicht: Eine ganze Monatsgebühr bleibt bei dem, der am ersten Tag zahlt. Damit das Team zahlt, lassen Sie das Team und die Zugehörigkeit am 1. beginnen.
erase-invoices-kept-years = Rechnungen behalten Namen und Rechnungsdaten für die Buchhaltung { $count } Jahre lang.
erase-invoices-kept-days = Rechnungen behalten Namen und Rechnungsdaten { $count } Tage lang.

## Moving in

invoicing-moving-in = Früheres Programm
moving-in-question = Bis wann hat Ihr früheres Programm die Gebühren abgerechnet?
moving-in-hint = Mesto rechnet Ihre bisherigen und importierten Mitglieder ab dem Tag danach ab. Ohne früheres Programm überspringen Sie dies.
moving-in-why = Einige Mitglieder haben vor diesem Monat begonnen. Was ein anderes Programm abgerechnet hat, fällt hier nicht noch einmal an.
moving-in-is = Ihr früheres Programm hat die Gebühren bis { $date } abgerechnet
moving-in-none = Keines: Mesto rechnet alle Gebühren ab
import-field-billing-name = Name auf Rechnungen
import-field-billing-address = Rechnungsadresse
import-field-billing-postcode = Postleitzahl
import-field-billing-city = Ort
import-field-billing-country = Land
import-field-vat-number = USt-IdNr.
import-field-billing-reference = Rechnungsreferenz
import-unread-columns = Nicht importiert: { $headers }.

## Offices

offices = Büros
office-team = Oder ein Team, das den Platz mietet
office-team-hint = Seine Mitglieder haben Zutritt und buchen kostenlos. Der Monatspreis steht auf seiner Rechnung. Legen Sie ihn unter Preis fest.
field-team-conflict = Nennen Sie ein Mitglied oder ein Team, nicht beides.
problem-rented-by-month = Dieser Raum wird monatsweise vermietet
problem-rented-by-month-why = Er hat keinen Stundenpreis. Das Personal kann ihn zu einem vereinbarten Betrag buchen.
kind-office-changed = Vermietung eines Büros geändert

## Notice

notice = Mitgliedschaft kündigen
notice-earliest = Frühestens { $date }.
notice-why = Die Gebühren fallen bis zu diesem Tag an, und spätere Buchungen werden storniert. Das Personal wird informiert, und nur es kann die Kündigung zurücknehmen.
notice-give = Jetzt kündigen
erase-ends-membership = Ihre Mitgliedschaft endet mit dem Konto. Sie schulden noch diesen Monat oder die Zeit bis zum letzten Tag Ihrer Kündigung, und das Personal wird informiert.
notice-given = Sie haben gekündigt. Ihr letzter Tag ist { $date }.
problem-notice-too-early = Ihre Mitgliedschaft kann nicht so früh enden
problem-notice-too-early-why = Wählen Sie das Ende dieses Monats oder einen späteren Tag, nicht innerhalb einer festen Laufzeit.
problem-already-leaving = Ihre Mitgliedschaft hat schon einen letzten Tag
problem-already-leaving-why = Nur das Personal kann ihn ändern.
problem-fixed-term = Ihr Tarif hat eine feste Laufzeit
problem-fixed-term-why = Bitten Sie das Personal, ihn zu beenden oder Ihr Konto zu löschen.
kind-notice-email-due = Inhaber über Kündigung informiert

## A new member

new-member = Neues Mitglied
new-member-invite = Link zum Festlegen eines Passworts per E-Mail senden
new-member-add = Mitglied anlegen
new-member-add-and-invoice = Anlegen und abrechnen
