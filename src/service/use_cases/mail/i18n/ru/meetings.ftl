# Emails about meetings.

requested-subject = Заявка получена
requested = Эту бронь должен одобрить сотрудник. До решения время остаётся за вами, о решении придёт отдельное письмо.
approved-subject = Заявка одобрена
approved = Заявка одобрена, бронь подтверждена.
declined-subject = Заявка отклонена
declined = Заявка отклонена, время больше не удерживается.
request-expired-subject = Срок заявки истёк
request-expired = Заявку не одобрили до её начала, поэтому брони нет.
meeting-invited-subject = Приглашение
meeting-invited = Вас пригласили на встречу.
meeting-changed-subject = Встреча обновлена
meeting-changed = Встреча, на которую вас пригласили, обновлена. Актуальные данные:
meeting-cancelled-subject = Приглашение отменено
meeting-cancelled = Вас больше не ждут на этой встрече.
meeting-cancelled-for-all = Эта встреча отменена.
meeting-pending = Переговорная ещё не одобрена.
footer-to-attendee = Вы получили это письмо, потому что вас пригласили на встречу в { $brand }.
staff-request-subject = Заявка ждёт вашего решения
staff-request-action = Открыть заявки
staff-request = Поступила заявка на { $place }: { $when }. Если её не одобрить, она истечёт в момент начала.

    { $link }
visitor-arrived-subject = Ваш посетитель пришёл
visitor-arrived-action = Мои брони
visitor-arrived = Вас ожидает посетитель: { $name }.

    { $link }
room-request-subject = Подтвердите заявку на переговорную
room-request-action = Подтвердить заявку
room-request = С этим адресом в { $brand } запросили переговорную. Если это были вы, подтвердите заявку в течение часа. До этого переговорная не удерживается.{ $about }

    { $link }

    Сохраните письмо: по той же ссылке можно узнать решение и отменить бронь. Если это были не вы, ничего делать не нужно.
footer-to-requester = Вы получили это письмо, потому что для вас запросили место в { $brand }. Если вы подали заявку сами, отметиться или отменить её можно по ссылке из первого письма.
open-invitation = Принять, отклонить или отметиться
open-former-invitation = Открыть приглашение
footer-to-outsider = Вы получили это письмо, потому что вас пригласили на встречу в { $brand }. По той же ссылке можно отказаться от таких писем.
row-description = Описание
row-address = Адрес
row-arrival = Как попасть внутрь
row-approved-as = Остаётся за вами
row-affected = Относится к
row-series = Серия
row-other-date = Исключение
row-cancelled-date = Кроме
series-dates = { $count ->
    [one] { $count } дата
    [few] { $count } даты
   *[many] { $count } дат
}
series-this-date = только этой дате
series-from-this-date = датам начиная с этой: { $count }
series-until = впереди { $dates }, до { $date }
attendees-not-emailed = Участников, которым письмо могло не уйти: { $count }. Исчерпан дневной лимит внешних адресов, ваш адрес не подтверждён или они отказались от приглашений. Сообщите им сами.
change-declined-subject = Изменение не одобрено
change-declined = Изменение отклонено или не рассмотрено вовремя. Бронь остаётся такой, какой была одобрена:
staff-change-subject = Изменение ждёт вашего решения
staff-change-action = Открыть заявки
staff-change = Бронь просят изменить на { $place }: { $when }. Без вашего одобрения она останется прежней.

    { $link }
staff-answers-subject = В одобренной брони изменились ответы
staff-answers-action = Посмотреть изменения
staff-answers = После одобрения изменились ответы для { $place }: { $when }. Бронь остаётся одобренной.

    { $link }
attendee-declined-subject = Отказ: { $name }, { $when }
attendee-declined-action = Посмотреть, кто придёт
attendee-declined = Участник { $name } не придёт на вашу встречу: { $when }.

    { $link }
series-declined-subject = Отказ: { $name }, несколько дат
series-declined-action = Посмотреть, кто придёт
series-declined = Участник { $name } не придёт на вашу встречу во все даты начиная с этой: { $when }.

    { $link }
row-contact = Вопросы
footer-to-customer = Вы получили это письмо из-за вашей брони в { $brand }. Не передавайте ссылку другим: по ней видно, как войти, и можно отметиться или отменить бронь.
