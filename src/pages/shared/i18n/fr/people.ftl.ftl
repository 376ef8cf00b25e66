take-back-booked = { $name } a réservé votre poste : { $when }
take-back-somebody = Un autre membre
take-back-others = Vous pouvez reprendre les autres jours.
