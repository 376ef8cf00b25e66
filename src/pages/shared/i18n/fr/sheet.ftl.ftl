sheet-no-end-hint = Pour une série sans fin, effacez son dernier jour.
