// Builds and updates DOM nodes. Strings only ever become text nodes or attribute values.

/** @typedef {Node | string | number | false | null | undefined} Child */
/** @typedef {Record<string, string | number | boolean | null | undefined | ((event: any) => unknown)>} Attributes */

/**
 * Creates an element. A function under a name such as `onclick` becomes a listener. Attributes and children that are
 * false, null or undefined are left out.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes | null} [attributes]
 * @param {...(Child | Child[])} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function el(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (typeof value === 'function') element.addEventListener(name.slice('on'.length), value);
    else if (isPresent(value)) element.setAttribute(name, value === true ? '' : String(value));
  }
  element.append(...toNodes(children));
  return element;
}

/**
 * Makes the content of parent look like children, but reuses its nodes, so that focus and selection survive a live
 * update. Nodes are matched by tag and `data-key`. A reused node keeps its first listeners, so give a key to each
 * node that has one. If the focused node is removed, parent gets the focus.
 * @param {HTMLElement} parent
 * @param {...(Child | Child[])} children
 */
export function render(parent, ...children) {
  const focused = document.activeElement;
  const hadFocus = parent.contains(focused);
  patchChildren(parent, toNodes(children));
  if (hadFocus && focused instanceof HTMLElement && focused !== document.activeElement) {
    (focused.isConnected ? focused : parent).focus({ preventScroll: true });
  }
}

/** @param {Node} parent @param {Node[]} wanted */
function patchChildren(parent, wanted) {
  const unused = [...parent.childNodes];
  const nodes = wanted.map((node) => {
    const index = unused.findIndex((old) => old.nodeName === node.nodeName && keyOf(old) === keyOf(node));
    return index < 0 ? node : patch(unused.splice(index, 1)[0], node);
  });
  for (const node of unused) node.remove();
  for (const [index, node] of nodes.entries()) {
    if (parent.childNodes[index] !== node) parent.insertBefore(node, parent.childNodes[index] ?? null);
  }
}

/** @param {Node} old @param {Node} wanted */
function patch(old, wanted) {
  if (old.isEqualNode(wanted)) return old;
  if (!(old instanceof Element && wanted instanceof Element)) {
    old.nodeValue = wanted.nodeValue;
    return old;
  }
  for (const name of old.getAttributeNames()) if (!wanted.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of wanted.attributes) old.setAttribute(name, value);
  patchChildren(old, [...wanted.childNodes]);
  return old;
}

/** @param {Node} node */
function keyOf(node) {
  return node instanceof HTMLElement ? node.dataset.key : undefined;
}

/** @param {(Child | Child[])[]} children */
function toNodes(children) {
  return children
    .flat()
    .filter(isPresent)
    .map((child) => (child instanceof Node ? child : document.createTextNode(String(child))));
}

/** @param {unknown} value */
function isPresent(value) {
  return value !== false && value !== null && value !== undefined;
}
