//! The scenario interpreter: turns the lines of a script into commands.

use mesto_booking::model::{Command, Grid, GridRefusal, ImportRow};
use mesto_booking::rules::bookings::dry_run::DryRun;
use mesto_booking::values::{
    Added, Amenity, ApiTokenId, BlockId, BookingId, DeskId, Email, GroupId, HOUR_MS, HallId,
    InviteId, KeyId, KeySecret, PasswordHash, SeriesId, SessionId, SpaceId, TokenHash, UserId,
    WaitId, WebhookId,
};
use mesto_booking::{Actor, DedupKey, Instant, Interval, Outcome, Placement, Reply, query};

use crate::world::{World, import_row, moment};
use std::collections::BTreeMap;

/// A world, and the names that its things have in the story.
pub(crate) struct Story {
    pub(crate) world: World,
    pub(crate) users: BTreeMap<String, UserId>,
    pub(crate) spaces: BTreeMap<String, SpaceId>,
    pub(crate) halls: BTreeMap<String, HallId>,
    pub(crate) desks: BTreeMap<String, DeskId>,
    pub(crate) bookings: Vec<BookingId>,
    pub(crate) sessions: Vec<SessionId>,
    pub(crate) keys: Vec<KeyId>,
    pub(crate) blocks: Vec<BlockId>,
    pub(crate) waits: Vec<WaitId>,
    pub(crate) invites: Vec<InviteId>,
    pub(crate) api_tokens: Vec<ApiTokenId>,
    pub(crate) groups: Vec<GroupId>,
    pub(crate) series: Vec<SeriesId>,
    pub(crate) hooks: Vec<WebhookId>,
}

/// A command line taken apart: words, and options.
pub(crate) struct Line<'a> {
    pub(crate) words: Vec<&'a str>,
    pub(crate) options: BTreeMap<&'a str, &'a str>,
}

impl<'a> Line<'a> {
    fn parse(line: &'a str) -> Line<'a> {
        let (options, words): (Vec<&str>, Vec<&str>) =
            line.split_whitespace().partition(|word| word.contains('='));
        let options = options.into_iter().map(|word| word.split_once('=').unwrap()).collect();
        Line { words, options }
    }

    pub(crate) fn number(&self, option: &str) -> Option<u64> {
        self.options.get(option).map(|text| text.parse().unwrap())
    }

    /// The names that an option lists, with commas between them.
    pub(crate) fn names(&self, option: &str) -> impl Iterator<Item = Amenity> {
        let names = self.options.get(option).into_iter();
        names.flat_map(|names| names.split(',')).map(|name| name.parse().unwrap())
    }

    pub(crate) fn small<T: TryFrom<u64>>(&self, option: &str) -> Option<T> {
        self.number(option)
            .map(|n| T::try_from(n).unwrap_or_else(|_| panic!("{option} is too large")))
    }
}

impl Story {
    pub(crate) fn new() -> Story {
        Story {
            world: World::new(),
            users: BTreeMap::new(),
            spaces: BTreeMap::new(),
            halls: BTreeMap::new(),
            desks: BTreeMap::new(),
            bookings: Vec::new(),
            sessions: Vec::new(),
            keys: Vec::new(),
            blocks: Vec::new(),
            waits: Vec::new(),
            invites: Vec::new(),
            api_tokens: Vec::new(),
            groups: Vec::new(),
            series: Vec::new(),
            hooks: Vec::new(),
        }
    }

