## The bookings in a new holiday

holiday-save-and-cancel = { $count ->
    [one] Guardar y cancelar { $count } reserva
   *[other] Guardar y cancelar { $count } reservas
}
holiday-save-and-keep = Guardar y mantener las reservas
holiday-affected-why = Aún no se ha guardado nada. Las reservas canceladas no cuestan nada. Las que mantenga se pueden mover o cancelar fuera de plazo. En ambos casos, sus titulares reciben un correo.
holiday-affected-why-no-mail = Aún no se ha guardado nada. Las reservas canceladas no cuestan nada. Las que mantenga se pueden mover o cancelar fuera de plazo. El correo no está configurado, así que avise usted a sus titulares.
holiday-booking-stays = No se cancela

## The days of a public calendar

holiday-file-regional = Solo en algunas regiones
holiday-file-observances = Días que no son festivos oficiales: { $count }
holiday-file-unmarked = Este calendario no indica cuáles de sus días son festivos oficiales, así que no hay ninguno marcado.
holiday-file-unlisted = Días posteriores que no se muestran y quizá no sean festivos oficiales: { $count }
