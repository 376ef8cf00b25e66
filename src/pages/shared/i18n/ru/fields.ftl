# Errors of a field.

field-until-before-start = Последний день не может быть раньше первого.
field-from-malformed = Укажите дату, например 2027-05-03.
field-until-malformed = Укажите дату, например 2027-05-03.
field-empty = Заполните это поле.
field-too-long = Слишком длинно.
field-too-short = Слишком коротко.
field-malformed = Здесь ошибка.
field-email-malformed = Укажите один адрес почты, например anna@example.com; до знака @ — латиницей.
field-expected-domain = Укажите домены, например example.com, без имени в начале.
field-expected-line = Нужна одна строка текста без управляющих символов.
field-expected-amenity = Укажите одно удобство в одну строку, без запятых и точек с запятой.
field-expected-tag = Только латинские буквы, цифры, пробелы и дефисы, в начале — буква, например quiet room.
field-expected-length = Слишком длинно. Наибольшее число символов: { $max }.
field-expected-dates = Слишком много дат в серии. Максимум: { $max }. Выберите более раннее окончание.
field-expected-number = Введите целое число от { $min } до { $max }.
field-too-common = Этот пароль слишком распространён. Хорошо подойдут несколько не связанных между собой слов.
field-ambiguous = Несколько названий отличаются только написанием. Укажите одно из них точно.
field-missing-field = Это поле обязательно.
field-out-of-range = Недопустимое значение.
field-email-own = Это уже ваш адрес.
fields-marked = Перейти:
field-not-a-date = Введите существующую дату, например 2027-05-03.
field-not-a-time = Введите время, например 09:30.
field-not-after-start = Конец должен быть позже начала.
field-expected-items = Слишком длинный список. Наибольшее число пунктов: { $max }.
js-unsaved = Ещё не сохранено
