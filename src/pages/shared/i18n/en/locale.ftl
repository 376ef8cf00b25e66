# The language's name and formats.
#
# A translation may add two kinds of messages that English lacks:
# - month-5-alone, where a month without a day differs from month-5-short;
# - city-new-york, for the city that a time zone is named after.

# The language's own name, as plain text on one line.
language-name = English
# What Excel expects between the columns of a CSV file: a semicolon where the comma is the decimal mark.
csv-separator = ,
# The regions of Accept-Language, separated by spaces, that get the 12-hour clock and the -american dates. { "" } for none.
twelve-hour-regions = US

## Dates
date-long = { $weekday }, { $day } { $month }
date-long-american = { $weekday }, { $month } { $day }
date-short = { $weekday }, { $day } { $month }
date-short-american = { $weekday }, { $month } { $day }
date-full = { $day } { $month } { $year }
date-full-american = { $month } { $day }, { $year }
date-with-year = { $date } { $year }
date-with-year-american = { $date }, { $year }
date-days = { $days } { $month }
date-days-american = { $month } { $days }
date-today = Today
date-tomorrow = Tomorrow
midnight = midnight
time-am = AM
time-pm = PM
length-hours = h
length-minutes = min
weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday
weekday-1-short = Mon
weekday-2-short = Tue
weekday-3-short = Wed
weekday-4-short = Thu
weekday-5-short = Fri
weekday-6-short = Sat
weekday-7-short = Sun
month-1 = January
month-2 = February
month-3 = March
month-4 = April
month-5 = May
month-6 = June
month-7 = July
month-8 = August
month-9 = September
month-10 = October
month-11 = November
month-12 = December
month-1-full = January
month-2-full = February
month-3-full = March
month-4-full = April
month-5-full = May
month-6-full = June
month-7-full = July
month-8-full = August
month-9-full = September
month-10-full = October
month-11-full = November
month-12-full = December
month-1-short = Jan
month-2-short = Feb
month-3-short = Mar
month-4-short = Apr
month-5-short = May
month-6-short = Jun
month-7-short = Jul
month-8-short = Aug
month-9-short = Sep
month-10-short = Oct
month-11-short = Nov
month-12-short = Dec
