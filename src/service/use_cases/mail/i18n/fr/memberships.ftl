## Teams, passes and overage

row-overage = Forfait
booking-overage = Cette journée dépasse votre forfait. Le reste compte comme dépassement.
team-invitation-subject = Une invitation dans une équipe sur { $brand }
team-invitation =
    Vous êtes invité à rejoindre l’équipe { $team } sur { $brand }. Connectez-vous avec cette adresse, ou créez un compte avec elle, et répondez sous 14 jours :

    { $link }

    Si vous n’attendiez pas cet e-mail, vous pouvez l’ignorer.
team-invitation-action = Voir l’invitation
pass-given-subject = Vous avez un nouveau pass pour { $brand }
pass-given =
    Vous avez un nouveau pass : { $pass }. Il sert lorsque vous réservez plus que ne couvrent votre formule et votre équipe. Voir ce qui reste :

    { $link }
pass-given-action = Voir ce qui reste
pass-days = { $count ->
    [one] { $count } jour
    *[other] { $count } jours
    }
pass-hours = { $count ->
    [one] { $count } heure
    *[other] { $count } heures
    }
pass-unlimited = illimité
pass-until = valable jusqu’au { $date }
member-notice-subject = Un membre a résilié
member-notice =
    { $name } a résilié chez { $brand }. Son dernier jour est le { $date }. Vous pouvez le déplacer ou l’annuler sur sa page :

    { $link }
member-notice-action = Ouvrir le membre
member-deleted-subject = Un membre a supprimé son compte
member-deleted =
    { $name } avait une formule chez { $brand } et a supprimé son compte. Ses cotisations sont facturées jusqu’au { $date } :

    { $link }
member-deleted-action = Ouvrir la clôture du mois
newcomer-waits-subject = Quelqu’un attend son admission
newcomer-waits =
    { $address } a créé un compte chez { $brand }. Avant son admission, cette personne n’ouvre aucune porte et ne reçoit pas les consignes d’arrivée :

    { $link }
newcomer-waits-action = Ouvrir sa page
newcomer-joined-subject = Quelqu’un s’est inscrit par un lien
newcomer-joined =
    { $address } a rejoint { $brand } par votre lien et peut entrer. Vous pouvez retirer cette admission sur sa page :

    { $link }
newcomer-joined-action = Ouvrir sa page
newcomer-admitted-subject = Quelqu’un a créé un compte
newcomer-admitted =
    { $address } a créé un compte chez { $brand } et peut entrer. Vous pouvez retirer cette admission sur sa page :

    { $link }
newcomer-admitted-action = Ouvrir sa page
admitted-subject = Votre admission est enregistrée
admitted =
    Le personnel de { $brand } a validé votre admission. Vos réservations confirmées vous permettent désormais d’entrer :

    { $link }
admitted-action = Ouvrir mes réservations
token-expiring-subject = Un jeton d’API expire bientôt
token-expiring =
    Votre jeton d’API { $token } chez { $brand } expire le { $date }. Si un programme l’utilise encore, donnez-lui-en un nouveau d’ici là :

    { $link }
token-expiring-action = Ouvrir mes jetons
taken-back-subject = Votre admission a été retirée
taken-back =
    Le personnel de { $brand } a retiré votre admission. Vos réservations à venir ne vous permettent plus d’entrer et ne coûtent rien :

    { $link }
taken-back-action = Ouvrir mes réservations
not-admitted = Sans admission, cette réservation ne suffit pas pour entrer. Adressez-vous au personnel.
