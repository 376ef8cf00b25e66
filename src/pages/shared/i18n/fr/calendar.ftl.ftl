field-monthly-date = Une série mensuelle garde son jour. Pour un autre jour, terminez cette série et répétez une réservation ce jour-là.
