## Rules that are in each other's way, and the daily limits of rooms

rules-conflict = Nobody could book in “{ $place }”. These settings rule out every booking: { $settings }.
rule-room-hours-per-day = Daily hours in all rooms together
means-room-hours = A member can book { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    } a day in all rooms together.
room-rule-daily = A member can book { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    } a day in this room.
room-rule-daily-alone = A limit set here counts only the hours in this room.
room-rule-daily-together = Limit all rooms together
room-rule-each = Apply to each room separately
room-rule-each-done = Saved for each room separately
