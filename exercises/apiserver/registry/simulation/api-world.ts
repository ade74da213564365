import { type KeyValueStore, manualClock, type Random, seededRandom, type User } from 'course/kit';
import { type Choice, type Frame, joinWithAnd, type SimulationRun, t } from '#simulation';
import { buildApiPanels, drawApi } from './api-picture.ts';
import { AuthStages, requireApiError, userByToken } from './auth-stages.ts';
import { Bindings } from './bindings.ts';
import { type ApiView, changeRequest, listChoices, nextRole } from './choices.ts';
import { ObjectCache } from './object-cache.ts';
import type { OtherParts, RegistryPart } from './parts.ts';
import { randomRequest, randomValidRequest } from './random-request.ts';
import { type ApiRequest, describeRequest, namespace } from './request.ts';
import { formatApiError, toRejection } from './response.ts';
import { passStage, type RequestStage, type StageResult } from './stages.ts';
import { type Outcome, TracedRegistry } from './traced-registry.ts';
import { Watcher } from './watcher.ts';

/**
 * Simulates an apiserver that handles one request at a time. Each step advances the request by one
 * stage: authentication, authorization, the registry's own stages, and finally watch events if
 * anything was written. The user can edit the request or change its sender's role.
 */
export class ApiWorld implements SimulationRun, ApiView {
  request: ApiRequest;
  number = 1;
  stageResults: StageResult[] = [];
  response?: string;
  readonly cache = new ObjectCache();
  readonly bindings = new Bindings();
  readonly watchers: readonly Watcher[];
  private readonly auth: AuthStages;
  private readonly tracedRegistry: TracedRegistry;
  private readonly random: Random;
  /** The remaining steps of the current request. Empty once it has a response. */
  private pendingSteps: (() => void)[] = [];
  private user?: User;
  private narration: string[];

  constructor(registry: RegistryPart, others: OtherParts, etcd: KeyValueStore, seed: number) {
    const clock = manualClock();
    this.random = seededRandom(seed);
    this.auth = new AuthStages(
      others['apiserver/authentication'],
      others['apiserver/rbac-authorizer'],
      this.bindings,
      clock,
    );
    const selectors = others['apiserver/label-selectors'];
    this.tracedRegistry = new TracedRegistry(registry, selectors, etcd, clock);
    this.watchers = ['', 'tier=front'].map(
      (selector, index) => new Watcher(index + 1, selector, this.tracedRegistry.registry),
    );
    this.cache.update(this.tracedRegistry.registry.list(namespace));
    this.request = randomValidRequest(this.random, this.cache);
    this.narration = [
      t(
        "An apiserver stores the dev namespace's Deployments in etcd. There aren't any yet. An object's version is the revision of its last write.",
      ),
      t(
        'Ann is bound to the role editor: get, list, watch, create, update, delete. Bob is bound to viewer: get, list, watch.',
      ),
      t('Watcher 1 watches all Deployments, and watcher 2 those labeled tier=front.'),
    ];
    this.prepare(this.request);
  }

  step(): void {
    this.narration = [];
    const next = this.pendingSteps.shift();
    if (next) next();
    else this.prepareNext(randomRequest(this.random, this.cache));
  }

  choices(): Choice[] {
    return listChoices(this);
  }

  choose(id: string): void {
    this.narration = [];
    if (id === 'role') this.bind();
    if (this.hasResponse) this.prepareNext(changeRequest(id, this));
    else if (id !== 'role') this.prepare(changeRequest(id, this), true);
  }

  frame(): Frame {
    return { sentences: this.narration, picture: drawApi(this), panels: buildApiPanels(this) };
  }

  get hasResponse(): boolean {
    return this.pendingSteps.length === 0;
  }

  get isInFlight(): boolean {
    return !this.hasResponse && this.stageResults.length > 0;
  }

  get isPastAuthorization(): boolean {
    return this.stageResults.some(({ stage }) => stage === 'authorization');
  }

  private prepareNext(request: ApiRequest): void {
    this.number += 1;
    this.prepare(request);
  }

  private prepare(request: ApiRequest, isChanged = false): void {
    this.request = request;
    this.stageResults = [];
    this.response = undefined;
    for (const watcher of this.watchers) watcher.received = [];
    this.pendingSteps = [
      () => this.authenticate(),
      () => this.authorize(),
      () => this.runRegistry(),
    ];
    const values = { number: this.number, description: describeRequest(request, this.cache) };
    this.narration.push(
      isChanged
        ? t('Request {number} is now: {description}', values)
        : t('Request {number}: {description}', values),
    );
  }

  private bind(): void {
    const user = userByToken[this.request.token]!;
    const role = nextRole(this);
    this.bindings.bind(user, role);
    this.narration.push(
      role === 'none'
        ? t('The user {user} is no longer bound to a role.', { user })
        : t('The user {user} is now bound to the role {role}.', { user, role }),
    );
  }

  private authenticate(): void {
    this.runStage('authentication', () => {
      this.user = this.auth.authenticate(this.request);
      const { name, groups } = this.user;
      const sender = t('{name}, in {groups}', { name, groups: joinWithAnd(groups) });
      return passStage(
        'authentication',
        sender,
        t('Authentication: the sender is {sender}.', { sender }),
      );
    });
  }

  private authorize(): void {
    this.runStage('authorization', () => {
      const reason = this.auth.authorize(this.user!, this.request);
      const note = reason.replace('RBAC: allowed by ', '');
      const permission = t('{name} can {verb} Deployments', {
        name: this.user!.name,
        verb: this.request.verb,
      });
      return passStage(
        'authorization',
        note || permission,
        t('Authorization: {permission}. {reason}.', { permission, reason }),
      );
    });
  }

  private runStage(stage: RequestStage, run: () => StageResult): void {
    try {
      this.show(run());
    } catch (error) {
      const rejection = requireApiError(error);
      this.pendingSteps = [];
      this.response = formatApiError(rejection);
      this.show(toRejection({ stage, note: '', sentence: '' }, rejection));
    }
  }

  /** Calls the registry, which runs all its stages at once, and replays them one per step. */
  private runRegistry(): void {
    const outcome = this.tracedRegistry.handle(this.request);
    const last = outcome.stageResults.at(-1);
    this.pendingSteps = outcome.stageResults.map((result) => () => {
      this.show(result);
      if (result === last) this.respond(outcome);
    });
    this.pendingSteps.shift()!();
  }

  private show(result: StageResult): void {
    this.stageResults.push(result);
    this.narration.push(result.sentence);
  }

  private respond({ response, isRejected }: Outcome): void {
    this.response = response;
    if (!isRejected) this.narration.push(t('The response is {response}.', { response }));
    if (this.cache.update(this.tracedRegistry.registry.list(namespace)))
      this.pendingSteps = [
        () => void this.narration.push(...this.watchers.map((each) => each.receive(this.request))),
      ];
    else this.narration.push(t('Nothing was written, so no watcher gets an event.'));
  }
}
