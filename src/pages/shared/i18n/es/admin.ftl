# The pages for administrators, in Spanish. Model-translated: no native speaker has reviewed it.

## Everywhere
admin-spaces = Espacios
admin-bookings = Reservas
admin-users = Personas
admin-cluster = Clúster
any = Cualquiera
admin-done-saved = Guardado.
admin-done-cancelled = Reserva cancelada.
admin-done-removed = Se ha quitado.
admin-done-deleted = Se ha eliminado.
admin-done-archived = Se ha archivado porque ha tenido reservas. Puede restaurarlo en «Planos», o un espacio en su propia página.
admin-done-restored = Se ha restaurado.
admin-done-blocked = Puestos bloqueados.
admin-done-handed = El liderazgo se ha transferido o se transferirá en breve.
field-unknown-user = Ninguna cuenta usa esta dirección de correo.
field-unknown-time-zone = Zona horaria desconocida. Escriba una región y una ciudad, p. ej., Europe/Madrid.
field-duplicate = Está duplicado. No se distinguen mayúsculas y minúsculas.
field-needs-release = Indique también el plazo de liberación o deje en blanco los dos campos de llegada.
field-in-line = Línea { $line }: { $what }
field-slug-malformed = Use solo minúsculas (a–z), dígitos y guiones, p. ej., mi-espacio.
field-closures-malformed = Empiece con una fecha que exista, p. ej., 01/05/2027, o un intervalo, p. ej., 01/05/2027 – 03/05/2027. Ponga las demás fechas en líneas aparte.
field-closures-part-of-day = Omita aquí las horas. Para cerrar parte de un día, añada un festivo de medio día o use «Puestos bloqueados».
field-closures-out-of-range = Un intervalo no puede terminar antes de empezar. Un espacio puede tener como máximo 50 días de cierre futuros, sin repetir; bloquee los puestos para un periodo más largo.
field-time-zone-unconfirmed = Aún no se ha guardado. Guarde de nuevo para confirmar la nueva zona horaria.
field-opening-hours-ambiguous = Use el formato de 24 horas, p. ej., 09:00–17:00, o añada am y pm, p. ej., 9am–5pm.
field-opening-hours-malformed = Use un formato como 08:00–20:00, 8–20 u 8am–8pm.
field-opening-hours-out-of-range = Los periodos no pueden estar vacíos ni solaparse, y un día puede tener hasta 4. Las horas después de medianoche cuentan para el día siguiente. Un día entero es 00:00–24:00.

