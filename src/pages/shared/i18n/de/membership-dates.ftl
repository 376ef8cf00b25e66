## Dated changes in the audit log
history-of = { $name }: { $terms }
history-from = { $what } ab { $from }
history-from-until = { $what } vom { $from } bis { $until }
history-last-day = Letzter Tag { $date }
history-resumed = Mitgliedschaft läuft weiter
history-team = Team { $team }
history-desk = { $desk } zugewiesen
history-desk-withdrawn = { $desk } nicht zugewiesen
history-desk-changed = Zuweisung von { $desk } geändert
history-no-dates = Ohne ersten und letzten Tag
kind-membership-paused = Mitgliedschaft pausiert
kind-membership-resumed = Mitgliedschaft fortgesetzt
kind-membership-updated = Mitgliedschaft automatisch aktualisiert

## Invitations
invite-first-day-hint = Leer lassen für den Tag der Registrierung. Vor dem ersten Tag gilt der Standardtarif; gibt es keinen, gilt keine Grenze.

## Who joins and leaves
turnover = Wer kommt und wer geht
turnover-months = { $month } und { $next }
turnover-joins = Kommt am { $date }
turnover-joined = Dabei seit { $date }
turnover-returns = Zurück ab { $date }
turnover-returned = Zurück seit { $date }
turnover-pauses = Pause ab { $date }
turnover-leaves = Geht am { $date }
turnover-left = Gegangen am { $date }
turnover-more = Weitere anzeigen ({ $count })
turnover-unlisted = Nicht aufgeführt: { $count }
