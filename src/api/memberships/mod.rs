//! API handlers for memberships: plans, teams, passes, and assigned desks.

pub(crate) mod assignments;
pub(crate) mod leaving;
pub(crate) mod my_team;
pub(crate) mod passes;
pub(crate) mod pauses;
pub(crate) mod plans;
pub(crate) mod review;
pub(crate) mod teams;
pub mod wire;

use mesto_booking::values::Month;

use crate::{
    extract::{Parameters, RawQuery, bad_query},
    problem::Problem,
};

/// The optional query parameter `month`.
pub(crate) fn month(query: &mut RawQuery) -> Result<Option<Month>, Problem> {
    let month = query.one("month").map(|text| text.parse()).transpose();
    month.map_err(|_| bad_query("month", "it must be a month from 1970-01 on, YYYY-MM"))
}

/// The query of a read about one month.
#[derive(Debug, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct MonthQuery {
    /// `YYYY-MM`; the current month if left out
    #[param(
        value_type = Option<String>,
        nullable = false,
        pattern = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$",
    )]
    pub(crate) month: Option<Month>,
}

impl Parameters for MonthQuery {
    const NAMES: &'static [(&'static str, bool)] = &[("month", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        month(query).map(|month| Self { month })
    }
}
