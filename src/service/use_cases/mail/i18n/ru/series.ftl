# Series.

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
weekday = { $day ->
    [1] понедельник
    [2] вторник
    [3] среда
    [4] четверг
    [5] пятница
    [6] суббота
   *[7] воскресенье
}
series-rule-until = { $rule }, по { $until }
row-repeats = Повторяется
row-former = Было
reply-by-link = Отвечайте по ссылке. Ответ из вашего календаря до организатора не дойдёт.
series-updated-subject = Серия обновлена
series-updated = Это письмо обновляет повторяющееся событие в вашем календаре.
series-skipped-subject = Одна из дат пропущена
series-skipped = Одну из дат вашей серии забронировать не удалось. Остальные в силе. Если это станет возможно, Mesto забронирует её и сообщит вам.
series-skipped-to-attendee = В одну из дат встреча не состоится. Остальные в силе.
series-interrupted-subject = Серия прервана
series-interrupted = Следующие даты вашей серии сейчас забронировать нельзя. Mesto продолжит попытки и сообщит вам. Подробности — на странице серии.
series-interrupted-to-attendee = Следующие даты этой встречи пока не забронированы. Когда она возобновится, вы получите письмо.
series-returned-subject = Даты всё же забронированы
series-returned = Даты, которые не удавалось забронировать, снова в силе. Это письмо возвращает их в ваш календарь.
series-stopped-subject = Серия заканчивается
series-stopped = Новые даты этой серии бронироваться не будут.
skip-reason = { $code ->
    [closed] закрыто
    [outside_opening_hours] нерабочее время
    [slot_taken] уже занято
    [buffer_required] слишком близко к другой брони
    [desk_blocked] заблокировано
    [desk_inactive] не используется
    [user_already_booked] у вас другая бронь
    [amount_exceeded] цена выросла
    [quota_exceeded] сверх вашего лимита
    [not_in_plan] на эту дату у вас нет тарифа
    [space_closed] пространство не принимает брони
    [over_capacity] переговорная мала
   *[other] не позволяют правила
}
stop-reason = { $code ->
    [no_shows] Три раза подряд никто не отметился.
    [not_in_plan] Ваш тариф больше не включает это место.
    [desk_removed] Это место убрали.
   *[other] Ваша учётная запись заблокирована.
}
staff-series-subject = Серия ждёт вашего решения
staff-series-action = Открыть заявки
staff-series = Поступила заявка на { $place } с повторением, первая дата: { $when }. Каждая дата истечёт в момент начала, если её не одобрить.
series-handed-over-subject = Серия передана
series-handed-over = Теперь эту серию ведёт другой участник. Это письмо убирает её будущие даты из вашего календаря.
