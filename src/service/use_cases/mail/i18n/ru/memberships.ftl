## Teams, passes and overage

row-overage = Лимит
booking-overage = В этот день вы выходите за лимит. Остаток учитывается как перерасход.
team-invitation-subject = Приглашение в команду в { $brand }
team-invitation =
    Вас приглашают в команду { $team } в { $brand }. Войдите с этим адресом или создайте с ним аккаунт и ответьте в течение 14 дней:

    { $link }

    Если вы не ждали этого письма, просто проигнорируйте его.
team-invitation-action = Открыть приглашение
pass-given-subject = У вас новый абонемент в { $brand }
pass-given =
    У вас новый абонемент: { $pass }. Он расходуется, когда вы бронируете больше, чем покрывают тариф и команда. Посмотреть остаток:

    { $link }
pass-given-action = Посмотреть остаток
pass-days = { $count ->
    [one] { $count } день
    [few] { $count } дня
    [many] { $count } дней
    *[other] { $count } дня
    }
pass-hours = { $count ->
    [one] { $count } час
    [few] { $count } часа
    [many] { $count } часов
    *[other] { $count } часа
    }
pass-unlimited = без ограничений
pass-until = действует по { $date }
member-notice-subject = Участник завершает членство
member-notice =
    { $name } завершает членство в { $brand }. Последний день: { $date }. Перенести или отменить его можно на странице участника:

    { $link }
member-notice-action = Открыть участника
member-deleted-subject = Участник удалил учётную запись
member-deleted =
    У участника { $name } был тариф в { $brand }, и учётная запись удалена. Плата начисляется по { $date }:

    { $link }
member-deleted-action = Открыть итоги месяца
