# Rooms and desks: the lists, the page of one place, and taking places out of service.

places-add = { $kind ->
    [room] Добавить переговорную
    [parking] Добавить парковочное место
   *[desk] Добавить стол
}
places-none = { $kind ->
    [room] Переговорных пока нет.
    [parking] Парковочных мест пока нет.
   *[desk] Столов пока нет.
}
places-no-floors = Планов пока нет. Нарисуйте зал или укажите, сколько в нём столов и переговорных.
places-not-found = Ничего не найдено.
places-select-all = Выбрать все на этой странице
places-selected = Выбрано
places-print = Напечатать коды
places-standard = Как у всех
places-standard-rules = Общие правила
places-zone-rules = Правила зоны «{ $zone }»
places-hours-count = Учёт часов
places-count-once = Обычный
places-count-double = Двойной
places-count-free = Бесплатно
places-count-percent = { $percent } %
places-out = Не работают
places-out-until = Закрыто по { $date }
places-out-from = Закрыто с { $date }
places-later = Ещё { $count }

place-move = Передвинуть на плане
place-about = Сведения
place-details = Основное
place-no-amenities = Без оснащения
place-no-description = Нет
place-charging = Оплата
place-door = У двери
place-display = Экран
place-no-display = Нет
place-print = Напечатать код
place-assigned = Закреплено за
place-unassigned = Ни за кем
place-standard-unless = Общие, если не отмечено иное
place-change-rules = Изменить эти правила
place-approval = Сотрудники одобряют брони участников.
place-public = Посторонние могут запросить эту переговорную.
place-not-public = Посторонние не могут запросить эту переговорную.
place-out-why = На ремонт или мероприятие
place-all-out = Показать в списке

block-floors = Весь зал:
block-whole-floor = Все места в зале «{ $hall }»
block-review-hint = Если на это время есть брони, вы увидите их до сохранения.
block-cancel-bookings = Отменить брони и вывести из работы
block-lifted = Снова работает.
block-restored = Восстановлено броней: { $count }.
block-not-restored = Не удалось восстановить, остаются отменёнными: { $count }.
assignments-none = Закреплённых столов нет.
codes-only-in-service = У мест, отключённых на плане, кода нет.
block-check-again = Проверить снова
block-keep-bookings = Чтобы сохранить эти брони, сначала перенесите их или выберите другое время и проверьте снова.
