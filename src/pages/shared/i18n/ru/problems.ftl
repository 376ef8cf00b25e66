# Titles and explanations of problems.

problem-malformed-json = Некорректный запрос
problem-malformed-json-why = Запрос составлен неправильно.
problem-malformed-toml = Некорректный запрос
problem-malformed-toml-why = Запрос составлен неправильно.
problem-invalid-query = Некорректная ссылка
problem-invalid-query-why = Что-то не так с адресом страницы.
problem-invalid-header = Некорректный запрос
problem-invalid-header-why = Что-то не так с запросом.
problem-invalid-cursor = Этой страницы уже нет
problem-invalid-cursor-why = Откройте список с начала.
problem-cursor-expired = С тех пор данные были восстановлены
problem-cursor-expired-why = Откройте список с начала.
problem-bad-request = Некорректный запрос
problem-bad-request-why = Запрос составлен неправильно.
problem-invalid-fields = Проверьте введённые данные
problem-invalid-fields-why = Некоторые поля не заполнены или заполнены неверно.
problem-unauthenticated = Пожалуйста, войдите
problem-unauthenticated-why = Эта страница доступна после входа.
problem-token-expired = Пожалуйста, войдите снова
problem-token-expired-why = Сеанс закончился.
problem-bad-credentials = Не удалось войти
problem-bad-credentials-why = Неверная почта или пароль.
problem-second-factor-required = Введите код для входа
problem-second-factor-required-why = Введите код из приложения-аутентификатора или один из кодов восстановления.
problem-code-rejected = Код не подошёл
problem-code-rejected-why = Он неверен или уже был использован: каждый код действует один раз. Дождитесь следующего.
problem-insufficient-scope = Нет доступа
problem-insufficient-scope-why = Этому токену такое не разрешено.
problem-sign-in-too-old = Войдите ещё раз
problem-sign-in-too-old-why = В целях безопасности для этого изменения нужно войти заново.
problem-guests-not-allowed = Здесь нельзя бронировать для гостей
problem-guests-not-allowed-why = Попросите ресепшен забронировать место для вашего гостя.
problem-email-unverified = Почта не подтверждена
problem-email-unverified-why = Запросите письмо в профиле и откройте ссылку из него.
problem-email-unverified-of-guest = Этот адрес не подтверждён
problem-email-unverified-of-guest-why = Кто-то зарегистрировал этот адрес, не подтвердив его, поэтому учётная запись может быть чужой. Попросите сначала подтвердить адрес. Если запись ждёт допуска и вы знаете, чья она, допустите её на странице «Сегодня».
problem-mail-off = Почта отключена
problem-mail-off-why = Этот сайт не отправляет писем и не может прислать ссылку. Обратитесь к администратору.
problem-invitation-needed = Нужно приглашение
problem-invitation-needed-why = Здесь регистрируются только по приглашению.
problem-email-domain-refused = Этот адрес не подходит
problem-email-domain-refused-why = Здесь регистрируются только с адресами определённых организаций.
problem-invite-invalid = Приглашение не подходит
problem-invite-invalid-why = Оно использовано, истекло или выдано на другой адрес.
problem-second-factor-on = Двухфакторная аутентификация уже включена
problem-second-factor-on-why = Сначала отключите её.
problem-token-invalid = Ссылка не действует
problem-token-invalid-why = Она использована, истекла, или её заменило более новое письмо.
problem-email-already-verified = Почта уже подтверждена
problem-email-already-verified-why = Делать ничего не нужно.
problem-session-unknown = Пожалуйста, войдите снова
problem-session-unknown-why = Сеанс закончился.
problem-refresh-token-reused = Пожалуйста, войдите снова
problem-refresh-token-reused-why = Сеанс закрыт ради безопасности.
problem-form-refused = Эта форма устарела
problem-form-refused-why = После её открытия вы вошли или вышли, либо она отправлена с другого сайта.
problem-forbidden = Нет доступа
problem-forbidden-why = У вашего аккаунта нет на это прав.
problem-not-found = Страница не найдена
problem-not-found-why = Такой страницы нет, или у вас нет к ней доступа.
problem-method-not-allowed = Страница недоступна
problem-method-not-allowed-why = Эта страница не поддерживает такой запрос.
problem-request-timeout = Время ожидания истекло
problem-request-timeout-why = Запрос не пришёл вовремя.
problem-payload-too-large = Слишком большой запрос
problem-payload-too-large-why = Размер отправленных данных превышает лимит.
form-too-large = Форма слишком велика для отправки
form-too-much-text = В одном из полей слишком много текста: вся форма вмещает { $size } КБ. Вернитесь назад, сократите текст и отправьте её снова.
form-too-many-fields = Заполнено или выбрано слишком много: значений в одной форме может быть не больше { $max }. Вернитесь назад и отправьте их по частям.
problem-uri-too-long = Слишком длинный адрес
problem-uri-too-long-why = По такому адресу нет страницы.
problem-unsupported-media-type = Некорректный запрос
problem-unsupported-media-type-why = Эта страница принимает только данные форм.
problem-header-too-large = Слишком большой запрос
problem-header-too-large-why = Заголовок запроса слишком длинный. Может помочь очистка cookie этого сайта.
problem-space-closed = Бронирование закрыто
problem-space-closed-why = Коворкинг сейчас не принимает брони.
problem-desk-inactive = Стол не работает
problem-desk-inactive-why = Этим местом сейчас нельзя пользоваться.
problem-stale-schedule = Расписание только что изменилось
problem-stale-schedule-why = Пока вы бронировали, изменились часы или правила. Посмотрите, пожалуйста, ещё раз.
problem-off-grid = Неверное время начала или конца
problem-off-grid-why = Начало или конец не совпадают со слотами этого коворкинга.
problem-outside-opening-hours = В это время закрыто
problem-outside-opening-hours-why = Часть этого времени коворкинг закрыт.
problem-closed = В этот день закрыто
problem-closed-why = В эту дату коворкинг не работает.
problem-in-the-past = Это время прошло
problem-in-the-past-why = Оно уже началось. Выберите, пожалуйста, более позднее.
problem-too-short-notice = Слишком скоро
problem-too-short-notice-why = Здесь нужно бронировать заранее.
problem-too-far-ahead = Слишком далёкая дата
problem-too-far-ahead-why = Бронирование на этот день ещё не открыто.
problem-too-long = Слишком длинная бронь
problem-too-long-why = Здесь нельзя бронировать так надолго. Выберите время короче или другую зону.
problem-too-short = Слишком короткая бронь
problem-too-short-why = { $slots ->
    [one] Бронь здесь не короче { $slots } слота.
    [few] Бронь здесь не короче { $slots } слотов.
   *[many] Бронь здесь не короче { $slots } слотов.
}
problem-quota-exceeded = Ваш лимит исчерпан
problem-quota-exceeded-why = { $kind ->
    [guests] Лимит предстоящих броней для гостей: { $max }.
    [hours_per_month] В вашем тарифе { $max } ч в месяц. На эту бронь их не хватает.
    [hours_per_day] { $max ->
        [one] Здесь можно бронировать { $max } час в день.
        [few] Здесь можно бронировать { $max } часа в день.
       *[many] Здесь можно бронировать { $max } часов в день.
    }
    [room_hours_per_day] { $max ->
        [one] Во всех переговорных вместе можно бронировать { $max } час в день.
        [few] Во всех переговорных вместе можно бронировать { $max } часа в день.
       *[many] Во всех переговорных вместе можно бронировать { $max } часов в день.
    }
    [hours_per_week] { $max ->
        [one] Здесь можно бронировать { $max } час в неделю.
        [few] Здесь можно бронировать { $max } часа в неделю.
       *[many] Здесь можно бронировать { $max } часов в неделю.
    }
   *[other] { $max ->
        [one] Здесь у вас может быть не больше { $max } действующей брони. Отмените одну или дождитесь её конца.
        [few] Здесь у вас может быть не больше { $max } действующих броней. Отмените одну или дождитесь её конца.
       *[many] Здесь у вас может быть не больше { $max } действующих броней. Отмените одну или дождитесь её конца.
    }
}
problem-quota-exceeded-of-guest = Лимит этого участника исчерпан
problem-quota-exceeded-of-guest-why = { $kind ->
    [guests] Лимит предстоящих броней для гостей: { $max }.
    [hours_per_month] В тарифе участника { $max } ч в месяц. На эту бронь их не хватает.
    [hours_per_day] { $max ->
        [one] Здесь каждый может бронировать { $max } час в день.
        [few] Здесь каждый может бронировать { $max } часа в день.
       *[many] Здесь каждый может бронировать { $max } часов в день.
    }
    [room_hours_per_day] { $max ->
        [one] Во всех переговорных вместе каждый может бронировать { $max } час в день.
        [few] Во всех переговорных вместе каждый может бронировать { $max } часа в день.
       *[many] Во всех переговорных вместе каждый может бронировать { $max } часов в день.
    }
    [hours_per_week] { $max ->
        [one] Здесь каждый может бронировать { $max } час в неделю.
        [few] Здесь каждый может бронировать { $max } часа в неделю.
       *[many] Здесь каждый может бронировать { $max } часов в неделю.
    }
   *[other] { $max ->
        [one] Здесь у каждого может быть не больше { $max } действующей брони.
        [few] Здесь у каждого может быть не больше { $max } действующих броней.
       *[many] Здесь у каждого может быть не больше { $max } действующих броней.
    }
}
problem-no-membership = В этот день членства нет
problem-no-membership-why = В этот день ваше членство приостановлено или закончилось. Обратитесь на ресепшен.
problem-no-membership-of-guest-why = В этот день членство этого человека приостановлено или закончилось.
problem-not-in-plan = Не входит в ваш тариф
problem-not-in-plan-why = Ваш тариф не включает этот день, пространство, зону или тип места.
problem-not-in-plan-of-guest = Не входит в тариф участника
problem-not-in-plan-of-guest-why = Тариф участника не включает этот день, пространство, зону или тип места.
problem-desk-assigned = Стол закреплён за другим участником
problem-desk-assigned-why = Его можно забронировать только на дни, когда владелец его освободил.
problem-desk-not-assigned = Стол ни за кем не закреплён
problem-desk-not-assigned-why = Освободить или вернуть можно только закреплённый стол.
problem-plan-name-taken = Это название занято
problem-plan-name-taken-why = Оно у другого тарифа. Выберите другое.
problem-plan-in-use = У тарифа ещё есть участники
problem-plan-in-use-why = Сначала назначьте им другой тариф или снимите этот.
problem-desk-blocked = В это время стол закрыт
problem-desk-blocked-why = { $reasons ->
    [0] Это время нельзя занять.
   *[other] Это время нельзя занять: { $reason }.
}
problem-slot-taken = Этот стол уже занят
problem-slot-taken-why = { $others ->
    [0] Это время уже забронировали.
   *[other] Это время уже забронировали. Есть другие свободные места.
}
problem-slot-taken-of-kind = { $kind ->
    [room] Эта переговорная уже занята
    [parking] Это парковочное место уже занято
   *[desk] Этот стол уже занят
}
problem-desk-blocked-of-kind = { $kind ->
    [room] В это время переговорная закрыта
    [parking] В это время парковочное место закрыто
   *[desk] В это время стол закрыт
}
problem-slot-taken-own = Этот стол уже ваш
problem-slot-taken-own-why = Он забронирован на вас на это время, больше ничего делать не нужно.
problem-slot-taken-own-of-guest = Участник уже забронировал этот стол
problem-slot-taken-own-of-guest-why = Бронь на это время подтверждена, больше ничего делать не нужно.
problem-buffer-required = Слишком близко к чужой брони
problem-buffer-required-why = Между бронями разных людей это место пустует { $time }.
problem-user-already-booked = У вас уже есть бронь на это время
problem-user-already-booked-why = Одновременно можно занимать один стол, одну переговорную и одно парковочное место. Перенесите ту бронь или сначала отмените её.
problem-user-already-booked-of-guest = У этого участника уже есть бронь на это время
problem-user-already-booked-of-guest-why = Одновременно можно занимать один стол, одну переговорную и одно парковочное место. Перенесите ту бронь или сначала отмените её.
problem-already-started = Бронь уже началась
problem-already-started-why = Отменить её или изменить начало нельзя. Пока она идёт, можно продлить её, уйти раньше или пересесть.
problem-not-running = Бронь сейчас не идёт
problem-not-running-why = Уйти раньше можно только во время брони. Предстоящую бронь можно отменить.
problem-too-late-to-cancel = Отменить уже нельзя
problem-too-late-to-cancel-why = Здесь бронь можно отменить или перенести не позже чем за { $time } до начала. Обратитесь к администратору.
problem-booking-cancelled = Эта бронь отменена
problem-booking-cancelled-why = Изменить её нельзя; забронируйте заново.
problem-version-mismatch = Страница устарела
problem-version-mismatch-why = После её открытия данные изменились, возможно, в другой вашей вкладке. Проверьте их и повторите.
problem-email-taken = На эту почту уже есть аккаунт
problem-email-taken-why = Войдите с ней или укажите другой адрес.
problem-slug-taken = Это имя для URL занято
problem-slug-taken-why = Оно у другого пространства.
problem-name-taken = Это название занято
problem-name-taken-why = Оно у другого зала.
problem-label-taken = Этот номер занят
problem-label-taken-why = Он у другого стола зала.
problem-zone-in-use = В зоне ещё есть столы
problem-zone-in-use-why = Сначала перенесите их в другую зону.
problem-bookings-in-the-way = Конфликт с бронями
problem-bookings-in-the-way-why = Изменение затрагивает существующие брони.
problem-bookings-ahead = Есть предстоящие брони
problem-bookings-ahead-why = Ничего не удалено. Если продолжить, брони, которые ещё не начались, будут отменены. Начавшиеся продлятся до конца.
problem-archived = В архиве
problem-archived-why = Это пространство, зал или стол в архиве, либо такое название уже есть в архиве. Сначала восстановите его на странице пространства.
problem-full = Достигнут лимит
problem-full-why = { $kind ->
    [attendees] Участников встречи, включая удалённых, может быть не больше { $max }.
    [series_bookings] Броней в серии, включая отменённые, может быть не больше { $max }. Начните новую серию.
    [series_gaps] Пропущенных дат в серии может быть не больше { $max }. Завершите её и начните новую после перерыва.
    [series_parts] Частей серии со своим временем, местом или описанием может быть не больше { $max }. Начните новую серию.
    [rolling_series] Продолжающихся серий у одного человека может быть не больше { $max }. Сначала завершите одну.
    [stacked_series] Продолжающихся серий в одном месте и в одно время у человека может быть не больше { $max }. Сначала завершите одну.
    [passes] Действующих абонементов у участника может быть не больше { $max }. Удалите несколько и выдайте один побольше.
    [changed_bookings] За один раз можно отменить или изменить не больше { $max } броней. Сначала отмените часть из них.
   *[other] Может быть не больше { $max }.
}
problem-idempotency-key-reused = Эту форму уже отправляли
problem-idempotency-key-reused-why = Откройте страницу заново и отправьте ещё раз.
problem-bad-command = Некорректный запрос
problem-bad-command-why = Запрос противоречит сам себе.
problem-already-initialized = Кластер уже есть
problem-already-initialized-why = Его создают один раз.
problem-not-initialized = Ещё не настроено
problem-not-initialized-why = Оператор ещё не завершил настройку этого сервера.
problem-upgrade-pending = Пока недоступно
problem-upgrade-pending-why = Для этого нужно завершить обновление системы. Попробуйте позже или, если вы ввели длинный текст, сократите его.
problem-cluster-refused = Сейчас это действие недоступно
problem-cluster-refused-why = Причину может узнать оператор.
problem-too-many-attempts = Слишком много попыток
problem-too-many-attempts-why = Ради безопасности подождите { $wait } до следующей.
problem-overloaded = Слишком много запросов
problem-overloaded-why = Сервер не успевает. Попробуйте, пожалуйста, чуть позже.
problem-no-leader = Восстанавливаем соединение…
problem-no-leader-why = Сервис ненадолго недоступен. Обычно это занимает около секунды; страница повторит запрос автоматически.
problem-outcome-unknown = Сервер не ответил
problem-outcome-unknown-why = Сервер, который выполнял запрос, отказал раньше, чем ответил.
problem-too-stale = Данные могли устареть
problem-too-stale-why = Сервер не может сказать, насколько они свежи. Попробуйте ещё раз.
problem-index-not-reached = Изменения ещё не дошли
problem-index-not-reached-why = Этот сервер немного отстал. Попробуйте ещё раз.
problem-held = Бронирование приостановлено
problem-held-why = Сейчас нельзя ничего забронировать или изменить, и войти тоже нельзя. Попробуйте позже или обратитесь к сотрудникам.
problem-unavailable = Этот сервер не отвечает
problem-unavailable-why = Сейчас он не принимает запросы. Попробуйте ещё раз, а если не поможет, сообщите сотрудникам.
problem-timed-out = Время ожидания истекло
problem-timed-out-why = Ответ не был готов вовремя.
problem-internal = Что-то пошло не так
problem-internal-why = Ошибка записана. Попробуйте ещё раз; если не поможет, назовите администратору номер ниже.
problem-check-in-off = Отмечаться не нужно
problem-check-in-off-why = В этом коворкинге отмечаться не нужно.
problem-check-in-too-early = Слишком рано
problem-check-in-too-early-why = Отметиться можно незадолго до начала брони.
problem-check-in-too-late = Слишком поздно
problem-check-in-too-late-why = Время отметиться вышло, и стол больше не за вами.
problem-wrong-desk-code = Код не подходит к этому столу
problem-wrong-desk-code-why = Отсканируйте код на столе ещё раз.
problem-no-booking-here = Сегодня у вас здесь нет брони
problem-no-booking-here-why = В разделе «Мои брони» видно, какой стол ваш.
problem-catching-up = Секунду
problem-catching-up-why = Обновляем брони. Попробуйте ещё раз.
problem-slot-free = Есть свободный стол
problem-slot-free-why = Ждать не нужно: его можно занять сразу.
problem-already-waiting = Вы уже в этой очереди
problem-already-waiting-why = Для этого времени запись уже есть: она в разделе «Мои брони», «Лист ожидания». Если нужна другая, сначала откажитесь от неё.
problem-nothing-held = Для вас нет придержанного стола
problem-nothing-held-why = Время подтвердить вышло, или это уже подтверждено.
problem-conflicts = Пока ничего не забронировано
problem-conflicts-why = Хотя бы одна из броней невозможна, поэтому не забронировано ничего.
problem-already-in-request = Для каждого стола нужен отдельный человек
problem-already-in-request-why = Один и тот же стол или человек указан дважды на одно время.
problem-other-space = Столы из разных коворкингов
problem-other-space-why = Вместе можно бронировать только в одном коворкинге.
problem-webhook-off = Вебхук выключен
problem-webhook-off-why = Сначала включите его.
