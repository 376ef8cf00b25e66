## The amount on a form and on a booking

amount-included = Включено: { $time }
amount-without-price = { $time } пока без цены
amount-unpriced = Не включено: { $amount } ({ $month }). За это могут выставить счёт.
amount-net = { $amount } без налогов
amount-same = { $amount } (как и сейчас)
amount-more = { $amount } (на { $difference } больше, чем сейчас)
amount-less = { $amount } (на { $difference } меньше, чем сейчас)
amount-undecided = Возможна доплата до { $amount } после решения по запрошенному изменению.
amount-at-most = Место из листа ожидания обойдётся не дороже { $amount } без налогов.
amount-only-if-free = Место из листа ожидания бронируется, только если оно для вас бесплатно.
amount-invoiced = Сумма войдёт в счёт за месяц.
amount-invoiced-to-you = Сумма войдёт в ваш счёт.
amount-invoiced-to-member = Сумма войдёт в счёт участника.
amount-invoiced-to-team = Сумма войдёт в счёт команды.
amount-invoiced-to-customer = Сумма войдёт в счёт клиента.
amount-of-booking = Сумма
amount-an-hour = { $amount } в час
amount-a-day = { $amount } в день
amount-a-month = { $amount } в месяц

## A button with its amount. $action is its other words, such as "Book", and must come first.

amount-for = { $action } за { $amount }
amount-for-up-to = { $action }, не дороже { $amount }

## An amount that has not been agreed to

amount-title = Проверьте сумму
amount-confirm = Подтвердить
amount-check = Пока ничего не сохранено. Проверьте сумму.
amount-risen = Сумма за это время выросла. Пока ничего не сохранено.
amount-is-higher = Это стоило бы больше, чем было показано.
series-price-risen = После вашего согласия цена выросла, поэтому подорожавшие даты пропускаются.
series-would-cost = Стоила бы { $amount }
series-costs-hint = Иначе такие даты будут пропущены. Ни одна не будет стоить больше, чем по сегодняшним ценам.
series-agree-to-price = Продолжить по новой цене

## A payer's own month

month-left = Осталось: { $month }
month-prices = Цены
month-more = Сверх этого: { $price }
month-own-costs = Ваши цены и расходы за этот месяц
month-so-far = Пока за этот месяц
month-fee = Ежемесячная плата
month-corrects = Исправление: { $month }
month-paid-by-team = Платит команда
month-is-open = Суммы без налогов, включая предстоящие брони. До закрытия месяца они могут измениться.
month-is-final = Суммы без налогов. Месяц закрыт, они окончательные.
month-earlier = Прошлые месяцы
month-not-final = ещё не окончательно

## A refusal

problem-amount-exceeded = Сумма выросла
problem-amount-exceeded-why = Это стоило бы больше, чем было показано, поэтому ничего не забронировано.
problem-costs-another-member = Платить пришлось бы другому
problem-costs-another-member-why = За место коллеге пришлось бы заплатить или потратить абонемент. Попросите его забронировать место самому.

## Cancelling, and a missed check-in

amount-after-cancelling = К оплате после отмены:
cancel-question-several = Отменить эти брони?
cancel-confirm-several = Отменить брони
customer-cancel-until = Срок отмены: { $time }.
customer-owed-later = После него к оплате { $amount } без налогов.
no-show-charged = При неявке бронь всё равно оплачивается.
no-show-counts = При неявке бронь всё равно списывается с лимита.
no-show-owed = За пропущенную бронь начислено { $amount } без налогов.
