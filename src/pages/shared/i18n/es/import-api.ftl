## The audit log entry and the problem of imports

kind-invited = Invitación enviada
kind-invitation-copied = Enlace de invitación copiado
problem-invalid-file = No se puede importar el archivo
problem-invalid-file-why = Revise el archivo e inténtelo de nuevo. No se ha cambiado nada.
