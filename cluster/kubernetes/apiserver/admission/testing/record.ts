// Tells stories to a real apiserver on this computer, and keeps what it answered and what it sent to webhooks.
// Use a server that you can throw away, because the objects stay. Its kubeconfig is JSON with a token. Needs openssl.
//   node record.ts KUBECONFIG webhooks tokens plugins
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { recordedSpace, stories } from './stories.ts';
import { answerReview, type Reply, tellStory } from './story.ts';

const [kubeconfig = '', ...names] = process.argv.slice(2);
const { clusters, users } = JSON.parse(readFileSync(kubeconfig, 'utf8'));
const { server, 'certificate-authority': authority } = clusters[0].cluster;
if (new URL(server).hostname !== '127.0.0.1')
  throw new Error(`Expected an apiserver on 127.0.0.1, got ${server}.`);

const making =
  'req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=webhook -addext subjectAltName=IP:127.0.0.1';
const pem = execFileSync('openssl', making.split(' '), { encoding: 'utf8', stdio: 'pipe' });
const asked: [string, string][] = [];
const webhooks = createServer({ key: pem, cert: pem }, async (incoming, response) => {
  const [path = ''] = (incoming.url ?? '').split('?');
  const review = await text(incoming);
  asked.push([path, review]);
  response.setHeader('content-type', 'application/json').end(answerReview(path, review));
});
await once(webhooks.listen(0, '127.0.0.1'), 'listening');

function clientConfig(path: string): object {
  const { port } = webhooks.address() as AddressInfo;
  const caBundle = btoa(pem.slice(pem.indexOf('-----BEGIN CERTIFICATE')));
  return { url: `https://127.0.0.1:${port}${path}`, caBundle };
}

async function send(method: string, url: string, body = ''): Promise<Reply> {
  const headers = {
    authorization: `Bearer ${users[0].user.token}`,
    'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
    'content-length': Buffer.byteLength(body),
  };
  const sent = request(server + url, { method, headers, ca: readFileSync(authority) }).end(body);
  const [response] = await once(sent, 'response');
  const {
    statusCode: code,
    headers: { warning = '' },
  } = response;
  return { code, warning, body: await text(response), asked: asked.splice(0) };
}

for (const name of names) {
  const space = `admission-${Date.now().toString(36)}`;
  const pass = (seconds: number) => setTimeout(seconds * 1000);
  const told = await tellStory(stories[name]!(space, clientConfig), { send, pass });
  const lines = Object.entries(told).map((entry) => `${JSON.stringify(entry)}\n`);
  const recording = lines.join('').replaceAll(space, recordedSpace);
  writeFileSync(new URL(`${name}.jsonl`, import.meta.url), recording);
}
webhooks.close().closeAllConnections();