    pub(crate) fn run_line(&mut self, text: &str) -> String {
        let line = Line::parse(text);
        match line.words.as_slice() {
            ["now", time] => {
                self.world.now = self.time(time);
                String::new()
            }
            ["bytes", hex] => self.bytes(hex),
            ["bytes"] => self.bytes(""),
            ["events", space] => self.events(space, line.number("after").unwrap_or(0)),
            ["taken", space, interval] => self.taken(space, interval),
            ["blocks", space] => self.blocks(space),
            [who, "asks", desk, interval] => {
                let desk = self.desk(desk);
                let placement = self.placement(desk, self.interval(interval), &line);
                let question = DryRun {
                    actor: self.actor(who),
                    for_user: line.options.get("for").map(|name| self.user(name)),
                    desk,
                    moving: line.options.get("moving").map(|name| self.booking(name)),
                    for_guest: false,
                };
                self.check(&question, &placement)
            }
            ["waits", space] => self.list_waits(space),
            ["lists", "to", "place"] => self.outdated_lists(),
            ["near", desk, interval] => self.near(desk, interval),
            ["floor", hall] => self.show_floor(hall),
            ["all", "bookings", order @ ("newest" | "by_start")] => {
                self.every_booking(order, &line)
            }
            ["all", "users"] => self.every_user(&line),
            ["notice", booking] => self.notice(booking),
            ["list", user, status] => self.list(user, status, &line),
            ["sessions", user] => self.list_sessions(user),
            ["feed", token, interval] => self.feed(hash(token), interval),
            ["tokens", user] => self.list_api_tokens(user),
            ["invites"] => self.list_invites(),
            ["noted"] => self.noted(line.number("after").unwrap_or(0)),
            ["codes", user] => self.second_factor(user),
            ["emails"] => self.emails(),
            ["hooks"] => self.hooks(),
            ["secrets", hook] => self.secrets(hook),
            ["totals"] => self.totals(),
            ["answers"] => self.answers(),
            words => match self.command(words, &line) {
                Some((actor, command)) => self.submit(actor, command, &line),
                None => panic!("no such command: {text}"),
            },
        }
    }

    fn submit(&mut self, actor: Actor, command: Command, line: &Line<'_>) -> String {
        let reply = match (line.options.get("key"), actor) {
            (None, _) => self.world.submit(actor, command),
            (Some(key), Actor::Member(user)) => {
                let body = line.options.get("body").unwrap_or(&"");
                self.world.submit_as(actor, DedupKey::for_user(user, key), body.as_bytes(), command)
            }
            (Some(key), _) => {
                let body = line.options.get("body").unwrap_or(&"");
                self.world.submit_as(
                    actor,
                    DedupKey::for_anonymous("", key),
                    body.as_bytes(),
                    command,
                )
            }
        };
        self.name_new_things(line, &reply);
        self.reply(&reply)
    }

    fn bytes(&mut self, hex: &str) -> String {
        let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap();
        let bytes: Vec<u8> = (0..hex.len()).step_by(2).map(byte).collect();
        let reply = self.world.submit_bytes(&bytes);
        self.reply(&reply)
    }

    /// The command that these words mean, and who asks.
    fn command(&mut self, words: &[&str], line: &Line<'_>) -> Option<(Actor, Command)> {
        self.account_command(words, line)
            .or_else(|| self.session_command(words, line))
            .or_else(|| self.access_command(words, line))
            .or_else(|| self.layout_command(words, line))
            .or_else(|| self.mail_command(words, line))
            .or_else(|| self.webhook_command(words, line))
            .or_else(|| self.booking_command(words, line))
            .or_else(|| self.waitlist_command(words, line))
            .or_else(|| self.admin_command(words, line))
            .or_else(|| self.group_or_series_command(words, line))
    }

    fn account_command(&self, words: &[&str], line: &Line<'_>) -> Option<(Actor, Command)> {
        let expected_version = line.small("version");
        Some(match *words {
            ["register", name] => (
                self.actor_option(line, Actor::System),
                Command::RegisterUser {
                    email: email(name),
                    display_name: None,
                    password_hash: password(name),
                    invite: line.options.get("invite").map(|token| hash(token)),
                },
            ),
            [who, "renames", user, name] => (
                self.actor(who),
                Command::UpdateUser {
                    user: self.user(user),
                    display_name: Some(name.parse().unwrap()),
                    expected_version,
                },
            ),
            [who, "makes", user, role @ ("admin" | "member" | "front_desk")] => (
                self.actor(who),
                Command::SetRole { email: email(user), role: self.role(role, line) },
            ),
            [who, verb @ ("bars" | "admits"), user] => (
                self.actor(who),
                Command::SetUserDisabled { user: self.user(user), disabled: verb == "bars" },
            ),
            [who, "erases", user] => {
                (self.actor(who), Command::DeleteUser { user: self.user(user) })
            }
            [who, "changes", "password", "of", user] => (
                self.actor(who),
                Command::ChangePassword {
                    user: self.user(user),
                    password_hash: password("another"),
                    expected_credential: line.small("credential"),
                    keep_session: line.options.get("keep").map(|name| self.session(name)),
                },
            ),
            _ => return None,
        })
    }

