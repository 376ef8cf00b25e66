# Страницы для администраторов, по-русски.

## Везде
admin-spaces = Пространства
admin-bookings = Брони
admin-users = Люди
any = Все
admin-done-saved = Сохранено.
admin-done-cancelled = Бронь отменена.
admin-done-removed = Удалено.
admin-done-deleted = Удалено.
admin-done-archived = Перенесено в архив, потому что были брони. Восстановить можно на вкладке «Планы залов», а пространство — на его странице.
admin-done-restored = Восстановлено.
admin-done-blocked = Время заблокировано.
admin-done-handed = Лидерство передано или будет передано в ближайшее время.
field-unknown-user = С таким адресом никто не зарегистрирован.
field-unknown-time-zone = Такого часового пояса нет. Укажите регион и город, например Europe/Moscow.
field-duplicate = Это указано дважды. Регистр букв не учитывается.
field-needs-release = Укажите и время освобождения стола или оставьте оба поля отметки пустыми.
field-in-line = Строка { $line }: { $what }
field-slug-malformed = Только строчные латинские буквы, цифры и дефисы, например my-space.
field-closures-malformed = В начале нужна существующая дата, например 01.05.2027, или период, например 01.05.2027 – 03.05.2027. Другие даты пишите на отдельных строках.
field-closures-part-of-day = Здесь время указывать не нужно. Чтобы закрыть часть дня, добавьте неполный праздничный день или выведите места из работы.
field-closures-out-of-range = Период не может кончаться раньше начала. Предстоящих закрытых дней может быть не больше 200, каждый по одному разу; на долгий срок заблокируйте столы.
field-time-zone-unconfirmed = Пока не сохранено. Сохраните ещё раз, чтобы подтвердить новый часовой пояс.
field-opening-hours-ambiguous = Эти часы можно понять по-разному. Запишите их в 24-часовом формате, например 09:00–17:00.
field-opening-hours-malformed = Часы пишутся так: 08:00–20:00 или 8–20.
field-opening-hours-out-of-range = Промежутки не должны быть пустыми или пересекаться, и в дне их не больше 4. Часы после полуночи относятся к следующему дню. Целые сутки — это 00:00–24:00.

