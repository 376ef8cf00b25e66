## Shared parts: the picker, tables and the message with Undo

picker-placeholder = Nombre o correo
picker-nobody = No se ha encontrado a nadie
people-find = Buscar a una persona
field-unknown-person = No se ha encontrado a nadie con este nombre. Pruebe con su correo.
field-several-people = Coinciden varias personas. Escribe más del nombre, o el correo.
field-other-kind = Has cambiado el tipo. Vuelve a elegir de la lista.
table-range = { $first }–{ $last } de { $total }
table-previous = Anterior
table-next = Siguiente
notice-undo = Deshacer
notice-close = Cerrar

## The directory

phone = Teléfono
import-field-phone = Teléfono
people-erased = Cuenta eliminada
people-no-password = Aún sin acceder
people-incomplete = Solo se busca en las primeras 100.000 cuentas.
people-total = { $count } en total
people-without-plan = { $count } sin plan
people-suspended = Suspendidos: { $count }
people-select-all = Seleccionar a todos en esta página
people-selected = Selección
people-cancel-bookings = Cancelar también sus próximas reservas
people-cancel-is-final = Deshacer no recupera estas reservas.
people-suspend-selected = Suspender la selección
people-plan-set = Plan cambiado a «{ $plan }» para { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }.
people-were-suspended = Acceso suspendido para { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }.
people-were-admitted = Acceso restablecido para { $count ->
        [one] { $count } persona
       *[other] { $count } personas
    }.
people-not-changed = Sin cambiar: { $count }.

## A member's page

person-book = Reservar para esta persona
person-book-in = Reservar en { $space }
person-no-bookings = No hay reservas.
person-past = Reservas recientes
person-all-bookings = Todas las reservas
person-history = Historial
person-all-history = Historial completo
person-booked = Reservado: { $booked }
person-booked-and-left = Reservado: { $booked }, quedan { $left }
person-desk = Puesto asignado
person-note = Nota del personal
person-note-hint = Solo la ve el personal. Hasta 500 caracteres.
person-email-hint = Una dirección nueva debe verificarse de nuevo, y se avisa a la anterior.
person-email-hint-no-mail = Una dirección nueva debe verificarse de nuevo.
person-email-admin = Los administradores cambian su dirección en su propio perfil.
person-access = Acceso
person-suspend-why = Se cierran todas sus sesiones y no puede reservar. Terminan sus tokens de API, sus listas de espera y las reservas de sus invitados.
person-cancel-bookings = Cancelar también { $count ->
        [one] { $count } reserva próxima
       *[other] { $count } reservas próximas
    }
person-erase-why = Se eliminan su nombre, correo, teléfono y nota, y se cancelan sus próximas reservas. Las pasadas quedan sin nombre. No se puede deshacer.
person-erase-sure = Sí, eliminar esta cuenta definitivamente
field-sure-missing-field = Marca la casilla para confirmar.
person-saved = Datos de { $name } guardados.
person-email = { $name } tiene ahora la dirección { $value }.
person-plan = Plan de { $name } cambiado a «{ $value }».
person-role = Rol de { $name } cambiado a «{ $value }».
person-role-unverified = Rol de { $name } cambiado a «{ $value }». Esta dirección no está verificada, así que pudo registrarla otra persona.
person-suspended = Acceso de { $name } suspendido. Sus reservas se conservan.
person-suspended-and-cancelled = Acceso de { $name } suspendido y reservas canceladas. «Deshacer» solo restablece el acceso.
person-admitted = Acceso de { $name } restablecido.
person-erased = La cuenta de { $name } se ha eliminado.
person-factor-off = La autenticación en dos pasos está desactivada. { $name } ya puede entrar solo con la contraseña.
settings-front-desk = Permitir que recepción busque a todos los miembros y abra sus páginas
kind-phone-changed = Teléfono cambiado
kind-note-changed = Nota del personal cambiada
kind-check-in-undone = Llegada deshecha

## Invitations, the welcome and a new address

