// Runs scenarios against a real apiserver on this machine, and records its responses and webhook
// calls. Use a disposable server, because the objects aren't cleaned up. The kubeconfig must be
// JSON and contain a token. Requires openssl.
// Usage: node record.ts KUBECONFIG webhooks tokens plugins
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { type Reply, respondToReview, runScenario } from './run-scenario.ts';
import { recordedPrefix, scenarios } from './scenarios.ts';

const [kubeconfig = '', ...names] = process.argv.slice(2);
const { clusters, users } = JSON.parse(readFileSync(kubeconfig, 'utf8'));
const { server, 'certificate-authority': caFile } = clusters[0].cluster;
if (new URL(server).hostname !== '127.0.0.1')
  throw new Error(`Expected an apiserver on 127.0.0.1, got ${server}.`);

const opensslArgs =
  'req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=webhook -addext subjectAltName=IP:127.0.0.1';
const pem = execFileSync('openssl', opensslArgs.split(' '), { encoding: 'utf8', stdio: 'pipe' });
const webhookCalls: [string, string][] = [];
const webhookServer = createServer({ key: pem, cert: pem }, async (incoming, response) => {
  const [path = ''] = (incoming.url ?? '').split('?');
  const review = await text(incoming);
  webhookCalls.push([path, review]);
  response.setHeader('content-type', 'application/json').end(respondToReview(path, review));
});
await once(webhookServer.listen(0, '127.0.0.1'), 'listening');

function clientConfig(path: string): object {
  const { port } = webhookServer.address() as AddressInfo;
  const caBundle = btoa(pem.slice(pem.indexOf('-----BEGIN CERTIFICATE')));
  return { url: `https://127.0.0.1:${port}${path}`, caBundle };
}

async function send(method: string, url: string, body = ''): Promise<Reply> {
  const headers = {
    authorization: `Bearer ${users[0].user.token}`,
    'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
    'content-length': Buffer.byteLength(body),
  };
  const outgoing = request(server + url, { method, headers, ca: readFileSync(caFile) }).end(body);
  const [response] = await once(outgoing, 'response');
  const {
    statusCode: code,
    headers: { warning = '' },
  } = response;
  return { code, warning, body: await text(response), webhookCalls: webhookCalls.splice(0) };
}

for (const name of names) {
  const prefix = `admission-${Date.now().toString(36)}`;
  const pass = (seconds: number) => setTimeout(seconds * 1000);
  const results = await runScenario(scenarios[name]!(prefix, clientConfig), { send, pass });
  const lines = Object.entries(results).map((entry) => `${JSON.stringify(entry)}\n`);
  const recording = lines.join('').replaceAll(prefix, recordedPrefix);
  writeFileSync(new URL(`${name}.jsonl`, import.meta.url), recording);
}
webhookServer.close().closeAllConnections();
