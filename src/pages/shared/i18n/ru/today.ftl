# The front desk's page for today.

state-free = Свободен
today-held = Придержано
today-ended = Завершены
today-search = Поиск по имени, почте или столу
today-nobody = В этот день броней нет.
today-no-match = В этот день нет броней по такому запросу.
today-incomplete = Сегодня слишком много событий, чтобы показать все. Полный список — в разделе броней.
today-arrived-at = Приход в { $time }
today-held-until = Придержано до { $time }
today-check-in-by = Отметиться до { $time }
walk-in-until = До
walk-in-longest = Как можно дольше
walk-in-seat = Посадить гостя
walk-in-full = Сейчас свободных столов нет.
today-assigned = Закреплён
today-others = Участники без брони
today-show-all = Показать всех ({ $count })
visitors-more = Ещё: { $count }. Их можно найти поиском.
visitor-checked-in = { $name }: приход отмечен.
request-decide = Решить
