undo-move-done = Se ha devuelto a su lugar
