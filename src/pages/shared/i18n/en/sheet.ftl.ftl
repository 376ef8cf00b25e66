sheet-no-end-hint = For a series without an end, clear its last day.
