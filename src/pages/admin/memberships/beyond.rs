//! This is the choice of what happens beyond an allowance, in the form of a plan or a team.
//!
//! Earlier releases had a checkbox of the same name, and took a blank amount for no limit. Their
//! forms still work, because a choice is translated into those fields before they are read.

use maud::Html;
use mesto_booking::model::{Allowance, DeskKind};
use mesto_booking::values::Code;
use mesto_service::use_cases::Prices;
use mesto_service::{Failure, FieldError};

use crate::admin::inputs::require_valid;
use crate::shared::{
    context::PageContext,
    draft::{Draft, first},
    form::Form,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Beyond {
    Rate,
    OwnPrice,
    Nothing,
    /// The allowance has no amount.
    Unlimited,
}

impl Beyond {
    const ALL: [Self; 4] = [Self::Rate, Self::OwnPrice, Self::Nothing, Self::Unlimited];

    /// `prices` is `None` in a format that has none.
    pub(super) fn of(allowance: &Allowance, code: Option<&Code>, prices: Option<&Prices>) -> Self {
        let has_price = code.zip(prices).is_some_and(|(code, prices)| is_listed(prices, code));
        match allowance {
            Allowance { amount: None, .. } => Self::Unlimited,
            Allowance { overage: false, .. } => Self::Nothing,
            _ if has_price => Self::OwnPrice,
            _ => Self::Rate,
        }
    }

    const fn value(self) -> &'static str {
        match self {
            Self::Rate => "rate",
            Self::OwnPrice => "own",
            Self::Nothing => "no",
            Self::Unlimited => "unlimited",
        }
    }

    /// The select field of the row whose names begin with `prefix`, with this choice.
    pub(super) fn field(
        self,
        ctx: &PageContext,
        draft: Draft<'_>,
        prefix: &str,
        prices: Option<&Prices>,
    ) -> Html {
        let has_rates = prices.is_some_and(|it| !it.list.rates.of(it.current).is_empty());

        let mut options = Vec::new();
        for choice in Self::ALL {
            let message = match choice {
                Self::Rate if has_rates => "beyond-rate",
                Self::Rate => "beyond-allowed",
                Self::OwnPrice if prices.is_none() => continue,
                Self::OwnPrice => "beyond-own-price",
                Self::Nothing => "beyond-nothing",
                Self::Unlimited => "beyond-unlimited",
            };
            options.push((choice.value().to_owned(), ctx.locale.t(message)));
        }
        draft.choice(&format!("{prefix}overage"), &ctx.locale.t("beyond"), options, self.value())
    }
}

fn is_listed(prices: &Prices, code: &Code) -> bool {
    prices.list.prices.contains_key(code)
}

/// The form with each row's choice translated into a checkbox, an amount and a code.
pub(super) fn translated(form: &Form, prices: &Prices) -> Result<Form, Failure> {
    let mut translated = form.clone();
    let mut wrong = Vec::new();
    for row in 0..DeskKind::ALL.len() {
        let row = Row { form, prices, prefix: format!("allowances/{row}/") };
        match row.choice().and_then(|choice| row.with_discount(choice)) {
            Ok(Some(choice)) => row.translate(choice, &mut translated),
            Ok(None) => {}
            Err(error) => wrong.push(error),
        }
    }

    require_valid(wrong)?;
    Ok(translated)
}

/// The fields of one allowance, as they were sent.
struct Row<'a> {
    form: &'a Form,
    prices: &'a Prices,
    prefix: String,
}