## Spaces
space = Espacio
space-new = Nuevo espacio
space-make = Crear espacio
place-name = Nombre
space-slug = Identificador de URL
space-slug-hint = Se usa en los enlaces. Minúsculas (a–z), dígitos y guiones.
space-time-zone = Zona horaria
space-time-zone-hint = P. ej., Europe/Madrid. Todas las horas usan esta zona horaria.
space-slot = Duración de la franja (minutos)
space-slot-hint = El tiempo mínimo que se puede reservar.
space-counts = { $halls ->
    [one] { $halls } sala
   *[other] { $halls } salas
} · { $desks ->
    [one] { $desks } puesto
   *[other] { $desks } puestos
}
space-open = Admite reservas
space-shut = No admite reservas
space-as-member = Ver como miembro
space-all = Todos los espacios
space-settings = Horario y normas
space-takes-bookings = Admite reservas
space-visibility = Quién puede ver este espacio
space-members-only = Solo miembros
space-public = Todos
space-archived = Archivado
remove-space = Quitar espacio…
remove-hall = Quitar sala…
remove-desk = Quitar…
remove-space-title = ¿Quitar el espacio «{ $name }»?
remove-hall-title = ¿Quitar la sala «{ $name }»?
remove-desk-title = ¿Quitar el puesto «{ $name }»?
remove-why = Si nunca ha tenido reservas, se elimina definitivamente con todo su contenido. Si las ha tenido, se archiva: deja de mostrarse a los miembros, se conservan su historial y sus estadísticas, y se puede restaurar.
remove-do = Quitar
remove-and-cancel = Cancelar reservas y quitar
remove-keep = Conservar
restore = Restaurar
archived-why = Archivado. Los miembros no pueden verlo ni reservarlo.
archived-parts = Salas y puestos archivados
space-hours = Horario de apertura
space-hours-hint = P. ej., 08:00–20:00. Separe varios periodos con comas. Deje en blanco los días de cierre. Los horarios nocturnos, como 22:00–06:00, se guardan como dos periodos, divididos a medianoche.
time-zone-change = ¿Cambiar la zona horaria a { $zone }?
time-zone-change-why = Aún no se ha guardado nada. Las reservas y los bloqueos existentes conservan su instante, así que su hora local puede cambiar y quedar fuera del horario de apertura. Solo en ese caso se avisa a los miembros.
time-zone-change-example = Por ejemplo, la reserva del { $before } aparecerá como { $after }.
time-zone-change-confirm = Cambiar zona horaria y guardar
space-rules = Normas de reserva
space-tab-hours = Horario
space-tab-rules = Normas
space-tab-details = Datos
hours-copy = Copiar el lunes a mar–vie
hours-break = Pausa
hours-break-remove = Quitar la pausa
hours-closed = Cerrado
hours-save = Guardar horario
hours-unsaved = Aún sin guardar
hours-hint = Zona horaria: { $city }. Si hay reservas fuera del nuevo horario, las verá antes de que cambie nada.
holidays = Días de cierre
holidays-none = No hay días de cierre previstos.
holidays-later = Cierres posteriores: { $count }
holidays-past = Cierres pasados: { $count }
holiday-add = Añadir
holiday-last-day = Último día (opcional)
holiday-reason = Nombre, visible para los miembros
holiday-closed = Cerrado
holiday-closed-all-day = Cerrado todo el día
holiday-closed-from = Cerrado desde las { $from }
holiday-closed-until = Cerrado hasta las { $until }
holiday-closed-between = Cerrado de { $from } a { $until }
holiday-booked = Aún con reservas: { $count }
holiday-removed = Se ha quitado el cierre.
field-holiday-malformed = Elija una fecha.
field-holiday-before-first = El último día no puede ser anterior al primero.
field-holiday-out-of-range = Un espacio puede tener como máximo 50 días de cierre. Quite los pasados o bloquee los puestos para un periodo más largo.
stranded = { $count ->
    [one] { $count } reserva cae en un día de cierre o fuera del horario de apertura
   *[other] { $count } reservas caen en días de cierre o fuera del horario de apertura
}
stranded-so-far = Al menos { $count } reservas caen en días de cierre o fuera del horario de apertura
stranded-why = Estas reservas siguen activas. Sus miembros pueden moverlas o cancelarlas, y usted también.
stranded-of-day = { $count ->
    [one] { $count } reserva
   *[other] { $count } reservas
}
rule-days-ahead = Antelación máxima (días)
rule-book-running-slot = Los miembros pueden reservar desde ahora, sin esperar a la próxima hora de inicio
rule-minimum-notice-minutes = Antelación mínima
rule-cancel-notice-minutes = Plazo de cancelación
rule-buffer-minutes = Margen entre miembros
rule-shortest-slots = Duración mínima
rule-longest-slots = Duración máxima
rule-open-bookings-per-user = Máx. de reservas pendientes por miembro
rule-guests-per-member = Invitados por miembro (0: solo el personal)
rule-hours-per-day = Horas diarias por miembro
rule-hours-per-week = Horas semanales por miembro
rule-check-in-opens-minutes-before = El registro de llegada se abre antes del inicio
rule-check-in-release-minutes-after = Liberar el puesto sin registro de llegada tras
hall-edit = Editar plano
hall-new = Nueva sala
hall-new-name = Sala { $number }
hall-any = Todas las salas

## Blocks
blocks = Puestos bloqueados
blocks-none = No hay puestos bloqueados.
block-remove = Quitar
block-reason-hint = Se muestra a los miembros. Hasta 40 caracteres.
block-from = Hay una reserva en curso. Primer inicio posible del bloqueo: { $at }
reason = Motivo
from-day = Fecha de inicio
from-time = Hora de inicio
to-day = Fecha de fin
to-time = Hora de fin

## Check-in codes
codes = Códigos de llegada
codes-why = Los códigos enlazan a la dirección con la que abrió esta página, así que imprímala desde su URL pública. Recorte cada código y colóquelo en su puesto. Quien tenga un código puede registrar su llegada sin estar en el puesto.
codes-of = Código de llegada de { $desk }
codes-scan = Escanee para registrar su llegada

## Bookings of everyone
admin-today = Hoy
today-who = Nombre
today-expected = Por llegar
today-arrived = Presentes
today-no-show = Ausencias
today-check-in = Registrar llegada
walk-in = Invitado sin reserva
guest-of = Invitado de { $host }
cancel-question = ¿Cancelar esta reserva?
cancel-reason = Motivo (opcional)
cancel-reason-hint = El miembro lo verá en la reserva y en el correo. Hasta 280 caracteres.
cancel-confirm = Cancelar reserva
book-for = Reservar para un miembro
who = Miembro
order = Ordenar por
order-start = Hora de inicio
order-newest = Más recientes primero
order-why = Las más recientes aparecen primero. Para ordenar por hora de inicio, seleccione un espacio y el estado «Próximas».
user-unknown = Ninguna cuenta usa esta dirección de correo.
clear = Cancelación masiva
clear-why = Cancela todas las reservas de este periodo que aún no han empezado.
clear-hall = Sala
clear-notice = Mensaje para los miembros afectados
clear-notice-hint = Se muestra con cada reserva cancelada. Hasta 280 caracteres.
clear-sure = Sí, cancelar todas estas reservas
clear-do = Cancelar reservas
cleared = { $count ->
    [0] No hay reservas que cancelar en este periodo.
    [one] { $count } reserva cancelada.
   *[other] { $count } reservas canceladas.
}
clear-on = Cancelar las demás reservas desde el { $at }

