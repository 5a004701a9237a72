// xterm.js creates style elements and style attributes, which the Content Security Policy blocks. The policy allows
// the CSSOM, so this file gives xterm.js elements that use it instead. Of the guest's output, only numbers for colors
// reach these styles.

/**
 * Opens terminal in parent, and returns a function that removes its stylesheets.
 * @param {import('@xterm/xterm').Terminal} terminal @param {HTMLElement} parent
 */
export function openWithoutInlineStyles(terminal, parent) {
  /** @type {CSSStyleSheet[]} */
  const sheets = [];
  const createNative = document.createElement.bind(document);
  /** @param {string} tag */
  function createElement(tag) {
    if (tag !== 'style') return Object.assign(createNative(tag), { setAttribute });
    const sheet = new CSSStyleSheet();
    sheets.push(sheet);
    document.adoptedStyleSheets.push(sheet);
    return Object.defineProperty(createNative('template'), 'textContent', { set: (css) => sheet.replaceSync(css) });
  }
  terminal.options.documentOverride = new Proxy(document, {
    get(target, name) {
      const value = Reflect.get(target, name);
      if (name === 'createElement') return createElement;
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
  // xterm.js 6.0.0 ignores documentOverride for the scroll bar's style element, which open creates.
  Object.assign(document, { createElement });
  try {
    terminal.open(parent);
  } finally {
    Reflect.deleteProperty(document, 'createElement');
  }
  return () => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => !sheets.includes(sheet));
  };
}

/** @this {HTMLElement} @param {string} name @param {string} value */
function setAttribute(name, value) {
  if (name === 'style') this.style.cssText = value;
  else Element.prototype.setAttribute.call(this, name, value);
}
