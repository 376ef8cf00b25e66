## Dated changes in the audit log
history-of = { $name }: { $terms }
history-from = { $what } from { $from }
history-from-until = { $what } from { $from } to { $until }
history-last-day = Last day { $date }
history-resumed = Membership goes on
history-team = Team { $team }
history-desk = { $desk } assigned
history-desk-withdrawn = { $desk } not assigned
history-desk-changed = Assignment of { $desk } changed
history-no-dates = No first or last day
kind-membership-paused = Membership paused
kind-membership-resumed = Membership resumed
kind-membership-updated = Membership updated automatically

## Invitations
invite-first-day-hint = Leave blank for the day on which they join. Before the first day they have the default plan, or no limit if there is none.

## Who joins and leaves
turnover = Who joins and leaves
turnover-months = { $month } and { $next }
turnover-joins = Joins { $date }
turnover-joined = Joined { $date }
turnover-returns = Returns { $date }
turnover-returned = Returned { $date }
turnover-pauses = Paused from { $date }
turnover-leaves = Leaves { $date }
turnover-left = Left { $date }
turnover-more = Show { $count } more
turnover-unlisted = Not listed: { $count }