## Users
user-role = Rol
user-since = Alta
user-unproven = Correo sin verificar
user-give-role = Cambiar
user-bar = Suspender
user-admit = Restablecer acceso
user-factor-off = Desactivar la autenticación en dos pasos
user-factor-why = Para usuarios que han perdido el teléfono y los códigos de recuperación. Compruebe antes su identidad: después, la contraseña bastará para acceder a la cuenta.
user-factor-sure = Sí, desactivar
role-front-desk = Recepción
role-member = Miembro
role-admin = Administrador
account-active = Activo
account-disabled = Suspendido
account-erased = Eliminado

## The editor of plans
editor-noscript = El editor necesita JavaScript, que está desactivado en este navegador. Aun así, puede añadir y editar puestos abajo, o subir un espacio entero como archivo mediante la API.
editor-tools = Herramientas
editor-several = Selección múltiple
editor-canvas = Plano
editor-panel = Propiedades
editor-hall = Sala
editor-width = Ancho (cm)
editor-height = Fondo (cm)
editor-grid = Cuadrícula (cm)
editor-snap = Ajustar a la cuadrícula
editor-zones = Zonas
editor-zone-add = Añadir zona
editor-zone-name = Nombre de la zona
editor-zone-kind = Tipo de zona, en minúsculas (a–z)
editor-zone-remove = Quitar zona
editor-capacity = Capacidad (personas)
editor-size-usual = Deje en blanco el ancho y el fondo para usar el tamaño habitual.
editor-amenity-new = Nuevo equipamiento
editor-amenity-add = Añadir
editor-amenities-hint = Separe con comas, p. ej., monitor, pantalla grande.
field-features-too-many = Indique como máximo 12 elementos.
editor-zone-slot = Duración de la franja
editor-zone-slot-space = Las mismas franjas que el espacio
editor-zone-slot-minutes = Franjas de { $count } minutos
editor-zone-slot-day = Días completos
editor-desk-new = Añadir un puesto, una sala de reuniones o una plaza
editor-desk-edit = Editar
editor-label = Etiqueta
editor-turn = Rotación (°)
editor-number = Numeración
editor-number-first = Empezar en
editor-number-do = Renumerar
editor-active = Reservable
editor-text = Texto
editor-merge = Combinar mis cambios
editor-theirs = Descartar mis cambios
editor-help = Ayuda y atajos
editor-help-mouse = Elija una herramienta y haga clic en el plano para añadir un puesto o un texto, o arrastre para dibujar una pared. Arrastre un elemento para moverlo, o el tirador redondo para girar un puesto. Arrastre sobre varios elementos para seleccionarlos. Con la herramienta de puestos, arrastre para colocar una fila.
editor-help-keys = Teclado: pulse Tab para ir al plano, la letra de una herramienta para elegirla, las flechas para moverse e Intro para colocar.
editor-table = { $count ->
    [0] Aún no hay puestos
   *[other] Lista de puestos ({ $count })
}
editor-table-label = Puestos de esta sala
editor-at = Posición
desk-on = En servicio
desk-off = Fuera de servicio
desk-switch-off = Poner fuera de servicio
desk-switch-on = Poner en servicio
tool-select = Seleccionar
tool-desk = Puesto
tool-wall = Pared
tool-word = Texto
act-undo = Deshacer
act-redo = Rehacer
act-smaller = Alejar
act-larger = Acercar
act-turn-left = Girar a la izquierda
act-turn-right = Girar a la derecha
act-double = Duplicar
act-remove = Quitar
act-row = Alinear en fila
act-column = Alinear en columna
act-spread = Distribuir uniformemente
keys-tools = Seleccionar, Puesto, Pared, Texto
keys-move = Mover la selección o el cursor un paso de cuadrícula
keys-fine = Mover 1 cm
keys-next = Seleccionar el elemento anterior o siguiente
keys-enter = Colocar un elemento, empezar o terminar una pared, o editar la selección
keys-turn = Girar 90° (15° con Mayús)
keys-double = Duplicar
keys-delete = Quitar (los puestos guardados quedan fuera de servicio)
keys-all = Seleccionar todo
keys-undo = Deshacer, rehacer
keys-save = Guardar
keys-escape = Deseleccionar

