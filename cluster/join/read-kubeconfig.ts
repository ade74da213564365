import { X509Certificate } from 'node:crypto';
import * as http from 'node:http';
import * as https from 'node:https';
import { dirname, resolve } from 'node:path';
import { createSecureContext } from 'node:tls';
import {
  type Context,
  KubeconfigError,
  readContext,
  readNamedFile,
  writeAgain,
} from './read-kubeconfig-file.ts';
import type { ApiRequest } from './request-filter.ts';

export { KubeconfigError };

/** The way to an apiserver. The credentials stay inside it, so it can be printed. */
export interface Connection {
  readonly context: string;
  /** For example `https://127.0.0.1:6443`. */
  readonly server: string;
  /** Gives the response when its head is there, whatever its code. It follows no redirect, and only `signal` limits its time. */
  send(request: ApiRequest, signal?: AbortSignal): Promise<http.IncomingMessage>;
  /** Ends all requests and watches. */
  close(): void;
}

const useOwnCredentials =
  'Use a kubeconfig with a client certificate or a token, like the ones kind and minikube create.';

/** Fields that are refused. To ignore one would mean to connect in another way than the file says. */
const refusedFields = [
  ['user', ['exec', 'auth-provider'], "doesn't run login plugins", useOwnCredentials],
  ['user', ['username', 'password'], "doesn't send passwords", useOwnCredentials],
  [
    'user',
    ['as', 'as-uid', 'as-groups', 'as-user-extra'],
    "doesn't impersonate other users",
    useOwnCredentials,
  ],
  ['cluster', ['proxy-url'], "doesn't use proxies", 'Use a cluster that you can reach directly.'],
] as const;

/** Reads this file and the files that it names, and nothing from the environment. Throws KubeconfigError. */
export function readKubeconfig(file: string, contextName?: string): Connection {
  const context = readContext(file, contextName);
  refuseFields(context);
  const url = readServer(context);
  const server = `${url.origin}${url.pathname.replace(/\/+$/, '')}`;
  const folder = dirname(resolve(file));
  const secure = url.protocol === 'https:';
  // An agent of its own, because the global one can take a proxy from the environment.
  const agent = secure
    ? new https.Agent({ keepAlive: true, ...readTls(context, folder) })
    : new http.Agent({ keepAlive: true });
  // A token file is read for each request, because such tokens are replaced. Like kubectl, http gets no token.
  const authorize = () => (secure ? readAuthorization(context, folder) : {});
  authorize();
  const send: Connection['send'] = ({ method, path, contentType, body }, signal) =>
    new Promise((answer, fail) => {
      const headers = {
        accept: 'application/json',
        'user-agent': 'course-scheduler',
        ...(contentType && { 'content-type': contentType }),
        ...authorize(),
      };
      (secure ? https : http)
        .request(`${server}${path}`, { agent, method, headers, ...(signal && { signal }) }, answer)
        .on('error', fail)
        .end(body && JSON.stringify(body));
    });
  return { context: context.name, server, send, close: () => agent.destroy() };
}

function problem({ name }: Context, what: string, fix = writeAgain): KubeconfigError {
  return new KubeconfigError(`The context ${JSON.stringify(name)} ${what}.`, fix);
}

function refuseFields(context: Context): void {
  for (const [entry, fields, why, fix] of refusedFields) {
    const field = fields.find((each) => context[entry][each]);
    if (field) throw problem(context, `sets ${field} on its ${entry}, but the course ${why}`, fix);
  }
}

function readServer(context: Context): URL {
  const { server, 'insecure-skip-tls-verify': unchecked } = context.cluster;
  if (!/^https?:\/\//i.test(server) || !URL.canParse(server))
    throw problem(context, 'needs a server address such as https://127.0.0.1:6443');
  const url = new URL(server);
  if (url.username || url.password || url.search || url.hash)
    throw problem(context, 'has a username, a password, a ? or a # in its server address');
  if (/^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname)) return url;
  const fix = "Use https, and set the cluster's certificate-authority.";
  const where = `for ${url.host}, which isn't on this computer`;
  if (url.protocol === 'http:') throw problem(context, `uses plain http ${where}`, fix);
  if (unchecked) throw problem(context, `sets insecure-skip-tls-verify ${where}`, fix);
  return url;
}

function readTls(context: Context, folder: string): https.AgentOptions {
  const { cluster, user } = context;
  const ca = readPem(cluster, 'certificate-authority', folder);
  const cert = readPem(user, 'client-certificate', folder);
  const key = readPem(user, 'client-key', folder);
  if (!cert !== !key) throw problem(context, 'has only one of client-certificate and client-key');
  const attempt = <T>(fault: string, make: () => T): T => {
    try {
      return make();
    } catch {
      throw problem(context, fault);
    }
  };
  if (ca !== undefined)
    attempt('has an invalid certificate-authority', () => new X509Certificate(ca));
  const secureContext = attempt("has a client-certificate and a client-key that don't match", () =>
    // As for kubectl, the authority need not be a root.
    createSecureContext({ ca, cert, key, allowPartialTrustChain: true }),
  );
  const servername = cluster['tls-server-name'];
  const rejectUnauthorized = !cluster['insecure-skip-tls-verify'];
  return { secureContext, rejectUnauthorized, ...(servername && { servername }) };
}

/** A certificate or a key: the data of a field, or else the file that it names. */
function readPem<Field extends string>(
  entry: NoInfer<Record<Field | `${Field}-data`, string>>,
  field: Field,
  folder: string,
): string | undefined {
  const [data, path] = [entry[`${field}-data`], entry[field]];
  if (data) return Buffer.from(data, 'base64').toString();
  return path ? readNamedFile(resolve(folder, path), `the ${field} file`) : undefined;
}

function readAuthorization(context: Context, folder: string): http.OutgoingHttpHeaders {
  const { token, tokenFile } = context.user;
  if (!token && !tokenFile) return {};
  const found = tokenFile ? readNamedFile(resolve(folder, tokenFile), 'the tokenFile') : token;
  if (!/^[!-~]+$/.test(found.trim()))
    throw problem(context, 'has a token that is empty or contains invalid characters');
  return { authorization: `Bearer ${found.trim()}` };
}
