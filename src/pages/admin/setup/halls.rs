//! The setup step that adds halls: desks and rooms from a count, and a picture of the floor.

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::{
    Desk, DeskKind, Hall, ImageInfo, MAX_CAPACITY, MAX_DESKS_PER_HALL, MAX_PLAN_SIDE,
};
use mesto_booking::values::{Label, Name};
use mesto_service::shared::{IMAGE_FILE_BYTES, text};
use mesto_service::use_cases::{Channel, DeskRow, FileKind, WholeSpace};
use mesto_service::{Failure, FieldError, Write};

use super::{SetupStep, active_spaces, brand::IMAGE_TYPES, language, page, space_in};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        editor::forms::draft_of,
        imports::ImportTarget,
        inputs::{number, require_valid},
    },
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        empty,
        field::Field,
        form::Form,
        layout::redirect,
        links,
        upload::Upload,
    },
    spaces::{DeskState, Drawing, DrawnDesk, draw},
};

/// A form that was refused, and why.
type RefusedForm<'a> = Option<(&'a Form, &'a Problem)>;

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let hall = links::parameter(query.as_deref().unwrap_or(""), "hall");
    step_page(&admin_ctx, &space_in(query.as_deref()), hall, None).await
}

async fn whole_space(admin_ctx: &AdminContext, space: &str) -> Result<WholeSpace, Failure> {
    let service = admin_ctx.ctx.service();
    let look = |consistency| service.exported_space(&admin_ctx.admin, consistency, space);
    Ok(read(look).await?.indexed.value)
}

/// The step for a space, or else for the newest one. It draws the hall with the id `drawn`, or else
/// the newest one.
async fn step_page(
    admin_ctx: &AdminContext,
    space: &str,
    drawn: Option<String>,
    sent: RefusedForm<'_>,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let title = locale.t("setup-halls");

    let spaces = active_spaces(ctx).await?;
    let named = spaces.iter().find(|candidate| candidate.details.slug.as_str() == space);
    let Some(space) = named.or(spaces.iter().max_by_key(|candidate| candidate.id)) else {
        let main = html! { (empty::no_spaces(ctx)) (SetupStep::Halls.skip_link(ctx, "")) };
        let page = page(admin_ctx, SetupStep::Halls, "", title, &main).await?;
        return Ok(page.show(ctx));
    };

    let slug = space.details.slug.as_str();
    let whole = whole_space(admin_ctx, slug).await?;
    let ids = whole.halls.iter().map(|(hall, _)| hall.id);
    let drawn = drawn.and_then(|id| id.parse().ok()).or(ids.max());
    let from_file = ImportTarget { kind: FileKind::Desks, space: slug.to_owned(), in_setup: true };
    let problem = sent.map(|(_, problem)| problem);

    let main = html! {
        p.lead { (locale.t("setup-halls-why")) }
        @if spaces.len() > 1 {
            nav.tabs.sections aria-label=(locale.t("admin-spaces")) {
                @for other in &spaces {
                    a href=(SetupStep::Halls.link(other.details.slug.as_str()))
                        aria-current=[(other.id == space.id).then_some("true")]
                    {
                        (other.details.name)
                    }
                }
            }
        }

        (alert(ctx, problem))
        @if !whole.halls.is_empty() {
            ul.made {
                @for (hall, desks) in &whole.halls {
                    (hall_card(ctx, slug, hall, desks, Some(hall.id) == drawn, sent))
                }
            }
        }
        (new_form(ctx, &whole, sent.filter(|(form, _)| form.optional("hall").is_none())))

        p.links.onward {
            a href=(from_file.link()) { (locale.t("setup-halls-file")) }
            @if whole.halls.is_empty() {
                a href=(SetupStep::Halls.next_link(slug)) { (locale.t("setup-skip")) }
            }
            @else {
                button.main form="new-hall" name="then" value="continue" formnovalidate {
                    (locale.t("setup-continue"))
                }
            }
        }
    };

    let page = page(admin_ctx, SetupStep::Halls, slug, title, &main).await?;
    Ok(page.status_of(problem).show(ctx))
}

/// The capacity that the form suggests for a room.
const USUAL_CAPACITY: u16 = 4;

