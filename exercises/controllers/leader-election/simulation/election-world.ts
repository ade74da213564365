import { type Choice, createChoice, type Frame, type SimulationRun, t } from '#simulation';
import { type Action, failures, shutDown } from './actions.ts';
import { DiskCluster, secondsPerStep } from './disk-cluster.ts';
import { type Copy, describeReplica, drawElection } from './draw-election.ts';
import { type ElectorPart, Replica } from './replica.ts';

/** Long enough for the Lease to expire and for the new leader to catch up. */
const waitSeconds = 20;

type Option = Choice & { run(): void };

/** Applies the same steps and failures to both copies of the cluster. */
export class ElectionWorld implements SimulationRun {
  #sentences = [t('The replicas a and b have just started. There are no volumes yet.')];
  readonly #elected: Copy;
  readonly #copies: readonly Copy[];

  constructor(part: ElectorPart) {
    this.#elected = createCopy(t('election::Election'), part);
    this.#copies = [createCopy(t('election::No election')), this.#elected];
  }

  step(): void {
    this.#copies.forEach(advance);
    const { cluster, replicas } = this.#elected;
    if (!replicas.some(({ state }) => state === 'active')) cluster.report(t('Nobody is working.'));
    this.#narrate(t('A new volume needs disk {number}.', { number: cluster.steps }));
  }

  choices(): Choice[] {
    return this.#listOptions().map(({ run, ...choice }) => choice);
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
    const fencing = cluster.cloud.isFenced ? t('turn fencing off') : t('turn fencing on');
    return [
      {
        id: 'wait',
        label: t('election::wait {seconds} seconds', { seconds: waitSeconds }),
        run: () => this.#wait(),
      },
      ...this.#listFailures(0),
      { id: 'fencing', label: fencing, run: () => this.#toggleFencing() },
      {
        ...createChoice(shutDown.verb, t(shutDown.label), leader < 0 && t('No leader is running.')),
        target: leader < 0 ? undefined : describeReplica(replicas[leader]!).text,
        run: () => this.#apply(shutDown, leader),
      },
      ...this.#listFailures(1),
    ];
  }

  #listFailures(index: number): Option[] {
    const replica = this.#elected.replicas[index]!;
    const { name, state } = replica;
    const target = describeReplica(replica).text;
    return failures.map(({ cause, recover, affects, needsProcess }) => {
      const action = affects(replica) ? recover : cause;
      const why = needsProcess && state === 'down' && t('Replica {name} is down.', { name });
      return {
        ...createChoice(`${action.verb}-${name}`, t(action.label, { name }), why, target),
        run: () => this.#apply(action, index),
      };
    });
  }

  #apply(action: Action, index: number): void {
    for (const { replicas } of this.#copies) action.apply(replicas[index]!);
    this.#narrate(t(action.effect, { name: this.#elected.replicas[index]!.name }));
  }

  #wait(): void {
    for (let i = 0; i < waitSeconds / secondsPerStep; i++) this.#copies.forEach(advance);
    this.#narrate(t('election::You wait {seconds} seconds.', { seconds: waitSeconds }), {
      isSummary: true,
    });
  }

  #toggleFencing(): void {
    const { cloud } = this.#elected.cluster;
    cloud.isFenced = !cloud.isFenced;
    this.#narrate(
      cloud.isFenced
        ? t('The cloud now rejects outdated tokens. Without an election, there are none to check.')
        : t('The cloud now accepts every request.'),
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
