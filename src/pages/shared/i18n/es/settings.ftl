## The settings page

subject-joining = Registro
subject-language = Idioma
subject-legal-links = Enlaces legales
subject-websites = Su sitio web
subject-retention = Privacidad
joining-open = Cualquiera puede crear una cuenta.
joining-invitation = Solo las personas invitadas pueden crear una cuenta.
joining-domains = Quien tenga una dirección de { $domains } puede crear una cuenta.
joining-verified = Para reservar hay que verificar el correo.
default-plan-from = { $plan }. Se aplica a partir de { $month }.
front-desk-sees-all = Puede buscar a todos los miembros y abrir sus páginas.
front-desk-sees-bookings = Solo ve a los miembros que reservan en su espacio.
language-state = { $language }, en los correos a quien no haya elegido otro.
legal-links-none = No hay enlaces a la política de privacidad, el aviso legal ni las normas.
websites-none = Ningún otro sitio web muestra lo que está libre.
websites-which = Sitios web que pueden mostrar lo que está libre y sus tarifas
websites-hint = Uno por línea. Con y sin www cuentan como dos. Los espacios privados siguen ocultos.
field-allowed-origins-malformed = Escriba la dirección de cada sitio web, como https://example.com, sin *.
limit-origins = Puede indicar 20 sitios web como máximo.
retention-guests = Los invitados se borran tras { $days ->
        [one] { $days } día.
       *[other] { $days } días.
    }
retention-anonymized = Las reservas se anonimizan tras { $days } días.
retention-kept = Las reservas pasadas se conservan.
state-not-set-up = Sin configurar
branding-own-logo = logotipo propio
branding-own-color = color propio
emails-state = Se envían por el servidor de correo propio
emails-some-failed = Algunos fallaron
devices-state = Pantallas y puertas: { $count }
imports-state = Miembros, puestos y reservas, en hojas de cálculo
head-more = Más

## The editor of a plan

plan-where = Dónde
plan-everywhere = Los miembros pueden reservar en todas partes.
plan-only = Solo: { $places }
plan-guests = Invitados
plan-guests-count = Los invitados gastan los días y las horas de su anfitrión.
plan-guests-free = Los invitados no gastan los días ni las horas de su anfitrión.
plan-cap = Tope
plan-cap-hours = Como máximo { $hours } h al mes en total.
plan-cap-none = No hay tope para el total de horas.

## Invitations

invite-emails = Direcciones de correo
invite-emails-hint = Una o varias; cada una recibe una invitación por correo. Sin dirección se crea un enlace que pueden usar muchas personas.
invite-emails-hint-no-mail = Una o varias; para cada una se crea un enlace que hay que hacerle llegar. Sin dirección se crea un enlace que pueden usar muchas personas.
invite-malformed = «{ $text }» no es una dirección de correo. No se invitó a nadie.

## Today and statistics

attention = Requiere atención
attention-more = { $count } más
attention-failed-emails = No se han podido enviar algunos correos
attention-setup = Termine la configuración
attention-failed-webhooks = Un webhook está fallando
attention-without-plan = { $count ->
        [one] { $count } persona no tiene
       *[other] { $count } personas no tienen
    } plan ni límite mensual
recent-days = Puestos y salas reservados cada día
occupancy-today = Puestos reservados o asignados hoy: { $share } % · { $taken } de { $all }

## The list of bookings

bookings-none-so-far = Nada por ahora. Muestra más para seguir buscando.
outside-customer = Cliente externo
book-for-customer = Reservar para un cliente externo