## What the editor says by itself; words in brackets are filled in
ed-desk = Puesto [label] en [x], [y]
ed-off = Puesto [label], fuera de servicio, en [x], [y]
ed-wall = Pared de [x1], [y1] a [x2], [y2]
ed-word = Texto «[text]»
ed-selected = Seleccionados: [count]
ed-selected-none = Nada seleccionado
ed-moved = Movidos: [count]
ed-turned = Girado a [degrees]°
ed-placed = Puesto [label] colocado en [x], [y]
ed-removed = Quitados: [count]
ed-switched-off = Los puestos guardados no se pueden quitar porque hay reservas que los usan. Fuera de servicio: [count]
ed-undone = Deshecho
ed-redone = Rehecho
ed-nothing-to-undo = Nada que deshacer
ed-nothing-to-redo = Nada que rehacer
ed-pointer = [x], [y]
ed-wall-begun = Pared empezada en [x], [y]. Pulse Intro para terminar
ed-tool-select = Seleccionar
ed-tool-desk = Puesto: haga clic en el plano o pulse Intro
ed-tool-wall = Pared: arrastre o pulse Intro en cada extremo
ed-tool-word = Texto: haga clic en el plano o pulse Intro
ed-saved = Guardado. Los miembros ya ven el nuevo plano.
ed-saving = Guardando…
ed-unsaved = Cambios sin guardar
ed-no-answer = Seguimos intentando guardar. Sus cambios se conservan en esta página y no se aplicarán dos veces.
ed-signed-out = Su sesión se ha cerrado. Inicie sesión en otra pestaña y guarde de nuevo. Sus cambios se conservan en esta página.
ed-merged = Cambios combinados. Revíselos y guarde.
ed-clash = Otra persona guardó esta sala después de que usted la abriera. Sus cambios siguen aquí. Puede combinarlos y revisar el resultado antes de guardar. Si ambos cambiaron el mismo elemento, se conserva su versión.
ed-new-word = Texto
ed-new-zone = Zona 1
ed-no-zone = Ninguna
ed-numbered = Numerados de [first] a [last]
ed-adjusted = [typed] no es válido aquí, así que se usa [value].

## The cluster
cluster-leader = Líder
cluster-term = Mandato
cluster-format = Formato de almacenamiento
cluster-version = Versión
cluster-commit = Entradas confirmadas
cluster-snapshot = Índice de la instantánea
cluster-log = Entradas del registro
cluster-age = Antigüedad de los datos
cluster-node = Nodo { $node }
cluster-name = Nodo
cluster-seen-by = Según el nodo { $node }
cluster-address = Dirección
cluster-applied = Aplicadas
cluster-lag = Retraso
cluster-digest = Huella de los datos
cluster-charts = Métricas en directo de este nodo
cluster-charts-why = Métricas del nodo que sirve esta página, sin contar las solicitudes de la propia página. Cada nodo expone todas sus métricas en /metrics.
cluster-history = Eventos desde que abrió esta página
cluster-history-none = Aún no hay eventos.
cluster-elected = El nodo [node] es el líder (mandato [term])
cluster-lost = Sin líder (mandato [term])
cluster-do = Acciones
cluster-transfer = Transferir liderazgo
cluster-transfer-to = Nuevo líder
cluster-transfer-any = Nodo más actualizado
cluster-transfer-why = Úselo antes de hacer mantenimiento en el líder. No se pierde ninguna reserva, pero quien reserve durante la transferencia puede notar una breve demora.
cluster-take-snapshot = Crear instantánea de este nodo
cluster-snapshot-why = Las instantáneas se crean automáticamente a medida que crece el registro. Crear una antes de sustituir un nodo puede ahorrar tiempo.
node-leader = Líder
node-follower = Seguidor
node-candidate = Candidato
node-learner = Aprendiz
node-read-only = Solo lectura
node-stopped = Detenido
node-unknown = Inaccesible
chart-requests = Solicitudes
chart-failures = Errores (5xx)
chart-half = Latencia mediana
chart-slow = Latencia p99
chart-commits = Confirmaciones
chart-lag = Retraso máx. (entradas)
chart-disk = Uso de disco
verdict-well = El clúster funciona correctamente
verdict-well-why = { $count ->
    [one] Se podrá seguir reservando si falla { $count } nodo.
   *[other] Se podrá seguir reservando si fallan { $count } nodos.
}
verdict-no-leader = Sin líder
verdict-no-leader-why = No se puede reservar. Una elección dura alrededor de un segundo. Si persiste, compruebe que los nodos se alcanzan entre sí en sus direcciones internas.
verdict-no-majority = Sin cuórum: responden { $count } de los { $max } nodos necesarios
verdict-no-majority-why = No se puede reservar. Reinicie los demás nodos: todos los cambios confirmados están en sus discos. Si esos discos se han perdido para siempre, un operador puede restablecer el servicio con los datos restantes mediante mesto recover.
verdict-behind = El nodo { $min } lleva { $count } entradas de retraso
verdict-behind-why = Un nodo recién iniciado se pone al día automáticamente. Si el retraso sigue creciendo, su disco o su red son demasiado lentos.
verdict-differ = Los nodos { $min } y { $max } han divergido
verdict-differ-why = Han aplicado las mismas entradas pero tienen datos distintos, lo que nunca debería ocurrir. Haga una copia de ambos, detenga el último que se restauró o modificó y compárelos con mesto verify.
verdict-upgrade-rolling = Actualización en curso
verdict-upgrade-rolling-why = Aún no todos los nodos ejecutan la nueva versión. Inicie o reinicie los demás con ella, de uno en uno.
verdict-upgrade-waiting = Actualización lista para finalizar
verdict-upgrade-waiting-why = Todos los nodos ejecutan la nueva versión. Para finalizar, ejecute mesto cluster upgrade. Después, la versión anterior ya no arrancará.

