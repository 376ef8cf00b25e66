## Teams, passes and overage

row-overage = Cupo
booking-overage = Este día supera su cupo. El resto cuenta como exceso.
team-invitation-subject = Una invitación a un equipo en { $brand }
team-invitation =
    Le han invitado al equipo { $team } en { $brand }. Inicie sesión con esta dirección, o cree una cuenta con ella, y responda en un plazo de 14 días:

    { $link }

    Si no esperaba este correo, puede ignorarlo.
team-invitation-action = Ver la invitación
pass-given-subject = Tiene un nuevo bono para { $brand }
pass-given =
    Tiene un nuevo bono: { $pass }. Se usa cuando reserva más de lo que cubren su plan y su equipo. Vea cuánto le queda:

    { $link }
pass-given-action = Ver cuánto queda
pass-days = { $count ->
    [one] { $count } día
    *[other] { $count } días
    }
pass-hours = { $count ->
    [one] { $count } hora
    *[other] { $count } horas
    }
pass-unlimited = sin límite
pass-until = válido hasta el { $date }
member-notice-subject = Un miembro ha pedido la baja
member-notice =
    { $name } ha pedido la baja en { $brand }. Su último día es el { $date }. Puede cambiarlo o anularlo en su página:

    { $link }
member-notice-action = Abrir el miembro
member-deleted-subject = Un miembro ha eliminado su cuenta
member-deleted =
    { $name } tenía un plan en { $brand } y ha eliminado su cuenta. Sus cuotas se facturan hasta el { $date }:

    { $link }
member-deleted-action = Abrir el cierre de mes
