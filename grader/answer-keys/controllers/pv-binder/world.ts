import { ApiError, type Client, type Controller, type Pod, type StorageClass } from 'course/kit';
import { attachCalls, FakeCluster, type PlannedFailure } from '#suite';
import { describeClaim, describeVolume } from './describe.ts';
import type { Claim, Volume } from './objects.ts';

type ControllerClass = new (options: {
  client: Client;
  events: FakeCluster['events'];
}) => Controller;

/** The objects that exist when a test starts. */
export interface InitialState {
  readonly volumes?: readonly Volume[];
  readonly claims?: readonly Claim[];
  readonly classes?: readonly StorageClass[];
  readonly pods?: readonly Pod[];
}

/** The message of a simulated crash, which isn't an API error. */
const crashMessage = 'the controller crashes';

/** A simulated cluster that runs the volume binder. */
export class World {
  readonly cluster = new FakeCluster();
  readonly #controllerClass: ControllerClass;
  #controller: Controller;
  /** A description of each sync, shown if the test fails. */
  readonly #log: string[] = [];

  constructor(controllerClass: ControllerClass, { volumes, claims, classes, pods }: InitialState) {
    const { server } = this.cluster;
    for (const each of volumes ?? []) server.place('persistentvolumes', each);
    for (const each of claims ?? []) server.place('persistentvolumeclaims', each);
    for (const each of classes ?? []) server.place('storageclasses', each);
    for (const each of pods ?? []) server.place('pods', each);
    this.#controllerClass = controllerClass;
    this.#controller = this.#createController(this.cluster.client);
    attachCalls(() => this.#log);
  }

  get server(): FakeCluster['server'] {
    return this.cluster.server;
  }

  /** Makes the API server reject a future request. */
  fail(plan: PlannedFailure): void {
    const { verb, resource, nth, error } = plan;
    const requests = nth === undefined ? 'every request' : `request ${nth}`;
    this.#log.push(
      `The apiserver will reject ${requests} to ${verb} ${resource} (${error.message}).`,
    );
    this.cluster.fail(plan);
  }

  /** Logs and performs an action by another client. */
  meanwhile(description: string, action: () => void): void {
    this.#log.push(description);
    action();
  }

  /** Runs one sync. Returns the message of the API error or crash that ended it, or `no error`. */
  sync(): string {
    const { writes } = this.cluster;
    const before = this.#describeAll();
    const { length } = writes;
    let outcome = 'no error';
    try {
      this.#controller.sync('all');
      return outcome;
    } catch (error) {
      outcome = (error as Error).message;
      if (error instanceof ApiError || outcome === crashMessage) return outcome;
      throw error;
    } finally {
      const steps = writes
        .slice(length)
        .map((write) => `wrote: ${describeWrite(write)}${describeBody(write)}`);
      const outcomeLines = outcome === 'no error' ? [] : [`sync threw: ${outcome}`];
      this.#log.push(
        ...before,
        "sync('all')",
        ...[...steps, ...outcomeLines].map((line) => `  ${line}`),
      );
    }
  }

  /** Syncs until a sync writes nothing. Throws after 9 syncs. */
  syncUntilStable(): void {
    for (let syncs = 0; syncs < 9; syncs++) {
      const { revision } = this.server;
      this.sync();
      if (this.server.revision === revision) return;
    }
    throw new Error('the controller never converges: it wrote something in each of 9 syncs');
  }

  /**
   * Runs one sync that crashes after this many writes, then restarts the controller. Returns false
   * if the sync finished first.
   */
  crashAfter(writes: number): boolean {
    const { client } = this.cluster;
    let writesLeft = writes;
    const crashing =
      <Args extends unknown[], Result>(write: (...args: Args) => Result) =>
      (...args: Args) => {
        if (writesLeft === 0) throw new Error(crashMessage);
        writesLeft -= 1;
        return write(...args);
      };
    const { create, update, updateStatus, delete: remove } = client;
    this.#controller = this.#createController({
      ...client,
      create: crashing(create) as Client['create'],
      update: crashing(update) as Client['update'],
      updateStatus: crashing(updateStatus) as Client['updateStatus'],
      delete: crashing(remove),
    });
    const hasCrashed = this.sync() === crashMessage;
    this.#log.push('A new controller starts. It remembers nothing.');
    this.#controller = this.#createController(client);
    return hasCrashed;
  }

  /** Returns each volume's state, keyed by name: `Bound for data`, `Available`. */
  volumes(): Record<string, string> {
    const { items } = this.server.list('persistentvolumes');
    return Object.fromEntries(
      items.map(({ metadata, spec, status }) => {
        const owner = spec?.claimRef?.name;
        return [metadata.name, `${status?.phase ?? 'no phase'}${owner ? ` for ${owner}` : ''}`];
      }),
    );
  }

  /** Returns each claim's state, keyed by name: `Bound on disk`, `Pending`. */
  claims(): Record<string, string> {
    const { items } = this.server.list('persistentvolumeclaims');
    return Object.fromEntries(
      items.map(({ metadata, spec, status }) => {
        const { volumeName } = spec ?? {};
        const phase = status?.phase ?? 'Pending';
        return [metadata.name, `${phase}${volumeName ? ` on ${volumeName}` : ''}`];
      }),
    );
  }

  /**
   * Returns the writes since the last call, except for volume status updates:
   * `update persistentvolumes disk`.
   */
  takeWrites(): string[] {
    return this.cluster
      .takeWrites()
      .filter(({ verb, resource }) => `${verb} ${resource}` !== 'updateStatus persistentvolumes')
      .map(describeWrite);
  }

  #createController(client: Client): Controller {
    return new this.#controllerClass({ client, events: this.cluster.events });
  }

  #describeAll(): string[] {
    return [
      ...this.server.list('persistentvolumes').items.map(describeVolume),
      ...this.server.list('persistentvolumeclaims').items.map(describeClaim),
    ];
  }
}

/** Describes a write, and its status code if the apiserver rejected it. */
export function describeWrite({
  verb,
  resource,
  key,
  refused,
}: FakeCluster['writes'][number]): string {
  return `${verb} ${resource} ${key}${refused ? `, rejected with ${refused}` : ''}`;
}

/** Describes the field that an accepted write is meant to set. */
function describeBody({ verb, resource, body, refused }: FakeCluster['writes'][number]): string {
  if (refused) return '';
  if (verb === 'updateStatus') return ` (${(body as Volume | undefined)?.status?.phase})`;
  if (verb !== 'update') return '';
  return resource === 'persistentvolumes'
    ? ` (claimRef ${(body as Volume | undefined)?.spec?.claimRef?.name})`
    : ` (volumeName ${(body as Claim | undefined)?.spec?.volumeName})`;
}