## Statistics
statistics = Estadísticas
statistics-how = Una reserva cuenta en el mes en que empieza, y sus horas donde caen, en la zona horaria del espacio. La ocupación se basa en el horario de apertura y los puestos en servicio que tuvo cada día.
month-from = Mes inicial
month-to = Mes final
stat-bookings = Reservas
stat-hours = Horas reservadas
stat-occupancy = Ocupación
stat-cancelled = Canceladas
stat-no-shows = Ausencias
stat-by-month = Ocupación por mes (%)
stat-by-weekday = Ocupación por día de la semana (%)
stat-by-hour = Ocupación por hora (%)
stat-by-lead = Reservas por antelación
stat-by-zone = Ocupación por zona
stat-by-desk = Ocupación por puesto
stat-none = No hay reservas en este periodo.
stat-as-table = Mostrar como tabla
stat-table-below = Las cifras están en la tabla de abajo.
lead-after = tras el inicio
unit-hour = h
unit-ms = ms
unit-mb = MB
unit-per-second = /s
percent = { $whole },{ $tenths } %
unit-day = d

## Audit log
admin-audit = Auditoría
audit-what = Evento
audit-who = Por
audit-place = Índice del registro
audit-chain = Hash
audit-booking = Reserva
audit-account = Sobre
audit-operator = Operador
audit-system = Sistema
chain-whole = { $count ->
    [one] Auditoría verificada: se acaba de comprobar { $count } registro
   *[other] Auditoría verificada: se acaban de comprobar los { $count } registros
}
chain-so-far = Auditoría verificada en parte: se acaban de comprobar los primeros { $count } registros
chain-broken = La verificación de la auditoría ha fallado
chain-head = Último hash:
chain-why = El hash de cada registro abarca el registro y el hash anterior. Guarde el último hash en otro lugar: si alguien reescribe el historial, dejará de coincidir. Para verificarlo entero, use la API o mesto verify.
kind-booked = Reserva creada
kind-moved = Reserva modificada
kind-cancelled = Reserva cancelada
kind-imported = Importación
kind-blocked = Bloqueo
kind-unblocked = Desbloqueo
kind-space-changed = Espacio modificado
kind-archived = Archivado
kind-restored = Restaurado
kind-deleted = Eliminado
kind-hall-changed = Sala modificada
kind-desk-changed = Puesto modificado
kind-plan-saved = Plan guardado
kind-plan-deleted = Plan eliminado
kind-plan-set = Plan del miembro cambiado
kind-desk-assigned = Puesto asignado
kind-desk-unassigned = Asignación retirada
kind-desk-released = Puesto asignado liberado
kind-desk-taken-back = Puesto asignado recuperado
kind-feed-opened = Enlace de calendario creado
kind-feed-closed = Enlace de calendario desactivado
kind-checked-in = Llegada registrada
kind-no-show = Ausencia
kind-wait-joined = Alta en lista de espera
kind-wait-left = Baja de lista de espera
kind-wait-ended = Solicitud de espera finalizada
kind-promoted = Reserva desde la lista de espera
kind-held = Puesto retenido
kind-hold-confirmed = Retención confirmada
kind-hold-expired = Retención caducada
kind-guest-email-due = Correo al invitado
kind-title-changed = Título cambiado
kind-reminder-due = Recordatorio
kind-webhook-made = Webhook creado
kind-webhook-changed = Webhook modificado
kind-webhook-removed = Webhook eliminado
kind-webhook-secret-rotated = Secreto del webhook renovado
kind-ping = Prueba de webhook enviada
kind-webhook-replayed = Eventos del webhook reenviados
kind-webhook-disabled = Entrega del webhook fallida
kind-registered = Cuenta creada
kind-renamed = Nombre cambiado
kind-privacy-changed = Ajustes de privacidad cambiados
kind-role-set = Rol cambiado
kind-barred = Suspendido
kind-admitted = Acceso restablecido
kind-password-changed = Contraseña cambiada
kind-password-reset = Contraseña restablecida
kind-session-opened = Sesión iniciada
kind-session-closed = Sesión finalizada
kind-api-token-made = Token de API creado
kind-api-token-revoked = Token de API revocado
kind-second-factor-on = Autenticación en dos pasos activada
kind-second-factor-off = Autenticación en dos pasos desactivada
kind-email-verified = Correo verificado
kind-erased = Cuenta eliminada
kind-settings-changed = Ajustes cambiados
kind-invite-made = Invitación creada
kind-invite-removed = Invitación retirada
kind-signing-key-installed = Clave de firma instalada
kind-access-tokens-revoked = Tokens de acceso revocados
kind-desk-codes-rotated = Códigos de los puestos renovados
kind-webhook-key-rotated = Clave de webhooks renovada
kind-config-changed = Ajustes de correo, copias o webhooks cambiados
kind-data-key-installed = Clave de datos instalada
with-features = Equipamiento