    fn session_command(&self, words: &[&str], line: &Line<'_>) -> Option<(Actor, Command)> {
        let ttl_ms = line.number("hours").unwrap_or(24) * HOUR_MS;
        let system = self.actor_option(line, Actor::System);
        Some(match *words {
            ["sign", "in", user, "with", token] => (
                system,
                Command::OpenSession {
                    user: self.user(user),
                    credential_version: line.small("credential").unwrap_or(1),
                    refresh_token_hash: refresh_hash(token),
                    ttl_ms,
                    label: line.options.get("from").map(|name| name.parse().unwrap()),
                    factor: self.factor_proof(user, line),
                },
            ),
            ["exchange", old, "for", new] => (
                system,
                Command::RotateRefreshToken {
                    old: refresh_hash(old),
                    new: refresh_hash(new),
                    ttl_ms,
                },
            ),
            [who, "opens", "feed", token] => {
                (self.actor(who), Command::OpenFeed { token_hash: hash(token) })
            }
            [who, "closes", "feed", "of", user] => {
                (self.actor(who), Command::CloseFeed { user: self.user(user) })
            }
            [who, "closes", "all", "of", user] => {
                (self.actor(who), Command::CloseAllSessions { user: self.user(user) })
            }
            [who, "closes", session] => {
                (self.actor(who), Command::CloseSession { session: self.session(session) })
            }
            [who, "installs", "key", secret] => (
                self.actor(who),
                Command::InstallSigningKey {
                    secret: KeySecret::new(*hash(secret).expose()),
                    replaces: line.small::<usize>("replaces").map(|number| self.keys[number - 1]),
                },
            ),
            _ => return None,
        })
    }

    fn booking_command(&self, words: &[&str], line: &Line<'_>) -> Option<(Actor, Command)> {
        let expected_version = line.small("version");
        Some(match *words {
            [who, "books", desk, interval] => {
                let desk = self.desk(desk);
                (
                    self.actor(who),
                    Command::CreateBooking {
                        for_user: line.options.get("for").map(|name| self.user(name)),
                        desk,
                        placement: self.placement(desk, self.interval(interval), line),
                    },
                )
            }
            [who, "moves", booking, "to", desk, interval] => {
                let desk = self.desk(desk);
                (
                    self.actor(who),
                    Command::MoveBooking {
                        booking: self.booking(booking),
                        desk: Some(desk),
                        placement: self.placement(desk, self.interval(interval), line),
                        expected_version,
                        placed_from: line.small("seen"),
                    },
                )
            }
            [who, "moves", booking, "to", interval] => {
                let id = self.booking(booking);
                let desk = query::booking(&self.world.store, id).map(|booking| booking.desk);
                let placement = self.placement(
                    desk.unwrap_or(DeskId::from_number(0)),
                    self.interval(interval),
                    line,
                );
                (
                    self.actor(who),
                    Command::MoveBooking {
                        booking: id,
                        desk: None,
                        placement,
                        expected_version,
                        placed_from: line.small("seen"),
                    },
                )
            }
            [who, "checks", "in", "to", booking] => {
                (self.actor(who), Command::CheckIn { booking: self.booking(booking) })
            }
            [who, "checks", "in", "late", "to", booking, interval] => {
                let booking = self.booking(booking);
                let old = query::booking(&self.world.store, booking).unwrap();
                let command = Command::CheckInLate {
                    since: Default::default(),
                    booking,
                    placement: self.placement(old.desk, self.interval(interval), line),
                    placed_from: old.version,
                };
                (self.actor(who), command)
            }
            [who, "checks", "in", "at", label] => {
                let desk = self.desk(label);
                let code = match line.options.get("code") {
                    None => query::desk_code(&self.world.store, desk),
                    Some(of) => query::desk_code(&self.world.store, self.desk(of)),
                };
                let code = code.expect("somebody has installed a key");
                (self.actor(who), Command::CheckInAtDesk { desk, code })
            }
            [who, "scans", label, interval] => {
                let desk = self.desk(label);
                let coded = line.options.get("code").map_or(desk, |of| self.desk(of));
                let command = Command::BookAtDesk {
                    answers: Default::default(),
                    since: Default::default(),
                    desk,
                    code: query::desk_code(&self.world.store, coded).unwrap(),
                    placement: self.placement(desk, self.interval(interval), line),
                };
                (self.actor(who), command)
            }
            [who, "ends", booking, "at", time] => (
                self.actor(who),
                Command::EndBooking {
                    since: Default::default(),
                    booking: self.booking(booking),
                    ends_at: self.time(time),
                    expected_version,
                    at_once: Added(line.options.get("at_once").map(|_| ())),
                },
            ),
            ["time", "passes"] => (Actor::System, Command::Noop),
            [who, "cancels", booking] => (
                self.actor(who),
                Command::CancelBooking { booking: self.booking(booking), expected_version },
            ),
            [who, "imports", "into", space, ref rows @ ..] => {
                let space = self.space(space);
                let current =
                    query::space(&self.world.store, space).map_or(0, |s| s.schedule_revision);
                (
                    self.actor(who),
                    Command::ImportBookings {
                        space,
                        schedule_revision: line.small("revision").unwrap_or(current),
                        rows: rows.iter().map(|row| self.import_row(row)).collect(),
                    },
                )
            }
            _ => return None,
        })
    }

