# Emails about meetings.

requested-subject = Demande reçue
requested = Cette réservation doit être approuvée par l’équipe. Le créneau est retenu jusqu’à sa décision, et vous recevrez alors un autre e-mail.
approved-subject = Demande approuvée
approved = La demande a été approuvée et la réservation est confirmée.
declined-subject = Demande refusée
declined = La demande a été refusée et le créneau n’est plus retenu.
request-expired-subject = Demande expirée
request-expired = Personne n’a approuvé la demande avant son début : il n’y a donc pas de réservation.
meeting-invited-subject = Invitation
meeting-invited = Vous êtes invité à une réunion.
meeting-changed-subject = Réunion mise à jour
meeting-changed = Une réunion à laquelle vous êtes invité a été mise à jour. En voici les détails :
meeting-cancelled-subject = Invitation annulée
meeting-cancelled = Vous n’êtes plus attendu à cette réunion.
meeting-pending = La salle n’est pas encore approuvée.
footer-to-attendee = Vous recevez cet e-mail parce que vous avez été invité à une réunion chez { $brand }.
staff-request-subject = Une demande attend votre décision
staff-request-action = Ouvrir les demandes
staff-request = Quelqu’un a demandé { $place } : { $when }. Sans votre approbation, la demande expire à son début.

    { $link }
visitor-arrived-subject = Votre visiteur est arrivé
visitor-arrived-action = Voir mes réservations
visitor-arrived = { $name } est arrivé et vous attend.

    { $link }
room-request-subject = Confirmez votre demande de salle
room-request-action = Confirmer la demande
room-request = Quelqu’un a demandé une salle à { $brand } avec cette adresse. Si c’est vous, confirmez dans l’heure. La salle n’est pas retenue avant cela.

    { $link }

    Gardez cet e-mail : le même lien montre la décision et permet d’annuler. Si ce n’est pas vous, ignorez-le.
footer-to-requester = Vous recevez cet e-mail car une place a été demandée pour vous chez { $brand }. Si vous l’avez demandée vous-même, le lien de notre premier e-mail permet d’annuler.
