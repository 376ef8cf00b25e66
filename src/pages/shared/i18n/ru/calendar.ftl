calendar-day = День
calendar-week = Неделя
calendar-month = Месяц
calendar-mine = Моя неделя
calendar-earlier = Раньше
calendar-later = Позже
calendar-new = Новая бронь
calendar-key-mine = Ваша бронь
calendar-key-taken = Занято
calendar-key-unbookable = Нельзя забронировать
calendar-opens-on = Бронь на этот день откроется позже: { $date }.
calendar-times-of = Местное время: { $city }
calendar-how = Потяните, чтобы забронировать время или перенести бронь.
calendar-count = { $count ->
        [one] { $count } бронь
        [few] { $count } брони
       *[many] { $count } броней
    }
sheet-edit = Изменить название, время или место
sheet-edit-meeting = Изменить название, участников, время или переговорную
attendee-member = участник
undone = Бронь отменена без списания
undo-too-late = Вернуть как было уже нельзя. Бронь можно отменить или завершить по обычным правилам.
room-photo = Фото
room-photo-of = Фото: { $room }
room-photo-remove = Удалить фото
room-public-link = Ссылка для гостей
room-public-no-mail = Пока почта не настроена, отправить запрос нельзя.
room-public-teams = Эта переговорная закреплена за командой, поэтому посторонние не могут её запросить.
room-pair = Подключить экран
room-edit = Название, вместимость и оснащение
request-no-mail = Сейчас отправить запрос нельзя: сайт не отправляет письма. Свяжитесь с коворкингом напрямую.
display-end = Завершить сейчас (учитывается до { $time })
setup-room-capacity = Человек в каждой переговорной
zone-hours-of-space = Как в коворкинге
zone-hours-own = Свои часы работы
people-invite-selected = Отправить приглашение
field-series-date = Следующие даты можно перенести только на другой день той же недели. Чтобы перенести дальше, измените только эту дату.
room-public-requests = Посторонние могут запросить эту переговорную
field-monthly-date = Ежемесячная серия сохраняет свой день. Чтобы выбрать другой, завершите эту серию и повторите бронь в нужный день.
