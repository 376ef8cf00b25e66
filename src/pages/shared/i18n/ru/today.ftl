# The front desk's page for today.

state-free = Свободен
today-held = Придержано
today-ended = Завершены
today-search = Поиск по имени, почте или столу
today-nobody = В этот день броней нет.
today-no-match = В этот день по такому запросу никого нет.
today-search-all-days = Искать по всем дням
today-incomplete = Сегодня слишком много событий, чтобы показать все. Полный список — в разделе броней.
today-arrived-at = Приход в { $time }
today-held-until = держим до { $time }
today-check-in-by = Отметиться до { $time }
today-search-short = Имя, почта или стол
today-add = Добавить
today-requests = { $count ->
        [one] { $count } заявка
        [few] { $count } заявки
        [many] { $count } заявок
       *[other] { $count } заявки
    }
today-arrivals = Посещения
today-next = Скоро придут
today-none-expected = Больше никого не ждём.
today-none-arrived = Сейчас никто не отмечен.
today-none-ended = Завершённых броней пока нет.
# Not «Отметить», which is one letter away from «Отменить» in the same row.
today-check-in-short = На месте
today-visitor = Посетитель
today-to-see = принимает { $host }
today-due-at = ждём с { $time }
today-open-booking = Бронь
today-open-member = Профиль
walk-in-until = До
walk-in-longest = Как можно дольше
walk-in-seat = Посадить гостя
walk-in-full = Сейчас свободных столов нет.
today-assigned = Закреплён
today-others = Участники без брони
today-show-all = Показать всех ({ $count })
visitor-checked-in = { $name }: приход отмечен.
request-decide = Решить
