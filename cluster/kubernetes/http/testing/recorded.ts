/** A request as a client has made it, and the status of its answer. */
export interface RecordedRequest {
  readonly status: number;
  readonly method: string;
  readonly url: string;
  readonly accept: string;
  readonly type: string;
  readonly body: string;
}

/** A command line and what it asked the server. */
export interface RecordedCommand {
  /** Behind a `#`: with which words it is refused. */
  readonly command: string;
  readonly requests: readonly RecordedRequest[];
}

const metadata = 'g=meta.k8s.io';
const groups = 'application/json;g=apidiscovery.k8s.io';

/** The long headers that kubectl sends, by short names. */
const accepts: Readonly<Record<string, string>> = {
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

/** Reads a record: after each `$ kubectl ...` or `$ client-node ...` its requests, one a line. */
export function readRecord(text: string): RecordedCommand[] {
  const [, ...commands] = text.split(/^\$ (?:kubectl|client-node) /m);
  return commands.map((part) => {
    const [command = '', ...lines] = part.trimEnd().split('\n');
    return { command, requests: lines.map(readRequest) };
  });
}

/** The line that is typed, and with which words it is refused, if it is. */
export function readCommand(command: string): { line: string; refusal: string | undefined } {
  const [line = '', refusal] = command.split(' # ');
  return { line, refusal };
}

function readRequest(line: string): RecordedRequest {
  const [status = '', method = '', url = '', accept = '', type = '', ...body] = line
    .trim()
    .split(' ');
  return {
    status: Number(status),
    method,
    url,
    accept: accepts[accept] ?? accept,
    type: type === '-' ? '' : type,
    body: body.length > 0 ? JSON.parse(body.join(' ')) : '',
  };
}

/** The revision that the client has seen last. */
export const lastRevision = '{revision}';

/** These letters and digits make no words. */
const generatedName = /-[bcdfghjklmnpqrstvwxz2456789]{5}\b/;

/**
 * What of a command's requests is the same each time: nothing about Pods with generated names, the last of several equal ones,
 * and no numbers of revisions.
 */
export function tidyRequests(requests: readonly RecordedRequest[]): RecordedRequest[] {
  const last = new Map<string, RecordedRequest>();
  for (const request of requests) {
    const url = request.url.replace(/(resourceVersion=)[1-9]\d*/, `$1${lastRevision}`);
    const body = request.body.replace(/("resourceVersion":")\d+/, `$1${lastRevision}`);
    const key = `${request.method} ${url}`;
    last.delete(key);
    if (!generatedName.test(url)) last.set(key, { ...request, url, body });
  }
  return [...last.values()];
}

/** Writes a record. */
export function writeRecord(commands: readonly RecordedCommand[]): string {
  return commands
    .map(({ command, requests }) => `$ kubectl ${command}\n${requests.map(writeRequest).join('')}`)
    .join('');
}

function writeRequest({ status, method, url, accept, type, body }: RecordedRequest): string {
  const [name = accept.replaceAll(' ', '')] =
    Object.entries(accepts).find(([, header]) => header === accept) ?? [];
  const text = body && ` ${JSON.stringify(body).replace(/[\x7f-\xff]/g, escapeByte)}`;
  return `  ${status} ${method} ${url} ${name || '-'} ${type || '-'}${text}\n`;
}

function escapeByte(byte: string): string {
  return `\\u00${byte.charCodeAt(0).toString(16)}`;
}
