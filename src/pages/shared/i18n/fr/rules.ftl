## Rules that are in each other's way, and the daily limits of rooms

rules-conflict = Personne ne pourrait réserver dans « { $place } ». Ces réglages excluent toute réservation : { $settings }.
rule-room-hours-per-day = Heures par jour, toutes salles confondues
means-room-hours = Un membre peut réserver { $count ->
        [one] { $count } heure
       *[other] { $count } heures
    } par jour, toutes salles confondues.
room-rule-daily = Un membre peut réserver { $count ->
        [one] { $count } heure
       *[other] { $count } heures
    } par jour dans cette salle.
room-rule-daily-alone = Une limite fixée ici ne compte que les heures dans cette salle.
room-rule-daily-together = Limiter l’ensemble des salles
room-rule-each = Appliquer à chaque salle séparément
room-rule-each-done = Enregistré pour chaque salle séparément
