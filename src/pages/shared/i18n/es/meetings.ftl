# Rooms and meetings.

series-months = { $count ->
    [1] Cada mes
    *[other] Cada { $count } meses
    }
series-monthly = { $months } el { $day ->
    [0] último día
    *[other] día { $day }
    }
series-monthly-on = { $months } el { $day ->
    [0] último
    *[other] { $day }.º
    } { $days }
series-change = Cambiar la serie
series-holiday = Cancelar por vacaciones
series-holiday-first = Primer día de ausencia
series-holiday-last = Último día de ausencia
series-holiday-confirm = Cancelar estas fechas
question-optional = { $label } (opcional)
field-missing = Este campo es obligatorio.
field-not-a-number = Escriba un número, como 4 o 2.5.
field-not-an-option = Elija una de las opciones.
field-unknown-code = Este código es incorrecto, ya se usó o caducó. Obtenga otro en Gestionar → Ajustes → Dispositivos.
field-rules-questions-out-of-range = Revise las preguntas: una lista necesita de 1 a 20 opciones distintas, y los textos no pueden ser demasiado largos.
problem-approval-required = El personal debe aprobarlo de antemano
problem-approval-required-why = Aquí no se puede solicitar un horario que ya empezó. Elija uno posterior o pregunte en recepción.
problem-approval-pending = La reserva aún no está aprobada
problem-approval-pending-why = Podrá registrar su llegada cuando el personal la apruebe.
problem-not-pending = Esta solicitud ya no está abierta
problem-not-pending-why = Ya se decidió, se retiró o caducó.
problem-over-capacity = La sala es demasiado pequeña
problem-over-capacity-why = Invite a menos personas o elija una sala mayor. Usted también cuenta.
attendees = Asistentes
attendee-declined = no asistirá
attendee-not-emailed = puede no haber recibido el correo: avísele
invitations = Le han invitado
decline = Rechazar
invitation-declined = Ha rechazado la invitación.
details-answer = Responder a las preguntas
done-details = Datos guardados
done-details-of-guest = Datos guardados
done-requested = Solicitud enviada
add-to-calendar = Añadir al calendario
approval-needed = Aquí el personal aprueba las reservas. El horario queda retenido hasta que decidan.
status-pending = Pendiente de aprobación
status-declined = Rechazada
status-expired = Solicitud caducada
pending-why = El horario queda retenido hasta que el personal decida. La decisión llega por correo.
pending-why-no-mail = El horario queda retenido hasta que el personal decida. La decisión aparecerá en esta página.
room-for = Una sala para
room-now = Ahora
room-find = Buscar sala
room-none = No hay salas de ese tamaño libres entonces. Estos son los demás horarios.
visitors = Visitas
visitor-expect = Anunciar una visita
visitor-why = Para alguien que no necesita puesto. Recepción le espera, y el anfitrión recibe un correo cuando llega.
visitor-why-no-mail = Para alguien que no necesita puesto. Recepción le espera.
visitor-email = Correo (opcional)
visitor-time = Hora prevista
visitor-date-range = Elija una fecha entre hoy y el { $last }.
visitor-time-malformed = Introduzca una hora, p. ej., 14:30.
visitor-add = Anunciar
visitor-added = Recepción espera a { $name }.
visitor-removed = Se eliminó la visita.
request-title = Salas en { $space }
request-why = Solicite una sala sin cuenta. Las horas son locales ({ $city }).
request-not-free = No disponible en esta fecha.
request-ask = Solicitar esta sala
request-end-first = El final debe ser posterior al inicio.
request-taken = La sala no está libre durante todo este tiempo.
request-longest = La duración máxima es de { $time }.
request-shortest = La duración mínima es de { $time }.
request-send = Enviar la solicitud
request-sent = Revise su correo
request-sent-why = Confirme la solicitud con el enlace en el plazo de una hora. La sala no queda retenida hasta entonces.
request-confirm = Confirmar la solicitud
request-withdraw = Cancelar la solicitud
request-of-public = sin cuenta
request-changed = Cambiada por el miembro
requests = Solicitudes
requests-why = Cada una retiene su horario y caduca a su inicio si no la aprueba.
requests-none = No hay solicitudes pendientes. La aprobación es una regla del espacio o de la zona.
requests-more = Solicitudes posteriores: { $count }. Aparecen al decidir estas.
requests-public = La página para su sitio web:
approve = Aprobar
decline-reason = Motivo (opcional)
notice-approved = { $desk } aprobada para { $name }: { $when }.
notice-declined = { $desk } rechazada para { $name }: { $when }.
rule-approval = El personal aprueba las reservas de los miembros
rule-public-requests = El público puede solicitar las salas
questions = Preguntas
questions-hint = Se hacen al reservar, y el personal ve las respuestas. Borre el texto de una pregunta para quitarla.
questions-of-zone = Hacer estas en lugar de las del espacio
question-number = Pregunta { $number }
question-label = Texto
question-type = Respuesta
question-type-text = Un texto
question-type-number = Un número
question-type-checkbox = Una casilla
question-type-choice = Una lista
question-options = Opciones, una por línea
question-required = Obligatoria
devices = Dispositivos
devices-why = Una tableta junto a una sala muestra si está libre y permite registrarse y reservar. En el vestíbulo muestra el día. Una puerta pregunta si alguien puede entrar.
device-add = Añadir un dispositivo
device-at-room = Pantalla en { $room }
device-in-lobby = Pantalla en el vestíbulo
device-door = Puerta o portal wifi
device-show-titles = Mostrar los títulos
device-hide-titles = Ocultar los títulos
device-pair = Vincular una tableta
device-revoke = Revocar
device-inactive = Ha dejado de funcionar: su espacio está archivado o quien lo configuró ya no es administrador. Vincúlelo o añádalo de nuevo.
device-token = Este es el token de la puerta. Cópielo ahora: solo se muestra una vez.
device-code = En la tableta, abra { $link } y escriba este código antes de 10 minutos:
display = Pantalla
display-pair = Vincular esta tableta
display-pair-why = Un administrador obtiene el código en Gestionar → Ajustes → Dispositivos. No inicie sesión en esta tableta.
display-code = Código
display-stale = Sin conexión. Esta pantalla puede estar desactualizada.
display-free = Libre
display-free-until = Libre hasta las { $time }
display-taken = Ocupada hasta las { $time }
display-closed = No disponible
display-book = Reservar hasta las { $time }
display-undo = Cancelar esta reserva
display-next = Después
kind-approval-requested = Aprobación solicitada
kind-approved = Solicitud aprobada
kind-declined = Solicitud rechazada o caducada
kind-staff-email-due = Correo al personal
kind-details-changed = Respuestas o asistentes cambiados
kind-attendee-email-due = Correo a un asistente
kind-attendee-arrived = Llegó un asistente
kind-visitor-expected = Visita anunciada
kind-visitor-arrived = Llegó una visita
kind-visitor-removed = Visita eliminada
kind-device-saved = Dispositivo guardado
kind-device-paired = Tableta vinculada
kind-device-deleted = Dispositivo revocado
kind-device-used = Acción en un dispositivo
approve-series = Aprobar todas las fechas ({ $count })
notice-approved-several = Solicitudes aprobadas: { $count }.
series-not-changed = No se ha cambiado nada. Estas fechas lo impiden:
field-no-dates = La serie no tiene ninguna fecha en esos días.

