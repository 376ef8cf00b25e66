# Rooms and meetings.

series-every-month = Cada mes, en esta fecha
series-every-month-weekday = Cada mes, este día de la semana
series-months = { $count ->
    [1] Cada mes
    *[other] Cada { $count } meses
    }
series-monthly = { $months } el { $day ->
    [0] último día
    *[other] día { $day }
    }, hasta el { $until }
series-monthly-on = { $months } el { $day ->
    [0] último
    *[other] { $day }.º
    } { $days }, hasta el { $until }
series-change = Cambiar la serie
series-change-hint = Rellene solo lo que cambia. Si una fecha no se puede cambiar, no se cambia ninguna.
series-change-from = A partir de esta fecha
series-change-confirm = Cambiar estas fechas
series-unchanged = Sin cambios
series-holiday = Cancelar por vacaciones
series-holiday-first = Primer día de ausencia
series-holiday-last = Último día de ausencia
series-holiday-confirm = Cancelar estas fechas
done-series-changed = Reservas cambiadas
