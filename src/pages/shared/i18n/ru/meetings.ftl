# Rooms and meetings.

series-months = { $count ->
    [1] Каждый месяц
    *[other] Раз в { $count } мес.
    }
series-monthly = { $months } { $day ->
    [0] в последний день
    *[other] { $day }-го числа
    }
series-monthly-on = { $months }: { $days }, { $day ->
    [0] последний раз
    *[other] { $day }-й раз
    } в месяце
series-change = Изменить серию
series-holiday = Отменить на время отпуска
series-holiday-first = Первый день отсутствия
series-holiday-last = Последний день отсутствия
series-holiday-confirm = Отменить эти даты
question-optional = { $label } (необязательно)
field-missing = Это поле нужно заполнить.
field-not-a-number = Введите число, например 4 или 2.5.
field-not-an-option = Выберите один из вариантов.
field-unknown-code = Код неверен, уже использован или устарел. Новый можно получить в разделе «Настройки → Устройства».
field-rules-questions-out-of-range = Проверьте вопросы: в списке должно быть от 1 до 20 разных вариантов, а тексты не должны быть слишком длинными.
problem-approval-required = Это нужно заранее согласовать с сотрудниками
problem-approval-required-why = Здесь нельзя запросить время, которое уже началось. Выберите более позднее или обратитесь на ресепшен.
problem-approval-pending = Бронь ещё не одобрена
problem-approval-pending-why = Отметиться можно после того, как её одобрят.
problem-not-pending = Эта заявка уже закрыта
problem-not-pending-why = По ней уже принято решение, её отозвали или её срок истёк.
problem-over-capacity = Переговорная слишком мала
problem-over-capacity-why = Пригласите меньше людей или выберите переговорную побольше. Вы тоже считаетесь.
attendees = Участники встречи
attendee-declined = отказ
attendee-not-emailed = письмо могло не уйти: сообщите сами
invitations = Вас пригласили
decline = Отклонить
invitation-declined = Вы отклонили приглашение.
details-answer = Ответить на вопросы
done-details = Данные сохранены
done-details-of-guest = Данные сохранены
done-requested = Заявка отправлена
add-to-calendar = Добавить в календарь
approval-needed = Здесь брони одобряют сотрудники. До решения время остаётся за вами.
status-pending = Ждёт одобрения
status-declined = Отклонена
status-expired = Срок заявки истёк
pending-why = Время удерживается до решения сотрудников. Решение придёт письмом.
pending-why-no-mail = Время удерживается до решения сотрудников. Решение появится на этой странице.
room-for = Переговорная на
room-now = Сейчас
room-find = Найти переговорную
room-none = В это время переговорной такого размера нет. Вот другие варианты.
visitors = Посетители
visitor-expect = Предупредить о посетителе
visitor-why = Для тех, кому не нужен стол. Их будут ждать на ресепшене, а принимающий получит письмо, когда они придут.
visitor-why-no-mail = Для тех, кому не нужен стол. Их будут ждать на ресепшене.
visitor-email = Почта (необязательно)
visitor-time = Время прихода
visitor-date-range = Дата должна быть не в прошлом. Последний доступный день: { $last }
visitor-time-malformed = Введите время, например 14:30.
visitor-add = Сообщить
visitor-added = На ресепшене ждут: { $name }.
visitor-removed = Посетитель удалён.
request-title = Переговорные в { $space }
request-why = Запросите переговорную без учётной записи. Время местное ({ $city }).
request-not-free = В этот день недоступна.
request-ask = Запросить переговорную
request-end-first = Конец должен быть позже начала.
request-taken = Переговорная свободна не всё это время.
request-longest = Самая долгая бронь — { $time }.
request-shortest = Самая короткая бронь — { $time }.
request-send = Отправить заявку
request-sent = Проверьте почту
request-sent-why = Подтвердите заявку по ссылке из письма в течение часа. До этого переговорная не удерживается.
request-confirm = Подтвердить заявку
request-withdraw = Отменить заявку
request-of-public = без учётной записи
request-changed = Изменена участником
requests = Заявки
requests-why = Каждая удерживает своё время и истекает в момент начала, если её не одобрить.
requests-none = Заявок нет. Одобрение включается в правилах пространства или зоны.
requests-more = Более поздних заявок: { $count }. Они появятся, когда вы разберёте эти.
requests-public = Страница для вашего сайта:
approve = Одобрить
decline-reason = Причина (необязательно)
notice-approved = { $name }: заявка одобрена, { $desk }, { $when }.
notice-declined = { $name }: заявка отклонена, { $desk }, { $when }.
rule-approval = Сотрудники одобряют брони участников
rule-public-requests = Переговорные можно запросить без учётной записи
questions = Вопросы
questions-hint = Их задают при бронировании, ответы видят сотрудники. Чтобы удалить вопрос, сотрите его текст.
questions-of-zone = Задавать эти вместо вопросов пространства
question-number = Вопрос { $number }
question-label = Текст
question-type = Ответ
question-type-text = Текст
question-type-number = Число
question-type-checkbox = Флажок
question-type-choice = Выбор из списка
question-options = Варианты, по одному в строке
question-required = Обязательный
devices = Устройства
devices-why = Планшет у переговорной показывает, свободна ли она, и позволяет отметиться и забронировать. В холле он показывает весь день. Дверь спрашивает, можно ли человеку войти.
device-add = Добавить устройство
device-at-room = Экран у { $room }
device-in-lobby = Экран в холле
device-door = Дверь или портал Wi-Fi
device-show-titles = Показывать названия
device-hide-titles = Скрыть названия
device-pair = Подключить планшет
device-revoke = Отозвать
device-inactive = Устройство не работает: его пространство в архиве или тот, кто его настроил, больше не администратор. Подключите или добавьте его заново.
device-token = Это токен двери. Скопируйте его сейчас: он показывается один раз.
device-code = Откройте на планшете { $link } и введите этот код в течение 10 минут:
display = Экран
display-pair = Подключить этот планшет
display-pair-why = Код получает администратор в разделе «Настройки → Устройства». Не входите в учётную запись на этом планшете.
display-code = Код
display-stale = Нет связи. Данные на экране могли устареть.
display-free = Свободно
display-free-until = Свободно до { $time }
display-taken = Занято до { $time }
display-closed = Недоступно
display-book = Занять до { $time }
display-undo = Отменить эту бронь
display-next = Далее
kind-approval-requested = Запрошено одобрение
kind-approved = Заявка одобрена
kind-declined = Заявка отклонена или истекла
kind-staff-email-due = Письмо сотруднику
kind-details-changed = Изменены ответы или участники
kind-attendee-email-due = Письмо участнику встречи
kind-attendee-arrived = Участник встречи пришёл
kind-visitor-expected = Ожидается посетитель
kind-visitor-arrived = Посетитель пришёл
kind-visitor-removed = Посетитель удалён
kind-device-saved = Устройство сохранено
kind-device-paired = Планшет подключён
kind-device-deleted = Устройство отозвано
kind-device-used = Действие на устройстве
approve-series = Одобрить все даты ({ $count })
notice-approved-several = Одобрено заявок: { $count }.
series-not-changed = Ничего не изменилось. Мешают эти даты:
field-no-dates = В эти дни у серии нет броней.

