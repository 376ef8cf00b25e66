# The booking sheet and the waitlist. Model-translated: no native speaker has reviewed it.

instead-of = Sustituye a
guest-book = Reservar para un invitado
guest-ends-first = El fin debe ser posterior al inicio.
waitlist = Lista de espera
waitlist-empty = No está en ninguna lista de espera. Si un puesto está reservado, puede apuntarse a su lista.
wait-why = Por orden de llegada: el puesto que queda libre es para la primera persona de la lista.
wait-which = Preferencia
wait-desk = { $kind ->
    [room] Sala de reuniones { $desk }
    [parking] Plaza { $desk }
   *[desk] Puesto { $desk }
}
wait-any = { $kind ->
    [room] Cualquier sala de reuniones en { $place }
    [parking] Cualquier plaza en { $place }
   *[desk] Cualquier puesto en { $place }
}
wait-how = Cuando quede libre
wait-book = Reservar automáticamente
wait-hold = Retener 15 minutos para que pueda confirmar
wait-will-book = se reservará automáticamente
wait-will-hold = se retendrá 15 minutos
wait-place = { $count ->
    [1] Encabeza la lista
   *[other] Número { $count } en la lista de espera
}
wait-held = Le guardamos { $desk } hasta las { $time }
wait-held-of-guest = Se retiene { $desk } hasta las { $time }
wait-confirm = Confirmar
wait-leave = Salir de la lista
series-every = Repetir
series-every-week = Cada semana
series-every-fortnight = Cada 2 semanas
series-every-day = Todos los días de apertura
series-weekdays = Días de la semana
series-free-then = libres en su lugar: { $desks }
hold-over = Esta oferta ha terminado. Busque un puesto libre o vuelva a la lista de espera.
series-every-month = Cada mes, en esta fecha
series-every-month-weekday = Cada mes, este día de la semana
series-change-confirm = Cambiar estas fechas
done-series-changed = Reservas cambiadas
approval-again = Más tiempo u otra sala necesita aprobación. Hasta la decisión, y si se rechaza, su reserva sigue como está.
day-nothing-free = No hay nada disponible este día. Elige otro.
sheet-for = Para
sheet-for-me = Para mí
sheet-for-member = Para un miembro
sheet-for-guest = Para un invitado
sheet-for-customer = Para un cliente externo
override-book = Reservar igualmente, fuera del horario o los límites
override-record = Registrar aunque el espacio estuviera cerrado
override-ahead = Se omiten estas reglas: { $rules }
override-done = El personal hizo una excepción: { $rules }
series-every-once = No se repite
notice-made = Reservado: { $desk }, { $when }
notice-requested = Solicitado: { $desk }, { $when }
notice-moved = Cambiado: { $desk }, { $when }
series-scope = Se aplica a
series-scope-one = Esta fecha
series-scope-later = Esta fecha y las siguientes
sheet-title = { $kind ->
    [room] Reservar una sala
    [parking] Reservar una plaza
   *[desk] Reservar un puesto
}
sheet-title-change = Cambiar la reserva
sheet-add-title = Añadir un título
sheet-add-agenda = Añadir orden del día o enlace de vídeo
sheet-agenda = Orden del día o enlace de vídeo
sheet-silent-agenda = No enviar el nuevo orden del día por correo
sheet-second-time = { $time } (la segunda vez)
sheet-date-range = Elija una fecha entre el { $first } y el { $last }.
sheet-local-time = hora de { $city }
sheet-about-room = Sobre esta sala
sheet-not-free = No disponible a esta hora
sheet-free-at = libre { $times }
sheet-at-least = Aquí las reservas duran al menos { $time }.
sheet-at-most = Aquí las reservas duran como máximo { $time }.
sheet-open-until = La última fecha que se puede reservar ahora es el { $date }.
sheet-seats = { $count ->
    [one] { $desk } tiene { $count } plaza, contando a quien organiza.
   *[other] { $desk } tiene { $count } plazas, contando a quien organiza.
}
sheet-shorten = Acortar a { $when }
sheet-every-weekday = { $weekday ->
    [mon] Cada lunes
    [tue] Cada martes
    [wed] Cada miércoles
    [thu] Cada jueves
    [fri] Cada viernes
    [sat] Cada sábado
   *[sun] Cada domingo
}
sheet-more-weekdays = Más días de la semana
sheet-until = Hasta
sheet-until-too-many = Una serie tiene como máximo { $max } fechas, así que esta puede durar hasta el { $date }.
sheet-until-too-far = Elija un final no posterior al { $date }.
sheet-until-no-date = No hay ninguna fecha entre el { $date } y este final. Elija uno posterior.
sheet-skipped-date = Se omite el { $date }:
sheet-skipped-dates = Se omiten { $dates }:
sheet-skipped-range = Se omiten { $count } fechas del { $first } al { $last }:
sheet-skip-taken = { $desk } ya tiene una reserva { $time }.
sheet-people = Personas
sheet-people-label = Personas a las que invitar
sheet-people-add = Nombre o correo
sheet-people-add-button = Añadir
sheet-people-nobody = No se encontró a nadie entre quienes muestran su nombre. Escriba un correo para invitar a cualquiera.
sheet-invited = Invitaciones: { $count } de { $all }
sheet-check-people = Aún no se ha guardado nada. No todos recibirían una invitación completa: revise las personas y pulse de nuevo.
sheet-withheld-unverified = Hasta que se verifique el correo de quien organiza, solo se escribe a los miembros, y sin el texto que tenga un enlace, un correo o un teléfono.
sheet-guest-unverified = Su invitado solo recibirá un correo cuando usted haya verificado su dirección.
sheet-verify-sent = Hemos enviado un enlace a { $email }. Ábralo y continúe aquí.
sheet-withheld-no-plan = Sin plan ni equipo, las invitaciones a personas externas no llevan título, orden del día ni enlace. Envíeselos usted.
chip-emailed = recibe una invitación
chip-invited = ya tiene invitación
chip-host = organiza
chip-no-address = sin invitación: falta el correo
chip-mail-off = sin correo: no está configurado
chip-over-limit = quizá sin correo: límite diario
chip-without-title = invitación sin el título
chip-without-agenda = invitación sin orden del día ni enlace
chip-without-both = invitación sin título, orden del día ni enlace
chip-remove = Quitar a { $name }
sheet-check = Comprobar disponibilidad
sheet-book = Reservar
sheet-book-when = Reservar { $when }
sheet-book-dates = { $count ->
    [one] Reservar { $count } fecha
   *[other] Reservar { $count } fechas
}
sheet-request = Solicitar
sheet-request-when = Solicitar { $when }
sheet-request-dates = { $count ->
    [one] Solicitar { $count } fecha
   *[other] Solicitar { $count } fechas
}
sheet-save = Guardar
sheet-move-when = Cambiar a { $when }
notice-made-dates = { $count ->
    [one] { $count } fecha reservada: { $desk }, { $when }
   *[other] { $count } fechas reservadas: { $desk }, desde { $when }
}
notice-requested-dates = { $count ->
    [one] { $count } fecha solicitada: { $desk }, { $when }
   *[other] { $count } fechas solicitadas: { $desk }, desde { $when }
}
field-not-waitable = Solo puede esperar por una reserva propia y única.
js-not-booked = Cerrado sin guardar.
js-reopen = Volver a abrir
chip-unverified = quizá sin correo
sheet-without-details = Hasta entonces funciona sin título, orden del día ni personas.
sheet-save-dates = { $count ->
    [one] Guardar { $count } fecha
   *[other] Guardar { $count } fechas
}
wait-move = Si para entonces he reservado otro lugar, cambiar esa reserva aquí
wait-will-move = su otra reserva se cambiará aquí
wait-will-tell = tiene otra reserva a esa hora, así que solo recibirá un correo
wait-will-tell-no-mail = tiene otra reserva a esa hora, así que no se le reservará
wait-over = Ya no está en esta lista de espera.
wait-closed = Cerrado a esta hora. La solicitud sigue en la lista por si vuelve a abrir.
sheet-rolls-on = Las fechas posteriores se reservan en cuanto se abren, sin fecha de fin.
sheet-rolls-until = Las fechas posteriores se reservan en cuanto se abren, hasta el { $date }.
sheet-rolls-overage = También pueden superar el cupo.
sheet-no-end-hint = Para una serie sin fin, borre su último día.
field-silent-several-dates = Un orden del día para varias fechas siempre se envía por correo. Desmarca la casilla o elige «Esta fecha».
