## Dated changes in the audit log
history-of = { $name }: { $terms }
history-from = { $what } с { $from }
history-from-until = { $what } с { $from } по { $until }
history-last-day = Последний день — { $date }
history-resumed = Членство продолжается
history-team = Команда { $team }
history-desk = Стол { $desk } закреплён
history-desk-withdrawn = Стол { $desk } не закреплён
history-desk-changed = Закрепление стола { $desk } изменено
history-no-dates = Без первого и последнего дня
kind-membership-paused = Членство приостановлено
kind-membership-resumed = Членство возобновлено
kind-membership-updated = Членство обновлено автоматически

## Invitations
invite-first-day-hint = Оставьте пустым для дня регистрации. До первого дня действует тариф по умолчанию, а если его нет — ограничений нет.

## Who joins and leaves
turnover = Кто приходит и уходит
turnover-months = { $month } и { $next }
turnover-joins = Начнёт: { $date }
turnover-joined = Начало: { $date }
turnover-returns = Вернётся: { $date }
turnover-returned = Возвращение: { $date }
turnover-pauses = Пауза: { $date }
turnover-leaves = Уйдёт: { $date }
turnover-left = Уход: { $date }
turnover-more = Показать ещё { $count }
turnover-unlisted = Не показано: { $count }
