import { deepEqual } from 'course/kit';
import type { EtcdAnswers, EtcdCall, EtcdWatchCall } from '../kubernetes/live/etcd-call.ts';
import type { Answer, Dial, Interference, Request } from '../kubernetes/live/exchange.ts';
import { tellCall, tellDial, tellInterference } from '../kubernetes/live/tell-request.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';
import { diagnosisToken } from './begin-diagnosis.ts';
import type { DiagnosisWorld } from './diagnosis-world.ts';
import { Surprise, tellValue } from './surprise.ts';

/** How an HTTP request is sent. */
export interface WebOptions {
  /** Whose token it shows; null for none. */
  readonly token?: string | null;
  /** As whom the sender wants to act. */
  readonly as?: string;
  readonly body?: object;
  readonly contentType?: string;
}

/** A cluster of the tour, as its client sees it. */
export class DiagnosisCluster {
  readonly #world: DiagnosisWorld;
  #last = 0;
  #told = 0;
  #request = 'nothing yet';

  constructor(world: DiagnosisWorld) {
    this.#world = world;
  }

  get machines(): DiagnosisWorld['machines'] {
    return this.#world.machines;
  }

  /** Sends an HTTP request. Gives the status and what came as JSON. */
  async ask(method: string, url: string, options: WebOptions = {}) {
    const { token = diagnosisToken, as, body, contentType = 'application/json' } = options;
    this.#request = `${method} ${url}`;
    const headers = {
      accept: ['application/json'],
      ...(body && { 'content-type': [contentType] }),
      ...(as !== undefined && { 'impersonate-user': [as] }),
      ...(token !== null && { authorization: [`Bearer ${token}`] }),
    };
    const web = { method, url, headers, body: body ? JSON.stringify(body) : '' };
    const answer = this.#read(await this.#send({ web }), 'web');
    return { status: answer.web.status, body: readBody(answer.web.body) };
  }

  /** The same for a request that any correct cluster carries out. */
  async do<T = Record<string, never>>(
    method: string,
    url: string,
    body?: object,
    options: WebOptions = {},
  ): Promise<T> {
    const answer = await this.ask(method, url, { ...options, ...(body && { body }) });
    if (answer.status < 300) return answer.body as T;
    const { message = '' } = answer.body as { message?: string };
    throw this.#surprise('success', `${answer.status} ${message}`.trim());
  }

  get<T>(url: string): Promise<T> {
    return this.do<T>('GET', url);
  }

  /** Follows changes. Gives a function that tells what has come since. */
  async watch(url: string): Promise<() => object[]> {
    await this.ask('GET', url);
    return this.#follow(this.#last);
  }

  /** Calls etcd. Gives the code of a refusal as `refused`. */
  async etcd<C extends EtcdCall['call']>(
    call: EtcdCall & { readonly call: C },
  ): Promise<EtcdAnswers[C] & { readonly refused?: string }> {
    this.#request = tellCall(call);
    const { etcd } = this.#read(await this.#send({ etcd: call }), 'etcd');
    if ('unavailable' in etcd) throw this.#surprise('an answer', etcd.unavailable);
    return ('value' in etcd ? etcd.value : etcd) as EtcdAnswers[C];
  }

  /** Follows changes of keys. Gives a function that tells what has come since. */
  async watchKeys(call: Omit<EtcdWatchCall, 'call'>) {
    await this.etcd({ call: 'watch', ...call });
    return this.#follow(this.#last);
  }

  /** Opens connections. Gives the address at which each arrives, or `refused` or `dropped`. */
  async dial(dial: Dial, times = 1): Promise<string[]> {
    this.#request = tellDial(dial, times);
    const answers = await this.#sendAll(Array.from({ length: times }, () => ({ dial })));
    return answers.map((answer) => {
      const to = this.#read(answer, 'dial').dial;
      return typeof to === 'string' ? to : `${to.address}:${to.port}`;
    });
  }

  /** Asks a component what only it knows. */
  async question<T>(to: string, about: object): Promise<T> {
    this.#request = `a question to the ${to}: ${tellValue(about)}`;
    return this.#read(await this.#send({ question: { to, about } }), 'told').told as T;
  }

  async interfere(deed: Interference): Promise<void> {
    this.#request = tellInterference(deed);
    await this.#send({ deed });
  }

  /** A container ends by itself. */
  async endContainer(node: string, id: string, exitCode: number): Promise<void> {
    const news = this.machines[node]!.end(id, exitCode);
    await this.#live(this.#world.exchange([], 'all', { [node]: [news] }));
  }

  /** Lets time pass, and everybody do what they have to do. */
  async pass(seconds: number): Promise<void> {
    const { now } = this.#world;
    for (const end = now + seconds * 1000; this.#world.now < end; )
      await this.#live(this.#world.takeTurns(end - this.#world.now));
  }

  /** Throws Surprise if a part threw since the last call. */
  expectNoFault(): void {
    const fault = this.#world.faults[this.#told];
    this.#told = this.#world.faults.length;
    if (fault) throw this.#surprise('no error', `${fault.component}: ${firstLine(fault.error)}`);
  }

  /** Throws Surprise unless exactly this came of the last request. */
  expect(came: unknown, correct: unknown): void {
    if (!deepEqual(came, correct)) throw this.#surprise(tellValue(correct), tellValue(came));
  }

  /** The same for something that needs time: looks again and again, for so many seconds at most. */
  async await<T>(look: () => Promise<T>, correct: T, seconds = 30): Promise<void> {
    const end = this.#world.now + seconds * 1000;
    let came = await look();
    while (!deepEqual(came, correct) && this.#world.now < end) {
      await this.#live(this.#world.takeTurns());
      came = await look();
    }
    if (deepEqual(came, correct)) return;
    throw this.#surprise(tellValue(correct), `${tellValue(came)}, still after ${seconds} seconds`);
  }

  /** What a check has seen that ended with this error. Any other than Surprise comes from an answer that nobody can read. */
  explain(error: unknown): Surprise['seen'] {
    if (error instanceof Surprise) return error.seen;
    return this.#surprise('an answer that makes sense', String(error)).seen;
  }

  #surprise(correct: string, came: string): Surprise {
    return new Surprise({ request: this.#request, correct, came });
  }

  #follow(id: number): () => object[] {
    const request = this.#request;
    return () => {
      this.#request = request;
      return this.#world.takePieces(id);
    };
  }

  #read<K extends 'web' | 'etcd' | 'dial' | 'told'>(answer: Answer, kind: K) {
    if (kind in answer) return answer as Extract<Answer, Record<K, unknown>>;
    throw this.#surprise('an answer', 'failed' in answer ? answer.failed : 'none');
  }

  async #send(request: NewRequest): Promise<Answer> {
    return (await this.#sendAll([request]))[0]!;
  }

  async #sendAll(requests: readonly NewRequest[]): Promise<readonly Answer[]> {
    const numbered = requests.map((request) => ({ ...request, id: ++this.#last }) as Request);
    return (await this.#live(this.#world.exchange(numbered, []))).answers;
  }

  /** A core that is lost, or breaks as a whole, gives no answer. */
  #live<T>(work: Promise<T>): Promise<T> {
    return work.catch((error: Error) => {
      throw this.#surprise('an answer', error.message);
    });
  }
}

function readBody(text: string): object {
  try {
    return JSON.parse(text);
  } catch {
    return { text };
  }
}

function firstLine(text: string): string {
  return text.split('\n')[0]!;
}
