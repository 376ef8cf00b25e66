## The review of a change of terms

review-nothing-saved = Проверка · пока ничего не сохранено
review-save = { $count ->
        [0] Сохранить изменение
        [one] Сохранить и отменить { $count } бронь
        [few] Сохранить и отменить { $count } брони
        [many] Сохранить и отменить { $count } броней
       *[other] Сохранить и отменить { $count } брони
    }
review-stale = После этой проверки что-то изменилось, поэтому ничего не сохранено. Проверьте ещё раз.
review-again = Проверить снова
review-before = Было
review-after = Станет
review-dates = Даты
review-months = { $first } – { $last }, каждый месяц
review-months-from = { $first } и каждый следующий месяц
review-month-count = { $count ->
        [one] { $count } месяц
        [few] { $count } месяца
        [many] { $count } месяцев
       *[other] { $count } месяца
    }
review-no-line = нет
review-correction = { $line }, исправление за { $month }
review-no-other-month = Другие месяцы не меняются.
review-no-month = Ведомости не меняются.
review-new = Новый
review-all-names = Все имена
review-and-more = и ещё { $count }
review-more-payers = Других плательщиков, у которых меняются строки: { $count }. Чтобы увидеть всех, внесите изменение по частям.
review-unlimited = Может бронировать бесплатно и без ограничений: { $dates }.
review-unlimited-why = Без тарифа брони участника ничем не ограничены. Тариф по умолчанию действует для всех, у кого нет своего, включая сотрудников.
review-over-limit = Брони за { $month } превышают лимит, который не допускает перерасхода. Они остаются и считаются перерасходом.
review-desk-without-plan = С { $date } тарифа нет, но { $desk } остаётся закреплённым и попадает в счёт.
review-cancelled = { $count ->
        [one] Будет отменена { $count } бронь
        [few] Будут отменены { $count } брони
        [many] Будет отменено { $count } броней
       *[other] Будут отменены { $count } брони
    }
review-uncovered = { $count ->
        [one] { $count } бронь остаётся
        [few] { $count } брони остаются
        [many] { $count } броней остаётся
       *[other] { $count } брони остаются
    } без покрытия
review-uncovered-why = Новые условия их не допускают, но они не отменяются. Они бесплатны, если не учтены в строках выше.
review-restored = { $count ->
        [one] Будет восстановлена { $count } бронь
        [few] Будут восстановлены { $count } брони
        [many] Будет восстановлено { $count } броней
       *[other] Будут восстановлены { $count } брони
    }
review-booked = { $count ->
        [one] { $count } бронь достанется
        [few] { $count } брони достанутся
        [many] { $count } броней достанется
       *[other] { $count } брони достанутся
    } листу ожидания
review-series-end = { $count ->
        [one] { $count } серия закончится
        [few] { $count } серии закончатся
        [many] { $count } серий закончится
       *[other] { $count } серии закончатся
    } раньше
review-date-count = { $count ->
        [one] { $count } дата
        [few] { $count } даты
        [many] { $count } дат
       *[other] { $count } даты
    }
review-it-ends = Серия заканчивается.
review-it-goes-on = Серия продолжается.
review-no-bookings = Ни одна бронь не отменяется и не остаётся без покрытия.
review-undone = Изменение отменено.
review-undo-refused = Это уже нельзя отменить: условия снова изменились или прошло слишком много времени.
review-change-of = Изменить: { $name }
review-default-plan = Изменить тариф по умолчанию
terms-ended = Членство окончено
