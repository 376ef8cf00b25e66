## The audit log entry and the problem of imports

kind-invited = Invitation envoyée
kind-invitation-copied = Lien d’invitation copié
problem-invalid-file = Le fichier ne peut pas être importé
problem-invalid-file-why = Vérifiez le fichier et réessayez. Rien n’a été modifié.
