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
const otherCertificates = createCertificates(Date.now());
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
  const defaults = {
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
    clusters: [{ name: 'kind', cluster: { ...defaults, ...cluster } }],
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

const getApi = async ({ send }: Connection) => json(await send({ method: 'GET', path: '/api' }));

function getErrorText(file: string, context?: string): string {
  try {
    open(file, context);
  } catch (error) {
    if (!(error instanceof KubeconfigError)) throw error;
    expect(inspect(error)).not.toMatch(/s3cr3t|PRIVATE KEY/);
    return `${error.message} ${error.fix}`;
  }
  return 'accepted';
}

describe('with a valid kubeconfig', () => {
  it("trusts a CA certificate that isn't a root", async () => {
    const file = writeConfig({ 'certificate-authority-data': base64(identity.certificate) });
    expect(await getApi(open(file))).toMatchObject({ url: '/api' });
  });

  it('uses inline certificate data, as written by kind', async () => {
    const user = {
      'client-certificate-data': base64(admin.certificate),
      'client-key-data': base64(admin.key),
    };
    expect(await getApi(open(writeConfig({}, user)))).toMatchObject({ user: 'admin' });
  });

  it('reads certificates from absolute paths and paths relative to the kubeconfig', async () => {
    mkdirSync(join(folder, 'profile'));
    write('ca.crt', authority);
    write('profile/client.crt', admin.certificate);
    const cluster = { 'certificate-authority-data': null, 'certificate-authority': 'ca.crt' };
    const user = {
      'client-certificate': 'profile/client.crt',
      'client-key': write('k', admin.key),
    };
    expect(await getApi(open(writeConfig(cluster, user)))).toMatchObject({ user: 'admin' });
  });

  it('sends a token without exposing it on the connection object', async () => {
    const connection = open(writeConfig({}, { token: secret }));
    expect(await getApi(connection)).toMatchObject({ authorization: `Bearer ${secret}` });
    expect(inspect(connection, { depth: null })).not.toContain(secret);
  });

  it('rereads the token file on each request', async () => {
    write('token', 'first\n');
    const connection = open(writeConfig({}, { tokenFile: 'token' }));
    expect(await getApi(connection)).toMatchObject({ authorization: 'Bearer first' });
    write('token', 'second');
    expect(await getApi(connection)).toMatchObject({ authorization: 'Bearer second' });
  });

  it('uses the requested context', async () => {
    const connection = open(writeConfig({}, { token: secret }), 'guest');
    expect(connection.context).toBe('guest');
    expect(await getApi(connection)).not.toHaveProperty('authorization');
  });

  it("sends a body and keeps the server's path prefix", async () => {
    const { send } = open(writeConfig({ server: `https://${hostOf(secure)}/k8s/` }));
    const request = { method: 'POST', path: '/api', contentType: 'a/b', body: { a: 'é' } } as const;
    const expected = { method: 'POST', url: '/k8s/api', 'content-type': 'a/b', body: '{"a":"é"}' };
    expect(await json(await send(request))).toMatchObject(expected);
  });

  it("allows plain HTTP on localhost, but doesn't send the token", async () => {
    const file = writeConfig({ server: `http://${hostOf(plain)}` }, { token: secret });
    expect(await getApi(open(file))).not.toHaveProperty('authorization');
  });

  it('verifies the certificate against tls-server-name', async () => {
    const requestWithServerName = (name: string) =>
      getApi(open(writeConfig({ 'tls-server-name': name })));
    expect(await requestWithServerName('kubernetes')).toMatchObject({ sni: 'kubernetes' });
    await expect(requestWithServerName('other')).rejects.toMatchObject({
      code: 'ERR_TLS_CERT_ALTNAME_INVALID',
    });
  });

  it('rejects a server from another CA unless the file skips verification', async () => {
    vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
    const cluster = { 'certificate-authority-data': base64(otherCertificates.authority) };
    await expect(getApi(open(writeConfig(cluster)))).rejects.toThrow(/certificate/);
    await getApi(open(writeConfig({ ...cluster, 'insecure-skip-tls-verify': true })));
  });

  it("doesn't use the global agent, which may have a proxy from the environment", async () => {
    const connect = vi.spyOn(https.globalAgent, 'createConnection');
    await getApi(open(writeConfig()));
    expect(connect).not.toHaveBeenCalled();
  });
});

describe('with an invalid kubeconfig', () => {
  it('never falls back to KUBECONFIG from the environment', () => {
    vi.stubEnv('KUBECONFIG', writeConfig());
    expect(getErrorText('')).toContain("doesn't exist");
    expect(getErrorText(join(folder, 'missing'))).toContain("missing because it doesn't exist");
    expect(getErrorText(folder)).toContain("it's a directory");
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
  ])('rejects the user entry %j', (user, expected) => {
    expect(getErrorText(writeConfig({}, user))).toContain(expected);
  });

  it.each([
    [{ 'proxy-url': `http://a:${secret}@proxy.invalid` }, "doesn't use proxies"],
    [{ server: 'http://cluster.invalid' }, 'plain http for cluster.invalid'],
    [{ server: 'http://127.0.0.1.invalid' }, 'plain http'],
    [{ server: 'https://a.invalid', 'insecure-skip-tls-verify': true }, 'insecure-skip-tls-verify'],
    [{ server: `https://a:${secret}@a.invalid` }, 'a password'],
    [{ server: secret }, 'needs a server address'],
    [{ 'certificate-authority-data': secret }, 'invalid certificate-authority'],
  ])('rejects the cluster entry %j', (cluster, expected) => {
    expect(getErrorText(writeConfig(cluster))).toContain(expected);
  });

  it('rejects a missing or duplicate context', () => {
    const duplicates = [1, 2].map(() => ({ name: 'kind', context: {} }));
    expect(getErrorText(writeConfig(), 'x')).toContain(
      'Available contexts: "kind", "cloud", "guest".',
    );
    expect(getErrorText(writeConfig({}, {}, { 'current-context': '' }))).toContain('--context');
    expect(getErrorText(writeConfig({}, {}, { clusters: null }))).toContain('has no cluster');
    expect(getErrorText(writeConfig({}, {}, { contexts: duplicates }))).toContain(
      'more than one context',
    );
  });

  it.each(['', secret, `a: 1\ntoken: "${secret}`, `token: *${secret}`, `users: ${secret}`])(
    'rejects the file content %j',
    (content) => {
      expect(getErrorText(write('damaged', content))).toContain("isn't a valid kubeconfig");
    },
  );
});
