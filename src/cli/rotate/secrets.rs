//! `mesto cluster rotate secret` and `operator-token`: the secrets that nodes keep in files.

use anyhow::{Context as _, anyhow, bail};
use serde_json::{Value, json};

use crate::cli::output::print_error;
use crate::cli::{Client, ClientError, ClusterArgs, Method, say};
use crate::config::{OPERATOR_TOKEN_VARIABLE, Secret, write_private_file};

const SECRET_PATH: &str = "/api/v1/cluster/rotate/secret";
const TOKEN_PATH: &str = "/api/v1/cluster/rotate/operator-token";

async fn post(client: &Client, path: &str, body: &Value) -> Result<(), ClientError> {
    client.expect(Method::POST, path, Some(body)).await.map(drop)
}

fn explain(error: ClientError) -> anyhow::Error {
    match error {
        ClientError::Refused { status: 404, .. } => anyhow!(
            "the node that was asked has mesto 0.1.0, which cannot rotate: upgrade all nodes and run `mesto cluster upgrade`"
        ),
        ClientError::Refused { status: 401, .. } => error.into(),
        _ => anyhow!(
            "{error}\nAn earlier attempt may have begun, so the old and the new value may both be valid. Run the command again when the cause is fixed"
        ),
    }
}

pub(super) async fn secret(args: &ClusterArgs) -> anyhow::Result<()> {
    post(&args.client()?, SECRET_PATH, &json!({})).await.map_err(explain)?;
    say(
        "every member has stored a new cluster secret and refuses the old one; unused join tokens no longer work",
    );
    Ok(())
}

pub(super) async fn operator_token(args: &ClusterArgs) -> anyhow::Result<()> {
    let new = Secret::random();
    send_new_token(args, &new).await?;

    let done = "every member has stored a new operator token and refuses the old one";
    if Secret::from_environment(OPERATOR_TOKEN_VARIABLE)?.is_some() {
        print_error(&format!("{done}; set {OPERATOR_TOKEN_VARIABLE} to this:"));
        say(new.expose());
        return Ok(());
    }

    let config = args.load_config()?;
    let path = &config.security.operator_token_file;
    // On a node's machine, the node has written the file, and must stay its owner.
    if config.operator_token()?.expose() != new.expose() {
        write_private_file(path, &format!("{}\n", new.expose()))
            .with_context(|| format!("{done}; copy the token file from a node"))?;
    }
    say(&format!(
        "{done}. It is in {}; copy it to any other machine that runs commands",
        path.display()
    ));
    Ok(())
}

/// Has the cluster replace its operator token with `new`.
async fn send_new_token(args: &ClusterArgs, new: &Secret) -> anyhow::Result<()> {
    let body = json!({ "token": new.expose() });
    let first = match post(&args.client()?, TOKEN_PATH, &body).await {
        Ok(()) => return Ok(()),
        Err(error @ ClientError::Refused { status: 404, .. }) => bail!(explain(error)),
        Err(error) => error,
    };

    // An attempt that failed late, or whose response was lost, may have ended the old token.
    let client = args.client()?.with_token(new.expose());
    match post(&client, TOKEN_PATH, &body).await {
        Ok(()) => Ok(()),
        Err(ClientError::Refused { status: 401, .. }) => bail!(explain(first)),
        Err(second) => bail!(
            "{}. If the old token is refused, take the one in any node's token file",
            explain(second)
        ),
    }
}
