# The booking sheet and the waitlist.

instead-of = Вместо
guest-book = Забронировать для гостя
guest-ends-first = Конец должен быть позже начала.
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
series-free-then = в это время свободны: { $desks }
hold-over = Предложение больше не действует. Найдите свободное место или снова встаньте в лист ожидания.
series-every-month = Каждый месяц в это число
series-every-month-weekday = Каждый месяц в этот день недели
series-change-confirm = Изменить эти даты
done-series-changed = Брони изменены
approval-again = Дополнительное время или другую переговорную нужно согласовать. До решения и при отказе ваша бронь остаётся прежней.
day-nothing-free = В этот день свободных мест нет. Выберите другой.
sheet-for = Для кого
sheet-for-me = Для меня
sheet-for-member = Для участника
sheet-for-guest = Для гостя
sheet-for-customer = Для внешнего клиента
override-book = Всё равно забронировать — вне часов работы или лимитов
override-record = Записать, даже если было закрыто
override-ahead = Эти правила не будут учтены: { $rules }
override-done = Сотрудники сделали исключение: { $rules }
series-every-once = Не повторять
notice-made = Забронировано: { $desk }, { $when }
notice-requested = Запрошено: { $desk }, { $when }
notice-moved = Изменено: { $desk }, { $when }
series-scope = Что изменить
series-scope-one = Эту дату
series-scope-later = Эту и следующие даты
sheet-title = { $kind ->
    [room] Бронь переговорной
    [parking] Бронь парковки
   *[desk] Бронь стола
}
sheet-title-change = Изменить бронь
sheet-add-title = Добавить название
sheet-add-agenda = Добавить повестку или ссылку на звонок
sheet-agenda = Повестка или ссылка на звонок
sheet-silent-agenda = Не рассылать новую повестку
sheet-second-time = { $time } (второй раз)
sheet-date-range = Выберите дату в пределах: { $first } – { $last }.
sheet-local-time = местное время ({ $city })
sheet-about-room = О переговорной
sheet-not-free = В это время недоступно
sheet-free-at = свободно { $times }
sheet-at-least = Бронь здесь длится не меньше { $time }.
sheet-at-most = Бронь здесь длится не больше { $time }.
sheet-open-until = Последний день, доступный сейчас для брони: { $date }.
sheet-seats = { $count ->
    [one] { $desk }: { $count } место, включая организатора.
    [few] { $desk }: { $count } места, включая организатора.
   *[many] { $desk }: { $count } мест, включая организатора.
}
sheet-shorten = Сократить до { $when }
sheet-every-weekday = { $weekday ->
    [mon] Каждый понедельник
    [tue] Каждый вторник
    [wed] Каждую среду
    [thu] Каждый четверг
    [fri] Каждую пятницу
    [sat] Каждую субботу
   *[sun] Каждое воскресенье
}
sheet-more-weekdays = Другие дни недели
sheet-until = По
sheet-until-too-many = Дат в серии может быть не больше { $max }. Последний возможный день: { $date }.
sheet-until-too-far = Выберите дату окончания не позже, чем { $date }.
sheet-until-no-date = От начала ({ $date }) до этой даты нет ни одного повтора. Выберите более позднюю.
sheet-skipped-date = { $date } — пропуск:
sheet-skipped-dates = { $dates } — пропуск:
sheet-skipped-range = Пропущено дат: { $count } ({ $first } – { $last }).
sheet-skip-taken = { $desk }: время { $time } уже занято.
sheet-people = Участники
sheet-people-label = Кого пригласить
sheet-people-add = Имя или адрес почты
sheet-people-add-button = Добавить
sheet-people-nobody = Среди тех, кто показывает своё имя, никого не нашли. По адресу почты можно пригласить любого.
sheet-invited = Приглашения: { $count } из { $all }
sheet-check-people = Пока ничего не сохранено. Полное приглашение получат не все: проверьте участников и нажмите кнопку ещё раз.
sheet-withheld-unverified = Пока адрес организатора не подтверждён, письма получают только участники коворкинга, и без текста со ссылкой, адресом или телефоном.
sheet-guest-unverified = Гость получит письмо, только если ваша почта подтверждена.
sheet-verify-sent = Мы отправили ссылку на { $email }. Откройте её и продолжите здесь.
sheet-withheld-no-plan = Без тарифа или команды в приглашениях внешним гостям нет названия, повестки и ссылки. Отправьте их сами.
chip-emailed = получит приглашение
chip-invited = приглашение отправлено
chip-host = организатор
chip-no-address = без приглашения: нет адреса
chip-mail-off = без письма: почта не настроена
chip-over-limit = возможно, без письма: дневной лимит
chip-without-title = приглашение без названия
chip-without-agenda = приглашение без повестки и ссылки
chip-without-both = приглашение без названия, повестки и ссылки
chip-remove = Убрать: { $name }
sheet-check = Проверить доступность
sheet-book = Забронировать
sheet-book-when = Забронировать: { $when }
sheet-book-dates = { $count ->
    [one] Забронировать { $count } дату
    [few] Забронировать { $count } даты
   *[many] Забронировать { $count } дат
}
sheet-request = Запросить
sheet-request-when = Запросить: { $when }
sheet-request-dates = { $count ->
    [one] Запросить { $count } дату
    [few] Запросить { $count } даты
   *[many] Запросить { $count } дат
}
sheet-save = Сохранить
sheet-move-when = Перенести: { $when }
notice-made-dates = Забронировано дат: { $count }. { $desk }, первая: { $when }
notice-requested-dates = Запрошено дат: { $count }. { $desk }, первая: { $when }
field-not-waitable = В лист ожидания можно встать только с разовой бронью для себя.
js-not-booked = Закрыто без сохранения.
js-reopen = Открыть снова
chip-unverified = возможно, без письма
sheet-without-details = Пока это возможно только без названия, повестки и участников.
sheet-save-dates = { $count ->
    [one] Сохранить { $count } дату
    [few] Сохранить { $count } даты
   *[many] Сохранить { $count } дат
}
wait-move = Если к тому времени у меня будет другая бронь, перенести её сюда
wait-will-move = ваша другая бронь будет перенесена сюда
wait-will-tell = на это время у вас есть другая бронь, поэтому придёт только письмо
wait-will-tell-no-mail = на это время у вас есть другая бронь, поэтому место не будет забронировано для вас
wait-over = Вас больше нет в этом листе ожидания.
wait-closed = В это время закрыто. Вы остаётесь в очереди на случай, если снова откроют.
sheet-rolls-on = Следующие даты бронируются по мере открытия записи, без даты окончания.
sheet-rolls-until = Следующие даты бронируются по мере открытия записи, по { $date }.
sheet-rolls-overage = Они тоже могут выйти за лимит.
sheet-no-end-hint = Чтобы серия не заканчивалась, сотрите её последний день.
field-silent-several-dates = Повестка для нескольких дат всегда рассылается по почте. Снимите флажок или выберите «Эту дату».
