## How an amount departs from the listed price

tariff-day = цена за день
tariff-agreed = по договорённости
tariff-percent-off = скидка { $percent } %
tariff-bookings = { $count ->
    [one] { $count } бронирование
    [few] { $count } бронирования
    [many] { $count } бронирований
   *[other] { $count } бронирования
}
tariff-with-cap = { $price }, не больше { $amount } в день за одно бронирование

## An amount that staff agree for a booking

agreed-amount = Согласованная сумма без налогов
agreed-amount-hint = Заменяет цену и не расходует включённое время. Для обычной цены оставьте поле пустым.
agreed-amount-of-dates-hint = За каждую дату, вместо цены. Для обычной цены оставьте поле пустым.
agreed-amount-set = Задать сумму
notice-amount-set = Сумма задана: { $name }, { $desk }, { $when }.
field-month-without-prices = В этом месяце у бронирований нет сумм.
problem-has-agreed-amount = Для этого бронирования согласована сумма
problem-has-agreed-amount-why = Она действует для этого времени и места. Чтобы изменить их, обратитесь к сотрудникам: они подтвердят сумму или введут новую.
kind-amount-agreed = Сумма согласована
kind-usual-price-given = Назначена обычная цена
check-kept-prices = У бронирований осталась цена, которой не дали бы нынешние правила
check-kept-amounts = { $amount } вместо { $usual }
