## Dated changes in the audit log
history-of = { $name } : { $terms }
history-from = { $what } à partir du { $from }
history-from-until = { $what } du { $from } au { $until }
history-last-day = Dernier jour le { $date }
history-resumed = L’adhésion reprend
history-team = Équipe { $team }
history-desk = { $desk } attribué
history-desk-withdrawn = { $desk } non attribué
history-desk-changed = Attribution de { $desk } modifiée
history-no-dates = Sans premier ni dernier jour
kind-membership-paused = Adhésion en pause
kind-membership-resumed = Adhésion reprise
kind-membership-updated = Adhésion mise à jour automatiquement

## Invitations
invite-first-day-hint = Laissez vide pour le jour de l’inscription. Avant le premier jour, la formule par défaut s’applique ou, à défaut, aucune limite.

## Who joins and leaves
turnover = Arrivées et départs
turnover-months = { $month } et { $next }
turnover-joins = Arrive le { $date }
turnover-joined = Arrivée le { $date }
turnover-returns = Revient le { $date }
turnover-returned = Retour le { $date }
turnover-pauses = En pause dès le { $date }
turnover-leaves = Part le { $date }
turnover-left = Départ le { $date }
turnover-more = En afficher { $count } de plus
turnover-unlisted = Hors de la liste : { $count }
