## The extras of a booking

row-extras = Suppléments
row-total = Total
