//! The cluster status page: the doctor's findings, the leader and each node's progress.
//!
//! The page is complete without scripts. A script refetches it every few seconds, replaces the
//! changed part, and draws this node's rates and latencies from its metrics. About the other nodes,
//! this node knows only what they report to each other: whether they are up, and their progress.

mod findings;

use std::sync::Arc;

use axum::extract::State;
use maud::{Html, html};
use mesto_api::{
    App,
    cluster::{control, metrics::exposition},
};
use mesto_service::Failure;
use mesto_service::shared::{ClusterView, NodeView, Upgrade};
use mesto_service::use_cases::{Diagnosis, Severity};

use super::{
    context::AdminContext,
    done,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{context::PageContext, field::Field, form::Form},
};

/// How many entries a node may be behind before the page warns of it.
const LAG_WARNING_ENTRIES: u64 = 1_000;

/// A state that this page shows at once, beside the doctor's findings, which are about lasting
/// problems.
#[derive(Debug, Clone, PartialEq, Eq)]
enum ClusterCondition {
    /// Nobody leads.
    NoLeader,
    /// Too few nodes respond for a majority.
    NoMajority { up: usize, needed: usize },
    /// A node is far behind.
    Behind { node: u64, lag: u64 },
    /// Two nodes have applied the same entries but have different states, which must never happen.
    Diverged { one: u64, other: u64 },
    /// Nodes run a newer build, and the format has not been raised.
    Upgrade(Upgrade),
}

impl ClusterCondition {
    const fn is_bad(&self) -> bool {
        !matches!(self, Self::Upgrade(_))
    }

    /// Whether a finding says the same.
    fn is_in(&self, diagnosis: &Diagnosis) -> bool {
        let kind = match self {
            Self::NoMajority { .. } => "no_majority",
            Self::Diverged { .. } => "diverged",
            _ => return false,
        };
        diagnosis.findings.iter().any(|finding| finding.kind == kind)
    }

    /// Returns the message id and its arguments. The explanation has the same id with `-why`
    /// appended.
    fn message(&self) -> (&'static str, Vec<(&'static str, u64)>) {
        let count = |number: usize| u64::try_from(number).unwrap_or(u64::MAX);
        match *self {
            Self::NoLeader => ("verdict-no-leader", Vec::new()),
            Self::NoMajority { up, needed } => {
                ("verdict-no-majority", vec![("count", count(up)), ("max", count(needed))])
            }
            Self::Behind { node, lag } => ("verdict-behind", vec![("min", node), ("count", lag)]),
            Self::Diverged { one, other } => ("verdict-differ", vec![("min", one), ("max", other)]),
            Self::Upgrade(Upgrade::Rolling) => ("verdict-upgrade-rolling", Vec::new()),
            Self::Upgrade(Upgrade::Waiting) => ("verdict-upgrade-waiting", Vec::new()),
        }
    }
}

/// Returns the verdicts on a cluster, worst first.
fn judge(view: &ClusterView) -> Vec<ClusterCondition> {
    if view.cluster.is_none() {
        return Vec::new();
    }

    let mut verdicts = Vec::new();
    for (number, one) in view.nodes.iter().enumerate() {
        for other in &view.nodes[number + 1..] {
            if have_diverged(one, other) {
                verdicts.push(ClusterCondition::Diverged { one: one.id, other: other.id });
            }
        }
    }

    let voters: Vec<&NodeView> = view.nodes.iter().filter(|node| node.voter).collect();
    let up = voters.iter().filter(|node| node.up).count();
    let needed = voters.len() / 2 + 1;
    if up < needed {
        verdicts.push(ClusterCondition::NoMajority { up, needed });
    } else if view.leader.is_none() {
        verdicts.push(ClusterCondition::NoLeader);
    }

    for node in view.nodes.iter().filter(|node| node.up) {
        if let Some(lag) = node.lag.filter(|lag| *lag > LAG_WARNING_ENTRIES) {
            verdicts.push(ClusterCondition::Behind { node: node.id, lag });
        }
    }

    let highest = view.nodes.iter().map(|node| node.formats.map(|[_, highest]| highest));
    verdicts.extend(Upgrade::of(view.format, highest).map(ClusterCondition::Upgrade));
    verdicts
}

