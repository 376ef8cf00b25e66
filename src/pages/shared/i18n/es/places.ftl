# Rooms and desks: the lists, the page of one place, and taking places out of service.

places-add = { $kind ->
    [room] Añadir una sala
    [parking] Añadir una plaza de aparcamiento
   *[desk] Añadir un puesto
}
places-none = { $kind ->
    [room] Aún no hay salas.
    [parking] Aún no hay plazas de aparcamiento.
   *[desk] Aún no hay puestos.
}
places-no-floors = Aún no hay planos. Dibuje uno, o indique cuántos puestos y salas tiene.
places-not-found = No hay resultados.
places-select-all = Seleccionar todo en esta página
places-selected = Selección
places-print = Imprimir códigos de llegada
places-standard = Estándar
places-standard-rules = Reglas estándar
places-zone-rules = Reglas de la zona «{ $zone }»
places-hours-count = Las horas cuentan
places-count-once = Una vez
places-count-double = El doble
places-count-free = Gratis
places-count-percent = { $percent } %
places-out = Fuera de servicio
places-out-until = Sin servicio hasta { $date }
places-out-from = Sin servicio desde { $date }
places-later = { $count } más

place-move = Mover en el plano
place-about = Información
place-details = Detalles
place-no-amenities = Sin equipamiento
place-no-description = Ninguna
place-charging = Cobro
place-door = En la puerta
place-display = Pantalla
place-no-display = Ninguna
place-print = Imprimir el código
place-assigned = Asignado a
place-unassigned = Nadie
place-standard-unless = Estándar, salvo las marcadas
place-change-rules = Cambiar estas reglas
place-approval = El personal aprueba las reservas de los miembros.
place-public = Cualquiera puede solicitar esta sala.
place-not-public = El público no puede solicitar esta sala.
place-out-why = Por obras o un evento
place-all-out = Ver en la lista

block-floors = Una planta entera:
block-whole-floor = Todo en «{ $hall }»
block-review-hint = Si hay reservas en ese periodo, las verá antes de que cambie nada.
block-cancel-bookings = Cancelar las reservas y poner fuera de servicio
block-lifted = De nuevo en servicio.
block-restored = Reservas restauradas: { $count }.
block-not-restored = Reservas que no se han podido restaurar y siguen canceladas: { $count }.
assignments-none = No hay puestos asignados.
codes-only-in-service = Los puestos desactivados en el plano no tienen código.
block-check-again = Comprobar de nuevo
block-keep-bookings = Para conservar estas reservas, muévalas antes o elija otro horario, y compruebe de nuevo.
