## Standard rates, plans as sentences, and passes on the price list

rates = Стандартные цены
rates-why = За время, не включённое в тариф или абонемент. Все цены без налога.
rates-begin = Начало действия стандартных цен: { $month }. В более ранних месяцах остаются прежние правила.
rate-of-rooms = Переговорные стоят { $price }.
rate-of-desks = Столы стоят { $price }.
rate-of-parking = Парковка стоит { $price }.
rate-planned = Запланировано: { $price }.
rate-none = { $kinds }: стандартной цены нет.
rate-own-price = { $name }: { $price }.
rate-more-own-prices = Других со своей ценой: { $count }.
rate-hint = Она действует для новых броней. Оставьте поле пустым, чтобы убрать цену.
rate-correct = Исправить для уже сделанных броней
setup-rates-hint = Чтобы брать плату с людей без тарифа, укажите стандартные цены в разделе «Тарифы и цены».
price-for-day = День
price-a-day = { $amount } в день
price-change-hint = Если не указано, забронированное и проданное сохраняет цену, а ежемесячная плата меняется с текущего месяца или со следующего, если за текущий она уже выставлена. Уже начавшийся месяц исправит всё с его начала.
review-price-corrected = Исправить цену { $code }
review-price-corrected-why = Изменится и то, что уже забронировано или продано (начало: { $month }). Чтобы изменить цену только для новых броней, вернитесь и оставьте месяц пустым.
review-extra-without-plan = С { $date } тарифа нет, но услуга «{ $extra }» продолжается и попадает в счёт.
place-price-hint = Цена за час заменяет стандартную. Своя цена тарифа за время сверх лимита важнее обеих.
place-at-rate = Действует стандартная цена: { $price }.
place-paid-by-all = Её платят внешние клиенты, а участники — за время, не включённое в тариф или абонемент.
place-paid-by-outsiders = Её платят только внешние клиенты. Участники будут платить, когда появится стандартная цена за час.
plan-price = Цена
plan-included = Каждый месяц
plan-name = Название
plan-guests-at-rate = Гости идут по стандартной цене, в счёт пригласившего.
included = Включено: { $list }.
included-then = Включено: { $list }; { $more }.
included-not = { $kinds }: по стандартной цене.
included-and = { $first } и { $last }
included-desk = за столом
included-room = в переговорной
included-parking = на парковке
included-days = { $count ->
    [one] { $count } день { $place }
    [few] { $count } дня { $place }
   *[many] { $count } дней { $place }
}
included-hours = { $count ->
    [one] { $count } час { $place }
    [few] { $count } часа { $place }
   *[many] { $count } часов { $place }
}
included-all-days = дни { $place } без ограничений
included-all-hours = часы { $place } без ограничений
included-more-at-rate = сверх этого — по стандартной цене
included-more-costs = сверх этого — { $price }
included-more-refused = больше забронировать нельзя
included-more-unpriced = можно забронировать больше, цена не задана
beyond = Затем
beyond-rate = Стандартная цена
beyond-allowed = Ещё, за плату
beyond-own-price = Своя цена
beyond-nothing = Больше нельзя
beyond-unlimited = Без лимита: всё включено
beyond-price = Цена дня или часа без налога
beyond-codes = Коды для счетов
beyond-code = Код строки { $row }
field-price-unused = Эту цену никто не заплатит. Выберите «Своя цена» или оставьте поле пустым.
field-amount-unlimited = Оставьте поле пустым, если лимита нет, или выберите, что будет после него.
field-amount-needed = Укажите, сколько включено, или 0.
field-currency-unknown-value = Такой валюты нет. Введите её трёхбуквенный код, например EUR, USD или RUB.
field-is-a-pass = Это абонемент. Выдайте его на странице участника, чтобы тот получил дни или часы.
field-not-a-pass = Этого абонемента больше нет в списке цен.
listed-pass = Это абонемент на дни или часы
listed-pass-days = Действует (дней)
listed-pass-valid = { $count ->
    [one] { $pass }, действует { $count } день
    [few] { $pass }, действует { $count } дня
   *[many] { $pass }, действует { $count } дней
}
listed-pass-hint = Сотрудники выдают его на странице участника. Если задан срок, количество можно не заполнять: тогда оно не ограничено.
pass-give-other = Выдать абонемент не из списка цен
check-no-rate = Участники бесплатно бронировали платные переговорные
check-no-rate-why = Без стандартной цены переговорные бесплатны для участников, у чьего тарифа или команды нет часов в переговорных.
check-set-rate = Задать цену
check-extra-without-plan = Ежемесячная услуга продолжается после окончания тарифа
review-prices = Эти цены меняются для новых бронирований, если время не включено.
review-without-plan = Без тарифа
review-total-of-team = Итого без налога, платит { $team }
price-now-and-next = Сейчас { $present }, затем { $next }. Оставьте поле пустым, чтобы сохранить обе цены.
price-is-invoiced = Плата за этот месяц уже выставлена. Первый месяц новой цены: { $month }.
beyond-unpriced = Часть времени забронирована до появления цены. Указанная здесь цена действует и для него.
price-day-amount = Не больше в день за одно бронирование (необязательно)
field-not-hourly = Это только для цены за час. Оставьте поле пустым.
field-below-hour = День не может стоить меньше часа.
field-above-day-amount = Это больше предельной цены дня. Сначала повысьте её у переговорной или в стандартной цене.
beyond-percent-off = Скидка в % (необязательно)
field-discount-unused = Эту скидку никто не получит. Выберите первый вариант в поле «Затем» или оставьте это поле пустым.
discount-desk = { $percent } % скидки на любой стол
discount-room = { $percent } % скидки на любую переговорную
discount-of-kinds = { $percent } % скидки ({ $kinds })
discount-then = затем { $discount }
rate-of-team = { $name }: { $discount }.
rate-more-teams = Других скидок команд: { $count }.
rates-agreed = Для отдельного бронирования сотрудники могут согласовать другую сумму.
included-more-at-own-price = сверх этого — по цене места
place-paid-beyond-plans = Её платят только внешние клиенты, а участники — сверх часов своего тарифа или команды. Со стандартной ценой за час её платят все.
