# Что страницы говорят по-русски. В words/en.ftl те же сообщения; тесты их сравнивают.

## Вокруг каждой страницы
about = Забронируйте стол в коворкинге: живой план зала, два нажатия, и стол не достанется двоим.
brand-label = Mesto, на главную
nav-label = Разделы
nav-find = Найти стол
nav-bookings = Мои брони
nav-profile = Профиль
nav-admin = Управление
nav-sign-in = Войти
skip = Перейти к содержанию
language = Язык
theme = Тема
theme-auto = Как в системе
theme-light = Светлая
theme-dark = Тёмная
foot = один стол не достанется двоим
stale = Переключаемся на другой сервер. Данные на странице могли немного устареть, и бронировать пока нельзя. Страница обновится сама.
again = Попробовать ещё раз
back = Назад
to-start = На главную
more = Показать ещё
save = Сохранить

## Что говорят скрипты
js-sending = Секунду…
js-no-answer = Ответа пока нет. Запрос сохранён, отправляем его снова: выполнится он один раз.
js-no-leader = Переключаемся на другой сервер. Запрос сохранён и отправится сам.
js-waited = Пришлось немного подождать: один сервер отказал, его заменил другой. Запрос выполнен ровно один раз.
js-gave-up = Ответа всё ещё нет. Попробуйте ещё раз: запрос выполнится только один раз.
js-offline = Нет сети. Когда связь вернётся, всё продолжится само.
js-online = Связь вернулась.
js-changed = { "{" }desk{ "}" }: { "{" }state{ "}" }
js-live = Обновляется
js-not-live = Сейчас не обновляется; пробуем снова

## Даты
date-long = { $weekday }, { $day } { $month }
date-long-american = { $weekday }, { $day } { $month }
date-short = { $weekday }, { $day } { $month }
date-short-american = { $weekday }, { $day } { $month }
date-today = Сегодня
date-tomorrow = Завтра
weekday-1 = понедельник
weekday-2 = вторник
weekday-3 = среда
weekday-4 = четверг
weekday-5 = пятница
weekday-6 = суббота
weekday-7 = воскресенье
weekday-1-short = пн
weekday-2-short = вт
weekday-3-short = ср
weekday-4-short = чт
weekday-5-short = пт
weekday-6-short = сб
weekday-7-short = вс
month-1 = января
month-2 = февраля
month-3 = марта
month-4 = апреля
month-5 = мая
month-6 = июня
month-7 = июля
month-8 = августа
month-9 = сентября
month-10 = октября
month-11 = ноября
month-12 = декабря
month-5-alone = май
month-1-short = янв
month-2-short = фев
month-3-short = мар
month-4-short = апр
month-5-short = мая
month-6-short = июн
month-7-short = июл
month-8-short = авг
month-9-short = сен
month-10-short = окт
month-11-short = ноя
month-12-short = дек

## Главная
start-title = Главная
hero = Стол, который ждёт именно вас.
hero-why = Посмотрите, что в зале прямо сейчас, выберите стол, и он ваш: два нажатия, хоть с телефона в трамвае, и никто другой его не займёт.
just-look = Просто посмотреть
hello = Здравствуйте, { $name }
next = Ближайшие брони
nothing-next = Пока ничего не забронировано
nothing-next-why = Выберите один из этих столов или посмотрите план.
all-upcoming = { $count ->
    [one] Всего { $count } предстоящая бронь
    [few] Все { $count } предстоящие брони
   *[many] Все { $count } предстоящих броней
}
usual = Ваш обычный
offer-booked = До конца этого дня стол у вас уже есть.
to-plan = Открыть план
free-count = { $count ->
    [0] свободных столов нет
    [one] свободен { $count } стол
    [few] свободны { $count } стола
   *[many] свободно { $count } столов
}
done-erased = Ваш аккаунт удалён.

