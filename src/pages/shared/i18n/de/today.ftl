# The front desk's page for today. Model-translated: no native speaker has reviewed it.

state-free = Frei
today-held = Vorgemerkt
today-ended = Beendet
today-search = Nach Name, E-Mail oder Platz suchen
today-nobody = An diesem Tag gibt es keine Buchungen.
today-no-match = Keine Buchung an diesem Tag passt zu dieser Suche.
today-incomplete = Heute ist zu viel los, um alles anzuzeigen. Die vollständige Liste finden Sie unter „Buchungen“.
today-arrived-at = Angekommen um { $time }
today-held-until = Freigehalten bis { $time }
today-check-in-by = Check-in bis { $time }
walk-in-until = Bis
walk-in-longest = So lange wie möglich
walk-in-seat = Platz zuteilen
walk-in-full = Gerade ist kein Platz frei.
today-assigned = Fester Platz
today-others = Mitglieder ohne Buchung
today-show-all = Alle { $count } anzeigen
visitors-more = Weitere: { $count }. Die Suche findet sie.
visitor-checked-in = { $name } eingecheckt.
request-decide = Entscheiden
