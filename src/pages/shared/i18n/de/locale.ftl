# The language's name and formats, in German. Model-translated: no native speaker has reviewed it.
# en/locale.ftl explains them.

language-name = Deutsch
csv-separator = ;
twelve-hour-regions = { "" }

## Dates
date-long = { $weekday }, { $day }. { $month }
date-long-american = { $weekday }, { $day }. { $month }
date-short = { $weekday }, { $day }. { $month }
date-short-american = { $weekday }, { $day }. { $month }
date-full = { $day }. { $month } { $year }
date-full-american = { $day }. { $month } { $year }
date-with-year = { $date } { $year }
date-with-year-american = { $date } { $year }
date-today = Heute
date-tomorrow = Morgen
midnight = Mitternacht
time-am = AM
time-pm = PM
length-hours = Std.
length-minutes = Min.
weekday-1 = Montag
weekday-2 = Dienstag
weekday-3 = Mittwoch
weekday-4 = Donnerstag
weekday-5 = Freitag
weekday-6 = Samstag
weekday-7 = Sonntag
weekday-1-short = Mo
weekday-2-short = Di
weekday-3-short = Mi
weekday-4-short = Do
weekday-5-short = Fr
weekday-6-short = Sa
weekday-7-short = So
month-1 = Januar
month-2 = Februar
month-3 = März
month-4 = April
month-5 = Mai
month-6 = Juni
month-7 = Juli
month-8 = August
month-9 = September
month-10 = Oktober
month-11 = November
month-12 = Dezember
month-1-short = Jan.
month-2-short = Feb.
month-3-short = März
month-4-short = Apr.
month-5-short = Mai
month-6-short = Juni
month-7-short = Juli
month-8-short = Aug.
month-9-short = Sept.
month-10-short = Okt.
month-11-short = Nov.
month-12-short = Dez.

## Cities that time zones are named after
city-athens = Athen
city-belgrade = Belgrad
city-brussels = Brüssel
city-copenhagen = Kopenhagen
city-lisbon = Lissabon
city-luxembourg = Luxemburg
city-moscow = Moskau
city-prague = Prag
city-rome = Rom
city-tashkent = Taschkent
city-tbilisi = Tiflis
city-vienna = Wien
city-warsaw = Warschau
city-yerevan = Eriwan
city-zurich = Zürich