## Settings, invitations
admin-settings = Ajustes
admin-done-retried = Reintentando ahora.
admin-done-dropped = Correo descartado. No se enviará.
registration = Quién puede registrarse
registration-open = Cualquiera
registration-invitation = Solo con invitación
registration-domains = Solo dominios de correo permitidos
registration-which = Dominios permitidos
registration-which-hint = Uno por línea, p. ej., example.com. Hasta 20. Solo se aplica con «Solo dominios de correo permitidos».
registration-invited = Quien tenga invitación siempre puede registrarse.
settings-verify = Exigir un correo verificado para reservar y para ver los espacios de miembros y a los compañeros
settings-common-passwords = Rechazar contraseñas comunes, como 12345678
settings-guest-days = Borrar los datos de invitados tras (días)
settings-guest-days-hint = Desde el fin o la cancelación de la reserva. 30 si se deja en blanco.
settings-anonymize = Anonimizar las reservas pasadas tras (días)
settings-anonymize-hint = Déjelo en blanco para conservarlas. No se puede deshacer. Las estadísticas se mantienen, y la auditoría sigue mostrando quién hizo cada cambio.
settings-language = Idioma predeterminado de los correos
admin-plans = Planes
membership-plans = Planes de membresía
membership-plan = Plan
membership-set = Asignar plan
membership-new = Nuevo plan
membership-create = Crear plan
membership-delete = Eliminar plan
membership-members = Miembros: { $count }
membership-lists-hint = Un puesto debe cumplir todas las listas en las que haya algo seleccionado. No seleccione nada para permitirlo todo.
membership-removed = (quitado)
assignments = Puestos asignados
assignment-new = Asignar puesto
assignment-end = Retirar asignación
assignment-hint = Otros solo pueden reservar el puesto los días en que su titular lo libera. Las reservas existentes se conservan.
field-assigned-to-unknown-value = Ninguna cuenta usa esta dirección de correo.
field-zones-unknown-value = Seleccione solo zonas de los espacios seleccionados.
usage = Uso por miembro
usage-month = Mes
usage-guests = Invitados
usage-upcoming = Próximas
usage-none = No hay reservas en este mes.
usage-hint = Tiempo usado hasta ahora. Las reservas canceladas y las ausencias no cuentan.

invites = Invitaciones
invites-none = No hay invitaciones.
invite-make-title = Invitar a alguien
invite-make = Crear invitación
invite-days = Caduca tras (días)
invite-days-hint = De 1 a 90.
invite-new = Código de invitación
invite-link = Enlace para unirse
invite-max-uses = Personas que pueden usar el enlace
invite-max-uses-hint = Solo para miembros, y solo si no hay direcciones.
invite-uses = Se han unido: { $uses } de { $max }
invite-once = Hay que copiar el enlace ahora; no se volverá a mostrar. Se puede retirar en la lista de abajo.
invite-anyone = Cualquiera con el enlace
invite-until = Caduca
invite-open = Pendiente
invite-used = Usada
invite-expired = Caducada

