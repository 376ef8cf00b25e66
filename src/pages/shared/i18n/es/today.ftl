# The front desk's page for today. Model-translated: no native speaker has reviewed it.

state-free = Libre
today-held = Retenidas
today-ended = Finalizadas
today-search = Buscar por nombre, correo o puesto
today-nobody = No hay reservas este día.
today-no-match = Nadie coincide con la búsqueda este día.
today-search-all-days = Buscar en todos los días
today-incomplete = Hoy hay demasiada actividad para mostrarlo todo. La lista completa está en «Reservas».
today-arrived-at = Llegó a las { $time }
today-held-until = se guarda hasta las { $time }
today-check-in-by = Llegada antes de las { $time }
today-search-short = Nombre, correo, puesto
today-add = Añadir
today-requests = { $count ->
        [one] { $count } solicitud
       *[other] { $count } solicitudes
    }
today-arrivals = Llegadas
today-next = Próximas llegadas
today-none-expected = No se espera a nadie más.
today-none-arrived = No hay nadie presente.
today-none-ended = Aún no ha finalizado ninguna reserva.
today-check-in-short = Registrar
today-visitor = Visita
today-to-see = visita a { $host }
today-due-at = desde las { $time }
today-open-booking = Reserva
today-open-member = Perfil
walk-in-until = Hasta
walk-in-longest = Todo el tiempo posible
walk-in-seat = Dar puesto
walk-in-full = Ahora no hay ningún puesto libre.
today-assigned = Asignado
today-others = Miembros sin reserva
today-show-all = Mostrar todo ({ $count })
visitor-checked-in = Llegada de { $name } registrada.
request-decide = Decidir
