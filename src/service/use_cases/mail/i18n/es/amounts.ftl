## The amount of a booking

row-amount = Importe
row-amount-of-dates = { $count ->
    [1] Importe de esta fecha
   *[other] Importe de estas { $count } fechas
}
row-amount-to-come = { $count ->
    [1] Importe de la próxima fecha
   *[other] Importe de las { $count } próximas fechas
}
amount-nothing = Nada que pagar
amount-still-counts = Nada que pagar. El tiempo cuenta igualmente como usado.
amount-included = Incluido
amount-net = { $amount } sin impuestos
amount-of-team = { $amount } sin impuestos, en la factura de su equipo
amount-unpriced = Parte de este tiempo no está incluida. Aún no tiene precio y puede facturarse.
amount-with-sign = { $amount } { $sign }
amount-with-code = { $amount } { $code }
amount-decimal-mark = ,
tariff-day = precio del día
tariff-agreed = acordado
tariff-percent-off = { $percent } % de descuento
