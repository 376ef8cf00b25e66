## The audit log entry and the problem of imports

kind-invited = Отправлено приглашение
kind-invitation-copied = Скопирована ссылка-приглашение
problem-invalid-file = Не удалось импортировать файл
problem-invalid-file-why = Проверьте файл и попробуйте снова. Ничего не изменилось.