## Пространства
space = Пространство
space-new = Новое пространство
space-make = Создать пространство
place-name = Название
space-slug = Имя для URL
space-slug-hint = Используется в ссылках. Строчные латинские буквы, цифры и дефисы.
space-time-zone = Часовой пояс
space-time-zone-hint = Например, Europe/Moscow. По нему считаются часы и выходные.
space-slot = Длина слота, минут
space-slot-hint = Самое короткое время, на которое можно забронировать стол.
space-counts = { $halls ->
    [one] { $halls } зал
    [few] { $halls } зала
   *[other] { $halls } залов
} · { $desks ->
    [one] { $desks } стол
    [few] { $desks } стола
   *[other] { $desks } столов
}
space-open = Бронирование открыто
space-shut = Бронирование закрыто
space-as-member = Глазами участника
space-all = Все пространства
space-settings = Часы и правила
space-takes-bookings = Бронирование открыто
space-visibility = Кто видит пространство
space-members-only = Только после входа
space-public = Все
space-archived = В архиве
remove-space = Удалить пространство…
remove-hall = Удалить зал…
remove-desk = Удалить…
remove-space-title = Удалить пространство «{ $name }»?
remove-hall-title = Удалить зал «{ $name }»?
remove-desk-title = Удалить стол «{ $name }»?
remove-why = Если броней никогда не было, удаление окончательное, вместе со всем содержимым. Иначе — перенос в архив: участникам не видно, история и статистика сохраняются, можно восстановить.
remove-do = Удалить
remove-and-cancel = Отменить брони и удалить
remove-keep = Оставить
restore = Восстановить
archived-why = В архиве. Участникам не видно, бронировать нельзя.
archived-parts = Залы и столы в архиве
space-hours = Часы работы
space-hours-hint = Например, 08:00–20:00 или 8–20; несколько — через запятую. Пустой день — выходной. Ночные часы, например 22:00–06:00, сохраняются как два промежутка: до полуночи и после.
time-zone-change = Сменить часовой пояс на { $zone }?
time-zone-change-why = Пока ничего не сохранено. Брони и блокировки останутся в тот же момент времени, поэтому их местное время может измениться, а некоторые окажутся вне часов работы. Письма получат только владельцы таких броней.
time-zone-change-why-no-mail = Пока ничего не сохранено. Брони и блокировки останутся в тот же момент времени, поэтому их местное время может измениться, а некоторые окажутся вне часов работы.
time-zone-change-example = Например, бронь на { $before } будет показана как { $after }.
time-zone-change-confirm = Сменить пояс и сохранить
space-rules = Правила
space-tab-hours = Часы
space-tab-rules = Правила
space-tab-details = Сведения
hours-copy = Вт–пт как в понедельник
hours-break = Перерыв
hours-break-remove = Убрать перерыв
hours-closed = Закрыто
hours-save = Сохранить часы
hours-unsaved = Ещё не сохранено
hours-hint = Часовой пояс: { $city }. Если брони окажутся вне новых часов, вы увидите их до сохранения.
holidays = Закрытые дни
holidays-none = Закрытых дней впереди нет.
holidays-later = Более поздние: { $count }
holidays-past = Прошедшие: { $count }
holiday-add = Добавить
holiday-last-day = По (необязательно)
holiday-reason = Название, его видят участники
holiday-closed = Закрыто
holiday-closed-all-day = Закрыто весь день
holiday-closed-from = Закрыто с { $from }
holiday-closed-until = Закрыто до { $until }
holiday-closed-between = Закрыто с { $from } до { $until }
holiday-file = Добавить праздники из файла
holiday-file-label = Файл iCalendar (.ics)
holiday-file-hint = До { $size } МБ. Во многих странах праздники публикуют в этом формате. Перед сохранением вы выберете дни.
holiday-file-preview = Показать дни
holiday-file-choose = Пока ничего не сохранено. Отметьте дни, когда вы закрыты.
holiday-file-none = В файле нет новых праздников.
holiday-file-save = Добавить отмеченные дни
holiday-file-added = Добавлено дней: { $count }
holiday-file-known = Дней, которые уже добавлены: { $count }
holiday-file-outside = Пропущено праздников, которые прошли или наступят позже двух следующих лет: { $count }
holiday-file-full = Предстоящих нерабочих дней может быть не больше 200. Не поместилось дней: { $count }
holiday-file-unread = Не удалось прочитать праздников, добавьте их вручную: { $count }
holiday-file-other-format = Это не файл iCalendar. Выберите файл с расширением .ics.
holiday-file-too-many = В файле слишком много событий. Выберите файл с праздниками одного региона.
holiday-file-damaged = Файл обрезан, или его символы повреждены. Скачайте его заново.
holiday-unread-rule = { $name }: правило повторения не поддерживается.
holiday-unread-zone = { $name }: часовой пояс неизвестен.
holiday-unread-superseded = { $name }: в файле есть более новая версия.
holiday-unread-malformed = { $name }: событие не соответствует формату iCalendar.
holiday-unread-date = { $name }: начало или конец не указаны или неверны.
holiday-booked = Осталось броней: { $count }
holiday-removed = Закрытые дни убраны.
holiday-saved-and-cancelled = Закрытые дни сохранены, брони отменены.
field-holiday-malformed = Выберите дату.
field-holiday-before-first = Последний день не может быть раньше первого.
field-holiday-out-of-range = Предстоящих закрытых дней может быть не больше 200. Сократите этот период, уберите более поздний, а на долгий срок заблокируйте столы.
stranded = { $count ->
    [one] { $count } бронь приходится на закрытый день или нерабочее время
    [few] { $count } брони приходятся на закрытые дни или нерабочее время
   *[other] { $count } броней приходятся на закрытые дни или нерабочее время
}
stranded-so-far = На закрытые дни и нерабочее время приходится много броней: { $count } или больше
stranded-why = Они остались в силе. Перенести или отменить их могут и владельцы, и вы.
stranded-of-day = { $count ->
    [one] { $count } бронь
    [few] { $count } брони
   *[other] { $count } броней
}
rule-days-ahead = На сколько дней вперёд
rule-book-running-slot = Участники могут бронировать с текущего момента, не дожидаясь следующего времени начала
rule-minimum-notice-minutes = Бронировать заранее за
rule-cancel-notice-minutes = Отменять заранее за
rule-buffer-minutes = Перерыв между участниками
rule-shortest-slots = Минимальная длительность
rule-longest-slots = Максимальная длительность
rule-open-bookings-per-user = Действующих броней на человека
rule-guests-per-member = Гостей на участника (0 — только через персонал)
rule-hours-per-day = Часов в день на человека
rule-hours-per-week = Часов в неделю на человека
rule-check-in-opens-minutes-before = Отметка открывается до начала за
rule-check-in-release-minutes-after = Освобождать стол без отметки через
hall-edit = Изменить план
hall-new = Новый зал
hall-new-name = Зал { $number }
hall-any = Все залы

## Блокировки
blocks-none = Все места работают.
block-remove = Удалить
block-reason-hint = Видна участникам. До 40 знаков.
block-from = Бронь уже идёт: блокировка может начаться в { $at }
reason = Причина
from-day = Дата начала
from-time = Время начала
to-day = Дата окончания
to-time = Время окончания

## Коды для отметки
codes = Коды столов
codes-why = Коды ведут на тот адрес, по которому открыта эта страница, поэтому печатайте её с общего адреса сервиса. Разрежьте и поставьте каждый код на свой стол. Кто знает код, может отметиться, не приходя.
codes-of = Код стола { $desk }
codes-scan = Отсканируйте, чтобы отметиться