invite-emailed = La invitación va de camino a { $email }.
welcome = Te damos la bienvenida a { $brand }
welcome-by-name = Te damos la bienvenida a { $brand }, { $name }
welcome-why = Elige una contraseña y podrás reservar tu primer puesto.
welcome-shown = Permitir que mis colegas vean mi nombre
welcome-start = Empezar
email-change = Cambiar el correo
email-new = Nuevo correo
email-new-hint = Enviaremos un enlace allí. Tu dirección cambiará cuando lo confirmes.
email-change-sent = Hemos enviado un enlace a { $email }. Caduca en 24 horas.
email-not-sent = El correo no está configurado, así que no llegará ningún enlace. Pide ayuda a un administrador.
nav-home = Inicio
take-back-booked = { $name } ha reservado su puesto: { $when }
take-back-somebody = Otro miembro
take-back-others = Puede recuperar los demás días.
person-revoke = La dirección anterior era de otra persona: cerrar sus sesiones y borrar su contraseña
people-bookings-cancelled = Sus reservas se han cancelado. «Deshacer» solo restablece el acceso.
usage-no-member = Clientes y personas borradas
block-desks = Puestos (varios con Mayús o Ctrl)
email-change-send = Enviar enlace de confirmación
email-change-confirm = { $email } pasará a ser la dirección de la cuenta de { $name }. Si no es usted, cierre esta página.
email-change-done = Su dirección es ahora { $email }.
field-has-account = Esta dirección ya tiene una cuenta. Búsquela en Personas.

# The result of sending invitations to the selected members
invited-sent = Invitaciones enviadas: { $count }.
invited-sent-no-mail = Invitaciones creadas: { $count }. El correo no está configurado, así que no llegará ninguna.
invited-none = No se ha enviado ninguna invitación.
invited-nobody-selected = Seleccione primero a los miembros que quiere invitar.
invited-already = Ya invitados: { $count }. Una invitación se puede reenviar cuando caduca, { $days } días después de su envío. Hasta entonces, copie su enlace en la página del miembro.
invited-can-sign-in = Ya pueden iniciar sesión: { $count }.
invited-inactive = Suspendidos o eliminados: { $count }.
people-paused = En pausa
people-has-left = De baja

admit = Admitir
admit-take-back = Retirar la admisión
admit-done = { $name } ya tiene la admisión.
admit-taken-back = { $name } ya no tiene la admisión.
admission = Admisión
admission-hint = Sin ella no abre ninguna puerta, no recibe las instrucciones de llegada ni ve nombres. Una reserva con precio necesita su aprobación. El plan predeterminado se debe desde el día de la admisión.
admission-back-hint = Si la retira, sus próximas reservas no dejan entrar a nadie y no cuestan nada. Las cuotas de su propio plan y puesto siguen hasta que usted las termine.
standing-waiting = Espera la admisión desde el { $date }.
standing-taken-back = Retirada el { $date }.
standing-by-link = Admisión el { $date }, con un enlace para unirse.
standing-by-invitation = Admisión el { $date }, con una invitación.
standing-by-address = Admisión el { $date }, con una dirección verificada.
standing-by-upgrade = Admisión el { $date }, como miembro anterior.
standing-by-staff = Admisión el { $date }, por el personal.
newcomers-waiting = { $count ->
        [one] { $count } persona espera la admisión
       *[other] { $count } personas esperan la admisión
    }
newcomers-joined = { $count ->
        [one] { $count } persona se ha unido con un enlace esta semana
       *[other] { $count } personas se han unido con un enlace esta semana
    }
newcomers-all = Ver todas
newcomer-unverified = Dirección sin verificar
people-admitted = Con admisión
people-not-admitted = Sin admisión
people-strangers = { $count } sin admisión
people-now-admitted = Admisiones: { $count }.
people-now-strangers = Admisiones retiradas: { $count }.
request-admits = Esta persona no tiene la admisión. Al aprobar, la admite.
home-not-admitted = El personal aún tiene que admitirle. Ya puede reservar lo que es gratis; una reserva con precio espera su aprobación. Tras la admisión, sus reservas indican cómo entrar.
arrival-stranger = El personal aún tiene que admitirle. Hasta entonces, pídale que le abra.
arrival-stranger-why = Esta persona no tiene la admisión: no abre ninguna puerta ni recibe las instrucciones de llegada.
problem-not-admitted = El personal no le ha admitido
problem-not-admitted-why = Pregunte en recepción. Podrá hacerlo cuando le admitan.
token-last-used = último uso el { $date }
token-unused = sin uso registrado
attention-token = Su token de API { $name } caduca en menos de una semana
settings-front-desk-amounts = Permitir que recepción exima una reserva o acuerde su importe, hasta que se cierre su mes
kind-admission-changed = Admisión concedida o retirada
kind-newcomer-email-due = Propietario avisado de un alta
kind-api-token-expiring = Token de API a punto de caducar
newcomers-decided = Sus decisiones de admisión de hoy: { $count }
newcomer-has-request = Tiene una solicitud
arrival-taken-back = El personal ha retirado su admisión, así que sus reservas no le permiten entrar.
approval-of-stranger = No tiene la admisión, así que esto es una solicitud. El horario queda retenido hasta que el personal decida.
