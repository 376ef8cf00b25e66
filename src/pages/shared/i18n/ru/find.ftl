# Find a desk.

find-title = Найти стол
find-summary = { $free ->
    [one] Свободен { $free } из { $all }
    [few] Свободно { $free } из { $all }
   *[many] Свободно { $free } из { $all }
}
desk-kind-find = { $kind ->
    [room] Найти переговорную
    [parking] Найти парковку
   *[desk] Найти стол
}
people-name = Имя или его часть
people-none = На этот день и по этому имени никого не найдено.
people-why = В списке только те, кто разрешил показывать себя на плане. Вы можете разрешить это в профиле:
sit-near = Сесть рядом
end-day = Дата окончания
same-day = В тот же день
zone-any = Любая
more-filters = Фильтры
plan-zoom = Увеличить
desk-card = Выбранный стол
pick-title = { $kind ->
    [room] Выберите переговорную
    [parking] Выберите парковочное место
   *[desk] Выберите стол
}
free-times = Свободно
free-never = В этот день свободного времени нет
free-not-yet = Забронировать пока нельзя
not-yet = { $count ->
    [0] Бронирование на этот день откроется в день посещения: { $date }.
    [one] Бронирование на этот день откроется за { $count } день: { $date }.
    [few] Бронирование на этот день откроется за { $count } дня: { $date }.
   *[other] Бронирование на этот день откроется за { $count } дней: { $date }.
}
sign-in-to-book = Войти и занять
shut-title = В этот день закрыто
shut-because = Коворкинг закрыт: { $reason }.
shut-next = К ближайшему рабочему дню
moving-banner = Вы переносите бронь: { $desk }, { $when }. Она действует, пока перенос не подтверждён.
moving-banner-of-guest = Вы переносите бронь участника: { $desk }, { $when }. Она действует, пока перенос не подтверждён.
moving-leave = Оставить текущую бронь
any-desk = Любой свободный стол
any-desk-none = На всё это время свободных столов нет. Попробуйте время короче.
strip-today = Сегодня
strip-booked = У вас есть бронь
strip-other = Другая дата
card-book = Занять: { $when }
card-move = Перенести: { $when }
card-uses = { $source ->
    [team] Спишется { $amount } из лимита команды
    [pass] Спишется { $amount } с абонемента
   *[plan] Спишется { $amount } по тарифу
}
desk-outside-plan = Не входит в ваш тариф или закреплено за командой.
find-too-short = Минимальная длительность брони здесь — { $time }.
find-too-long = Максимальная длительность брони здесь — { $time }.
find-already-booked = На это время у вас уже есть бронь.
find-own = Ваша бронь в этот день: { $desk }, { $when }
find-own-then = На это время у вас { $desk }: { $when }
find-day-over = На этот день бронировать уже поздно.
find-for-team = Забронировать для коллеги
any-desk-late = Это время уже нельзя забронировать. Проверьте новое время и повторите.
