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
meeting-cancelled-for-all = Cette réunion est annulée.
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
room-request = Quelqu’un a demandé une salle à { $brand } avec cette adresse. Si c’est vous, confirmez dans l’heure. La salle n’est pas retenue avant cela.{ $about }

    { $link }

    Gardez cet e-mail : le même lien montre la décision et permet d’annuler. Si ce n’est pas vous, ignorez-le.
footer-to-requester = Vous recevez cet e-mail car une place a été demandée pour vous chez { $brand }. Si vous l’avez demandée vous-même, le lien de notre premier e-mail permet de signaler votre arrivée ou d’annuler.
open-invitation = Accepter, refuser ou signaler votre arrivée
open-former-invitation = Voir l’invitation
footer-to-outsider = Vous recevez cet e-mail parce que vous avez été invité à une réunion chez { $brand }. Le même lien permet de ne plus en recevoir.
row-description = Description
row-address = Adresse
row-arrival = À votre arrivée
row-approved-as = Toujours réservé
row-affected = Concerne
row-series = Série
row-other-date = Exception
row-cancelled-date = Sauf
series-dates = { $count ->
    [one] { $count } date
   *[other] { $count } dates
}
series-this-date = cette date seulement
series-from-this-date = { $count } dates, à partir de celle-ci
series-until = { $dates } à venir, jusqu’au { $date }
attendees-not-emailed = Participants peut-être sans e-mail : { $count }. Vous avez atteint la limite du jour pour les adresses externes, la vôtre n’est pas vérifiée, ou ils ne veulent pas d’invitations. Prévenez-les vous-même.
change-declined-subject = Modification non approuvée
change-declined = Votre modification a été refusée, ou n’a pas été traitée à temps. La réservation reste telle qu’elle a été approuvée :
staff-change-subject = Une modification attend votre décision
staff-change-action = Ouvrir les demandes
staff-change = Quelqu’un souhaite modifier une réservation pour { $place } : { $when }. Sans votre approbation, elle reste inchangée.

    { $link }
staff-answers-subject = Les réponses d’une réservation approuvée ont changé
staff-answers-action = Voir les modifications
staff-answers = Les réponses pour { $place } ont changé depuis l’approbation : { $when }. La réservation reste approuvée.

    { $link }
attendee-declined-subject = Refus : { $name }, { $when }
attendee-declined-action = Voir qui vient
attendee-declined = { $name } a décliné votre réunion : { $when }.

    { $link }
series-declined-subject = Refus : { $name }, plusieurs dates
series-declined-action = Voir qui vient
series-declined = { $name } a décliné votre réunion pour toutes les dates à partir de celle-ci : { $when }.

    { $link }
row-contact = Questions
footer-to-customer = Vous recevez cet e-mail pour votre réservation chez { $brand }. Gardez le lien pour vous : il indique comment entrer et permet de signaler votre arrivée ou d’annuler.
