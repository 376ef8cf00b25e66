## Issued invoices

invoice-now = Выставить счёт
invoice-back = Назад
invoices-issued = Счета
invoices-none = Счетов пока нет.
invoice-numbered = Счёт { $number }
credit-note-numbered = Счёт на возврат { $number }
invoice-dates = Дата: { $date } · оплатить до: { $due }
invoice-is-net = Суммы без налога. Налог добавляется в счёте, который вам пришлют.
invoice-covers = За какое время
invoice-covers-usual = Всё, что вошло бы в счёт за этот месяц
invoice-covers-until = Всё по { $month } включительно
invoice-gets-number = Он получит номер { $number }.
invoice-is-final = Выставленный счёт изменить нельзя. Его исправляет следующий.
invoice-preview-again = Обновить предпросмотр
invoice-issue = Выставить этот счёт
credit-note-issue = Выставить счёт на возврат
invoice-issued = Счёт выставлен. Выгрузите его в бухгалтерскую программу: отправит его она.
invoice-nothing-due = Всё, что причитается, уже есть в счетах.
invoice-no-address = В нём нет почтового адреса. Если адрес нужен, добавьте его сначала: получатель выставленного счёта не меняется.
invoice-team-hint = Позиции участников попадают в счёт команды, только если на её странице указано, что она за них платит.
invoice-unpriced = Строк без цены, которые остаются в черновике: { $count }.
invoice-never-changes = Он не меняется. Если в нём ошибка, исправьте бронирование или тариф либо добавьте скидку и выставьте новый счёт. Он есть и в файле своего месяца:
invoice-not-sent = Mesto не отправляет его и не учитывает оплату. Загрузите его файл в бухгалтерскую программу: она делает и то и другое.
invoice-issued-early = Счёт уже выставлен
invoice-left = Осталось выставить
invoices-early = Выставлено до закрытия: { $count }
invoices-without-early = Без счетов, выставленных до закрытия
export-invoices = Выгрузить счета
export-other-formats = Другие форматы
export-lacking = { $file }, кроме вводимых вручную: { $count }
field-program-lacks-invoices = В файле не было бы счетов, которые ваша программа не может загрузить. Они названы в списке для проверки.
field-total-changed = Счёт изменился. Проверьте его ещё раз, прежде чем выставлять.
field-date-invoiced-elsewhere = За этот месяц счета выставляла прежняя программа. Выберите более позднюю дату.
field-number-prefix-wrong-year = В прошлом году есть открытый месяц, и его счета получили бы этот год. Сначала закройте его или напишите {"{"}year{"}"} вместо года.
problem-nothing-to-invoice = Выставлять нечего
problem-nothing-to-invoice-why = Всё начисленное уже есть в счетах.
problem-already-invoiced = За этот месяц уже выставлен счёт
problem-already-invoiced-why = Поэтому его валюту не изменить, и он не может считаться выставленным в другой программе.
kind-invoice-issued = Выставлен счёт
check-credited-twice = Плата возвращается вдобавок к скидке
check-credited-twice-why = Если скидка была за те же дни, они возвращаются дважды.
check-show-credit = Показать скидку
review-fee-not-paid-by-team = Плата за { $month } не попадёт в счёт команды: за целый месяц платит тот, кто платит в его первый день. Чтобы платила команда, начните и команду, и участие в ней с 1-го числа.
erase-invoices-kept-years = Имя и реквизиты остаются в счетах для бухгалтерии. Срок хранения, лет: { $count }.
erase-invoices-kept-days = Имя и реквизиты остаются в счетах. Срок хранения, дней: { $count }.

## Moving in

invoicing-moving-in = Прежняя программа
moving-in-question = По какой день плату выставляла прежняя программа?
moving-in-hint = Нынешним и импортированным участникам Mesto начисляет плату со следующего дня. Если другой программы не было, пропустите.
moving-in-why = Некоторые участники пришли раньше этого месяца. То, что выставила другая программа, здесь повторно не начисляется.
moving-in-is = Прежняя программа выставила плату по { $date }
moving-in-none = Нет: всю плату выставляет Mesto
import-field-billing-name = Имя в счетах
import-field-billing-address = Адрес для счетов
import-field-billing-postcode = Индекс
import-field-billing-city = Город
import-field-billing-country = Страна
import-field-vat-number = Номер НДС
import-field-billing-reference = Ссылка в счетах
import-unread-columns = Не импортируется: { $headers }.

## Offices

offices = Офисы
office-team = Или команда, которая его арендует
office-team-hint = Её участники входят и бронируют его бесплатно, а цена за месяц попадает в счёт команды. Задайте её в разделе «Цена».
field-team-conflict = Укажите либо участника, либо команду.
problem-rented-by-month = Эта комната сдаётся помесячно
problem-rented-by-month-why = Почасовой цены у неё нет. Сотрудники могут забронировать её за согласованную сумму.
kind-office-changed = Изменена аренда офиса

## Notice

notice = Завершить членство
notice-earliest = Не раньше: { $date }.
notice-why = Плата начисляется по этот день, а более поздние бронирования отменяются. Сотрудники получат уведомление, и отменить его могут только они.
notice-give = Подтвердить
erase-ends-membership = Членство закончится вместе с учётной записью. За этот месяц или до назначенного последнего дня нужно заплатить, и сотрудники получат уведомление.
notice-given = Уведомление принято. Ваш последний день: { $date }.
problem-notice-too-early = Так рано членство завершить нельзя
problem-notice-too-early-why = Выберите конец этого месяца или более поздний день, но не внутри фиксированного срока.
problem-already-leaving = Последний день членства уже назначен
problem-already-leaving-why = Изменить его могут только сотрудники.
problem-fixed-term = У вашего тарифа фиксированный срок
problem-fixed-term-why = Попросите сотрудников завершить его или удалить вашу учётную запись.
kind-notice-email-due = Владельцу сообщено об уходе

## A new member

new-member = Новый участник
new-member-invite = Отправить по почте ссылку для выбора пароля
new-member-add = Добавить участника
new-member-add-and-invoice = Добавить и выставить счёт
