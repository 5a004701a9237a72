// Loads stylesheets, and the libraries that only some builds have.
import { hasStatus, send } from '../api.js';
import { el } from '../dom.js';

/** @param {string} path Relative to this directory. */
const locate = (path) => new URL(path, import.meta.url).href;

/** @type {Map<string, Promise<unknown>>} */
const stylesheets = new Map();

/** Reports whether this build has noVNC and xterm.js. Only a 404 means that it does not; other failures reject. */
export async function hasLibraries() {
  try {
    await send('HEAD', locate('../lib/LICENSES.txt'), { token: '', accept: '*/*' });
    return true;
  } catch (error) {
    if (hasStatus(error, 404)) return false;
    throw error;
  }
}

/** @param {string} name A module below /ui/lib/. */
export function importLibrary(name) {
  return import(locate(`../lib/${name}`));
}

/** Adds a stylesheet to the page once. After a failure, the next call tries again. @param {string} path */
export async function loadStylesheet(path) {
  if (!stylesheets.has(path)) {
    const link = el('link', { rel: 'stylesheet', href: locate(path) });
    const loaded = new Promise((resolve, reject) => {
      link.onload = resolve;
      link.onerror = () => {
        stylesheets.delete(path);
        link.remove();
        reject(new Error(`cannot load ${link.href}`));
      };
    });
    stylesheets.set(path, loaded);
    document.head.append(link);
  }
  await stylesheets.get(path);
}
