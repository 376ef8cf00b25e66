# Rooms and meetings.

series-every-month = Chaque mois, à cette date
series-every-month-weekday = Chaque mois, ce jour de la semaine
series-months = { $count ->
    [1] Chaque mois
    *[other] Tous les { $count } mois
    }
series-monthly = { $months } le { $day ->
    [0] dernier jour
    *[other] { $day }
    }, jusqu’au { $until }
series-monthly-on = { $months } le { $day ->
    [0] dernier
    [1] 1er
    *[other] { $day }e
    } { $days }, jusqu’au { $until }
series-change = Modifier la série
series-change-hint = Ne remplissez que ce qui change. Si une date ne peut pas être modifiée, aucune ne l’est.
series-change-from = À partir de cette date
series-change-confirm = Modifier ces dates
series-unchanged = Sans changement
series-holiday = Annuler pour des congés
series-holiday-first = Premier jour d’absence
series-holiday-last = Dernier jour d’absence
series-holiday-confirm = Annuler ces dates
done-series-changed = Réservations modifiées
