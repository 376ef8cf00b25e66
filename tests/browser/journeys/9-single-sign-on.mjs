// Single sign-on against the package oidc-provider, which runs on another site than the nodes.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { ADMIN, api, clean, looked, node, person, signIn, token } from "../lib.mjs";
import { CLIENT, NAME, signInThrough, startProvider } from "../provider.mjs";

const ANNA = "anna@sso.example";
const MESTO = process.env.MESTO_BIN ?? `${process.env.CARGO_TARGET_DIR ?? "target"}/release/mesto`;
const PHONE = { language: "en", phone: true };

/**
 * Adds the provider on its page, with a mapping to the administrator's role.
 * @param {import("playwright-core").Page} admin
 * @param {string} issuer
 */
async function add(admin, issuer) {
  await admin.goto("/admin/identity-providers");
  await admin.click("#new > summary");
  assert.equal(await admin.inputValue("#redirect-uri"), `${node(1)}/sign-in/providers/1/callback`);
  await admin.click("main form summary");
  const fields = { name: NAME, issuer: `${issuer}/wrong`, ...CLIENT, domains: "sso.example", role_claim: "realm_access.roles", role_value: "boss" };
  for (const [name, value] of Object.entries(fields)) await admin.locator(`[name=${name}]`).first().fill(value);
  await admin.locator("[name=role]").first().selectOption("admin");
  await admin.click("main button.main");
  assert.match(await admin.innerText("main .alert"), /404/);
  await looked(admin, PHONE, "provider-refused");
  await admin.fill("[name=issuer]", issuer);
  await admin.fill("[name=client_secret]", CLIENT.client_secret);
  await admin.click("main button.main");
  await admin.waitForSelector(".banner.done");
}

// Alone, because it turns passwords off.
export const alone = {
  async "a provider is added, signs people in on any node, and replaces passwords"() {
    const provider = await startProvider([node(1), node(2)], "localhost");
    provider.claims[ANNA] = { name: "Anna Example", realm_access: { roles: ["boss"] } };
    provider.claims["boris@sso.example"] = { email_verified: false };
    const bearer = await token(ADMIN);
    try {
      const admin = await person(PHONE);
      await signIn(admin, ADMIN);
      await add(admin, provider.issuer);

      const boris = await person({ ...PHONE, at: 2 });
      await boris.goto("/sign-in");
      await looked(boris, PHONE, "sign-in-with-provider");
      await signInThrough(boris, "boris@sso.example");
      assert.match(await boris.innerText("main .alert"), /has not verified/);

      await admin.click('form[action="/admin/password-sign-in"] button');
      await admin.getByRole("button", { name: "Turn passwords on" }).waitFor();
      await looked(admin, PHONE, "providers");

      // Cookies ignore ports, so node 3 can begin what node 1 ends, as behind a load balancer.
      const anna = await person({ scripts: false });
      const begun = await anna.request.get(`${node(3)}/sign-in/providers/1?next=/profile`, { headers: { host: new URL(node(1)).host }, maxRedirects: 0 });
      await anna.goto(begun.headers().location);
      await anna.fill("[name=login]", ANNA);
      await Promise.all([anna.waitForURL(`${node(1)}/profile`), anna.click("button")]);
      assert.equal(await anna.inputValue("[name=display_name]"), "Anna Example");
      assert.equal((await api("GET", `/admin/users/${ANNA}`, { token: bearer })).role, "admin");

      await boris.goto("/sign-in");
      assert.equal(await boris.locator("[name=password]").count(), 0);
      execFileSync(MESTO, ["admin", "passwords", "on", "--config", `${process.env.MESTO_DATA}/cluster.toml`]);
      await token(ADMIN);
      for (const page of [admin, anna, boris]) {
        page.wrong = page.wrong.filter((line) => !line.startsWith(`asks ${provider.issuer}/`));
        clean(page);
      }
    } finally {
      await provider.close();
      await api("PUT", "/admin/password-sign-in", { token: bearer, body: { enabled: true } });
      const { items } = await api("GET", "/admin/identity-providers", { token: bearer });
      for (const { id } of items) await api("DELETE", `/admin/identity-providers/${id}`, { token: bearer });
    }
  },
};
