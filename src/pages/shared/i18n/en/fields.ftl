# Errors of a field.

field-until-before-start = The last day can't be before the first.
field-from-malformed = Enter a date, e.g. 2027-05-03.
field-until-malformed = Enter a date, e.g. 2027-05-03.
field-empty = Please fill in this field.
field-too-long = This is too long.
field-too-short = This is too short.
field-malformed = Enter a valid value.
field-email-malformed = Enter a valid email address, such as anna@example.com, with Latin letters before the @.
field-expected-domain = Enter domains such as example.com, without a name in front.
field-expected-line = Enter one line of text, without control characters.
field-expected-amenity = Enter one amenity, on one line, without commas or semicolons.
field-expected-tag = Use Latin letters, digits, spaces and hyphens, starting with a letter, e.g. quiet room.
field-expected-length = Use at most { $max } characters.
field-expected-dates = A series can have at most { $max } dates. Choose an earlier end.
field-expected-number = Enter a whole number from { $min } to { $max }.
field-too-common = This password is too common. A few unrelated words make a strong password.
field-ambiguous = Several names differ only in spelling. Enter one of them exactly.
field-missing-field = This field is required.
field-out-of-range = This value is out of range.
field-email-own = This is already your address.
fields-marked = Go to:
field-not-a-date = Enter a date that exists, e.g. 2027-05-03.
field-not-a-time = Enter a time of day, e.g. 09:30.
field-not-after-start = The end must be after the start.
field-expected-items = Keep this list to { $max } or fewer.
js-unsaved = Not saved yet
