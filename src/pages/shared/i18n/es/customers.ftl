# Outside customers

customers = Clientes externos
customers-why = Personas sin cuenta que han reservado. Para reservar para una, elija «Para un cliente externo» en el formulario de reserva.
customers-none = No se ha encontrado ningún cliente.
customer-find = Nombre o dirección
customer-last = Última reserva
customer-last-booking = última reserva: { $date }
customer-new = Cliente nuevo
customer-known = Irá en la factura de { $name }, que ya es cliente.
customer-another = Es otro cliente, con su propia factura
customer-gets-link = Recibirá por correo un enlace para registrar su llegada. El enlace muestra el título y el orden del día.
customer-no-link = No recibirá ningún enlace por correo, así que la reserva se mantiene aunque nadie registre su llegada.
customer-no-mail-server = Aquí no está configurado el correo, así que no le llega ningún enlace y la reserva se mantiene aunque nadie registre su llegada.
customer-correct = Corregir el nombre o la dirección
undelivered = Correo no entregado
undelivered-to = No se ha entregado un correo a { $name }
undelivered-advice = Compruebe la dirección o póngase en contacto por otro medio.
customer-correct-why = En una serie, vale para todas las fechas. La nueva dirección recibe la confirmación, y el enlace enviado a la anterior deja de funcionar.
customer-correct-why-no-mail = En una serie, vale para todas las fechas.
customer-all-bookings = Página del cliente
customer-change-hint = Sus reservas se actualizan. La nueva dirección recibe las confirmaciones, y los enlaces enviados a la anterior dejan de funcionar.
customer-change-hint-no-mail = Sus reservas se actualizan.
customer-merge = Fusionar con otro cliente…
customer-merge-title = Fusionar a { $name } con otro cliente
customer-merge-why = El cliente que elija se conserva y recibe las reservas y los extras de todos los meses abiertos. Las facturas cerradas no cambian. No se puede deshacer.
customer-merge-into = Fusionar con { $name }
customer-erase = Borrar este cliente…
customer-erase-why = Sus próximas reservas se cancelan sin enviar un correo. Su nombre y su dirección solo quedan en las facturas, mientras sus ajustes conserven allí los nombres. No se puede deshacer.
customer-erase-confirm = Borrar definitivamente
admin-done-customer-erased = El cliente se ha borrado.
admin-done-customer-merged = Los clientes se han fusionado.
kind-customer-changed = Cliente externo corregido
kind-customers-merged = Clientes externos fusionados
kind-customer-erased = Cliente externo borrado
override-displaces = { $name } tiene aquí una serie a esta hora ({ $rule }). Si reserva, la serie omite esta fecha.

# The page of a customer's link

customer-questions = ¿Preguntas? Escriba a
customer-cancel = Cancelar esta reserva
customer-cancel-date = Cancelar esta fecha
customer-cancel-confirm = Sí, cancelar
