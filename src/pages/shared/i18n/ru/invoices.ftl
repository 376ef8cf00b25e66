## The lines of an invoice

line-fee-for = { $name } за { $month }
line-fee-in-advance = Ежемесячная плата, авансом
line-monthly-in-advance = Ежемесячно, авансом
line-given-back = возврат
line-added = добавлено после прошлого счёта
line-taken-back = отменено
line-change-of-fee = Перерасчёт платы
charge = Начисление
credit = Вычет
credit-note = Счёт на возврат
month-invoice = счёт { $number }
month-credit-note = счёт на возврат { $number }
review-fee-for = { $line }, за { $month }
review-fee-for-next = { $line }, за следующий месяц
review-fee-for-same = { $line }, за тот же месяц
review-change-of-fee = { $line }, перерасчёт за { $month }

## Month's end

total = Итого
total-fees = Ежемесячная плата
total-fees-in-advance = Плата авансом
total-rooms-and-desks = Комнаты и столы
total-extras-and-credits = Услуги и вычеты
payers = { $count ->
    [one] { $count } плательщик
    [few] { $count } плательщика
   *[many] { $count } плательщиков
}
payers-owe-nothing = Без счёта
export-for = Экспорт для { $program }
export-preview-for = Экспорт для { $program } (черновик)
export-preview-why = Пока месяц не закрыт, файл считается черновиком. У его счетов свои номера, поэтому пробный импорт не займёт настоящие.
export-part = { $file }, часть { $part } из { $parts }
export-name-program = Указать бухгалтерскую программу…
field-month-no-price = В этом месяце не хватает цены, и файл был бы неполным. Какой именно, видно в итогах месяца. Цена может быть 0.
close-numbers = Счета получат номера сейчас. Следующий номер: { $number }.
close-earlier = Закроются и более ранние месяцы, в которых есть счета: { $months }.
close-unchecked = В закрытом месяце нельзя изменить имена, номера клиентов, коды и плату. Недостающую цену кода можно добавить и позже.
first-month-before = Счета за этот месяц выставила другая программа, поэтому сумм здесь нет.

## Things to check

check-no-price-why = Не входит в итог.
check-no-code = Нет цены: { $line }
check-no-code-closed = Месяц закрыт. Если что-то причитается, добавьте начисление в следующий счёт.
check-pass-why = Если это не подарок, отзовите его и выдайте другой из списка цен.
check-no-fee = У тарифа { $plan } нет платы
check-no-fee-why = За это ничего не начисляется. Если так и задумано, укажите 0.
check-desk-without-price = У закреплённого стола нет цены, а участник не платит за тариф
check-extra-why = Она по-прежнему попадает в счёт.
check-no-currency = У счетов не указана валюта
check-no-currency-why = Суммы в них — просто числа.
check-no-account = У некоторых строк нет счёта учёта
check-no-tax = У некоторых строк нет ставки налога
check-no-percentage = В ставке налога «{ $tax }» не указан процент
check-no-percentage-why = Invoice Ninja не начислит налог. Подойдёт название вроде «НДС 20%».
check-by-hand = Нужно ввести в { $program } вручную
check-by-hand-why = Нет в файле: вычет больше начислений с тем же счётом учёта и налогом.
check-too-long = Слишком много строк для одного файла { $program }
check-too-long-why = Перед импортом разделите счёт в его файле.
check-no-number-of = { $name }: нет номера клиента
check-no-number-why = В счёте не будет ссылки на клиента.
check-namesakes-why = Укажите одному из них другое имя для счетов.
check-namesakes-closed = В этом месяце имена уже не изменятся, поэтому поправьте одно в файле. Новое имя для счетов будет действовать в следующих месяцах.
check-add-number = Указать номер
check-add-charge = Добавить начисление
check-show-invoice = Показать счёт
check-show-passes = Показать абонементы
check-end-extra = Завершить
check-set-currency = Указать валюту
check-set-default = Задать по умолчанию
check-change-tax = Изменить название
check-change-price = Открыть цену
check-change-name = Изменить имя