## Чужие брони
admin-today = Сегодня
today-who = Кто
today-expected = Ожидаются
today-arrived = Пришли
today-no-show = Не пришли
today-check-in = Отметить приход
walk-in = Гость без брони
guest-of = Гость, принимает { $host }
cancel-question = Отменить эту бронь?
cancel-one-of-series = Это одна дата повторяющейся брони. Остальные даты сохранятся, если не отменить и их.
cancel-reason = Причина (необязательно)
cancel-reason-hint = Она видна в брони и в письме. До 280 символов.
cancel-confirm = Отменить бронь
book-for = Забронировать для участника
who = Участник
order = Сортировка
order-start = По времени начала
order-newest = Сначала новые
order-why = Сначала новые. Чтобы сортировать по времени начала, выберите одно пространство и статус «Предстоящие».
user-unknown = С таким адресом никто не зарегистрирован.
clear = Массовая отмена
clear-why = Отменяет все ещё не начавшиеся брони за этот период.
clear-hall = Зал
clear-notice = Сообщение участникам
clear-notice-hint = Видно у каждой отменённой брони; до 280 знаков.
clear-sure = Да, отменить все
clear-do = Отменить брони
cleared = { $count ->
    [0] За это время броней не было.
    [one] Отменена { $count } бронь.
    [few] Отменены { $count } брони.
   *[other] Отменено { $count } броней.
}
clear-on = Есть ещё: продолжить с { $at }

## Люди
user-role = Роль
user-since = С нами с
user-unproven = Адрес не подтверждён
user-give-role = Изменить
user-bar = Закрыть доступ
user-admit = Открыть доступ
user-factor-off = Отключить двухфакторную аутентификацию
user-factor-why = Для тех, кто потерял и телефон, и коды восстановления. Убедитесь, что просит действительно владелец: после этого для входа хватит одного пароля.
user-factor-sure = Да, отключить
role-front-desk = Ресепшен
role-member = Участник
role-admin = Администратор
account-active = Активен
account-disabled = Доступ закрыт
account-erased = Удалён

## Редактор плана
editor-noscript = Чтобы рисовать, нужны скрипты, а в этом браузере они выключены. Добавлять и изменять столы можно и без них, в таблице ниже; пространство целиком можно загрузить файлом через API.
editor-tools = Инструменты
editor-several = Выбирать несколько
editor-canvas = План зала
editor-panel = Свойства
editor-hall = Зал
editor-width = Ширина, см
editor-height = Глубина, см
editor-grid = Сетка, см
editor-snap = Выравнивать по сетке
editor-zones = Зоны
editor-zone-add = Добавить зону
editor-zone-name = Название зоны
editor-zone-kind = Назначение зоны, строчными латинскими буквами
editor-zone-remove = Убрать зону
editor-capacity = Вместимость, человек
editor-size-usual = Для обычного размера оставьте ширину и глубину пустыми.
editor-amenity-new = Новое оснащение
editor-amenity-add = Добавить
editor-amenities-hint = Через запятую, например: монитор, большой экран.
field-features-too-many = Укажите не больше 12 пунктов.
editor-zone-slot = Длина слота
editor-zone-slot-space = Слоты как в пространстве
editor-zone-slot-minutes = Слоты по { $count } мин
editor-zone-slot-day = Целые дни
editor-desk-new = Добавить стол, переговорную или парковочное место
editor-desk-edit = Изменить
editor-label = Номер
editor-turn = Поворот, °
editor-number = Нумерация
editor-number-first = Начиная с
editor-number-do = Пронумеровать
editor-active = Можно бронировать
editor-text = Текст
editor-merge = Объединить изменения
editor-theirs = Отменить мои изменения
editor-help = Как рисовать
editor-help-mouse = Выберите инструмент и коснитесь плана, чтобы поставить стол или надпись; проведите, чтобы нарисовать стену. Перетаскивайте то, что уже есть; за круглую ручку стол поворачивается. Чтобы выбрать несколько, обведите их. Чтобы поставить ряд столов, выберите инструмент «Стол» и проведите по плану.
editor-help-keys = С клавиатуры: перейдите на план клавишей Tab, выберите инструмент буквой, двигайте стрелками, ставьте клавишей Enter.
editor-table = { $count ->
    [0] Столов пока нет
    [one] { $count } стол таблицей
    [few] Все { $count } стола таблицей
   *[other] Все { $count } столов таблицей
}
editor-table-label = Столы зала
editor-at = Положение
desk-on = В работе
desk-off = Не работает
desk-switch-off = Вывести из работы
desk-switch-on = Вернуть в работу
tool-select = Выбор
tool-desk = Стол
tool-wall = Стена
tool-word = Надпись
act-undo = Шаг назад
act-redo = Шаг вперёд
act-smaller = Уменьшить
act-larger = Увеличить
act-turn-left = Повернуть влево
act-turn-right = Повернуть вправо
act-double = Дублировать
act-remove = Убрать
act-row = В ряд
act-column = В столбец
act-spread = Равномерно
keys-tools = выбор, стол, стена, надпись
keys-move = сдвинуть выбранное или перекрестие на шаг сетки
keys-fine = на сантиметр
keys-next = выбрать предыдущее или следующее
keys-enter = поставить; начать и закончить стену; изменить выбранное
keys-turn = повернуть на 90°, с Shift на 15°
keys-double = дублировать
keys-delete = убрать; сохранённый стол выводится из работы
keys-all = выбрать всё
keys-undo = шаг назад, шаг вперёд
keys-save = сохранить
keys-escape = снять выбор

