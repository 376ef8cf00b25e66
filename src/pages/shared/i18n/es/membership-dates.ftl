## Dated changes in the audit log
history-of = { $name }: { $terms }
history-from = { $what } desde el { $from }
history-from-until = { $what } del { $from } al { $until }
history-last-day = Último día, { $date }
history-resumed = La membresía continúa
history-team = Equipo { $team }
history-desk = { $desk } asignado
history-desk-withdrawn = { $desk } sin asignar
history-desk-changed = Asignación de { $desk } cambiada
history-no-dates = Sin primer ni último día
kind-membership-paused = Membresía en pausa
kind-membership-resumed = Membresía reanudada
kind-membership-updated = Membresía actualizada automáticamente

## Invitations
invite-first-day-hint = Déjelo vacío para el día del registro. Antes del primer día se aplica el plan predeterminado o, si no lo hay, ningún límite.

## Who joins and leaves
turnover = Altas y bajas
turnover-months = { $month } y { $next }
turnover-joins = Se une el { $date }
turnover-joined = Se unió el { $date }
turnover-returns = Vuelve el { $date }
turnover-returned = Volvió el { $date }
turnover-pauses = En pausa desde el { $date }
turnover-leaves = Se va el { $date }
turnover-left = Se fue el { $date }
turnover-more = Mostrar { $count } más
turnover-unlisted = Sin mostrar: { $count }