fn rooms_in(desks: &[Desk]) -> usize {
    desks.iter().filter(|desk| desk.kind() == DeskKind::Room).count()
}

/// Renders a hall that exists, with a form for its picture if it has none.
fn hall_card(
    ctx: &PageContext,
    slug: &str,
    hall: &Hall,
    desks: &[Desk],
    is_drawn: bool,
    sent: RefusedForm<'_>,
) -> Html {
    let locale = &ctx.locale;
    let plain = desks.iter().filter(|desk| desk.kind() == DeskKind::Desk);
    let counts = [("desks", plain.count().into()), ("rooms", rooms_in(desks).into())];
    let drawing = || Drawing {
        hall,
        spots: desks.iter().map(drawn_as_free).collect(),
        label: locale.t_with("plan-label", &[("hall", hall.name.to_string().into())]),
        live: false,
    };

    // The refused form may be that of another hall.
    let sent = sent.filter(|(form, _)| form.text("hall") == hall.id.to_string());
    let image = image_field(ctx).attribute("id", format!("image-{}", hall.id)).required(true);

    html! {
        li.card {
            div { h2 { (hall.name) } p.fine { (locale.t_with("setup-hall-counts", &counts)) } }
            p.links {
                a href={ "/admin/spaces/" (slug) "/halls/" (hall.id) }
                    aria-label={ (locale.t("hall-edit")) ": " (hall.name) }
                {
                    (locale.t("hall-edit"))
                }
            }
            @if is_drawn { div.picture { (draw(&drawing())) } }
            @if hall.image.is_none() {
                form.add-image method="post" action=(SetupStep::Halls.link(""))
                    enctype="multipart/form-data"
                {
                    (ctx.hidden_fields())
                    input type="hidden" name="space" value=(slug);
                    input type="hidden" name="hall" value=(hall.id);
                    (image.show(ctx, sent.map(|(_, problem)| problem)))
                    button { (locale.t("setup-hall-upload")) }
                }
            }
        }
    }
}

fn image_field(ctx: &PageContext) -> Field {
    Field::input("file", "image", ctx.locale.t("setup-hall-image")).attribute("accept", IMAGE_TYPES)
}

fn drawn_as_free(desk: &Desk) -> DrawnDesk<'_> {
    DrawnDesk {
        desk,
        state: DeskState::Free,
        cells: String::new(),
        link: None,
        when: None,
        description: desk.label.to_string(),
        times: String::new(),
        person: None,
        dim: false,
        selected: false,
    }
}

/// The first of `A-`, `B-` and so on with which no label begins, so that a file of bookings needs
/// no column of halls.
fn free_prefix(whole: &WholeSpace) -> String {
    let mut prefixes = ('A'..='Z').map(|letter| format!("{letter}-"));
    let is_free = |prefix: &String| {
        let mut desks = whole.halls.iter().flat_map(|(_, desks)| desks);
        !desks.any(|desk| desk.label.as_str().starts_with(prefix))
    };
    prefixes.find(is_free).unwrap_or_default()
}

fn new_form(ctx: &PageContext, whole: &WholeSpace, sent: RefusedForm<'_>) -> Html {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let is_first = whole.halls.is_empty();
    let field = |kind, name: &str, label: &str, default: String| {
        let value = sent.map_or(default, |(form, _)| form.text(name));
        Field::input(kind, name, locale.t(label)).value(value)
    };

    let number = [("number", (whole.halls.len() + 1).into())];
    let name = field("text", "name", "place-name", locale.t_with("hall-new-name", &number))
        .required(true)
        .errors_at("/hall");
    let desks = field("number", "desk_count", "setup-hall-desks", String::new());
    let rooms = field("number", "room_count", "setup-hall-rooms", String::new());
    let capacity =
        field("number", "room_capacity", "setup-room-capacity", USUAL_CAPACITY.to_string());
    let prefix = field("text", "prefix", "setup-hall-prefix", free_prefix(whole))
        .hint(locale.t("setup-hall-prefix-hint"));

    html! {
        form.card.stack #new-hall method="post" action=(SetupStep::Halls.link(""))
            enctype="multipart/form-data"
        {
            (ctx.hidden_fields())
            input type="hidden" name="space" value=(whole.space.details.slug);
            h2 { (locale.t(if is_first { "setup-hall-first" } else { "setup-hall-another" })) }
            (name.show(ctx, problem))
            div.pair { (desks.show(ctx, problem)) (rooms.show(ctx, problem)) }
            (capacity.show(ctx, problem))
            (prefix.show(ctx, problem))
            (image_field(ctx).hint(locale.t("setup-image-hint")).show(ctx, problem))
            button.main[is_first] { (locale.t("setup-hall-add")) }
        }
    }
}

