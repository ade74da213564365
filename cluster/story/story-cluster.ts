import { type Client, type ManualClock, manualClock, type Random, seededRandom } from 'course/kit';
import { bindRole, Cluster, type ClusterParts, groupSubject, type WriteNarration } from '#cluster';
import type { Write } from '#small-cluster';
import { Machine } from './machine.ts';

/** News is late once in so many times. */
const lateness = 4;
/** Names and ties must not depend on how fast messages are. */
const seedOfParts = 1;

/** The two people of the story. Bob belongs to the support team, which can look at things. */
const people = {
  you: { name: 'you', groups: ['system:masters'] },
  bob: { name: 'bob', groups: ['support'] },
};
const bindings = [bindRole('view', groupSubject('support'))];

/** The cluster of the story, with two machines, on a clock that is moved by hand. Chance decides how fast messages are. */
export class StoryCluster {
  readonly clock: ManualClock = manualClock();
  readonly you: Client;
  readonly machines: readonly Machine[];
  readonly #cluster: Cluster;
  readonly #timing: Random;

  constructor(parts: ClusterParts, seed: number) {
    const { clock } = this;
    this.#timing = seededRandom(seed);
    let uids = 0;
    this.#cluster = new Cluster({
      parts,
      clock,
      seed: seedOfParts,
      people,
      bindings,
      newUid: () => `uid-${++uids}`,
      // Nobody has built them, so there is nothing to tell of them.
      supplied: false,
      messagesTo: () => ({ late: () => this.#timing.intn(lateness) === 0 }),
    });
    this.you = this.clientOf('you');
    this.machines = [1, 2].map((number) => new Machine(number, this.#cluster, parts, clock));
  }

  get etcd(): Cluster['etcd'] {
    return this.#cluster.etcd;
  }

  /** The apiserver as somebody else sees it. */
  readonly clientOf = (who: string): Client => this.#cluster.clientOf(who);

  /** Each program has its turn, in an order that chance decides. Gives what was written. Throws what a component threw. */
  round(): Write[] {
    const [failure] = this.#cluster.round((programs) => shuffle(programs, this.#timing));
    if (failure) throw failure.error;
    return this.takeWrites();
  }

  /** What was written since the last call, or the last round. */
  takeWrites(): Write[] {
    return this.#cluster.takeWrites();
  }

  tell(writes: readonly Write[]): WriteNarration[] {
    return this.#cluster.tell(writes);
  }
}

function shuffle<T>(items: readonly T[], random: Random): T[] {
  const left = [...items];
  return items.map(() => left.splice(random.intn(left.length), 1)[0]!);
}
