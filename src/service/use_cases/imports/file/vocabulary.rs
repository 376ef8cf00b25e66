//! The headers that are known, in the languages of the pages and as other programs write them.

use super::{Field, FileKind};
use crate::shared::text;

const MAX_KEY_BYTES: usize = 400;

/// Headers of a column that holds either addresses or names.
const PERSON: &str = "user member owner person bookedby employee \
    пользователь участник сотрудник резидент клиент \
    mitglied benutzer mitarbeiter membre utilisateur miembro usuario";
/// Headers of a column that counts only if it holds addresses.
const LOGIN: &str = "userprincipalname upn username login \
    логин имяпользователя имяучастникапользователя benutzerprinzipalname benutzername \
    nombreprincipaldeusuario nombredeusuario nomdutilisateurprincipal nomdutilisateur";
/// Headers of the labels in a list of rooms. Beside another column of labels, they say where a desk is.
const ROOM_LABEL: &str = "roomname room meetingroom meetingroomname conferenceroom roomnumber \
    переговорная названиепереговорной комната raum raumname besprechungsraum \
    nombredelasala saladereuniones nomdelasalle salledereunion";
/// Headers of labels that leave open whether the places are desks or rooms.
const NEUTRAL_LABEL: &str = "label name displayname space resource resourcename \
    метка обозначение название отображаемоеимя bezeichnung anzeigename etiqueta nombre \
    nombreparamostrar libelle nom nomdaffichage";

