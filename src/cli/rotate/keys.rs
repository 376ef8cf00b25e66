//! Rotation of the keys in the replicated state, and what the operator must do afterwards.

use anyhow::bail;
use serde_json::{Value, json};

use crate::cli::{Client, ClientError, ClusterArgs, Method, say};

pub(super) async fn signing_key(args: &ClusterArgs, revoke: bool) -> anyhow::Result<()> {
    let answer = rotate(&args.client()?, "signing-key", json!({ "revoke": revoke })).await?;
    say(&format!("{} signs access tokens now", key_id(&answer)));
    if revoke {
        say("all older access tokens have ended; clients get new ones with their refresh tokens");
    } else {
        say_old_keys(&answer);
    }
    Ok(())
}

pub(super) async fn data_key(args: &ClusterArgs) -> anyhow::Result<()> {
    // Many users with two-factor authentication take a while.
    let answer = rotate(&args.client()?.patient(), "data-key", json!({})).await?;
    say(&format!(
        "data key {} wraps all keys in the state, and a new key signs access tokens",
        key_id(&answer)
    ));
    say_old_keys(&answer);

    let config = args.load_config().ok();
    let file = config.map_or_else(
        || "data.key".to_owned(),
        |config| config.data_key_file().display().to_string(),
    );
    say(&format!(
        "every member has added the key to its key file ({file}); copy that file to a safe place, apart from the backups"
    ));

    if answer["generation"] == 1 {
        say("older backups and log entries still hold the webhook key and two-factor secrets in \
             clear; `mesto cluster rotate webhook-key` replaces the first");
    }
    Ok(())
}

pub(super) async fn desk_codes(args: &ClusterArgs) -> anyhow::Result<()> {
    rotate(&args.client()?, "desk-codes", json!({})).await?;
    say("every desk has a new check-in code, and the printed codes no longer work");
    say("print the QR codes of each hall again, on the admin pages");
    Ok(())
}

pub(super) async fn webhook_key(args: &ClusterArgs) -> anyhow::Result<()> {
    let answer = rotate(&args.client()?, "webhook-key", json!({})).await?;
    if answer["webhooks"] == 0 {
        say("the webhook key is replaced; there are no webhooks, so nothing else is to do");
        return Ok(());
    }

    say(&format!(
        "the webhook key is replaced, and the old secrets no longer sign; webhooks affected: {}",
        answer["webhooks"]
    ));
    say("rotate the secret of each one at /admin/webhooks, or with POST \
         /api/v1/admin/webhooks/{id}/rotate-secret, and give it to the receiver; refused \
         deliveries are retried meanwhile");
    Ok(())
}

async fn rotate(client: &Client, name: &str, body: Value) -> anyhow::Result<Value> {
    let path = format!("/api/v1/cluster/rotate/{name}");
    match client.expect(Method::POST, &path, Some(&body)).await {
        Err(ClientError::Refused { status, code, .. })
            if status == 404 || code == "upgrade_pending" =>
        {
            bail!(
                "nothing was changed: rotation needs format 7. Upgrade all nodes and run `mesto cluster upgrade`"
            )
        }
        answer => Ok(answer?),
    }
}

fn key_id(answer: &Value) -> &str {
    answer["key_id"].as_str().unwrap_or("(without an id)")
}

fn say_old_keys(answer: &Value) {
    say(&format!(
        "older signing keys are accepted for {} s more; if one has leaked, run `mesto cluster rotate signing-key --revoke`",
        answer["old_keys_valid_s"]
    ));
}
