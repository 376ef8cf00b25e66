# The front desk's page for today. Model-translated: no native speaker has reviewed it.

state-free = Libre
today-held = Retenidas
today-ended = Finalizadas
today-search = Buscar por nombre, correo o puesto
today-nobody = No hay reservas este día.
today-no-match = Ninguna reserva de este día coincide con la búsqueda.
today-incomplete = Hoy hay demasiada actividad para mostrarlo todo. La lista completa está en «Reservas».
today-arrived-at = Llegó a las { $time }
today-held-until = Retenida hasta las { $time }
today-check-in-by = Llegada antes de las { $time }
walk-in-until = Hasta
walk-in-longest = Todo el tiempo posible
walk-in-seat = Dar puesto
walk-in-full = Ahora no hay ningún puesto libre.
today-assigned = Asignado
today-others = Miembros sin reserva
today-show-all = Mostrar todo ({ $count })
visitors-more = Más: { $count }. Use la búsqueda.
visitor-checked-in = Llegada de { $name } registrada.
request-decide = Decidir
