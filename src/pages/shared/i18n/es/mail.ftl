# The mail settings, and the notice that leads to them
mail-not-set-up = El correo no está configurado.
mail-not-set-up-why = Las invitaciones, las confirmaciones y los enlaces para restablecer la contraseña no llegan a nadie.
mail-set-up = Configurar el correo
mail-summary = Para que las invitaciones y las confirmaciones lleguen a sus miembros
mail-settings = Configuración del correo
mail-why = El correo aún no está configurado. Conecte un servidor de correo para que los miembros reciban invitaciones, confirmaciones y enlaces para restablecer la contraseña.
mail-in-use = Los correos se envían desde { $from } a través de { $host }.
mail-saved = Guardado. Envíe un correo de prueba para comprobar que llega.
mail-outbox = Correos no entregados

# What only the operator can put right. A command or a key follows the colon.
mail-needs-upgrade = Esta configuración podrá guardarse cuando termine una actualización del sistema. Pida a quien administra sus servidores que la termine con:
mail-needs-data-key = Aún no se puede guardar una contraseña o un secreto, porque no hay una clave para cifrarlos. Pida a quien administra sus servidores que cree una con:
mail-kept-off = El archivo de configuración de este servidor desactiva el envío, así que este formulario no tendría efecto. Pida a quien administra sus servidores que quite esta línea:
mail-overridden = Estos ajustes están fijados en la configuración de algunos de sus servidores. En ellos tienen prioridad sobre esta página:
mail-on-servers = en el nodo { $nodes }
mail-locked = Fijado en el archivo de configuración o el entorno de este servidor.
mail-ask-operator = Primero debe actuar quien administra sus servidores; véase arriba.

# The form
mail-server = Servidor de correo
mail-smtp-how = Su proveedor indica estos datos en «SMTP» o «correo saliente».
mail-gmail-how = Gmail y Google Workspace necesitan una contraseña de aplicación, no la habitual. Active la verificación en dos pasos en la cuenta y cree una en
mail-microsoft-how = Microsoft 365 está retirando las contraseñas para enviar, así que se conecta como aplicación (OAuth). Un administrador de su Microsoft 365 la registra una sola vez.
mail-microsoft-steps = Cómo registrar la aplicación
mail-microsoft-register = En el centro de administración de Microsoft Entra, abra «Registros de aplicaciones» y añada uno. En «Certificados y secretos», cree un secreto de cliente.
mail-microsoft-permit = En «Permisos de API», añada el permiso de aplicación SMTP.SendAsApp de Office 365 Exchange Online y conceda el consentimiento de administrador.
mail-microsoft-powershell = En Exchange Online PowerShell, permita que la aplicación use el buzón. Tome el ID de objeto de «Aplicaciones empresariales», no de «Registros de aplicaciones».
mail-host = Nombre del servidor
mail-host-hint = Por ejemplo, smtp.example.com
mail-port = Puerto
mail-tls = Cifrado
mail-tls-starttls = STARTTLS (puerto habitual: 587)
mail-tls-implicit = SSL/TLS (puerto habitual: 465)
mail-tls-none = Ninguno
mail-user = Nombre de usuario
mail-user-hint = Déjelo en blanco si el servidor no pide credenciales.
mail-mailbox = Dirección de la cuenta que envía
mail-app-password = Contraseña de aplicación
mail-tenant = ID de directorio (inquilino)
mail-client-id = ID de aplicación (cliente)
mail-id-hint = De la página de información general de la aplicación.
mail-secret-hint = Se guarda con cifrado y no se vuelve a mostrar.
mail-client-secret-hint = El valor del secreto, no su ID. Anote cuándo caduca: los correos se detendrán hasta que introduzca otro.
mail-secret-kept = Déjelo en blanco para conservar el valor guardado. Para otro servidor, escríbalo de nuevo.
mail-secret-again = Escríbalo de nuevo: no se ha guardado.
mail-from = Remitente
mail-from-hint = Una dirección, con nombre si lo desea: Mi espacio <desks@example.com>
mail-from-hint-mailbox = Déjelo en blanco para usar la dirección de la cuenta, o añádale un nombre: Mi espacio <desks@example.com>
mail-public-url = Dirección web de este sitio
mail-public-url-hint = Los enlaces de los correos llevan aquí, así que debe funcionar para sus miembros.
mail-advanced = Servidor y puerto
mail-save = Comprobar y guardar
mail-save-hint = La comprobación puede tardar diez segundos.

# The test email
mail-test = Correo de prueba
mail-test-to = Enviar a
mail-test-send = Enviar correo de prueba
mail-test-sent = El servidor aceptó el correo para { $to }.
mail-test-look = Si no llega, mire en la carpeta de spam.
mail-test-failed = El correo de prueba ha fallado

# Errors
mail-not-saved = No se ha cambiado nada
mail-advice-name = Ningún servidor tiene este nombre. Compruebe cómo está escrito.
mail-advice-private = Este servidor está en una red privada. Solo puede permitirlo quien administra sus servidores.
mail-advice-connection = No se puede contactar con el servidor de correo. Revise su nombre, puerto y cifrado. Algunos proveedores de alojamiento bloquean el correo saliente hasta que se les pide abrirlo.
mail-advice-encryption = No es posible un acceso seguro al servidor de correo. Compruebe que el cifrado corresponde al puerto y que el nombre del servidor es el que indica su proveedor.
mail-advice-password = El servidor de correo rechaza el usuario o la contraseña. Muchos proveedores exigen aquí una contraseña de aplicación.
mail-advice-token = La aplicación no pudo iniciar sesión en Microsoft. Revise el ID de inquilino, el ID de cliente y el secreto, que puede haber caducado.
mail-advice-permission = La aplicación no puede enviar desde este buzón. Revise los pasos 2 y 3 de su registro. Los permisos nuevos pueden tardar media hora en aplicarse.
mail-advice-sender = El servidor de correo se niega a enviar. Compruebe si pide credenciales y si esa cuenta puede usar la dirección del remitente.
mail-advice-recipient = El servidor de correo rechaza este destinatario. Revise la dirección y si el servidor pide credenciales.
mail-advice-unconfirmed = El servidor no confirmó el correo a tiempo. Aún puede llegar.
field-secret-missing = Rellene este campo. Una contraseña o un secreto guardados nunca se envían a otro servidor.
field-no-data-key = No se puede guardar hasta que haya una clave para cifrarlo; véase arriba.
field-smtp-host-malformed = Escriba solo el nombre del servidor, sin puerto ni «smtp://».
field-smtp-port-malformed = Escriba un número entre 1 y 65535.
field-smtp-user-malformed = Revise el nombre de usuario. Además, el acceso necesita cifrado.
field-tenant-malformed = Escriba el ID o el dominio del inquilino, o una URL https completa de token.
field-public-url-malformed = Escriba una dirección sin ruta, como https://desks.example.com
field-smtp-password-malformed = Introduzca una línea de 2048 caracteres como máximo.
field-smtp-oauth-client-secret-malformed = { field-smtp-password-malformed }
field-smtp-oauth-client-id-malformed = Introduzca una línea de 512 caracteres como máximo.

# The emails of an example cluster
mailbox = Correos del ejemplo
mailbox-why = Este ejemplo no tiene servidor de correo, así que aquí están los correos que enviaría, del más reciente al más antiguo. Sus enlaces funcionan.
mailbox-empty = Aún no se ha escrito ningún correo. Reserve un puesto y la confirmación aparecerá aquí.
mailbox-to = Para { $address }
mailbox-note = Esto es un ejemplo, así que el correo no se envía. Inicie sesión como administrador para leerlo:
