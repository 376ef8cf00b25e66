## The extras of a booking

row-extras = Доп. услуги
row-total = Итого