## Что редактор говорит сам; слова в скобках подставляются
ed-desk = Стол [label], [x], [y]
ed-off = Стол [label], не работает, [x], [y]
ed-wall = Стена от [x1], [y1] до [x2], [y2]
ed-word = Надпись «[text]»
ed-selected = Выбрано: [count]
ed-selected-none = Ничего не выбрано
ed-moved = Сдвинуто: [count]
ed-turned = Поворот [degrees]°
ed-placed = Стол [label] поставлен: [x], [y]
ed-removed = Убрано: [count]
ed-switched-off = На сохранённые столы ссылаются брони, поэтому столы остаются. Выведено из работы: [count]
ed-undone = Отменено
ed-redone = Возвращено
ed-nothing-to-undo = Отменять нечего
ed-nothing-to-redo = Возвращать нечего
ed-pointer = [x], [y]
ed-wall-begun = Стена начинается в [x], [y]; Enter её закончит
ed-tool-select = Выбор
ed-tool-desk = Столы: коснитесь плана или Enter
ed-tool-wall = Стены: проведите или дважды Enter
ed-tool-word = Надписи: коснитесь плана или Enter
ed-saved = Сохранено. Участники уже видят новый план.
ed-saving = Сохранение…
ed-unsaved = Ещё не сохранено
ed-no-answer = Повторяем сохранение. Изменения остаются на этой странице и не применятся дважды.
ed-signed-out = Вы вышли. Войдите в другой вкладке и сохраните снова: план цел.
ed-merged = Изменения объединены. Проверьте и сохраните.
ed-clash = Пока вы рисовали, этот зал сохранил кто-то ещё. Ваши изменения не пропали: их можно объединить с чужими и проверить результат до сохранения. Где вы оба меняли одно и то же, останется ваш вариант.
ed-new-word = Надпись
ed-new-zone = Зона 1
ed-no-zone = Нет
ed-numbered = Пронумеровано: от [first] до [last]
ed-adjusted = Значение [typed] не подходит, поэтому указано [value].

## Кластер
cluster-leader = Лидер
cluster-term = Срок
cluster-format = Формат данных
cluster-version = Версия
cluster-commit = Подтверждено записей
cluster-snapshot = Снимок до записи
cluster-log = Записей в журнале
cluster-age = Возраст состояния
cluster-node = Узел { $node }
cluster-name = Узел
cluster-seen-by = Как видит узел { $node }
cluster-address = Адрес
cluster-applied = Применено
cluster-lag = Отстаёт на
cluster-digest = Хеш данных
cluster-charts = Этот узел сейчас
cluster-charts-why = Показан узел, который отдаёт эту страницу; запросы самой страницы не считаются. Все числа для мониторинга есть на каждом узле в /metrics.
cluster-history = События с момента открытия страницы
cluster-history-none = Пока ничего.
cluster-elected = Лидер — узел [node], срок [term]
cluster-lost = Нет лидера, срок [term]
cluster-do = Действия
cluster-transfer = Передать лидерство
cluster-transfer-to = Новый лидер
cluster-transfer-any = Узел с самыми свежими данными
cluster-transfer-why = Нужно перед обслуживанием лидера. Занимает мгновение; ни одна бронь не теряется, а тем, кто бронирует в это время, придётся чуть подождать.
cluster-take-snapshot = Сделать снимок здесь
cluster-snapshot-why = Снимки делаются сами по мере роста журнала; иногда полезно сделать ещё один перед заменой узла.
node-leader = Лидер
node-follower = Ведомый
node-candidate = Кандидат
node-learner = Без права голоса
node-read-only = Только чтение
node-stopped = Остановлен
node-unknown = Недоступен
chart-requests = Запросы
chart-failures = Сбои (5xx)
chart-half = Медианная задержка
chart-slow = Задержка p99
chart-commits = Коммиты
chart-lag = Наибольшее отставание, записей
chart-disk = На диске
verdict-well = Всё в порядке
verdict-well-why = { $count ->
    [one] Бронирование продолжится, даже если откажет { $count } узел.
    [few] Бронирование продолжится, даже если откажут { $count } узла.
   *[other] Бронирование продолжится, даже если откажут { $count } узлов.
}
verdict-no-leader = Нет лидера
verdict-no-leader-why = Сейчас бронировать нельзя. Выборы идут около секунды; если это не проходит, проверьте, видят ли узлы друг друга по адресам peer.
verdict-no-majority = Отвечает слишком мало узлов: { $count } из нужных { $max }
verdict-no-majority-why = Бронировать нельзя. Запустите остальные: всё подтверждённое лежит на их дисках. Если диски потеряны насовсем, оператор может продолжить с тем, что осталось: mesto recover.
verdict-behind = Узел { $min } отстаёт на { $count ->
    [one] { $count } запись
    [few] { $count } записи
   *[other] { $count } записей
}
verdict-behind-why = Если он только что запущен, догонит сам. Если отставание растёт, у него слишком медленный диск или сеть.
verdict-differ = Узлы { $min } и { $max } расходятся
verdict-differ-why = Они применили одни и те же записи, но пришли к разному состоянию, чего быть не должно. Сделайте копии обоих, остановите тот, что восстанавливали или меняли последним, и сравните командой mesto verify.
verdict-upgrade-rolling = Идёт обновление
verdict-upgrade-rolling-why = Ещё не все узлы работают на новой версии. Запустите или перезапустите с ней остальные, по одному.
verdict-upgrade-waiting = Обновление ждёт завершения
verdict-upgrade-waiting-why = Все узлы работают на новой версии. Чтобы завершить, выполните mesto cluster upgrade. После этого старая версия не запустится.

