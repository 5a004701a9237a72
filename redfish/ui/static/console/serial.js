// Converts between a serial console's bytes and text.

/** Keeps a large paste below the server's limit for one message. */
const chunkSize = 4096;

export class SerialPort {
  /** @type {WebSocket | undefined} */
  #socket;
  #onText;

  /** @param {(text: string) => void} onText */
  constructor(onText) {
    this.#onText = onText;
  }

  /** Shows text that has not come from the socket. @param {string} text */
  print(text) {
    this.#onText(text);
  }

  /** @param {WebSocket} socket */
  attach(socket) {
    const decoder = new TextDecoder(); // keeps a character that is split between messages
    this.#socket = socket;
    socket.addEventListener('message', ({ data }) => this.#onText(decoder.decode(data, { stream: true })));
  }

  /** Input is dropped while there is no connection: later it could reach another prompt. @param {string} text */
  send(text) {
    if (this.#socket?.readyState !== WebSocket.OPEN) return;
    const bytes = new TextEncoder().encode(text);
    for (let start = 0; start < bytes.length; start += chunkSize) {
      this.#socket.send(bytes.subarray(start, start + chunkSize));
    }
  }
}