## Charges and credits

charge-add = Добавить начисление или вычет
charge-kind = Что это?
charge-kind-charge = Начисление: счёт увеличится
charge-kind-credit = Вычет: счёт уменьшится
charge-month = В счёте за месяц
charge-monthly = Повторять каждый месяц
charge-last-month = Последний месяц (необязательно)
charge-last-month-hint = Последний счёт, в который это войдёт. Если не указано, повторяется, пока вы не завершите.
charge-in-advance-hint = Как и плата за тариф, ежемесячная сумма относится к месяцу после счёта.
charge-paid-by-team = За этого участника платит команда { $team }, поэтому сумма войдёт в её счёт.
charge-monthly-paid-by-team = Ежемесячная сумма входит в счёт команды { $team }, пока та платит за этого участника.
charge-save = Добавить в счёт
charge-earlier = Прежние услуги, начисления и вычеты
charge-added = «{ $text }» добавлено в счёт за { $month }: { $name }.
field-amount-zero = Введите сумму, отличную от 0.
field-amount-negative-charge = Начисление вводится без минуса. Чтобы уменьшить счёт, выберите вычет.
field-last-month-before-start = Последний месяц не может быть раньше первого.

## Billing details

billing-details = Реквизиты
billing-none = Не указаны: например, адрес или налоговый номер.
billing-name = Имя или название в счетах
billing-name-hint = Если не указано: { $name }.
billing-name-is = Счета выставляются на имя: { $name }. Чтобы изменить его, обратитесь к сотрудникам.
billing-address = Почтовый адрес
billing-vat-number = Налоговый номер
billing-reference = Номер заказа или договора
billing-reference-hint = То, что плательщик просит указывать в счёте.
billing-hint = В выставленном счёте остаются прежние реквизиты.

## The settings of invoices

invoicing = Счета
invoicing-why = Mesto готовит счета за каждый месяц. Налог добавляет и счета отправляет ваша бухгалтерская программа.
invoicing-terms = Валюта и плата
invoicing-in-advance = Плата авансом
fees-timing = Ежемесячная плата выставляется
fees-afterwards = По окончании месяца
fees-in-advance = Авансом
fees-timing-hint = При авансе в счёт за март входят мартовские брони и плата за апрель. Поздние изменения сами попадут в следующий счёт.
review-two-fees = В счета за { $month } один раз войдёт плата за два месяца: за { $month } и за { $next }.
review-no-fee = В счета за { $month } больше не входит плата за { $next }. Дважды плата не выставляется.
invoicing-program = Бухгалтерская программа
program-none = Нет или другая
default-account = Счёт учёта по умолчанию
default-account-hint = Для Xero — код счёта, например 200. Для QuickBooks — товар или услуга.
default-tax = Ставка налога по умолчанию
default-tax-hint = Её название, точно как в вашей программе.
defaults-hint = Эти значения действуют во всех открытых месяцах для строк, у цены которых нет своих.
invoicing-numbers = Номера счетов
numbers-none = Составляются из месяца и плательщика, не по порядку
numbers-next-is = По порядку; следующий — { $number }
numbers-prefix = Префикс (необязательно)
numbers-next = Следующий номер
numbers-hint = Счета нумеруются без пропусков: F- и 212 дают F-0212. С {"{"}year{"}"} в префиксе каждый год начинается с 1. Чтобы прекратить, очистите следующий номер.
limit-invoice-number = Счёт с таким или большим номером уже есть. Введите номер больше или другой префикс.
check-no-name = Счета без имени
check-no-name-why = Имя удалено, поэтому в файле вместо него стоит идентификатор плательщика.
charge-item = Счёт учёта и ставка налога
charge-item-none = Обычные
charge-item-hint = Чтобы вернуть залог или оплату покупки, выберите эту позицию.
check-credit-in-pause = Ежемесячный вычет продолжается во время паузы
check-credit-why = Он выплачивается, хотя платы за тариф нет.
