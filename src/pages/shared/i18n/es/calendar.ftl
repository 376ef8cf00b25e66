calendar-day = Día
calendar-week = Semana
calendar-month = Mes
calendar-mine = Mi semana
calendar-earlier = Anterior
calendar-later = Siguiente
calendar-new = Nueva reserva
calendar-key-mine = Su reserva
calendar-key-taken = Reservado
calendar-key-unbookable = No se puede reservar
calendar-opens-on = Este día se podrá reservar a partir del { $date }.
calendar-times-of = Hora local: { $city }
calendar-how = Arrastre para reservar o mover una reserva.
calendar-count = { $count ->
        [one] { $count } reserva
       *[other] { $count } reservas
    }
sheet-edit = Editar título, hora o lugar
sheet-edit-meeting = Editar título, personas, hora o sala
attendee-member = miembro
undone = Reserva deshecha, sin cargo
undo-too-late = Esta reserva ya no se puede deshacer. Aún se puede cancelar o terminar según las reglas.
room-photo = Foto
room-photo-of = Foto de { $room }
room-photo-remove = Quitar la foto
room-public-link = Enlace para compartir
room-public-no-mail = Nadie puede enviar una solicitud hasta que se configure el correo.
room-public-teams = Esta sala está reservada para un equipo, así que el público no puede solicitarla.
room-pair = Vincular una pantalla
room-edit = Nombre, capacidad y equipamiento
request-no-mail = Ahora no se pueden enviar solicitudes, porque este sitio no envía correos. Contacte directamente con el espacio.
display-end = Terminar ahora (cuenta hasta las { $time })
setup-room-capacity = Personas por sala
zone-hours-of-space = Igual que el espacio
zone-hours-own = Horario propio de esta zona
people-invite-selected = Enviar invitación
field-series-date = Las fechas siguientes solo se pueden mover a otro día de la misma semana. Para ir más lejos, cambie solo esta fecha.
room-public-requests = El público puede solicitar esta sala