## Поиск стола
find-title = Найти стол
find-summary = { $free ->
    [0] Свободных нет, всего { $all }
    [one] Свободен { $free } из { $all }
   *[many] Свободно { $free } из { $all }
}
no-spaces = Здесь пока нет ни одного коворкинга. Его создаёт администратор.
no-halls = В этом коворкинге пока нет залов.
filter-unknown = Такого здесь нет, поэтому фильтр не действует:
filter-unknown-value = { $name } «{ $value }»
date = День
from = С
to = До
zone = Зона
zone-any = Любая
features = Оснащение
show = Показать
halls = Залы
shapes = Вид
shape-plan = План
shape-table = Таблица
shape-timeline = По часам
day-before = Днём раньше
day-after = Днём позже
plan-label = План: { $hall }
picture-label = Где стол находится в зале
desk-card = Выбранный стол
pick-title = Выберите стол
pick-why = Нажмите на пустой стул. Здесь появятся подробности.
free-times = Свободно
free-never = В этот день свободного времени нет
free-not-yet = Забронировать пока нельзя
not-yet = { $count ->
    [0] Бронирование на этот день откроется в день посещения: { $date }.
    [one] Бронирование на этот день откроется за { $count } день: { $date }.
    [few] Бронирование на этот день откроется за { $count } дня: { $date }.
   *[other] Бронирование на этот день откроется за { $count } дней: { $date }.
}
book = Занять
book-part = Забронировать часть
sign-in-to-book = Войти и занять
desk = Стол
state = Состояние
action = Действие
state-free = Свободен
state-mine = Ваш
state-present = Текущий стол
state-partly = Свободен частично
state-taken = Занят
state-blocked = Закрыт
state-over = Уже поздно
state-shut = Не работает
state-early = Пока рано
shut-title = В этот день закрыто
shut-why = В это время коворкинг не работает.
shut-because = Коворкинг закрыт: { $reason }.
shut-next = К ближайшему рабочему дню
timeline-how = Отметьте нужные слоты у одного стола или проведите по ним.
timeline-more = { $count ->
    [one] Ещё { $count } стол не показан; выберите зону или оснащение.
    [few] Ещё { $count } стола не показаны; выберите зону или оснащение.
   *[many] Ещё { $count } столов не показано; выберите зону или оснащение.
}
picked-none = Отметьте хотя бы один свободный слот.
picked-two-desks = Отмечены слоты у разных столов. Бронь — это один стол: выберите слоты в одной строке.
picked-gap = Между отмеченными слотами есть перерыв. Выберите слоты подряд или забронируйте их по очереди.
picked-title = Почти готово
go-on = Дальше
feature-monitor = Монитор
feature-standing = Стол для работы стоя
feature-window = У окна
feature-lamp = Лампа
feature-whiteboard = Доска
feature-quiet = Тихое место
feature-phone = Телефон
feature-dock = Док-станция

## Бронирование
confirm-title = Занять этот стол?
confirm-move-title = Перенести бронь сюда?
confirm-move-title-of-guest = Перенести бронь сюда?
book-confirm = Да, занять
move-confirm = Да, перенести
when = Когда
has = Оснащение
where = Где
instead-of = Вместо
check-in = Отметиться
check-in-here = Я здесь
check-in-here-of-guest = Отметить приход
checked-in = Вы отметились.
checked-in-of-guest = Приход отмечен.
released = Никто не отметился вовремя, и стол освободили.
another-desk = Другой стол
alternatives = Свободны в это же время, сначала ближайшие
book-instead = Занять { $desk }
see-that-booking = Открыть бронь
move = Перенести
move-here = Перенести сюда
moving-banner = Вы переносите бронь: { $desk }, { $date }, { $time }. Прежний стол остаётся вашим, пока не достанется новый.
moving-banner-of-guest = Вы переносите чужую бронь: { $desk }, { $date }, { $time }. Прежний стол остаётся за человеком, пока не достанется новый.
moving-leave = Оставить как есть
cancel = Отменить
undo = Вернуть
booking-title = Стол { $desk }
all-bookings = Все мои брони
done-here = Добро пожаловать, вы отметились.
done-here-of-guest = Приход отмечен.
done-booked = Стол ваш.
done-booked-of-guest = Забронировано.
done-moved = Перенесено.
done-cancelled = Отменено. Стол больше не за вами.
done-cancelled-of-guest = Бронь отменена.
done-back = Стол снова ваш.
done-back-of-guest = Снова забронировано.
done-waited = Пришлось немного подождать: один сервер отказал, его заменил другой. Запрос выполнен ровно один раз.
status-active = Забронировано
status-now = Сейчас
status-past = Прошло
status-cancelled = Отменено
show-upcoming = Предстоящие
show-active = Предстоящие
show-past = Прошедшие
show-cancelled = Отменённые
show-all = Все
none-upcoming = У вас нет забронированных столов.
none-there = Здесь ничего нет.