## Статистика
statistics-how = Бронь считается в месяце своего начала, а её часы — там, куда они приходятся, по времени пространства. Занятость считается по тем часам работы и столам, которые были в каждый день.
month-from = С
month-to = По
stat-bookings = Броней
stat-hours = Часов занято
stat-occupancy = Занятость
stat-cancelled = Отменено
stat-no-shows = Неявки
stat-by-month = Занятость по месяцам, %
stat-by-weekday = Занятость по дням недели, %
stat-by-hour = Занятость по часам, %
stat-by-lead = Брони по сроку до начала
stat-by-zone = Занятость по зонам
stat-by-desk = Занятость по столам
stat-none = За эти месяцы броней нет.
stat-as-table = В виде таблицы
stat-table-below = Числа в таблице ниже.
lead-after = после начала
unit-hour = ч
unit-ms = мс
unit-mb = МБ
unit-per-second = /с
percent = { $whole },{ $tenths } %
unit-day = дн

## Журнал действий
admin-audit = Журнал
audit-what = Событие
audit-who = Кто
audit-place = Запись журнала
audit-chain = Хеш
audit-booking = Бронь
audit-account = О ком
audit-operator = оператор
audit-system = система
chain-whole = { $count ->
    [one] Журнал только что проверен: { $count } запись, нарушений нет
    [few] Журнал только что проверен: { $count } записи, нарушений нет
   *[other] Журнал только что проверен: { $count } записей, нарушений нет
}
chain-so-far = Начало журнала только что проверено, нарушений нет. Записей: { $count }
chain-broken = Журнал не прошёл проверку
chain-head = Последний хеш:
chain-why = Хеш каждой записи зависит от неё самой и от предыдущего хеша. Сохраните последний хеш в другом месте: если кто-то перепишет журнал, он не совпадёт. Целиком журнал проверяют API и команда mesto verify.
kind-booked = Бронь
kind-moved = Перенос
kind-cancelled = Отмена
kind-imported = Импорт брони
kind-blocked = Блокировка
kind-unblocked = Снятие блокировки
kind-space-changed = Изменено пространство
kind-archived = Перенос в архив
kind-restored = Восстановление из архива
kind-deleted = Удаление
kind-hall-changed = Изменён зал
kind-desk-changed = Изменён стол
kind-plan-saved = Сохранён тариф
kind-plan-deleted = Удалён тариф
kind-plan-set = Изменён тариф участника
kind-desk-assigned = Стол закреплён
kind-desk-unassigned = Стол откреплён
kind-desk-released = Закреплённый стол освобождён
kind-desk-taken-back = Закреплённый стол возвращён
kind-feed-opened = Ссылка на календарь создана
kind-feed-closed = Ссылка на календарь отключена
kind-checked-in = Отметка о приходе
kind-no-show = Неявка
kind-wait-joined = Запись в очередь
kind-wait-left = Выход из очереди
kind-wait-ended = Ожидание кончилось
kind-promoted = Стол из очереди
kind-held = Стол придержан
kind-hold-confirmed = Придержанный стол взят
kind-hold-expired = Стол не взяли вовремя
kind-guest-email-due = Письмо гостю
kind-title-changed = Название изменено
kind-reminder-due = Напоминание
kind-webhook-made = Вебхук создан
kind-webhook-changed = Вебхук изменён
kind-webhook-removed = Вебхук удалён
kind-webhook-secret-rotated = Новый секрет вебхука
kind-ping = Тест вебхука отправлен
kind-webhook-replayed = Повторная доставка вебхука
kind-webhook-disabled = Сбой доставки вебхука
kind-registered = Регистрация
kind-renamed = Смена имени
kind-privacy-changed = Изменены настройки приватности
kind-role-set = Смена роли
kind-barred = Доступ закрыт
kind-admitted = Доступ открыт
kind-password-changed = Смена пароля
kind-password-reset = Сброс пароля
kind-session-opened = Вход
kind-session-closed = Сеанс закрыт
kind-api-token-made = Выдан токен API
kind-api-token-revoked = Токен API отозван
kind-second-factor-on = Двухфакторный вход включён
kind-second-factor-off = Двухфакторный вход выключен
kind-email-verified = Адрес подтверждён
kind-erased = Аккаунт удалён
kind-settings-changed = Изменены настройки
kind-invite-made = Приглашение создано
kind-invite-removed = Приглашение отозвано
kind-signing-key-installed = Новый ключ подписи
kind-access-tokens-revoked = Токены доступа отозваны
kind-desk-codes-rotated = Новые коды столов
kind-webhook-key-rotated = Новый ключ вебхуков
kind-config-changed = Изменены настройки почты, резервных копий или вебхуков
kind-data-key-installed = Новый ключ данных
with-features = Оснащение

