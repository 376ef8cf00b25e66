## Issued invoices

invoice-now = Facturar ahora
invoice-back = Volver
invoices-issued = Facturas
invoices-none = Aún no se ha emitido ninguna.
invoice-numbered = Factura { $number }
credit-note-numbered = Factura rectificativa { $number }
invoice-dates = Fecha: { $date } · vence: { $due }
invoice-is-net = Importes netos. La factura que reciba añade los impuestos.
invoice-covers = Qué incluye
invoice-covers-usual = Todo lo que facturaría el cierre de este mes
invoice-covers-until = Todo hasta el final de { $month }
invoice-gets-number = Recibirá el número { $number }.
invoice-is-final = Una factura emitida no se puede cambiar. La siguiente la corrige.
invoice-preview-again = Actualizar la vista previa
invoice-issue = Emitir la factura
credit-note-issue = Emitir la rectificativa
invoice-issued = Emitida. Expórtela a su programa de contabilidad, que la envía.
invoice-nothing-due = No se debe nada que no esté ya en una factura.
invoice-no-address = No tiene dirección postal. Añádala antes si hace falta: una factura emitida conserva su destinatario.
invoice-team-hint = A un equipo solo se le facturan sus miembros si su página indica que paga por ellos.
invoice-unpriced = Líneas sin precio, que quedan en el borrador: { $count }.
invoice-never-changes = No cambia nunca. Si es incorrecta, corrija la reserva o el plan, o añada un abono, y facture de nuevo. También está en el archivo de su mes:
invoice-not-sent = Mesto no la envía ni registra su pago. Importe su archivo en su programa de contabilidad, que hace ambas cosas.
invoice-issued-early = Facturado antes
invoice-left = Queda por facturar
invoices-early = Emitidas antes del cierre: { $count }
invoices-without-early = Sin las facturas emitidas antes del cierre
export-invoices = Exportar facturas
export-other-formats = Otros formatos
export-lacking = { $file }, menos { $count } para introducir a mano
field-program-lacks-invoices = Al archivo le faltarían facturas que su programa no puede importar. La lista de comprobaciones las nombra.
field-total-changed = La factura ha cambiado. Revísela de nuevo antes de emitirla.
field-date-invoiced-elsewhere = Ese mes lo facturó su programa anterior. Elija una fecha posterior.
field-number-prefix-wrong-year = El año anterior tiene un mes abierto, cuyas facturas llevarían este año. Ciérrelo antes, o escriba {"{"}year{"}"} en lugar del año.
problem-nothing-to-invoice = No hay nada que facturar
problem-nothing-to-invoice-why = Todo lo debido ya está en una factura.
problem-already-invoiced = Ya se ha emitido una factura de ese mes
problem-already-invoiced-why = Por eso conserva su moneda y no puede contar como facturado por otro programa.
kind-invoice-issued = Factura emitida
check-credited-twice = Se devuelve una cuota además de un abono
check-credited-twice-why = Si el abono era por los mismos días, se devuelven dos veces.
check-show-credit = Ver el abono
review-fee-not-paid-by-team = El equipo no recibe la cuota de { $month }: la cuota de un mes entero queda para quien paga su primer día. Para que pague el equipo, haga que el equipo y la pertenencia empiecen el día 1.
erase-invoices-kept-years = Las facturas conservan el nombre y los datos de facturación { $count } años, como exige la contabilidad.
erase-invoices-kept-days = Las facturas conservan el nombre y los datos de facturación { $count } días.

## Moving in

invoicing-moving-in = Programa anterior
moving-in-question = ¿Hasta cuándo facturó las cuotas su programa anterior?
moving-in-hint = Mesto factura a sus miembros actuales e importados desde el día siguiente. Omítalo si no tenía otro programa.
moving-in-why = Algunos miembros empezaron antes de este mes. Lo que facturó otro programa no se debe de nuevo aquí.
moving-in-is = Su programa anterior facturó las cuotas hasta el { $date }
moving-in-none = Ninguno: Mesto factura todas las cuotas
import-field-billing-name = Nombre en las facturas
import-field-billing-address = Dirección de facturación
import-field-billing-postcode = Código postal
import-field-billing-city = Ciudad
import-field-billing-country = País
import-field-vat-number = Número de IVA
import-field-billing-reference = Referencia de facturación
import-unread-columns = No se importa: { $headers }.

## Offices

offices = Oficinas
office-team = O un equipo que lo alquila
office-team-hint = Sus miembros entran y lo reservan sin coste, y el precio mensual va a su factura. Fíjelo en Precio.
field-team-conflict = Indique un miembro o un equipo, no ambos.
problem-rented-by-month = Esta sala se alquila por meses
problem-rented-by-month-why = No tiene precio por hora. El personal puede reservarla por un importe acordado.
kind-office-changed = Alquiler de una oficina cambiado

## Notice

notice = Darme de baja
notice-earliest = Como pronto, el { $date }.
notice-why = Debe sus cuotas hasta ese día, y sus reservas posteriores se cancelan. Se avisa al personal, y solo él puede anularlo.
notice-give = Confirmar la baja
erase-ends-membership = Su membresía termina con la cuenta. Aún debe este mes, o hasta el último día de su baja, y se avisa al personal.
notice-given = Ha pedido la baja. Su último día es el { $date }.
problem-notice-too-early = Su membresía no puede terminar tan pronto
problem-notice-too-early-why = Elija el final de este mes o un día posterior, y ninguno dentro de un plazo fijo.
problem-already-leaving = Su membresía ya tiene un último día
problem-already-leaving-why = Solo el personal puede cambiarlo.
problem-fixed-term = Su plan tiene un plazo fijo
problem-fixed-term-why = Pida al personal que lo termine o que elimine su cuenta.
kind-notice-email-due = Propietario avisado de una baja

## A new member

new-member = Nuevo miembro
new-member-invite = Enviarle por correo un enlace para elegir una contraseña
new-member-add = Añadir el miembro
new-member-add-and-invoice = Añadir y facturar