## Ожидание стола
waitlist = Лист ожидания
waitlist-empty = Вы ничего не ждёте. Если нужный стол занят, можно встать в очередь на него.
wait-title = Подождать стол
wait-why = Столы достаются в порядке очереди: как только один освободится, его получит первый в списке.
wait-which = Какой стол подойдёт
wait-desk = Стол { $desk }
wait-any = Любой: { $place }
wait-how = Когда он освободится
wait-book = сразу забронировать для меня
wait-hold = придержать 15 минут, я подтвержу
wait-will-book = забронируем сразу
wait-will-hold = придержим 15 минут
wait-join = Встать в очередь
wait-place = { $count ->
    [1] Ваша очередь следующая
   *[other] Место в очереди: { $count }
}
wait-held = Держим { $desk } для вас до { $time }
wait-held-of-guest = { $desk } придержан до { $time }
wait-confirm = Подтвердить
wait-give-back = Отказаться
wait-leave = Больше не ждать
done-joined = Вы в очереди.
done-left = Вы больше не ждёте.
show-waiting = Лист ожидания

## Несколько столов сразу
together = Несколько столов
together-seats = Сколько столов
together-near = Свободные столы рядом друг с другом
together-none = { $count ->
    [one] В это время нет ни одного свободного стола.
    [few] В это время нет { $count } свободных столов в одном зале. Попробуйте другое время или меньше столов.
   *[many] В это время нет { $count } свободных столов в одном зале. Попробуйте другое время или меньше столов.
}
together-take = Занять эти
together-pick = Или выберите сами
together-who = Кто где сядет?
together-who-why = Укажите почту аккаунта каждого человека. У своего стола оставьте поле пустым. Бронируются все столы или ни один.
together-email = Почта того, кто сядет за { $desk }
together-self = вы
together-instead = Стол вместо { $desk }
together-book = { $count ->
    [one] Занять { $count } стол
    [few] Занять { $count } стола
   *[many] Занять { $count } столов
}
conflict-of-another = У этого человека на это время другая бронь, или его лимит исчерпан.
group = Столы, забронированные вместе
group-size = { $count ->
    [one] { $count } стол
    [few] { $count } стола, забронированные вместе
   *[many] { $count } столов, забронированных вместе
}
group-cancel = { $count ->
    [one] Отменить { $count } бронь
    [few] Отменить все { $count } брони
   *[many] Отменить все { $count } броней
}
seat-own = ваш стол
seat-others = другой человек
done-group-booked = Готово, столы забронированы.
done-group-cancelled = Отменено. Столы больше не за вами.

## Один стол снова и снова
series = Серия
series-title = Бронировать регулярно
series-first = Начиная с даты: { $date }.
series-every = Как часто
series-every-week = Каждую неделю в эти дни
series-every-fortnight = Раз в две недели в эти дни
series-every-day = Каждый день, когда коворкинг открыт
series-weekdays = Дни
series-until = Последний день
series-until-hint = Не больше { $max } дат; бронируются все или ни одна.
series-book = Занять на все даты
series-without = Занять на остальные даты
series-free-then = в это время свободны: { $desks }
series-weekly = { $count ->
    [1] Каждую неделю ({ $days }) по { $until }
    [one] Раз в { $count } неделю ({ $days }) по { $until }
    [few] Раз в { $count } недели ({ $days }) по { $until }
   *[many] Раз в { $count } недель ({ $days }) по { $until }
}
series-daily = { $count ->
    [1] Каждый день, по { $until }
    [one] Раз в { $count } день, по { $until }
    [few] Раз в { $count } дня, по { $until }
   *[many] Раз в { $count } дней, по { $until }
}
series-daily-on = { $count ->
    [1] В выбранные дни ({ $days }) по { $until }
    [one] Раз в { $count } день ({ $days }) по { $until }
    [few] Раз в { $count } дня ({ $days }) по { $until }
   *[many] Раз в { $count } дней ({ $days }) по { $until }
}
series-more = { $count ->
    [one] и ещё { $count } бронь этой серии
    [few] и ещё { $count } брони этой серии
   *[many] и ещё { $count } броней этой серии
}
series-cancel = { $count ->
    [one] Отменить { $count } предстоящую бронь
    [few] Отменить все { $count } предстоящие брони
   *[many] Отменить все { $count } предстоящих броней
}
series-cancel-from = Отменить эту и все следующие
done-series-booked = Все эти даты ваши.
done-series-cancelled = Отменено. В эти даты стол больше не за вами.

