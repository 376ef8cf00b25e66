## The lines of an invoice

line-fee-for = { $name } de { $month }
line-fee-in-advance = Cuota mensual, por adelantado
line-monthly-in-advance = Mensual, por adelantado
line-given-back = devuelto
line-added = añadido desde la última factura
line-taken-back = anulado
line-change-of-fee = Cambio de cuota
charge = Cargo
credit = Abono
credit-note = Factura rectificativa
month-invoice = factura { $number }
month-credit-note = factura rectificativa { $number }
review-fee-for = { $line }, de { $month }
review-fee-for-next = { $line }, del mes siguiente
review-fee-for-same = { $line }, del mismo mes
review-change-of-fee = { $line }, cambio de la cuota de { $month }

## Month's end

total = Total
total-fees = Cuotas
total-fees-in-advance = Cuotas, por adelantado
total-rooms-and-desks = Salas y puestos
total-extras-and-credits = Extras y abonos
payers = { $count ->
    [one] { $count } pagador
   *[other] { $count } pagadores
}
payers-owe-nothing = Sin factura
export-for = Exportar para { $program }
export-preview-for = Exportar para { $program } (vista previa)
export-preview-why = Hasta el cierre del mes, el archivo es una vista previa. Sus facturas tienen números propios, así que una prueba no ocupa ninguno real.
export-part = { $file }, parte { $part } de { $parts }
export-name-program = Indicar el programa de contabilidad…
field-month-no-price = En este mes falta un precio, y el archivo quedaría incompleto. El cierre de mes indica cuál. Puede ser 0.
close-numbers = Las facturas reciben ahora sus números. El siguiente es { $number }.
close-earlier = También se cierran meses anteriores que tienen facturas: { $months }.
close-unchecked = Un mes cerrado no admite nuevos nombres, números de cliente, códigos ni cuotas. El precio que falte a un código aún se puede añadir.
first-month-before = Otro programa facturó este mes, así que aquí no tiene importes.

## Things to check

check-no-price-why = No está en el total.
check-no-code = Sin precio: { $line }
check-no-code-closed = Su mes está cerrado. Si se debe algo, va como cargo en la próxima factura.
check-pass-why = Si no era un regalo, hay que retirarlo y dar uno de la lista de precios.
check-no-fee = { $plan } no tiene cuota
check-no-fee-why = No se factura nada por ello. Si es gratis, el precio es 0.
check-desk-without-price = Un puesto asignado no tiene precio, y su miembro no paga cuota
check-extra-why = Se sigue facturando.
check-no-currency = Las facturas no tienen moneda
check-no-currency-why = Sus importes son solo números.
check-no-account = Algunas líneas no tienen cuenta contable
check-no-tax = Algunas líneas no tienen impuesto
check-no-percentage = El impuesto «{ $tax }» no indica un porcentaje
check-no-percentage-why = Invoice Ninja no cobraría impuesto. Sirve un nombre como «IVA 21 %».
check-by-hand = Para introducir a mano en { $program }
check-by-hand-why = No está en el archivo, porque un abono supera los cargos con su cuenta y su impuesto.
check-too-long = Demasiado larga para un archivo de { $program }
check-too-long-why = Hay que dividir la factura en su archivo antes de importarlo.
check-no-number-of = { $name } no tiene número de cliente
check-no-number-why = Su factura no tendría referencia.
check-namesakes-why = Otro nombre en las facturas los distingue.
check-namesakes-closed = Este mes conserva sus nombres, así que hay que cambiar uno en el archivo. Un nombre nuevo vale para los meses siguientes.
check-add-number = Añadir número
check-add-charge = Añadir un cargo
check-show-invoice = Ver factura
check-show-passes = Ver bonos
check-end-extra = Finalizar
check-set-currency = Poner moneda
check-set-default = Poner valor habitual
check-change-tax = Cambiar el nombre
check-change-price = Abrir el precio
check-change-name = Cambiar un nombre

