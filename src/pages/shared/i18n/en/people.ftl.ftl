take-back-booked = { $name } has booked your desk: { $when }
take-back-somebody = Another member
take-back-others = You can take back the other days.