## Emails
outbox-why = Los miembros reciben correos sobre sus reservas. Si el servidor de correo rechaza uno, se reintenta; después se marca como fallido y se guarda aquí.
outbox-waiting = Reintentando
outbox-dead = Fallidos
outbox-none = No hay correos sin entregar.
outbox-about = Tema
outbox-trouble = Error
outbox-tried = Intentos
outbox-again = Próximo intento
outbox-times = { $count ->
    [one] { $count } intento
   *[other] { $count } intentos
}
outbox-given-up = Fallido
outbox-retry = Reintentar ahora
outbox-drop = Descartar
outbox-pushed-out = Correos fallidos antiguos, ya no listados
outbox-tokens-waiting = Correos de restablecimiento y verificación en espera
outbox-tokens-failed = Correos de restablecimiento y verificación fallidos
outbox-outage = Correo interrumpido desde
outbox-outage-hint = Los correos están en espera y se enviarán automáticamente.
outbox-cause-connection = Falla la conexión con el servidor de correo
outbox-cause-timeout = El servidor de correo no responde
outbox-cause-tls = No se puede establecer una conexión cifrada con el servidor de correo
outbox-cause-greeting = El servidor de correo rechaza la conexión
outbox-cause-login = El servidor de correo rechaza las credenciales
outbox-password-retired = Microsoft 365 ya no acepta contraseñas (5.7.30 o 5.7.139). Conéctelo con OAuth (XOAUTH2).
outbox-cause-sender = El servidor de correo rechaza el remitente
outbox-cause-messages = El servidor de correo rechaza todos los correos
outbox-cause-folder = No se puede escribir en la carpeta de correo
trouble-unsent = Pendiente de envío
trouble-rate-limit = Demasiados correos a una dirección
trouble-postponed = Aplazado por el servidor de correo ({ $code })
trouble-refused = Rechazado por el servidor de correo ({ $code })
trouble-malformed = Dirección de correo no válida

## Webhooks
webhooks = Webhooks
webhooks-why = Envíe eventos a otras aplicaciones en cuanto ocurren.
webhook-url = URL de destino
webhook-url-hint = Debe empezar por https://. Las solicitudes se firman según la especificación Standard Webhooks.
webhook-of = Eventos
webhook-last = Última entrega
webhook-never = Aún ninguna
webhook-everywhere = Todos los espacios
webhook-everything = Todos los eventos, incluidos los tipos futuros
webhook-some = Solo los eventos seleccionados
webhook-which = Eventos seleccionados
webhook-kinds = { $count ->
    [one] { $count } tipo de evento
   *[other] { $count } tipos de evento
}
webhook-new = Nuevo webhook
webhook-make = Crear webhook
webhook-secret = Secreto de firma
webhook-secret-once = Copie ahora este secreto en la aplicación receptora; no se volverá a mostrar.
webhook-change = Destino y eventos
webhook-untried = Sin probar
webhook-untried-title = Aún no hay entregas
webhook-untried-why = Envíe un evento de prueba para comprobar que el destino responde.
webhook-well = Activo
webhook-well-title = Activo. Última entrega: { $since } UTC
webhook-well-why = Los eventos se entregan en orden, poco después de ocurrir.
webhook-failing = Con fallos
webhook-failing-title = Las entregas fallan desde el { $since } UTC
webhook-failing-why = Los eventos pendientes se conservan y se entregarán en orden cuando el destino se recupere. Tras 36 horas de intentos fallidos, el webhook se desactiva automáticamente.
webhook-paused = Desactivado
webhook-paused-title = Desactivado por un administrador
webhook-paused-why = Los eventos nuevos se conservan y se entregarán cuando vuelva a activarlo.
webhook-gave-up = Entrega fallida
webhook-gave-up-title = Desactivado automáticamente: las entregas fallan desde el { $since } UTC
webhook-gave-up-why = Repare el destino y active el webhook. La entrega se reanuda donde se detuvo y no se pierde ningún evento.
webhook-tries = { $count ->
    [one] { $count } intento fallido, el { $at } UTC
   *[other] { $count } intentos fallidos, el último el { $at } UTC
}
webhook-next = próximo intento el { $at } UTC
webhook-answered = El destino devolvió { $status }
webhook-unresolved = No se pudo resolver el nombre de host
webhook-forbidden = Esta dirección no está permitida
webhook-unreachable = No se pudo conectar con el destino
webhook-tls = El certificado no es de confianza o el destino no admite TLS
webhook-timed-out = El destino no respondió a tiempo
webhook-delivered = Entregados
webhook-worked-off = Posición en el registro de eventos
webhook-old-secret = El secreto anterior caduca (UTC)
webhook-ping = Enviar evento de prueba
webhook-off = Desactivar
webhook-on = Activar
webhook-remove = Eliminar…
webhook-remove-why = El destino dejará de recibir eventos. No se puede deshacer.
webhook-remove-sure = Eliminar webhook
webhook-rotate = Renovar secreto
webhook-overlap = Mantener activo el secreto anterior (horas)
webhook-overlap-hint = Da tiempo a la aplicación receptora para cambiar. De 0 a 168.
webhook-rotate-do = Crear nuevo secreto
webhook-replay = Reenviar u omitir eventos
webhook-from = Índice del registro
webhook-from-hint = Tal como aparece en la auditoría. Un índice anterior reenvía los eventos desde ese punto, con los mismos ID. Uno posterior omite los eventos intermedios.
webhook-replay-do = Entregar desde este índice
admin-done-on = Webhook activado. La entrega se reanuda donde se detuvo.
admin-done-off = Webhook desactivado. Los eventos nuevos se conservan hasta que vuelva a activarlo.
admin-done-pinged = Evento de prueba en cola. Recargue en un momento para ver el resultado.
admin-done-replayed = La entrega se reanuda desde ese índice.

