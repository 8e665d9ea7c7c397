import * as v from 'valibot';

/**
 * Calls the API of GitHub or GitLab. Both accept a bearer token, which fetch drops on a redirect to another host.
 * @param {string} token @param {string} method @param {string} url @param {object} [body]
 * @returns {Promise<unknown>}
 */
export async function callApi(token, method, url, body) {
  return (await send(token, method, url, body)).json();
}

/**
 * @param {string} token @param {string} url
 * @returns {Promise<unknown[]>}
 */
export async function listPages(token, url) {
  /** @type {unknown[]} */
  const items = [];
  for (let page = 1; ; page++) {
    const response = await send(token, 'GET', `${url}?per_page=100&page=${page}`);
    items.push(...v.parse(v.array(v.unknown()), await response.json()));
    if (response.headers.get('link')?.includes('rel="next"') !== true) return items;
  }
}

/** @param {string} token @param {string} method @param {string} url @param {object} [body] */
async function send(token, method, url, body) {
  const response = await fetch(url, {
    method,
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json', 'user-agent': 'dedup-planner' },
    signal: AbortSignal.timeout(30_000),
    ...(body && { body: JSON.stringify(body) }),
  });
  if (response.ok) return response;
  await response.body?.cancel();
  throw new Error(`${method} ${new URL(url).pathname} returned ${response.status}`);
}
