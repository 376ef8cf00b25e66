## Issued invoices

invoice-now = Facturer maintenant
invoice-back = Retour
invoices-issued = Factures
invoices-none = Aucune n’a encore été émise.
invoice-numbered = Facture { $number }
credit-note-numbered = Avoir { $number }
invoice-dates = Date : { $date } · échéance : { $due }
invoice-is-net = Montants hors taxes. La facture que vous recevez ajoute les taxes.
invoice-covers = Période couverte
invoice-covers-usual = Tout ce que la clôture de ce mois facturerait
invoice-covers-until = Tout jusqu’à fin { $month }
invoice-gets-number = Elle recevra le numéro { $number }.
invoice-is-final = Une facture émise ne peut plus changer. La suivante la corrige.
invoice-preview-again = Actualiser l’aperçu
invoice-issue = Émettre la facture
credit-note-issue = Émettre l’avoir
invoice-issued = Émise. Exportez-la vers votre logiciel de comptabilité, qui l’envoie.
invoice-nothing-due = Rien n’est dû qui ne figure déjà sur une facture.
invoice-no-address = Elle n’a pas d’adresse postale. Ajoutez-la d’abord s’il en faut une. Une facture émise garde son destinataire.
invoice-team-hint = Une équipe n’est facturée pour ses membres que si sa page indique qu’elle paie pour eux.
invoice-unpriced = Lignes sans prix, qui restent dans le brouillon : { $count }.
invoice-never-changes = Elle ne change jamais. Si elle est fausse, corrigez la réservation ou la formule, ou ajoutez un crédit, puis facturez à nouveau. Elle figure aussi dans le fichier de son mois :
invoice-not-sent = Mesto ne l’envoie pas et n’enregistre pas son paiement. Importez son fichier dans votre logiciel comptable, qui fait les deux.
invoice-issued-early = Déjà facturé
invoice-left = Reste à facturer
invoices-early = Émises avant la clôture : { $count }
invoices-without-early = Sans les factures émises avant la clôture
export-invoices = Exporter les factures
export-other-formats = Autres formats
export-lacking = { $file }, moins { $count } à saisir à la main
field-program-lacks-invoices = Il manquerait au fichier des factures que votre logiciel ne peut pas importer. La liste à vérifier les nomme.
field-total-changed = La facture a changé. Vérifiez-la de nouveau avant de l’émettre.
field-date-invoiced-elsewhere = Votre ancien logiciel a facturé ce mois. Choisissez une date ultérieure.
field-number-prefix-wrong-year = L’année précédente a un mois ouvert, dont les factures porteraient cette année. Clôturez-le d’abord, ou écrivez {"{"}year{"}"} pour l’année.
problem-nothing-to-invoice = Il n’y a rien à facturer
problem-nothing-to-invoice-why = Tout ce qui est dû figure déjà sur une facture.
problem-already-invoiced = Une facture a déjà été émise pour ce mois
problem-already-invoiced-why = Il garde donc sa devise et ne peut pas compter comme facturé par un autre logiciel.
kind-invoice-issued = Facture émise
check-credited-twice = Une cotisation est remboursée en plus d’un crédit
check-credited-twice-why = Si le crédit portait sur les mêmes jours, ils sont remboursés deux fois.
check-show-credit = Voir le crédit
review-fee-not-paid-by-team = L’équipe ne reçoit pas la cotisation de { $month } : celle d’un mois entier reste à qui paie le premier jour. Pour que l’équipe paie, faites commencer l’équipe et l’appartenance le 1er.
erase-invoices-kept-years = Les factures gardent le nom et les coordonnées pendant { $count } ans, pour la comptabilité.
erase-invoices-kept-days = Les factures gardent le nom et les coordonnées pendant { $count } jours.

## Moving in

invoicing-moving-in = Ancien logiciel
moving-in-question = Jusqu’à quand votre ancien logiciel a-t-il facturé les cotisations ?
moving-in-hint = Mesto facture vos membres actuels et importés à partir du lendemain. Passez si vous n’aviez pas d’autre logiciel.
moving-in-why = Certains membres ont commencé avant ce mois. Ce qu’un autre logiciel a facturé n’est pas dû de nouveau ici.
moving-in-is = Votre ancien logiciel a facturé les cotisations jusqu’au { $date }
moving-in-none = Aucun : Mesto facture toutes les cotisations
import-field-billing-name = Nom sur les factures
import-field-billing-address = Adresse de facturation
import-field-billing-postcode = Code postal
import-field-billing-city = Ville
import-field-billing-country = Pays
import-field-vat-number = Numéro de TVA
import-field-billing-reference = Référence de facturation
import-unread-columns = Non importé : { $headers }.

## Offices

offices = Bureaux
office-team = Ou une équipe qui le loue
office-team-hint = Ses membres entrent et le réservent sans frais, et le prix mensuel figure sur sa facture. Fixez-le sous Prix.
field-team-conflict = Indiquez un membre ou une équipe, pas les deux.
problem-rented-by-month = Cette salle se loue au mois
problem-rented-by-month-why = Elle n’a pas de prix horaire. Le personnel peut la réserver pour un montant convenu.
kind-office-changed = Location d’un bureau modifiée

## Notice

notice = Résilier mon abonnement
notice-earliest = Au plus tôt le { $date }.
notice-why = Vos cotisations sont dues jusqu’à ce jour, et vos réservations ultérieures sont annulées. Le personnel est prévenu, et lui seul peut revenir dessus.
notice-give = Confirmer la résiliation
erase-ends-membership = Votre abonnement prend fin avec le compte. Vous devez encore ce mois, ou jusqu’au dernier jour de votre préavis, et le personnel est prévenu.
notice-given = Vous avez résilié. Votre dernier jour est le { $date }.
problem-notice-too-early = Votre abonnement ne peut pas finir si tôt
problem-notice-too-early-why = Choisissez la fin de ce mois ou un jour ultérieur, hors d’une durée fixe.
problem-already-leaving = Votre abonnement a déjà un dernier jour
problem-already-leaving-why = Seul le personnel peut le changer.
problem-fixed-term = Votre formule a une durée fixe
problem-fixed-term-why = Demandez au personnel d’y mettre fin ou de supprimer votre compte.
kind-notice-email-due = Gérant prévenu d’une résiliation

## A new member

new-member = Nouveau membre
new-member-invite = Lui envoyer un lien pour choisir un mot de passe
new-member-add = Ajouter le membre
new-member-add-and-invoice = Ajouter et facturer
