// Checks a page with axe-core.
import assert from 'node:assert/strict';
import axe from 'axe-core';

/** Fails on any violation in the page as it is now. @param {import('playwright-core').Page} page */
export async function assertAccessible(page) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  /** @type {import('axe-core').Result[]} */
  const violations = await page.evaluate(
    `axe.run({ preload: false, resultTypes: ['violations'] }).then((result) => result.violations)`,
  );
  assert.deepEqual(
    violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`)),
    [],
  );
}
