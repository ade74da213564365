import { ApiError, type Client, type Controller, type Pod, type StorageClass } from 'course/kit';
import { attachCalls, FakeCluster, type PlannedFailure } from '#suite';
import type { Claim, Volume } from './objects.ts';
import { describeCall, describeClaim, describeVolume } from './sentences.ts';

type Make = new (given: { client: Client; events: FakeCluster['events'] }) => Controller;

/** How a test begins. */
export interface Beginning {
  readonly volumes?: readonly Volume[];
  readonly claims?: readonly Claim[];
  readonly classes?: readonly StorageClass[];
  readonly pods?: readonly Pod[];
}

/** No refusal of the apiserver: the controller's program ends. */
const powerCut = 'the controller crashes';

/** A cluster with the volume binder in it. */
export class World {
  readonly cluster = new FakeCluster();
  readonly #make: Make;
  #controller: Controller;
  /** Each sync in words. */
  readonly #told: string[] = [];

  constructor(make: Make, { volumes, claims, classes, pods }: Beginning) {
    const { server } = this.cluster;
    for (const each of volumes ?? []) server.place('persistentvolumes', each);
    for (const each of claims ?? []) server.place('persistentvolumeclaims', each);
    for (const each of classes ?? []) server.place('storageclasses', each);
    for (const each of pods ?? []) server.place('pods', each);
    this.#make = make;
    this.#controller = this.#start(this.cluster.client);
    attachCalls(() => this.#told);
  }

  get server(): FakeCluster['server'] {
    return this.cluster.server;
  }

  /** Plans a refusal. */
  fail(plan: PlannedFailure): void {
    const { verb, resource, nth, error } = plan;
    const which = nth === undefined ? 'every request' : `request ${nth}`;
    this.#told.push(
      `The apiserver will reject ${which} to ${verb} ${resource} (${error.message}).`,
    );
    this.cluster.fail(plan);
  }

  /** Somebody else does something. */
  meanwhile(sentence: string, work: () => void): void {
    this.#told.push(sentence);
    work();
  }

  /** One sync. Gives the message of the error that came out, `done` if there was none. */
  sync(): string {
    const { writes } = this.cluster;
    const before = this.#describeAll();
    const { length } = writes;
    let ending = 'done';
    try {
      this.#controller.sync('all');
      return ending;
    } catch (error) {
      ending = (error as Error).message;
      if (error instanceof ApiError || ending === powerCut) return ending;
      throw error;
    } finally {
      const steps = writes.slice(length).map((write) => `your code wrote: ${inWords(write)}`);
      const end = ending === 'done' ? [] : [`then: ${ending}`];
      this.#told.push(describeCall("sync('all')", [...before, ...steps, ...end]));
    }
  }

  /** Syncs until one writes nothing. */
  rest(): void {
    for (let syncs = 0; syncs < 9; syncs++) {
      const { revision } = this.server;
      this.sync();
      if (this.server.revision === revision) return;
    }
    throw new Error('the controller never converges: it wrote something in each of 9 syncs');
  }

  /** One sync that ends after so many writes, because the controller crashes. False if it was done before. */
  crashAfter(writes: number): boolean {
    const { client } = this.cluster;
    let left = writes;
    const mortal =
      <Args extends unknown[], Result>(write: (...args: Args) => Result) =>
      (...args: Args) => {
        if (left === 0) throw new Error(powerCut);
        left -= 1;
        return write(...args);
      };
    const { create, update, updateStatus, delete: remove } = client;
    this.#controller = this.#start({
      ...client,
      create: mortal(create) as Client['create'],
      update: mortal(update) as Client['update'],
      updateStatus: mortal(updateStatus) as Client['updateStatus'],
      delete: mortal(remove),
    });
    const hasCrashed = this.sync() === powerCut;
    this.#told.push('A new controller starts. It remembers nothing.');
    this.#controller = this.#start(client);
    return hasCrashed;
  }

  /** The volumes by name: `Bound for data`, `Available`. */
  volumes(): Record<string, string> {
    const { items } = this.server.list('persistentvolumes');
    return Object.fromEntries(
      items.map(({ metadata, spec, status }) => {
        const owner = spec?.claimRef?.name;
        return [metadata.name, `${status?.phase}${owner ? ` for ${owner}` : ''}`];
      }),
    );
  }

  /** The claims by name: `Bound on disk`, `Pending`. */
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

  /** What was written since the last question, without the phases of volumes: `update persistentvolumes disk`. */
  writes(): string[] {
    return this.cluster
      .takeWrites()
      .filter(({ verb, resource }) => `${verb} ${resource}` !== 'updateStatus persistentvolumes')
      .map(inWords);
  }

  #start(client: Client): Controller {
    return new this.#make({ client, events: this.cluster.events });
  }

  #describeAll(): string[] {
    return [
      ...this.server.list('persistentvolumes').items.map(describeVolume),
      ...this.server.list('persistentvolumeclaims').items.map(describeClaim),
    ];
  }
}

function inWords({ verb, resource, key, refused }: FakeCluster['writes'][number]): string {
  return `${verb} ${resource} ${key}${refused ? `, rejected with ${refused}` : ''}`;
}
