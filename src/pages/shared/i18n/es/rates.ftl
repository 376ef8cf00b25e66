## Standard rates, plans as sentences, and passes on the price list

rates = Tarifas estándar
rates-why = Para el tiempo que no incluye ningún plan ni bono. Todos los precios son netos.
rates-begin = Las tarifas estándar se aplican a partir de { $month }. Los meses anteriores conservan las reglas con las que empezaron.
rate-of-rooms = Las salas cuestan { $price }.
rate-of-desks = Los puestos cuestan { $price }.
rate-of-parking = El aparcamiento cuesta { $price }.
rate-planned = Previsto: { $price }.
rate-none = { $kinds }: sin tarifa estándar.
rate-own-price = { $name } cuesta { $price }.
rate-more-own-prices = Otros con precio propio: { $count }.
rate-hint = Vale para lo que se reserve a partir de ahora. Deje el precio en blanco para no tener tarifa.
rate-correct = Corregirla para lo ya reservado
setup-rates-hint = Para cobrar a quien no tiene plan, indique tarifas estándar en «Planes y precios».
price-for-day = Un día
price-a-day = { $amount } por día
price-change-hint = En blanco, lo reservado o vendido conserva su precio, y una cuota cambia este mes, o el próximo si este ya está facturado. Un mes ya empezado corrige todo desde entonces.
review-price-corrected = Corregir el precio de { $code }
review-price-corrected-why = Esto cambia también lo ya reservado o vendido, a partir de { $month }. Para cambiar solo las reservas nuevas, vuelva y deje el mes en blanco.
review-extra-without-plan = Desde el { $date } no tiene plan, pero { $extra } continúa y se factura.
place-price-hint = Un precio por hora sustituye a la tarifa estándar. El precio propio de un plan para el tiempo adicional va antes que ambos.
place-at-rate = Cuesta la tarifa estándar: { $price }.
place-paid-by-all = Lo pagan los clientes externos, y los miembros por el tiempo que no incluye ningún plan ni bono.
place-paid-by-outsiders = Solo lo pagan los clientes externos. Los miembros lo pagarán cuando haya una tarifa estándar por hora.
plan-price = Precio
plan-included = Cada mes
plan-name = Nombre
plan-guests-at-rate = Los invitados cuestan la tarifa estándar, en la factura de su anfitrión.
included = Incluye { $list }.
included-then = Incluye { $list }; { $more }.
included-not = { $kinds }: la tarifa estándar.
included-and = { $first } y { $last }
included-desk = de puesto
included-room = de sala
included-parking = de aparcamiento
included-days = { $count ->
    [one] { $count } día { $place }
   *[other] { $count } días { $place }
}
included-hours = { $count ->
    [one] { $count } hora { $place }
   *[other] { $count } horas { $place }
}
included-all-days = días { $place } ilimitados
included-all-hours = horas { $place } ilimitadas
included-more-at-rate = lo adicional cuesta la tarifa estándar
included-more-costs = lo adicional cuesta { $price }
included-more-refused = no se puede reservar más
included-more-unpriced = se puede reservar más, sin precio
beyond = Después
beyond-rate = La tarifa estándar
beyond-allowed = Más, a facturar
beyond-own-price = Un precio propio
beyond-nothing = Nada más
beyond-unlimited = Sin límite: todo incluido
beyond-price = Precio neto por día u hora
beyond-codes = Códigos para facturas
beyond-code = Código de la fila { $row }
field-price-unused = Nadie pagaría este precio. Elija «Un precio propio», o déjelo en blanco.
field-amount-unlimited = Déjelo en blanco para no tener límite, o elija qué viene después.
field-amount-needed = Indique cuánto se incluye, o 0.
field-currency-unknown-value = Esa moneda no existe. Escriba sus tres letras, p. ej. EUR, USD o JPY.
field-is-a-pass = Es un bono. Déselo en la página del miembro para que reciba sus días u horas.
field-not-a-pass = Este bono ya no está en la lista de precios.
listed-pass = Es un bono de días u horas
listed-pass-days = Válido por (días)
listed-pass-valid = { $count ->
    [one] { $pass }, válido por { $count } día
   *[other] { $pass }, válido por { $count } días
}
listed-pass-hint = El personal lo da en la página de un miembro. Si vale por unos días, la cantidad puede quedar vacía para no tener límite.
pass-give-other = Dar uno que no está en la lista de precios
check-no-rate = Hay miembros que reservaron gratis salas con precio
check-no-rate-why = Sin tarifa estándar, las salas son gratis para los miembros cuyo plan o equipo no tiene horas de sala.
check-set-rate = Fijar una tarifa
check-extra-without-plan = Un extra mensual continúa tras el fin del plan
review-prices = Estos precios cambian para las reservas nuevas, si el tiempo no está incluido.
review-without-plan = Sin plan
review-total-of-team = Total neto, pagado por { $team }
price-now-and-next = Ahora { $present }, y { $next }. En blanco se conservan ambos.
price-is-invoiced = Las cuotas de este mes ya están facturadas, así que un precio nuevo empieza en { $month }.
beyond-unpriced = Parte del tiempo se reservó antes de tener precio. El precio que se indique aquí vale también para ese tiempo.
price-day-amount = Como máximo por día y reserva (opcional)
field-not-hourly = Solo vale para un precio por hora. Debe quedar en blanco.
field-below-hour = Un día no puede costar menos que una hora.
field-above-day-amount = Es más que el máximo de un día. Antes hay que subirlo en la sala o en la tarifa estándar.
beyond-percent-off = Descuento en % (opcional)
field-discount-unused = Nadie tendría este descuento. Hay que elegir la primera opción de «Después», o dejarlo en blanco.
discount-desk = { $percent } % de descuento en cada puesto
discount-room = { $percent } % de descuento en cada sala
discount-of-kinds = { $percent } % de descuento ({ $kinds })
discount-then = después, { $discount }
rate-of-team = { $name }: { $discount }.
rate-more-teams = Otros descuentos de equipos: { $count }.
rates-agreed = El personal puede acordar otro importe para una reserva concreta.
included-more-at-own-price = lo adicional cuesta el precio del lugar
place-paid-beyond-plans = Solo lo pagan los clientes externos, y los miembros más allá de las horas de su plan o equipo. Con una tarifa estándar por hora lo pagan todos.