/// Whether two nodes report different digests at the same position of the log.
fn have_diverged(one: &NodeView, other: &NodeView) -> bool {
    let is_same_position = one.applied.is_some() && one.applied == other.applied;
    is_same_position && one.digest.is_some() && other.digest.is_some() && one.digest != other.digest
}

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let view = ctx.service().replica().cluster();
    let main = html! {
        div.page-head { h1 { (locale.t("menu-system")) } p.fine #cluster-live role="status" {} }
        (health(ctx, &view, &ctx.service().diagnosis(&admin_ctx.admin)))
        (status(ctx, &view))
        (charts(ctx))
        (actions(ctx, &view))
    };

    Ok(page(ctx, Section::Cluster, locale.t("menu-system"), &main)
        .scripts(&["cluster.js"])
        .show(ctx))
}

/// Problems first, then the fault tolerance and the backup, then advice. The script replaces each
/// part only when it changes, so that a command can be selected and copied.
fn health(ctx: &PageContext, view: &ClusterView, diagnosis: &Diagnosis) -> Html {
    let locale = &ctx.locale;
    let mut verdicts = judge(view);
    verdicts.retain(|verdict| !verdict.is_in(diagnosis));
    let has = |severity| diagnosis.findings.iter().any(|finding| finding.severity == severity);
    let is_healthy = !has(Severity::Problem) && !verdicts.iter().any(ClusterCondition::is_bad);
    let tolerated = diagnosis.failures_tolerated;

    html! {
        ul.verdicts #cluster-problems data-polled {
            @if is_healthy {
                li.verdict {
                    strong { (locale.t("verdict-well")) }
                    @if tolerated > 0 {
                        p { (locale.t_with("verdict-well-why", &[("count", tolerated.into())])) }
                    }
                }
            }
            (findings::items(ctx, diagnosis, Severity::Problem))
            @for verdict in verdicts {
                @let (id, with) = verdict.message();
                @let with: Vec<_> =
                    with.into_iter().map(|(name, value)| (name, value.into())).collect();
                li.verdict.bad[verdict.is_bad()] {
                    strong { (locale.t_with(id, &with)) }
                    p { (locale.t_with(&format!("{id}-why"), &with)) }
                }
            }
        }

        div #cluster-summary data-polled { (findings::summary(ctx, diagnosis)) }
        div #cluster-advice data-polled {
            @if has(Severity::Advice) {
                h2 { (locale.t("doctor-advice")) }
                ul.verdicts.columns { (findings::items(ctx, diagnosis, Severity::Advice)) }
            }
        }
    }
}

/// Renders the current figures and the nodes, which the script polls.
fn status(ctx: &PageContext, view: &ClusterView) -> Html {
    html! {
        div #cluster-now data-leader=(or_dash(view.leader)) data-term=(view.term)
            data-node=(view.node)
        {
            (facts(ctx, view))
            div.scroll { (node_table(ctx, view)) }
        }
    }
}

fn facts(ctx: &PageContext, view: &ClusterView) -> Html {
    let locale = &ctx.locale;
    let fact = |id: &str, value: String| html! { div { dt { (locale.t(id)) } dd { (value) } } };
    let leader = view.leader.map_or_else(|| "–".to_owned(), |leader| node_name(ctx, leader));
    let log_entries = view.last_log - view.purged.unwrap_or(0).min(view.last_log);
    let age = view
        .staleness_ms
        .map_or_else(|| "–".to_owned(), |age| format!("{age}\u{a0}{}", locale.t("unit-ms")));

    html! {
        dl.facts.strip {
            (fact("cluster-leader", leader))
            (fact("cluster-term", view.term.to_string()))
            (fact("cluster-format", view.format.to_string()))
            (fact("cluster-commit", view.commit.to_string()))
            (fact("cluster-snapshot", or_dash(view.snapshot)))
            (fact("cluster-log", log_entries.to_string()))
            (fact("cluster-age", age))
        }
    }
}

