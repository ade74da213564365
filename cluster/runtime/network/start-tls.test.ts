import { once } from 'node:events';
import { get } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { createCertificates } from '../../servers/certificates/certificates.ts';
import { startTls } from './start-tls.ts';

/** An HTTPS server that sets the flag once it has replied to the client's first bytes. */
const server = `const { parentPort, workerData: { cert, key, flag } } = require('worker_threads');
const server = require('https').createServer({ cert, key }, (_, response) => response.end('hello'));
server.on('keylog', () => setImmediate(() => { Atomics.store(flag, 0, 1); Atomics.notify(flag, 0); }));
server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));`;

it("completes a request when the server's handshake arrives before the client reads", async () => {
  const { certificate: cert, key } = createCertificates(Date.now()).admin;
  const flag = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(server, { eval: true, workerData: { cert, key, flag } });
  onTestFinished(async () => void (await worker.terminate()));
  const plain = connect((await once(worker, 'message'))[0], '127.0.0.1');
  await once(plain, 'connect');

  const socket = startTls(plain, { rejectUnauthorized: false });
  Atomics.wait(flag, 0, 0, 60_000);
  const [response] = await once(get({ createConnection: () => socket }), 'response');

  expect(await text(response)).toBe('hello');
});
