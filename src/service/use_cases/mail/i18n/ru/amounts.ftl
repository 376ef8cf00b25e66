## The amount of a booking

row-amount = Сумма
row-amount-of-date = Сумма за эту дату
amount-included = Включено
amount-net = { $amount } без налогов
amount-of-team = { $amount } без налогов, в счёте вашей команды
amount-unpriced = Часть этого времени не включена. Цены у неё пока нет, но за неё могут выставить счёт.
amount-with-sign = { $amount } { $sign }
amount-with-code = { $amount } { $code }
amount-decimal-mark = ,
tariff-day = цена за день
tariff-agreed = по договорённости
tariff-percent-off = скидка { $percent } %