/// The name of the hall that a form describes, and its desks. The same form gives the same rows
/// after it was saved, so sending it twice adds nothing.
fn rows_of(
    ctx: &PageContext,
    form: &Form,
    whole: &WholeSpace,
) -> Result<(String, Vec<DeskRow>), Failure> {
    let mut wrong = Vec::new();
    let count_max = u16::try_from(MAX_DESKS_PER_HALL).expect("a hall has a few hundred desks");
    let desk_count = number(form, "desk_count", 0..=count_max, &mut wrong).unwrap_or(0);
    let room_count =
        number(form, "room_count", 0..=count_max - desk_count, &mut wrong).unwrap_or(0);
    let capacity = number(form, "room_capacity", 1..=MAX_CAPACITY, &mut wrong);
    if desk_count + room_count == 0 && wrong.is_empty() {
        wrong.push(
            text::Expected::Number(1, count_max.into()).error("out_of_range").at("/desk_count"),
        );
    }

    let name = text::parse::<Name>(&form.text("name"))
        .map(String::from)
        .map_err(|error| wrong.push(error.at("/name")))
        .unwrap_or_default();
    let prefix = form.text("prefix");
    let label = |number| text::clean(&format!("{prefix}{number}"));
    if let Err(error) = text::parse::<Label>(&label(desk_count)) {
        wrong.push(error.at("/prefix"));
    }
    require_valid(wrong)?;

    let first_room = first_room_number(whole, &name);
    let room_label =
        |number: usize| ctx.locale.t_with("setup-room-label", &[("number", number.into())]);
    let desks = (1..=desk_count).map(|number| (label(number), DeskKind::Desk));
    let rooms =
        (first_room..).take(room_count.into()).map(|number| (room_label(number), DeskKind::Room));

    let rows = desks.chain(rooms).map(|(label, kind)| DeskRow {
        hall: Some(name.clone()),
        label,
        zone: None,
        kind: Some(kind),
        seems_a_room: false,
        capacity: if kind == DeskKind::Room { capacity } else { None },
        features: Vec::new(),
        at: None,
        is_active: None,
        code: None,
        charge_percent: None,
        space: None,
    });
    let rows: Vec<_> = rows.collect();
    require_own_hall(whole, &name, &rows)?;
    Ok((name, rows))
}

/// Refuses the name of a hall that exists, since an import would change its places. It passes if
/// the hall has only what these rows describe: the form was then saved before, wholly or in part.
fn require_own_hall(whole: &WholeSpace, name: &str, rows: &[DeskRow]) -> Result<(), Failure> {
    let halls = whole.halls.iter().map(|(hall, places)| (hall.name.as_str(), places));
    let mut places = text::named(name, halls).into_iter().flatten();

    if places.all(|place| rows.iter().any(|row| describes(row, place))) {
        Ok(())
    } else {
        Err(Failure::field("/name", "hall_exists", "a hall has this name already"))
    }
}

fn describes(row: &DeskRow, place: &Desk) -> bool {
    row.label == place.label.as_str()
        && row.kind == Some(place.kind())
        && row.capacity == place.capacity.get()
}

/// The number of a hall's first room. Rooms are numbered through the whole space, so the rooms of
/// the halls before this one count, or those of all halls if this one is new.
fn first_room_number(whole: &WholeSpace, hall_name: &str) -> usize {
    let names = whole.halls.iter().map(|(hall, _)| (hall.name.as_str(), hall.id));
    let same_name = text::named(hall_name, names);
    let earlier = whole.halls.iter().take_while(|(hall, _)| !same_name.contains(&hall.id));
    1 + earlier.map(|(_, desks)| rooms_in(desks)).sum::<usize>()
}

