## Rules that are in each other's way, and the daily limits of rooms

rules-conflict = Никто не сможет забронировать: «{ $place }». Эти настройки исключают любую бронь: { $settings }.
rule-room-hours-per-day = Часов в день во всех переговорных вместе
means-room-hours = Часов в день у участника во всех переговорных вместе: не больше { $count }.
room-rule-daily = Часов в день у участника в этой переговорной: не больше { $count }.
room-rule-daily-alone = Заданный здесь лимит учитывает часы только в этой переговорной.
room-rule-daily-together = Ограничить все переговорные вместе
room-rule-each = Для каждой переговорной отдельно
room-rule-each-done = Сохранено для каждой переговорной отдельно
