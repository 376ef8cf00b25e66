undo-move-done = Moved back
