# Series.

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
series-weekly = { $count ->
    [1] Cada semana ({ $days })
   *[other] Cada { $count } semanas ({ $days })
}
series-daily = { $count ->
    [1] Cada día
   *[other] Cada { $count } días
}
series-daily-on = { $count ->
    [1] Cada { $days }
   *[other] Cada { $count } días ({ $days })
}
weekday = { $day ->
    [1] lunes
    [2] martes
    [3] miércoles
    [4] jueves
    [5] viernes
    [6] sábado
   *[7] domingo
}
series-rule-until = { $rule }, hasta el { $until }
row-repeats = Se repite
row-former = Antes
reply-by-link = Responda con el enlace. Una respuesta desde su calendario no llega a quien organiza.
series-updated-subject = Serie actualizada
series-updated = Este correo actualiza el evento periódico de su calendario.
series-skipped-subject = Se omite una fecha
series-skipped = No se pudo reservar una fecha de su serie. Las demás se mantienen. Si llega a ser posible, Mesto la reservará y le avisará.
series-skipped-to-attendee = Una fecha de esta reunión no se celebra. Las demás se mantienen.
series-interrupted-subject = La serie está interrumpida
series-interrupted = Por ahora no se pueden reservar las próximas fechas de su serie. Mesto sigue intentándolo y le avisará. Hay más detalles en la página de la serie.
series-interrupted-to-attendee = Las próximas fechas de esta reunión no están reservadas por ahora. Recibirá un correo cuando continúe.
series-returned-subject = Fechas reservadas finalmente
series-returned = Las fechas que no se pudieron reservar se celebran finalmente. Este correo las devuelve a su calendario.
series-stopped-subject = La serie termina
series-stopped = No se reservarán más fechas de esta serie.
skip-reason = { $code ->
    [closed] cerrado
    [outside_opening_hours] fuera del horario
    [slot_taken] ya reservado
    [buffer_required] demasiado cerca de otra reserva
    [desk_blocked] bloqueado
    [desk_inactive] fuera de servicio
    [user_already_booked] tiene otra reserva
    [amount_exceeded] el precio ha subido
    [quota_exceeded] supera su límite o cupo
    [not_in_plan] no tiene plan en esa fecha
    [space_closed] el espacio no admite reservas
    [over_capacity] la sala es demasiado pequeña
   *[other] las normas no lo permiten
}
stop-reason = { $code ->
    [no_shows] Nadie registró su llegada tres veces seguidas.
    [not_in_plan] Su membresía ya no incluye este lugar.
    [desk_removed] Este lugar se ha retirado.
   *[other] Su cuenta está suspendida.
}
staff-series-subject = Una serie espera su decisión
staff-series-action = Abrir las solicitudes
staff-series = Alguien ha solicitado { $place } de forma periódica, desde { $when }. Cada fecha caduca a su inicio si no la aprueba.
series-handed-over-subject = Se ha traspasado una serie
series-handed-over = Otro miembro organiza ahora esta serie. Este correo quita sus próximas fechas de su calendario.
