## The menu and the overview

menu = Меню
menu-reports = Отчёты
menu-set-up = Настройка
menu-space = Пространство
menu-places = Комнаты и столы
menu-floor-plans = Планы залов
menu-system = Система

## Today

today-late = Опаздывают
walk-in-host = К кому (необязательно)

## Messages after an action, which the audit log uses too

notice-booked = { $name }: бронь { $desk }, { $when }
notice-seated = { $name }: место { $desk }, { $when }
notice-checked-in = { $name }: приход отмечен, { $desk }.
notice-check-in-undone = { $name }: отметка о приходе снята, { $desk }.
notice-cancelled = { $name }: бронь { $desk } отменена, { $when }
notice-restored = { $name }: бронь { $desk } возвращена, { $when }
notice-assigned = { $name }: закреплён стол { $desk }.
notice-unassigned = { $name }: стол { $desk } больше не закреплён.
audit-moved = { $name }: бронь изменена на { $desk }, { $when }
audit-no-show = { $name }: нет отметки о приходе, место { $desk } освобождено.
audit-imported = Импортировано броней: { $value }
audit-proof = Проверить целостность журнала

## Booking rules

rule-no-limit = Без ограничения
rule-none = Нет
rule-usual = По умолчанию
rule-no-check-in = Без отметки о приходе
means-days-ahead = Участники бронируют не больше чем на { $count ->
        [one] { $count } день
        [few] { $count } дня
        [many] { $count } дней
       *[other] { $count } дня
    } вперёд.
means-shortest = Бронь длится не меньше { $time }.
means-longest = Бронь длится не больше { $time }.
means-notice = Бронировать нужно за { $time } до начала.
means-cancel-notice = Отменить можно за { $time } до начала.
means-buffer = Между двумя участниками стол свободен { $time }.
means-open-bookings = Предстоящих броней у участника: не больше { $count }.
means-daily-hours = Часов в день у участника: не больше { $count }.
means-weekly-hours = Часов в неделю у участника: не больше { $count }.
means-guests = Гостей у участника одновременно: не больше { $count }.
means-check-in = Без отметки о приходе стол освобождается через { $time } после начала.
means-check-in-opens = Отметиться можно за { $time } до начала.
zone-rules = Правила зоны
rules-ahead = Заранее
rules-length = Длительность
rules-length-unset = Минимум и максимум не заданы.
rules-for-rooms = Только для переговорных: задайте на странице одной из них и примените ко всем.
rules-cancelling = Отмена
rules-cancelling-unset = Отменить бронь можно до самого начала.
rules-check-in = Приход
rules-check-in-unset = Отмечаться не нужно.
rules-gap = Перерыв
rules-gap-unset = Между бронями нет перерыва.
rules-limits = Лимиты
rules-limits-unset = У участника может быть сколько угодно броней.
rules-guests = Гости
rules-guests-unset = Для гостей бронируют только сотрудники.
rules-approval = Одобрение
rules-approval-unset = Брони подтверждаются сразу.
rules-except = Другое правило действует для: { $places }.
rules-public = Посторонние
rules-public-unset = Без учётной записи запросить переговорную нельзя.
rules-discard = Отменить
zone-as-space = Как в коворкинге: { $value }
zone-yes = Да
zone-no = Нет
arrival-title = Как попасть внутрь
arrival-who = Допущенные участники, их гости и внешние клиенты получают этот текст с подтверждённой бронью — в письме и на её странице. Владельцы мест и офисов видят его на главной. Приглашённым и в календари он не попадает.
arrival-who-no-mail = Допущенные участники, их гости и внешние клиенты получают этот текст с подтверждённой бронью — на её странице. Владельцы мест и офисов видят его на главной. Приглашённым и в календари он не попадает.
holidays-after-hours = Сначала сохраните часы работы, потом меняйте праздники.