    /// `anna/A-1/10:00-11:00`
    fn import_row(&self, row: &str) -> ImportRow {
        let parts: Vec<&str> = row.split('/').collect();
        let [user, desk, interval] = parts[..] else { panic!("not a row: {row}") };
        import_row(self.user(user), self.desk(desk), self.interval(interval), 1)
    }

    pub(crate) fn placement(&self, desk: DeskId, interval: Interval, line: &Line<'_>) -> Placement {
        let mut placement = self.world.place(desk, interval);
        match line.options.get("grid") {
            None => {}
            Some(&"off") => placement.grid = Err(GridRefusal::OffGrid),
            Some(&"outside") => placement.grid = Err(GridRefusal::OutsideOpeningHours),
            Some(&"closed") => placement.grid = Err(GridRefusal::Closed),
            Some(slots) => {
                placement.grid = Ok(Grid { slots: slots.parse().unwrap() });
            }
        }
        if let Some(revision) = line.small("revision") {
            placement.schedule_revision = revision;
        }
        if let Some(space) = line.options.get("placed_in") {
            placement.space = self.space(space);
        }
        if let Some(week) = line.options.get("week") {
            placement.week = self.interval(week);
        }
        placement
    }

    /// Records the objects that the reply created, under the names that the command gave them.
    fn name_new_things(&mut self, line: &Line<'_>, reply: &Reply) {
        self.name_promoted();
        let Ok(outcome) = &reply.result else { return };
        match (outcome, line.words.as_slice()) {
            (Outcome::User(user), ["register", name]) => {
                self.users.insert((*name).to_owned(), user.id);
            }
            (Outcome::Space { id, .. }, ["space", slug]) => {
                self.spaces.insert((*slug).to_owned(), *id);
            }
            (Outcome::Hall { id, .. }, ["hall", name, ..]) => {
                self.halls.insert((*name).to_owned(), *id);
            }
            (Outcome::Hall { id, .. }, [_, "draws", name, ..]) => self.name_desks_of(name, *id),
            (Outcome::Desks(ids), ["desks", "in", _, labels @ ..]) => {
                self.desks.extend(
                    labels.iter().map(|label| (*label).to_owned()).zip(ids.iter().copied()),
                );
            }
            (Outcome::Booking(booking), _) if !self.bookings.contains(&booking.id) => {
                self.bookings.push(booking.id);
            }
            (Outcome::Group { group, bookings }, _) if !self.groups.contains(&group.id) => {
                self.groups.push(group.id);
                self.bookings.extend(bookings.iter().map(|booking| booking.id));
            }
            (Outcome::Series { series, bookings }, _) if !self.series.contains(&series.id) => {
                self.series.push(series.id);
                self.bookings.extend(bookings.iter().map(|booking| booking.id));
            }
            (Outcome::Session { id, .. }, _) if !self.sessions.contains(id) => {
                self.sessions.push(*id);
            }
            (Outcome::Blocked { block, .. }, _) if !self.blocks.contains(&block.id) => {
                self.blocks.push(block.id);
            }
            (Outcome::Invite(invite), _) if !self.invites.contains(&invite.id) => {
                self.invites.push(invite.id);
            }
            (Outcome::ApiToken(token), _) if !self.api_tokens.contains(&token.id) => {
                self.api_tokens.push(token.id);
            }
            (Outcome::Waiting(wait), _) if !self.waits.contains(&wait.id) => {
                self.waits.push(wait.id);
            }
            (Outcome::Webhook(hook), _) if !self.hooks.contains(&hook.id) => {
                self.hooks.push(hook.id);
            }
            (Outcome::SigningKey(id), _) if !self.keys.contains(id) => self.keys.push(*id),
            _ => {}
        }
    }

