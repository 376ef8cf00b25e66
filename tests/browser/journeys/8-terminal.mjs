// Without a browser: what docs/api/forms.md shows, run as it stands there.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { api, node, somebody, token, withinTheHour } from "../lib.mjs";

export const journeys = {
  async "a desk is booked with curl and a cookie jar, as the manual says"() {
    const manual = readFileSync(new URL("../../../docs/api/forms.md", import.meta.url), "utf8");
    const script = manual.match(/```sh\n([\s\S]*?)```/)[1];
    const account = await somebody();
    const folder = mkdtempSync(join(tmpdir(), "mesto-curl-"));
    await withinTheHour();
    try {
      const env = { ...process.env, NODE: node(2), EMAIL: account[0], PASSWORD: account[1] };
      const said = execFileSync("bash", ["-euo", "pipefail", "-c", script], { cwd: folder, env, encoding: "utf8", timeout: 60000 });
      assert.equal(said, `Hello, ${account[0]}\nBooking confirmed\n`);
    } finally {
      rmSync(folder, { recursive: true });
    }
    const mine = await api("GET", "/bookings", { token: await token(account) });
    assert.equal(mine.items.length, 1);
  },
};
