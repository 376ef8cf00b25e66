## Shared parts: the picker, tables and the message with Undo

picker-placeholder = Имя или почта
picker-nobody = Никого не нашлось
field-unknown-person = По этому имени никого не нашлось. Попробуйте адрес почты.
field-several-people = Подходит несколько человек. Уточните имя или введите адрес почты.
field-other-kind = Вы изменили тип. Выберите из списка ещё раз.
table-range = { $first }–{ $last } из { $total }
table-previous = Назад
table-next = Дальше
notice-undo = Вернуть как было
notice-close = Закрыть

## The directory

phone = Телефон
import-field-phone = Телефон
people-find = Найти участника
people-erased = Удалённый аккаунт
people-no-password = Без входа
people-incomplete = Поиск идёт только по первым 100 000 аккаунтов.
people-total = Всего: { $count }
people-without-plan = Без тарифа: { $count }
people-suspended = Доступ закрыт: { $count }
people-select-all = Выбрать всех на этой странице
people-selected = Выбрано
people-cancel-bookings = Также отменить их предстоящие брони
people-cancel-is-final = Эти брони нельзя будет вернуть.
people-suspend-selected = Закрыть доступ выбранным
people-plan-set = Тариф изменён на «{ $plan }». Участников: { $count }.
people-were-suspended = Доступ закрыт. Участников: { $count }.
people-were-admitted = Доступ открыт. Участников: { $count }.
people-not-changed = Не удалось изменить: { $count }.

## A member's page

person-book = Забронировать
person-book-in = Забронировать: { $space }
person-no-bookings = Броней нет.
person-past = Недавние брони
person-all-bookings = Все брони
person-history = История
person-all-history = Вся история
person-booked = Забронировано { $booked }
person-booked-and-left = Забронировано { $booked }, осталось { $left }
person-desk = Закреплённый стол
person-note = Заметка для сотрудников
person-note-hint = Её видят только сотрудники. До 500 символов.
person-email-hint = Новый адрес нужно будет подтвердить, а на старый придёт уведомление.
person-email-hint-no-mail = Новый адрес нужно будет подтвердить.
person-email-admin = Администраторы меняют адрес в своём профиле.
person-access = Доступ
person-suspend-why = Все сеансы завершатся, бронировать будет нельзя. API-токены, заявки в листе ожидания и брони гостей будут отменены.
person-cancel-bookings = Также отменить предстоящие брони ({ $count })
person-erase-why = Имя, почта, телефон и заметка будут удалены, а предстоящие брони отменены. Прошлые брони останутся без имени. Это нельзя отменить.
person-erase-sure = Да, удалить этот аккаунт навсегда
field-sure-missing-field = Поставьте галочку для подтверждения.
person-saved = { $name }: данные сохранены.
person-email = { $name }: новый адрес { $value }.
person-plan = { $name }: тариф изменён на «{ $value }».
person-role = { $name }: роль изменена на «{ $value }».
person-role-unverified = { $name }: роль изменена на «{ $value }». Адрес не подтверждён, его мог зарегистрировать кто-то другой.
person-suspended = { $name }: доступ закрыт. Брони сохранены.
person-suspended-and-cancelled = { $name }: доступ закрыт, брони отменены. «Вернуть как было» восстановит только доступ.
person-admitted = { $name }: доступ открыт.
person-erased = { $name }: аккаунт удалён.
person-factor-off = Двухфакторная защита отключена. { $name } теперь может войти только с паролем.
settings-front-desk = Разрешить ресепшену искать всех участников и открывать их страницы
kind-phone-changed = Телефон изменён
kind-note-changed = Заметка изменена
kind-check-in-undone = Отметка о приходе снята

## Invitations, the welcome and a new address

