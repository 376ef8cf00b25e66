# The pages for members, in Spanish. Model-translated: no native speaker has reviewed it.

## Around every page
about = Reserve un puesto en un espacio de coworking: plano en tiempo real, dos clics y sin reservas duplicadas.
brand-label = Inicio de Mesto
nav-label = Principal
nav-find = Reservar
nav-bookings = Mis reservas
nav-profile = Perfil
nav-admin = Gestión
nav-sign-in = Iniciar sesión
skip = Saltar al contenido
language = Idioma
theme = Tema
theme-auto = Sistema
theme-light = Claro
theme-dark = Oscuro
foot = sin reservas duplicadas
stale = Reconectando… Puede que esta página no esté del todo actualizada, y las reservas están en pausa un momento. Se actualizará automáticamente.
again = Reintentar
back = Volver
to-start = Ir al inicio
more = Mostrar más
save = Guardar

## What scripts say
js-sending = Un momento…
js-no-answer = Seguimos intentándolo. No se reservará dos veces.
js-no-leader = Reconectando… Reintentaremos su solicitud automáticamente.
js-waited = Disculpe la espera.
js-gave-up = El servidor no responde. Puede reintentarlo sin riesgo: su solicitud no se procesará dos veces.
js-offline = No tiene conexión. Continuaremos cuando vuelva a conectarse.
js-online = Vuelve a tener conexión.
js-changed = { "{" }desk{ "}" }: { "{" }state{ "}" }
js-live = En directo
js-not-live = Reconectando…

## Start
next = Próximas reservas
all-day = Todo el día

## Finding a desk
desk-kind-none = { $kind ->
    [room] No hay salas de reuniones libres
    [parking] No hay plazas de aparcamiento libres
   *[desk] No hay puestos libres
}
no-spaces = Aún no hay espacios. Un administrador debe crear uno.
sign-in-to-see = Algunos espacios solo son visibles para los miembros. Inicie sesión para verlos.
verify-to-see = Algunos espacios solo son visibles para los miembros con el correo verificado.
people = Quién está
filter-unknown = Se han ignorado filtros desconocidos:
filter-unknown-value = { $name } «{ $value }»
date = Fecha
from = Desde
to = Hasta
zone = Zona
features = Equipamiento
desk-kind = Tipo
desk-kinds-all = Todos
desk-kinds = { $kind ->
    [room] Salas de reuniones
    [parking] Aparcamiento
   *[desk] Puestos
}
desk-kind-name = { $kind ->
    [room] Sala de reuniones
    [parking] Plaza de aparcamiento
   *[desk] Puesto
}
capacity = { $count ->
    [one] { $count } persona
   *[other] { $count } personas
}
show = Aplicar
halls = Salas
shapes = Vista
shape-plan = Plano
shape-table = Lista
shape-timeline = Calendario
day-before = Día anterior
day-after = Día siguiente
plan-label = Plano de { $hall }
picture-label = Ubicación del puesto en el plano
book = Reservar
desk = Puesto
state = Estado
action = Acción
state-mine = Suyo
state-present = Puesto actual
state-partly = Libre en parte
state-taken = Reservado
state-blocked = Bloqueado
state-over = Pasado
state-shut = Cerrado
state-early = Aún no disponible
shut-why = El espacio está cerrado.
timeline-more = { $count ->
    [one] Hay { $count } puesto más que no se muestra. Filtre por zona o equipamiento.
   *[other] Hay { $count } puestos más que no se muestran. Filtre por zona o equipamiento.
}
go-on = Continuar
feature-monitor = Monitor
feature-standing = Mesa elevable
feature-window = Ventana
feature-lamp = Lámpara
feature-whiteboard = Pizarra
feature-quiet = Tranquilo
feature-phone = Teléfono
feature-charger = Punto de recarga
feature-dock = Base de conexión

## Booking
when = Cuándo
has = Equipamiento
where = Dónde
check-in = Llegada
check-in-here = Registrar llegada
check-in-here-of-guest = Registrar llegada del miembro
check-in-by = Registre su llegada antes de las { $time } o se liberará la reserva.
check-in-opens = Puede registrar su llegada a partir de las { $time }.
scan-free = Libre ahora.
scan-until = Reservar hasta
scan-book = Reservar y registrar llegada
scan-elsewhere = Ahora tiene una reserva en { $desk }.
checked-in = Su llegada está registrada.
checked-in-of-guest = Llegada registrada.
released = { $kind ->
    [room] La sala de reuniones se liberó porque nadie registró su llegada a tiempo.
    [parking] La plaza se liberó porque nadie registró su llegada a tiempo.
   *[desk] El puesto se liberó porque nadie registró su llegada a tiempo.
}
another-desk = { $kind ->
    [room] Elegir otra sala de reuniones
    [parking] Elegir otra plaza
   *[desk] Elegir otro puesto
}
alternatives = Libres cerca a esta hora
title = Título
done-titled = Título guardado
guest = Invitado
host = Anfitrión
guest-name = Nombre del invitado
guest-email = Correo del invitado (opcional)
guest-erased = Nombre borrado
guest-not-emailed = No se envió ningún correo sobre el estado actual de la reserva. Avise usted a su invitado.
see-that-booking = Ver reserva
move = Cambiar reserva
move-here = Cambiar aquí
extend-to = Ampliar hasta las { $time }
change-desk = { $kind ->
        [room] Cambiar sala u hora de fin
       *[other] Cambiar puesto u hora de fin
    }
