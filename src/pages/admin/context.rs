//! Extractors that require the admin or the staff role.

use std::sync::Arc;

use axum::{
    extract::{FromRequest, FromRequestParts, Request, State},
    http::{Method, request::Parts},
    middleware::Next,
    response::Response,
};
use mesto_api::{App, extract::has_media_type};
use mesto_booking::model::{Role, Space};
use mesto_service::{Admin, Caller, Failure, Staff};

use crate::{
    PageError,
    shared::{
        calls::{all_spaces, read},
        context::{PageContext, SignInState},
        form::Form,
    },
};

/// The context of a signed-in administrator.
pub(crate) struct AdminContext {
    pub(super) ctx: PageContext,
    pub(super) caller: Caller,
    pub(super) admin: Admin,
}

/// The context of a signed-in administrator or front desk user.
pub(crate) struct StaffContext {
    pub(super) ctx: PageContext,
    pub(super) caller: Caller,
    pub(super) staff: Staff,
}

impl StaffContext {
    /// The spaces that they manage.
    pub(super) async fn spaces(&self) -> Result<Vec<Space>, Failure> {
        let Role::FrontDesk(space) = self.caller.role else {
            return Ok(all_spaces(&self.ctx).await?.indexed.value);
        };

        let service = self.ctx.service();
        let space = space.to_string();
        let whole =
            read(|consistency| service.managed_space(&self.staff, consistency, &space)).await?;
        Ok(vec![whole.indexed.value.space])
    }
}

impl FromRequestParts<Arc<App>> for StaffContext {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, PageError> {
        let ctx = PageContext::from_request_parts(parts, app).await?;
        let caller = ctx.staff()?.caller;
        Ok(Self { ctx, caller, staff: Staff::User(caller) })
    }
}

impl FromRequestParts<Arc<App>> for AdminContext {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, PageError> {
        let ctx = PageContext::from_request_parts(parts, app).await?;
        let caller = ctx.admin()?.caller;
        Ok(Self { ctx, caller, admin: Admin::User(caller) })
    }
}

impl From<AdminContext> for StaffContext {
    fn from(AdminContext { ctx, caller, admin }: AdminContext) -> Self {
        let staff = admin.into();
        Self { ctx, caller, staff }
    }
}

/// Reads the form of a visitor who is signed out, so that its input is kept. The extractors above
/// would redirect before that.
pub(crate) async fn keep_input(
    State(app): State<Arc<App>>,
    request: Request,
    next: Next,
) -> Result<Response, PageError> {
    let is_form = request.method() == Method::POST
        && has_media_type(request.headers(), "application/x-www-form-urlencoded");
    let ctx = request.extensions().get::<PageContext>();
    let Some(ctx) =
        ctx.filter(|page_ctx| is_form && matches!(page_ctx.visitor, SignInState::Anonymous))
    else {
        return Ok(next.run(request).await);
    };

    let sign_in = PageError::Redirect(ctx.sign_in());
    Err(Form::from_request(request, &app).await.err().unwrap_or(sign_in))
}
