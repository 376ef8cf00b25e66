take-back-booked = { $name } hat Ihren Platz gebucht: { $when }
take-back-somebody = Ein anderes Mitglied
take-back-others = Die anderen Tage können Sie zurücknehmen.
