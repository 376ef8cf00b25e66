# Emails about meetings.

requested-subject = Solicitud recibida
requested = Esta reserva necesita la aprobación del personal. El horario queda retenido hasta que decidan, y entonces recibirá otro correo.
approved-subject = Solicitud aprobada
approved = La solicitud se aprobó y la reserva está confirmada.
declined-subject = Solicitud rechazada
declined = La solicitud se rechazó y el horario ya no está retenido.
request-expired-subject = Solicitud caducada
request-expired = Nadie aprobó la solicitud antes de su inicio, así que no hay reserva.
meeting-invited-subject = Invitación
meeting-invited = Le han invitado a una reunión.
meeting-changed-subject = Reunión actualizada
meeting-changed = Se ha actualizado una reunión a la que le invitaron. Estos son los datos:
meeting-cancelled-subject = Invitación cancelada
meeting-cancelled = Ya no se le espera en esta reunión.
meeting-cancelled-for-all = Esta reunión se ha cancelado.
meeting-pending = La sala aún no está aprobada.
footer-to-attendee = Recibe este correo porque le invitaron a una reunión en { $brand }.
staff-request-subject = Una solicitud espera su decisión
staff-request-action = Abrir las solicitudes
staff-request = Alguien ha solicitado { $place }: { $when }. La solicitud caduca a su inicio si no la aprueba.

    { $link }
visitor-arrived-subject = Su visita ha llegado
visitor-arrived-action = Ver mis reservas
visitor-arrived = { $name } ha llegado y le espera.

    { $link }
room-request-subject = Confirme su solicitud de sala
room-request-action = Confirmar la solicitud
room-request = Alguien ha solicitado una sala en { $brand } con esta dirección. Si fue usted, confírmelo en una hora. La sala no queda retenida hasta entonces.{ $about }

    { $link }

    Guarde este correo: el mismo enlace muestra la decisión y permite cancelar. Si no fue usted, ignórelo.
footer-to-requester = Este correo se envía porque se solicitó un lugar en { $brand } con esta dirección. Quien lo solicitó puede registrar su llegada o cancelar con el enlace del primer correo.
open-invitation = Aceptar, rechazar o registrar la llegada
open-former-invitation = Ver la invitación
footer-to-outsider = Recibe este correo porque le invitaron a una reunión en { $brand }. Con el mismo enlace puede dejar de recibirlos.
row-description = Descripción
row-address = Dirección
row-arrival = Al llegar
row-approved-as = Sigue reservado
row-affected = Se aplica a
row-series = Serie
row-other-date = Excepción
row-cancelled-date = Excepto
series-dates = { $count ->
    [one] { $count } fecha
   *[other] { $count } fechas
}
series-this-date = solo esta fecha
series-from-this-date = { $count } fechas, a partir de esta
series-until = { $dates } por delante, hasta el { $date }
attendees-not-emailed = Asistentes que pueden no haber recibido el correo: { $count }. Ha alcanzado el límite diario de direcciones externas, la suya no está verificada o no quieren invitaciones. Avíseles usted.
change-declined-subject = Cambio no aprobado
change-declined = Su cambio se rechazó o no se decidió a tiempo. La reserva sigue como se aprobó:
staff-change-subject = Un cambio espera su decisión
staff-change-action = Abrir las solicitudes
staff-change = Alguien quiere cambiar una reserva a { $place }: { $when }. Sigue como estaba si no aprueba el cambio.

    { $link }
staff-answers-subject = Han cambiado las respuestas de una reserva aprobada
staff-answers-action = Ver los cambios
staff-answers = Las respuestas para { $place } han cambiado desde la aprobación: { $when }. La reserva sigue aprobada.

    { $link }
attendee-declined-subject = No asistirá: { $name }, { $when }
attendee-declined-action = Ver quién asiste
attendee-declined = { $name } ha rechazado su reunión: { $when }.

    { $link }
series-declined-subject = No asistirá: { $name }, varias fechas
series-declined-action = Ver quién asiste
series-declined = { $name } ha rechazado su reunión en todas las fechas a partir de esta: { $when }.

    { $link }
row-contact = Preguntas
footer-to-customer = Recibe este correo por su reserva en { $brand }. No comparta el enlace: muestra cómo entrar y permite registrar su llegada o cancelar.
