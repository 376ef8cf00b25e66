//! The preview of invitations, compared with the emails that are then sent.

use mesto_booking::model::{LinkAction, Person};
use mesto_booking::values::Added;
use mesto_service::use_cases::meetings::invitation_preview::Delivery;
use mesto_service::use_cases::{
    Channel, InvitationDraft, InvitationPreviews, NewBooking, NewDetails, WithheldBecause,
};
use mesto_service::{Caller, Context, Failure, Write};

use super::{to, token_of, waitlist::picked};
use crate::api::club::{Club, email, local, succeeded};

const TITLE: &str = "Zyzzyva";
const DESCRIPTION: &str = "https://video.example/x";

fn typed(name: &str) -> Person {
    Person { email: email(name).parse().ok(), name: None, is_picked: Added(None) }
}

fn named(name: &str) -> Person {
    Person { email: None, name: name.parse().ok(), is_picked: Added(None) }
}

fn outsiders(count: usize) -> Vec<Person> {
    (0..count).map(|number| typed(&format!("outsider{number}"))).collect()
}

fn deliveries(previews: &InvitationPreviews) -> Vec<Delivery> {
    previews.people.iter().map(|person| person.delivery).collect()
}

/// Anna and Boris are verified, and Carl is not.
async fn club() -> Club {
    let club = Club::with_front_desk(&["anna", "boris", "carl"]).await;
    club.verify("anna").await;
    club.verify("boris").await;
    club.set_capacity(40).await;
    club
}

impl Club {
    async fn caller(&self, name: &str) -> Caller {
        self.app.service.authenticate(&self.token(name).await).await.expect("a caller")
    }

    async fn try_preview(
        &self,
        caller: &str,
        host: &str,
        booking: Option<&str>,
        people: &[Person],
    ) -> Result<InvitationPreviews, Failure> {
        let draft = InvitationDraft {
            host: self.caller(host).await.user,
            booking: booking.map(|id| id.parse().expect("an id")),
            people,
            title: TITLE,
            description: DESCRIPTION,
        };
        self.app.service.preview_invitations(&self.caller(caller).await, &draft)
    }

    async fn preview(&self, host: &str, people: &[Person]) -> InvitationPreviews {
        self.try_preview(host, host, None, people).await.expect("a preview")
    }

    /// Books the room through the service, which takes picked members. Returns the booking's id.
    async fn invite_people(&self, host: &str, hour: i64, people: &[Person]) -> String {
        let wanted = NewBooking {
            user: None,
            desk: self.room.parse().expect("an id"),
            starts_at: mesto_api::wire::parse_instant(&local("03-03", hour)).expect("a time"),
            ends_at: None,
        };
        let mut details = NewDetails::default();
        details.info.title = TITLE.parse().ok();
        details.info.description = Added(DESCRIPTION.parse().ok());
        details.info.attendees = Added(Some(people.to_vec()));

        let caller = self.caller(host).await;
        let write = Write::unkeyed(&Context::new("test"));
        let made = self.app.service.book(&caller, &write, Channel::Api, wanted, &details).await;
        made.expect("a booking").value.details.booking.id.to_string()
    }

    /// Previews a meeting, books it, and checks each person's email against the preview.
    async fn check_preview(&self, host: &str, people: &[Person]) -> InvitationPreviews {
        let previews = self.preview(host, people).await;
        self.invite_people(host, 9, people).await;
        let emails = self.emails().await;

        for (person, preview) in people.iter().zip(&previews.people) {
            let address = person.email.as_ref().map(ToString::to_string);
            let mut own = emails.iter().filter(|sent| Some(&sent.to) == address.as_ref());
            let invitation = own.find(|sent| sent.text.contains("/attendance?token="));
            assert_eq!(invitation.is_some(), preview.delivery == Delivery::Emailed, "{person:?}");

            let lacks = |text| invitation.is_some_and(|sent| !sent.text.contains(text));
            assert_eq!(lacks(TITLE), preview.withholds_title, "{host} to {person:?}");
            assert_eq!(lacks(DESCRIPTION), preview.withholds_description, "{host} to {person:?}");
        }
        previews
    }
}