## Аккаунт
sign-in = Войти
sign-out = Выйти
register = Создать аккаунт
no-account = Ещё нет аккаунта?
have-account = Уже есть аккаунт?
email = Почта
password = Пароль
code = Код
code-hint = Шесть цифр из приложения-аутентификатора или один из кодов восстановления.
password-once-more = Введите ещё раз: на страницах пароль не хранится.
invite = Приглашение
invite-have = У меня есть приглашение
password-forgotten = Забыли пароль?
password-forgotten-why = Если такой адрес у нас есть, мы отправим на него письмо со ссылкой, чтобы задать новый пароль.
letter-send = Отправить письмо
letter-again = Запросить новое письмо
letters = Письма
letters-done = Готово
password-reset-sent = Если такой адрес у нас есть, письмо уже в пути. Ссылка действует час.
password-reset-done = Новый пароль задан, все ваши сеансы закрыты. Войдите с новым паролем.
email-verify = Подтвердить почту
email-verify-ask = Отправить письмо для подтверждения
email-verification-sent = Письмо в пути. Ссылка действует сутки.
email-verification-done = Почта подтверждена.
name = Имя
name-hint = Его могут видеть другие; поле можно оставить пустым.
password-hint = { $min ->
    [one] Не короче { $min } символа. Хорошо подойдут несколько не связанных между собой слов.
   *[many] Не короче { $min } символов. Хорошо подойдут несколько не связанных между собой слов.
}
profile-you = Вы
password-current = Текущий пароль
password-new = Новый пароль
password-change = Сменить пароль
profile-done-name = Сохранено.
profile-done-calendar = Адрес вашего календаря больше не действует.
profile-done-password = Пароль изменён. Остальные ваши сеансы закрыты.
sessions = Сеансы
session-this = Этот браузер
session-other = Другой браузер или программа
session-since = вход: { $at }
sign-out-everywhere = Выйти везде
calendar = Календарь
calendar-why = Ваши брони в календаре телефона или компьютера: создайте адрес и подпишитесь на него там.
calendar-open = Создать адрес
calendar-close = Отключить адрес
calendar-address = Адрес вашего календаря
calendar-secret = Никому его не показывайте: по нему видны ваши брони. Адрес показан один раз; если создать новый, этот перестанет работать.
security = Второй фактор и токены
factor = Второй фактор
factor-why = При входе понадобится ещё и код из приложения на телефоне: с одним паролем никто не войдёт.
factor-set-up = Настроить
factor-anew = Создать другой ключ
factor-secret = Отсканируйте этот код приложением-аутентификатором или введите в него ключ, а сюда — код, который оно покажет.
factor-qr = QR-код с ключом
factor-open-app = Или откройте приложение на этом устройстве
factor-confirm = Включить
factor-on = { $count ->
    [one] Включён. Остался { $count } код восстановления.
    [few] Включён. Осталось { $count } кода восстановления.
   *[many] Включён. Осталось { $count } кодов восстановления.
}
factor-on-now = Второй фактор включён.
factor-recovery = Сохраните эти коды в надёжном месте: больше они показаны не будут. Если потеряете телефон, каждым можно войти один раз.
factor-remove = Выключить
tokens = Токены для программ
tokens-why = Программа может действовать от вашего имени по токену: без пароля и в пределах, которые вы задали.
token-name = Для чего этот токен?
token-scopes = Что ему можно
scope-read = Читать то, что видите вы
scope-book = Бронировать, переносить и отменять
token-make = Создать токен
token-new = Новый токен
token-once = Скопируйте его сейчас: больше он показан не будет.
token-until = до { $date }
token-revoke = Отозвать
notices = Письма для вас
notices-about = О чём мне писать
notices-usual = По умолчанию
topic-booked = Стол забронирован
topic-changed = Бронь перенесена
topic-cancelled = Бронь отменена
topic-no-show = Никто не отметился, и стол освободили
topic-promoted = Достался стол из листа ожидания
topic-held = Стол придержан
topic-hold-expired = Придержанный стол не подтверждён вовремя
topic-reminder = Бронь скоро начнётся
topic-wait-ended = Дождаться стола не удалось
notices-remind = Напоминать о начале брони
notices-remind-never = Никогда
notices-remind-minutes = { $count ->
    [one] за { $count } минуту
    [few] за { $count } минуты
   *[many] за { $count } минут
}
notices-remind-hours = { $count ->
    [one] за { $count } час
    [few] за { $count } часа
   *[many] за { $count } часов
}
my-data = Ваши данные
export = Скачать всё
erase = Удалить аккаунт
erase-why = Имя, почта, пароль и сеансы исчезнут, предстоящие брони будут отменены. Прошедшие брони останутся без имени. Отменить это нельзя.
erase-sure = Да, удалить навсегда

