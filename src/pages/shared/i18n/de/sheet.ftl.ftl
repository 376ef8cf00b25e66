sheet-no-end-hint = Für eine Serie ohne Ende leeren Sie den letzten Tag.
