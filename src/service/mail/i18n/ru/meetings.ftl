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
room-request = С этим адресом в { $brand } запросили переговорную. Если это были вы, подтвердите заявку в течение часа. До этого переговорная не удерживается.

    { $link }

    Сохраните письмо: по той же ссылке можно узнать решение и отменить бронь. Если это были не вы, ничего делать не нужно.
