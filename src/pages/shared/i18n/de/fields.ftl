# Errors of a field. Model-translated: no native speaker has reviewed it.

field-until-before-start = Der letzte Tag darf nicht vor dem ersten liegen.
field-from-malformed = Geben Sie ein Datum ein, z. B. 2027-05-03.
field-until-malformed = Geben Sie ein Datum ein, z. B. 2027-05-03.
field-empty = Bitte füllen Sie dieses Feld aus.
field-too-long = Die Eingabe ist zu lang.
field-too-short = Die Eingabe ist zu kurz.
field-malformed = Geben Sie einen gültigen Wert ein.
field-email-malformed = Geben Sie eine gültige E-Mail-Adresse wie anna@example.com ein, mit lateinischen Buchstaben ohne Umlaute vor dem @.
field-expected-domain = Geben Sie Domains wie example.com ein, ohne Namen davor.
field-expected-line = Geben Sie eine Zeile Text ohne Steuerzeichen ein.
field-expected-amenity = Geben Sie ein Ausstattungsmerkmal in einer Zeile ein, ohne Komma oder Semikolon.
field-expected-tag = Verwenden Sie Buchstaben (a–z), Ziffern, Leerzeichen und Bindestriche, beginnend mit einem Buchstaben, z. B. ruhiger raum.
field-expected-length = Verwenden Sie höchstens { $max } Zeichen.
field-expected-dates = Eine Serie kann höchstens { $max } Termine haben. Wählen Sie ein früheres Ende.
field-expected-number = Geben Sie eine ganze Zahl von { $min } bis { $max } ein.
field-too-common = Dieses Passwort ist zu verbreitet. Ein paar unzusammenhängende Wörter ergeben ein starkes Passwort.
field-ambiguous = Mehrere Namen unterscheiden sich nur in der Schreibweise. Geben Sie einen davon genau ein.
field-missing-field = Dies ist ein Pflichtfeld.
field-out-of-range = Dieser Wert ist zu groß oder zu klein.
field-email-own = Das ist bereits Ihre Adresse.
fields-marked = Gehe zu:
field-not-a-date = Geben Sie ein gültiges Datum ein, z. B. 2027-05-03.
field-not-a-time = Geben Sie eine Uhrzeit ein, z. B. 09:30.
field-not-after-start = Das Ende muss nach dem Beginn liegen.
field-expected-items = Diese Liste darf höchstens { $max } Einträge haben.
js-unsaved = Noch nicht gespeichert
