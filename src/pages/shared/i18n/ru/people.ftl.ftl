take-back-booked = Ваш стол забронирован: { $name }, { $when }
take-back-somebody = другой участник
take-back-others = Остальные дни можно вернуть.
