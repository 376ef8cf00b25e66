# Rooms and meetings.

series-every-month = Каждый месяц в это число
series-every-month-weekday = Каждый месяц в этот день недели
series-months = { $count ->
    [1] Каждый месяц
    *[other] Раз в { $count } мес.
    }
series-monthly = { $months } { $day ->
    [0] в последний день
    *[other] { $day }-го числа
    }, до { $until }
series-monthly-on = { $months }: { $days }, { $day ->
    [0] последний раз
    *[other] { $day }-й раз
    } в месяце, до { $until }
series-change = Изменить серию
series-change-hint = Заполните только то, что меняется. Если одну дату изменить нельзя, не изменится ни одна.
series-change-from = Начиная с даты
series-change-confirm = Изменить эти даты
series-unchanged = Без изменений
series-holiday = Отменить на время отпуска
series-holiday-first = Первый день отсутствия
series-holiday-last = Последний день отсутствия
series-holiday-confirm = Отменить эти даты
done-series-changed = Брони изменены
