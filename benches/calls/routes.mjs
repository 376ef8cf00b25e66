// Lists the routes: the API's from its OpenAPI document, and the pages' from their route tables.

import fs from "node:fs";
import path from "node:path";

import { ROOT } from "./node.mjs";

const PAGE_TABLES = ["src/pages/routes.rs", "src/pages/admin/routes.rs"];
const METHODS = ["get", "post", "put", "patch", "delete"];
const ROUTE = new RegExp(String.raw`\.(${METHODS.join("|")})\(\s*(?:"([^"]+)"|(?:\w+::)*(\w+)),`, "g");

/**
 * Every route, as `METHOD /path/{parameter}`.
 * @param {{ paths: Record<string, object> }} openApi
 * @returns {string[]}
 */
export function listRoutes(openApi) {
  const routes = [];
  for (const [template, operations] of Object.entries(openApi.paths)) {
    const methods = METHODS.filter((method) => method in operations);
    routes.push(...methods.map((method) => `${method.toUpperCase()} ${template}`));
  }

  for (const table of PAGE_TABLES) {
    const source = fs.readFileSync(path.join(ROOT, table), "utf8");
    for (const [, method, literal, constant] of source.matchAll(ROUTE)) {
      routes.push(`${method.toUpperCase()} ${literal ?? pathNamed(constant)}`);
    }
  }
  return routes;
}

/**
 * The value of a constant that a route table uses as a path.
 * @param {string} constant
 * @returns {string}
 */
function pathNamed(constant) {
  const definition = new RegExp(`const ${constant}: &str = "(/[^"]*)"`);
  const files = fs.globSync("src/{pages,service}/**/*.rs", { cwd: ROOT });
  const values = files.flatMap(
    (file) => fs.readFileSync(path.join(ROOT, file), "utf8").match(definition)?.[1] ?? [],
  );
  if (values.length !== 1) throw new Error(`${constant} is defined ${values.length} times`);
  return values[0];
}