invite-emailed = Приглашение отправлено на { $email }.
welcome = Добро пожаловать в { $brand }
welcome-by-name = { $name }, добро пожаловать в { $brand }
welcome-why = Задайте пароль, и можно бронировать первый стол.
welcome-shown = Показывать моё имя коллегам
welcome-start = Начать
email-change = Изменить почту
email-new = Новая почта
email-new-hint = Мы отправим туда ссылку. Адрес изменится после подтверждения.
email-change-sent = Мы отправили ссылку на { $email }. Она действует 24 часа.
email-not-sent = Почта здесь не настроена, поэтому ссылка не придёт. Обратитесь к администратору.
nav-home = Главная
take-back-booked = Ваш стол забронирован: { $name }, { $when }
take-back-somebody = другой участник
take-back-others = Остальные дни можно вернуть.
person-revoke = Старый адрес был чужим: завершить сеансы и удалить пароль
people-bookings-cancelled = Их брони отменены. «Вернуть как было» восстановит только доступ.
usage-no-member = Без участника
block-desks = Столы (несколько: с Shift или Ctrl)
email-change-send = Отправить ссылку для подтверждения
email-change-confirm = { $email } станет адресом учётной записи «{ $name }». Если это не вы, закройте страницу.
email-change-done = Ваш адрес теперь { $email }.
field-has-account = У этого адреса уже есть учётная запись. Найдите её в разделе «Люди».

# The result of sending invitations to the selected members
invited-sent = Отправлено приглашений: { $count }.
invited-sent-no-mail = Создано приглашений: { $count }. Почта не настроена, поэтому они не придут.
invited-none = Приглашения не отправлены.
invited-nobody-selected = Сначала выберите, кого пригласить.
invited-already = Уже приглашены: { $count }. Приглашение можно отправить снова, когда оно истечёт, через { $days } дн. после отправки. До этого ссылку можно скопировать на странице участника.
invited-can-sign-in = Уже могут войти: { $count }.
invited-inactive = Доступ закрыт или аккаунт удалён: { $count }.
people-paused = На паузе
people-has-left = Членство окончено

admit = Допустить
admit-take-back = Отозвать допуск
admit-done = { $name }: допуск выдан.
admit-taken-back = { $name }: допуск отозван.
admission = Допуск
admission-hint = Без допуска человек не откроет дверь, не получит инструкцию для входа и не увидит имён. Платную бронь нужно одобрить. Тариф по умолчанию начисляется со дня допуска.
admission-back-hint = Если отозвать допуск, будущие брони никого не впустят и ничего не будут стоить. Плата за собственный тариф и место начисляется, пока вы их не завершите.
standing-waiting = Ждёт допуска с { $date }.
standing-taken-back = Отозван { $date }.
standing-by-link = Выдан { $date } по ссылке для вступления.
standing-by-invitation = Выдан { $date } по приглашению.
standing-by-address = Выдан { $date } по подтверждённому адресу.
standing-by-upgrade = Выдан { $date } как прежнему участнику.
standing-by-staff = Выдан { $date } сотрудником.
newcomers-waiting = Ждут допуска: { $count }
newcomers-joined = Вступили по ссылке за неделю: { $count }
newcomers-all = Показать всех
newcomer-unverified = Адрес не подтверждён
people-admitted = С допуском
people-not-admitted = Без допуска
people-strangers = Без допуска: { $count }
people-now-admitted = Допущено: { $count }.
people-now-strangers = Допуск отозван: { $count }.
request-admits = У этого человека нет допуска. Одобрение его выдаст.
home-not-admitted = Сотрудники ещё не выдали вам допуск. Бесплатные места уже можно бронировать; платная бронь ждёт одобрения. После допуска в ваших бронях появится инструкция для входа.
arrival-stranger = Сотрудники ещё не выдали вам допуск. До этого попросите их впустить вас.
arrival-stranger-why = У этого человека нет допуска: он не откроет дверь и не получит инструкцию для входа.
problem-not-admitted = У вас нет допуска
problem-not-admitted-why = Обратитесь на ресепшен. Это станет возможно после допуска.
token-last-used = использован { $date }
token-unused = использований не отмечено
attention-token = Ваш токен API { $name } истекает в течение недели
settings-front-desk-amounts = Разрешить ресепшену отменять плату за бронь и договариваться о сумме, пока месяц не закрыт
kind-admission-changed = Допуск выдан или отозван
kind-newcomer-email-due = Владельцу сообщено о новичке
kind-api-token-expiring = Токен API скоро истечёт
