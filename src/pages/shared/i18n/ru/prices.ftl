## Prices, extras, draft invoices, and the list of payers at month's end

prices = Цены
menu-plans = Тарифы и цены
prices-why = Цены указываются без налога и не обязательны. По ним считаются брони и счета, и из их списка сотрудники выдают абонементы и продают дополнительные услуги.
price = Цена
price-none = Нет цены
price-new = Новая цена или абонемент
price-net = Цена без налога
price-monthly = Цена в месяц без налога
price-for = За
price-for-hour = Час
price-for-month = Месяц, если место закреплено
price-for-any = Час и месяц одинаково
price-an-hour = { $amount } в час
price-a-month = { $amount } в месяц
price-description = Текст в счетах
price-account = Счёт учёта (необязательно)
price-tax = Название ставки налога (необязательно)
price-code-hint = Оставьте пустым, чтобы получить новый.
price-from = С месяца (необязательно)
price-from-hint = Если не указано, первая запись действует во всех открытых месяцах, а изменение — с текущего.
price-from-month = { $amount }, начало: { $month }
price-from-start = { $amount } с самого начала
price-extra-hours = { $kinds }: дополнительные часы
price-extra-days = { $kinds }: дополнительные дни
review-price-of = Цена для { $code }
money-with-sign = { $amount } { $sign }
money-with-code = { $amount } { $code }
thousands-separator = { "\u00A0" }
currency = Валюта
invoicing-due-days = Срок оплаты, дней
invoicing-due-in = { $days ->
    [one] Оплата за { $days } день
    [few] Оплата за { $days } дня
   *[many] Оплата за { $days } дней
}
invoicing-prorate = Считать месячную плату по дням при вступлении, смене тарифа, паузе и уходе
invoicing-prorated = Плата по дням
invoicing-whole-months = Плата за целые месяцы
invoicing-changes-in = Изменится: { $month }
billing-email = Почта для счетов
team-pays = Команда платит за своих участников
team-pays-from = Изменить с месяца
team-pays-from-hint = Если не указано, действует во всех открытых месяцах.
team-pays-since = Сохранено: платит, начало: { $month }.
team-pays-not-since = Сохранено: не платит, начало: { $month }.
invoices = Счета в столбцах Mesto
invoices-without-fees = Счета без месячной платы
statement-export = Экспорт
statement-ended = Закончился, не закрыт
statement-payers = Плательщики
statement-all-payers = Все
statement-members = Участники
statement-outside = Внешний
statement-find = Найти плательщика
statement-to-invoice-net = Начислено без налога
statement-net-amount = Без налога
statement-net-total = Итого без налога
statement-correction = Исправление
statement-pass = Абонемент
statement-paid-by = платит { $team }
statement-days-of-month = { $days } из { $all } дн.
statement-without-unpriced = Строк без цены, не учтено: { $count }
checks = { $count ->
    [0] Проверять нечего
    [one] Проверьте { $count } пункт
    [few] Проверьте { $count } пункта
   *[many] Проверьте { $count } пунктов
}
check-no-price = У { $code } нет цены
check-set-price = Указать цену
check-no-number = Нет номера клиента
check-namesakes = Одинаковые имена: учётная программа может их объединить
check-other-unit = Цена { $code } указана для другой единицы или валюты
check-two-units = { $code } выставляется в двух единицах
check-two-units-why = Одна цена действует и для часов, и для дней или месяцев. Дайте каждому свой код.
extras = Доп. услуги
extra = Услуга
extra-add = Добавить услугу
extras-manage = Добавить или изменить
extras-stay = Эти доп. услуги за тот же день останутся в счёте.
extras-none = Нет. Например, шкафчик или обед.
extras-need-prices = Услуги продаются из списка цен, а в нём их пока нет. Администратор добавляет их в разделе «Тарифы и цены».
extra-quantity = Количество
extra-monthly = Ежемесячно
extra-every-month = Каждый месяц с этой даты
extra-recorded = Добавлено: { $quantity } × { $name }.
extra-remove-why = Для ошибок. Если месяц закрыт, в ближайшем открытом появится исправление.
pass-pays-yesterday = Вчерашнее посещение вышло за лимит. С этой датой его оплатит абонемент.
kind-price-changed = Изменена цена
kind-billing-changed = Изменены реквизиты
kind-invoicing-changed = Изменены настройки счетов
kind-extra-saved = Услуга сохранена
kind-extra-removed = Услуга удалена
field-not-an-amount = Введите сумму, например 20 или 1 234,50.
field-ambiguous-number = Это могут быть и тысячи, и дробная часть. Уберите разделитель или оставьте не больше двух знаков после него.
field-too-many-decimals = Знаков после запятой больше, чем у валюты.
field-other-currency = Это не валюта ваших счетов.
field-price-out-of-range = Введите цену от 0 до миллиарда.
field-price-emptied = Введите 0, если теперь это бесплатно. Чтобы убрать цену, очистите и её код.
field-has-price = Этот код уже есть в списке ниже. Измените его там или укажите другой.
field-two-prices = В другой строке тот же код и другая цена. Дайте этой строке свой код.
field-not-a-quantity = Введите число от 0,01 до 10000.
field-not-a-month = Введите месяц, например 2027-05.
field-currency-malformed = Введите трёхбуквенный код валюты, например RUB или EUR.
limit-prices = Список заполнен: в нём не больше 2000 цен на этот и следующие месяцы.
limit-extras = У брони может быть 200 услуг, а у плательщика 1000 ежемесячных.
limit-extra-date = Дата может отстоять от сегодняшней не больше чем на год. Проверьте год.
limit-extra-without-payer = В этой брони больше не указан тот, кому можно выставить счёт.
limit-monthly-extra = Ежемесячной может быть только услуга участника или команды.