cancel = Cancelar
cancel-free = Cancelar sin cargo
restore-booking = Restablecer la reserva
booking-title = { $kind ->
    [room] Sala de reuniones { $desk }
    [parking] Plaza { $desk }
   *[desk] Puesto { $desk }
}
all-bookings = Ver mis reservas
booking-more = Más
done-here = ¡Le damos la bienvenida! Su llegada está registrada.
done-here-of-guest = Llegada registrada.
done-walked-in = Reserva hecha y llegada registrada. ¡Le damos la bienvenida!
done-booked = Reserva confirmada
done-booked-of-guest = Reserva del miembro confirmada
done-moved = Reserva modificada
done-ended = Reserva terminada. Cuenta hasta las { $time }: { $length } en total.
done-cancelled = Reserva cancelada
done-cancelled-of-guest = Reserva del miembro cancelada
done-back = Reserva restablecida
done-back-of-guest = Reserva del miembro restablecida
done-waited = Disculpe la espera.
status-active = Confirmada
status-held = Pendiente de confirmar
status-now = Ahora
status-past = Pasada
status-cancelled = Cancelada
show-upcoming = Próximas
show-active = Próximas
show-past = Pasadas
show-cancelled = Canceladas
show-all = Todas
none-upcoming = No tiene próximas reservas.
none-there = No hay nada que mostrar.

## Waitlist
wait-title = Apuntarse a la lista de espera
wait-join = Apuntarse a la lista de espera
wait-give-back = Rechazar
done-joined = Está en la lista de espera.
done-left = Ha salido de la lista de espera.
show-waiting = Lista de espera

## Group bookings
together = Reserva de grupo
together-seats = Puestos
together-near = Puestos libres cercanos entre sí
together-none = { $count ->
    [one] No hay puestos libres a esta hora.
   *[other] Ninguna sala tiene { $count } puestos libres a esta hora. Pruebe otra hora o menos puestos.
}
together-take = Seleccionar
together-pick = O elija usted los puestos
together-who = Asignar puestos
together-who-why = Escribe el nombre o el correo de cada persona y deja tu puesto en blanco. Por nombre se encuentra a quienes aceptan mostrarse. Si un puesto no se puede reservar, no se reserva ninguno.
together-email = La persona en { $desk }
together-self = Usted
together-instead = Sustituir el puesto { $desk }
together-book = { $count ->
    [one] Reservar { $count } puesto
   *[other] Reservar { $count } puestos
}
conflict-of-another = Esta persona tiene otra reserva a esta hora, ha alcanzado un límite de reservas o tendría que pagar.
group = Reserva de grupo
group-size = { $count ->
    [one] { $count } puesto
   *[other] { $count } puestos reservados juntos
}
group-cancel = { $count ->
    [one] Cancelar reserva
   *[other] Cancelar las { $count } reservas
}
seat-own = su puesto
seat-others = otro miembro
done-group-booked = Reserva de grupo confirmada
done-group-cancelled = Reserva de grupo cancelada

## Recurring bookings
series = Reserva periódica
series-title = Repetir reserva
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
series-more = { $count } más en esta serie
series-cancel = { $count ->
    [one] Cancelar la próxima reserva
   *[other] Cancelar las { $count } próximas reservas
}
series-cancel-from = Cancelar esta reserva y las siguientes
done-series-booked = Reservas confirmadas
done-series-cancelled = Reservas canceladas

