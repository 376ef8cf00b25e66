# The home page. Model-translated: no native speaker has reviewed it.

start-title = Inicio
hero = Un puesto con su nombre.
hero-why = Vea qué puestos están libres ahora y reserve uno con dos clics, esté donde esté. Sin reservas duplicadas.
just-look = Ver puestos
hello = Hola, { $name }
nothing-next = No hay próximas reservas
nothing-next-why = Elija un puesto sugerido o abra el plano.
all-upcoming = Ver las { $count } reservas
usual = Su puesto habitual
same-as-last = Como la última vez
working-week = De lunes a viernes
next-week = La próxima semana
offer-booked = Ya tiene una reserva para el resto de ese día.
to-plan = Ver plano
free-count = { $count ->
    [0] no hay puestos libres
    [one] { $count } puesto libre
   *[other] { $count } puestos libres
}
done-erased = Su cuenta se ha eliminado.
