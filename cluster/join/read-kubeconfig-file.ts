import { readFileSync, statSync } from 'node:fs';
import * as v from 'valibot';
import { parseDocument } from 'yaml';

/** A kubeconfig cannot be used. The message says why and holds no secret; `fix` says what to do. */
export class KubeconfigError extends Error {
  override readonly name = 'KubeconfigError';
  readonly fix: string;

  constructor(message: string, fix: string) {
    super(message);
    this.fix = fix;
  }
}

/** What to do about a file that is damaged. */
export const writeAgain =
  'Export the file from your cluster again. With kind, run:\n  kind get kubeconfig > kind.kubeconfig';

const text = v.nullish(v.string(), '');
const cluster = v.looseObject({
  server: text,
  'certificate-authority': text,
  'certificate-authority-data': text,
  'tls-server-name': text,
  'insecure-skip-tls-verify': v.nullish(v.boolean(), false),
});
const user = v.looseObject({
  token: text,
  tokenFile: text,
  'client-certificate': text,
  'client-certificate-data': text,
  'client-key': text,
  'client-key-data': text,
});
const context = v.object({ cluster: text, user: text });
const kubeconfig = v.object({
  'current-context': text,
  contexts: v.nullish(v.array(v.object({ name: text, context })), []),
  clusters: v.nullish(v.array(v.object({ name: text, cluster })), []),
  users: v.nullish(v.array(v.object({ name: text, user: v.nullish(user, {}) })), []),
});

export type ClusterEntry = v.InferOutput<typeof cluster>;
export type UserEntry = v.InferOutput<typeof user>;

/** One context, with the entries that it names. */
export interface Context {
  readonly name: string;
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
}

/** Reads a file. The error calls it `what`, because a secret can stand where a path belongs. */
export function readNamedFile(path: string, what: string): string {
  let why = "it's a directory or a device";
  try {
    const found = statSync(path);
    if (found.isFile() || found.isFIFO()) return readFileSync(path, 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    why = code === 'ENOENT' ? "it doesn't exist" : `the system returned ${code}`;
  }
  const fix = "Check the path and the file's permissions.";
  throw new KubeconfigError(`Can't read ${what} because ${why}.`, fix);
}

/** The named context of a file, or else its current one. */
export function readContext(file: string, wanted: string | undefined): Context {
  const config = parseKubeconfig(file);
  const name = wanted ?? config['current-context'];
  if (name === '') {
    const fix = `Choose one with --context. ${tellNames('context', config.contexts)}`;
    throw new KubeconfigError(`${file} has no current context.`, fix);
  }
  const { context } = findEntry(file, 'context', config.contexts, name);
  return {
    name,
    cluster: findEntry(file, 'cluster', config.clusters, context.cluster).cluster,
    user: context.user
      ? findEntry(file, 'user', config.users, context.user).user
      : v.parse(user, {}),
  };
}

/** The parsers' own messages quote the file, so only the place of a fault is told. */
function parseKubeconfig(file: string): v.InferOutput<typeof kubeconfig> {
  const damaged = (why: string) =>
    new KubeconfigError(`${file} isn't a valid kubeconfig: ${why}.`, writeAgain);
  const content = readNamedFile(file, `the kubeconfig ${file}`);
  const document = parseDocument(content, { logLevel: 'error', merge: true });
  const [fault] = document.errors;
  if (fault) throw damaged(`line ${fault.linePos?.[0].line ?? 1} isn't valid YAML`);
  let data: unknown;
  try {
    data = document.toJS();
  } catch {
    throw damaged('it contains an invalid YAML alias');
  }
  const { success, output, issues } = v.safeParse(kubeconfig, data);
  if (success) return output;
  const field = v.getDotPath(issues[0]);
  throw damaged(field ? `${field} is missing or has the wrong type` : 'it has no fields');
}

function findEntry<T extends { name: string }>(
  file: string,
  kind: string,
  entries: readonly T[],
  name: string,
): T {
  const [found, second] = entries.filter((each) => each.name === name);
  const called = `${kind} named ${JSON.stringify(name)}`;
  if (!found) throw new KubeconfigError(`${file} has no ${called}.`, tellNames(kind, entries));
  if (second) throw new KubeconfigError(`${file} has more than one ${called}.`, 'Keep only one.');
  return found;
}

function tellNames(kind: string, entries: readonly { name: string }[]): string {
  const names = entries.map(({ name }) => JSON.stringify(name)).join(', ');
  return names ? `Available ${kind}s: ${names}.` : writeAgain;
}
