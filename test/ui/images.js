// An image server on loopback, for the simulator to import from.
import { once } from 'node:events';
import { createServer } from 'node:http';

const size = 1 << 20;
/** A simulated guest does what the first line of its image says. */
const image = Buffer.from('GUEST-CONTENT live\n'.padEnd(size));

/**
 * Serves the image at every path but /missing.iso. /gone.iso passes only the probes.
 * /slow.iso stops halfway until `release` is called. /reset.iso resets the connection, as a wrong port does.
 * /private.iso wants a login, and no firmware boots /data.iso.
 * @param {import('node:test').TestContext} t
 */
export async function serveImages(t) {
  const released = new AbortController();
  const server = createServer(async (request, response) => {
    if (request.url === '/reset.iso') {
      request.socket.resetAndDestroy();
      return;
    }
    if (request.url === '/private.iso' || request.url === '/data.iso') {
      response.writeHead(request.url === '/data.iso' ? 200 : 401).end('GUEST-CONTENT data\n');
      return;
    }
    const isProbe = request.method === 'HEAD' || request.headers.range !== undefined;
    if (request.url === '/missing.iso' || (request.url === '/gone.iso' && !isProbe)) {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(200, { 'Content-Length': size }).write(image.subarray(0, size / 2));
    if (request.url === '/slow.iso' && !isProbe && !released.signal.aborted) await once(released.signal, 'abort');
    response.end(image.subarray(size / 2));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}`, release: () => released.abort() };
}
