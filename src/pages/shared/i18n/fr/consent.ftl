## What nobody pays for without having agreed to it

extras-lapse = Ces suppléments sont annulés avec la réservation.
display-book-elsewhere = Pour réserver cette salle, connectez-vous sur votre téléphone ou adressez-vous à l’accueil.
display-extend-elsewhere = Pour prolonger, ouvrez votre réservation sur votre téléphone ou adressez-vous à l’accueil.
seat-unavailable = Vous ne pouvez pas réserver pour cette adresse. Elle n’a peut-être pas de compte, ou la réservation coûterait de l’argent ou du temps inclus à cette personne. Demandez-lui de réserver elle-même.
