# Rooms and meetings.

series-every-month = Jeden Monat an diesem Datum
series-every-month-weekday = Jeden Monat an diesem Wochentag
series-months = { $count ->
    [1] Jeden Monat
    *[other] Alle { $count } Monate
    }
series-monthly = { $months } am { $day ->
    [0] letzten Tag
    *[other] { $day }.
    }, bis { $until }
series-monthly-on = { $months } am { $day ->
    [0] letzten
    *[other] { $day }.
    } { $days }, bis { $until }
series-change = Serie ändern
series-change-hint = Füllen Sie nur aus, was sich ändert. Lässt sich ein Termin nicht ändern, wird keiner geändert.
series-change-from = Ab diesem Termin
series-change-confirm = Diese Termine ändern
series-unchanged = Keine Änderung
series-holiday = Für einen Urlaub stornieren
series-holiday-first = Erster Urlaubstag
series-holiday-last = Letzter Urlaubstag
series-holiday-confirm = Diese Termine stornieren
done-series-changed = Buchungen geändert
