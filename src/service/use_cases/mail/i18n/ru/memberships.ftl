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
newcomer-waits-subject = Новичок ждёт допуска
newcomer-waits =
    В { $brand } зарегистрирован адрес { $address }. Без допуска этот человек не откроет дверь и не получит инструкцию для входа:

    { $link }
newcomer-waits-action = Открыть страницу
newcomer-joined-subject = Новичок вступил по ссылке
newcomer-joined =
    { $address } — новый участник { $brand } по вашей ссылке, вход разрешён. Отозвать допуск можно на его странице:

    { $link }
newcomer-joined-action = Открыть страницу
newcomer-admitted-subject = Новая регистрация
newcomer-admitted =
    В { $brand } зарегистрирован адрес { $address }, допуск выдан. Отозвать его можно на странице участника:

    { $link }
newcomer-admitted-action = Открыть страницу
admitted-subject = Вам выдан допуск
admitted =
    Сотрудники { $brand } выдали вам допуск. Подтверждённые брони теперь дают право на вход:

    { $link }
admitted-action = Открыть мои брони
token-expiring-subject = Токен API скоро истечёт
token-expiring =
    Ваш токен API { $token } в { $brand } истекает { $date }. Если программа ещё им пользуется, выдайте ей новый заранее:

    { $link }
token-expiring-action = Открыть мои токены
taken-back-subject = Ваш допуск отозван
taken-back =
    Сотрудники { $brand } отозвали ваш допуск. Будущие брони больше не дают права на вход и ничего не стоят:

    { $link }
taken-back-action = Открыть мои брони
not-admitted = У вас нет допуска, поэтому сама бронь не даёт права на вход. Обратитесь к сотрудникам.