fn node_table(ctx: &PageContext, view: &ClusterView) -> Html {
    let locale = &ctx.locale;
    html! {
        table.list.nodes {
            caption {
                (locale.t_with("cluster-seen-by", &[("node", view.node.to_string().into())]))
            }
            thead {
                tr {
                    th scope="col" { (locale.t("cluster-name")) }
                    th scope="col" { (locale.t("state")) }
                    th scope="col" { (locale.t("cluster-address")) }
                    th scope="col" { (locale.t("cluster-applied")) }
                    th scope="col" { (locale.t("cluster-lag")) }
                    th scope="col" { (locale.t("cluster-digest")) }
                    th scope="col" { (locale.t("cluster-version")) }
                }
            }
            tbody { @for node in &view.nodes { (node_row(ctx, node)) } }
        }
    }
}

fn node_row(ctx: &PageContext, node: &NodeView) -> Html {
    let locale = &ctx.locale;
    let digest = node.digest.as_deref().map_or("–", |digest| digest.get(..12).unwrap_or(digest));

    html! {
        tr data-id=(node.id) data-lag=[node.lag] {
            th scope="row" { (node_name(ctx, node.id)) }
            td { span.tag.free[node.up] { (state(ctx, node)) } }
            td { code { (node.http) } }
            td data-word=(locale.t("cluster-applied")) { (or_dash(node.applied)) }
            td data-word=(locale.t("cluster-lag")) { (or_dash(node.lag)) }
            td data-word=(locale.t("cluster-digest")) { code { (digest) } }
            td data-word=(locale.t("cluster-version")) { (node.version.as_deref().unwrap_or("–")) }
        }
    }
}

fn node_name(ctx: &PageContext, id: u64) -> String {
    ctx.locale.t_with("cluster-node", &[("node", id.to_string().into())])
}

fn or_dash(number: Option<u64>) -> String {
    number.map_or_else(|| "–".to_owned(), |number| number.to_string())
}

fn state(ctx: &PageContext, node: &NodeView) -> String {
    if node.read_only && node.up && node.state == "learner" {
        return ctx.locale.t("node-read-only");
    }

    let known = ["leader", "follower", "candidate", "learner", "stopped"];
    let name = known.into_iter().find(|name| node.up && *name == node.state);
    ctx.locale.t(&format!("node-{}", name.unwrap_or("unknown")))
}

/// Renders the containers that the script fills: this node's rates and latencies, each node's lag,
/// and the events since the page was opened.
fn charts(ctx: &PageContext) -> Html {
    let locale = &ctx.locale;
    let chart = |id: &str, unit: &str| {
        html! {
            figure.spark id={ "chart-" (id) }
                data-unit=[(!unit.is_empty()).then(|| locale.t(unit))]
            {
                figcaption { (locale.t(&format!("chart-{id}"))) }
                strong { "–" }
                svg viewBox="0 0 240 56" preserveAspectRatio="none" role="img"
                    aria-label=(locale.t(&format!("chart-{id}")))
                {}
            }
        }
    };

    html! {
        section.sparks #sparks hidden data-elected=(locale.t("cluster-elected"))
            data-lost=(locale.t("cluster-lost")) data-live=(locale.t("js-live"))
            data-not-live=(locale.t("js-not-live"))
        {
            h2 { (locale.t("cluster-charts")) }
            p.fine { (locale.t("cluster-charts-why")) }
            div.cards {
                (chart("requests", "unit-per-second")) (chart("failures", "unit-per-second"))
                (chart("half", "unit-ms")) (chart("slow", "unit-ms"))
                (chart("commits", "unit-per-second")) (chart("lag", "")) (chart("disk", "unit-mb"))
            }
            h2 { (locale.t("cluster-history")) }
            ol.history #history { li.fine { (locale.t("cluster-history-none")) } }
        }
    }
}

/// Renders the operator's actions.
fn actions(ctx: &PageContext, view: &ClusterView) -> Html {
    let locale = &ctx.locale;
    let successors = view.nodes.iter().filter(|node| node.voter && Some(node.id) != view.leader);
    let successors = successors.map(|node| (node.id.to_string(), node_name(ctx, node.id)));
    let any = (String::new(), locale.t("cluster-transfer-any"));
    let options = std::iter::once(any).chain(successors);

    html! {
        section.card.deeds {
            h2 { (locale.t("cluster-do")) }
            form.actions method="post" action="/admin/cluster/transfer" {
                (ctx.hidden_fields())
                (Field::select("to", locale.t("cluster-transfer-to"), options, "").show(ctx, None))
                button.main { (locale.t("cluster-transfer")) }
            }
            p.hint { (locale.t("cluster-transfer-why")) }

            form.actions method="post" action="/admin/cluster/snapshot" {
                (ctx.hidden_fields())
                button { (locale.t("cluster-take-snapshot")) }
            }
            p.hint { (locale.t("cluster-snapshot-why")) }
        }
    }
}

