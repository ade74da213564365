import { ApiError, type RequestAttributes, type RequestInfo, type User } from 'course/kit';
import { accessDeniedError } from '../apiserver/auth/access-denied-error.ts';
import { type Metrics, noMetrics } from '../node/metrics/metrics-server.ts';
import { answerPath } from './answer-path.ts';
import { addWarnings, answerError, answerText } from './answers.ts';
import type { ApiBackend } from './api-backend.ts';
import type { ApiCall } from './api-call.ts';
import { findResource } from './discovery/find-discovery-entry.ts';
import { findHandler } from './handlers.ts';
import { allHealthy, type Health, handleHealthCheck } from './health/health-checks.ts';
import { isApply } from './objects/apply-object.ts';
import { negotiateFormat } from './objects/response-format.ts';
import { getUnconfinedExecWarnings } from './objects/unconfined-pods.ts';
import { readSelectors } from './options/read-selectors.ts';
import { readWriteOptions } from './options/read-write-options.ts';
import { validateWriteOptions } from './options/write-options.ts';
import { printForPeople } from './print-for-people.ts';
import { describeUnread, readRequest } from './read-request.ts';
import type { WebAnswer, WebRequest } from './web-request.ts';

/** What is told of each request that was answered. */
export interface Dealing {
  readonly info: RequestInfo;
  /** Absent when nobody knows them. */
  readonly user: User | undefined;
  readonly status: number;
  /** A part did what it must not: it threw something else than a refusal. */
  readonly fault?: unknown;
}

/** What an ApiFront can be given besides its apiserver. */
export interface FrontOptions {
  readonly metrics?: Metrics;
  /** How the rest of the control plane is. */
  readonly health?: () => Health;
  /** Whether Pods are plain processes of this computer. Clients are warned of it. */
  readonly hasUnconfinedPods?: boolean;
  /** Gives the text of `/metrics`; absent: there is no such page. */
  readonly scrape?: () => string;
  /** Hears of each request. */
  readonly note?: (dealing: Dealing) => void;
}

/** The apiserver as HTTP clients see it: finds out what a request means, asks the guards, and lets the registries do it. */
export class ApiFront {
  readonly #door: ApiBackend;
  readonly #options: FrontOptions;
  readonly #warnings: string[] = [];

  constructor(door: ApiBackend, options: FrontOptions = {}) {
    this.#door = door;
    this.#options = options;
  }

  /**
   * Who asks for what, without a look at the body. Undefined if that fails: `answer` then tells why. `users` keeps the senders of
   * requests that come at the same moment, because a signature takes long to check.
   */
  identify(request: WebRequest, users: Map<string, User>): RequestAttributes | undefined {
    try {
      const info = readRequest(this.#door.requests, request);
      const shown = `${JSON.stringify(request.headers)}${request.clientCertificate}`;
      const user = users.get(shown) ?? this.#door.guards.authenticate(request);
      users.set(shown, user);
      return { ...info, user };
    } catch {
      return undefined;
    }
  }

  /** Answers a request. Never throws: a refusal is an answer, too. `caller` is from `identify`. */
  answer(request: WebRequest, caller?: RequestAttributes): WebAnswer {
    return printForPeople(request, this.#answer(request, caller));
  }

  /** Counts an answer that flow control has given in place of `answer`. */
  countRefusal(request: WebRequest, caller: RequestAttributes, answer: WebAnswer): void {
    this.#door.measure?.(request)?.(caller, answer);
  }

  #answer(request: WebRequest, caller?: RequestAttributes): WebAnswer {
    const { note = () => {} } = this.#options;
    // Warnings for components, which do not read them.
    this.#door.takeWarnings();
    const finish = this.#door.measure?.(request) ?? ((_, answer) => answer);
    let info = describeUnread(request);
    let user: User | undefined;
    try {
      info = caller ?? readRequest(this.#door.requests, request);
      user = caller?.user ?? this.#door.guards.authenticate(request);
      this.#authorize({ ...info, user });
      const answer = this.#carryOut(info, request, user);
      note({ info, user, status: answer.status });
      const ofExec =
        this.#options.hasUnconfinedPods && info.resource === 'pods' && !info.subresource
          ? getUnconfinedExecWarnings(request)
          : [];
      return finish(info, addWarnings(answer, [...this.#takeWarnings(), ...ofExec]));
    } catch (error) {
      const answer = addWarnings(answerError(error), this.#takeWarnings());
      const fault = error instanceof ApiError ? {} : { fault: error };
      note({ info, user, status: answer.status, ...fault });
      return finish(info, answer);
    }
  }

  #takeWarnings(): string[] {
    return [...this.#warnings.splice(0), ...this.#door.takeWarnings()];
  }

  #authorize(attributes: RequestAttributes): void {
    const { allowed, reason } = this.#door.guards.authorize(attributes);
    if (!allowed) throw accessDeniedError(attributes, reason);
  }

  #carryOut(info: RequestInfo, request: WebRequest, user: User): WebAnswer {
    const { scrape } = this.#options;
    if (scrape && info.path === '/metrics') {
      const headers = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' };
      return { status: 200, headers, body: scrape() };
    }
    if (!info.isResourceRequest)
      return (
        handleHealthCheck(request.url, this.#options.health ?? (() => allHealthy)) ??
        answerPath(info, request, this.#door) ??
        answerText('404 page not found\n', 404)
      );
    const call = this.#prepareCall(info, request, user);
    // A review is no object, so there is no table of it.
    if (info.verb === 'create' && !call.resource.isStored)
      negotiateFormat(request.headers.accept, ['Object']);
    return findHandler(call)(call);
  }

  #prepareCall(info: RequestInfo, request: WebRequest, user: User): ApiCall {
    const door = this.#door;
    const {
      metrics = noMetrics,
      health = () => allHealthy,
      hasUnconfinedPods = false,
    } = this.#options;
    const resource = findResource(info, door);
    const query = new URL(request.url, 'http://apiserver').searchParams;
    validateWriteOptions(isApply({ info, request }) ? 'apply' : info.verb, query);
    door.checkSelection(resource, readSelectors(query));
    const writeOptions = readWriteOptions(info, query);
    const registryOf: ApiCall['registryOf'] = (other) => door.admit(user, other, writeOptions);
    return {
      request,
      info,
      query,
      resource,
      user,
      door,
      metrics,
      health,
      hasUnconfinedPods,
      writeOptions,
      warn: (texts) => this.#warnings.push(...texts),
      registryOf,
      get registry() {
        return registryOf(resource);
      },
    };
  }
}
