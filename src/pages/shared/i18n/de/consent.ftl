## What nobody pays for without having agreed to it

extras-lapse = Diese Extras werden mit der Buchung storniert.
display-book-elsewhere = Um diesen Raum zu buchen, melden Sie sich auf Ihrem Handy an oder fragen Sie am Empfang.
display-extend-elsewhere = Zum Verlängern öffnen Sie Ihre Buchung auf dem Handy oder fragen Sie am Empfang.
seat-unavailable = Für diese Adresse können Sie nicht buchen. Vielleicht gibt es kein Konto, oder die Buchung würde die Person Geld oder Inklusivzeit kosten. Bitten Sie sie, selbst zu buchen.