## Charges and credits

charge-add = Añadir un cargo o abono
charge-kind = ¿Qué es?
charge-kind-charge = Un cargo: la factura sube
charge-kind-credit = Un abono: la factura baja
charge-month = En la factura de
charge-monthly = Repetir cada mes
charge-last-month = Último mes (opcional)
charge-last-month-hint = La última factura que lo incluye. En blanco, sigue hasta que se finalice.
charge-in-advance-hint = Como las cuotas, un importe mensual es del mes siguiente a su factura.
charge-paid-by-team = { $team } paga por este miembro, así que va en la factura de { $team }.
charge-monthly-paid-by-team = Un importe mensual va en la factura de { $team } mientras pague por este miembro.
charge-save = Añadir a la factura
charge-earlier = Extras, cargos y abonos anteriores
charge-added = «{ $text }» está en la factura de { $name } de { $month }.
field-amount-zero = El importe no puede ser 0.
field-amount-negative-charge = Un cargo no lleva signo menos. Para descontar algo está el abono.
field-last-month-before-start = El último mes no puede ser anterior al primero.

## Billing details

billing-details = Datos de facturación
billing-none = Ninguno, como una dirección o un NIF-IVA.
billing-name = Nombre en las facturas
billing-name-hint = En blanco, es { $name }.
billing-name-is = Las facturas van a nombre de { $name }. Solo el personal puede cambiarlo.
billing-address = Dirección postal
billing-vat-number = NIF-IVA
billing-reference = Referencia del cliente
billing-reference-hint = Por ejemplo, el número de un pedido.
billing-hint = Una factura emitida conserva los datos que tenía.

## The settings of invoices

invoicing = Facturación
invoicing-why = Mesto prepara las facturas de cada mes. El programa de contabilidad añade el impuesto y las envía.
invoicing-terms = Moneda y cuotas
invoicing-in-advance = Cuotas por adelantado
fees-timing = Las cuotas mensuales se facturan
fees-afterwards = Al terminar su mes
fees-in-advance = Por adelantado
fees-timing-hint = Por adelantado, la factura de marzo lleva las reservas de marzo y las cuotas de abril. Los cambios posteriores pasan solos a la siguiente factura.
review-two-fees = Las facturas de { $month } llevan, por una vez, las cuotas de dos meses: las de { $month } y las de { $next }.
review-no-fee = Las facturas de { $month } ya no llevan las cuotas de { $next }. Ninguna cuota se factura dos veces.
invoicing-program = Programa de contabilidad
program-none = Ninguno u otro
default-account = Cuenta habitual
default-account-hint = Para Xero, un código de cuenta como 200. Para QuickBooks, un producto o servicio.
default-tax = Impuesto habitual
default-tax-hint = Su nombre, tal como figura en el programa.
defaults-hint = Estos valores sirven para toda línea cuyo precio no indique otros, en todos los meses abiertos.
invoicing-numbers = Números de factura
numbers-none = Formados por el mes y el pagador, no correlativos
numbers-next-is = Correlativos; el siguiente es { $number }
numbers-prefix = Prefijo (opcional)
numbers-next = Siguiente número
numbers-hint = Las facturas se numeran sin saltos: F- y 212 dan F-0212. Con {"{"}year{"}"} en el prefijo, cada año empieza por 1. Para dejarlo, borre el siguiente número.
limit-invoice-number = Ya hay una factura con este número o uno mayor. Hace falta un número mayor u otro prefijo.
check-no-name = Facturas sin nombre
check-no-name-why = El nombre se ha borrado, así que el archivo lleva el identificador del pagador.
charge-item = Cuenta y tipo de impuesto
charge-item-none = Los habituales
charge-item-hint = Para devolver una fianza o una venta, elija su artículo.
check-credit-in-pause = Un abono mensual continúa durante una pausa
check-credit-why = Se abona, aunque no hay cuota.
