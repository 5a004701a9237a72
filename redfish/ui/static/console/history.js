// What the guest has printed on its serial console before the user connected.
import { send } from '../api.js';
import { errorText } from '../widgets.js';

/** The console connects only afterwards. */
const timeoutMs = 5000;

/** Resolves to text for the terminal. If there is no history, that says why. @param {string} consoleUri */
export async function readHistory(consoleUri) {
  let text;
  try {
    const options = { accept: 'text/plain', signal: AbortSignal.timeout(timeoutMs) };
    const history = await (await send('GET', `${consoleUri}/History`, options)).text();
    text = history && `${history}--- End of the history, read at ${new Date().toLocaleTimeString()} ---\n`;
  } catch (error) {
    text = `--- The earlier output could not be read. ${errorText(error)} ---\n`;
  }
  // The terminal would answer a replayed query, and the guest would take that for input.
  return text.replace(/[^\P{Cc}\n\t]/gu, '').replaceAll('\n', '\r\n');
}
