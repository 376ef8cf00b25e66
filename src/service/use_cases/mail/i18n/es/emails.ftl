# The texts of emails, in Spanish. Model-translated: no native speaker has reviewed it.

## Booking emails

greeting = Hola:
greeting-by-name = Hola, { $name }:
row-desk = { $kind ->
    [room] Sala de reuniones
    [parking] Plaza de aparcamiento
   *[desk] Puesto
}
row-title = Título
row-guest = Invitado
row-organiser = Reservado por
row-note = Nota
guest-not-emailed = No se envió ningún correo a su invitado. Avísele usted.
row-hall = Sala
row-time = Horario
row-held-until = Retenido hasta
row-check-in = Registre la llegada antes del
check-in-deadline = { $time }, o se liberará la reserva
check-in-or-charge = { $time }, o se liberará la reserva y se cobrará igualmente
row-cancel-by = Cancelar antes de
cancel-or-pay = { $time }. Después ya no puede cancelar, y se debe el importe completo.
cancel-or-ask = { $time }. Después solo puede cancelar el personal.
membership-ends = La membresía termina el { $date }.
membership-paused = La membresía está en pausa en ese momento.
place-removed = Este lugar ya no se ofrece.
subject-and-more = { $subject } y { $count } más
several-events = Este correo cambia varios eventos. Si su calendario solo toma el primero, abra los demás adjuntos.
row-reason = Motivo
open-booking = Ver reserva
footer = Este es un correo automático de { $brand }. Puede gestionar las notificaciones en su perfil.
footer-to-guest = Recibe este correo porque figura como invitado. Si no tiene prevista ninguna visita, puede ignorarlo.

booked-subject = Reserva confirmada
booked = Su reserva está confirmada.
booked-by-another = { $kind ->
    [room] Se ha reservado una sala de reuniones para usted.
    [parking] Se ha reservado una plaza de aparcamiento para usted.
   *[desk] Se ha reservado un puesto para usted.
}
booked-to-guest = Esperamos su visita. Su reserva:
booked-to-host = La reserva para su invitado está confirmada.

changed-subject = Reserva modificada
changed = Ha modificado su reserva. Estos son los nuevos datos:
changed-by-another = Otra persona ha modificado su reserva. Estos son los nuevos datos:
changed-to-guest = La reserva para su visita ha cambiado. Estos son los nuevos datos:
changed-to-host = La reserva para su invitado ha cambiado. Estos son los nuevos datos:

cancelled-subject = Reserva cancelada
cancelled = Ha cancelado su reserva.
cancelled-by-another = Su reserva se ha cancelado.
cancelled-to-guest = La reserva para su visita se ha cancelado.
cancelled-to-host = La reserva para su invitado se ha cancelado.

no-show-subject = { $kind ->
    [room] Sala de reuniones liberada
    [parking] Plaza de aparcamiento liberada
   *[desk] Puesto liberado
}
no-show = { $kind ->
    [room] Su sala de reuniones se liberó porque no registró su llegada a tiempo.
    [parking] Su plaza de aparcamiento se liberó porque no registró su llegada a tiempo.
   *[desk] Su puesto se liberó porque no registró su llegada a tiempo.
}
no-show-to-guest = La reserva para su visita se liberó porque nadie registró su llegada a tiempo.
no-show-to-host = La reserva para su invitado se liberó porque nadie registró su llegada a tiempo.

promoted-subject = Reserva desde la lista de espera
promoted = { $kind ->
    [room] Una sala de reuniones de su lista de espera ha quedado libre y se ha reservado para usted.
    [parking] Una plaza de aparcamiento de su lista de espera ha quedado libre y se ha reservado para usted.
   *[desk] Un puesto de su lista de espera ha quedado libre y se ha reservado para usted.
}

held-subject = { $kind ->
    [room] Confirme su sala de reuniones
    [parking] Confirme su plaza de aparcamiento
   *[desk] Confirme su puesto
}
held = { $kind ->
    [room] Le guardamos una sala de reuniones de su lista de espera. Confírmela en «Mis reservas» antes de la hora indicada.
    [parking] Le guardamos una plaza de aparcamiento de su lista de espera. Confírmela en «Mis reservas» antes de la hora indicada.
   *[desk] Le guardamos un puesto de su lista de espera. Confírmelo en «Mis reservas» antes de la hora indicada.
}

hold-expired-subject = Retención caducada
hold-expired = { $kind ->
    [room] La retención de esta sala de reuniones caducó porque no se confirmó a tiempo.
    [parking] La retención de esta plaza de aparcamiento caducó porque no se confirmó a tiempo.
   *[desk] La retención de este puesto caducó porque no se confirmó a tiempo.
}

reminder-subject = Recordatorio
reminder = Su reserva empieza pronto.

wait-ended-subject = Solicitud de espera finalizada
wait-ended-displaced = { $kind ->
    [room] El horario o el plano han cambiado y ya no se ofrece la sala de reuniones o la hora que solicitó. Ya no está en la lista de espera.
    [parking] El horario o el plano han cambiado y ya no se ofrece la plaza de aparcamiento o la hora que solicitó. Ya no está en la lista de espera.
   *[desk] El horario o el plano han cambiado y ya no se ofrece el puesto o la hora que solicitó. Ya no está en la lista de espera.
}
wait-ended = No ha quedado libre ningún lugar a tiempo. Ya no está en la lista de espera.

date = { $day } de { $month ->
    [1] enero
    [2] febrero
    [3] marzo
    [4] abril
    [5] mayo
    [6] junio
    [7] julio
    [8] agosto
    [9] septiembre
    [10] octubre
    [11] noviembre
   *[12] diciembre
} de { $year }

