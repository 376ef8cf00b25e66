sheet-no-end-hint = Para una serie sin fin, borre su último día.