## Без сети
offline-title = Нет сети
offline-why = Устройство не в сети, или сервер недоступен. Как только связь появится, страница загрузится сама.

## Что не так с полем
field-empty = Пожалуйста, заполните.
field-too-long = Слишком длинно.
field-too-short = Слишком коротко.
field-malformed = Здесь ошибка.
field-email-malformed = Это не похоже на адрес почты.
field-missing-field = Это поле обязательно.
field-out-of-range = Недопустимое значение.

## Что пошло не так
outcome-not-applied = Ничего не изменилось.
outcome-unknown = Неизвестно, выполнен ли запрос. Попробуйте ещё раз, это безопасно: выполнится он один раз.
request-id = Номер для поддержки:
problem-malformed-json = Не удалось прочитать
problem-malformed-json-why = Запрос составлен неправильно.
problem-malformed-toml = Не удалось прочитать
problem-malformed-toml-why = Запрос составлен неправильно.
problem-invalid-query = Не удалось прочитать
problem-invalid-query-why = Что-то не так с адресом страницы.
problem-invalid-header = Не удалось прочитать
problem-invalid-header-why = Что-то не так с запросом.
problem-invalid-cursor = Этой страницы уже нет
problem-invalid-cursor-why = Откройте список с начала.
problem-bad-request = Не удалось прочитать
problem-bad-request-why = Запрос составлен неправильно.
problem-invalid-fields = Что-то заполнено не так
problem-invalid-fields-why = Посмотрите, пожалуйста, на поля ещё раз.
problem-unauthenticated = Пожалуйста, войдите
problem-unauthenticated-why = Эта страница для тех, кто вошёл.
problem-token-expired = Пожалуйста, войдите снова
problem-token-expired-why = Сеанс закончился.
problem-bad-credentials = Не получилось
problem-bad-credentials-why = Почта или пароль не подходят.
problem-second-factor-required = Введите код для входа
problem-second-factor-required-why = Введите код из приложения-аутентификатора или один из кодов восстановления.
problem-code-rejected = Код не подошёл
problem-code-rejected-why = Он неверен или уже был использован: каждый код действует один раз. Дождитесь следующего.
problem-insufficient-scope = Нет доступа
problem-insufficient-scope-why = Этому токену такое не разрешено.
problem-sign-in-too-old = Войдите ещё раз
problem-sign-in-too-old-why = Ради безопасности выйдите из аккаунта, войдите снова и повторите.
problem-email-unverified = Почта не подтверждена
problem-email-unverified-why = Запросите письмо в профиле и откройте ссылку из него.
problem-invitation-needed = Нужно приглашение
problem-invitation-needed-why = Здесь регистрируются только по приглашению.
problem-email-domain-refused = Этот адрес не подходит
problem-email-domain-refused-why = Здесь регистрируются только с адресами определённых организаций.
problem-invite-invalid = Приглашение не подходит
problem-invite-invalid-why = Оно использовано, истекло или выдано на другой адрес.
problem-second-factor-on = Второй фактор уже включён
problem-second-factor-on-why = Сначала отключите его.
problem-token-invalid = Ссылка не действует
problem-token-invalid-why = Она использована, истекла, или её заменило более новое письмо.
problem-email-already-verified = Почта уже подтверждена
problem-email-already-verified-why = Делать ничего не нужно.
problem-session-unknown = Пожалуйста, войдите снова
problem-session-unknown-why = Сеанс закончился.
problem-refresh-token-reused = Пожалуйста, войдите снова
problem-refresh-token-reused-why = Сеанс закрыт ради безопасности.
problem-form-refused = Эта форма устарела
problem-form-refused-why = Вы тем временем вошли или вышли, или она отправлена не с нашей страницы. Вернитесь, откройте страницу заново и отправьте ещё раз.
problem-forbidden = Нет доступа
problem-forbidden-why = У вашего аккаунта нет на это прав.
problem-not-found = Здесь ничего нет
problem-not-found-why = Такой страницы нет, или у вас нет к ней доступа.
problem-method-not-allowed = Здесь ничего нет
problem-method-not-allowed-why = Этот адрес не для такого запроса.
problem-request-timeout = Слишком долго
problem-request-timeout-why = Запрос не пришёл вовремя.
problem-payload-too-large = Слишком много сразу
problem-payload-too-large-why = Запрос длиннее, чем можно.
problem-uri-too-long = Слишком длинный адрес
problem-uri-too-long-why = По такому адресу нет страницы.
problem-unsupported-media-type = Не удалось прочитать
problem-unsupported-media-type-why = Это не форма.
problem-header-too-large = Слишком много сразу
problem-header-too-large-why = Заголовок запроса слишком длинный. Может помочь очистка cookie этого сайта.
problem-space-closed = Бронирование закрыто
problem-space-closed-why = Коворкинг сейчас не принимает брони.
problem-desk-inactive = Стол не работает
problem-desk-inactive-why = Этим столом сейчас нельзя пользоваться.
problem-stale-schedule = Расписание только что изменилось
problem-stale-schedule-why = Пока вы бронировали, изменились часы или правила. Посмотрите, пожалуйста, ещё раз.
problem-off-grid = Время не по сетке
problem-off-grid-why = Начало или конец не совпадают со слотами этого коворкинга.
problem-outside-opening-hours = В это время закрыто
problem-outside-opening-hours-why = Часть этого времени коворкинг закрыт.
problem-closed = В этот день закрыто
problem-closed-why = В эту дату коворкинг не работает.
problem-in-the-past = Это время прошло
problem-in-the-past-why = Оно уже началось. Выберите, пожалуйста, более позднее.
problem-too-short-notice = Слишком скоро
problem-too-short-notice-why = Здесь нужно бронировать заранее.
problem-too-far-ahead = Слишком далёкая дата
problem-too-far-ahead-why = Бронирование на этот день ещё не открыто.
problem-too-long = Слишком длинная бронь
problem-too-long-why = Здесь нельзя бронировать так надолго.
problem-too-short = Слишком короткая бронь
problem-too-short-why = { $slots ->
    [one] Бронь здесь не короче { $slots } слота.
   *[many] Бронь здесь не короче { $slots } слотов.
}
problem-quota-exceeded = Ваш лимит исчерпан
problem-quota-exceeded-why = { $kind ->
    [hours_per_week] { $max ->
        [one] Здесь можно бронировать { $max } час в неделю.
        [few] Здесь можно бронировать { $max } часа в неделю.
       *[many] Здесь можно бронировать { $max } часов в неделю.
    }
   *[other] { $max ->
        [one] Здесь у вас может быть не больше { $max } действующей брони. Отмените одну или дождитесь её конца.
       *[many] Здесь у вас может быть не больше { $max } действующих броней. Отмените одну или дождитесь её конца.
    }
}
problem-quota-exceeded-of-guest = Лимит этого человека исчерпан
problem-quota-exceeded-of-guest-why = { $kind ->
    [hours_per_week] { $max ->
        [one] Здесь каждый может бронировать { $max } час в неделю.
        [few] Здесь каждый может бронировать { $max } часа в неделю.
       *[many] Здесь каждый может бронировать { $max } часов в неделю.
    }
   *[other] { $max ->
        [one] Здесь у каждого может быть не больше { $max } действующей брони.
       *[many] Здесь у каждого может быть не больше { $max } действующих броней.
    }
}
problem-desk-blocked = В это время стол закрыт
problem-desk-blocked-why = { $reasons ->
    [0] На это время его нельзя занять.
   *[other] На это время его нельзя занять: { $reason }.
}
problem-slot-taken = Кто-то успел раньше
problem-slot-taken-why = { $others ->
    [0] Этот стол на это время только что заняли.
   *[other] Этот стол на это время только что заняли. Ничего страшного: есть другие.
}
problem-slot-taken-own = Этот стол уже ваш
problem-slot-taken-own-why = Он забронирован на вас на это время, больше ничего делать не нужно.
problem-slot-taken-own-of-guest = Этот стол уже за этим человеком
problem-slot-taken-own-of-guest-why = Он забронирован на него на это время, больше ничего делать не нужно.
problem-buffer-required = Слишком близко к чужой брони
problem-buffer-required-why = Между бронями разных людей этот стол пустует { $time }.
problem-user-already-booked = У вас уже есть стол на это время
problem-user-already-booked-why = Одновременно можно занимать только один стол. Перенесите ту бронь или сначала отмените её.
problem-user-already-booked-of-guest = У этого человека уже есть стол на это время
problem-user-already-booked-of-guest-why = Одновременно можно занимать только один стол. Перенесите ту бронь или сначала отмените её.
problem-already-started = Бронь уже началась
problem-already-started-why = Начавшуюся бронь изменить нельзя.
problem-too-late-to-cancel = Отменить уже нельзя
problem-too-late-to-cancel-why = Здесь бронь можно отменить или перенести не позже чем за { $time } до начала. Обратитесь к администратору.
problem-booking-cancelled = Эта бронь отменена
problem-booking-cancelled-why = Изменить её нельзя; забронируйте заново.
problem-version-mismatch = Это уже изменилось
problem-version-mismatch-why = Кто-то, может быть вы в другом окне, изменил это после открытия страницы. Посмотрите, пожалуйста, ещё раз.
problem-email-taken = На эту почту уже есть аккаунт
problem-email-taken-why = Войдите с ней или укажите другой адрес.
problem-slug-taken = Это короткое имя занято
problem-slug-taken-why = Оно у другого пространства.
problem-name-taken = Это название занято
problem-name-taken-why = Оно у другого зала.
problem-label-taken = Этот номер занят
problem-label-taken-why = Он у другого стола зала.
problem-zone-in-use = В зоне ещё есть столы
problem-zone-in-use-why = Сначала перенесите их в другую зону.
problem-bookings-in-the-way = Мешают брони
problem-bookings-in-the-way-why = Там уже кто-то забронировал.
problem-full = Больше нельзя
problem-full-why = { $max ->
    [one] Может быть только один.
   *[many] Может быть не больше { $max }.
}
problem-idempotency-key-reused = Эту форму уже отправляли
problem-idempotency-key-reused-why = Откройте страницу заново и отправьте ещё раз.
problem-bad-command = Так не получится
problem-bad-command-why = Запрос противоречит сам себе.
problem-already-initialized = Кластер уже есть
problem-already-initialized-why = Его создают один раз.
problem-not-initialized = Ещё не настроено
problem-not-initialized-why = Этот сервер пока не входит в кластер. Его настраивает оператор.
problem-upgrade-pending = Пока недоступно
problem-upgrade-pending-why = Для этого нужно завершить обновление системы. Сократите текст или попробуйте позже.
problem-cluster-refused = Сейчас кластер этого не сделает
problem-cluster-refused-why = Причину может узнать оператор.
problem-too-many-attempts = Слишком много попыток
problem-too-many-attempts-why = Ради безопасности подождите { $wait } до следующей.
problem-overloaded = Слишком много запросов
problem-overloaded-why = Сервер не успевает. Попробуйте, пожалуйста, чуть позже.
problem-no-leader = Переключаемся на другой сервер
problem-no-leader-why = Один сервер отказал, его заменяет другой. Это занимает около секунды; страница сама попробует ещё раз.
problem-outcome-unknown = Ответ потерялся
problem-outcome-unknown-why = Сервер, который выполнял запрос, отказал раньше, чем ответил.
problem-too-stale = Данные могли устареть
problem-too-stale-why = Сервер не может сказать, насколько они свежи. Попробуйте ещё раз.
problem-index-not-reached = Изменения ещё не дошли
problem-index-not-reached-why = Этот сервер немного отстал. Попробуйте ещё раз.
problem-unavailable = Этот сервер не отвечает
problem-unavailable-why = Он останавливается, или у него отказал диск. Остальные работают.
problem-timed-out = Слишком долго
problem-timed-out-why = Ответ не был готов вовремя.
problem-internal = У нас что-то сломалось
problem-internal-why = Ошибка записана. Попробуйте ещё раз; если не поможет, назовите администратору номер ниже.
problem-check-in-off = Отмечаться не нужно
problem-check-in-off-why = В этом коворкинге отмечаться не нужно.
problem-check-in-too-early = Слишком рано
problem-check-in-too-early-why = Отметиться можно незадолго до начала брони.
problem-check-in-too-late = Слишком поздно
problem-check-in-too-late-why = Время отметиться вышло, и стол больше не за вами.
problem-wrong-desk-code = Код не подходит к этому столу
problem-wrong-desk-code-why = Отсканируйте код на столе ещё раз.
problem-no-booking-here = Сегодня у вас здесь нет брони
problem-no-booking-here-why = В разделе «Мои брони» видно, какой стол ваш.
problem-catching-up = Секунду
problem-catching-up-why = Серверы заканчивают то, чему уже пришло время. Попробуйте ещё раз.
problem-slot-free = Есть свободный стол
problem-slot-free-why = Ждать не нужно: его можно занять сразу.
problem-already-waiting = Вы уже ждёте этого
problem-already-waiting-why = Для этого времени запись уже есть: она в разделе «Мои брони», «Лист ожидания». Если нужна другая, сначала откажитесь от неё.
problem-nothing-held = Для вас ничего не держат
problem-nothing-held-why = Время подтвердить вышло, или это уже подтверждено.
problem-conflicts = Пока ничего не забронировано
problem-conflicts-why = Хотя бы одна из броней невозможна, поэтому не забронировано ничего.
problem-already-in-request = Дважды в одном запросе
problem-already-in-request-why = Один и тот же стол или человек указан дважды на одно время.
problem-other-space = Столы из разных коворкингов
problem-other-space-why = Вместе можно бронировать только в одном коворкинге.
problem-webhook-off = Вебхук выключен
problem-webhook-off-why = Сначала включите его.

# Cities that time zones are named after. One that is not here has its name from the zone.
city-amsterdam = Амстердам
city-almaty = Алматы
city-belgrade = Белград
city-berlin = Берлин
city-dubai = Дубай
city-helsinki = Хельсинки
city-irkutsk = Иркутск
city-istanbul = Стамбул
city-kaliningrad = Калининград
city-krasnoyarsk = Красноярск
city-lisbon = Лиссабон
city-london = Лондон
city-madrid = Мадрид
city-minsk = Минск
city-moscow = Москва
city-new-york = Нью-Йорк
city-novosibirsk = Новосибирск
city-omsk = Омск
city-paris = Париж
city-prague = Прага
city-riga = Рига
city-rome = Рим
city-samara = Самара
city-tallinn = Таллин
city-tashkent = Ташкент
city-tbilisi = Тбилиси
city-vienna = Вена
city-vilnius = Вильнюс
city-vladivostok = Владивосток
city-volgograd = Волгоград
city-warsaw = Варшава
city-yakutsk = Якутск
city-yekaterinburg = Екатеринбург
city-yerevan = Ереван
