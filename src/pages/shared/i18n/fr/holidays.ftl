## The bookings in a new holiday

holiday-save-and-cancel = { $count ->
    [one] Enregistrer et annuler { $count } réservation
   *[other] Enregistrer et annuler { $count } réservations
}
holiday-save-and-keep = Enregistrer et garder les réservations
holiday-affected-why = Rien n’est encore enregistré. Les réservations annulées ne coûtent rien. Celles que vous gardez peuvent être déplacées ou annulées après le délai. Dans les deux cas, leurs titulaires reçoivent un e-mail.
holiday-affected-why-no-mail = Rien n’est encore enregistré. Les réservations annulées ne coûtent rien. Celles que vous gardez peuvent être déplacées ou annulées après le délai. L’e-mail n’est pas configuré, prévenez donc leurs titulaires vous-même.
holiday-booking-stays = N’est pas annulée

## The days of a public calendar

holiday-file-regional = Seulement dans certaines régions
holiday-file-observances = Jours qui ne sont pas fériés : { $count }
holiday-file-unmarked = Ce calendrier n’indique pas lesquels de ses jours sont fériés, aucun n’est donc coché.
holiday-file-unlisted = Jours ultérieurs non affichés, qui ne sont peut-être pas fériés : { $count }
