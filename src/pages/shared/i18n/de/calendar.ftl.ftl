field-monthly-date = Eine monatliche Serie behält ihren Tag. Für einen anderen Tag beenden Sie diese Serie und wiederholen eine Buchung an jenem Tag.
