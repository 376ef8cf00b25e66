# Series.

series-months = { $count ->
    [1] Chaque mois
    *[other] Tous les { $count } mois
    }
series-monthly = { $months } le { $day ->
    [0] dernier jour
    *[other] { $day }
    }
series-monthly-on = { $months } le { $day ->
    [0] dernier
    [1] 1er
    *[other] { $day }e
    } { $days }
series-weekly = { $count ->
    [1] Chaque semaine ({ $days })
   *[other] Toutes les { $count } semaines ({ $days })
}
series-daily = { $count ->
    [1] Chaque jour
   *[other] Tous les { $count } jours
}
series-daily-on = { $count ->
    [1] Chaque { $days }
   *[other] Tous les { $count } jours ({ $days })
}
weekday = { $day ->
    [1] lundi
    [2] mardi
    [3] mercredi
    [4] jeudi
    [5] vendredi
    [6] samedi
   *[7] dimanche
}
series-rule-until = { $rule }, jusqu’au { $until }
row-repeats = Répétition
row-former = Auparavant
reply-by-link = Merci de répondre par le lien. Une réponse depuis votre agenda ne parvient pas à l’organisateur.
series-updated-subject = Série mise à jour
series-updated = Cet e-mail met à jour l’événement récurrent de votre agenda.
series-skipped-subject = Une date est sautée
series-skipped = Une date de votre série n’a pas pu être réservée. Les autres sont maintenues. Si cela devient possible, Mesto la réserve et vous prévient.
series-skipped-to-attendee = Une date de cette réunion n’aura pas lieu. Les autres sont maintenues.
series-interrupted-subject = La série est interrompue
series-interrupted = Les prochaines dates de votre série ne peuvent pas être réservées pour l’instant. Mesto continue d’essayer et vous préviendra. La page de la série en dit plus.
series-interrupted-to-attendee = Les prochaines dates de cette réunion ne sont pas réservées pour l’instant. Vous recevrez un e-mail à la reprise.
series-returned-subject = Des dates sont finalement réservées
series-returned = Des dates qui n’avaient pas pu être réservées ont finalement lieu. Cet e-mail les remet dans votre agenda.
series-stopped-subject = La série prend fin
series-stopped = Aucune autre date de cette série ne sera réservée.
skip-reason = { $code ->
    [closed] fermé
    [outside_opening_hours] en dehors des horaires
    [slot_taken] déjà réservé
    [buffer_required] trop proche d’une autre réservation
    [desk_blocked] bloqué
    [desk_inactive] hors service
    [user_already_booked] vous avez une autre réservation
    [amount_exceeded] le prix a augmenté
    [quota_exceeded] au-delà de votre limite ou quota
    [not_in_plan] vous n’avez pas de formule à cette date
    [space_closed] l’espace ne prend pas de réservations
    [over_capacity] la salle est trop petite
   *[other] les règles ne le permettent pas
}
stop-reason = { $code ->
    [no_shows] Personne n’a confirmé son arrivée trois fois de suite.
    [not_in_plan] Votre abonnement ne comprend plus cette place.
    [desk_removed] Cette place a été retirée.
   *[other] Votre compte est suspendu.
}
staff-series-subject = Une série attend votre décision
staff-series-action = Ouvrir les demandes
staff-series = Quelqu’un a demandé { $place } de façon récurrente, à partir de { $when }. Sans votre approbation, chaque date expire à son début.
series-handed-over-subject = Une série est transmise
series-handed-over = Un autre membre organise désormais cette série. Cet e-mail retire ses prochaines dates de votre agenda.
