import { readFileSync, statSync } from 'node:fs';
import * as v from 'valibot';
import { parseDocument } from 'yaml';

/**
 * Thrown when a kubeconfig is unusable. The message never contains a secret, and `fix` says what to
 * do.
 */
export class KubeconfigError extends Error {
  override readonly name = 'KubeconfigError';
  readonly fix: string;

  constructor(message: string, fix: string) {
    super(message);
    this.fix = fix;
  }
}

/** The suggested fix for a corrupted kubeconfig. */
export const exportAgainFix =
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

/** A kubeconfig context, with its cluster and user entries resolved. */
export interface Context {
  readonly name: string;
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
}

/**
 * Reads a file. Errors use `description` instead of the path, because a secret may have been pasted
 * where a path belongs.
 */
export function readNamedFile(path: string, description: string): string {
  let reason = "it's a directory or a device";
  try {
    const stats = statSync(path);
    if (stats.isFile() || stats.isFIFO()) return readFileSync(path, 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    reason = code === 'ENOENT' ? "it doesn't exist" : `the system returned ${code}`;
  }
  const fix = "Check the path and the file's permissions.";
  throw new KubeconfigError(`Can't read ${description} because ${reason}.`, fix);
}

/** Returns the named context of a kubeconfig, or its current context by default. */
export function readContext(file: string, contextName: string | undefined): Context {
  const config = parseKubeconfig(file);
  const name = contextName ?? config['current-context'];
  if (name === '') {
    const fix = `Choose one with --context. ${describeAvailable('context', config.contexts)}`;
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

/**
 * Reports only the location of an error, because the parsers' own messages would quote the file's
 * contents.
 */
function parseKubeconfig(file: string): v.InferOutput<typeof kubeconfig> {
  const invalidError = (reason: string) =>
    new KubeconfigError(`${file} isn't a valid kubeconfig: ${reason}.`, exportAgainFix);
  const content = readNamedFile(file, `the kubeconfig ${file}`);
  const document = parseDocument(content, { logLevel: 'error', merge: true });
  const [yamlError] = document.errors;
  if (yamlError) throw invalidError(`line ${yamlError.linePos?.[0].line ?? 1} isn't valid YAML`);
  let data: unknown;
  try {
    data = document.toJS();
  } catch {
    throw invalidError('it contains an invalid YAML alias');
  }
  const { success, output, issues } = v.safeParse(kubeconfig, data);
  if (success) return output;
  const field = v.getDotPath(issues[0]);
  throw invalidError(field ? `${field} is missing or has the wrong type` : 'it has no fields');
}

function findEntry<T extends { name: string }>(
  file: string,
  kind: string,
  entries: readonly T[],
  name: string,
): T {
  const [entry, duplicate] = entries.filter((each) => each.name === name);
  const label = `${kind} named ${JSON.stringify(name)}`;
  if (!entry)
    throw new KubeconfigError(`${file} has no ${label}.`, describeAvailable(kind, entries));
  if (duplicate) throw new KubeconfigError(`${file} has more than one ${label}.`, 'Keep only one.');
  return entry;
}

function describeAvailable(kind: string, entries: readonly { name: string }[]): string {
  const names = entries.map(({ name }) => JSON.stringify(name)).join(', ');
  return names ? `Available ${kind}s: ${names}.` : exportAgainFix;
}
