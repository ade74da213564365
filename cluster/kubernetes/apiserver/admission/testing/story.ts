/** A request of a story. One without a title only prepares others, and its answer is not compared. */
export interface Step {
  readonly title?: string;
  /** `POST /api/v1/namespaces` */
  readonly request: string;
  /** `$token` in it stands for the token that was made last. */
  readonly body?: object;
  /** The paths in the answer that are compared, besides code, message and warnings. */
  readonly shows?: readonly string[];
  /** So many seconds pass after it, in which caches hear of it. */
  readonly settles?: number;
}

/** An apiserver, the real one or ours, whose webhooks are `answerReview`. */
export interface Server {
  send(method: string, url: string, body: string | undefined): Promise<Reply>;
  pass(seconds: number): Promise<void>;
}

/** What came of a request. */
export interface Reply {
  readonly code: number;
  readonly body: string;
  readonly warning: string;
  /** The path of each webhook that was asked, and what it got. */
  readonly asked: readonly (readonly [path: string, review: string])[];
}

/** Sends the steps, and gives what came of each by its title, without what differs from run to run. */
export async function tellStory(
  steps: readonly Step[],
  server: Server,
): Promise<Record<string, unknown>> {
  const told: Record<string, unknown> = {};
  let token = '';
  for (const { title, request, body, shows = [], settles } of steps) {
    const [method = '', url = ''] = request.split(' ');
    const sent = body && JSON.stringify(body).replace('$token', token);
    const reply = await server.send(method, url, sent);
    token = JSON.parse(reply.body).status?.token ?? token;
    if (title) told[title] = JSON.parse(hideChance(JSON.stringify(summarize(reply, shows))));
    if (settles) await server.pass(settles);
  }
  return told;
}

function summarize({ code, body, warning, asked }: Reply, shows: readonly string[]): object {
  const answer = JSON.parse(body);
  const reviews = Object.fromEntries(
    asked.map(([path, review]) => [path, summarizeReview(review)]),
  );
  return {
    ...(code < 300 ? pick(answer, shows) : { code, ...pick(answer, ['reason', 'message']) }),
    // Webhooks that are asked at once answer in any order.
    ...(warning && {
      warnings: warning
        .split(/(?:^|, )299 - /)
        .slice(1)
        .sort(),
    }),
    ...(asked.length > 0 && { calls: asked.length, asked: reviews }),
  };
}

const ofObjects = [
  ...['apiVersion', 'kind', 'target', 'spec.replicas', 'status.replicas', 'spec.audiences'],
  ...['spec.expirationSeconds', 'spec.targetCPUUtilizationPercentage', 'spec.metrics'],
  ...['name', 'namespace', 'uid', 'creationTimestamp', 'labels'].map((each) => `metadata.${each}`),
];

function summarizeReview(review: string): object {
  const { apiVersion, request } = JSON.parse(review);
  const { uid: _, userInfo: __, object, oldObject, ...rest } = request;
  const objects = { object: pick(object, ofObjects), oldObject: pick(oldObject, ofObjects) };
  return { apiVersion, ...rest, ...objects };
}

function pick(value: unknown, paths: readonly string[]): Record<string, unknown> {
  const read = (path: string) =>
    path.split('.').reduce((at, key) => (at as Record<string, unknown>)?.[key], value);
  return Object.fromEntries(paths.map((path) => [path, read(path) ?? undefined]));
}

function hideChance(text: string): string {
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

/** What webhooks answer besides `allowed: true`, by the first part of their path. */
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

/** The body that the webhook at this path answers. */
export function answerReview(path: string, review: string): string {
  const { apiVersion, kind, request } = JSON.parse(review);
  const [, way = ''] = path.split('/');
  const response = { uid: request.uid, allowed: true, ...responses[way] };
  if (way === 'empty') return JSON.stringify({ apiVersion, kind });
  return JSON.stringify(way === 'bare' ? { response } : { apiVersion, kind, response });
}
