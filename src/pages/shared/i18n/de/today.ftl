# The front desk's page for today. Model-translated: no native speaker has reviewed it.

state-free = Frei
today-held = Vorgemerkt
today-ended = Beendet
today-search = Nach Name, E-Mail oder Platz suchen
today-nobody = An diesem Tag gibt es keine Buchungen.
today-no-match = An diesem Tag passt niemand zu dieser Suche.
today-search-all-days = An allen Tagen suchen
today-incomplete = Heute ist zu viel los, um alles anzuzeigen. Die vollständige Liste finden Sie unter „Buchungen“.
today-arrived-at = Angekommen um { $time }
today-held-until = reserviert bis { $time }
today-check-in-by = Check-in bis { $time }
today-search-short = Name, E-Mail, Platz
today-add = Neu
today-requests = { $count ->
        [one] { $count } Anfrage
       *[other] { $count } Anfragen
    }
today-arrivals = Ankünfte
today-next = Als Nächstes
today-none-expected = Es wird niemand mehr erwartet.
today-none-arrived = Niemand ist eingecheckt.
today-none-ended = Noch ist keine Buchung beendet.
today-check-in-short = Check-in
today-visitor = Besuch
today-to-see = zu { $host }
today-due-at = seit { $time }
today-open-booking = Buchung
today-open-member = Profil
walk-in-until = Bis
walk-in-longest = So lange wie möglich
walk-in-seat = Platz zuteilen
walk-in-full = Gerade ist kein Platz frei.
today-assigned = Fester Platz
today-others = Mitglieder ohne Buchung
today-show-all = Alle { $count } anzeigen
visitor-checked-in = { $name } eingecheckt.
request-decide = Entscheiden
