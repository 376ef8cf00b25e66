undo-move-done = Déplacement annulé
