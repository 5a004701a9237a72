// Reduces a terminal's output to lines of plain text. Escape sequences are those of ECMA-48.

export const [maxLines, maxColumns] = [2000, 500];

export class Scrollback {
  /** @type {string[]} */
  #lines = [];
  /** The characters of the last line, which the guest can still change. @type {string[]} */
  #line = [];
  #column = 0;
  /** Outlasts a write, because a sequence can be split anywhere. @type {'text' | 'escape' | 'charset' | 'csi' | 'string'} */
  #state = 'text';
  #parameters = '';

  /** @param {string} text */
  write(text) {
    for (const char of text) {
      if (/\p{Cc}/u.test(char)) this.#control(char);
      else if (this.#state === 'text') this.#print(char);
      else this.#continueSequence(char);
    }
    this.#lines.splice(0, this.#lines.length + 1 - maxLines);
  }

  /** Returns the text, and the cursor's offset in it. */
  snapshot() {
    const text = [...this.#lines, this.#line.join('')].join('\n');
    return { text, cursor: text.length - this.#line.slice(this.#column).join('').length };
  }

  /** @param {string} char */
  #control(char) {
    if (char === '\x1b') this.#state = 'escape';
    // A line feed ends a sequence too, so that noise on the line cannot hide all that follows.
    else if ('\x07\x18\x1a\n'.includes(char)) this.#state = 'text';
    if (this.#state !== 'text') return;
    if (char === '\n') this.#newLine();
    else if (char === '\r') this.#column = 0;
    else if (char === '\b') this.#move(-1);
    else if (char === '\t') this.#move(8 - (this.#column % 8));
  }

  /** @param {string} char */
  #continueSequence(char) {
    if (this.#state === 'string') return;
    if (this.#state === 'csi') {
      if (char < '@') this.#parameters = (this.#parameters + char).slice(0, 16);
      else this.#finishCsi(char, Number.parseInt(this.#parameters, 10) || 0);
      return;
    }
    this.#parameters = '';
    if (this.#state === 'escape' && char === '[') this.#state = 'csi';
    else if (this.#state === 'escape' && ']PX^_'.includes(char)) this.#state = 'string';
    else this.#state = char < '0' ? 'charset' : 'text';
  }

  /** Keeps what a shell needs to edit its line. A jump to another row starts a line. @param {string} final @param {number} n */
  #finishCsi(final, n) {
    this.#state = 'text';
    if (final === 'C') this.#move(n || 1);
    else if (final === 'D') this.#move(-(n || 1));
    else if (final === 'P') this.#line.splice(this.#column, n || 1);
    else if ((final === 'K' || final === 'J') && n === 0) this.#line.splice(this.#column);
    else if (final === 'K' && n === 2) this.#line = [];
    else if ((final === 'H' || final === 'f') && this.#line.length > 0) this.#newLine();
  }

  /** @param {string} char */
  #print(char) {
    if (this.#column === maxColumns) this.#newLine();
    while (this.#line.length < this.#column) this.#line.push(' ');
    this.#line[this.#column++] = char;
  }

  /** @param {number} columns */
  #move(columns) {
    this.#column = Math.max(0, Math.min(this.#column + columns, maxColumns - 1));
  }

  #newLine() {
    this.#lines.push(this.#line.join(''));
    this.#line = [];
    this.#column = 0;
  }
}
