## The amount of a booking

row-amount = Importe
row-amount-of-date = Importe de esta fecha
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
