undo-move-done = Перенос отменён