## Настройки, приглашения
admin-settings = Настройки
admin-done-retried = Пробуем отправить ещё раз.
admin-done-dropped = Удалено: письмо не уйдёт.
registration = Кто может зарегистрироваться
registration-open = Все
registration-invitation = Только по приглашению
registration-domains = Только с почтой в этих доменах
registration-which = Домены
registration-which-hint = По одному в строке, например example.com. Действуют только с третьим вариантом; не больше 20.
registration-invited = По приглашению можно зарегистрироваться при любом варианте.
settings-verify = Бронировать, видеть закрытые пространства и коллег может только тот, кто подтвердил почту
settings-common-passwords = Не принимать распространённые пароли, например 12345678
settings-guest-days = Удалять данные гостей через, дней
settings-guest-days-hint = Считается от конца или отмены брони. Если не заполнено — 30.
settings-anonymize = Обезличивать прошедшие брони через, дней
settings-anonymize-hint = Оставьте пустым, чтобы хранить их. Отменить обезличивание нельзя. Статистика сохраняется, а в журнале по-прежнему видно, кто внёс каждое изменение.
settings-language = Язык писем по умолчанию
admin-plans = Тарифы
membership-plans = Тарифы
membership-plan = Тариф
membership-set = Назначить тариф
membership-new = Новый тариф
membership-create = Создать тариф
membership-delete = Удалить тариф
membership-members = Участников: { $count }
membership-lists-hint = Место должно подходить под каждый список, в котором что-то выбрано. Если не выбрано ничего, доступно всё.
membership-removed = (удалено)
assignments = Закреплённые столы
assignment-new = Закрепить стол
assignment-end = Открепить
assignment-hint = Другие смогут бронировать стол только на дни, когда владелец его освободит. Существующие брони сохранятся.
field-assigned-to-unknown-value = С таким адресом никто не зарегистрирован.
field-zones-unknown-value = Выберите только зоны из выбранных пространств.
usage = Часы по участникам
usage-month = Месяц
usage-guests = Гости
usage-upcoming = Предстоит
usage-none = В этом месяце броней нет.
usage-hint = Время, использованное к этому моменту. Отмены и неявки не учитываются.

invites = Приглашения
invites-none = Приглашений нет.
invite-make-title = Пригласить
invite-make = Создать приглашение
invite-days = Сколько дней действует
invite-days-hint = От 1 до 90.
invite-new = Код приглашения
invite-link = Ссылка для регистрации
invite-max-uses = Сколько человек могут воспользоваться ссылкой
invite-max-uses-hint = Только для участников и только если адреса не указаны.
invite-uses = Присоединились: { $uses } из { $max }
invite-another-link = Новая ссылка
invite-your-plan = Ваш тариф: { $plan }
invite-once = Скопируйте ссылку сейчас: больше она не появится. Отозвать её можно в списке ниже.
invite-anyone = Любой, у кого есть ссылка
invite-until = До
invite-open = Действует
invite-used = Использовано
invite-expired = Истекло

