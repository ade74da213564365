// Runs a scenario (a list of API requests) and summarizes the responses, so that our apiserver can
// be compared with a real one. Also provides the fake webhooks that both of them call.
/**
 * One request in a scenario. A step without a title is only setup, and its response isn't compared.
 */
export interface Step {
  readonly title?: string;
  /** The method and URL, such as `POST /api/v1/namespaces`. */
  readonly request: string;
  /** `$token` in the body is replaced with the most recently issued token. */
  readonly body?: object;
  /** The response fields to compare, in addition to the code, message and warnings. */
  readonly comparedFields?: readonly string[];
  /** How long to wait after the request, so that caches catch up. */
  readonly waitSeconds?: number;
}

/** An apiserver, real or ours, whose webhooks are served by `respondToReview`. */
export interface Server {
  send(method: string, url: string, body: string | undefined): Promise<Reply>;
  pass(seconds: number): Promise<void>;
}

/** The outcome of a request. */
export interface Reply {
  readonly code: number;
  readonly body: string;
  readonly warning: string;
  /** The path of each webhook that was called, and the review that it received. */
  readonly webhookCalls: readonly (readonly [path: string, review: string])[];
}

/** Sends the steps and returns their outcomes by title, masking values that differ between runs. */
export async function runScenario(
  steps: readonly Step[],
  server: Server,
): Promise<Record<string, unknown>> {
  const results: Record<string, unknown> = {};
  let token = '';
  for (const { title, request, body, comparedFields = [], waitSeconds } of steps) {
    const [method = '', url = ''] = request.split(' ');
    const payload = body && JSON.stringify(body).replace('$token', token);
    const reply = await server.send(method, url, payload);
    token = JSON.parse(reply.body).status?.token ?? token;
    if (title)
      results[title] = JSON.parse(
        maskVolatileValues(JSON.stringify(summarize(reply, comparedFields))),
      );
    if (waitSeconds) await server.pass(waitSeconds);
  }
  return results;
}

function summarize(
  { code, body, warning, webhookCalls }: Reply,
  comparedFields: readonly string[],
): object {
  const parsed = JSON.parse(body);
  const reviews = Object.fromEntries(
    webhookCalls.map(([path, review]) => [path, summarizeReview(review)]),
  );
  return {
    ...(code < 300
      ? pick(parsed, comparedFields)
      : { code, ...pick(parsed, ['reason', 'message']) }),
    // Webhooks that are called in parallel respond in any order.
    ...(warning && {
      warnings: warning
        .split(/(?:^|, )299 - /)
        .slice(1)
        .sort(),
    }),
    ...(webhookCalls.length > 0 && { calls: webhookCalls.length, asked: reviews }),
  };
}

const reviewedObjectFields = [
  ...['apiVersion', 'kind', 'target', 'spec.replicas', 'status.replicas', 'spec.audiences'],
  ...['spec.expirationSeconds', 'spec.targetCPUUtilizationPercentage', 'spec.metrics'],
  ...['name', 'namespace', 'uid', 'creationTimestamp', 'labels'].map((each) => `metadata.${each}`),
];

function summarizeReview(review: string): object {
  const { apiVersion, request } = JSON.parse(review);
  const { uid: _, userInfo: __, object, oldObject, ...rest } = request;
  const objects = {
    object: pick(object, reviewedObjectFields),
    oldObject: pick(oldObject, reviewedObjectFields),
  };
  return { apiVersion, ...rest, ...objects };
}

function pick(value: unknown, paths: readonly string[]): Record<string, unknown> {
  const read = (path: string) =>
    path.split('.').reduce((parent, key) => (parent as Record<string, unknown>)?.[key], value);
  return Object.fromEntries(paths.map((path) => [path, read(path) ?? undefined]));
}

function maskVolatileValues(text: string): string {
  return text
    .replace(/[0-9a-f]{8}-[0-9a-f-]{27}|uid-\d+/g, '<uid>')
    .replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, '<time>')
    .replace(/kubernetes\.default\.svc[.a-z]*/g, '<issuer>')
    .replace(/drawn-\w{5}/g, 'drawn-<name>');
}

const patchOf = (path: string, value: unknown) => ({
  patchType: 'JSONPatch',
  patch: btoa(JSON.stringify([{ op: 'add', path, value }])),
});

/** The fields that each webhook adds to `allowed: true`, keyed by the first segment of its path. */
const responses: Readonly<Record<string, object>> = {
  deny: { allowed: false, status: { code: 403, message: 'not today' }, warnings: ['denied'] },
  mute: { allowed: false },
  warn: { warnings: ['be careful'] },
  label: patchOf('/metadata/labels/hooked', 'yes'),
  three: patchOf('/spec/replicas', 3),
  half: patchOf('/spec/targetCPUUtilizationPercentage', 50),
  untyped: { ...patchOf('/metadata/labels/hooked', 'yes'), patchType: undefined },
  typeonly: { patchType: 'JSONPatch' },
  otheruid: { uid: 'other' },
};

/** Returns the response body of the fake webhook at this path. */
export function respondToReview(path: string, review: string): string {
  const { apiVersion, kind, request } = JSON.parse(review);
  const [, behavior = ''] = path.split('/');
  const response = { uid: request.uid, allowed: true, ...responses[behavior] };
  if (behavior === 'empty') return JSON.stringify({ apiVersion, kind });
  return JSON.stringify(behavior === 'bare' ? { response } : { apiVersion, kind, response });
}
