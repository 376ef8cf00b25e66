# The home page.

start-title = Главная
hero = Стол, который ждёт именно вас.
hero-why = Посмотрите, какие столы свободны прямо сейчас, и забронируйте в два нажатия, даже на ходу. Без двойных броней.
just-look = Посмотреть столы
hello = Здравствуйте, { $name }
all-upcoming = { $count ->
    [one] Всего { $count } предстоящая бронь
    [few] Все { $count } предстоящие брони
   *[many] Все { $count } предстоящих броней
}
usual = Ваш обычный стол
to-plan = Открыть план
free-count = { $count ->
    [0] свободных столов нет
    [one] свободен { $count } стол
    [few] свободны { $count } стола
   *[many] свободно { $count } столов
}
done-erased = Ваш аккаунт удалён.

## Today

home-book-today = Занять на сегодня
home-book-tomorrow = Занять на завтра
home-nothing-today = Броней нет
home-suggestion = Можно забронировать: { $desk }, { $time }.
home-assigned = Закреплён за вами
home-checked-in = Вы отметились
home-rooms = Забронировать переговорную

## Lists of dates, such as "3, 4 and 9 March"

dates-day = { $day }
dates-with-month = { $day } { $month }
dates-with-month-american = { $day } { $month }
dates-and = { $others } и { $last }

## The planner

planner-title = План на неделю
planner-hint = Выберите дни
planner-earlier = Предыдущие недели
planner-later = Следующие недели
planner-time = Время
planner-usual = как обычно
planner-yours = Ваш стол
planner-key-closed = Закрыто
# These two stand inside a day, which has room for about six letters.
planner-closed = Закр.
planner-full = Занято
planner-on = { $dates }: { $what }
planner-window = Бронировать можно по { $date }.
planner-over = Это время уже прошло.
planner-closed-because = Закрыто: { $reason }.
planner-not-yet = Этот день пока нельзя забронировать.
planner-full-why = На это время свободных столов нет.
planner-too-many = Дней за один раз — не больше { $max }.
planner-check = Проверить, свободно ли
planner-free = { $count ->
    [1] { $desk } свободен в этот день.
    [one] { $desk } свободен { $count } день.
    [few] { $desk } свободен все { $count } дня.
   *[many] { $desk } свободен все { $count } дней.
}
planner-free-else = { $count ->
    [1] В оставшийся день { $desk } свободен.
    [one] Ещё { $count } день { $desk } свободен.
    [few] В остальные { $count } дня { $desk } свободен.
   *[many] В остальные { $count } дней { $desk } свободен.
}
planner-other-desk = { $date }: { $desk } недоступен, вместо него — { $other }.
planner-other-time = { $date }: бронь будет на { $time }.
planner-skipped = Кроме { $dates }. { $why }
planner-total = Всего { $time }
planner-book = Забронировать на { $dates }
planner-request = Запросить на { $dates }
planner-book-ticked = Забронировать выбранные дни
planner-no-days = Выберите хотя бы один день.
planner-review = Пока не забронировано. Проверьте условия и нажмите ещё раз.
planner-desk-on = { $desk } на { $dates }
planner-booked = Забронировано: { $what }.
planner-requested = Запрошено: { $what }.
planner-not-booked = Не забронировано: { $dates }. { $why }
planner-undo-too-late = Бронь остаётся на { $dates }. Вернуть как было уже нельзя, но её можно отменить по обычным правилам.
