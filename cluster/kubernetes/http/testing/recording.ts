/** A request captured from a real client, with its response status. */
export interface RecordedRequest {
  readonly status: number;
  readonly method: string;
  readonly url: string;
  readonly accept: string;
  readonly type: string;
  readonly body: string;
}

/** A command line and the requests that it made. */
export interface RecordedCommand {
  /** The command, followed by `# <error text>` if it's expected to fail. */
  readonly command: string;
  readonly requests: readonly RecordedRequest[];
}

const metadata = 'g=meta.k8s.io';
const groups = 'application/json;g=apidiscovery.k8s.io';

/** Short aliases for the long `Accept` headers that kubectl sends. */
const acceptAliases: Readonly<Record<string, string>> = {
  json: 'application/json',
  any: 'application/json, */*',
  protobuf: 'application/vnd.kubernetes.protobuf,application/json',
  table: ['v1', 'v1beta1']
    .map((version) => `application/json;as=Table;v=${version};${metadata}`)
    .concat('application/json')
    .join(),
  groups: ['v2', 'v2beta1']
    .map((version) => `${groups};v=${version};as=APIGroupDiscoveryList`)
    .concat('application/json')
    .join(),
};

/**
 * Parses a recording, in which each `$ kubectl ...` or `$ client-node ...` line is followed by its
 * requests, one per line.
 */
export function parseRecording(text: string): RecordedCommand[] {
  const [, ...commands] = text.split(/^\$ (?:kubectl|client-node) /m);
  return commands.map((part) => {
    const [command = '', ...lines] = part.trimEnd().split('\n');
    return { command, requests: lines.map(parseRequest) };
  });
}

/** Splits a command into the command line and its expected error, if any. */
export function parseCommand(command: string): { line: string; expectedError: string | undefined } {
  const [line = '', expectedError] = command.split(' # ');
  return { line, expectedError };
}

function parseRequest(line: string): RecordedRequest {
  const [status = '', method = '', url = '', accept = '', type = '', ...body] = line
    .trim()
    .split(' ');
  return {
    status: Number(status),
    method,
    url,
    accept: acceptAliases[accept] ?? accept,
    type: type === '-' ? '' : type,
    body: body.length > 0 ? JSON.parse(body.join(' ')) : '',
  };
}

/** Placeholder for the last resourceVersion that the client saw. */
export const revisionPlaceholder = '{revision}';

/** Matches a `generateName` suffix, whose alphabet can't spell real words. */
const generatedName = /-[bcdfghjklmnpqrstvwxz2456789]{5}\b/;

/**
 * Makes a command's requests reproducible: drops those for generated Pod names, keeps only the last
 * of any duplicates, and replaces resourceVersions with a placeholder.
 */
export function normalizeRequests(requests: readonly RecordedRequest[]): RecordedRequest[] {
  const last = new Map<string, RecordedRequest>();
  for (const request of requests) {
    const url = request.url.replace(/(resourceVersion=)[1-9]\d*/, `$1${revisionPlaceholder}`);
    const body = request.body.replace(/("resourceVersion":")\d+/, `$1${revisionPlaceholder}`);
    const key = `${request.method} ${url}`;
    last.delete(key);
    if (!generatedName.test(url)) last.set(key, { ...request, url, body });
  }
  return [...last.values()];
}

/** Formats commands as a recording that `parseRecording` can read. */
export function formatRecording(commands: readonly RecordedCommand[]): string {
  return commands
    .map(({ command, requests }) => `$ kubectl ${command}\n${requests.map(formatRequest).join('')}`)
    .join('');
}

function formatRequest({ status, method, url, accept, type, body }: RecordedRequest): string {
  const [name = accept.replaceAll(' ', '')] =
    Object.entries(acceptAliases).find(([, header]) => header === accept) ?? [];
  const text = body && ` ${JSON.stringify(body).replace(/[\x7f-\xff]/g, escapeByte)}`;
  return `  ${status} ${method} ${url} ${name || '-'} ${type || '-'}${text}\n`;
}

function escapeByte(byte: string): string {
  return `\\u00${byte.charCodeAt(0).toString(16)}`;
}
