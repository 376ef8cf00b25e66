# Errors of a field. Model-translated: no native speaker has reviewed it.

field-until-before-start = Le dernier jour ne peut pas précéder le premier.
field-from-malformed = Saisissez une date, p. ex. 2027-05-03.
field-until-malformed = Saisissez une date, p. ex. 2027-05-03.
field-empty = Veuillez remplir ce champ.
field-too-long = Ce texte est trop long.
field-too-short = Ce texte est trop court.
field-malformed = Saisissez une valeur valide.
field-email-malformed = Saisissez une adresse e-mail valide, comme anna@example.com, avec des lettres latines sans accent avant le @.
field-expected-domain = Saisissez des domaines comme example.com, sans nom devant.
field-expected-line = Saisissez une seule ligne de texte, sans caractères de contrôle.
field-expected-amenity = Saisissez un seul équipement, sur une ligne, sans virgule ni point-virgule.
field-expected-tag = Utilisez des lettres (a–z), des chiffres, des espaces et des tirets, en commençant par une lettre, p. ex. salle calme.
field-expected-length = Utilisez au plus { $max } caractères.
field-expected-dates = Une série peut compter au plus { $max } dates. Choisissez une fin plus proche.
field-expected-number = Saisissez un nombre entier de { $min } à { $max }.
field-too-common = Ce mot de passe est trop courant. Quelques mots sans rapport entre eux font un mot de passe solide.
field-ambiguous = Plusieurs noms ne diffèrent que par leur graphie. Saisissez exactement l’un d’eux.
field-missing-field = Ce champ est obligatoire.
field-out-of-range = Cette valeur est hors limites.
field-email-own = C’est déjà votre adresse.
fields-marked = Aller à :
field-not-a-date = Saisissez une date qui existe, p. ex. 2027-05-03.
field-not-a-time = Saisissez une heure, p. ex. 09:30.
field-not-after-start = La fin doit être postérieure au début.
field-expected-items = Cette liste accepte au plus { $max } éléments.
js-unsaved = Pas encore enregistré
