import { ApiSession, getCollectionUrl } from './api-session.ts';
import { applyChanges, type Tree } from './changes.ts';
import { type NormalizedResponse, normalizeResponse } from './normalize-response.ts';
import type { Response, Server } from './server.ts';
import type { Case, Manifest, Subject } from './subject.ts';

const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: '$namespace' } };
const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } };

/**
 * Sends test cases to an apiserver, ours or the real one, and returns the normalized responses by
 * case name so that they can be compared. The subject is the object under test: a base manifest,
 * plus the objects that it `needs`. A case may set up a stored state (`given`, `givenStatus`,
 * `before`), and then sends one request. Unless that's a raw `request`, it's a dry run.
 */
export async function runCases(
  server: Server,
  subject: Subject,
  cases: ReadonlyMap<string, Case>,
): Promise<Map<string, NormalizedResponse>> {
  const session = new ApiSession(server);
  try {
    for (const prerequisite of [namespace, account, ...subject.needs]) {
      await createPrerequisite(session, prerequisite);
      if (prerequisite.kind === 'CustomResourceDefinition') await server.settle(3);
    }
    await server.settle(subject.settleSeconds ?? 0);
    const runner = new CaseRunner(server, session, subject);
    const responses = new Map<string, NormalizedResponse>();
    for (const [name, each] of cases) {
      const response = await runner.run(each).catch((cause: Error) => {
        // The real server closes the connection when a request makes it panic.
        throw new Error(`${subject.name}, "${name}" got no response: ${cause.message}`, { cause });
      });
      responses.set(name, response);
    }
    return responses;
  } finally {
    await session.deleteAllExcept(0);
  }
}

async function createPrerequisite(session: ApiSession, prerequisite: Manifest): Promise<void> {
  const url = getCollectionUrl(prerequisite);
  const stored = await session.sendOrThrow('POST', url, prerequisite);
  if (!prerequisite.status) return;
  await session.sendOrThrow('PUT', `${url}/${prerequisite.metadata.name}/status`, {
    ...stored,
    status: prerequisite.status,
  });
}

/**
 * Runs cases one at a time, reusing the stored object as long as they need the same initial state
 * and don't modify it.
 */
class CaseRunner {
  readonly #server: Server;
  readonly #session: ApiSession;
  readonly #subject: Subject;
  readonly #collection: string;
  readonly #prerequisiteCount: number;
  readonly #subjectJson: string;
  /** Identifies the stored object's state. Undefined if a case may have changed it. */
  #state: string | undefined;
  #stored: Tree = {};

  constructor(server: Server, session: ApiSession, subject: Subject) {
    this.#server = server;
    this.#session = session;
    this.#subject = subject;
    this.#collection = subject.path ?? getCollectionUrl(subject.manifest);
    this.#prerequisiteCount = session.created.length;
    this.#subjectJson = JSON.stringify(subject);
  }

  async run(testCase: Case): Promise<NormalizedResponse> {
    const setupError = await this.#prepare(testCase);
    if (setupError) return { code: 0, message: `The initial state was rejected: ${setupError}` };
    for (const step of testCase.before ?? []) {
      await this.#send(step, false);
      const current = await this.#session.send('GET', this.#objectUrl);
      if (current.code === 200) this.#stored = JSON.parse(current.body);
    }
    const response = await this.#sendWithRetry(testCase);
    if (testCase.before || /^(?!GET)/.test(testCase.request ?? 'GET')) this.#state = undefined;
    return normalizeResponse(response, this.#subjectJson, [
      ...this.#subject.ignore,
      ...(testCase.ignore ?? []),
    ]);
  }

  get #objectUrl(): string {
    const { name = this.#subject.manifest.metadata.name } = (this.#stored.metadata ?? {}) as Tree;
    return `${this.#collection}/${name}`;
  }

  /** Sets up the case's initial state. Returns the server's error message if that's rejected. */
  async #prepare({ create, given, givenStatus }: Case): Promise<string | undefined> {
    const { manifest, status } = this.#subject;
    const isStored = manifest.metadata.name && (given || !create);
    const state = JSON.stringify(isStored ? [given, givenStatus] : []);
    if (state === this.#state) return undefined;
    [this.#state, this.#stored] = [undefined, {}];
    await this.#session.deleteAllExcept(this.#prerequisiteCount);
    const steps = [isStored && { create: given ?? {} }, givenStatus && { status: givenStatus }];
    for (const step of steps.filter((each) => typeof each === 'object')) {
      const response = await this.#send(step, false);
      if (response.code >= 300)
        return normalizeResponse(response, JSON.stringify(status) ?? '', []).message;
      this.#stored = JSON.parse(response.body);
    }
    if (isStored && manifest.kind === 'CustomResourceDefinition') {
      // The real server writes a CRD's status shortly after it's created.
      await this.#server.settle(3);
      this.#stored = JSON.parse((await this.#session.send('GET', this.#objectUrl)).body);
    }
    this.#state = state;
    return undefined;
  }

  /**
   * Retries once on a conflict, because the real server updates the status of some kinds
   * asynchronously.
   */
  async #sendWithRetry(testCase: Case): Promise<Response> {
    const response = await this.#send(testCase, true);
    if (response.code !== 409 || !(testCase.update ?? testCase.status)) return response;
    this.#stored = await this.#session.sendOrThrow('GET', this.#objectUrl);
    return this.#send(testCase, true);
  }

  #send(step: Case, isDryRun: boolean): Promise<Response> {
    const [method, path, body] = this.#buildRequest(step);
    const query = [isDryRun && !step.request && 'dryRun=All', step.query].filter(Boolean).join('&');
    const url = query ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path;
    return this.#session.send(method, url, body, step.headers);
  }

  #buildRequest(step: Case): [method: string, path: string, body: unknown] {
    const { manifest, status } = this.#subject;
    const stored = applyChanges(this.#stored, { 'metadata.managedFields': null });
    const created = step.create && applyChanges(manifest, step.create);
    const updated = step.update && applyChanges(stored, step.update);
    if (step.request) {
      const [method = '', path = ''] = step.request.split(' ');
      const url = path.replace('$object', this.#objectUrl).replace('$collection', this.#collection);
      return [method, url, step.body ?? created ?? updated];
    }
    if (created) return ['POST', this.#collection, created];
    if (updated)
      return ['PUT', [this.#objectUrl, step.subresource ?? []].flat().join('/'), updated];
    const withStatus = applyChanges({ ...stored, status: status ?? stored.status }, step.status);
    return ['PUT', `${this.#objectUrl}/${step.subresource ?? 'status'}`, withStatus];
  }
}
