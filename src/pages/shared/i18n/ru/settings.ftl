## The settings page

subject-joining = Регистрация
subject-language = Язык
subject-legal-links = Документы
subject-websites = Ваш сайт
subject-retention = Личные данные
joining-open = Создать аккаунт может любой.
joining-invitation = Создать аккаунт можно только по приглашению.
joining-domains = Создать аккаунт можно с адресом на { $domains }.
joining-verified = Для бронирования нужно подтвердить почту.
default-plan-from = { $plan }. Начало действия: { $month }.
front-desk-sees-all = Может искать всех участников и открывать их страницы.
front-desk-sees-bookings = Видит только тех, кто бронирует в этом коворкинге.
language-state = { $language } — для писем тем, кто не выбрал язык.
legal-links-none = Нет ссылок на политику конфиденциальности, реквизиты и правила.
websites-none = Другие сайты не показывают свободные места.
websites-which = Сайты, которым можно показывать свободные места и ваши тарифы
websites-hint = По одному в строке. С www и без него — это два сайта. Закрытые пространства остаются скрытыми.
field-allowed-origins-malformed = Укажите адрес каждого сайта, например https://example.com, без *.
limit-origins = Можно указать не больше 20 сайтов.
retention-guests = Данные гостей удаляются через { $days ->
        [one] { $days } день.
        [few] { $days } дня.
       *[other] { $days } дней.
    }
retention-anonymized = Брони обезличиваются через { $days ->
        [one] { $days } день.
        [few] { $days } дня.
       *[other] { $days } дней.
    }
retention-kept = Прошедшие брони хранятся.
state-not-set-up = Не настроено
branding-own-logo = свой логотип
branding-own-color = свой цвет
emails-state = Отправляются через ваш почтовый сервер
emails-some-failed = Есть ошибки
devices-state = Экранов и дверей: { $count }
imports-state = Участники, места и брони в виде таблиц
head-more = Ещё

## The editor of a plan

plan-where = Где
plan-everywhere = Участники могут бронировать везде.
plan-only = Только: { $places }
plan-guests = Гости
plan-guests-count = Гости расходуют дни и часы пригласившего.
plan-guests-free = Гости не расходуют дни и часы пригласившего.
plan-cap = Предел
plan-cap-hours = Всего не больше { $hours } ч в месяц.
plan-cap-none = Общего предела часов нет.

## Invitations

invite-emails = Адреса почты
invite-emails-hint = Один или несколько; на каждый придёт приглашение. Оставьте пустым, чтобы получить одну ссылку для многих.
invite-emails-hint-no-mail = Один или несколько; для каждого вы получите ссылку, которую нужно передать. Оставьте пустым, чтобы получить одну ссылку для многих.
invite-malformed = «{ $text }» — не адрес почты. Никто не приглашён.

## Today and statistics

attention = Требует внимания
attention-more = ещё { $count }
attention-failed-emails = Некоторые письма не удалось отправить
attention-setup = Завершите настройку
attention-failed-webhooks = Вебхук не доставляется
attention-without-plan = Участников без тарифа и месячного лимита: { $count }
recent-days = Забронировано столов и переговорных по дням
occupancy-today = Занято или закреплено столов сегодня: { $share } % · { $taken } из { $all }

## The list of bookings

bookings-none-so-far = Пока ничего не найдено. Покажите ещё, чтобы искать дальше.
outside-customer = Внешний клиент
book-for-customer = Забронировать для внешнего клиента
