import { type Choice, createChoice, type Frame, type SimulationRun } from '#simulation';
import { type Action, failures, shutDown } from './actions.ts';
import { DiskCluster, secondsPerStep } from './disk-cluster.ts';
import { type Copy, drawElection } from './draw-election.ts';
import { type ElectorPart, Replica } from './replica.ts';

/** Long enough for the Lease to expire and for the new leader to catch up. */
const waitSeconds = 20;

type Option = Choice & { run(): void };

/** Applies the same steps and failures to both copies of the cluster. */
export class ElectionWorld implements SimulationRun {
  #sentences = ['The replicas a and b have just started. There are no volumes yet.'];
  readonly #elected: Copy;
  readonly #copies: readonly Copy[];

  constructor(part: ElectorPart) {
    this.#elected = createCopy('Election', part);
    this.#copies = [createCopy('No election'), this.#elected];
  }

  step(): void {
    this.#copies.forEach(advance);
    const { cluster, replicas } = this.#elected;
    if (!replicas.some(({ state }) => state === 'active')) cluster.report('Nobody is working.');
    this.#narrate(`A new volume needs disk ${cluster.steps}.`);
  }

  choices(): Choice[] {
    return this.#listOptions().map(({ id, label, why }) => createChoice(id, label, why));
  }

  choose(id: string): void {
    this.#listOptions()
      .find((option) => option.id === id)
      ?.run();
  }

  frame(): Frame {
    return { sentences: this.#sentences, ...drawElection(this.#copies, this.#elected.cluster) };
  }

  /** The ones that the lesson mentions come first, so that a small terminal shows them. */
  #listOptions(): Option[] {
    const { cluster, replicas } = this.#elected;
    const leader = replicas.findIndex(({ state }) => state === 'active');
    const fencing = `turn fencing ${cluster.cloud.isFenced ? 'off' : 'on'}`;
    return [
      { id: 'wait', label: `wait ${waitSeconds} seconds`, run: () => this.#wait() },
      ...this.#listFailures(0),
      { id: 'fencing', label: fencing, run: () => this.#toggleFencing() },
      {
        ...createChoice(
          'shut-down',
          `${shutDown.verb} the leader`,
          leader < 0 && 'No leader is running.',
        ),
        run: () => this.#apply(shutDown, leader),
      },
      ...this.#listFailures(1),
    ];
  }

  #listFailures(index: number): Option[] {
    const replica = this.#elected.replicas[index]!;
    const { name, state } = replica;
    return failures.map(({ cause, recover, affects, needsProcess }) => {
      const action = affects(replica) ? recover : cause;
      const why = needsProcess && state === 'down' && `Replica ${name} is down.`;
      return {
        ...createChoice(`${action.verb}-${name}`, `${action.verb} ${name}`, why),
        run: () => this.#apply(action, index),
      };
    });
  }

  #apply(action: Action, index: number): void {
    for (const { replicas } of this.#copies) action.apply(replicas[index]!);
    this.#narrate(`Replica ${this.#elected.replicas[index]!.name} ${action.effect}.`);
  }

  #wait(): void {
    for (let i = 0; i < waitSeconds / secondsPerStep; i++) this.#copies.forEach(advance);
    this.#narrate(`You wait ${waitSeconds} seconds.`, { isSummary: true });
  }

  #toggleFencing(): void {
    const { cloud } = this.#elected.cluster;
    cloud.isFenced = !cloud.isFenced;
    this.#narrate(
      cloud.isFenced
        ? 'The cloud now rejects outdated tokens. Without an election, there are none to check.'
        : 'The cloud now accepts every request.',
    );
  }

  #narrate(opening: string, options?: { isSummary: boolean }): void {
    this.#sentences = [opening, ...this.#copies.flatMap(({ cluster }) => cluster.narrate(options))];
  }
}

function createCopy(title: string, part?: ElectorPart): Copy {
  const cluster = new DiskCluster(title);
  return { cluster, replicas: ['a', 'b'].map((name) => new Replica(name, cluster, part)) };
}

/** A step ends between a replica's decision and its request, the worst moment for a pause. */
function advance({ cluster, replicas }: Copy): void {
  for (const replica of replicas) replica.createDisks();
  cluster.advance();
  for (const replica of replicas) {
    replica.elect();
    replica.plan();
    replica.history.push(replica.state);
  }
}
