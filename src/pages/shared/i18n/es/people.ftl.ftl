take-back-booked = { $name } ha reservado su puesto: { $when }
take-back-somebody = Otro miembro
take-back-others = Puede recuperar los demás días.
