## Rules that are in each other's way, and the daily limits of rooms

rules-conflict = Nadie podría reservar en «{ $place }». Estos ajustes impiden cualquier reserva: { $settings }.
rule-room-hours-per-day = Horas diarias entre todas las salas
means-room-hours = Un miembro puede reservar { $count ->
        [one] { $count } hora
       *[other] { $count } horas
    } al día entre todas las salas.
room-rule-daily = Un miembro puede reservar { $count ->
        [one] { $count } hora
       *[other] { $count } horas
    } al día en esta sala.
room-rule-daily-alone = Un límite fijado aquí solo cuenta las horas en esta sala.
room-rule-daily-together = Limitar todas las salas en conjunto
room-rule-each = Aplicar a cada sala por separado
room-rule-each-done = Guardado para cada sala por separado
