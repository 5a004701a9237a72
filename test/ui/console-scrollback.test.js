import assert from 'node:assert/strict';
import { test } from 'node:test';
import { maxColumns, maxLines, Scrollback } from '../../redfish/ui/static/console/scrollback.js';

/** @param {Iterable<string>} writes */
function snapshotAfter(writes) {
  const scrollback = new Scrollback();
  for (const text of writes) scrollback.write(text);
  return scrollback.snapshot();
}

const cases = {
  'ends lines at CR LF and at LF': ['a\r\nb\nc', 'a\nb\nc'],
  'overwrites after CR': ['10%\r20', '20%'],
  'erases with backspace, space, backspace': ['ab\b \bc', 'ac'],
  'erases with backspace and EL': ['abc\b\b\x1b[K', 'a'],
  'erases a whole line': ['abc\x1b[2K\rd', 'd'],
  'stops a backspace at the first column': ['a\n\b\bb', 'a\nb'],
  'treats a character outside the BMP as one column': ['a😀\bb', 'ab'],
  'expands tabs': ['a\tb', 'a       b'],
  'moves within a line, and deletes': ['abcd\x1b[3D\x1b[P\x1b[Cx', 'acx'],
  'starts one line for jumps of the cursor': ['a\x1b[2;1H\x1b[3;1Hb', 'a\nb'],
  'drops colors and modes': ['[\x1b[0;32mOK\x1b[0m]\x1b[?25l\x1b[!p', '[OK]'],
  'drops short sequences': ['a\x1bc\x1b(B\x1b7\x1b#8b', 'ab'],
  'drops strings up to BEL or ST': ['a\x1b]0;title\x07b\x1b]8;;x\r\x1b\\c\x1bPq\x1b\\d', 'abcd'],
  'recovers from an unfinished sequence': ['a\x1b]0;noise\nb\x1b[1\x18c', 'a\nbc'],
  'drops other control characters': ['a\0\x07\x7f\x9bb', 'ab'],
};

for (const [name, [output, text]] of Object.entries(cases)) {
  test(`the plain-text view ${name}, however the output is split`, () => {
    assert.equal(snapshotAfter([output]).text, text);
    assert.equal(snapshotAfter(output).text, text);
  });
}

test('the plain-text view knows where the cursor is', () => {
  assert.deepEqual(snapshotAfter(['a\nbcd\b\b']), { text: 'a\nbcd', cursor: 3 });
});

test('the plain-text view keeps a bounded number of bounded lines', () => {
  const lines = snapshotAfter(['old\n'.repeat(maxLines), 'x'.repeat(maxColumns + 1), '\x1b[999999999Cy']).text.split(
    '\n',
  );
  assert.equal(lines.length, maxLines);
  assert.deepEqual(lines.slice(-2), ['x'.repeat(maxColumns), `x${'y'.padStart(maxColumns - 1)}`]);
});
