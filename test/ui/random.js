// Random input that is the same in each run. The variable SEED selects another sequence.

export class Random {
  #state = Number(process.env.SEED ?? 1);

  /** Returns an integer from 0 to limit - 1. @param {number} limit */
  below(limit) {
    this.#state = (Math.imul(this.#state, 1664525) + 1013904223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * limit);
  }

  /** @template T @param {T[]} choices */
  pick(choices) {
    return choices[this.below(choices.length)];
  }

  /** Joins up to `most` of the pieces. @param {string[]} pieces */
  text(pieces, most = 12) {
    return Array.from({ length: this.below(most + 1) }, () => this.pick(pieces)).join('');
  }

  /** Cuts a stream into short chunks. @template T @param {Iterable<T>} stream */
  chunks(stream) {
    const rest = [...stream];
    const chunks = [];
    while (rest.length > 0) chunks.push(rest.splice(0, 1 + this.below(16)));
    return chunks;
  }
}
