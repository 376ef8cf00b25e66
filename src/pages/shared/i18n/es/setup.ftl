# The first page of a cluster without an administrator
first-run = Le damos la bienvenida a Mesto
first-run-why = Mesto está en marcha y necesita su primer administrador.
first-run-link = Abra su enlace de invitación
first-run-link-why = El primer servidor lo mostró en su terminal o registro al arrancar por primera vez. Sirve una vez, durante un día. Tras registrarse, un asistente le guiará en la configuración.
first-run-lost = ¿No tiene el enlace?
first-run-lost-why = Para obtener uno nuevo, ejecute esto en el servidor con su dirección de correo:
first-run-member = ¿Quiere reservar un puesto? Este sitio aún se está configurando. Vuelva más tarde.

# The setup guide
setup-guide = Asistente de configuración
setup-welcome = Configuremos su espacio
setup-welcome-why = Su cuenta de administrador está lista. Puede omitir cualquier paso y retomarlo desde Gestión.
setup-ready = Su espacio está listo para recibir reservas
setup-ready-why = Puede volver a cualquier paso para añadir o cambiar algo.
setup-start = Empezar
setup-continue = Continuar
setup-save = Guardar y continuar
setup-skip = Omitir este paso
setup-leave = Salir del asistente
setup-step-done = Hecho:
setup-see-plan = Ver el plano
setup-further = Próximos pasos
setup-settings = Registro
setup-settings-why = Elija quién puede crear una cuenta. De forma predeterminada, cualquiera.
setup-sso-why = Los miembros inician sesión con Google, Microsoft u otro proveedor.
setup-brand = Nombre y logotipo
setup-brand-summary = Aparecen en todas las páginas y en los correos
setup-brand-why = Los miembros ven su nombre y su logotipo en todas las páginas y en los correos.
setup-brand-name = Nombre de su coworking o empresa
setup-brand-logo = Logotipo (opcional)
setup-brand-colour = Elegir un color de acento
setup-image-hint = PNG, JPEG o WebP.
setup-space = Espacio
setup-space-summary = Su zona horaria y su horario
setup-space-why = Un espacio es una ubicación, con su propio horario y sus reglas.
setup-halls = Salas y puestos
setup-halls-summary = A partir de una cantidad o un archivo, sobre una imagen de su planta
setup-halls-why = Una sala es una planta o un área con su propio plano. Los puestos se colocan en filas y podrá moverlos después.
setup-halls-file = Importar los puestos desde un archivo
setup-hall-first = Su primera sala
setup-hall-another = Otra sala
setup-hall-desks = Puestos
setup-hall-rooms = Salas de reuniones
setup-hall-prefix = Las etiquetas empiezan por
setup-hall-prefix-hint = A- da A-1, A-2, etc. Para importar reservas, use las etiquetas de su archivo.
setup-hall-image = Imagen de la planta (opcional)
setup-hall-upload = Subir imagen
setup-hall-add = Añadir sala
setup-hall-counts = Puestos: { $desks } · Salas de reuniones: { $rooms }
setup-prices-summary = Su moneda y lo que pagan los miembros
setup-prices-why = Un plan indica lo que un miembro paga al mes y cuánto puede reservar. Si nadie paga, omita este paso.
setup-room-label = Reuniones { $number }
setup-members-summary = Desde una hoja de cálculo, con invitaciones por correo
setup-bookings-summary = Reservas pasadas y futuras de su sistema anterior
setup-invite = Invitar a una persona
hall-from-count = Añadir muchos puestos

# The form of a new space
space-slug-suggested = Se usa en los enlaces. Déjelo en blanco para crearlo a partir del nombre.
space-slot-shortest = Reserva más corta
space-slot-day = Un día entero
space-always-open = Abierto las 24 horas, todos los días
space-opens = Abre a las
space-closes = Cierra a las
space-new-private = Solo quien inicia sesión ve un espacio nuevo. Podrá cambiarlo más tarde y fijar un horario para cada día.
field-opening-hours-no-days = Seleccione al menos un día.
field-name-full = Esta sala o su espacio están llenos, así que no se añadieron todos los puestos.
field-name-archived = Esta sala o uno de sus puestos está archivado. Restáurelo o use otro nombre.

# Empty pages
empty-spaces = Aún no hay ningún espacio. Cree uno para añadir puestos y aceptar reservas.
empty-desks = Aquí aún no hay puestos. Añádalos a partir de una cantidad o un archivo.
empty-desks-member = Aquí aún no hay puestos. Vuelva más tarde o pida a un administrador que los añada.
empty-add-desks = Añadir puestos
empty-members = Por ahora solo está usted. Importe a sus miembros o invítelos uno a uno.
empty-bookings = Ninguna reserva coincide. Cambie los filtros o reserve para un miembro.
empty-history = Aquí aún no hay reservas.
empty-filtered = No hay resultados. Pruebe con otros filtros.
empty-clear-filters = Borrar filtros
empty-usage = Elija otro mes u otro espacio.
empty-invites = Cree una arriba o invite a muchas personas desde una hoja de cálculo.
setup-access = Quién puede unirse
setup-access-summary = Hasta que elijas, cualquiera puede registrarse y reservar.
setup-access-hint = Los miembros importados e invitados siempre pueden entrar. Sin plan no hay límite mensual.
setup-domains-hint = Por ejemplo, example.com. Los miembros deberán verificar su dirección antes de reservar.

# The last step of the guide
setup-first = Primera reserva
setup-first-summary = Reserve para un cliente y vea el precio
setup-first-why = Revise sus tarifas y reserve para un cliente. El formulario muestra el precio antes de confirmar. Puede usar un nombre inventado y cancelar después.
setup-first-free = Sin tarifa, la reserva es gratuita.
setup-first-room = Reservar una sala
setup-first-desk = Reservar un puesto
setup-first-parking = Reservar una plaza de aparcamiento
setup-first-done = Su primera reserva está hecha. «Hoy» muestra quién viene, y «Cierre de mes», qué facturar.
setup-first-trial = Si solo era una prueba, cancélela, o se facturará.