## Письма людям
outbox-why = Участники получают письма о своих бронях. Если почтовый сервер не принял письмо, оно отправляется снова, а после нескольких попыток считается недоставленным и хранится здесь.
outbox-waiting = Отправятся снова
outbox-dead = Не доставлено
outbox-none = Недоставленных писем нет.
outbox-about = Тема
outbox-trouble = Ошибка
outbox-tried = Попытки
outbox-again = Следующая попытка
outbox-times = { $count ->
    [one] { $count } раз
    [few] { $count } раза
   *[many] { $count } раз
}
outbox-given-up = не доставлено
outbox-retry = Отправить сейчас
outbox-drop = Удалить
outbox-pushed-out = Более старые недоставленные, уже не в списке
outbox-tokens-waiting = Письма для сброса пароля и подтверждения: в очереди
outbox-tokens-failed = Письма для сброса пароля и подтверждения: не доставлено
outbox-outage = Почта не работает. Начало сбоя:
outbox-outage-hint = Письма ждут в очереди и отправятся автоматически.
outbox-cause-connection = Не удаётся соединиться с почтовым сервером
outbox-cause-timeout = Почтовый сервер не отвечает
outbox-cause-tls = Не удаётся установить защищённое соединение с почтовым сервером
outbox-cause-greeting = Почтовый сервер отклоняет соединение
outbox-cause-login = Почтовый сервер не принимает логин или пароль
outbox-password-retired = Microsoft 365 больше не принимает пароль (5.7.30 или 5.7.139). Подключите его через OAuth (XOAUTH2).
outbox-cause-sender = Почтовый сервер отклоняет отправителя
outbox-cause-messages = Почтовый сервер отклоняет все письма
outbox-cause-folder = Нет доступа на запись в папку для писем
trouble-unsent = Ожидает отправки
trouble-rate-limit = Слишком много писем на один адрес
trouble-postponed = Сервер просит повторить позже ({ $code })
trouble-refused = Сервер отказал ({ $code })
trouble-malformed = Неверный адрес почты

## Вебхуки
webhooks = Вебхуки
webhooks-why = Отправляйте события в другие приложения, как только они происходят.
webhook-url = Адрес
webhook-url-hint = Начинается с https://. Сообщения подписаны по соглашению Standard Webhooks.
webhook-of = События
webhook-last = Последняя доставка
webhook-never = Ещё не было
webhook-everywhere = Все пространства
webhook-everything = Все события, включая будущие виды
webhook-some = Только выбранные события
webhook-which = Выбранные события
webhook-kinds = { $count ->
    [one] { $count } вид событий
    [few] { $count } вида событий
   *[other] { $count } видов событий
}
webhook-new = Новый вебхук
webhook-make = Создать вебхук
webhook-secret = Секрет для подписи
webhook-secret-once = Скопируйте его сейчас и передайте получателю: он показан один раз.
webhook-change = Адрес и события
webhook-untried = Ещё не проверен
webhook-untried-title = Доставок ещё не было
webhook-untried-why = Отправьте тестовое событие, чтобы проверить, отвечает ли получатель.
webhook-well = Активен
webhook-well-title = Активен. Последняя доставка: { $since } UTC
webhook-well-why = Сообщения приходят по порядку, вскоре после события.
webhook-failing = Ошибки доставки
webhook-failing-title = Ошибки доставки с { $since } UTC
webhook-failing-why = Всё, что ждёт, сохранено и придёт по порядку, когда получатель начнёт принимать. Через полтора дня неудачных попыток вебхук выключится сам.
webhook-paused = Выключен
webhook-paused-title = Выключен администратором
webhook-paused-why = То, что случится за это время, будет доставлено после включения.
webhook-gave-up = Сбой доставки
webhook-gave-up-title = Выключен автоматически: ошибки доставки с { $since } UTC
webhook-gave-up-why = Почините получателя и включите вебхук снова: он продолжит с того же места, ничего не потеряно.
webhook-tries = { $count ->
    [one] { $count } неудачная попытка, последняя { $at } UTC
    [few] { $count } неудачные попытки, последняя { $at } UTC
   *[other] { $count } неудачных попыток, последняя { $at } UTC
}
webhook-next = следующая { $at } UTC
webhook-answered = Получатель ответил { $status }
webhook-unresolved = Не удалось определить адрес хоста
webhook-forbidden = На этот адрес обращаться нельзя
webhook-unreachable = Не удалось подключиться к получателю
webhook-tls = Сертификат не доверенный, или получатель не поддерживает TLS
webhook-timed-out = Получатель отвечал слишком долго
webhook-delivered = Доставлено
webhook-worked-off = Позиция в журнале событий
webhook-old-secret = Старый секрет до, UTC
webhook-ping = Отправить тест
webhook-off = Выключить
webhook-on = Включить снова
webhook-remove = Удалить…
webhook-remove-why = Получатель больше ничего не узнает. Вернуть вебхук нельзя.
webhook-remove-sure = Удалить насовсем
webhook-rotate = Новый секрет
webhook-overlap = Сколько часов подписывать и старым
webhook-overlap-hint = Чтобы получатель успел перейти на новый; от 0 до 168.
webhook-rotate-do = Создать новый секрет
webhook-replay = Повторить или пропустить события
webhook-from = Номер записи
webhook-from-hint = Как в журнале действий. Назад: доставленное с тех пор придёт ещё раз, с теми же номерами. Вперёд: всё, что между, будет пропущено.
webhook-replay-do = Доставлять с этой записи
admin-done-on = Включён. Продолжает с того же места.
admin-done-off = Выключен. Что случится за это время, сохранится для него.
admin-done-pinged = Тестовое событие отправляется. Обновите страницу чуть позже, чтобы увидеть результат.
admin-done-replayed = Доставка продолжится с этой записи.

