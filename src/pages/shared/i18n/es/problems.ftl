# Titles and explanations of problems. Model-translated: no native speaker has reviewed it.

problem-malformed-json = Solicitud no válida
problem-malformed-json-why = La solicitud no tiene el formato esperado.
problem-malformed-toml = Solicitud no válida
problem-malformed-toml-why = La solicitud no tiene el formato esperado.
problem-invalid-query = Enlace no válido
problem-invalid-query-why = Una parte de la URL no es válida.
problem-invalid-header = Solicitud no válida
problem-invalid-header-why = Una parte de la solicitud no es válida.
problem-invalid-cursor = Esta página ya no está disponible
problem-invalid-cursor-why = Vuelva a la primera página de la lista.
problem-cursor-expired = Los datos se han restaurado desde entonces
problem-cursor-expired-why = Vuelva a la primera página de la lista.
problem-bad-request = Solicitud no válida
problem-bad-request-why = La solicitud no tiene el formato esperado.
problem-invalid-fields = Revise los datos
problem-invalid-fields-why = Algunos campos faltan o no son válidos.
problem-unauthenticated = Inicie sesión
problem-unauthenticated-why = Debe iniciar sesión para ver esta página.
problem-token-expired = Vuelva a iniciar sesión
problem-token-expired-why = Su sesión ha caducado.
problem-bad-credentials = No se pudo iniciar sesión
problem-bad-credentials-why = El correo o la contraseña son incorrectos.
problem-second-factor-required = Escriba su código de acceso
problem-second-factor-required-why = Escriba el código de su aplicación de autenticación o un código de recuperación.
problem-code-rejected = Código no válido
problem-code-rejected-why = Este código es incorrecto o ya se ha usado. Espere al siguiente e inténtelo de nuevo.
problem-insufficient-scope = Acceso denegado
problem-insufficient-scope-why = Este token no tiene permiso para hacer esto.
problem-sign-in-too-old = Vuelva a iniciar sesión para continuar
problem-sign-in-too-old-why = Por seguridad, este cambio requiere un inicio de sesión reciente.
problem-guests-not-allowed = Aquí no puede reservar para invitados
problem-guests-not-allowed-why = Pida a recepción que reserve para su invitado.
problem-email-unverified = Su correo no está verificado
problem-email-unverified-why = Solicite un correo de verificación desde su perfil y abra el enlace que contiene.
problem-email-unverified-of-guest = Esta dirección no está verificada
problem-email-unverified-of-guest-why = Alguien registró esta dirección sin verificarla, así que la cuenta puede ser de otra persona. Pídale que la verifique primero. Si la cuenta espera la admisión y sabe de quién es, admítala en Hoy.
problem-mail-off = El correo está desactivado
problem-mail-off-why = Este sitio no envía correos, así que no puede enviarle un enlace. Pida ayuda a un administrador.
problem-invitation-needed = Se necesita invitación
problem-invitation-needed-why = Necesita una invitación para crear una cuenta.
problem-email-domain-refused = Dominio de correo no permitido
problem-email-domain-refused-why = Use un correo de una organización autorizada.
problem-invite-invalid = Invitación no válida
problem-invite-invalid-why = Esta invitación ya se ha usado, ha caducado o es para otra dirección de correo.
problem-second-factor-on = La autenticación en dos pasos ya está activada
problem-second-factor-on-why = Desactívela primero.
problem-token-invalid = Este enlace ya no es válido
problem-token-invalid-why = Ya se ha usado, ha caducado o lo ha sustituido otro más reciente.
problem-email-already-verified = Su correo ya está verificado
problem-email-already-verified-why = No tiene que hacer nada más.
problem-session-unknown = Vuelva a iniciar sesión
problem-session-unknown-why = Su sesión ha finalizado.
problem-refresh-token-reused = Vuelva a iniciar sesión
problem-refresh-token-reused-why = Su sesión se cerró por motivos de seguridad.
problem-form-refused = Este formulario ha caducado
problem-form-refused-why = Inició o cerró sesión después de abrirlo, o se envió desde otro sitio.
problem-forbidden = Acceso denegado
problem-forbidden-why = No tiene permiso para hacer esto.
problem-not-found = Página no encontrada
problem-not-found-why = Esta página no existe o no tiene acceso a ella.
problem-method-not-allowed = Página no disponible
problem-method-not-allowed-why = Esta página no admite ese tipo de solicitud.
problem-request-timeout = Tiempo de espera agotado
problem-request-timeout-why = Su solicitud tardó demasiado en llegar.
problem-payload-too-large = Solicitud demasiado grande
problem-payload-too-large-why = Los datos enviados superan el tamaño máximo.
form-too-large = Este formulario es demasiado grande para enviarlo
form-too-much-text = Uno de los campos tiene demasiado texto: un formulario admite { $size } kB en total. Vuelva atrás, acorte el texto y envíelo de nuevo.
form-too-many-fields = Hay demasiados elementos rellenados o seleccionados: el máximo de valores por formulario es { $max }. Vuelva atrás y envíe menos a la vez.
problem-uri-too-long = URL demasiado larga
problem-uri-too-long-why = Revise el enlace e inténtelo de nuevo.
problem-unsupported-media-type = Solicitud no válida
problem-unsupported-media-type-why = Esta página solo acepta formularios.
problem-header-too-large = Solicitud demasiado grande
problem-header-too-large-why = Las cabeceras de la solicitud son demasiado largas. Pruebe a borrar las cookies de este sitio.
problem-space-closed = No admite reservas
problem-space-closed-why = Este espacio no admite reservas en este momento.
problem-desk-inactive = Fuera de servicio
problem-desk-inactive-why = No se puede reservar en este momento.
problem-stale-schedule = El horario ha cambiado
problem-stale-schedule-why = El horario o las normas de reserva cambiaron mientras reservaba. Revise las horas e inténtelo de nuevo.
problem-off-grid = Hora de inicio o de fin no válida
problem-off-grid-why = Elija horas que coincidan con las franjas de este espacio.
problem-outside-opening-hours = Fuera del horario de apertura
problem-outside-opening-hours-why = El espacio está cerrado durante todo este tiempo o parte de él.
problem-closed = Cerrado en esta fecha
problem-closed-why = Elija otra fecha.
problem-in-the-past = Esta hora ya ha pasado
problem-in-the-past-why = Elija una hora de inicio posterior.
problem-too-short-notice = Antelación insuficiente
problem-too-short-notice-why = Este espacio exige reservar con más antelación.
problem-too-far-ahead = Demasiada antelación
problem-too-far-ahead-why = Las reservas para esta fecha aún no están abiertas.
problem-too-long = Reserva demasiado larga
problem-too-long-why = Supera la duración máxima permitida aquí. Elija menos tiempo u otra zona.
problem-too-short = Reserva demasiado corta
problem-too-short-why = { $slots ->
    [one] La duración mínima es de { $slots } franja.
   *[other] La duración mínima es de { $slots } franjas.
}
problem-quota-exceeded = Límite de reservas alcanzado
problem-quota-exceeded-why = { $kind ->
    [guests] El límite de próximas reservas para invitados es { $max }.
    [hours_per_month] { $max ->
        [one] Su plan incluye { $max } hora al mes.
       *[other] Su plan incluye { $max } horas al mes.
    } Esta reserva superaría ese límite.
    [hours_per_day] { $max ->
        [one] Puede reservar hasta { $max } hora por día aquí.
       *[other] Puede reservar hasta { $max } horas por día aquí.
    }
    [room_hours_per_day] { $max ->
        [one] Puede reservar hasta { $max } hora por día entre todas las salas.
       *[other] Puede reservar hasta { $max } horas por día entre todas las salas.
    }
    [hours_per_week] { $max ->
        [one] Puede reservar hasta { $max } hora por semana en este espacio.
       *[other] Puede reservar hasta { $max } horas por semana en este espacio.
    }
   *[other] { $max ->
        [one] Puede tener { $max } reserva pendiente en este espacio. Cancélela o espere a que termine.
       *[other] Puede tener hasta { $max } reservas pendientes en este espacio. Cancele una o espere a que alguna termine.
    }
}
problem-quota-exceeded-of-guest = Este miembro ha alcanzado su límite de reservas
problem-quota-exceeded-of-guest-why = { $kind ->
    [guests] El límite de próximas reservas para invitados es { $max }.
    [hours_per_month] Las horas mensuales de su plan ({ $max }) no bastan para esta reserva.
    [hours_per_day] { $max ->
        [one] Cada miembro puede reservar hasta { $max } hora por día aquí.
       *[other] Cada miembro puede reservar hasta { $max } horas por día aquí.
    }
    [room_hours_per_day] { $max ->
        [one] Cada miembro puede reservar hasta { $max } hora por día entre todas las salas.
       *[other] Cada miembro puede reservar hasta { $max } horas por día entre todas las salas.
    }
    [hours_per_week] { $max ->
        [one] Cada miembro puede reservar hasta { $max } hora por semana en este espacio.
       *[other] Cada miembro puede reservar hasta { $max } horas por semana en este espacio.
    }
   *[other] { $max ->
        [one] Cada miembro puede tener { $max } reserva pendiente en este espacio.
       *[other] Cada miembro puede tener hasta { $max } reservas pendientes en este espacio.
    }
}
problem-no-membership = Sin membresía ese día
problem-no-membership-why = Su membresía está en pausa o ha terminado ese día. Consulte en recepción.
problem-no-membership-of-guest-why = La membresía de esta persona está en pausa o ha terminado ese día.
problem-not-in-plan = No incluido en su plan
problem-not-in-plan-why = Su plan no incluye este día, espacio, zona o tipo de puesto.
problem-not-in-plan-of-guest = No incluido en el plan de este miembro
problem-not-in-plan-of-guest-why = El plan del miembro no incluye este día, espacio, zona o tipo de puesto.
problem-desk-assigned = Este puesto está asignado a otra persona
problem-desk-assigned-why = Solo se puede reservar los días en que su titular lo libera.
problem-desk-not-assigned = Este puesto no está asignado
problem-desk-not-assigned-why = Solo se puede liberar o recuperar un puesto asignado.
problem-plan-name-taken = Este nombre ya está en uso
problem-plan-name-taken-why = Lo usa otro plan. Elija uno distinto.
problem-plan-in-use = Este plan aún tiene miembros
problem-plan-in-use-why = Asígneles otro plan, o ninguno, antes de eliminarlo.
problem-desk-blocked = Este puesto está bloqueado
problem-desk-blocked-why = { $reasons ->
    [0] No se puede reservar a esta hora.
   *[other] No se puede reservar a esta hora: { $reason }.
}
problem-slot-taken = Este puesto ya no está disponible
problem-slot-taken-why = { $others ->
    [0] Otra persona ha reservado a esta hora.
   *[other] Otra persona ha reservado a esta hora. Hay otras opciones libres.
}
problem-slot-taken-of-kind = { $kind ->
    [room] Esta sala de reuniones ya no está disponible
    [parking] Esta plaza ya no está disponible
   *[desk] Este puesto ya no está disponible
}
problem-desk-blocked-of-kind = { $kind ->
    [room] Esta sala de reuniones está bloqueada
    [parking] Esta plaza está bloqueada
   *[desk] Este puesto está bloqueado
}
problem-slot-taken-own = Ya ha reservado este puesto
problem-slot-taken-own-why = Su reserva a esta hora está confirmada. No tiene que hacer nada más.
problem-slot-taken-own-of-guest = Este miembro ya ha reservado este puesto
problem-slot-taken-own-of-guest-why = La reserva a esta hora está confirmada. No tiene que hacer nada más.
problem-buffer-required = Demasiado cerca de otra reserva
problem-buffer-required-why = Hace falta un margen de { $time } entre reservas de distintas personas.
problem-user-already-booked = Ya tiene una reserva a esta hora
problem-user-already-booked-why = Puede reservar a la vez un puesto, una sala de reuniones y una plaza de aparcamiento. Cambie o cancele primero su otra reserva.
problem-user-already-booked-of-guest = Este miembro ya tiene una reserva a esta hora
problem-user-already-booked-of-guest-why = Los miembros pueden reservar a la vez un puesto, una sala de reuniones y una plaza de aparcamiento. Cambie o cancele primero la otra reserva.
problem-already-started = Esta reserva ya ha empezado
problem-already-started-why = No se puede cancelar ni cambiar su inicio. Mientras esté en curso, puede ampliarla, salir antes o cambiar de puesto.
problem-not-running = Esta reserva no está en curso
problem-not-running-why = Solo puede salir antes durante una reserva. Para renunciar a una posterior, cancélela.
problem-too-late-to-cancel = Demasiado tarde para cancelar o cambiar
problem-too-late-to-cancel-why = Las reservas se pueden cancelar o cambiar hasta { $time } antes de su inicio. Pida ayuda en recepción.
problem-booking-cancelled = Esta reserva se ha cancelado
problem-booking-cancelled-why = Ya no se puede cambiar. Haga una nueva reserva.
problem-version-mismatch = Esta página está desactualizada
problem-version-mismatch-why = Alguien hizo cambios después de que la abriera, quizá usted en otra pestaña. Revíselos e inténtelo de nuevo.
problem-email-taken = Este correo ya está registrado
problem-email-taken-why = Inicie sesión o use otra dirección de correo.
problem-slug-taken = Este identificador de URL ya está en uso
problem-slug-taken-why = Lo usa otro espacio. Elija uno distinto.
problem-name-taken = Este nombre ya está en uso
problem-name-taken-why = Lo usa otra sala de este espacio. Elija uno distinto.
problem-label-taken = Esta etiqueta ya está en uso
problem-label-taken-why = La usa otro puesto de esta sala. Elija una distinta.
problem-zone-in-use = Esta zona aún tiene puestos
problem-zone-in-use-why = Mueva primero sus puestos a otra zona.
problem-bookings-in-the-way = Reservas en conflicto
problem-bookings-in-the-way-why = Este cambio entra en conflicto con reservas existentes.
problem-bookings-ahead = Hay reservas pendientes
problem-bookings-ahead-why = No se ha quitado nada. Si continúa, se cancelarán las reservas que no hayan empezado. Las que estén en curso seguirán hasta su fin.
problem-archived = Archivado
problem-archived-why = Este espacio, sala o puesto está archivado, o uno archivado tiene este nombre. Restáurelo primero en la página del espacio.
problem-full = Límite alcanzado
problem-full-why = { $kind ->
    [attendees] Una reunión puede tener hasta { $max } asistentes, incluidos los eliminados.
    [series_bookings] Una serie puede tener hasta { $max } reservas, incluidas las canceladas. Cree una serie nueva.
    [series_gaps] Una serie puede omitir hasta { $max } fechas. Finalícela y cree otra después de la pausa.
    [series_parts] Una serie puede tener hasta { $max } tramos con hora, lugar o detalles propios. Cree una serie nueva.
    [rolling_series] Una persona puede tener hasta { $max } series en curso. Finalice una primero.
    [stacked_series] Una persona puede tener hasta { $max } series en curso en el mismo lugar y a la misma hora. Finalice una primero.
    [passes] Un miembro puede tener hasta { $max } bonos sin agotar ni caducar. Quite algunos y dé un bono más grande.
    [changed_bookings] Un solo paso puede cancelar o cambiar hasta { $max } reservas. Cancele primero algunas.
   *[other] El máximo es { $max }.
}
problem-idempotency-key-reused = Este formulario ya se ha enviado
problem-idempotency-key-reused-why = Recargue la página e inténtelo de nuevo.
problem-bad-command = Solicitud no válida
problem-bad-command-why = La solicitud contiene datos contradictorios.
problem-already-initialized = Ya está configurado
problem-already-initialized-why = El clúster solo se puede configurar una vez.
problem-not-initialized = Aún no está configurado
problem-not-initialized-why = Un operador debe terminar de configurar este servidor.
problem-upgrade-pending = Aún no disponible
problem-upgrade-pending-why = Estará disponible cuando termine una actualización del sistema. Inténtelo más tarde o, si ha escrito un texto largo, acórtelo.
problem-cluster-refused = Esta acción no es posible ahora
problem-cluster-refused-why = Consulte los detalles con su operador.
problem-too-many-attempts = Demasiados intentos
problem-too-many-attempts-why = Por seguridad, espere { $wait } antes de volver a intentarlo.
problem-overloaded = El servidor está ocupado
problem-overloaded-why = Inténtelo de nuevo en un momento.
problem-no-leader = Reconectando…
problem-no-leader-why = El servicio no está disponible por un momento. Suele durar un segundo, y esta página lo reintentará automáticamente.
problem-outcome-unknown = El servidor no responde
problem-outcome-unknown-why = El servidor dejó de responder mientras procesaba su solicitud.
problem-too-stale = No se pudieron cargar los datos más recientes
problem-too-stale-why = Puede que este servidor no esté al día. Inténtelo de nuevo.
problem-index-not-reached = Actualizando
problem-index-not-reached-why = Los últimos cambios aún no han llegado a este servidor. Inténtelo de nuevo.
problem-held = Las reservas están en pausa
problem-held-why = Por ahora no se puede reservar ni cambiar nada, y nadie puede iniciar sesión. Inténtelo más tarde o pregunte al personal.
problem-unavailable = Servidor no disponible
problem-unavailable-why = Este servidor no acepta solicitudes en este momento. Inténtelo de nuevo y avise al personal si el problema continúa.
problem-timed-out = Tiempo de espera agotado
problem-timed-out-why = El servidor tardó demasiado en responder.
problem-internal = Algo ha salido mal
problem-internal-why = Hemos registrado el error. Inténtelo de nuevo. Si se repite, facilite en recepción la referencia de abajo.
problem-check-in-off = No hace falta registrar la llegada
problem-check-in-off-why = Este espacio no usa el registro de llegada.
problem-check-in-too-early = Demasiado pronto para registrar la llegada
problem-check-in-too-early-why = El registro se abre poco antes de que empiece la reserva.
problem-check-in-too-late = Demasiado tarde para registrar la llegada
problem-check-in-too-late-why = El registro se ha cerrado y el puesto se ha liberado.
problem-wrong-desk-code = Este código no corresponde al puesto
problem-wrong-desk-code-why = Vuelva a escanear el código QR del puesto.
problem-no-booking-here = Hoy no tiene reserva en este puesto
problem-no-booking-here-why = Busque su puesto en «Mis reservas».
problem-catching-up = Un momento
problem-catching-up-why = Estamos actualizando las reservas. Inténtelo de nuevo.
problem-slot-free = Hay un puesto libre
problem-slot-free-why = Puede reservarlo ya, sin apuntarse a la lista de espera.
problem-already-waiting = Ya está en esta lista de espera
problem-already-waiting-why = Tiene la misma solicitud para esta hora en Mis reservas → Lista de espera. Para cambiarla, salga primero de la lista.
problem-nothing-held = No hay ningún puesto retenido para usted
problem-nothing-held-why = La retención ha caducado o ya se confirmó.
problem-conflicts = Aún no se ha reservado nada
problem-conflicts-why = Al menos una de estas reservas tiene un conflicto, así que no se ha hecho ninguna.
problem-already-in-request = Cada puesto necesita una persona distinta
problem-already-in-request-why = El mismo puesto o la misma persona figura dos veces a la misma hora.
problem-other-space = Estos puestos están en espacios distintos
problem-other-space-why = Los puestos que se reservan juntos deben estar en el mismo espacio.
problem-webhook-off = Este webhook está desactivado
problem-webhook-off-why = Actívelo primero.
