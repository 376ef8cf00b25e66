# Errors of a field. Model-translated: no native speaker has reviewed it.

field-until-before-start = El último día no puede ser anterior al primero.
field-from-malformed = Escriba una fecha, p. ej., 2027-05-03.
field-until-malformed = Escriba una fecha, p. ej., 2027-05-03.
field-empty = Rellene este campo.
field-too-long = El texto es demasiado largo.
field-too-short = El texto es demasiado corto.
field-malformed = Escriba un valor válido.
field-email-malformed = Escriba un correo válido, como anna@example.com, con letras latinas sin tildes antes de la @.
field-expected-domain = Escriba dominios como example.com, sin nombre delante.
field-expected-line = Escriba una sola línea de texto, sin caracteres de control.
field-expected-amenity = Escriba un solo elemento, en una línea, sin comas ni puntos y comas.
field-expected-tag = Use letras (a–z), dígitos, espacios y guiones, empezando por una letra, p. ej., sala tranquila.
field-expected-length = Use como máximo { $max } caracteres.
field-expected-dates = Una serie puede tener como máximo { $max } fechas. Elija una fecha final anterior.
field-expected-number = Escriba un número entero de { $min } a { $max }.
field-too-common = Esta contraseña es demasiado común. Unas cuantas palabras sin relación forman una contraseña segura.
field-ambiguous = Varios nombres solo se diferencian en la grafía. Escriba uno de ellos exactamente.
field-missing-field = Este campo es obligatorio.
field-out-of-range = Este valor está fuera del intervalo permitido.
field-email-own = Esta ya es su dirección.
fields-marked = Ir a:
field-not-a-date = Introduzca una fecha que exista, p. ej., 2027-05-03.
field-not-a-time = Introduzca una hora, p. ej., 09:30.
field-not-after-start = El final debe ser posterior al inicio.
field-expected-items = Esta lista admite como máximo { $max } elementos.
js-unsaved = Aún sin guardar
