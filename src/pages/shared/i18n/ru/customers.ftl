# Outside customers

customers = Внешние клиенты
customers-why = Люди без аккаунта, которые бронировали у вас. Чтобы забронировать для такого клиента, выберите в форме брони «Для внешнего клиента».
customers-none = Клиенты не найдены.
customer-find = Имя или адрес
customer-last = Последняя бронь
customer-last-booking = последняя бронь: { $date }
customer-new = Новый клиент
customer-known = Бронь войдёт в счёт уже известного клиента: { $name }.
customer-another = Это другой клиент, с отдельным счётом
customer-gets-link = Клиент получит письмо со ссылкой, чтобы отметиться. По ссылке видны название и повестка.
customer-no-link = Клиент не получит ссылку по почте, поэтому бронь сохранится, даже если никто не отметится.
customer-no-mail-server = Почта здесь не настроена, поэтому ссылка до клиента не дойдёт, а бронь сохранится, даже если никто не отметится.
customer-correct = Исправить имя или адрес
undelivered = Письмо не доставлено
undelivered-to = Письмо не доставлено: { $name }
undelivered-advice = Проверьте адрес или свяжитесь другим способом.
customer-correct-why = В серии это относится ко всем датам. На новый адрес придёт подтверждение, а ссылка, отправленная на старый, перестанет работать.
customer-correct-why-no-mail = В серии это относится ко всем датам.
customer-all-bookings = Страница клиента
customer-change-hint = Брони клиента тоже изменятся. На новый адрес придут подтверждения, а ссылки, отправленные на старый, перестанут работать.
customer-change-hint-no-mail = Брони клиента тоже изменятся.
customer-merge = Объединить с другим клиентом…
customer-merge-title = { $name }: объединить с другим клиентом
customer-merge-why = Выбранный клиент останется и получит брони и услуги всех открытых месяцев. Закрытые счета не изменятся. Отменить это нельзя.
customer-merge-into = Оставить клиента { $name }
customer-erase = Удалить клиента…
customer-erase-why = Будущие брони отменятся без письма. Имя и адрес останутся только в счетах, пока настройки сохраняют там имена. Отменить это нельзя.
customer-erase-confirm = Удалить навсегда
admin-done-customer-erased = Клиент удалён.
admin-done-customer-merged = Клиенты объединены.
kind-customer-changed = Внешний клиент исправлен
kind-customers-merged = Внешние клиенты объединены
kind-customer-erased = Внешний клиент удалён
override-displaces = На это время здесь есть серия: { $name } ({ $rule }). Если вы забронируете, она пропустит эту дату.

# The page of a customer's link

customer-questions = Есть вопросы? Напишите на
customer-cancel = Отменить бронь
customer-cancel-date = Отменить эту дату
customer-cancel-confirm = Да, отменить
