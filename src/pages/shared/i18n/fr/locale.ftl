# The language's name and formats, in French. Model-translated: no native speaker has reviewed it.
# en/locale.ftl explains them.

language-name = Français
csv-separator = ;
twelve-hour-regions = { "" }

## Dates
date-long = { $weekday } { $day ->
    [1] 1er
   *[other] { $day }
} { $month }
date-long-american = { $weekday } { $day ->
    [1] 1er
   *[other] { $day }
} { $month }
date-short = { $weekday } { $day ->
    [1] 1er
   *[other] { $day }
} { $month }
date-short-american = { $weekday } { $day ->
    [1] 1er
   *[other] { $day }
} { $month }
date-full = { $day ->
    [1] 1er
   *[other] { $day }
} { $month } { $year }
date-full-american = { $day ->
    [1] 1er
   *[other] { $day }
} { $month } { $year }
date-with-year = { $date } { $year }
date-with-year-american = { $date } { $year }
date-days = { $days } { $month }
date-days-american = { $days } { $month }
date-today = Aujourd’hui
date-tomorrow = Demain
midnight = minuit
time-am = AM
time-pm = PM
length-hours = h
length-minutes = min
weekday-1 = lundi
weekday-2 = mardi
weekday-3 = mercredi
weekday-4 = jeudi
weekday-5 = vendredi
weekday-6 = samedi
weekday-7 = dimanche
weekday-1-short = lun.
weekday-2-short = mar.
weekday-3-short = mer.
weekday-4-short = jeu.
weekday-5-short = ven.
weekday-6-short = sam.
weekday-7-short = dim.
month-1 = janvier
month-2 = février
month-3 = mars
month-4 = avril
month-5 = mai
month-6 = juin
month-7 = juillet
month-8 = août
month-9 = septembre
month-10 = octobre
month-11 = novembre
month-12 = décembre
month-1-full = janvier
month-2-full = février
month-3-full = mars
month-4-full = avril
month-5-full = mai
month-6-full = juin
month-7-full = juillet
month-8-full = août
month-9-full = septembre
month-10-full = octobre
month-11-full = novembre
month-12-full = décembre
month-1-short = janv.
month-2-short = févr.
month-3-short = mars
month-4-short = avr.
month-5-short = mai
month-6-short = juin
month-7-short = juil.
month-8-short = août
month-9-short = sept.
month-10-short = oct.
month-11-short = nov.
month-12-short = déc.

## Cities that time zones are named after
city-algiers = Alger
city-brussels = Bruxelles
city-dubai = Dubaï
city-lisbon = Lisbonne
city-london = Londres
city-moscow = Moscou
city-reunion = La Réunion
city-vienna = Vienne
city-warsaw = Varsovie
