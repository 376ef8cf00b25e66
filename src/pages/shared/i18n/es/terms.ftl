## The review of a change of terms

review-nothing-saved = Revisión · aún no se ha guardado nada
review-save = { $count ->
        [0] Guardar el cambio
        [one] Guardar y cancelar { $count } reserva
       *[other] Guardar y cancelar { $count } reservas
    }
review-stale = Algo ha cambiado desde que vio esta revisión, así que no se ha guardado nada. Revísela de nuevo.
review-again = Revisar de nuevo
review-before = Antes
review-after = Después
review-dates = Fechas
review-months = De { $first } a { $last }, cada mes
review-months-from = { $first } y todos los meses siguientes
review-month-count = { $count ->
        [one] { $count } mes
       *[other] { $count } meses
    }
review-no-line = nada
review-correction = { $line }, corrección de { $month }
review-no-other-month = Ningún otro mes cambia.
review-no-month = Ningún resumen cambia.
review-new = Nuevo
review-all-names = Todos los nombres
review-and-more = y { $count } más
review-more-payers = Otros pagadores cuyas líneas cambian: { $count }. Para verlos todos, haga el cambio por partes.
review-unlimited = Puede reservar gratis y sin ningún límite: { $dates }.
review-unlimited-why = Sin plan, nada limita las reservas de un miembro. Un plan predeterminado se aplica a quien no tenga uno propio, incluido el personal.
review-over-limit = Las reservas de { $month } superan un cupo que no admite exceso. Se mantienen y cuentan como exceso.
review-desk-without-plan = Desde el { $date } no tiene plan, pero { $desk } sigue asignado y se factura.
review-cancelled = { $count ->
        [one] Se cancelará { $count } reserva
       *[other] Se cancelarán { $count } reservas
    }
review-uncovered = { $count ->
        [one] { $count } reserva queda
       *[other] { $count } reservas quedan
    } sin cobertura
review-uncovered-why = Las nuevas condiciones no las permitirían, pero no se cancelan. Son gratuitas salvo que una línea de arriba las cobre.
review-restored = { $count ->
        [one] Se restaurará { $count } reserva
       *[other] Se restaurarán { $count } reservas
    }
review-booked = { $count ->
        [one] { $count } reserva pasa
       *[other] { $count } reservas pasan
    } a la lista de espera
review-series-end = { $count ->
        [one] { $count } reserva periódica termina
       *[other] { $count } reservas periódicas terminan
    } antes
review-date-count = { $count ->
        [one] { $count } fecha
       *[other] { $count } fechas
    }
review-it-ends = La serie termina.
review-it-goes-on = La serie continúa.
review-no-bookings = Ninguna reserva se cancela ni queda sin cobertura.
review-undone = El cambio se ha deshecho.
review-undo-refused = Ya no se puede deshacer: las condiciones han vuelto a cambiar o ha pasado demasiado tiempo.
review-change-of = Cambiar { $name }
review-default-plan = Cambiar el plan predeterminado
terms-ended = Membresía finalizada
