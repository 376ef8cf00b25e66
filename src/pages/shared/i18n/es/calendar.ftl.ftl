field-monthly-date = Una serie mensual mantiene su día. Para otro día, termine esta serie y repita una reserva de ese día.
