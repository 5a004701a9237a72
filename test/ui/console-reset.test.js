// The changes of a screen that the simulator's cannot show.
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { test } from 'node:test';
import { resetDetector } from '../../redfish/ui/static/console/reset.js';

/** A text mode whose characters are patterns of 8 by 16 pixels. "|" is a vertical line. */
class TextCanvas {
  width = 640;
  height = 400;
  text = '';

  getContext() {
    return this;
  }

  getImageData() {
    const pixels = new Int32Array(this.width * this.height);
    for (const [row, line] of this.text.split('\n').entries()) {
      for (const [column, char] of [...line].entries()) {
        const glyph = char === '|' ? Buffer.alloc(16, 1) : hash('sha256', char, 'buffer');
        for (let bit = 0; bit < 8 * 16 && char !== ' '; bit++) {
          const [x, y] = [bit % 8, bit >> 3];
          pixels[(row * 16 + y) * this.width + column * 8 + x] = (glyph[y] >> x) & 1;
        }
      }
    }
    return { data: pixels };
  }
}

/** @param {string} text */
async function watch(text) {
  const canvas = Object.assign(new TextCanvas(), { text });
  const wasReset = resetDetector(/** @type {HTMLCanvasElement} */ (/** @type {unknown} */ (canvas)));
  assert.equal(await wasReset(), false);
  return { canvas, wasReset };
}

/** Returns lines that have no segment in common. @param {number} from @param {number} to */
const lines = (from, to) => Array.from({ length: to - from }, (_, i) => hash('sha256', `${from + i}`)).join('\n');
const prompts = '\nlogin: '.repeat(24);

/** @type {Record<string, [before: string, after: string, isReset: boolean]>} */
const cases = {
  'a key on an almost empty screen': ['$ a_', '$ ab_', false],
  'a cursor that blinks': ['_', '', false],
  'the end of a blank screen saver': ['', lines(0, 25), false],
  'scrolling by most of the screen': [lines(0, 25), lines(20, 45), false],
  'a line that scrolls out above repeated prompts': [lines(0, 1) + prompts, prompts, false],
  'a blank screen': [lines(0, 25), '', true],
  'the loss of a lone prompt': ['Password: _', '_', true],
  'the loss of the text in a tall frame': [lines(0, 1) + '\n|'.repeat(24), '', true],
  'other text': [lines(0, 25), lines(25, 50), true],
  'a long banner without the line below it': [lines(0, 21), lines(0, 20), true],
};

for (const [name, [before, after, isReset]] of Object.entries(cases)) {
  test(`${name} ${isReset ? 'counts' : 'does not count'} as a reboot`, async () => {
    const { canvas, wasReset } = await watch(before);
    canvas.text = after;
    assert.equal(await wasReset(), isReset);
  });
}

test('another size counts as a reboot, even on an empty screen', async () => {
  const { canvas, wasReset } = await watch('');
  canvas.width = 720;
  assert.equal(await wasReset(), true);
});

test('one picture that lacks a line in the middle of a scroll does not count as a reboot', async () => {
  const { canvas, wasReset } = await watch(lines(0, 25));
  canvas.text = lines(0, 24);
  const verdict = wasReset();
  canvas.text = lines(1, 25);
  assert.equal(await verdict, false);
});