    // Names and numbers.

    pub(crate) fn actor(&self, name: &str) -> Actor {
        match name {
            "operator" => Actor::Operator,
            "system" => Actor::System,
            name => Actor::Member(self.user(name)),
        }
    }

    pub(crate) fn actor_option(&self, line: &Line<'_>, otherwise: Actor) -> Actor {
        line.options.get("by").map_or(otherwise, |name| self.actor(name))
    }

    pub(crate) fn user(&self, name: &str) -> UserId {
        self.users.get(name).copied().unwrap_or(UserId::from_number(0))
    }

    pub(crate) fn space(&self, name: &str) -> SpaceId {
        self.spaces.get(name).copied().unwrap_or(SpaceId::from_number(0))
    }

    pub(crate) fn desk(&self, label: &str) -> DeskId {
        self.desks.get(label).copied().unwrap_or(DeskId::from_number(0))
    }

    pub(crate) fn booking(&self, name: &str) -> BookingId {
        let number: usize = name[1..].parse().unwrap();
        self.bookings.get(number - 1).copied().unwrap_or(BookingId::from_number(0))
    }

    /// `x1` is the first block of the story.
    pub(crate) fn block(&self, name: &str) -> BlockId {
        let number: usize = name[1..].parse().unwrap();
        self.blocks.get(number - 1).copied().unwrap_or(BlockId::from_number(0))
    }

    pub(crate) fn name_of_block(&self, block: BlockId) -> String {
        let at = self.blocks.iter().position(|known| *known == block);
        at.map_or("another".to_owned(), |at| format!("x{}", at + 1))
    }

    pub(crate) fn session(&self, name: &str) -> SessionId {
        let number: usize = name[1..].parse().unwrap();
        self.sessions.get(number - 1).copied().unwrap_or(SessionId::from_number(0))
    }

    pub(crate) fn name_of(&self, booking: BookingId) -> String {
        match self.bookings.iter().position(|known| *known == booking) {
            Some(at) => format!("b{}", at + 1),
            None => "another".to_owned(),
        }
    }

    pub(crate) fn label(&self, desk: DeskId) -> String {
        query::desk(&self.world.store, desk).unwrap().label.to_string()
    }

    pub(crate) fn name_of_user(&self, id: UserId) -> &str {
        self.users.iter().find(|(_, known)| **known == id).map_or("a stranger", |(name, _)| name)
    }

    pub(crate) fn time(&self, text: &str) -> Instant {
        let (day, clock) = text.split_once('T').unwrap_or(("1", text));
        let (hours, minutes) =
            clock.split_once(':').unwrap_or_else(|| panic!("not a time: {text}"));
        moment(
            day.parse().unwrap(),
            hours.parse::<u64>().unwrap() * 60 + minutes.parse::<u64>().unwrap(),
        )
    }

    pub(crate) fn interval(&self, text: &str) -> Interval {
        let (from, to) = text.split_once('-').unwrap_or_else(|| panic!("not an interval: {text}"));
        Interval::new(self.time(from), self.time(to)).unwrap()
    }
}

pub(crate) fn email(name: &str) -> Email {
    format!("{name}@example.com").parse().unwrap()
}

pub(crate) fn password(of: &str) -> PasswordHash {
    PasswordHash::new(format!("$fake${of}")).unwrap()
}

pub(crate) fn hash(token: &str) -> TokenHash {
    let mut bytes = [0; 32];
    bytes[..token.len()].copy_from_slice(token.as_bytes());
    TokenHash::new(bytes)
}

/// The hash of a refresh token, whose lineage is named by the first two emails.
fn refresh_hash(token: &str) -> TokenHash {
    let mut bytes = [0; 32];
    let (lineage, own) = bytes.split_at_mut(16);
    let named = token.len().min(2);
    lineage[..named].copy_from_slice(&token.as_bytes()[..named]);
    own[..token.len()].copy_from_slice(token.as_bytes());
    TokenHash::new(bytes)
}
