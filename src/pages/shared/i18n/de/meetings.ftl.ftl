undo-move-done = Zurückverschoben
