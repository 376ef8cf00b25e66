// Requests with a time limit. Safari 15 has no `AbortSignal.timeout`.

/**
 * As `fetch`, but fails unless the whole answer, with its body, has come in time.
 * @param {RequestInfo | URL} url
 * @param {RequestInit} options
 * @param {number} ms
 */
export function fetchWithin(url, options, ms) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  return fetch(url, { ...options, signal: controller.signal });
}
