field-monthly-date = A monthly series keeps its day. For another day, end this series and repeat a booking on that day.