## Invitations, waiting changes and room calendars

description = Descripción
accept = Aceptar
accept-all = Aceptar todas las fechas
decline-all = Rechazar todas las fechas
attendee-accepted = asistirá
invitation-accepted = Ha aceptado la invitación.
invitation-dates = Se repite. Próximas fechas: { $count }
attendance = Invitación
attendance-dates = Todas las fechas
attendance-invalid = Este enlace no funciona
attendance-invalid-why = Puede estar incompleto, o la reunión fue hace tiempo. Use el enlace de su último correo o pregunte a quien le invitó.
attendance-cancelled = Esta reunión se ha cancelado
attendance-over = Esta reunión ha terminado
attendance-uninvited = Ya no tiene invitación a esta reunión
attendance-arrived = Ha registrado su llegada.
attendance-stop = No recibir más invitaciones
attendance-stopped = Su dirección ya no recibe nuestras invitaciones ni sus cambios.
attendance-resume = Volver a recibir invitaciones
approved-as = Aprobado antes
change-take-back = Retirar el cambio
notice-declined-several = Solicitudes rechazadas: { $count }
done-series-partly = No se cancelaron todas: una reserva que ya empezó o cuyo plazo de cancelación pasó se mantiene.
room-feed = Suscribirse al calendario de esta sala
room-feeds = Calendarios de salas
room-feed-why = Vea en su aplicación de calendario cuándo está ocupada esta sala: cree un enlace y suscríbase en la aplicación. No muestra títulos ni nombres.
room-feed-secret = Quien tenga este enlace puede ver cuándo está ocupada la sala. No se volverá a mostrar, y crear otro lo desactiva.
room-feed-closed = El enlace está desactivado.
space-address = Dirección, para las invitaciones
series-rule-until = { $rule }, hasta el { $until }
series-scope-all = Todas las fechas próximas
series-move-later = Mover también las fechas posteriores
series-move-all = Mover todas las fechas
series-skip-conflicts = Cambiar las demás y dejar estas fechas como están
done-series-unchanged = No se cambió nada: las demás fechas ya son como esta
done-series-skipped = Reservas cambiadas, salvo en las fechas en que no era posible
done-series-restored = Reservas restablecidas
done-series-restored-partly = Reservas restablecidas, salvo en las fechas que ya no están disponibles
series-restore = Restablecer las fechas canceladas
series-end = Cancelar todas las fechas próximas
series-earlier = Fechas anteriores ({ $count })
series-rolls-on = Reservado hasta el { $date }. Las fechas posteriores se reservan en cuanto se abren.
series-stopped = { $code ->
    [no_shows] Esta serie se detuvo porque nadie registró su llegada tres veces seguidas.
    [not_in_plan] Esta serie se detuvo porque la membresía ya no incluye este lugar.
    [desk_removed] Esta serie se detuvo porque se retiró su lugar.
   *[other] Esta serie se detuvo porque la cuenta estaba suspendida.
}
series-continue = Continuar sin fecha de fin
series-gaps = Fechas omitidas
series-left-out = Omitida
series-gap-kept = La reserva queda como estaba.
series-put-back = Reservar esta fecha
meeting-other-dates = Otras fechas
approve-rolling = Aprobar estas fechas y todas las posteriores
request-single-dates = Decidir las fechas una a una ({ $count })
undo-move-refused = No se ha devuelto a su sitio. { $why }.
problem-too-late-to-undo = Esto ya no se puede deshacer
problem-too-late-to-undo-why = Aún puede cambiar o cancelar la reserva en su página.
series-change-rhythm = Cambiar la frecuencia
series-interrupted = No se reservan fechas a partir del { $date }.
series-obstacle = { $code ->
    [no_shows] Nadie registró su llegada tres veces seguidas.
    [not_in_plan] La membresía no incluye este lugar en esas fechas.
    [desk_removed] Se retiró su lugar.
   *[other] La cuenta está suspendida.
}
series-retried = La serie continuará por sí sola en cuanto eso cambie.
series-go-on = Continuar la serie
series-allow-costs = Permitir cargos extra y bonos en fechas posteriores
series-costs-skipped = Se omite toda fecha que tenga un cargo extra o use un bono.
series-costs-allowed = Las fechas posteriores pueden tener cargos extra o usar un bono.
series-refuse-costs = Omitir esas fechas
series-unbooked = Series sin fecha reservada
series-next = próxima el { $date }
series-cannot-book = no se puede reservar por ahora
today-wait-add = Añadir a la lista de espera
today-wait-why = En cuanto quede un lugar libre, se reserva para el miembro, que recibe un correo.
today-wait-why-no-mail = En cuanto quede un lugar libre, se reserva para el miembro. El correo no está configurado, así que avísele usted.
today-wait-who = Miembro
today-wait-added = Añadido a la lista de espera
today-wait-remove = Quitar
today-wait-removed = Quitado de la lista de espera
series-hand-over = Traspasar a un compañero
series-hand-over-why = Las próximas fechas pasan a esa persona, con sus detalles y asistentes, y cuentan en su plan.
series-hand-over-confirm = Traspasar
series-successor = Nuevo organizador
series-successor-hint = El correo de alguien de tu equipo, o de un asistente que haya aceptado todas las fechas.
series-rhythm-from = Se cuenta desde el { $date }. Las fechas reservadas que ya no encajen se cancelan.
series-people = Personas: un nombre o una dirección de correo por línea
done-series-handed-over = La serie se ha traspasado.
field-user-no-successor = Elija a un miembro de su equipo o a un asistente que haya aceptado todas las fechas.
field-user-untrusted-successor = Los asistentes externos perderían el título y el orden del día. Este miembro necesita antes un correo verificado, y un plan o un equipo.
unavailable-running-why = Esto cambió después de reservar. Mueva la reserva o termínela ahora.
undo-move-done = Se ha devuelto a su lugar
arrival = Al llegar
arrival-verify = Verifica tu dirección de correo para ver cómo entrar.
arrival-away = Tu membresía está en pausa o ha terminado, así que esta reserva no te da acceso.
arrival-no-access = Sin acceso
arrival-no-access-why = El miembro está suspendido, en pausa o se ha ido. La reserva sigue ocupando su sitio, pero no abre ninguna puerta.
