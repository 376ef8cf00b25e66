## The amount of a booking

row-amount = Сумма
row-amount-of-dates = { $count ->
    [1] Сумма за эту дату
   *[other] Сумма за эти даты ({ $count })
}
row-amount-to-come = { $count ->
    [1] Сумма за предстоящую дату
   *[other] Сумма за предстоящие даты ({ $count })
}
amount-nothing = Платить не нужно
amount-still-counts = Платить не нужно. Время всё равно считается использованным.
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
