//! The members' steps. Each presses only what a page or an email offers, and that must work.

use mesto_booking::values::{HOUR_MS, MINUTE_MS};

use super::{CLOSES_HOUR, DESKS, OPENS_HOUR, Stay, Step, Week, Wish, ms_of, timestamp};
use crate::{api::fixture::Response, pages::browser::Form};

/// The id of the first booking that a URL or an email names.
fn booking_in(text: &str) -> String {
    let (_, rest) = text.split_once("/bookings/").expect("a link to a booking");
    String::from_iter(rest.chars().take_while(|letter| letter.is_alphanumeric() || *letter == '_'))
}

impl Week<'_> {
    pub(super) async fn take(&mut self, step: Step) {
        match step {
            Step::Plan(member) => self.plan(member).await,
            Step::Cancel(id) => self.cancel(&id).await,
            Step::ComeEarly(id) => self.come_early(&id).await,
            Step::Come(id) => self.come(&id).await,
            Step::StayLonger(id) => self.stay_longer(&id).await,
            Step::Leave(id) => self.leave(&id).await,
            Step::WalkIn(member) => self.walk_in(member).await,
            Step::Answer { offer, stay, confirms } => self.answer(&offer, stay, confirms).await,
        }
    }

    async fn open(&mut self, member: usize, path: &str) -> Response {
        let page = self.browsers[member].open(path).await;
        assert_eq!(page.status, 200, "{path}: {}", page.text);
        page
    }

    async fn press(&mut self, member: usize, form: &Form) -> Response {
        let sent = self.browsers[member].submit(form).await;
        assert_eq!(sent.status, 303, "the offer {} fails: {}", form.action, sent.text);
        sent
    }

    fn query_of(&self, stay: &Stay) -> String {
        let desk = &self.places[stay.place].id;
        format!("desk={desk}&starts_at={}&ends_at={}", timestamp(stay.from), timestamp(stay.to))
    }

    /// Books by the sheet. Returns the booking's id, or the sheet that was refused.
    async fn book(&mut self, stay: &Stay) -> Result<String, Response> {
        let sheet =
            self.open(stay.member, &format!("/spaces/house/book?{}", self.query_of(stay))).await;
        if sheet.text.contains("sheet-refusal") {
            return Err(sheet);
        }

        let booked = self.press(stay.member, &sheet.form("/bookings")).await;
        let id = booking_in(booked.header("location"));
        self.stays.insert(id.clone(), stay.clone());
        Ok(id)
    }

    /// Chooses a place and hours for the day. If that is taken, the member takes another, or waits.
    async fn plan(&mut self, member: usize) {
        if self.rng.one_in(12) {
            let at = self.at_hour(11) + self.minutes(0, 300);
            return self.schedule(at, Step::WalkIn(member));
        }

        let place =
            if self.rng.one_in(10) { DESKS + self.rng.index(2) } else { self.rng.index(DESKS) };
        let is_room = self.places[place].is_room;
        let hours = match (is_room, self.has_whole_days) {
            (true, _) => [10, self.rng.between(11, 12)],
            (false, true) => [OPENS_HOUR, CLOSES_HOUR],
            (false, false) => [self.rng.between(9, 10), self.rng.between(14, 17)],
        };
        let [from, to] = hours.map(|hour| self.at_hour(hour));
        let mut stay = Stay { member, place, from, to, is_present: false };

        let refused = match self.book(&stay).await {
            Ok(id) => return self.plan_day_of(&id, true),
            Err(refused) => refused,
        };
        let alternative =
            refused.alternatives().first().map(|value| value["desk:".len()..].to_owned());
        let waits_for_favourite = is_room || (alternative.is_some() && self.rng.one_in(2));
        if waits_for_favourite || alternative.is_none() {
            self.wait(&stay, waits_for_favourite).await;
        }

        if let Some(other) = alternative {
            stay.place = self.places.iter().position(|place| place.id == other).expect("a place");
            let id = self.book(&stay).await.expect("an alternative can be booked");
            self.plan_day_of(&id, true);
        }
    }

    async fn wait(&mut self, stay: &Stay, is_for_one_place: bool) {
        let page =
            self.open(stay.member, &format!("/spaces/house/wait?{}", self.query_of(stay))).await;
        assert!(page.text.contains("name=\"move_booking\" value=\"yes\" checked"), "{}", page.text);

        let mut form = page.form("/waitlist").fill("how", "book").fill("move_booking", "yes");
        if !is_for_one_place {
            form = form.fill("where", &format!("hall:{}", self.hall));
        }
        self.press(stay.member, &form).await;

        let Stay { member, from, to, .. } = *stay;
        let place = is_for_one_place.then_some(stay.place);
        self.wishes.push(Wish { member, place, from, to, knows_of_free_desk: false });
    }

    /// Decides whether and when the member of a booking comes.
    fn plan_day_of(&mut self, id: &str, may_cancel: bool) {
        let from = self.stays[id].from;
        let has_hour_before = from > self.at_hour(OPENS_HOUR);
        let id = id.to_owned();

        let (at, step) = match self.rng.below(20) {
            0..3 if may_cancel => (self.at_hour(7) + self.minutes(0, 20), Step::Cancel(id)),
            3..5 => return,
            5..10 => (from + self.minutes(16, 100), Step::Come(id)),
            10..13 if has_hour_before => (from - self.minutes(35, 55), Step::ComeEarly(id)),
            _ => (from + self.minutes(0, 30) - 20 * MINUTE_MS, Step::Come(id)),
        };
        self.schedule(at, step);
    }

    /// Decides when a member who has come leaves.
    fn arrive(&mut self, id: &str) {
        let stay = self.stays.get_mut(id).expect("a booking of the member's");
        stay.is_present = true;

        let first = stay.from.max(self.club.app.service.now_ms()) + MINUTE_MS;
        let last = stay.to - MINUTE_MS;
        match self.rng.below(4) {
            0 | 1 if first < last => {
                let at = self.rng.between(first / 1_000, last / 1_000) * 1_000;
                self.schedule(at, Step::Leave(id.to_owned()));
            }
            2 => self.schedule(last, Step::StayLonger(id.to_owned())),
            _ => {}
        }
    }

    async fn cancel(&mut self, id: &str) {
        let member = self.stays.remove(id).expect("a booking").member;
        let page = self.open(member, &format!("/bookings/{id}")).await;
        self.press(member, &page.form(&format!("/bookings/{id}/cancel"))).await;
    }

    /// Books the hour before a booking too, and checks in to that alone.
    async fn come_early(&mut self, id: &str) {
        let later = self.stays[id].clone();
        let hour_before = Stay { from: later.from - HOUR_MS, to: later.from, ..later };
        let Ok(early) = self.book(&hour_before).await else {
            return self.schedule(later.from, Step::Come(id.to_owned()));
        };

        let home = self.open(later.member, "/").await;
        self.press(later.member, &home.form(&format!("/bookings/{early}/check-in"))).await;
        self.seen.insert("a check-in is carried over");
        self.arrive(id);
    }

    async fn come(&mut self, id: &str) {
        let stay = self.stays[id].clone();
        if self.now() >= stay.to {
            return;
        }
        let is_late = self.booking(id).released_at.is_some();

        let home = self.open(stay.member, "/").await;
        let Some(form) = home.forms(&format!("/bookings/{id}/check-in")).pop() else {
            let has_other = self.has_booking(stay.member, stay.place, stay.from, stay.to);
            assert!(is_late, "no check-in is offered for {stay:?}: {}", home.text);
            assert!(has_other || !self.is_free(stay.place, stay.from, stay.to), "{stay:?} is free");
            self.seen.insert("a latecomer's place is gone");
            return;
        };

        self.press(stay.member, &form).await;
        assert!(self.booking(id).checked_in_at.is_some(), "the check-in of {stay:?} fails");
        if is_late {
            self.seen.insert("a latecomer has the place back");
        }
        self.arrive(id);
    }

    async fn stay_longer(&mut self, id: &str) {
        let member = self.stays[id].member;
        let page = self.open(member, &format!("/bookings/{id}")).await;
        if let Some(form) = page.forms(&format!("/bookings/{id}/move")).pop() {
            self.press(member, &form).await;
            self.stays.get_mut(id).expect("a booking").to += HOUR_MS;
            self.seen.insert("somebody stays longer");
        }
    }

    async fn leave(&mut self, id: &str) {
        let Stay { member, place, .. } = self.stays[id];
        let now = self.now();

        // The running slot is charged, unless it is in its first minute.
        let (slot_starts, slot_ends) = self.slot_at(place, now);
        let is_between_slots = now - slot_starts < MINUTE_MS;
        let charged_until = if is_between_slots { slot_starts } else { slot_ends };
        let hour = (charged_until - self.midnight) / HOUR_MS;

        let page = self.open(member, &format!("/bookings/{id}")).await;
        assert!(page.text.contains(&format!("counts until {hour:02}:00")), "{}", page.text);
        self.press(member, &page.form(&format!("/bookings/{id}/end"))).await;
        assert!(self.booking(id).interval.ends().as_ms() <= now, "{id} goes on");

        let stay = self.stays.get_mut(id).expect("a booking");
        stay.to = charged_until;
        stay.is_present = false;
        self.seen.insert("somebody leaves early");
    }

    /// Takes the first desk that the list offers from now on.
    async fn walk_in(&mut self, member: usize) {
        let list = self.open(member, "/spaces/house?view=table").await;
        let links = list.links("/spaces/house/book?");
        let stay_of = |link: &String| {
            let (_, query) = link.split_once('?')?;
            let mut pairs = form_urlencoded::parse(query.as_bytes());
            let mut value = |name| pairs.find(|(own, _)| own == name).map(|(_, value)| value);
            let desk = value("desk")?;
            let place = self.places.iter().position(|place| place.id == desk)?;
            let from = ms_of(&value("starts_at")?);
            Some(Stay { member, place, from, to: ms_of(&value("ends_at")?), is_present: false })
        };
        let Some(stay) = links.iter().filter_map(stay_of).find(|stay| stay.from <= self.now())
        else {
            return;
        };

        let id = self.book(&stay).await.expect("a desk of the list can be booked");
        self.seen.insert("somebody walks in");
        self.come(&id).await;
    }

    async fn answer(&mut self, offer: &str, stay: Stay, confirms: bool) {
        let hold = self.booking(offer).hold.expect("the offer stands for 15 minutes");
        let verb = if confirms { "confirm" } else { "leave" };

        let page = self.open(stay.member, &format!("/bookings/{offer}")).await;
        self.press(stay.member, &page.form(&format!("/waitlist/{}/{verb}", hold.wait))).await;
        assert_eq!(self.booking(offer).is_active(), confirms);

        if confirms {
            self.stays.insert(offer.to_owned(), stay);
            let at = self.now() + self.minutes(1, 15);
            self.schedule(at, Step::Come(offer.to_owned()));
        }
        self.seen.insert(if confirms { "an offer is confirmed" } else { "an offer is declined" });
    }

    /// Lets the members who wait act on their emails.
    pub(super) async fn read_emails(&mut self) {
        for email in self.club.emails().await {
            let is_theirs = |wish: &Wish| email.to == super::email(&super::name(wish.member));
            let Some(number) = self.wishes.iter().position(is_theirs) else {
                continue;
            };

            let (subject, _) = email.subject.split_once(':').unwrap_or_default();
            match subject {
                "Free now" => {
                    self.wishes[number].knows_of_free_desk = true;
                    self.seen.insert("a free desk is told of");
                }
                "Booked from waitlist" => self.get_place(number, &booking_in(&email.text)),
                "Confirm your desk" | "Confirm your room" => {
                    self.get_offer(number, booking_in(&email.text));
                }
                _ => {}
            }
        }
    }

    /// Ends a wish, and returns the stay that its booking is by the test's own count.
    fn grant(&mut self, number: usize, id: &str) -> Stay {
        let Wish { member, from, to, .. } = self.wishes.remove(number);
        let desk = self.booking(id).desk.to_string();
        let place = self.places.iter().position(|place| place.id == desk).expect("a place");
        let from = if from <= self.now() { self.slot_at(place, self.now()).0 } else { from };
        Stay { member, place, from, to, is_present: false }
    }

    fn get_place(&mut self, number: usize, id: &str) {
        let stay = self.grant(number, id);
        assert!(stay.from > self.now(), "begun time is booked unasked: {stay:?}");

        if self.stays.insert(id.to_owned(), stay).is_some() {
            self.seen.insert("a fallback is moved");
        } else {
            self.plan_day_of(id, false);
        }
    }

    /// Most members answer an offer. One that expires must cost nothing, so it is not counted.
    fn get_offer(&mut self, number: usize, offer: String) {
        let stay = self.grant(number, &offer);
        self.seen.insert("begun time is offered");

        let at = self.now() + self.minutes(1, 9);
        let confirms = !self.rng.one_in(4);
        if !self.rng.one_in(5) {
            self.schedule(at, Step::Answer { offer, stay, confirms });
        }
    }
}
