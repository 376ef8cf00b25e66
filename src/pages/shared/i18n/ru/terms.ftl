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
review-more-payers = Других плательщиков: { $count }. Они входят в общие суммы.
review-totals = Все счета вместе, без налога
review-unlimited = Может бронировать бесплатно и без ограничений: { $dates }.
review-unlimited-why = Без тарифа брони участника ничем не ограничены. Тариф по умолчанию действует для всех, у кого нет своего, включая сотрудников.
review-over-limit = Брони за { $month } превышают лимит, сверх которого бронировать нельзя. Они остаются и попадут в счёт как дополнительное время.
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
default-plan-saved = Сохранено. Отмена вернёт только прежний тариф по умолчанию.

## The pages of a member and of a team

person-tab-membership = Членство
person-tab-statements = Ведомости
person-tab-details = Данные и доступ
terms-team-details = Данные и лимиты
terms-with-desks = { $plan }, стол { $desks }
terms-no-end = Без даты окончания
terms-all-dates = Все даты
terms-planned = В планах
terms-pause = Пауза
terms-change-plan = Сменить тариф
terms-change-team = Сменить команду
terms-change-desk = Сменить стол
terms-change-allowances = Изменить лимиты
terms-pause-button = Приостановить
terms-resume = Возобновить
terms-end = Завершить
terms-add-member = Добавить участника
terms-plan-of = Смена тарифа: { $name }
terms-team-of = Смена команды: { $name }
terms-desk-of = Смена стола: { $name }
terms-pause-of = Пауза в членстве: { $name }
terms-resume-of = Возобновление членства: { $name }
terms-withdraw-of = Отзыв изменения: { $name }
terms-end-team = Уход команды: { $name }
terms-create-team = Создание команды: { $name }
terms-delete-team = Удаление команды: { $name }
terms-no-undo = Это нельзя отменить.
terms-assignment-of = Закрепление стола { $desk }
terms-assignment-saved = Закрепление стола { $desk } сохранено.
terms-review = Проверить изменение
terms-saved = Условия сохранены: { $name }.
terms-no-end-hint = Оставьте пустым, если срока нет.
terms-new-desk = Новый стол
terms-no-desk = Без нового стола
terms-desk-assigned = закреплён
terms-give-up = Освободить { $desk } с первого дня
terms-pause-why = За месяц, целиком проведённый на паузе, тариф не начисляется. Команда, столы и всё после паузы сохраняются.
terms-pause-cancel = Отменить брони на время паузы
terms-resume-from = Первый день после паузы
terms-end-why = Тариф, команда и столы заканчиваются после последнего дня. Учётная запись остаётся.
terms-end-cancel = Отменить более поздние брони и завершить серии
terms-end-members = Завершить и членство её участников
terms-end-members-hint = Иначе их тарифы и столы сохраняются и по-прежнему попадают в счёт.
person-suspend-and-end = Заблокировать и завершить членство сегодня: { $name }
person-suspended-and-ended = { $name }: доступ закрыт, членство заканчивается сегодня.
person-manager = { $name } теперь управляет командой.
person-not-manager = { $name } больше не управляет командой.
people-set-plan = Тариф «{ $plan }» для { $count ->
        [one] { $count } человека
        [few] { $count } человек
        [many] { $count } человек
       *[other] { $count } человек
    }
limit-not-paused = В этот день членство не на паузе.
membership-paused = Ваше членство на паузе: { $from } – { $until }. Дни после неё бронировать можно.
people-leaves-before = Последний день членства — { $date }. Чтобы вернуть участника, смените тариф на его странице.
review-end-removed = Членство продолжится, хотя был задан его последний день: { $date }.
