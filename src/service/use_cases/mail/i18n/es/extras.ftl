## The extras of a booking

row-extras = Extras
row-total = Total