## Edit conflicts
clash-kept = Sus cambios siguen aquí. Si alguien cambió un campo, su valor actual aparece debajo. Guarde de nuevo para sustituirlo por el suyo.
clash-now = Valor actual: { $value }
clash-nothing = Actualmente en blanco
field-url-malformed = Escriba una URL válida que empiece por https:// y no contenga contraseña. Escriba los dominios internacionales en su forma xn--.
field-events-unknown-value = Seleccione al menos un evento o elija todos.

## The bookings that an edit affects

affected-title = Este cambio afecta a reservas
affected-why = Aún no se ha guardado nada. Si guarda, estas reservas se mantienen y sus titulares reciben un correo. Quien no pueda usar la suya podrá moverla o cancelarla fuera de plazo.
affected-why-no-mail = Aún no se ha guardado nada. Si guarda, estas reservas se mantienen hasta que se cancelen. El correo no está configurado, así que avise usted a sus titulares. Quien no pueda usar la suya podrá moverla o cancelarla fuera de plazo.
affected-save = Guardar y avisar
affected-save-no-mail = Guardar
affected-renamed = Cambia de nombre o de tipo
affected-limits = Este cambio afecta a los límites
affected-limits-why = Aún no se ha guardado nada. Si guarda, las nuevas franjas cambiarán estos límites.
affected-length = { $new } en lugar de { $old }
affected-more = … y quizá más
clear-block = Mantener cerrado este periodo para que nadie vuelva a reservarlo, tampoco desde la lista de espera
clear-blocked = El periodo sigue cerrado. Quite sus bloqueos para reabrirlo.
clear-preview = Ver de quién son las reservas
clear-nobody = No se cancelaría ninguna reserva.
kind-place-changed = Puesto reservado modificado
kind-time-zone-rules-changed = Reglas de la zona horaria modificadas
kind-organiser-email-due = Correo a quien organiza un grupo
remove-assigned = Está asignado a { $name }, que no recibirá un correo sobre esto.
clear-started = ya ha empezado y se mantiene; avise usted

# How a typed 03/04/2027 is read: "day-first", or "either" to refuse it as ambiguous.
typed-date-order = day-first
field-closures-ambiguous = El día y el mes pueden confundirse. Escriba, p. ej., 3 de abril de 2027 o 2027-04-03.
field-accent-color-malformed = Introduzca un color como # y seis dígitos hexadecimales, p. ej., #0d6854.
field-url-address-forbidden = Los webhooks solo pueden llamar a direcciones https públicas y a las redes que el operador haya permitido.
field-space-not-found = Este espacio ya no existe. Elija otro.
field-spaces-unknown-value = Uno de estos espacios ya no existe. Desmarque su casilla.
field-zones-out-of-range = Una sala puede tener como máximo 20 zonas, cada una con su propio nombre.
limit-block-desks = Seleccione de 1 a 64 puestos.
limit-block-length = El número de puestos por el de días puede ser como máximo 2048. Elija un final anterior o menos puestos.
limit-cancel-length = Elija un periodo de 400 días como máximo.
limit-texts-together = Las preguntas y los motivos de los cierres son demasiado largos en conjunto. Acorte algunos.
limit-desk-capacity = La capacidad debe ser de 1 a 1000 personas.
limit-desk-position = Todos los puestos deben estar dentro del plano. Muévalo o amplíe el plano.
limit-desk-size = El ancho y el alto deben estar entre 10 y 10 000.
limit-hall-desks = Una sala puede tener como máximo 500 puestos.
limit-hall-text = El nombre, los textos y los nombres de las zonas admiten en conjunto 3960 letras latinas, y menos en otros alfabetos. Acorte algunos.
limit-plan-labels = Un plano puede tener como máximo 30 textos, todos dentro de sus bordes.
limit-plan-size = El ancho y el alto del plano deben estar entre 1 y 10 000.
limit-walls = Un plano puede tener como máximo 160 paredes, todas dentro de sus bordes.
limit-shortest = La reserva más corta no puede superar a la más larga, ni en el espacio ni en ninguna de sus zonas.
kind-wait-email-due = Correo a una persona en lista de espera
clear-running = ya ha empezado, así que se mantiene y se avisa al miembro
clear-ended = ha terminado y aún cuenta para este periodo
kind-user-email-due = Correo sobre un nuevo título o descripción
