// Reads the forms and links of a page, and encodes a form as a browser does.

/** @typedef {string | number | File | string[]} Value An empty list unticks a box. */
/** @typedef {Record<string, Value>} Fields */

/**
 * A form as one of its buttons would send it.
 * @typedef {{ action: string, isMultipart: boolean, names: string[], pairs: [string, string][] }} Form
 */

const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };
/** The fields by which a form accepts a review, an amount, or an effect on bookings. */
const CONFIRMING_FIELDS = ["review", "max_amount", "cancellation_shown", "confirmed"];
const CONTROL = /<(input|button)\b([^>]*)>|<(select|textarea)\b([^>]*)>([^]*?)<\/\3>/g;

/**
 * @param {string} text
 * @returns {string}
 */
function decode(text) {
  return text.replace(/&(amp|lt|gt|quot|#39);/g, (_, name) => ENTITIES[name]);
}

/**
 * @param {string} tag The text between a tag's name and its end.
 * @returns {Record<string, string>}
 */
function attributesOf(tag) {
  const found = tag.matchAll(/([\w-]+)(?:="([^"]*)")?/g);
  return Object.fromEntries(found.map(([, name, value]) => [name, decode(value ?? "")]));
}

/**
 * The values that a control sends if nobody touches it.
 * @param {Record<string, string>} control Its attributes, with its `tag` and its `content`.
 * @returns {string[]}
 */
function valuesOf(control) {
  if (control.tag === "textarea") return [decode(control.content)];
  if (control.tag === "select") {
    const options = [...control.content.matchAll(/<option\b([^>]*)>/g)].map(([, tag]) => attributesOf(tag));
    const selected = options.filter((option) => "selected" in option);
    const isSettled = selected.length > 0 || "multiple" in control;
    return (isSettled ? selected : options.slice(0, 1)).map((option) => option.value ?? "");
  }
  if (["checkbox", "radio"].includes(control.type))
    return "checked" in control ? [control.value ?? "on"] : [];
  return control.tag === "button" || control.type === "file" ? [] : [control.value ?? ""];
}

/**
 * @param {string} html
 * @returns {Record<string, string>[]}
 */
function controlsIn(html) {
  const controls = [...html.matchAll(CONTROL)].map(([, tag, text, longTag, longText, content]) => ({
    ...attributesOf(text ?? longText),
    tag: tag ?? longTag,
    content,
  }));
  return controls.filter((control) => !("disabled" in control));
}

/**
 * The forms that a page can post. A form is listed first as it is, and then once for each button that adds a
 * field or has an action of its own.
 * @param {string} html
 * @returns {Form[]}
 */
function formsIn(html) {
  const attached = controlsIn(html).filter((control) => control.form);
  const forms = [];
  for (const [, tag, content] of html.matchAll(/<form\b([^>]*)>([^]*?)<\/form>/g)) {
    const { id, action, method, enctype } = attributesOf(tag);
    const controls = [
      ...controlsIn(content).filter((control) => !control.form),
      ...attached.filter((control) => control.form === id),
    ];
    const named = controls.filter((control) => control.name);
    const pairs = named.flatMap((control) => valuesOf(control).map((value) => [control.name, value]));

    const buttons = controls.filter(({ tag, name, formaction }) => tag === "button" && (name || formaction));
    for (const button of [{}, ...buttons]) {
      if ((button.formmethod ?? method) !== "post") continue;
      forms.push({
        action: button.formaction ?? action,
        isMultipart: enctype === "multipart/form-data",
        names: named.map((control) => control.name),
        pairs: button.name ? [...pairs, [button.name, button.value ?? ""]] : pairs,
      });
    }
  }
  return forms;
}

/**
 * The first form of a page that posts to a path.
 * @param {{ text: string, path: string }} page
 * @param {string} template The path, in which `{name}` stands for any segment.
 * @param {string} [having] A field that the form must send, as `name` or `name=value`.
 * @returns {Form}
 */
export function findForm(page, template, having) {
  const action = new RegExp(
    `^${template
      .split(/\{\w+\}/)
      .map(RegExp.escape)
      .join("[^/?]+")}([?#]|$)`,
  );
  const forms = formsIn(page.text);
  const form = forms.find((form) => action.test(form.action) && (!having || sends(form, having)));
  if (form) return form;

  const others = [...new Set(forms.map((form) => form.action))].slice(0, 12).join(" ");
  throw new Error(`${page.path} has no form for ${template} ${having ?? ""}, only for: ${others}`);
}

/**
 * The form with which a page asks to confirm the one that was just sent, if it does.
 * @param {{ text: string, path: string, status: number }} page
 * @returns {Form | undefined}
 */
export function findConfirmation(page) {
  if (page.status !== 200) return undefined;
  const forms = formsIn(page.text).filter((form) => form.action === page.path);
  return forms.find((form) => CONFIRMING_FIELDS.some((field) => sends(form, field)));
}

/**
 * @param {Form} form
 * @param {string} field `name` or `name=value`.
 * @returns {boolean}
 */
function sends(form, field) {
  return form.pairs.some(([name, value]) => field === name || field === `${name}=${value}`);
}

/**
 * The body of a form in which some fields are replaced.
 * @param {Form} form
 * @param {Fields} [fields]
 * @returns {FormData | URLSearchParams}
 */
export function encode(form, fields = {}) {
  const body = form.isMultipart ? new FormData() : new URLSearchParams();
  for (const [name, value] of form.pairs) {
    if (!(name in fields)) body.append(name, value);
  }
  for (const [name, values] of Object.entries(fields)) {
    // A node ignores a field that it does not know, and would do less than the row means to time.
    if (!form.names.includes(name))
      throw new Error(`${form.action} has no ${name}, only: ${[...new Set(form.names)]}`);
    for (const value of [values].flat()) body.append(name, value);
  }
  return body;
}

/**
 * The first piece of a page that matches, or its first group.
 * @param {{ text: string, path: string }} page
 * @param {RegExp} pattern
 * @returns {string}
 */
export function findText(page, pattern) {
  const found = page.text.match(pattern);
  if (!found) throw new Error(`${page.path} has nothing like ${pattern}`);
  return decode(found[1] ?? found[0]);
}
