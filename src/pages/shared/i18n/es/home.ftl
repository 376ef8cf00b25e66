# The home page. Model-translated: no native speaker has reviewed it.

start-title = Inicio
hero = Un puesto con su nombre.
hero-why = Vea qué puestos están libres ahora y reserve uno con dos clics, esté donde esté. Sin reservas duplicadas.
just-look = Ver puestos
hello = Hola, { $name }
all-upcoming = Ver las { $count } reservas
usual = Su puesto habitual
to-plan = Ver plano
free-count = { $count ->
    [0] no hay puestos libres
    [one] { $count } puesto libre
   *[other] { $count } puestos libres
}
done-erased = Su cuenta se ha eliminado.

## Today

home-book-today = Reservar para hoy
home-book-tomorrow = Reservar para mañana
home-nothing-today = Nada reservado
home-suggestion = Podría reservar: { $desk }, { $time }.
home-assigned = Asignado a usted
home-checked-in = Llegada registrada
home-rooms = Reservar una sala

## Lists of dates, such as "3, 4 and 9 March"

dates-day = { $day }
dates-with-month = { $day } de { $month }
dates-with-month-american = { $day } de { $month }
dates-and = { $others } y { $last }

## The planner

planner-title = Planifique su semana
planner-hint = Elija los días
planner-earlier = Semanas anteriores
planner-later = Semanas siguientes
planner-time = Horario
planner-usual = habitual
planner-yours = Su puesto
planner-key-closed = Cerrado
# These two stand inside a day, which has room for about six letters.
planner-closed = Cierra
planner-full = Lleno
planner-on = { $dates }: { $what }
planner-window = Puede reservar hasta el { $date }.
planner-over = Esta hora ya ha pasado.
planner-closed-because = Cerrado: { $reason }.
planner-not-yet = Este día aún no se puede reservar.
planner-full-why = No hay puestos libres a esa hora.
planner-too-many = El límite es de { $max } días a la vez.
planner-check = Comprobar disponibilidad
planner-free = { $count ->
    [one] { $desk } está libre ese día.
   *[other] { $desk } está libre los { $count } días.
}
planner-free-else = { $count ->
    [one] { $desk } está libre el otro día.
   *[other] { $desk } está libre los otros { $count } días.
}
planner-other-desk = { $date }: { $desk } no está libre; tendrá { $other }.
planner-other-time = { $date }: el horario será { $time }.
planner-skipped = Se omite: { $dates }. { $why }
planner-total = { $time } en total
planner-book = Reservar el { $dates }
planner-request = Solicitar el { $dates }
planner-book-ticked = Reservar los días elegidos
planner-no-days = Elija al menos un día.
planner-review = Aún sin reservar. Revise los detalles y reserve.
planner-desk-on = { $desk } el { $dates }
planner-booked = Reservado: { $what }.
planner-requested = Solicitado: { $what }.
planner-not-booked = Sin reservar: { $dates }. { $why }
planner-undo-too-late = Sigue reservado: { $dates }. Ya no se puede deshacer, pero puede cancelar según las normas.
