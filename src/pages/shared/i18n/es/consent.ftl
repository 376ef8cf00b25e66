## What nobody pays for without having agreed to it

extras-lapse = Estos extras se cancelan con la reserva.
display-book-elsewhere = Para reservar esta sala, inicie sesión en su móvil o pregunte en recepción.
display-extend-elsewhere = Para prolongar, abra su reserva en el móvil o pregunte en recepción.
seat-unavailable = No puede reservar para esta dirección. Quizá no tenga cuenta, o la reserva le costaría dinero o tiempo incluido a esa persona. Pídale que reserve por su cuenta.
