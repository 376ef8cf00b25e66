# Find a desk. Model-translated: no native speaker has reviewed it.

find-title = Buscar un puesto
find-summary = Libres: { $free } de { $all }
desk-kind-find = { $kind ->
    [room] Buscar una sala de reuniones
    [parking] Buscar aparcamiento
   *[desk] Buscar un puesto
}
people-name = Nombre o parte del nombre
people-none = No figura nadie con ese nombre ese día.
people-why = Esta lista solo muestra a los miembros que han elegido aparecer en el plano. Puede elegirlo en su perfil:
sit-near = Sentarse cerca
end-day = Fecha de fin
same-day = El mismo día
zone-any = Todas las zonas
more-filters = Filtros
plan-zoom = Acercar
desk-card = Puesto seleccionado
pick-title = { $kind ->
    [room] Seleccione una sala de reuniones
    [parking] Seleccione una plaza de aparcamiento
   *[desk] Seleccione un puesto
}
free-times = Libre
free-never = No disponible en esta fecha
free-not-yet = Aún no se puede reservar
not-yet = { $count ->
    [0] Las reservas para esta fecha se abren el { $date } (solo el mismo día).
    [one] Las reservas para esta fecha se abren el { $date } (con { $count } día de antelación).
   *[other] Las reservas para esta fecha se abren el { $date } (con { $count } días de antelación).
}
sign-in-to-book = Inicie sesión para reservar
shut-title = Cerrado en esta fecha
shut-because = El espacio está cerrado: { $reason }.
shut-next = Ir al próximo día de apertura
moving-banner = Está cambiando su reserva: { $desk }, { $when }. La conserva hasta que se confirme el cambio.
moving-banner-of-guest = Está cambiando la reserva de un miembro: { $desk }, { $when }. Se conserva hasta que se confirme el cambio.
moving-leave = Mantener la reserva actual
any-desk = Reservar cualquier puesto
any-desk-none = Ningún puesto está libre todo ese tiempo. Prueba con menos.
strip-today = Hoy
strip-booked = Tiene una reserva
strip-other = Otra fecha
card-book = Reservar { $when }
card-move = Cambiar a { $when }
card-uses = { $source ->
    [team] Consume { $amount } del cupo de su equipo
    [pass] Consume { $amount } de su bono
   *[plan] Consume { $amount } de su plan
}
desk-outside-plan = No está en su plan o está reservado para un equipo.
find-too-short = Aquí la reserva mínima es de { $time }.
find-too-long = Aquí la reserva máxima es de { $time }.
find-already-booked = Ya tiene una reserva a esa hora.
find-own = Su reserva de este día: { $desk }, { $when }
find-own-then = A esa hora tiene { $desk }: { $when }
find-day-over = Ya es tarde para reservar este día.
find-for-team = Reservar para alguien del equipo
any-desk-late = Esa hora ya no se puede reservar. Revise la nueva hora e inténtelo de nuevo.
