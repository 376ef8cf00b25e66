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
pick-why = { $kind ->
    [room] Seleccione una sala de reuniones libre para ver sus detalles.
    [parking] Seleccione una plaza libre para ver sus detalles.
   *[desk] Seleccione un puesto libre para ver sus detalles.
}
free-times = Libre
free-never = No disponible en esta fecha
free-not-yet = Aún no se puede reservar
not-yet = { $count ->
    [0] Las reservas para esta fecha se abren el { $date } (solo el mismo día).
    [one] Las reservas para esta fecha se abren el { $date } (con { $count } día de antelación).
   *[other] Las reservas para esta fecha se abren el { $date } (con { $count } días de antelación).
}
book-part = Reservar el tiempo libre
sign-in-to-book = Inicie sesión para reservar
shut-title = Cerrado en esta fecha
shut-because = El espacio está cerrado: { $reason }.
shut-next = Ir al próximo día de apertura
moving-banner = Está cambiando su reserva: { $desk }, { $when }. La conserva hasta que se confirme el cambio.
moving-banner-of-guest = Está cambiando la reserva de un miembro: { $desk }, { $when }. Se conserva hasta que se confirme el cambio.
moving-leave = Mantener la reserva actual
any-desk = Reservar cualquier puesto libre
any-desk-none = Ningún puesto está libre todo ese tiempo. Prueba con menos.
