import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json, text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { inspect } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { stringify } from 'yaml';
import { createCertificates } from '../servers/certificates/certificates.ts';
import { type Connection, KubeconfigError, readKubeconfig } from './read-kubeconfig.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeconfig-'));
const { authority, server: identity, admin } = createCertificates(Date.now());
const stranger = createCertificates(Date.now());
const secret = 's3cr3t';
const base64 = (pem: string) => Buffer.from(pem).toString('base64');

const echo: http.RequestListener = async (request, response) => {
  const socket = request.socket as TLSSocket;
  const user = socket.authorized ? socket.getPeerCertificate().subject.CN : undefined;
  const { url, method, headers } = request;
  const body = await text(request);
  response.end(JSON.stringify({ url, method, body, user, sni: socket.servername, ...headers }));
};
const tls = { cert: identity.certificate, key: identity.key, ca: authority };
const secure = https.createServer({ ...tls, requestCert: true, rejectUnauthorized: false }, echo);
const plain = http.createServer(echo);
const hostOf = (server: http.Server) => `127.0.0.1:${(server.address() as AddressInfo).port}`;

beforeAll(async () => {
  for (const server of [secure, plain]) await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => {
  for (const server of [secure, plain]) server.close();
  rmSync(folder, { recursive: true });
});

function write(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

function writeConfig(cluster = {}, user = {}, rest = {}): string {
  const usual = {
    server: `https://${hostOf(secure)}`,
    'certificate-authority-data': base64(authority),
  };
  const config = {
    'current-context': 'kind',
    contexts: [
      { name: 'kind', context: { cluster: 'kind', user: 'kind' } },
      { name: 'cloud', context: { cluster: 'kind', user: 'cloud' } },
      { name: 'guest', context: { cluster: 'kind' } },
    ],
    clusters: [{ name: 'kind', cluster: { ...usual, ...cluster } }],
    users: [
      { name: 'cloud', user: { exec: { command: 'login', args: [secret] } } },
      { name: 'kind', user },
    ],
  };
  return write('config', stringify({ ...config, ...rest }));
}

function open(file: string, context?: string): Connection {
  const connection = readKubeconfig(file, context);
  onTestFinished(connection.close);
  return connection;
}

const ask = async ({ send }: Connection) => json(await send({ method: 'GET', path: '/api' }));

function refusalOf(file: string, context?: string): string {
  try {
    open(file, context);
  } catch (error) {
    if (!(error instanceof KubeconfigError)) throw error;
    expect(inspect(error)).not.toMatch(/s3cr3t|PRIVATE KEY/);
    return `${error.message} ${error.fix}`;
  }
  return 'accepted';
}

describe('a kubeconfig that works', () => {
  it('can trust a certificate that is no root', async () => {
    const file = writeConfig({ 'certificate-authority-data': base64(identity.certificate) });
    expect(await ask(open(file))).toMatchObject({ url: '/api' });
  });

  it('has certificates as data, as kind writes them', async () => {
    const user = {
      'client-certificate-data': base64(admin.certificate),
      'client-key-data': base64(admin.key),
    };
    expect(await ask(open(writeConfig({}, user)))).toMatchObject({ user: 'admin' });
  });

  it('has certificates as paths, absolute or from its own folder', async () => {
    mkdirSync(join(folder, 'profile'));
    write('ca.crt', authority);
    write('profile/client.crt', admin.certificate);
    const cluster = { 'certificate-authority-data': null, 'certificate-authority': 'ca.crt' };
    const user = {
      'client-certificate': 'profile/client.crt',
      'client-key': write('k', admin.key),
    };
    expect(await ask(open(writeConfig(cluster, user)))).toMatchObject({ user: 'admin' });
  });

  it('has a token, which the connection does not show', async () => {
    const connection = open(writeConfig({}, { token: secret }));
    expect(await ask(connection)).toMatchObject({ authorization: `Bearer ${secret}` });
    expect(inspect(connection, { depth: null })).not.toContain(secret);
  });

  it('has a token file, which can change', async () => {
    write('token', 'first\n');
    const connection = open(writeConfig({}, { tokenFile: 'token' }));
    expect(await ask(connection)).toMatchObject({ authorization: 'Bearer first' });
    write('token', 'second');
    expect(await ask(connection)).toMatchObject({ authorization: 'Bearer second' });
  });

  it('gives the context that is named', async () => {
    const connection = open(writeConfig({}, { token: secret }), 'guest');
    expect(connection.context).toBe('guest');
    expect(await ask(connection)).not.toHaveProperty('authorization');
  });

  it('sends a body below the path of the server', async () => {
    const { send } = open(writeConfig({ server: `https://${hostOf(secure)}/k8s/` }));
    const request = { method: 'POST', path: '/api', contentType: 'a/b', body: { a: 'é' } } as const;
    const expected = { method: 'POST', url: '/k8s/api', 'content-type': 'a/b', body: '{"a":"é"}' };
    expect(await json(await send(request))).toMatchObject(expected);
  });

  it('can use plain http on this computer, without its token', async () => {
    const file = writeConfig({ server: `http://${hostOf(plain)}` }, { token: secret });
    expect(await ask(open(file))).not.toHaveProperty('authorization');
  });

  it('checks the certificate against tls-server-name', async () => {
    const named = (name: string) => ask(open(writeConfig({ 'tls-server-name': name })));
    expect(await named('kubernetes')).toMatchObject({ sni: 'kubernetes' });
    await expect(named('other')).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  });

  it('trusts no other authority, unless the file says so', async () => {
    vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
    const cluster = { 'certificate-authority-data': base64(stranger.authority) };
    await expect(ask(open(writeConfig(cluster)))).rejects.toThrow(/certificate/);
    await ask(open(writeConfig({ ...cluster, 'insecure-skip-tls-verify': true })));
  });

  it('does not use the global agent, which can have a proxy from the environment', async () => {
    const connect = vi.spyOn(https.globalAgent, 'createConnection');
    await ask(open(writeConfig()));
    expect(connect).not.toHaveBeenCalled();
  });
});

describe('a kubeconfig that is refused', () => {
  it('is never replaced by one from the environment', () => {
    vi.stubEnv('KUBECONFIG', writeConfig());
    expect(refusalOf('')).toContain("doesn't exist");
    expect(refusalOf(join(folder, 'missing'))).toContain("missing because it doesn't exist");
    expect(refusalOf(folder)).toContain("it's a directory");
  });

  it.each([
    [
      { exec: { command: secret } },
      "sets exec on its user, but the course doesn't run login plugins",
    ],
    [{ 'auth-provider': { config: { secret } } }, 'sets auth-provider on its user'],
    [{ password: secret }, "doesn't send passwords"],
    [{ as: 'reader', token: secret }, "doesn't impersonate other users"],
    [{ token: `${secret}\nx` }, 'contains invalid characters'],
    [{ token: [secret] }, 'users.1.user.token is missing or has the wrong type'],
    [{ tokenFile: secret }, "Can't read the tokenFile"],
    [{ 'client-key': secret }, "Can't read the client-key file"],
    [{ 'client-key-data': secret }, 'only one of'],
    [{ 'client-key-data': secret, 'client-certificate-data': secret }, "don't match"],
  ])('has the user %j', (user, why) => {
    expect(refusalOf(writeConfig({}, user))).toContain(why);
  });

  it.each([
    [{ 'proxy-url': `http://a:${secret}@proxy.invalid` }, "doesn't use proxies"],
    [{ server: 'http://cluster.invalid' }, 'plain http for cluster.invalid'],
    [{ server: 'http://127.0.0.1.invalid' }, 'plain http'],
    [{ server: 'https://a.invalid', 'insecure-skip-tls-verify': true }, 'insecure-skip-tls-verify'],
    [{ server: `https://a:${secret}@a.invalid` }, 'a password'],
    [{ server: secret }, 'needs a server address'],
    [{ 'certificate-authority-data': secret }, 'invalid certificate-authority'],
  ])('has the cluster %j', (cluster, why) => {
    expect(refusalOf(writeConfig(cluster))).toContain(why);
  });

  it('lacks the context, or has it twice', () => {
    const twice = [1, 2].map(() => ({ name: 'kind', context: {} }));
    expect(refusalOf(writeConfig(), 'x')).toContain(
      'Available contexts: "kind", "cloud", "guest".',
    );
    expect(refusalOf(writeConfig({}, {}, { 'current-context': '' }))).toContain('--context');
    expect(refusalOf(writeConfig({}, {}, { clusters: null }))).toContain('has no cluster');
    expect(refusalOf(writeConfig({}, {}, { contexts: twice }))).toContain('more than one context');
  });

  it.each(['', secret, `a: 1\ntoken: "${secret}`, `token: *${secret}`, `users: ${secret}`])(
    'is the text %j',
    (content) => {
      expect(refusalOf(write('damaged', content))).toContain("isn't a valid kubeconfig");
    },
  );
});
