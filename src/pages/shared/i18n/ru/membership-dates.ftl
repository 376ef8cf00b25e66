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

## Invitations
invite-first-day-hint = Оставьте пустым для дня регистрации. До первого дня действует тариф по умолчанию, а если его нет — ограничений нет.
