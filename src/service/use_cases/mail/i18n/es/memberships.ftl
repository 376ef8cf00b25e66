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
newcomer-waits-subject = Alguien espera la admisión
newcomer-waits =
    { $address } se ha registrado en { $brand }. Hasta su admisión no abre ninguna puerta ni recibe las instrucciones de llegada:

    { $link }
newcomer-waits-action = Abrir su página
newcomer-joined-subject = Alguien se ha unido con un enlace
newcomer-joined =
    { $address } se ha unido a { $brand } con su enlace y puede entrar. Puede retirarle la admisión en su página:

    { $link }
newcomer-joined-action = Abrir su página
newcomer-admitted-subject = Alguien se ha registrado
newcomer-admitted =
    { $address } se ha registrado en { $brand } y tiene la admisión. Puede retirarla en su página:

    { $link }
newcomer-admitted-action = Abrir su página
admitted-subject = Ya tiene la admisión
admitted =
    El personal le ha admitido en { $brand }. Sus reservas confirmadas ya le permiten entrar:

    { $link }
admitted-action = Abrir mis reservas
token-expiring-subject = Un token de API caduca pronto
token-expiring =
    Su token de API { $token } en { $brand } caduca el { $date }. Si un programa aún lo usa, dele uno nuevo antes:

    { $link }
token-expiring-action = Abrir mis tokens
taken-back-subject = Su admisión se ha retirado
taken-back =
    El personal ha retirado su admisión en { $brand }. Sus próximas reservas ya no le permiten entrar y no cuestan nada:

    { $link }
taken-back-action = Abrir mis reservas
not-admitted = No tiene la admisión, así que esta reserva por sí sola no le permite entrar. Pregunte al personal.
