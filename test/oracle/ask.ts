import { type Answer, readAnswer } from './answer.ts';
import { applyChanges, type Tree } from './changes.ts';
import type { Response, Server } from './server.ts';
import type { Case, Manifest, Subject } from './subject.ts';
import { findCollection, Visit } from './visit.ts';

const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: '$namespace' } };
const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } };

/** Sends the cases of a subject to a server, and gives the answers by the cases' names. */
export async function ask(
  server: Server,
  subject: Subject,
  cases: ReadonlyMap<string, Case>,
): Promise<Map<string, Answer>> {
  const visit = new Visit(server);
  try {
    for (const needed of [namespace, account, ...subject.needs]) {
      await createNeeded(visit, needed);
      if (needed.kind === 'CustomResourceDefinition') await server.settle(3);
    }
    await server.settle(subject.settleSeconds ?? 0);
    const asker = new Asker(server, visit, subject);
    const answers = new Map<string, Answer>();
    for (const [name, each] of cases) {
      const answer = await asker.ask(each).catch((cause: Error) => {
        // The real server hangs up when a request makes it panic.
        throw new Error(`${subject.name}, "${name}" got no answer: ${cause.message}`, { cause });
      });
      answers.set(name, answer);
    }
    return answers;
  } finally {
    await visit.removeAllBut(0);
  }
}

async function createNeeded(visit: Visit, needed: Manifest): Promise<void> {
  const url = findCollection(needed);
  const stored = await visit.demand('POST', url, needed);
  if (!needed.status) return;
  await visit.demand('PUT', `${url}/${needed.metadata.name}/status`, {
    ...stored,
    status: needed.status,
  });
}

/** Keeps the subject's object from case to case, as long as they want the same and change nothing. */
class Asker {
  readonly #server: Server;
  readonly #visit: Visit;
  readonly #subject: Subject;
  readonly #collection: string;
  readonly #needed: number;
  readonly #said: string;
  /** Describes what is stored; absent when a case may have changed it. */
  #state: string | undefined;
  #stored: Tree = {};

  constructor(server: Server, visit: Visit, subject: Subject) {
    this.#server = server;
    this.#visit = visit;
    this.#subject = subject;
    this.#collection = subject.path ?? findCollection(subject.manifest);
    this.#needed = visit.created.length;
    this.#said = JSON.stringify(subject);
  }

  async ask(asked: Case): Promise<Answer> {
    const refusal = await this.#prepare(asked);
    if (refusal) return { code: 0, message: `What is given was refused: ${refusal}` };
    for (const step of asked.before ?? []) {
      await this.#send(step, false);
      const now = await this.#visit.send('GET', this.#object);
      if (now.code === 200) this.#stored = JSON.parse(now.body);
    }
    const response = await this.#sendFresh(asked);
    if (asked.before || /^(?!GET)/.test(asked.request ?? 'GET')) this.#state = undefined;
    return readAnswer(response, this.#said, [...this.#subject.ignore, ...(asked.ignore ?? [])]);
  }

  get #object(): string {
    const { name = this.#subject.manifest.metadata.name } = (this.#stored.metadata ?? {}) as Tree;
    return `${this.#collection}/${name}`;
  }

  /** Gives the server's words if it refuses. */
  async #prepare({ create, given, givenStatus }: Case): Promise<string | undefined> {
    const { manifest, status } = this.#subject;
    const isStored = manifest.metadata.name && (given || !create);
    const state = JSON.stringify(isStored ? [given, givenStatus] : []);
    if (state === this.#state) return undefined;
    [this.#state, this.#stored] = [undefined, {}];
    await this.#visit.removeAllBut(this.#needed);
    const steps = [isStored && { create: given ?? {} }, givenStatus && { status: givenStatus }];
    for (const step of steps.filter((each) => typeof each === 'object')) {
      const response = await this.#send(step, false);
      if (response.code >= 300)
        return readAnswer(response, JSON.stringify(status) ?? '', []).message;
      this.#stored = JSON.parse(response.body);
    }
    if (isStored && manifest.kind === 'CustomResourceDefinition') {
      // The real server writes its status a moment later.
      await this.#server.settle(3);
      this.#stored = JSON.parse((await this.#visit.send('GET', this.#object)).body);
    }
    this.#state = state;
    return undefined;
  }

  /** The real server itself writes the status of some kinds, at a moment of its own. So a conflict is tried once more. */
  async #sendFresh(asked: Case): Promise<Response> {
    const response = await this.#send(asked, true);
    if (response.code !== 409 || !(asked.update ?? asked.status)) return response;
    this.#stored = await this.#visit.demand('GET', this.#object);
    return this.#send(asked, true);
  }

  #send(step: Case, isDry: boolean): Promise<Response> {
    const [method, path, body] = this.#describe(step);
    const query = [isDry && !step.request && 'dryRun=All', step.query].filter(Boolean).join('&');
    const url = query ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path;
    return this.#visit.send(method, url, body, step.headers);
  }

  #describe(step: Case): [method: string, path: string, body: unknown] {
    const { manifest, status } = this.#subject;
    const stored = applyChanges(this.#stored, { 'metadata.managedFields': null });
    const made = step.create && applyChanges(manifest, step.create);
    const changed = step.update && applyChanges(stored, step.update);
    if (step.request) {
      const [method = '', path = ''] = step.request.split(' ');
      const url = path.replace('$object', this.#object).replace('$collection', this.#collection);
      return [method, url, step.body ?? made ?? changed];
    }
    if (made) return ['POST', this.#collection, made];
    if (changed) return ['PUT', [this.#object, step.subresource ?? []].flat().join('/'), changed];
    const reported = applyChanges({ ...stored, status: status ?? stored.status }, step.status);
    return ['PUT', `${this.#object}/${step.subresource ?? 'status'}`, reported];
  }
}
