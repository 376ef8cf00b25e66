# Страницы для участников, по-русски.

## Вокруг каждой страницы
about = Бронирование столов в коворкинге: актуальный план зала, два нажатия, без двойных броней.
brand-label = Mesto, на главную
nav-label = Разделы
nav-find = Найти стол
nav-bookings = Мои брони
nav-profile = Профиль
nav-admin = Управление
nav-sign-in = Войти
skip = Перейти к содержанию
language = Язык
theme = Тема
theme-auto = Как в системе
theme-light = Светлая
theme-dark = Тёмная
foot = без двойных броней
stale = Восстанавливаем соединение… Данные могли немного устареть, бронирование ненадолго приостановлено. Страница обновится автоматически.
again = Попробовать ещё раз
back = Назад
to-start = На главную
more = Показать ещё
save = Сохранить

## Что говорят скрипты
js-sending = Секунду…
js-no-answer = Повторяем запрос. Двойной брони не будет.
js-no-leader = Восстанавливаем соединение… Запрос повторится автоматически.
js-waited = Извините за ожидание.
js-gave-up = Сервер не отвечает. Попробуйте ещё раз: дважды запрос не выполнится.
js-offline = Нет сети. Продолжим, когда связь восстановится.
js-online = Связь восстановлена.
js-changed = { "{" }desk{ "}" }: { "{" }state{ "}" }
js-live = Обновляется
js-not-live = Восстанавливаем соединение…

## Главная
next = Ближайшие брони
all-day = Весь день

## Поиск стола
desk-kind-none = { $kind ->
    [room] Свободных переговорных нет
    [parking] Свободных мест нет
   *[desk] Свободных столов нет
}
no-spaces = Здесь пока нет ни одного коворкинга. Его создаёт администратор.
sign-in-to-see = Некоторые пространства видны только участникам. Войдите, чтобы их увидеть.
verify-to-see = Некоторые пространства видны только участникам с подтверждённой почтой.
people = Кто на месте
filter-unknown = Неизвестные фильтры не применены:
filter-unknown-value = { $name } «{ $value }»
date = Дата
from = С
to = До
zone = Зона
features = Оснащение
desk-kind = Тип
desk-kinds-all = Все
desk-kinds = { $kind ->
    [room] Переговорные
    [parking] Парковка
   *[desk] Столы
}
desk-kind-name = { $kind ->
    [room] Переговорная
    [parking] Парковочное место
   *[desk] Стол
}
capacity = { $count ->
    [one] { $count } человек
    [few] { $count } человека
   *[many] { $count } человек
}
show = Показать
halls = Залы
shapes = Вид
shape-plan = План
shape-table = Список
shape-timeline = Календарь
day-before = Предыдущий день
day-after = Следующий день
plan-label = План: { $hall }
picture-label = Где стол находится в зале
book = Занять
desk = Стол
state = Статус
action = Действие
state-mine = Ваш
state-present = Текущий стол
state-partly = Свободен частично
state-taken = Занят
state-blocked = Закрыт
state-over = Время прошло
state-shut = Не работает
state-early = Пока рано
shut-why = В это время коворкинг не работает.
timeline-more = { $count ->
    [one] Ещё { $count } стол не показан; выберите зону или оснащение.
    [few] Ещё { $count } стола не показаны; выберите зону или оснащение.
   *[many] Ещё { $count } столов не показано; выберите зону или оснащение.
}
go-on = Дальше
feature-monitor = Монитор
feature-standing = Стол для работы стоя
feature-window = У окна
feature-lamp = Лампа
feature-whiteboard = Доска
feature-quiet = Тихое место
feature-phone = Телефон
feature-charger = Зарядка
feature-dock = Док-станция

## Бронирование
when = Когда
has = Оснащение
where = Где
check-in = Отметиться
check-in-here = Отметиться
check-in-here-of-guest = Отметить приход
check-in-by = Отметьтесь до { $time }, иначе бронь будет снята.
check-in-opens = Отметиться можно с { $time }.
scan-free = Сейчас свободно.
scan-until = Забронировать до
scan-book = Забронировать и отметиться
scan-elsewhere = Сейчас у вас бронь на { $desk }.
checked-in = Вы отметились.
checked-in-of-guest = Приход отмечен.
released = { $kind ->
    [room] Никто не отметился вовремя, и переговорную освободили.
    [parking] Никто не отметился вовремя, и место освободили.
   *[desk] Никто не отметился вовремя, и стол освободили.
}
another-desk = { $kind ->
    [room] Другая переговорная
    [parking] Другое место
   *[desk] Другой стол
}
title = Название
done-titled = Название сохранено
guest = Гость
host = Принимает
guest-name = Имя гостя
guest-email = Почта гостя (необязательно)
guest-erased = Имя удалено
guest-not-emailed = Письмо об этой брони в её нынешнем виде не отправлено. Сообщите гостю сами.
alternatives = Свободны в это же время, сначала ближайшие
see-that-booking = Открыть бронь
move = Перенести
move-here = Перенести сюда
extend-to = Продлить до { $time }
change-desk = { $kind ->
        [room] Изменить переговорную или окончание
       *[other] Изменить место или окончание
    }