impl Row<'_> {
    fn name(&self, field: &str) -> String {
        format!("{}{field}", self.prefix)
    }

    fn is_filled(&self, field: &str) -> bool {
        self.form.optional(&self.name(field)).is_some()
    }

    fn is_edited(&self, field: &str) -> bool {
        let name = self.name(field);
        self.form.text(&name).trim() != self.form.text(&first(&name))
    }

    fn has_listed_code(&self) -> bool {
        let code = self.form.text(&self.name("code")).trim().parse();
        code.is_ok_and(|code| is_listed(self.prices, &code))
    }

    fn error(&self, field: &str, code: &'static str, detail: &str) -> FieldError {
        FieldError::new(&format!("/{}", self.name(field)), code, detail)
    }

    /// The row's choice; `None` if the row is unused, or has the former checkbox.
    fn choice(&self) -> Result<Option<Beyond>, FieldError> {
        if !self.is_filled("kinds") {
            return Ok(None);
        }

        let sent = self.form.text(&self.name("overage"));
        let choice = Beyond::ALL.into_iter().find(|choice| choice.value() == sent);
        let has_new_price = self.is_filled("price") && self.is_edited("price");
        let unused_price = self.error("price", "price_unused", "nobody would pay it");

        match choice {
            None if has_new_price && sent.is_empty() => Err(unused_price),
            Some(Beyond::Unlimited) if self.is_filled("amount") => {
                Err(self.error("amount", "amount_unlimited", "leave it blank for no limit"))
            }
            Some(Beyond::Nothing | Beyond::Unlimited) if has_new_price => Err(unused_price),
            Some(Beyond::Rate) if has_new_price && self.is_edited("overage") => Err(unused_price),
            Some(Beyond::Rate | Beyond::OwnPrice) if has_new_price && !self.is_filled("amount") => {
                Err(self.error("amount", "amount_needed", "enter 0 if nothing is included"))
            }
            // Without an amount the row would be dropped, and its time could still be booked.
            Some(Beyond::Nothing) if self.is_edited("overage") && !self.is_filled("amount") => {
                Err(self.error("amount", "amount_needed", "enter 0 if nothing is included"))
            }
            Some(Beyond::Rate) if has_new_price => Ok(Some(Beyond::OwnPrice)),
            Some(Beyond::OwnPrice) if !self.is_filled("price") && !self.has_listed_code() => {
                Err(self.error("price", "not_an_amount", "enter the price"))
            }
            _ => Ok(choice),
        }
    }

    fn has_discount(&self) -> bool {
        !self.form.text(&self.name("percent_off")).trim().trim_start_matches('0').is_empty()
    }

    /// The choice of a row that may have a percentage, which is off the standard rate.
    fn with_discount(&self, choice: Option<Beyond>) -> Result<Option<Beyond>, FieldError> {
        // A first price may stand beside it, for time that was booked without any.
        let is_edited = self.is_edited("percent_off")
            || self.is_edited("overage")
            || self.is_edited("price") && self.has_listed_code();
        if !self.has_discount() || !is_edited {
            return Ok(choice);
        }

        match choice {
            None | Some(Beyond::Rate) => Ok(choice),
            // A row that includes nothing was only suggested, and so was its choice.
            Some(Beyond::Nothing) if !self.is_filled("amount") => Ok(Some(Beyond::Rate)),
            Some(_) => Err(self.error("percent_off", "discount_unused", "nobody would get it")),
        }
    }

    fn translate(&self, choice: Beyond, form: &mut Form) {
        if choice != Beyond::Unlimited && !self.is_filled("amount") {
            if self.has_discount() {
                form.set(&self.name("amount"), "0");
            } else {
                form.set(&self.name("kinds"), "");
                form.remove(&self.name("percent_off"));
            }
        }
        if matches!(choice, Beyond::Nothing | Beyond::Unlimited) {
            form.remove(&self.name("overage"));
        }

        if choice != Beyond::OwnPrice || !self.is_filled("amount") {
            form.remove(&self.name("price"));
            form.remove(&first(&self.name("price")));
        }
        // The price of the former code would come before the rate.
        if choice == Beyond::Rate && self.has_listed_code() && !self.is_edited("code") {
            form.set(&self.name("code"), "");
        }
    }
}