/// This node's metrics for the charts. The browser cannot use `/metrics`, which a token or a proxy
/// may close.
pub(crate) async fn metrics(State(app): State<Arc<App>>, _admin_ctx: AdminContext) -> PageResult {
    Ok(exposition(&app))
}

/// Hands leadership over.
pub(crate) async fn transfer(
    State(app): State<Arc<App>>,
    admin_ctx: AdminContext,
    form: Form,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let control = control(&app)?;
    let to = form.optional("to").and_then(|to| to.parse().ok());
    let call = || async { control.transfer_leader(to).await.map_err(Failure::Control) };
    form.submit(ctx, call).await?;
    Ok(done(ctx, "handed").at(ctx, "/admin/cluster", ""))
}

/// Takes a snapshot on this node.
pub(crate) async fn snapshot(
    State(app): State<Arc<App>>,
    admin_ctx: AdminContext,
    form: Form,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let control = control(&app)?;
    form.submit(ctx, || async { control.snapshot().await.map_err(Failure::Control) }).await?;
    Ok(done(ctx, "saved").at(ctx, "/admin/cluster", ""))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(id: u64, up: bool) -> NodeView {
        NodeView {
            id,
            http: format!("127.0.0.1:810{id}"),
            peer: format!("127.0.0.1:820{id}"),
            state: "follower".to_owned(),
            voter: true,
            read_only: false,
            up,
            applied: up.then_some(10),
            digest: up.then(|| "abc".to_owned()),
            lag: up.then_some(0),
            version: up.then(|| "0.2.0".to_owned()),
            formats: up.then_some([6, 7]),
            problem: None,
            fault: None,
            stall_ms: 0,
        }
    }

    fn view(nodes: Vec<NodeView>) -> ClusterView {
        ClusterView {
            former_cluster: None,
            cluster: Some("c".to_owned()),
            node: 1,
            state: "leader".to_owned(),
            leader: Some(1),
            term: 1,
            last_log: 10,
            commit: 10,
            applied: 10,
            snapshot: None,
            purged: None,
            digest: "abc".to_owned(),
            staleness_ms: Some(0),
            format: 7,
            version: "0.2.0",
            formats: [6, 7],
            problems: Vec::new(),
            nodes,
        }
    }

    #[test]
    fn verdicts_list_exactly_what_is_wrong() {
        let three =
            |second: bool, third: bool| view(vec![node(1, true), node(2, second), node(3, third)]);
        assert_eq!(judge(&three(true, true)), []);
        assert_eq!(
            judge(&three(false, false))[0],
            ClusterCondition::NoMajority { up: 1, needed: 2 }
        );
        let mut leaderless = three(true, true);
        leaderless.leader = None;
        assert_eq!(judge(&leaderless), [ClusterCondition::NoLeader]);
        let mut behind = three(true, true);
        behind.nodes[1].lag = Some(5_000);
        assert_eq!(judge(&behind), [ClusterCondition::Behind { node: 2, lag: 5_000 }]);
        let mut torn = three(true, true);
        torn.nodes[2].digest = Some("other".to_owned());
        assert!(judge(&torn).contains(&ClusterCondition::Diverged { one: 1, other: 3 }));
        // States at different places of the log are expected to differ.
        torn.nodes[2].applied = Some(9);
        assert_eq!(judge(&torn), []);
        let mut upgrading = three(true, true);
        upgrading.format = 6;
        assert_eq!(judge(&upgrading)[0], ClusterCondition::Upgrade(Upgrade::Waiting));
        upgrading.nodes[0].formats = Some([6, 6]);
        assert_eq!(judge(&upgrading)[0], ClusterCondition::Upgrade(Upgrade::Rolling));
    }
}