## Invitations, waiting changes and room calendars

description = Описание
accept = Принять
accept-all = Принять все даты
decline-all = Отклонить все даты
attendee-accepted = придёт
invitation-accepted = Вы приняли приглашение.
invitation-dates = Повторяется. Дат впереди: { $count }
attendance = Приглашение
attendance-dates = Все даты
attendance-invalid = Эта ссылка не работает
attendance-invalid-why = Возможно, она скопирована не целиком или встреча давно прошла. Откройте ссылку из последнего письма или спросите организатора.
attendance-cancelled = Эта встреча отменена
attendance-over = Эта встреча уже прошла
attendance-uninvited = Вы больше не приглашены на эту встречу
attendance-arrived = Вы отметились.
attendance-stop = Больше не присылать мне приглашения
attendance-stopped = Мы больше не присылаем на ваш адрес приглашения и их изменения.
attendance-resume = Снова получать приглашения
approved-as = Одобрено ранее
change-take-back = Отозвать изменение
notice-declined-several = Отклонено заявок: { $count }
done-series-partly = Отменены не все: бронь, которая уже началась или срок отмены которой прошёл, остаётся.
room-feed = Подписаться на календарь переговорной
room-feeds = Календари переговорных
room-feed-why = Смотрите в своём календаре, когда переговорная занята: создайте ссылку и подпишитесь на неё в приложении. Названий и имён в ней нет.
room-feed-secret = Любой, у кого есть эта ссылка, видит, когда переговорная занята. Больше она показана не будет, а новая ссылка отключит эту.
room-feed-closed = Ссылка отключена.
space-address = Адрес для приглашений
series-rule-until = { $rule }, по { $until }
series-scope-all = Все предстоящие даты
series-move-later = Перенести и следующие даты
series-move-all = Перенести все даты
series-skip-conflicts = Изменить остальные, а эти даты не трогать
done-series-unchanged = Ничего не изменилось: остальные даты уже такие же
done-series-skipped = Брони изменены, кроме дат, на которые это невозможно
done-series-restored = Брони восстановлены
done-series-restored-partly = Брони восстановлены, кроме дат, которые уже недоступны
series-restore = Восстановить отменённые даты
series-end = Отменить все предстоящие даты
series-earlier = Прошедшие даты ({ $count })
series-rolls-on = Забронировано по { $date }. Следующие даты бронируются, как только на них открывается запись.
series-stopped = { $code ->
    [no_shows] Серия остановлена: три раза подряд никто не отметился.
    [not_in_plan] Серия остановлена: тариф больше не включает это место.
    [desk_removed] Серия остановлена: это место убрали.
   *[other] Серия остановлена: учётная запись была заблокирована.
}
series-continue = Продолжить без даты окончания
series-gaps = Пропущенные даты
series-left-out = Пропущена
series-gap-kept = Бронь осталась прежней.
series-put-back = Забронировать эту дату
meeting-other-dates = Другие даты
approve-rolling = Одобрить эти и все следующие даты
request-single-dates = Решить по каждой дате ({ $count })
undo-move-refused = Перенос не отменён. { $why }.
problem-too-late-to-undo = Это уже нельзя отменить
problem-too-late-to-undo-why = Бронь по-прежнему можно изменить или отменить на её странице.
series-change-rhythm = Изменить частоту
series-interrupted = Начиная с { $date } даты не бронируются.
series-obstacle = { $code ->
    [no_shows] Три раза подряд никто не отметился.
    [not_in_plan] На эти даты тариф не включает это место.
    [desk_removed] Это место убрали.
   *[other] Учётная запись заблокирована.
}
series-retried = Серия продолжится сама, как только это изменится.
series-go-on = Продолжить серию
series-allow-costs = Разрешить доплату и абонементы для следующих дат
series-costs-skipped = Дата, за которую нужна доплата или абонемент, пропускается.
series-costs-allowed = Следующие даты могут требовать доплаты или расходовать абонемент.
series-refuse-costs = Пропускать такие даты
series-unbooked = Серии без забронированных дат
series-next = следующая дата: { $date }
series-cannot-book = сейчас забронировать нельзя
today-wait-add = Добавить в лист ожидания
today-wait-why = Как только место освободится, оно будет забронировано для участника, и он получит письмо.
today-wait-why-no-mail = Как только место освободится, оно будет забронировано для участника. Почта не настроена, поэтому сообщите ему сами.
today-wait-who = Участник
today-wait-added = Добавлено в лист ожидания
today-wait-remove = Убрать
today-wait-removed = Убрано из листа ожидания
series-hand-over = Передать коллеге
series-hand-over-why = Будущие даты с описанием и участниками перейдут к коллеге и будут учитываться в его тарифе.
series-hand-over-confirm = Передать
series-successor = Новый организатор
series-successor-hint = Почта коллеги из вашей команды или участника, который принял все даты.
series-rhythm-from = Первая дата: { $date }. Брони, которые больше не подходят, будут отменены.
series-people = Участники: по одному имени или адресу в строке
done-series-handed-over = Серия передана.
field-user-no-successor = Выберите коллегу из своей команды или участника, который принял все даты.
field-user-untrusted-successor = Внешние участники потеряют название и повестку. Сначала коллеге нужно подтвердить почту и иметь тариф или команду.
unavailable-running-why = Это изменилось после бронирования. Перенесите бронь или завершите её сейчас.
undo-move-done = Перенос отменён
arrival = Как попасть внутрь
arrival-verify = Подтвердите адрес почты, чтобы узнать, как войти.
arrival-away = Ваше членство приостановлено или закончилось, поэтому эта бронь не даёт доступа.
arrival-no-access = Нет доступа
arrival-no-access-why = Участник заблокирован, на паузе или ушёл. Бронь по-прежнему занимает место, но дверь не открывает.
