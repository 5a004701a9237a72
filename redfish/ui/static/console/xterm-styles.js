// xterm.js creates style elements and style attributes, which the Content Security Policy blocks. The policy allows
// the CSSOM, so this file redirects both there. Of the guest's output, only numbers for colors reach these styles.
// The option documentOverride cannot do this: xterm.js 6.0.0 ignores it for the rows and for the scroll bar.

/**
 * Opens terminal in parent, and returns a function that undoes the changes to the page. One terminal can be open.
 * @param {import('@xterm/xterm').Terminal} terminal @param {HTMLElement} parent
 */
export function openWithoutInlineStyles(terminal, parent) {
  /** @type {CSSStyleSheet[]} */
  const sheets = [];
  const createNative = document.createElement.bind(document);
  /** @param {string} tag */
  function createElement(tag) {
    if (tag !== 'style') return createNative(tag);
    const sheet = new CSSStyleSheet();
    sheets.push(sheet);
    document.adoptedStyleSheets.push(sheet);
    return Object.defineProperty(createNative('template'), 'textContent', { set: (css) => sheet.replaceSync(css) });
  }
  // All style elements are created during open. Spans get a style attribute whenever they have an RGB color.
  Object.assign(document, { createElement });
  Object.assign(HTMLSpanElement.prototype, { setAttribute });
  try {
    terminal.open(parent);
  } finally {
    Reflect.deleteProperty(document, 'createElement');
  }
  return () => {
    Reflect.deleteProperty(HTMLSpanElement.prototype, 'setAttribute');
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => !sheets.includes(sheet));
  };
}

/** @this {HTMLElement} @param {string} name @param {string} value */
function setAttribute(name, value) {
  if (name === 'style') this.style.cssText = value;
  else Element.prototype.setAttribute.call(this, name, value);
}
