## How an amount departs from the listed price

tariff-day = precio del día
tariff-agreed = acordado
tariff-percent-off = { $percent } % de descuento
tariff-bookings = { $count ->
    [one] { $count } reserva
   *[other] { $count } reservas
}
tariff-with-cap = { $price }, como máximo { $amount } por día y reserva

## An amount that staff agree for a booking

agreed-amount = Importe acordado, sin impuestos
agreed-amount-hint = Sustituye al precio y no gasta tiempo incluido. Si queda vacío, se aplica el precio habitual.
agreed-amount-of-dates-hint = Por cada fecha, en lugar del precio. Si queda vacío, se aplica el precio habitual.
agreed-amount-set = Fijar el importe
notice-amount-set = Importe fijado: { $name }, { $desk }, { $when }.
field-month-without-prices = En este mes las reservas no tienen importes.
problem-has-agreed-amount = Esta reserva tiene un importe acordado
problem-has-agreed-amount-why = Vale para esta hora y este lugar. Para cambiarlos, hable con el personal, que confirma el importe o indica uno nuevo.
kind-amount-agreed = Importe acordado
kind-usual-price-given = Precio habitual aplicado
check-kept-prices = Hay reservas que conservan un precio que las reglas actuales no darían
check-kept-amounts = { $amount } en lugar de { $usual }
