// Finds things on a page as a user does: by role and by text.

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page | import('playwright-core').Locator} scope @param {string} name */
export const button = (scope, name) => scope.getByRole('button', { name, exact: true });

/** @param {Page} page @param {string} name */
export const heading = (page, name) => page.getByRole('heading', { name, exact: true });

/** @param {Page} page @param {string} name */
export const link = (page, name) => page.getByRole('link', { name, exact: true });

/** @param {Page} page @param {string} name */
export const card = (page, name) => page.getByRole('region', { name, exact: true });

/** @param {Page} page @param {string | RegExp} text */
export const alert = (page, text) => page.getByRole('alert').filter({ hasText: text });

/** The list's row of a system. @param {Page} page @param {string} id */
export const row = (page, id) => page.getByRole('row').filter({ has: link(page, id) });

/** The system page's power state, if it is the given one. @param {Page} page @param {string} state */
export const power = (page, state) => page.getByRole('status', { name: 'State' }).getByText(state, { exact: true });

/** Includes those in the menu. @param {Page} page */
export const powerActions = (page) =>
  page.getByRole('group', { name: 'Power' }).locator('button:not([popovertarget])').allTextContents();

/** The notices above the tabs of a system. @param {Page} page */
export const notices = (page) => page.locator('.activity .notice');

/** @param {Page} page */
export const accountMenu = (page) => page.getByRole('button', { name: /^Account of / });

/** @param {Page} page @param {string} name */
export async function pressInAccountMenu(page, name) {
  await accountMenu(page).click();
  await button(page, name).click();
}

/** Presses a button, after opening the power menu if it is in there. @param {Page} page @param {string} name */
export async function press(page, name) {
  const inMenu = page.locator('#power-menu').getByText(name, { exact: true });
  await button(page, name).or(inMenu).waitFor({ state: 'attached' });
  if (await inMenu.count()) await button(page, 'Power actions').click();
  await button(page, name).click();
}

/** Presses a button, and then the dialog's. @param {Page} page @param {string} name */
export async function confirm(page, name, confirmation = name) {
  await press(page, name);
  await button(page.getByRole('dialog'), confirmation).click();
}

/** Ticks every box of consent in the dialog, and confirms. @param {Page} page @param {string} confirmation */
export async function consent(page, confirmation) {
  const dialog = page.getByRole('dialog');
  await dialog.waitFor();
  for (const box of await dialog.locator('input[type=checkbox][required]').all()) await box.check();
  await button(dialog, confirmation).click();
}

/** The name of the focused element. @param {Page} page */
export function focused(page) {
  return page.evaluate(() => {
    const element = /** @type {HTMLInputElement} */ (document.activeElement);
    return element.ariaLabel ?? (element.labels?.[0]?.firstChild ?? element).textContent;
  });
}

/** Answers like a server that cannot serve. @param {import('playwright-core').Route} route */
export function unavailable(route, message = 'The service is temporarily unavailable.') {
  return route.fulfill({ status: 503, json: { error: { message } } });
}
