// The values of open sheets, kept for as long as the tab lives. An entry of the browser's history names its draft, so that Back,
// Forward and a reload bring the sheet back as it was.
//
// A draft holds the form's CSRF token, so the node shows it only to the session that typed it.

/** @typedef {{ id: string, action: string, body: string, isEdited: boolean }} Draft */

/** app.js knows this name too, and removes the drafts at sign-out. */
const KEY = "mesto-drafts";
const DRAFTS_MAX = 10;

/** @type {Draft[]} */
let drafts = [];
try {
  drafts = JSON.parse(sessionStorage.getItem(KEY) ?? "[]");
} catch {
  // The browser stores nothing for this site. The drafts then last until the page is left.
}

/** @param {Draft[]} all */
function store(all) {
  drafts = all.slice(-DRAFTS_MAX);
  try {
    sessionStorage.setItem(KEY, JSON.stringify(drafts));
  } catch {
    // As above, or the storage is full.
  }
}

/** @param {string | undefined} id */
export const findDraft = (id) => drafts.find((draft) => draft.id === id);

/** @param {string} id */
export const dropDraft = (id) => store(drafts.filter((draft) => draft.id !== id));

/** @param {Draft} draft */
export const saveDraft = (draft) => store([...drafts.filter(({ id }) => id !== draft.id), draft]);

export const newDraftId = () => crypto.getRandomValues(new Uint32Array(2)).join("-");
