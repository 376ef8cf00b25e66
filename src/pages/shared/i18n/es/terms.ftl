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
review-more-payers = Otros pagadores: { $count }. Los totales los incluyen.
review-totals = Todas las facturas juntas, neto
review-unlimited = Puede reservar gratis y sin ningún límite: { $dates }.
review-unlimited-why = Sin plan, nada limita las reservas de un miembro. Un plan predeterminado se aplica a quien no tenga uno propio, incluido el personal.
review-over-limit = Las reservas de { $month } superan un cupo que no admite más. Se mantienen y se facturan como tiempo adicional.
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
default-plan-saved = Guardado. Deshacer solo restaura el plan predeterminado anterior.

## The pages of a member and of a team

person-tab-membership = Membresía
person-tab-statements = Resúmenes
person-tab-details = Datos y acceso
terms-team-details = Datos y cupos
terms-with-desks = { $plan }, con { $desks }
terms-no-end = Sin fecha de fin
terms-all-dates = Todas las fechas
terms-planned = Previsto
terms-pause = Pausa
terms-change-plan = Cambiar plan
terms-change-team = Cambiar equipo
terms-change-desk = Cambiar puesto
terms-change-allowances = Cambiar cupos
terms-pause-button = Pausar
terms-resume = Reanudar
terms-end = Finalizar
terms-add-member = Añadir un miembro
terms-plan-of = Cambiar el plan de { $name }
terms-team-of = Cambiar el equipo de { $name }
terms-desk-of = Cambiar el puesto de { $name }
terms-pause-of = Pausar la membresía de { $name }
terms-resume-of = Reanudar la membresía de { $name }
terms-withdraw-of = Retirar un cambio de { $name }
terms-end-team = Finalizar el equipo { $name }
terms-create-team = Crear el equipo { $name }
terms-delete-team = Eliminar el equipo { $name }
terms-no-undo = Esto no se puede deshacer.
terms-assignment-of = Cambiar la asignación de { $desk }
terms-assignment-saved = La asignación de { $desk } se ha guardado.
terms-review = Revisar el cambio
terms-saved = La membresía de { $name } se ha guardado.
terms-no-end-hint = Déjelo vacío si no hay fin.
terms-new-desk = Nuevo puesto
terms-no-desk = Ningún puesto nuevo
terms-desk-assigned = asignado
terms-give-up = Dejar { $desk } desde el primer día
terms-pause-why = Un mes pausado por completo no factura ningún plan. El equipo, los puestos y todo lo posterior a la pausa se mantienen.
terms-pause-cancel = Cancelar las reservas durante la pausa
terms-resume-from = Primer día de vuelta
terms-end-why = El plan, el equipo y los puestos terminan después del último día. La cuenta se mantiene.
terms-end-cancel = Cancelar las reservas posteriores y terminar las periódicas
terms-end-members = Finalizar también las membresías de sus miembros
terms-end-members-hint = De lo contrario conservan sus planes y puestos, que se siguen facturando.
person-suspend-and-end = Suspender a { $name } y finalizar hoy la membresía
person-suspended-and-ended = Se ha suspendido a { $name } y la membresía termina hoy.
person-manager = { $name } ahora gestiona el equipo.
person-not-manager = { $name } ya no gestiona el equipo.
people-set-plan = Asignar el plan «{ $plan }» a { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }
limit-not-paused = La membresía no está en pausa ese día.
membership-paused = Su membresía está en pausa del { $from } al { $until }. Puede reservar los días posteriores.
people-leaves-before = El último día de la membresía es { $date }. Para que vuelva, cambie el plan en su propia página.
review-end-removed = La membresía continúa, aunque su último día estaba fijado: { $date }.
