//! The filters of the list of payers, and their form.

use maud::{Html, html};
use mesto_booking::model::{Item, Line, Payer};
use mesto_booking::values::{Code, Month, TeamId};
use mesto_service::shared::PersonSearch;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::{Invoice, Statement};

use crate::admin::statements::{PATH, has_amounts, path_of};
use crate::admin::typed_dates;
use crate::shared::{context::PageContext, field::Field, ignored_parameters::IgnoredParams, links};

/// A tab above the list. The first three are in the order of a statement.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Team,
    Member,
    Customer,
    /// Whoever has lines, but no invoice.
    OwesNothing,
}

impl Kind {
    const ALL: [Self; 4] = [Self::Team, Self::Member, Self::Customer, Self::OwesNothing];

    fn of(statement: &Statement, invoice: &Invoice<'_>) -> Self {
        match invoice.payer {
            _ if owes_nothing(statement, invoice) => Self::OwesNothing,
            Payer::Team(_) => Self::Team,
            Payer::Member(_) => Self::Member,
            Payer::Customer(_) => Self::Customer,
        }
    }

    /// Its value of the parameter `by`, and its message.
    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Team => ("team", "teams"),
            Self::Member => ("member", "statement-members"),
            Self::Customer => ("customer", "statement-customers"),
            Self::OwesNothing => ("nothing", "payers-owe-nothing"),
        }
    }
}

/// Without amounts, nothing is known to be free.
pub(super) fn owes_nothing(statement: &Statement, invoice: &Invoice<'_>) -> bool {
    invoice.is_empty() && has_amounts(statement)
}

/// The filters and the offset in the query string.
pub(in crate::admin::statements) struct Filter {
    pub(in crate::admin::statements) month: Option<Month>,
    pub(in crate::admin::statements) team: Option<TeamId>,
    payer: Option<Payer>,
    kind: Option<Kind>,
    search: String,
    pub(super) offset: usize,
    pub(in crate::admin::statements) ignored: IgnoredParams,
}

impl Filter {
    pub(in crate::admin::statements) fn parse(query: &str) -> Self {
        let value = |name| links::parameter(query, name).unwrap_or_default();
        let mut ignored = IgnoredParams::default();
        let month = value("month");
        Self {
            month: ignored.known("usage-month", &month, typed_dates::month(&month)),
            team: ignored.known("team", &value("team"), value("team").parse().ok()),
            payer: ignored.known("statement-payer", &value("payer"), value("payer").parse().ok()),
            kind: Kind::ALL.into_iter().find(|kind| kind.names().0 == value("by")),
            search: value("q").chars().take(PersonSearch::MAX_CHARS).collect(),
            offset: value("offset").parse::<u32>().map_or(0, |offset| offset as usize),
            ignored,
        }
    }

    /// Whether it is the first page of the whole list.
    pub(in crate::admin::statements) fn is_everybody(&self) -> bool {
        self.offset == 0 && self.kind.is_none() && !self.names_somebody()
    }

    fn names_somebody(&self) -> bool {
        self.team.is_some() || self.payer.is_some() || !self.search.is_empty()
    }

    /// The filters that have no field in the form, and are kept when it is sent.
    fn hidden(&self, month: Month) -> [(&'static str, String); 3] {
        let by = self.kind.map(|kind| kind.names().0.to_owned());
        let team = self.team.map(|id| id.to_string());
        [
            ("month", month.to_string()),
            ("by", by.unwrap_or_default()),
            ("team", team.unwrap_or_default()),
        ]
    }

    /// The link to a month with these filters.
    pub(in crate::admin::statements) fn link(&self, month: Month) -> String {
        let payer = self.payer.map_or_default(|payer| payer.to_string());
        let others = [("q", self.search.clone()), ("payer", payer)];
        links::with_given(PATH, self.hidden(month).into_iter().chain(others))
    }

    /// A team's page leaves out what its members have charged to other teams.
    pub(super) fn shows(&self, line: &Line) -> bool {
        !matches!((line.item, self.team), (Item::TeamShare(own), Some(team)) if own != team)
    }

    /// The invoices that match, by kind and then by name.
    pub(super) fn apply<'a>(
        &self,
        statement: &Statement,
        invoices: &'a [Invoice<'a>],
    ) -> Vec<&'a Invoice<'a>> {
        let search = PersonSearch::new(&self.search);
        let mut found: Vec<_> = invoices.iter().collect();
        found.retain(|invoice| {
            self.has_kind(Kind::of(statement, invoice))
                && (self.search.is_empty() || is_named(&search, invoice))
                && self.team.is_none_or(|team| is_of_team(invoice, team))
                && self.payer.is_none_or(|payer| payer == invoice.payer)
        });

        sort_by_name(&mut found, |invoice| invoice.name);
        found.sort_by_cached_key(|invoice| Kind::of(statement, invoice));
        found
    }

    /// Somebody who is looked for is found, even if they owe nothing.
    fn has_kind(&self, kind: Kind) -> bool {
        match self.kind {
            _ if kind == Kind::OwesNothing && self.names_somebody() => true,
            Some(wanted) => wanted == kind,
            None => kind != Kind::OwesNothing,
        }
    }

    pub(super) fn form(
        &self,
        ctx: &PageContext,
        statement: &Statement,
        invoices: &[Invoice<'_>],
    ) -> Html {
        let locale = &ctx.locale;
        let month = statement.month;
        let kinds: Vec<_> = invoices.iter().map(|invoice| Kind::of(statement, invoice)).collect();
        let payers = kinds.iter().filter(|kind| **kind != Kind::OwesNothing).count();
        let is_all = self.kind.is_none() && self.team.is_none() && self.payer.is_none();

        let search = Field::input("search", "q", locale.t("statement-find"))
            .attribute("placeholder", locale.t("statement-find"))
            .value(&self.search)
            .hide_label()
            .class("search");

        html! {
            form.filter.compact method="get" action=(PATH) data-updates="results" {
                h2 { (locale.t_with("payers", &[("count", payers.into())])) }
                nav.tabs aria-label=(locale.t("statement-payers")) {
                    a href=(path_of(month)) aria-current=[is_all.then_some("true")] {
                        (locale.t("statement-all-payers"))
                    }
                    @for kind in Kind::ALL {
                        @let (name, message) = kind.names();
                        @let count = kinds.iter().filter(|own| **own == kind).count();
                        @let is_open = self.kind == Some(kind);
                        @if count > 0 || is_open {
                            a href={ (path_of(month)) "&by=" (name) } aria-current=[is_open.then_some("true")] {
                                (locale.t(message)) " " (count)
                            }
                        }
                    }
                }

                (search.show(ctx, None))
                @for (name, value) in self.hidden(month) {
                    @if !value.is_empty() { input type="hidden" name=(name) value=(value); }
                }
                button.show { (locale.t("show")) }
            }
        }
    }
}

fn is_named(search: &PersonSearch, invoice: &Invoice<'_>) -> bool {
    let customer_ref = invoice.customer_ref.map_or("", Code::as_str);
    let number = invoice.closed_number.map_or("", Code::as_str);
    search.matches(&[invoice.name, invoice.email, customer_ref, number])
        || invoice.lines.iter().any(|(entry, _)| search.matches(&[entry.name(), entry.email()]))
}

fn is_of_team(invoice: &Invoice<'_>, team: TeamId) -> bool {
    invoice.payer == Payer::Team(team) || invoice.lines.iter().any(|(it, _)| it.is_of_team(team))
}
