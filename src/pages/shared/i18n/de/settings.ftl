## The settings page

subject-joining = Registrierung
subject-language = Sprache
subject-legal-links = Rechtliches
subject-websites = Ihre Website
subject-retention = Datenschutz
joining-open = Alle können ein Konto anlegen.
joining-invitation = Nur Eingeladene können ein Konto anlegen.
joining-domains = Wer eine Adresse bei { $domains } hat, kann ein Konto anlegen.
joining-verified = Zum Buchen muss die E-Mail-Adresse bestätigt sein.
default-plan-from = { $plan }. Das gilt ab { $month }.
front-desk-sees-all = Kann alle Mitglieder suchen und ihre Seiten öffnen.
front-desk-sees-bookings = Sieht nur Mitglieder, die am eigenen Standort buchen.
language-state = { $language }, für E-Mails an alle ohne eigene Wahl.
legal-links-none = Datenschutzerklärung, Impressum und Hausordnung sind nicht verlinkt.
websites-none = Keine andere Website zeigt, was frei ist.
websites-which = Websites, die freie Plätze und Ihre Preise zeigen dürfen
websites-hint = Eine pro Zeile. Mit und ohne www zählen sie als zwei. Private Standorte bleiben verborgen.
field-allowed-origins-malformed = Geben Sie jede Website mit ihrer Adresse an, etwa https://example.com, ohne *.
limit-origins = Sie können höchstens 20 Websites angeben.
retention-guests = Gäste werden nach { $days ->
        [one] { $days } Tag
       *[other] { $days } Tagen
    } gelöscht.
retention-anonymized = Buchungen werden nach { $days } Tagen anonymisiert.
retention-kept = Vergangene Buchungen bleiben erhalten.
state-not-set-up = Nicht eingerichtet
branding-own-logo = eigenes Logo
branding-own-color = eigene Farbe
emails-state = Versand über den eigenen Mailserver
emails-some-failed = Einige fehlgeschlagen
devices-state = Anzeigen und Türen: { $count }
imports-state = Mitglieder, Plätze und Buchungen als Tabellen
head-more = Mehr

## The editor of a plan

plan-where = Wo
plan-everywhere = Mitglieder können überall buchen.
plan-only = Nur: { $places }
plan-guests = Gäste
plan-guests-count = Gäste verbrauchen die Tage und Stunden ihrer Gastgeber.
plan-guests-free = Gäste verbrauchen keine Tage und Stunden ihrer Gastgeber.
plan-cap = Obergrenze
plan-cap-hours = Insgesamt höchstens { $hours } Std. im Monat.
plan-cap-none = Für alle Stunden zusammen gibt es keine Obergrenze.

## Invitations

invite-emails = E-Mail-Adressen
invite-emails-hint = Eine oder mehrere; jede erhält eine Einladung per E-Mail. Ohne Adresse entsteht ein Link, den viele Personen nutzen können.
invite-emails-hint-no-mail = Eine oder mehrere; für jede entsteht ein Link zum Weitergeben. Ohne Adresse entsteht ein Link, den viele Personen nutzen können.
invite-malformed = „{ $text }“ ist keine E-Mail-Adresse. Niemand wurde eingeladen.

## Today and statistics

attention = Zu erledigen
attention-more = { $count } weitere
attention-failed-emails = Einige E-Mails konnten nicht gesendet werden
attention-setup = Einrichtung abschließen
attention-failed-webhooks = Ein Webhook schlägt fehl
attention-without-plan = { $count ->
        [one] { $count } Person hat
       *[other] { $count } Personen haben
    } keinen Tarif und kein Monatslimit
recent-days = Gebuchte Plätze und Räume pro Tag
occupancy-today = Heute gebuchte oder feste Plätze: { $share } % · { $taken } von { $all }

## The list of bookings

bookings-none-so-far = Bisher kein Treffer. „Mehr anzeigen“ sucht weiter.
outside-customer = Externer Kunde
book-for-customer = Für externe Kunden buchen