cancel = Отменить
cancel-free = Отменить без списания
restore-booking = Восстановить бронь
booking-title = { $kind ->
    [room] Переговорная { $desk }
    [parking] Парковочное место { $desk }
   *[desk] Стол { $desk }
}
all-bookings = Все мои брони
booking-more = Ещё
done-here = Добро пожаловать, вы отметились.
done-here-of-guest = Приход отмечен.
done-walked-in = Добро пожаловать! Место забронировано, вы отметились.
done-booked = Бронь подтверждена
done-booked-of-guest = Бронь участника подтверждена
done-moved = Бронь перенесена
done-ended = Бронь завершена. Она учитывается до { $time }: всего { $length }.
done-cancelled = Бронь отменена
done-cancelled-of-guest = Бронь участника отменена
done-back = Бронь восстановлена
done-back-of-guest = Бронь участника восстановлена
done-waited = Извините за ожидание.
status-active = Забронировано
status-held = Ждёт подтверждения участника
status-now = Сейчас
status-past = Прошло
status-cancelled = Отменено
show-upcoming = Предстоящие
show-active = Предстоящие
show-past = Прошедшие
show-cancelled = Отменённые
show-all = Все
none-upcoming = У вас нет забронированных столов.
none-there = Здесь ничего нет.

## Ожидание стола
wait-title = Встать в очередь
wait-join = Встать в очередь
wait-give-back = Отказаться
done-joined = Вы в очереди.
done-left = Вы вышли из очереди.
show-waiting = Лист ожидания

## Несколько столов сразу
together = Групповая бронь
together-seats = Сколько столов
together-near = Свободные столы рядом друг с другом
together-none = { $count ->
    [one] В это время нет ни одного свободного стола.
    [few] В это время нет { $count } свободных столов в одном зале. Попробуйте другое время или меньше столов.
   *[many] В это время нет { $count } свободных столов в одном зале. Попробуйте другое время или меньше столов.
}
together-take = Выбрать
together-pick = Или выберите сами
together-who = Кто где сядет?
together-who-why = Введите имя или почту каждого, а свой стол оставьте пустым. По имени находятся те, кто согласился его показывать. Если один стол забронировать нельзя, не бронируется ни один.
together-email = Кто сидит за { $desk }
together-self = вы
together-instead = Стол вместо { $desk }
together-book = { $count ->
    [one] Занять { $count } стол
    [few] Занять { $count } стола
   *[many] Занять { $count } столов
}
conflict-of-another = У этого человека на это время другая бронь, его лимит исчерпан или ему пришлось бы платить.
group = Групповая бронь
group-size = { $count ->
    [one] { $count } стол
    [few] { $count } стола, забронированные вместе
   *[many] { $count } столов, забронированных вместе
}
group-cancel = { $count ->
    [one] Отменить { $count } бронь
    [few] Отменить все { $count } брони
   *[many] Отменить все { $count } броней
}
seat-own = ваш стол
seat-others = другой участник
done-group-booked = Групповая бронь подтверждена
done-group-cancelled = Групповая бронь отменена

## Повторяющиеся брони
series = Повторяющаяся бронь
series-title = Повторять бронь
series-weekly = { $count ->
    [1] Каждую неделю ({ $days })
    [one] Раз в { $count } неделю ({ $days })
    [few] Раз в { $count } недели ({ $days })
   *[many] Раз в { $count } недель ({ $days })
}
series-daily = { $count ->
    [1] Каждый день
    [one] Раз в { $count } день
    [few] Раз в { $count } дня
   *[many] Раз в { $count } дней
}
series-daily-on = { $count ->
    [1] В выбранные дни ({ $days })
    [one] Раз в { $count } день ({ $days })
    [few] Раз в { $count } дня ({ $days })
   *[many] Раз в { $count } дней ({ $days })
}
series-more = { $count ->
    [one] и ещё { $count } бронь этой серии
    [few] и ещё { $count } брони этой серии
   *[many] и ещё { $count } броней этой серии
}
series-cancel = { $count ->
    [one] Отменить { $count } предстоящую бронь
    [few] Отменить все { $count } предстоящие брони
   *[many] Отменить все { $count } предстоящих броней
}
series-cancel-from = Отменить эту и все следующие
done-series-booked = Брони подтверждены
done-series-cancelled = Брони отменены

