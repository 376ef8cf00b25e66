## The menu and the overview

menu = Menú
menu-reports = Informes
menu-set-up = Configurar
menu-space = Espacio
menu-places = Salas y puestos
menu-floor-plans = Planos
menu-system = Sistema

## Today

today-late = Con retraso
walk-in-host = Anfitrión (opcional)

## Messages after an action, which the audit log uses too

notice-booked = Reserva de { $desk } para { $name }: { $when }
notice-seated = { $name } tiene el puesto { $desk }: { $when }
notice-checked-in = { $name } ha llegado a { $desk }.
notice-check-in-undone = Llegada de { $name } a { $desk } deshecha.
notice-cancelled = Reserva de { $desk } para { $name } cancelada: { $when }
notice-restored = Reserva de { $desk } para { $name } restablecida: { $when }
notice-assigned = { $desk } asignado a { $name }.
notice-unassigned = { $desk } ya no está asignado a { $name }.
audit-moved = Reserva de { $name } cambiada a { $desk }: { $when }
audit-no-show = { $name } no registró su llegada y se liberó { $desk }.
audit-imported = Reservas importadas: { $value }
audit-proof = Verificar que el registro está completo

## Booking rules

rule-no-limit = Sin límite
rule-none = Ninguno
rule-usual = Predeterminado
rule-no-check-in = Sin registro de llegada
means-days-ahead = Los miembros pueden reservar con hasta { $count ->
        [one] { $count } día
       *[other] { $count } días
    } de antelación.
means-shortest = Una reserva dura al menos { $time }.
means-longest = Una reserva dura como máximo { $time }.
means-notice = Debe hacerse { $time } antes del inicio.
means-cancel-notice = Puede cancelarse hasta { $time } antes del inicio.
means-buffer = Un puesto queda libre { $time } entre dos miembros.
means-open-bookings = Un miembro puede tener { $count ->
        [one] { $count } reserva próxima
       *[other] { $count } reservas próximas
    }.
means-daily-hours = Un miembro puede reservar { $count ->
        [one] { $count } hora
       *[other] { $count } horas
    } al día.
means-weekly-hours = Un miembro puede reservar { $count ->
        [one] { $count } hora
       *[other] { $count } horas
    } a la semana.
means-guests = Un miembro puede reservar para { $count ->
        [one] { $count } invitado
       *[other] { $count } invitados
    } a la vez.
means-check-in = Sin registro de llegada, el puesto se libera { $time } después del inicio.
means-check-in-opens = El registro de llegada se abre { $time } antes del inicio.
zone-rules = Reglas de una zona
rules-ahead = Antelación
rules-length = Duración
rules-length-unset = No hay duración mínima ni máxima.
rules-for-rooms = Solo para las salas, defínalo en la página de una sala y aplíquelo a todas.
rules-cancelling = Cancelación
rules-cancelling-unset = Los miembros pueden cancelar hasta el inicio.
rules-check-in = Llegada
rules-check-in-unset = Nadie tiene que registrar su llegada.
rules-gap = Margen
rules-gap-unset = No hay margen entre reservas.
rules-limits = Límites
rules-limits-unset = Un miembro puede tener cualquier número de reservas.
rules-guests = Invitados
rules-guests-unset = Solo el personal puede reservar para invitados.
rules-approval = Aprobación
rules-approval-unset = Las reservas se confirman al instante.
rules-except = Se aplica otra regla en: { $places }.
rules-public = El público
rules-public-unset = El público no puede solicitar salas.
rules-discard = Cancelar
zone-as-space = Como el espacio: { $value }
zone-yes = Sí
zone-no = No
arrival-title = Instrucciones de llegada
arrival-who = Los miembros admitidos, sus invitados y los clientes externos lo reciben con una reserva confirmada, por correo y en su página. Quien tiene puesto u oficina lo ve en Inicio. Los asistentes y los calendarios, no.
arrival-who-no-mail = Los miembros admitidos, sus invitados y los clientes externos lo reciben con una reserva confirmada, en su página. Quien tiene puesto u oficina lo ve en Inicio. Los asistentes y los calendarios, no.
holidays-after-hours = Guarda primero el horario y luego edita los festivos.