/// The headers of a field, as [`key`] writes them: those that can mean nothing else, and those that
/// count, in this order, only if the file has none of the first.
fn names(kind: FileKind, field: Field) -> (&'static str, &'static str) {
    match field {
        Field::Email => (
            "email emailaddress mail useremail memberemail \
             почта электроннаяпочта элпочта адресэлектроннойпочты емейл имейл \
             emailadresse mailadresse courriel adresseemail adressemail adresseelectronique \
             correo correoelectronico direcciondecorreo direcciondecorreoelectronico",
            "workemail primaryemail",
        ),
        Field::Name => (
            "name fullname membername фио полноеимя vollstandigername nombrecompleto nomcomplet",
            "displayname отображаемоеимя anzeigename nombreparamostrar nomdaffichage имя nom nombre",
        ),
        Field::FirstName => ("firstname givenname forename vorname prenom nombredepila", ""),
        Field::LastName => (
            "lastname surname familyname фамилия nachname familienname apellido apellidos nomdefamille",
            "",
        ),
        Field::Role => ("role роль rolle rol", ""),
        Field::Plan => (
            "plan membershipplan тариф тарифныйплан tarif formule",
            "membership planname membershipname tariffname tariff план абонемент mitgliedschaft membresia tarifa abonnement forfait \
             membershiptype membershiplevel membershiptier plantype currentplan subscriptionplan \
             типабонемента типчленства mitgliedschaftsart mitgliedschaftstyp tipodemembresia typedabonnement typedadhesion",
        ),
        Field::Team => (
            "team teamname команда equipo equipe",
            "company companyname компания firma unternehmen empresa entreprise societe",
        ),
        Field::PlanFrom => (
            "planfrom planstart planstartdate planstarts firstdayoftheplan тарифс началотарифа \
             tarifab tarifbeginn plandesde iniciodelplan formuleapartirdu debutdelaformule",
            "membershipstart membershipstartdate contractstart contractstartdate началодоговора \
             vertragsbeginn iniciodelcontrato debutducontrat \
             subscriptionstart subscriptionstartdate",
        ),
        Field::StartDate => (
            "startdate",
            "startsat startson starts start begindate \
             датаначала начало startdatum anfangsdatum beginn \
             fechadeinicio fechainicio inicio datededebut datedebut debut \
             membersince joindate joinedon joinedat datejoined joined \
             датавступления mitgliedseit eintritt eintrittsdatum \
             miembrodesde fechadealta membredepuis datedadhesion",
        ),
        Field::PlanUntil => (
            "planuntil planto planend planenddate planends lastdayoftheplan тарифдо тарифпо \
             конецтарифа окончаниетарифа tarifbis tarifende planhasta findelplan formulejusquau \
             findelaformule",
            "",
        ),
        Field::TeamFrom => (
            "teamfrom teamstart teamstartdate inteamfrom inteamsince вкомандес imteamab teamab \
             teambeginn enelequipodesde equipodesde danslequipeapartirdu equipeapartirdu",
            "",
        ),
        Field::TeamUntil => (
            "teamuntil teamto teamend teamenddate inteamuntil вкомандедо вкомандепо imteambis \
             teambis teamende enelequipohasta equipohasta danslequipejusquau equipejusquau",
            "",
        ),
        Field::MembershipUntil => (
            "membershipuntil memberuntil членстводо mitgliedschaftbis mitgliedbis membresiahasta \
             adhesionjusquau",
            "membershipend membershipenddate contractend contractenddate окончаниедоговора \
             vertragsende austritt austrittsdatum findelcontrato finducontrat \
             canceledto cancelledto subscriptionend subscriptionenddate \
             enddate endsat endson ends end lastday leavingdate lefton exitdate \
             датаокончания окончание enddatum ende gekundigtzum \
             fechadefin fechafin fechadefinalizacion fechadebaja datedefin datefin fin \
             membershipexpiry membershipexpirydate membershipexpiration membershipexpirationdate membershipexpires \
             expirydate expirationdate ablaufdatum fechadevencimiento fechadecaducidad datedexpiration",
        ),
        Field::CancellationDate => (
            "cancellationdate датарасторжения kundigungsdatum fechadecancelacion datederesiliation",
            "cancelationdate contractcancellationdate canceldate terminationdate \
             cancelledon canceledon cancelledat canceledat датаотмены gekundigtam",
        ),
        Field::LaterPlans => {
            ("laterplans следующиетарифы spateretarife planesposteriores formulessuivantes", "")
        }
        Field::LaterTeams => {
            ("laterteams следующиекоманды spatereteams equiposposteriores equipessuivantes", "")
        }
        Field::Pauses => ("pauses паузы pausen pausas", ""),
        Field::Absences => (
            "absences перерывывчленстве zeitenohnemitgliedschaft periodossinmembresia \
             periodessansadhesion",
            "",
        ),
        Field::CustomerRef => (
            "customerref customerreference customernumber customerno customernr номерклиента \
             kundennummer kundennr numerodecliente numerodeclient numeroclient",
            "customerid customercode clientnumber debtornumber кодклиента debitorennummer \
             debitornummer debitor codigodecliente codeclient",
        ),
        Field::BillingName => (
            "billingname nameoninvoices invoicename имявсчетах nameaufrechnungen rechnungsname \
             nombreenlasfacturas nomsurlesfactures",
            "rechnungsempfanger razonsocial raisonsociale",
        ),
        Field::BillingAddress => (
            "billingaddress invoiceaddress адресдлясчетов rechnungsadresse rechnungsanschrift \
             direcciondefacturacion adressedefacturation",
            "",
        ),
        Field::BillingPostcode => (
            "billingpostcode postcode postalcode zipcode индекс postleitzahl codigopostal codepostal",
            "zip plz billingzip",
        ),
        Field::BillingCity => ("billingcity city город ort ciudad ville", "town stadt"),
        Field::BillingCountry => ("billingcountry country страна land pais pays", ""),
        Field::VatNumber => (
            "vatnumber vatno vatid номерндс ustidnr ustid umsatzsteuerid numerodeiva numerodetva",
            "taxid инн nif cif tvaintracommunautaire",
        ),
        Field::BillingReference => (
            "billingreference invoicereference ссылкавсчетах rechnungsreferenz \
             referenciadefacturacion referencedefacturation",
            "ponumber purchaseordernumber bestellnummer",
        ),
        Field::Phone => (
            "phone phonenumber telephone telephonenumber телефон номертелефона telefon telefonnummer telefono",
            "mobile mobilephone mobilenumber cell cellphone tel мобильный handy mobil movil portable",
        ),
        Field::Hall => (
            "hall hallname зал",
            "area floor location этаж помещение bereich etage stockwerk planta sala salle",
        ),
        Field::Label => (
            "label desklabel метка обозначение",
            "desk deskname desknumber seat место рабочееместо стол name название space resource \
             resourcename number номер deskno arbeitsplatz platz poste puesto bezeichnung \
             etiqueta libelle schreibtisch tisch escritorio bureau nummer numero nombre nom \
             displayname отображаемоеимя anzeigename nombreparamostrar nomdaffichage",
        ),
        Field::Zone => ("zone zonename зона zona", ""),
        Field::Kind => ("kind вид", "type тип resourcetype desktype art typ tipo"),
        Field::Capacity => (
            "capacity вместимость kapazitat capacidad capacite",
            "seats мест количествомест platze plazas aforo places \
             roomcapacity resourcecapacity maxcapacity people persons personen personas personnes",
        ),
        Field::Features => (
            "features amenities удобства оснащение ausstattung equipamiento equipements",
            "equipment оборудование особенности equipement",
        ),
        Field::X => ("x positionx posicionx координатаx", ""),
        Field::Y => ("y positiony posiciony координатаy", ""),
        Field::Code => (
            "code codeforinvoices invoicecode коддлясчетов codefurrechnungen codigoparafacturas \
             codedefacturation",
            "",
        ),
        Field::ChargePercent => (
            "chargepercent weightinpercent весвпроцентах gewichtinprozent pesoenporcentaje \
             poidsenpourcentage",
            "",
        ),
        Field::Desk => (
            "desk desklabel deskname место рабочееместо стол",
            "label desknumber seat resourcenames resourcename resource resources space room \
             ресурс переговорная комната deskno arbeitsplatz platz poste puesto \
             schreibtisch tisch raum ressource escritorio recurso bureau",
        ),
        Field::Start => (
            "start starts startsat begin enter начало beginn debut inicio",
            "from с от von startat startdatetime anfang desde de du comienzo",
        ),
        Field::End => (
            "end ends endsat leave конец окончание ende fin",
            "to until finish по до bis endat enddatetime till hasta a au final",
        ),
        Field::Date => (
            "startdate begindate датаначала startdatum anfangsdatum beginntam fechadeinicio fechainicio datededebut datedebut",
            "date day дата день datum fecha fromdate datefrom firstday bookingdate tag dia jour",
        ),
        Field::StartTime => (
            "starttime begintime времяначала startzeit anfangszeit beginntum horadeinicio horainicio heurededebut heuredebut",
            "timefrom fromtime timestart времяс uhrzeitvon zeitvon",
        ),
        Field::EndDate => (
            "enddate датаокончания датаконца enddatum endetam fechadefin fechafin fechadefinalizacion datedefin datefin",
            "todate dateto untildate lastday",
        ),
        Field::EndTime => (
            "endtime времяокончания времяконца endzeit endetum horadefin horafin horadefinalizacion heuredefin heurefin",
            "timeto totime timeend untiltime finishtime времядо uhrzeitbis zeitbis",
        ),
        Field::Time => (
            "",
            "time times timeslot timerange время uhrzeit zeit hora horario heure horaire creneau",
        ),
        Field::TimeZone => (
            "timezone часовойпояс zeitzone zonahoraria fuseauhoraire",
            "tz tzid starttimezone utcoffset",
        ),
        Field::AllDay => (
            "allday alldayevent wholeday весьдень целыйдень ganztagig ganztagigesereignis todoeldia journeeentiere toutelajournee",
            "",
        ),
        Field::Title => {
            ("title subject тема titel titre titulo", "summary название betreff asunto objet")
        }
        Field::Guest => (
            "guest guestname гость имягостя gast namedesgastes invitado nombredelinvitado nomdelinvite",
            "visitor visitorname посетитель besucher visitante invite visiteur",
        ),
        Field::GuestEmail => (
            "guestemail guestemailaddress почтагостя emaildesgastes correodelinvitado emaildelinvite",
            "visitoremail",
        ),
        Field::PartOfSlot => (
            "partofslot partofaslot частьслота teileineszeitfensters partedeunafranja partiedecreneau",
            "",
        ),
        Field::Status => (
            "status статус statut estado",
            match kind {
                FileKind::Members => "memberstatus membershipstatus accountstatus userstatus",
                FileKind::Desks => "deskstatus resourcestatus",
                FileKind::Bookings => {
                    "bookingstatus reservationstatus state bookingstate \
                     статусбронирования статусброни состояние buchungsstatus reservierungsstatus \
                     estadodelareserva estadodereserva \
                     statutdelareservation statutdereservation etat"
                }
            },
        ),
        Field::Active => (
            "active isactive enabled активно активен aktiv activo actif",
            match kind {
                FileKind::Members => "accountenabled",
                FileKind::Desks => "bookable inservice",
                FileKind::Bookings => "approved confirmed",
            },
        ),
        Field::Inactive => (
            "inactive deleted isdeleted deletedat неактивно удалено inaktiv geloscht inactivo inactif",
            match kind {
                FileKind::Members => {
                    "suspended disabled deactivated blocked blockcredential archived заблокирован gesperrt suspendido suspendu"
                }
                FileKind::Desks => "disabled outofservice archived",
                FileKind::Bookings => {
                    "cancelled canceled iscancelled iscanceled cancelledat canceledat \
                     cancelledon canceledon cancellationdate noshow отменено отменена датаотмены \
                     storniert storniertam cancelada cancelado annule annulee"
                }
            },
        ),
        Field::Space => (
            "spaceslug urlslugofthespace имяпространствадляurl urlkurzeldesstandorts identificadordelespacio identifiantdelespace",
            if kind == FileKind::Members { "space" } else { "" },
        ),
    }
}