## Аккаунт
sign-in = Войти
register = Создать аккаунт
email = Почта
password = Пароль
code = Код
invite = Код приглашения
letters = Письма
email-verify = Подтвердить почту
name = Имя
profile-you = Личные данные
privacy = Приватность
calendar = Календарь
calendar-open = Создать ссылку на календарь
calendar-close = Отключить ссылку
calendar-address = Ссылка на ваш календарь
scope-read = Читать то, что видите вы
scope-book = Бронировать, переносить и отменять, освобождать закреплённые столы
scope-admin-read = Читать то, чем вы управляете, кроме кодов от дверей, и ничего не менять
membership = Мой тариф
membership-no-plan = Без тарифа
membership-no-plan-why = Вы можете бронировать всё, что разрешают правила пространства.
membership-left = Предел на { $month }: можно забронировать ещё { $left } из { $total }.
membership-spaces = Пространства
membership-zones = Зоны
membership-kinds = Типы мест
membership-hours = Часов в месяц
membership-all = Все
membership-none = Нет
membership-unlimited = Без ограничений
membership-desks = Столы
membership-rooms = Переговорные
membership-parking = Парковка
assigned-desk = Ваш стол: { $desk }, { $space }
release = Освободить стол
release-why = Освободите стол на время отсутствия, чтобы его могли забронировать другие. Ваши брони сохранятся.
release-from = Первый день
release-until = Последний день
release-past = Выберите сегодняшний или более поздний день.
release-too-far = Эта дата слишком далека. Проверьте год.
release-done = Стол освобождён
release-tag = Освобождён
take-back = Вернуть себе
take-back-days = Вернуть себе эти дни
take-back-done = Стол снова закреплён за вами

topic-booked = Стол забронирован
topic-changed = Бронь перенесена
topic-cancelled = Бронь отменена
topic-no-show = Никто не отметился, и стол освободили
topic-promoted = Достался стол из листа ожидания
topic-held = Стол придержан
topic-hold-expired = Придержанный стол не подтверждён вовремя
topic-reminder = Бронь скоро начнётся
topic-wait-ended = Дождаться стола не удалось
erase = Удалить аккаунт

## Без сети
offline-title = Нет сети
offline-why = Устройство не в сети, или сервер недоступен. Как только связь появится, страница загрузится сама.

## Что пошло не так
outcome-not-applied = Ничего не изменилось.
outcome-unknown = Не удалось узнать, выполнен ли запрос. Его можно безопасно повторить: дважды он не выполнится.
request-id = Номер для поддержки:
account-limit = Слишком много изменений за короткое время
account-limit-why = Подождите { $wait } и попробуйте снова. Вы по-прежнему можете отменить бронь, отметиться и сделать разовую бронь без дополнительных сведений.

## One tap, and what fits an allowance

own-desk-waits = { $desk } закреплён за вами, бронировать не нужно.

## Terms, and changes that others make

extend = Продлить
terms-cancel = Отменить или изменить бронь можно не позднее чем за { $time } до начала.
terms-binding = Эту бронь нельзя будет отменить или перенести: срок отмены истекает за { $time } до начала.
terms-check-in = Отметьтесь не позднее чем через { $time } после начала, иначе бронь будет снята.
deadline-ahead = Срок отмены и изменения: { $time }.
deadline-passed = Срок отмены истёк: { $time }. Обратитесь на ресепшен.
unavailable-out-of-service = Место не работает
unavailable-closed = В это время закрыто
unavailable-why = Это изменилось после бронирования, поэтому срок отмены не действует. Перенесите или отмените бронь.
done-promoted = Вы были в листе ожидания, и теперь для вас забронировано место { $desk }: { $when }
done-held = Вы были в листе ожидания, и теперь за вами удерживается место { $desk }: { $when }
groups-for-others = Забронировано для других
seat-moved = перенесено и больше не входит в группу

## Links and forms that no longer work as they are

input-kept-as = Введённые данные сохранены. Сейчас вы вошли как { $name } и можете отправить их снова.
input-kept-sign-in = Введённые данные сохранены. Войдите в новой вкладке, вернитесь сюда и отправьте их снова.
input-send = Отправить снова
scan-refused = У вас нет брони на это место, и занять его сейчас нельзя.
end-now = Завершить
end-confirm = Завершить бронь
end-frees-now = Место сразу освободится для других. Бронь учитывается до { $time }: всего { $length }.
end-frees-later = Место освободится в { $time }. Бронь учитывается до этого времени: всего { $length }.
end-over = Эта бронь уже завершена.
charged-time = Учитывается как { $time } ({ $length })
late-check-in = Вернуть бронь и отметиться
late-still-free = Время отметки прошло, но место ещё свободно.
late-taken = Время отметки прошло, и место уже занял другой человек.
late-refused = Время отметки прошло, и вернуть бронь нельзя: { $why }
end-frees-for-waitlist = Место сразу вернётся листу ожидания и ресепшену. Бронь учитывается до { $time }: всего { $length }.