#[tokio::test]
async fn a_preview_says_what_the_emails_then_do() {
    use Delivery::{Emailed, IsHost, NoAddress, OverLimit};
    use WithheldBecause::{HostHasNoPlan, HostUnverified};

    for (host, has_plan, to_outsider, because) in [
        ("anna", false, Emailed, Some(HostHasNoPlan)),
        ("anna", true, Emailed, None),
        ("carl", true, OverLimit, Some(HostUnverified)),
        ("desk", false, Emailed, None),
    ] {
        let club = club().await;
        if has_plan {
            club.plan(host, &[]).await;
        }

        let people = [picked("boris"), typed("otto"), named("Visitor"), typed(host)];
        let previews = club.check_preview(host, &people).await;
        assert_eq!(deliveries(&previews), [Emailed, to_outsider, NoAddress, IsHost], "{host}");
        assert_eq!(previews.withheld_because, because, "{host}");
    }
}

#[tokio::test]
async fn a_preview_counts_towards_the_daily_limit() {
    let club = club().await;
    club.invite_people("anna", 11, &[typed("otto"), picked("boris")]).await;
    club.emails().await;

    let people = [outsiders(20), vec![typed("otto"), picked("boris")]].concat();
    let previews = club.check_preview("anna", &people).await;
    let last = [Delivery::Emailed, Delivery::OverLimit, Delivery::Emailed, Delivery::Emailed];
    assert_eq!(deliveries(&previews)[18..], last);
}

#[tokio::test]
async fn a_preview_reveals_nothing_about_a_typed_address() {
    let club = club().await;
    club.invite_people("desk", 12, &[typed("paul")]).await;
    let token = token_of(&club.emails().await, "paul");
    let context = Context::new("test");
    let opt_out = club.app.service.use_invitation(&context, &token, LinkAction::SetEmails(false));
    opt_out.await.expect("a valid link");

    // A verified member, an unverified one, and an outsider who has opted out.
    let of_outsider = club.preview("anna", &[typed("otto")]).await;
    for name in ["boris", "carl", "paul"] {
        assert_eq!(club.preview("anna", &[typed(name)]).await, of_outsider, "{name}");
    }

    // The rest of the limit does not tell that Carl is a member.
    let booking = club.invite_people("anna", 9, &[typed("carl"), picked("boris")]).await;
    assert_eq!(deliveries(&club.preview("anna", &outsiders(20)).await)[19], Delivery::OverLimit);

    // Neither the list nor the limit confirms a guess of the address of Boris.
    let guess = [outsiders(19), vec![typed("boris")]].concat();
    let previews = club.try_preview("anna", "anna", Some(&booking), &guess).await;
    assert_eq!(deliveries(&previews.expect("a preview"))[19], Delivery::OverLimit);
}

#[tokio::test]
async fn a_preview_of_a_change_knows_who_is_listed() {
    let club = club().await;
    let booking =
        club.invite_people("anna", 9, &[picked("boris"), typed("otto"), typed("paul")]).await;
    let emails = club.emails().await;
    assert_eq!(to(&emails, "paul").len(), 1);
    succeeded(club.reply(&token_of(&emails, "paul"), "declined").await);

    let people = [named("boris"), typed("otto"), typed("paul"), typed("rita")];
    let previews = club.try_preview("anna", "anna", Some(&booking), &people).await;
    let previews = previews.expect("a preview");
    let listed = Delivery::AlreadyInvited;
    assert_eq!(deliveries(&previews), [listed, listed, Delivery::Declined, Delivery::Emailed]);
    let withheld = Vec::from_iter(previews.people.iter().map(|person| person.withholds_title));
    assert_eq!(withheld, [false, true, false, true]);
}

#[tokio::test]
async fn a_preview_says_that_mail_is_off() {
    let club = club().await;
    club.app.mail_queue.set_capacity(0);

    let previews = club.preview("anna", &[typed("otto"), picked("boris")]).await;
    assert_eq!(deliveries(&previews), [Delivery::MailIsOff; 2]);
    assert_eq!(previews.withheld_because, None);
}

#[tokio::test]
async fn a_preview_is_for_those_who_may_act_for_the_host() {
    let club = club().await;
    let booking = club.invite_people("anna", 9, &[typed("otto")]).await;
    club.team(&["boris", "anna"], &[]).await;

    for (caller, may_book, may_change) in
        [("desk", true, true), ("boris", true, false), ("carl", false, false)]
    {
        let of_new = club.try_preview(caller, "anna", None, &[]).await;
        assert_eq!(of_new.is_ok(), may_book, "{caller}");
        let of_change = club.try_preview(caller, "anna", Some(&booking), &[]).await;
        assert_eq!(of_change.is_ok(), may_change, "{caller}");
    }
    assert!(club.try_preview("carl", "carl", Some(&booking), &[]).await.is_err());
}