/// The letters and digits of a header or keyword in lower case, without accents and without a
/// remark in brackets.
pub(super) fn key(cell: &str) -> String {
    if cell.len() > MAX_KEY_BYTES {
        return String::new();
    }

    let folded = if cell.is_ascii() { cell.to_ascii_lowercase() } else { text::code(cell) };
    let plain = |letter| match letter {
        'á' | 'à' | 'â' | 'ä' => 'a',
        'é' | 'è' | 'ê' | 'ë' => 'e',
        'í' | 'î' | 'ï' => 'i',
        'ó' | 'ô' | 'ö' => 'o',
        'ú' | 'ù' | 'û' | 'ü' => 'u',
        'ç' => 'c',
        'ñ' => 'n',
        'ё' => 'е',
        other => other,
    };

    let name = folded.split(['(', '[']).next().unwrap_or_default();
    name.chars().filter(|character| character.is_alphanumeric()).map(plain).collect()
}

/// Returns the position of a key in a space-separated list of keys.
pub(super) fn position(list: &str, key: &str) -> Option<usize> {
    list.split_ascii_whitespace().position(|name| name == key)
}

pub(super) fn has(list: &str, key: &str) -> bool {
    position(list, key).is_some()
}

/// The field of a header, and its rank among the headers of that field; the lowest wins.
pub(super) fn meaning(kind: FileKind, key: &str, holds_addresses: bool) -> Option<(Field, usize)> {
    const LAST: usize = 100;
    let named = kind.fields().iter().find_map(|field| {
        let (sure, likely) = names(kind, *field);
        let rank = position(sure, key).map(|_| 0);
        Some((*field, rank.or(position(likely, key).map(|at| at + 1))?))
    });
    if named.is_some() {
        return named;
    }
    if kind == FileKind::Desks {
        return position(ROOM_LABEL, key).map(|at| (Field::Label, LAST + at));
    }

    // A header such as "User" names an address or a person, depending on the column's cells.
    match (position(PERSON, key), position(LOGIN, key)) {
        (Some(at), _) if holds_addresses => Some((Field::Email, LAST + at)),
        (_, Some(at)) if holds_addresses => Some((Field::Email, 2 * LAST + at)),
        (Some(at), _) => Some((Field::Name, LAST + at)),
        _ => None,
    }
}

/// Whether a place with this capacity is a room, going by the header of its label.
pub(super) fn suggests_room(label_header: &str, capacity: Option<u16>) -> bool {
    let header = key(label_header);
    has(ROOM_LABEL, &header) || (has(NEUTRAL_LABEL, &header) && capacity > Some(1))
}