## Accounts
sign-in = Iniciar sesión
register = Crear cuenta
email = Correo electrónico
password = Contraseña
code = Código
invite = Código de invitación
letters = Correos
email-verify = Verificar correo
name = Nombre
profile-you = Datos personales
privacy = Privacidad
calendar = Calendario
calendar-open = Crear enlace de calendario
calendar-close = Desactivar enlace
calendar-address = Su enlace de calendario
scope-read = Ver todo lo que usted puede ver
scope-book = Crear, cambiar y cancelar reservas, y liberar puestos asignados
scope-admin-read = Ver lo que usted administra, sin códigos de puerta, y no cambiar nada
membership = Membresía
membership-no-plan = Sin plan
membership-no-plan-why = Puede reservar donde lo permitan las normas de cada espacio.
membership-left = Límite para { $month }: puede reservar { $left } más, de { $total }.
membership-spaces = Espacios
membership-zones = Zonas
membership-kinds = Tipos
membership-hours = Horas al mes
membership-all = Todo
membership-none = Nada
membership-unlimited = Sin límite
membership-desks = Puestos
membership-rooms = Salas de reuniones
membership-parking = Aparcamiento
assigned-desk = Su puesto: { $desk }, { $space }
release = Liberar puesto
release-why = Libere su puesto mientras no esté para que otros puedan reservarlo. Sus propias reservas se conservan.
release-from = Primer día
release-until = Último día
release-past = Elija hoy o un día posterior.
release-too-far = Esta fecha es demasiado lejana. Revise el año.
release-done = Puesto liberado
release-tag = Liberado
take-back = Recuperar
take-back-days = Recuperar estos días
take-back-done = El puesto vuelve a estar reservado para usted

topic-booked = Se confirma una reserva
topic-changed = Se modifica una reserva
topic-cancelled = Se cancela una reserva
topic-no-show = Se libera un puesto por no registrar la llegada
topic-promoted = Se reserva un puesto desde la lista de espera
topic-held = Se retiene un puesto de la lista de espera
topic-hold-expired = Caduca una retención
topic-reminder = Una reserva empieza pronto
topic-wait-ended = Una espera termina sin puesto
erase = Eliminar cuenta

## Offline
offline-title = Sin conexión
offline-why = No tiene conexión o no se puede acceder al servidor. Esta página se recargará automáticamente cuando vuelva la conexión.

## What went wrong
outcome-not-applied = No se ha cambiado nada.
outcome-unknown = No hemos podido confirmar si su solicitud se completó. Puede reintentarlo sin riesgo: no se procesará dos veces.
request-id = Referencia para soporte:
account-limit = Demasiados cambios en poco tiempo
account-limit-why = Espere { $wait } y vuelva a intentarlo. Aún puede cancelar, registrar su llegada y hacer una reserva individual sin detalles.

## One tap, and what fits an allowance

own-desk-waits = { $desk } es tuyo, sin necesidad de reservar.

## Terms, and changes that others make

extend = Ampliar
terms-cancel = Puede cancelar o cambiar una reserva hasta { $time } antes de que empiece.
terms-binding = No podrá cancelar ni mover esta reserva: el plazo de cancelación termina { $time } antes del inicio.
terms-check-in = Registre su llegada como máximo { $time } después del inicio; si no, la reserva se libera.
deadline-ahead = Puede cancelarla o cambiarla hasta: { $time }.
deadline-passed = El plazo de cancelación terminó: { $time }. Pida ayuda en recepción.
unavailable-out-of-service = Fuera de servicio
unavailable-closed = Cerrado a esa hora
unavailable-why = Esto cambió después de reservar, así que no hay plazo de cancelación. Mueva o cancele la reserva.
done-promoted = Estaba en la lista de espera, así que ahora tiene reservado { $desk }: { $when }
done-held = Estaba en la lista de espera, así que ahora le guardamos { $desk }: { $when }
groups-for-others = Reservado para otras personas
seat-moved = se movió y ya no forma parte del grupo

## Links and forms that no longer work as they are

input-kept-as = Lo que escribió se conserva. Ahora ha iniciado sesión como { $name } y puede enviarlo de nuevo.
input-kept-sign-in = Lo que escribió se conserva. Inicie sesión en otra pestaña, vuelva aquí y envíelo de nuevo.
input-send = Enviar de nuevo
scan-refused = No tiene una reserva aquí y ahora no puede ocupar este puesto.
end-now = Terminar ahora
end-confirm = Terminar la reserva
end-frees-now = El lugar queda libre de inmediato. La reserva cuenta hasta las { $time }: { $length } en total.
end-frees-later = El lugar queda libre a partir de las { $time }. La reserva cuenta hasta entonces: { $length } en total.
end-over = Esta reserva ya ha terminado.
charged-time = Cuenta como { $time } ({ $length })
late-check-in = Reservar de nuevo y registrar la llegada
late-still-free = No se registró la llegada a tiempo, pero el lugar sigue libre.
late-taken = No se registró la llegada a tiempo y ahora el lugar es de otra persona.
late-refused = No se registró la llegada a tiempo y no se puede volver a reservar el lugar: { $why }
end-frees-for-waitlist = El sitio vuelve de inmediato a la lista de espera y a la recepción. La reserva cuenta hasta las { $time }: { $length } en total.
