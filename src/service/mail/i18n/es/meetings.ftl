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
room-request = Alguien ha solicitado una sala en { $brand } con esta dirección. Si fue usted, confírmelo en una hora. La sala no queda retenida hasta entonces.

    { $link }

    Guarde este correo: el mismo enlace muestra la decisión y permite cancelar. Si no fue usted, ignórelo.
footer-to-requester = Este correo se envía porque se solicitó un lugar en { $brand } con esta dirección. Quien lo solicitó puede cancelarlo con el enlace del primer correo.