## Emails with a token

password-reset-subject = Restablezca su contraseña de { $brand }
password-reset =
    Hemos recibido una solicitud para restablecer la contraseña de su cuenta de { $brand }. Use este enlace en el plazo de 1 hora para elegir una nueva:

    { $link }

    Si no lo ha solicitado, puede ignorar este correo. Su contraseña no cambiará.

email-verification-subject = Verifique su correo para { $brand }
email-verification =
    Verifique la dirección de correo de su cuenta de { $brand }. Use este enlace en el plazo de 24 horas:

    { $link }

    Si no tiene una cuenta de { $brand }, puede ignorar este correo.

## The test email

test-email-subject = Correo de prueba de Mesto
test-email = Este es un correo de prueba de Mesto. Como ha llegado, la configuración del correo funciona. No es necesario responder.

## Buttons

password-reset-action = Elegir una contraseña nueva
email-verification-action = Verificar tu correo

## A change of address

email-change-subject = Confirma tu nuevo correo para { $brand }
email-change =
    Hemos recibido una solicitud para usar esta dirección en una cuenta de { $brand }. Confírmala con este enlace en un plazo de 24 horas:

    { $link }

    Si no lo has solicitado, no uses el enlace: tu dirección pasaría a la cuenta de otra persona.
email-change-action = Confirmar la nueva dirección
address-changed-subject = El correo de tu cuenta de { $brand } ha cambiado
address-changed =
    Tu cuenta de { $brand } tiene una nueva dirección de correo, y esta ya no recibirá sus mensajes. Inicia sesión con la nueva dirección:

    { $link }

    Si no esperabas este cambio, contacta con el personal de tu espacio.
address-changed-action = Iniciar sesión

## Edits of the floor plan, and groups

unavailable-subject = Su reserva no se puede usar como estaba previsto
unavailable = El personal ha hecho un cambio que afecta a esta reserva. No está cancelada. Quien la hizo puede moverla o cancelarla sin plazo.
note-out-of-service = Este puesto está fuera de servicio.
note-closed = El espacio está cerrado durante todo este tiempo o parte de él.
changed-place = El puesto de esta reserva tiene otro nombre o vuelve a estar disponible. La reserva queda así:
time-kept-subject = Su calendario se actualiza
time-kept = La hora oficial de esta zona horaria ha cambiado. La reserva conserva su hora local y este correo corrige su calendario:
time-lost-subject = La reserva tiene otra hora local
time-lost = La hora oficial de esta zona horaria ha cambiado y la hora local reservada ya no está libre. Compruebe la nueva hora:
row-booked-for = Reservado para
staff-time-lost-subject = Una reserva tiene otra hora local
staff-time-lost-action = Ver la reserva
staff-time-lost = La hora oficial de esta zona horaria ha cambiado y una reserva de { $place } no ha podido conservar su hora local, que ya no está libre. Ahora queda así: { $when }. Compruebe que le viene bien a quien la reservó.

    { $link }
group-booked-subject = Reserva de grupo confirmada
group-booked =
    Ha reservado { $place } para otras personas: { $when }. Aquí puede ver o cancelar el grupo:

    { $link }
group-booked-action = Ver el grupo

## An account's security

security-subject = { $brand }: { $what }
security =
    { $what }.{ $ended }

    Si no lo esperaba, contacte de inmediato con el personal de su espacio. Puede revisar su cuenta aquí:

    { $link }
security-action = Revisar su cuenta
security-changed = Su cuenta ha cambiado
security-password-changed = Su contraseña ha cambiado
security-password-set = El personal ha cambiado su contraseña
security-password-removed = Su contraseña se eliminó porque entró con una cuenta de empresa
security-factor-on = Se activó la autenticación en dos pasos
security-factor-off = Se desactivó la autenticación en dos pasos
security-factor-removed = El personal desactivó la autenticación en dos pasos
security-ended-feed = Su suscripción de calendario ha terminado: cree un enlace nuevo en su perfil y vuelva a suscribirse.
security-ended-tokens = Los tokens de API anteriores a la verificación de su dirección ya no valen.
security-ended-factor = La autenticación en dos pasos está desactivada porque su dirección no estaba verificada. Puede volver a activarla.
security-ended-providers = Las cuentas de empresa con una dirección anterior ya no le dan acceso.
suspended-subject = Su cuenta de { $brand } está suspendida
suspended =
    El personal ha suspendido su cuenta, así que no puede entrar ni reservar. Si tiene preguntas, contacte con el personal de su espacio:

    { $link }
suspended-action = Abrir el sitio
wait-free-subject = Ya está libre
wait-free = El lugar que espera está libre, pero tiene otra reserva a esa hora. Cambie esa reserva si quiere este lugar. No está retenido para usted.
wait-free-passed-over = El lugar que espera está libre, pero la lista de espera no pudo reservarlo como usted había aceptado. No está retenido para usted, y sigue en la lista de espera.
open-bookings = Ver mis reservas
open-move = Cambiar mi reserva
wait-blocked-subject = Cerrado a esa hora
wait-blocked = El personal ha cerrado el lugar que espera durante todo ese tiempo o una parte. Sigue en la lista de espera por si vuelve a abrir.
unavailable-running = El personal ha cerrado este lugar durante su reserva. La reserva no está cancelada. Puede terminarla en su página o cambiar de lugar.
wait-mostly-free-subject = Libre la mayor parte de su tiempo
wait-mostly-free = Este lugar está libre la mayor parte del tiempo que espera. Resérvelo si le basta; no se le guarda. Sigue en la lista de espera.
