# Titles and explanations of problems. Model-translated: no native speaker has reviewed it.

problem-malformed-json = Ungültige Anfrage
problem-malformed-json-why = Die Anfrage hat nicht das erwartete Format.
problem-malformed-toml = Ungültige Anfrage
problem-malformed-toml-why = Die Anfrage hat nicht das erwartete Format.
problem-invalid-query = Ungültiger Link
problem-invalid-query-why = Ein Teil der URL ist ungültig.
problem-invalid-header = Ungültige Anfrage
problem-invalid-header-why = Ein Teil der Anfrage ist ungültig.
problem-invalid-cursor = Diese Seite ist nicht mehr verfügbar
problem-invalid-cursor-why = Gehen Sie zurück zur ersten Seite der Liste.
problem-cursor-expired = Die Daten wurden inzwischen wiederhergestellt
problem-cursor-expired-why = Gehen Sie zurück zur ersten Seite der Liste.
problem-bad-request = Ungültige Anfrage
problem-bad-request-why = Die Anfrage hat nicht das erwartete Format.
problem-invalid-fields = Bitte prüfen Sie Ihre Angaben
problem-invalid-fields-why = Einige Felder fehlen oder sind ungültig.
problem-unauthenticated = Bitte melden Sie sich an
problem-unauthenticated-why = Für diese Seite müssen Sie angemeldet sein.
problem-token-expired = Bitte melden Sie sich erneut an
problem-token-expired-why = Ihre Sitzung ist abgelaufen.
problem-bad-credentials = Anmeldung fehlgeschlagen
problem-bad-credentials-why = E-Mail-Adresse oder Passwort ist falsch.
problem-second-factor-required = Anmeldecode eingeben
problem-second-factor-required-why = Geben Sie den Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.
problem-code-rejected = Ungültiger Code
problem-code-rejected-why = Dieser Code ist falsch oder wurde schon verwendet. Warten Sie auf den nächsten und versuchen Sie es erneut.
problem-insufficient-scope = Zugriff verweigert
problem-insufficient-scope-why = Dieses Token hat dafür keine Berechtigung.
problem-sign-in-too-old = Zum Fortfahren erneut anmelden
problem-sign-in-too-old-why = Aus Sicherheitsgründen braucht diese Änderung eine frische Anmeldung.
problem-guests-not-allowed = Hier können Sie nicht für Gäste buchen
problem-guests-not-allowed-why = Bitten Sie den Empfang, für Ihren Gast zu buchen.
problem-email-unverified = Ihre E-Mail-Adresse ist nicht bestätigt
problem-email-unverified-why = Fordern Sie in Ihrem Profil eine Bestätigungs-E-Mail an und öffnen Sie den Link darin.
problem-email-unverified-of-guest = Diese Adresse ist nicht bestätigt
problem-email-unverified-of-guest-why = Jemand hat diese Adresse registriert, ohne sie zu bestätigen; das Konto könnte einem Fremden gehören. Bitten Sie die Person, sie zuerst zu bestätigen. Wartet das Konto auf die Zulassung und wissen Sie, wem es gehört, lassen Sie es unter „Heute“ zu.
problem-mail-off = E-Mail ist ausgeschaltet
problem-mail-off-why = Diese Website versendet keine E-Mails und kann Ihnen daher keinen Link senden. Wenden Sie sich an einen Administrator.
problem-invitation-needed = Einladung erforderlich
problem-invitation-needed-why = Sie brauchen eine Einladung, um ein Konto zu erstellen.
problem-email-domain-refused = E-Mail-Domain nicht erlaubt
problem-email-domain-refused-why = Verwenden Sie die E-Mail-Adresse einer zugelassenen Organisation.
problem-invite-invalid = Ungültige Einladung
problem-invite-invalid-why = Diese Einladung wurde schon verwendet, ist abgelaufen oder gilt für eine andere E-Mail-Adresse.
problem-second-factor-on = Zwei-Faktor-Authentifizierung ist bereits aktiv
problem-second-factor-on-why = Deaktivieren Sie sie zuerst.
problem-token-invalid = Dieser Link ist nicht mehr gültig
problem-token-invalid-why = Er wurde schon verwendet, ist abgelaufen oder wurde durch einen neueren ersetzt.
problem-email-already-verified = Ihre E-Mail-Adresse ist bereits bestätigt
problem-email-already-verified-why = Sie müssen nichts weiter tun.
problem-session-unknown = Bitte melden Sie sich erneut an
problem-session-unknown-why = Ihre Sitzung wurde beendet.
problem-refresh-token-reused = Bitte melden Sie sich erneut an
problem-refresh-token-reused-why = Sie wurden aus Sicherheitsgründen abgemeldet.
problem-form-refused = Dieses Formular ist abgelaufen
problem-form-refused-why = Sie haben sich nach dem Öffnen an- oder abgemeldet, oder es wurde von einer anderen Website gesendet.
problem-forbidden = Zugriff verweigert
problem-forbidden-why = Dafür fehlt Ihnen die Berechtigung.
problem-not-found = Seite nicht gefunden
problem-not-found-why = Diese Seite gibt es nicht oder Sie haben keinen Zugriff darauf.
problem-method-not-allowed = Seite nicht verfügbar
problem-method-not-allowed-why = Diese Seite unterstützt diese Art von Anfrage nicht.
problem-request-timeout = Zeit überschritten
problem-request-timeout-why = Ihre Anfrage hat zu lange gebraucht, um uns zu erreichen.
problem-payload-too-large = Anfrage zu groß
problem-payload-too-large-why = Die gesendeten Daten überschreiten die erlaubte Größe.
form-too-large = Dieses Formular ist zu groß zum Senden
form-too-much-text = Eines der Felder enthält viel zu viel Text: Ein Formular fasst insgesamt { $size } kB. Gehen Sie zurück, kürzen Sie den Text und senden Sie es erneut.
form-too-many-fields = Es ist zu viel ausgefüllt oder ausgewählt: Die Höchstzahl an Werten in einem Formular ist { $max }. Gehen Sie zurück und senden Sie weniger auf einmal.
problem-uri-too-long = URL zu lang
problem-uri-too-long-why = Prüfen Sie den Link und versuchen Sie es erneut.
problem-unsupported-media-type = Ungültige Anfrage
problem-unsupported-media-type-why = Diese Seite nimmt nur Formulare an.
problem-header-too-large = Anfrage zu groß
problem-header-too-large-why = Die Header der Anfrage sind zu lang. Löschen Sie die Cookies dieser Website.
problem-space-closed = Keine Buchungen möglich
problem-space-closed-why = Dieser Standort nimmt zurzeit keine Buchungen an.
problem-desk-inactive = Außer Betrieb
problem-desk-inactive-why = Eine Buchung ist zurzeit nicht möglich.
problem-stale-schedule = Die Zeiten haben sich geändert
problem-stale-schedule-why = Während Sie gebucht haben, wurden die Öffnungszeiten oder Buchungsregeln geändert. Prüfen Sie die Zeiten und versuchen Sie es erneut.
problem-off-grid = Beginn oder Ende ungültig
problem-off-grid-why = Wählen Sie Zeiten, die zu den Zeitfenstern dieses Standorts passen.
problem-outside-opening-hours = Außerhalb der Öffnungszeiten
problem-outside-opening-hours-why = Der Standort ist in dieser Zeit ganz oder teilweise geschlossen.
problem-closed = An diesem Tag geschlossen
problem-closed-why = Bitte wählen Sie ein anderes Datum.
problem-in-the-past = Diese Zeit ist vorbei
problem-in-the-past-why = Bitte wählen Sie einen späteren Beginn.
problem-too-short-notice = Zu kurzfristig
problem-too-short-notice-why = An diesem Standort müssen Sie früher buchen.
problem-too-far-ahead = Zu weit im Voraus
problem-too-far-ahead-why = Dieser Tag ist noch nicht buchbar.
problem-too-long = Buchung zu lang
problem-too-long-why = Das ist länger, als eine Buchung hier sein darf. Wählen Sie eine kürzere Zeit oder eine andere Zone.
problem-too-short = Buchung zu kurz
problem-too-short-why = Die Mindestdauer beträgt { $slots } Zeitfenster.
problem-quota-exceeded = Buchungslimit erreicht
problem-quota-exceeded-why = { $kind ->
    [guests] Das Limit für anstehende Gastbuchungen liegt bei { $max }.
    [hours_per_month] { $max ->
        [one] Ihr Tarif umfasst { $max } Stunde pro Monat.
       *[other] Ihr Tarif umfasst { $max } Stunden pro Monat.
    } Diese Buchung würde das überschreiten.
    [hours_per_day] { $max ->
        [one] Hier können Sie bis zu { $max } Stunde pro Tag buchen.
       *[other] Hier können Sie bis zu { $max } Stunden pro Tag buchen.
    }
    [room_hours_per_day] { $max ->
        [one] In allen Räumen zusammen können Sie bis zu { $max } Stunde pro Tag buchen.
       *[other] In allen Räumen zusammen können Sie bis zu { $max } Stunden pro Tag buchen.
    }
    [hours_per_week] { $max ->
        [one] An diesem Standort können Sie bis zu { $max } Stunde pro Woche buchen.
       *[other] An diesem Standort können Sie bis zu { $max } Stunden pro Woche buchen.
    }
   *[other] { $max ->
        [one] An diesem Standort können Sie { $max } anstehende Buchung haben. Stornieren Sie sie oder warten Sie, bis sie endet.
       *[other] An diesem Standort können Sie bis zu { $max } anstehende Buchungen haben. Stornieren Sie eine oder warten Sie, bis eine endet.
    }
}
problem-quota-exceeded-of-guest = Dieses Mitglied hat sein Buchungslimit erreicht
problem-quota-exceeded-of-guest-why = { $kind ->
    [guests] Das Limit für anstehende Gastbuchungen liegt bei { $max }.
    [hours_per_month] Die Monatsstunden des Tarifs ({ $max }) reichen für diese Buchung nicht aus.
    [hours_per_day] { $max ->
        [one] Jedes Mitglied kann hier bis zu { $max } Stunde pro Tag buchen.
       *[other] Jedes Mitglied kann hier bis zu { $max } Stunden pro Tag buchen.
    }
    [room_hours_per_day] { $max ->
        [one] Jedes Mitglied kann in allen Räumen zusammen bis zu { $max } Stunde pro Tag buchen.
       *[other] Jedes Mitglied kann in allen Räumen zusammen bis zu { $max } Stunden pro Tag buchen.
    }
    [hours_per_week] { $max ->
        [one] Jedes Mitglied kann an diesem Standort bis zu { $max } Stunde pro Woche buchen.
       *[other] Jedes Mitglied kann an diesem Standort bis zu { $max } Stunden pro Woche buchen.
    }
   *[other] { $max ->
        [one] Jedes Mitglied kann an diesem Standort { $max } anstehende Buchung haben.
       *[other] Jedes Mitglied kann an diesem Standort bis zu { $max } anstehende Buchungen haben.
    }
}
problem-no-membership = Keine Mitgliedschaft an diesem Tag
problem-no-membership-why = Ihre Mitgliedschaft ist an diesem Tag pausiert oder beendet. Wenden Sie sich an den Empfang.
problem-no-membership-of-guest-why = Die Mitgliedschaft dieser Person ist an diesem Tag pausiert oder beendet.
problem-not-in-plan = Nicht in Ihrem Tarif enthalten
problem-not-in-plan-why = Ihr Tarif umfasst diesen Tag, diesen Standort, diese Zone oder diese Art von Platz nicht.
problem-not-in-plan-of-guest = Nicht im Tarif dieses Mitglieds enthalten
problem-not-in-plan-of-guest-why = Der Tarif des Mitglieds umfasst diesen Tag, diesen Standort, diese Zone oder diese Art von Platz nicht.
problem-desk-assigned = Dieser Platz ist jemand anderem zugewiesen
problem-desk-assigned-why = Er ist nur an Tagen buchbar, an denen diese Person ihn freigegeben hat.
problem-desk-not-assigned = Dieser Platz ist nicht zugewiesen
problem-desk-not-assigned-why = Nur ein fest zugewiesener Platz kann freigegeben oder zurückgenommen werden.
problem-plan-name-taken = Dieser Name ist bereits vergeben
problem-plan-name-taken-why = Ein anderer Tarif heißt so. Wählen Sie einen anderen Namen.
problem-plan-in-use = Dieser Tarif hat noch Mitglieder
problem-plan-in-use-why = Geben Sie ihnen einen anderen oder keinen Tarif, bevor Sie ihn löschen.
problem-desk-blocked = Dieser Arbeitsplatz ist gesperrt
problem-desk-blocked-why = { $reasons ->
    [0] Zu dieser Zeit ist keine Buchung möglich.
   *[other] Zu dieser Zeit ist keine Buchung möglich: { $reason }.
}
problem-slot-taken = Dieser Arbeitsplatz ist nicht mehr frei
problem-slot-taken-why = { $others ->
    [0] Jemand anderes hat ihn für diese Zeit gebucht.
   *[other] Jemand anderes hat ihn für diese Zeit gebucht. Andere sind noch frei.
}
problem-slot-taken-of-kind = { $kind ->
    [room] Dieser Raum ist nicht mehr frei
    [parking] Dieser Parkplatz ist nicht mehr frei
   *[desk] Dieser Arbeitsplatz ist nicht mehr frei
}
problem-desk-blocked-of-kind = { $kind ->
    [room] Dieser Raum ist gesperrt
    [parking] Dieser Parkplatz ist gesperrt
   *[desk] Dieser Arbeitsplatz ist gesperrt
}
problem-slot-taken-own = Sie haben diesen Platz bereits gebucht
problem-slot-taken-own-why = Ihre Buchung für diese Zeit ist bestätigt. Sie müssen nichts weiter tun.
problem-slot-taken-own-of-guest = Dieses Mitglied hat diesen Platz bereits gebucht
problem-slot-taken-own-of-guest-why = Die Buchung für diese Zeit ist bestätigt. Sie müssen nichts weiter tun.
problem-buffer-required = Zu dicht an einer anderen Buchung
problem-buffer-required-why = Zwischen Buchungen verschiedener Personen ist ein Puffer von { $time } nötig.
problem-user-already-booked = Sie haben zu dieser Zeit bereits eine Buchung
problem-user-already-booked-why = Sie können gleichzeitig je einen Arbeitsplatz, Besprechungsraum und Parkplatz buchen. Ändern oder stornieren Sie zuerst Ihre andere Buchung.
problem-user-already-booked-of-guest = Dieses Mitglied hat zu dieser Zeit bereits eine Buchung
problem-user-already-booked-of-guest-why = Mitglieder können gleichzeitig je einen Arbeitsplatz, Besprechungsraum und Parkplatz buchen. Ändern oder stornieren Sie zuerst die andere Buchung.
problem-already-started = Diese Buchung hat bereits begonnen
problem-already-started-why = Sie lässt sich nicht mehr stornieren oder verschieben. Solange sie läuft, können Sie sie verlängern, früher gehen oder den Platz wechseln.
problem-not-running = Diese Buchung läuft gerade nicht
problem-not-running-why = Früher gehen können Sie nur während einer Buchung. Eine spätere können Sie stornieren.
problem-too-late-to-cancel = Zu spät zum Stornieren oder Ändern
problem-too-late-to-cancel-why = Buchungen lassen sich bis { $time } vor Beginn stornieren oder ändern. Wenden Sie sich an den Empfang.
problem-booking-cancelled = Diese Buchung wurde storniert
problem-booking-cancelled-why = Sie lässt sich nicht mehr ändern. Bitte buchen Sie neu.
problem-version-mismatch = Diese Seite ist nicht mehr aktuell
problem-version-mismatch-why = Seit dem Öffnen hat jemand etwas geändert, vielleicht Sie selbst in einem anderen Tab. Prüfen Sie die Änderungen und versuchen Sie es erneut.
problem-email-taken = Diese E-Mail-Adresse ist bereits registriert
problem-email-taken-why = Melden Sie sich an oder verwenden Sie eine andere Adresse.
problem-slug-taken = Dieses URL-Kürzel ist bereits vergeben
problem-slug-taken-why = Ein anderer Standort verwendet es. Wählen Sie ein anderes.
problem-name-taken = Dieser Name ist bereits vergeben
problem-name-taken-why = Ein anderer Bereich an diesem Standort heißt so. Wählen Sie einen anderen Namen.
problem-label-taken = Diese Bezeichnung ist bereits vergeben
problem-label-taken-why = Ein anderer Platz in diesem Bereich trägt sie. Wählen Sie eine andere.
problem-zone-in-use = In dieser Zone gibt es noch Plätze
problem-zone-in-use-why = Verschieben Sie die Plätze zuerst in eine andere Zone.
problem-bookings-in-the-way = Konflikt mit Buchungen
problem-bookings-in-the-way-why = Diese Änderung steht im Konflikt mit bestehenden Buchungen.
problem-bookings-ahead = Es stehen noch Buchungen an
problem-bookings-ahead-why = Es wurde nichts entfernt. Wenn Sie fortfahren, werden noch nicht begonnene Buchungen storniert. Laufende bleiben bis zu ihrem Ende bestehen.
problem-archived = Archiviert
problem-archived-why = Dieser Standort, Bereich oder Platz ist archiviert, oder ein archivierter trägt diesen Namen. Stellen Sie ihn zuerst auf der Seite des Standorts wieder her.
problem-full = Limit erreicht
problem-full-why = { $kind ->
    [attendees] Ein Meeting kann bis zu { $max } Teilnehmende haben, entfernte eingeschlossen.
    [series_bookings] Eine Serie kann bis zu { $max } Buchungen haben, stornierte eingeschlossen. Beginnen Sie eine neue Serie.
    [series_gaps] Eine Serie kann bis zu { $max } Termine auslassen. Beenden Sie sie und beginnen Sie nach der Pause eine neue.
    [series_parts] Eine Serie kann bis zu { $max } Abschnitte mit eigener Zeit, eigenem Ort oder eigenen Angaben haben. Beginnen Sie eine neue Serie.
    [rolling_series] Eine Person kann bis zu { $max } fortlaufende Serien haben. Beenden Sie zuerst eine.
    [stacked_series] Eine Person kann am selben Ort zur selben Zeit bis zu { $max } fortlaufende Serien haben. Beenden Sie zuerst eine.
    [passes] Ein Mitglied kann bis zu { $max } Pässe haben, die weder verbraucht noch abgelaufen sind. Entfernen Sie einige und vergeben Sie stattdessen einen größeren Pass.
    [changed_bookings] Ein Schritt kann bis zu { $max } Buchungen stornieren oder ändern. Stornieren Sie zuerst einige davon.
   *[other] Das Maximum ist { $max }.
}
problem-idempotency-key-reused = Dieses Formular wurde bereits gesendet
problem-idempotency-key-reused-why = Laden Sie die Seite neu und versuchen Sie es erneut.
problem-bad-command = Ungültige Anfrage
problem-bad-command-why = Die Anfrage enthält widersprüchliche Angaben.
problem-already-initialized = Bereits eingerichtet
problem-already-initialized-why = Der Cluster kann nur einmal eingerichtet werden.
problem-not-initialized = Noch nicht eingerichtet
problem-not-initialized-why = Der Betreiber muss die Einrichtung dieses Servers noch abschließen.
problem-upgrade-pending = Noch nicht verfügbar
problem-upgrade-pending-why = Dies ist verfügbar, sobald ein Systemupdate abgeschlossen ist. Versuchen Sie es später erneut oder kürzen Sie einen langen Text.
problem-cluster-refused = Diese Aktion ist gerade nicht möglich
problem-cluster-refused-why = Fragen Sie Ihren Betreiber nach Einzelheiten.
problem-too-many-attempts = Zu viele Versuche
problem-too-many-attempts-why = Bitte warten Sie zur Sicherheit { $wait } bis zum nächsten Versuch.
problem-overloaded = Der Server ist ausgelastet
problem-overloaded-why = Bitte versuchen Sie es gleich noch einmal.
problem-no-leader = Verbindung wird wiederhergestellt…
problem-no-leader-why = Der Dienst ist kurz nicht verfügbar. Das dauert meist etwa eine Sekunde; diese Seite versucht es automatisch erneut.
problem-outcome-unknown = Keine Antwort vom Server
problem-outcome-unknown-why = Der Server hat während der Verarbeitung Ihrer Anfrage nicht mehr geantwortet.
problem-too-stale = Aktuelle Daten konnten nicht geladen werden
problem-too-stale-why = Dieser Server ist eventuell nicht auf dem neuesten Stand. Bitte versuchen Sie es erneut.
problem-index-not-reached = Wird noch aktualisiert
problem-index-not-reached-why = Die neuesten Änderungen haben diesen Server noch nicht erreicht. Bitte versuchen Sie es erneut.
problem-held = Buchungen sind angehalten
problem-held-why = Zurzeit kann nichts gebucht oder geändert werden, und niemand kann sich anmelden. Bitte versuchen Sie es später erneut, oder fragen Sie das Personal.
problem-unavailable = Server nicht verfügbar
problem-unavailable-why = Dieser Server nimmt gerade keine Anfragen an. Bitte versuchen Sie es erneut, und wenden Sie sich an das Personal, falls es dabei bleibt.
problem-timed-out = Zeit überschritten
problem-timed-out-why = Der Server hat zu lange für die Antwort gebraucht.
problem-internal = Etwas ist schiefgelaufen
problem-internal-why = Wir haben den Fehler protokolliert. Bitte versuchen Sie es erneut. Tritt er wieder auf, nennen Sie dem Empfang die Referenz unten.
problem-check-in-off = Kein Check-in nötig
problem-check-in-off-why = Dieser Standort verwendet keinen Check-in.
problem-check-in-too-early = Zu früh zum Einchecken
problem-check-in-too-early-why = Der Check-in öffnet kurz vor Beginn der Buchung.
problem-check-in-too-late = Zu spät zum Einchecken
problem-check-in-too-late-why = Der Check-in ist geschlossen und der Platz wurde freigegeben.
problem-wrong-desk-code = Dieser Code passt nicht zum Platz
problem-wrong-desk-code-why = Scannen Sie den QR-Code am Platz noch einmal.
problem-no-booking-here = Sie haben heute keine Buchung an diesem Platz
problem-no-booking-here-why = Ihren Platz finden Sie unter „Buchungen“.
problem-catching-up = Einen Moment
problem-catching-up-why = Die Buchungen werden gerade aktualisiert. Bitte versuchen Sie es erneut.
problem-slot-free = Ein Platz ist frei
problem-slot-free-why = Sie können ihn sofort buchen, ohne Warteliste.
problem-already-waiting = Sie stehen bereits auf dieser Warteliste
problem-already-waiting-why = Dieselbe Anfrage für diese Zeit steht unter Buchungen → Warteliste. Um sie zu ändern, verlassen Sie zuerst die Warteliste.
problem-nothing-held = Für Sie wird kein Platz freigehalten
problem-nothing-held-why = Die Vormerkung ist abgelaufen oder wurde bereits bestätigt.
problem-conflicts = Es wurde noch nichts gebucht
problem-conflicts-why = Mindestens eine dieser Buchungen hat einen Konflikt, daher wurde keine angelegt.
problem-already-in-request = Jeder Platz braucht eine andere Person
problem-already-in-request-why = Derselbe Platz oder dieselbe Person ist für dieselbe Zeit doppelt angegeben.
problem-other-space = Diese Plätze sind an verschiedenen Standorten
problem-other-space-why = Gemeinsam gebuchte Plätze müssen am selben Standort sein.
problem-webhook-off = Dieser Webhook ist deaktiviert
problem-webhook-off-why = Aktivieren Sie ihn zuerst.
