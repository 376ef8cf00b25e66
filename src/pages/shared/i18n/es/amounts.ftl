## The amount on a form and on a booking

amount-included = Incluido: { $time }
amount-without-price = { $time } aún sin precio
amount-unpriced = No incluido: { $amount } en { $month }. Puede facturarse.
amount-net = { $amount } sin impuestos
amount-same = { $amount } (igual que ahora)
amount-more = { $amount } ({ $difference } más que ahora)
amount-less = { $amount } ({ $difference } menos que ahora)
amount-undecided = Hasta { $amount } más, cuando se decida sobre el cambio pendiente.
amount-at-most = Un lugar de la lista de espera costará como máximo { $amount } sin impuestos.
amount-only-if-free = Un puesto de la lista de espera solo se reserva si no tiene coste.
amount-invoiced = Se añade a la factura del mes.
amount-invoiced-to-you = Se añade a su factura.
amount-invoiced-to-member = Se añade a la factura del miembro.
amount-invoiced-to-team = Se añade a la factura del equipo.
amount-invoiced-to-customer = Se añade a la factura del cliente.
amount-of-booking = Importe
amount-an-hour = { $amount } por hora
amount-a-day = { $amount } por día
amount-a-month = { $amount } al mes

## A button with its amount. $action is its other words, such as "Book", and must come first.

amount-for = { $action } por { $amount }
amount-for-up-to = { $action } por hasta { $amount }

## An amount that has not been agreed to

amount-title = Revise el importe
amount-confirm = Confirmar
amount-check = Aún no se ha guardado nada. Revise el importe.
amount-risen = El importe ha subido entretanto. Aún no se ha guardado nada.
amount-is-higher = Costaría más de lo indicado.
series-price-risen = Un precio ha subido desde que lo aceptó. Se omiten las fechas que cuestan más.
series-would-cost = Costaría { $amount }
series-costs-hint = Si no, esas fechas se omiten. Ninguna cuesta más que con los precios de hoy.
series-agree-to-price = Continuar con el nuevo precio

## A payer's own month

month-left = Disponible en { $month }
month-prices = Precios
month-more = Adicional: { $price }
month-own-costs = Sus precios y sus gastos de este mes
month-so-far = En lo que va de mes
month-fee = Cuota mensual
month-corrects = Corrección de { $month }
month-paid-by-team = Lo paga su equipo
month-is-open = Importes sin impuestos, con las próximas reservas. Pueden cambiar hasta el cierre del mes.
month-is-final = Importes sin impuestos. El mes está cerrado y son definitivos.
month-earlier = Meses anteriores
month-not-final = aún no definitivo

## A refusal

problem-amount-exceeded = El importe ha subido
problem-amount-exceeded-why = Costaría más de lo indicado, así que no se ha reservado nada.
problem-costs-another-member = Otra persona tendría que pagar
problem-costs-another-member-why = Un puesto le costaría dinero o un bono a otra persona, que debe reservarlo por su cuenta.

## Cancelling, and a missed check-in

amount-after-cancelling = A pagar tras cancelar:
cancel-question-several = ¿Cancelar estas reservas?
cancel-confirm-several = Cancelar reservas
customer-cancel-until = Puede cancelar hasta: { $time }.
customer-owed-later = Después, se deberán { $amount } sin impuestos.
no-show-charged = La reserva se cobra aunque no se presente nadie.
no-show-counts = La reserva se descuenta del cupo aunque no se presente nadie.
no-show-owed = La reserva no utilizada se cobra: { $amount } sin impuestos.
