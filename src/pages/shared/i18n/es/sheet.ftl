# The booking sheet and the waitlist. Model-translated: no native speaker has reviewed it.

confirm-title = { $kind ->
    [room] ¿Reservar esta sala de reuniones?
    [parking] ¿Reservar esta plaza de aparcamiento?
   *[desk] ¿Reservar este puesto?
}
confirm-move-title = ¿Cambiar su reserva?
confirm-move-title-of-guest = ¿Cambiar esta reserva?
book-confirm = Confirmar reserva
move-confirm = Confirmar cambio
instead-of = Sustituye a
guest-book = Reservar para un invitado
guest-ends-first = El fin debe ser posterior al inicio.
book-instead = Reservar { $desk }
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
series-until = Fecha de fin
series-until-hint = Hasta { $max } fechas. Si alguna no se puede reservar, no se reservará ninguna.
series-book = Reservar todas las fechas
series-without = Reservar las demás fechas
series-free-then = libres en su lugar: { $desks }
book-what-fits = Reservar { $when } en su lugar
series-total = Hasta { $count ->
        [one] { $count } reserva
       *[other] { $count } reservas
    }, { $time } en total.
series-left = Ese mes se pueden reservar como máximo { $time } más, incluido el exceso.
hold-over = Esta oferta ha terminado. Busque un puesto libre o vuelva a la lista de espera.
move-instead = Cambiar a { $desk }
series-every-month = Cada mes, en esta fecha
series-every-month-weekday = Cada mes, este día de la semana
series-change-confirm = Cambiar estas fechas
done-series-changed = Reservas cambiadas
approval-again = Más tiempo u otra sala necesita aprobación. Hasta la decisión, y si se rechaza, su reserva sigue como está.
request-confirm-booking = Solicitar
day-nothing-free = No hay nada disponible este día. Elige otro.
sheet-for = Para
sheet-for-me = Mí
sheet-for-member = Un miembro
sheet-for-guest = Un invitado
sheet-more = Título, repetición y más
sheet-more-change = Título y más
sheet-change-place = Cambiar hora o lugar
sheet-except = Excepto: { $dates }.
series-every-once = Una vez
notice-made = Reservado: { $desk }, { $when }
notice-requested = Solicitado: { $desk }, { $when }
notice-moved = Cambiado: { $desk }, { $when }
series-scope = Se aplica a
series-scope-one = Esta fecha
series-scope-later = Esta fecha y las siguientes
