# Signing in, and the profile. Model-translated: no native speaker has reviewed it.

sign-out = Cerrar sesión
no-account = ¿No tiene cuenta?
have-account = ¿Ya tiene cuenta?
code-hint = Escriba el código de 6 dígitos de su aplicación de autenticación o un código de recuperación.
password-once-more = Por seguridad, vuelva a escribir su contraseña.
invite-have = Tengo un código de invitación
password-forgotten = ¿Olvidó su contraseña?
password-forgotten-why = Si existe una cuenta con esta dirección, le enviaremos un enlace para restablecer la contraseña.
letter-send = Enviar enlace
letter-again = Solicitar otro enlace
letters-done = Listo
password-reset-sent = Si existe una cuenta con esta dirección, le hemos enviado un enlace. Caduca en 1 hora.
password-reset-done = Su contraseña se ha guardado y se han cerrado las sesiones anteriores. Inicie sesión con la nueva contraseña.
email-verify-ask = Enviar correo de verificación
email-verification-sent = Le hemos enviado un enlace de verificación. Caduca en 24 horas.
email-verification-done = Su correo está verificado.
name-hint = Opcional. Otras personas pueden ver este nombre.
password-hint = Al menos { $min } caracteres. Unas cuantas palabras sin relación forman una contraseña segura.
password-current = Contraseña actual
password-new = Nueva contraseña
password-change = Cambiar contraseña
profile-saved = Guardado.
profile-calendar-closed = Su enlace de calendario se ha desactivado.
profile-password-changed = Contraseña cambiada. Se han cerrado todas sus demás sesiones.
privacy-shown = Mostrar mi nombre en el plano
privacy-shown-hint = Los miembros con sesión iniciada ven su nombre, puesto y horario en cada reserva. Nunca ven su correo.
privacy-shown-needs-name = Escriba primero su nombre arriba. Los miembros con sesión iniciada lo verán junto a su puesto y horario, pero nunca su correo.
privacy-bookable = Permitir que otros miembros reserven por mí
privacy-bookable-hint = Si lo desactiva, los miembros no podrán añadirle a una reserva de grupo. Recepción podrá seguir reservando por usted.
sessions = Sesiones
session-this = Este navegador
session-browser = { $browser } en { $system }
session-unknown = Navegador desconocido
session-used = último uso: { $at }
session-close = Finalizar sesión
session-closed = La sesión ha finalizado.
sessions-unlisted = Sesiones anteriores que no se muestran: { $count }.
session-since = inicio: { $at }
sign-out-everywhere = Cerrar todas las sesiones
calendar-why = Vea sus reservas en su aplicación de calendario: cree un enlace y suscríbase a él en la aplicación.
calendar-secret = No comparta este enlace: quien lo tenga puede ver sus reservas. No se volverá a mostrar, y crear otro enlace desactiva este.
security = Autenticación en dos pasos y tokens de API
factor = Autenticación en dos pasos
factor-why = Inicie sesión con un código de una aplicación de su teléfono además de la contraseña, para que esta no baste para entrar en su cuenta.
factor-set-up = Configurar
factor-anew = Reiniciar configuración
factor-secret = Escanee este código QR con su aplicación de autenticación o escriba en ella el código de configuración de abajo. Después, escriba el código de 6 dígitos que muestre.
factor-qr = Código QR para su aplicación de autenticación
factor-open-app = O abra la aplicación en este dispositivo
factor-confirm = Activar
factor-on = { $count ->
    [one] Activada. Le queda { $count } código de recuperación.
   *[other] Activada. Le quedan { $count } códigos de recuperación.
}
factor-on-now = La autenticación en dos pasos está activada.
factor-recovery = Guarde estos códigos de recuperación en un lugar seguro; no se volverán a mostrar. Si pierde el teléfono, puede usar cada uno una vez para iniciar sesión.
factor-remove = Desactivar
tokens = Tokens de API
tokens-why = Un token permite a una aplicación actuar en su nombre sin su contraseña, solo con los permisos que usted elija.
token-name = Nombre del token
token-scopes = Permisos
token-make = Crear token
token-new = Su nuevo token
token-once = Copie este token ahora; no se volverá a mostrar.
token-until = caduca el { $date }
token-revoke = Revocar
notices = Notificaciones
notices-about = Enviarme un correo cuando
notices-usual = Predeterminado
notices-remind = Avisarme antes de que empiece una reserva
notices-remind-never = Nunca
notices-remind-minutes = { $count ->
    [one] { $count } minuto antes
   *[other] { $count } minutos antes
}
notices-remind-hours = { $count ->
    [one] { $count } hora antes
   *[other] { $count } horas antes
}
my-data = Sus datos
export = Exportar mis datos
erase-why = Se eliminarán su nombre, correo, contraseña y sesiones, y se cancelarán sus próximas reservas. Las reservas pasadas se conservan sin su nombre. No se puede deshacer.
erase-sure = Sí, eliminar mi cuenta definitivamente
verify-link-sent = Verifique su correo para reservar. Hemos enviado un enlace a { $email }.
verify-link-sent-no-mail = Verifique su correo para reservar. El correo no está configurado, así que no llegará ningún enlace. Pida ayuda a un administrador.
verify-link-needed = Su correo { $email } aún no está verificado.
email-verified-already = Su correo ya está verificado. Para cambiarlo, pida un enlace nuevo en su perfil.
email-verify-sign-in = Si ya lo usó, no hay nada más que hacer. Si no, inicie sesión y pida un enlace nuevo.
invitation-dead = Esta invitación ya se usó, ha caducado o se retiró. Si tiene una cuenta, inicie sesión. Si no, pida una nueva a quien le invitó.
invitation-has-account = La dirección invitada ya tiene una cuenta, así que no necesita la invitación para entrar.
invitation-role-not-given = Una invitación solo da su rol a una cuenta nueva. Para una cuenta existente, pida a un administrador que cambie el rol.
invitation-new-account = Esta invitación es para una cuenta nueva
invitation-signed-in = Ha iniciado sesión como { $name }.
invitation-sign-out = Cerrar sesión y aceptar
only-admin = Es usted el único administrador. Sin usted, nadie podrá gestionar los espacios ni los miembros hasta que quien opera el servidor nombre a otro.
only-admin-add = Nombre antes a otro administrador

# The owner's legal links
legal-privacy = Política de privacidad
legal-imprint = Aviso legal
legal-house-rules = Normas del espacio
legal-links-hint = Opcional. Los que rellene aparecen en cada página, en cada correo y junto al botón de registro.
field-privacy-url-malformed = Introduzca un enlace completo que empiece por https:// o http://, sin espacios ni contraseña.
field-imprint-url-malformed = Introduzca un enlace completo que empiece por https:// o http://, sin espacios ni contraseña.
field-house-rules-url-malformed = Introduzca un enlace completo que empiece por https:// o http://, sin espacios ni contraseña.

# The navigation. Six of its labels share the width of a phone.
nav-desks = Puestos
nav-bookings-short = Reservas
nav-admin-short = Gestión