/// Adds the hall of a form, and returns its name.
async fn add_hall(admin_ctx: &AdminContext, form: &Form, space: &str) -> Result<String, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let (name, rows) = rows_of(ctx, form, &whole_space(admin_ctx, space).await?)?;

    language::adopt(admin_ctx).await?;
    let service = ctx.service();
    let call = || Box::pin(service.import_desks(admin, &ctx.context, space, rows.clone()));
    let report = with_retries(call).await?.value;

    match report.problems.first() {
        None => Ok(name),
        Some(problem) => {
            let error = FieldError::new("/name", problem.code, problem.detail.clone());
            Err(Failure::Fields(vec![error]))
        }
    }
}

/// Enlarges a hall to the proportions of its picture, so that no desk stands beside the picture.
/// With `spread`, the desks move apart to fill it.
async fn fit_to_picture(
    admin_ctx: &AdminContext,
    (space, hall): (&str, &str),
    image: &ImageInfo,
    spread: bool,
) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let floor = read(|consistency| ctx.service().floor(admin, consistency, space, hall))
        .await?
        .indexed
        .value;

    let scaled = |value: u16, by: u32, per: u32| {
        let scaled = u64::from(value) * u64::from(by) / u64::from(per);
        u16::try_from(scaled).map_or(MAX_PLAN_SIDE, |side| side.min(MAX_PLAN_SIDE))
    };
    let old = &floor.hall.plan;
    let width = scaled(old.height, image.width, image.height).max(old.width);
    let height = scaled(old.width, image.height, image.width).max(old.height);

    let to_move = if spread { floor.desks.as_slice() } else { &[] };
    let desks = to_move.iter().map(|desk| {
        // A draft names its zone by its position in the hall.
        let mut zones = floor.hall.zones.iter().zip(0..);
        let zone = zones.find(|(zone, _)| Some(zone.id) == desk.zone);

        let mut draft = desk.to_draft().in_zone(zone.map(|(_, position)| position));
        draft.at.x = scaled(draft.at.x, width.into(), old.width.into());
        draft.at.y = scaled(draft.at.y, height.into(), old.height.into());
        draft
    });
    let mut draft = draft_of(&floor, desks.collect());
    draft.hall.plan.width = width;
    draft.hall.plan.height = height;

    let unkeyed = Write::unkeyed(&ctx.context);
    let version = Some(floor.hall.version);
    let place = (space, Some(hall));
    let call =
        || ctx.service().put_floor(admin, &unkeyed, Channel::Api, place, draft.clone(), version);
    with_retries(call).await.map(drop)
}

/// Adds a hall, or with the field `hall` only gives an existing one its picture.
pub(crate) async fn save(admin_ctx: AdminContext, upload: Upload<IMAGE_FILE_BYTES>) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let form = &upload.form;
    let service = ctx.service();
    let space = form.text("space");

    // The button "Continue" also saves a hall that was filled in and not added yet.
    let goes_on = form.optional("then").is_some();
    let is_blank = |name| form.text(name).trim().is_empty();
    let next_step = || Ok(redirect(&SetupStep::Halls.next_link(&space), Vec::new()));
    if goes_on && is_blank("desk_count") && is_blank("room_count") && upload.file("image").is_none()
    {
        return next_step();
    }

    let saved = async {
        let hall = match form.optional("hall") {
            Some(hall) => hall,
            None => add_hall(&admin_ctx, form, &space).await?,
        };

        if let Some(file) = upload.file("image") {
            let place = (space.as_str(), hall.as_str());
            let call = || service.put_hall_image(admin, form.write(), place, file.bytes.clone());
            let (_, image) = with_retries(call).await?.value;
            let is_new = form.optional("hall").is_none();
            fit_to_picture(&admin_ctx, place, &image, is_new).await?;
        }

        let floor = read(|consistency| service.floor(admin, consistency, &space, &hall)).await?;
        Ok(floor.indexed.value.hall.id)
    };

    match Box::pin(saved).await {
        Ok(_) if goes_on => next_step(),
        Ok(hall) => {
            let to = format!("{}&hall={hall}", SetupStep::Halls.link(&space));
            Ok(redirect(&to, Vec::new()))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            step_page(&admin_ctx, &space, None, Some((form, &problem))).await
        }
    }
}
