## The audit log entry and the problem of imports

kind-invited = Einladung gesendet
kind-invitation-copied = Einladungslink kopiert
problem-invalid-file = Die Datei kann nicht importiert werden
problem-invalid-file-why = Prüfen Sie die Datei und versuchen Sie es erneut. Es wurde nichts geändert.