## Двое меняют одно
clash-kept = Введённое вами на месте. Если поле тем временем изменили, под ним написано, что там теперь. Сохраните снова, и останется ваш вариант.
clash-now = Текущее значение: { $value }
clash-nothing = Сейчас поле пустое
field-url-malformed = Сюда доставить нельзя. Адрес начинается с https:// и не содержит пароля. Кириллический домен укажите в виде xn--….
field-events-unknown-value = Отметьте хотя бы одно событие или выберите все события.

## The bookings that an edit affects

affected-title = Это изменение затрагивает брони
affected-why = Пока ничего не сохранено. Если сохранить, эти брони останутся, а их владельцы получат письмо. Тот, кто не сможет воспользоваться бронью, вправе перенести или отменить её и после срока.
affected-why-no-mail = Пока ничего не сохранено. Если сохранить, эти брони останутся, пока их не отменят. Почта не настроена, поэтому предупредите владельцев сами. Тот, кто не сможет воспользоваться бронью, вправе перенести или отменить её и после срока.
affected-save = Сохранить и сообщить
affected-save-no-mail = Сохранить
affected-renamed = Меняется название или вид
affected-limits = Это изменение затрагивает ограничения
affected-limits-why = Пока ничего не сохранено. Если сохранить, новая длина слота изменит эти ограничения.
affected-length = { $new } вместо { $old }
affected-more = … и, возможно, другие
clear-block = Оставить это время закрытым, чтобы его никто не занял, даже из листа ожидания
clear-blocked = Время остаётся закрытым. Чтобы открыть его, снимите блокировки.
clear-preview = Показать, чьи это брони
clear-nobody = Ни одна бронь не будет отменена.
kind-place-changed = Забронированное место изменилось
kind-time-zone-rules-changed = Правила часового пояса изменились
kind-organiser-email-due = Письмо организатору группы
remove-assigned = Место закреплено за участником { $name }. Письмо об этом не отправляется.
clear-started = уже началась и остаётся; сообщите об этом сами

# How a typed 03/04/2027 is read: "day-first", or "either" to refuse it as ambiguous.
typed-date-order = day-first
field-closures-ambiguous = Неясно, где день, а где месяц. Напишите, например, 3 апреля 2027 или 2027-04-03.
field-accent-color-malformed = Укажите цвет как # и шесть шестнадцатеричных цифр, например #0d6854.
field-url-address-forbidden = Вебхуки могут обращаться только к публичным адресам https и к сетям, которые разрешил оператор.
field-space-not-found = Этого пространства больше нет. Выберите другое.
field-spaces-unknown-value = Одного из этих пространств больше нет. Снимите его отметку.
field-zones-out-of-range = В зале может быть не больше 20 зон, у каждой своё название.
limit-block-desks = Выберите от 1 до 64 столов.
limit-block-length = Число столов, умноженное на число дней, не может превышать 2048. Сократите срок или выберите меньше столов.
limit-cancel-length = Выберите период не длиннее 400 дней.
limit-texts-together = Вопросы и причины закрытия вместе слишком длинные. Сократите некоторые из них.
limit-desk-capacity = Вместимость должна быть от 1 до 1000 человек.
limit-desk-position = Каждый стол должен находиться на плане. Передвиньте его или увеличьте план.
limit-desk-size = Ширина и высота должны быть от 10 до 10 000.
limit-hall-desks = В зале может быть не больше 500 столов.
limit-hall-text = В названии зала, надписях и названиях зон вместе может быть 3960 латинских букв или вдвое меньше русских. Сократите некоторые из них.
limit-plan-labels = На плане может быть не больше 30 надписей, и все в его границах.
limit-plan-size = Ширина и высота плана должны быть от 1 до 10 000.
limit-walls = На плане может быть не больше 160 стен, и все в его границах.
limit-shortest = Самая короткая бронь не может быть длиннее самой длинной ни в пространстве, ни в его зонах.
kind-wait-email-due = Письмо участнику из листа ожидания
clear-running = уже началась и остаётся; участник получит уведомление
clear-ended = завершена, но это время ещё учитывается
kind-user-email-due = Письмо о новом названии или описании
