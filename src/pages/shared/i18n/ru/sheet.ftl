# The booking sheet and the waitlist.

confirm-title = { $kind ->
    [room] Занять эту переговорную?
    [parking] Занять это парковочное место?
   *[desk] Занять этот стол?
}
confirm-move-title = Изменить бронь?
confirm-move-title-of-guest = Изменить бронь?
book-confirm = Да, занять
move-confirm = Сохранить изменения
instead-of = Вместо
guest-book = Забронировать для гостя
guest-ends-first = Конец должен быть позже начала.
book-instead = Занять { $desk }
waitlist = Лист ожидания
waitlist-empty = Вы не стоите в очереди. Если нужный стол занят, можно встать в очередь на него.
wait-why = Места достаются в порядке очереди: как только одно освободится, его получит первый в списке.
wait-which = Предпочтение
wait-desk = { $kind ->
    [room] Переговорная { $desk }
    [parking] Парковочное место { $desk }
   *[desk] Стол { $desk }
}
wait-any = { $kind ->
    [room] Любая переговорная: { $place }
    [parking] Любое парковочное место: { $place }
   *[desk] Любой: { $place }
}
wait-how = Когда место освободится
wait-book = Забронировать автоматически
wait-hold = Придержать на 15 минут до моего подтверждения
wait-will-book = забронируем сразу
wait-will-hold = придержим 15 минут
wait-place = { $count ->
    [1] Ваша очередь следующая
   *[other] Место в очереди: { $count }
}
wait-held = Держим { $desk } для вас до { $time }
wait-held-of-guest = { $desk } придержан до { $time }
wait-confirm = Подтвердить
wait-leave = Выйти из очереди
series-every = Как часто
series-every-week = Каждую неделю
series-every-fortnight = Раз в две недели
series-every-day = Каждый день, когда коворкинг открыт
series-weekdays = Дни недели
series-until = Дата окончания
series-until-hint = Не больше { $max } дат; бронируются все или ни одна.
series-book = Занять на все даты
series-without = Занять на остальные даты
series-free-then = в это время свободны: { $desks }
book-what-fits = Забронировать { $when }
series-total = Броней: до { $count }, всего { $time }.
series-left = В том месяце можно забронировать ещё не больше { $time }, включая перерасход.
hold-over = Предложение больше не действует. Найдите свободное место или снова встаньте в лист ожидания.
move-instead = Перенести на { $desk }
series-every-month = Каждый месяц в это число
series-every-month-weekday = Каждый месяц в этот день недели
series-change-confirm = Изменить эти даты
done-series-changed = Брони изменены
approval-again = Дополнительное время или другую переговорную нужно согласовать. До решения и при отказе ваша бронь остаётся прежней.
request-confirm-booking = Запросить
day-nothing-free = В этот день свободных мест нет. Выберите другой.
sheet-for = Для кого
sheet-for-me = Для меня
sheet-for-member = Для участника
sheet-for-guest = Для гостя
sheet-more = Название, повтор и другое
sheet-more-change = Название и другое
sheet-change-place = Изменить время или место
sheet-except = Кроме: { $dates }.
series-every-once = Один раз
notice-made = Забронировано: { $desk }, { $when }
notice-requested = Запрошено: { $desk }, { $when }
notice-moved = Изменено: { $desk }, { $when }
series-scope = Что изменить
series-scope-one = Эту дату
series-scope-later = Эту и следующие даты
