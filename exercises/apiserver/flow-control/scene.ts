import type { FlowLimits } from 'course/kit';
import type { LoneStage, Mismatch, Scene } from '#scene';
import { exercise, type Flow, Server } from './scene/server.ts';

/** More than rule 8 lets start before a quiet client. */
const mostOfOne = 24;
const limits: FlowLimits = {
  seats: 2,
  levels: [
    { name: 'nodes', shares: 40, maxWaiting: 4, maxWaitingPerFlow: 2 },
    { name: 'users', shares: 20, maxWaiting: 32, maxWaitingPerFlow: mostOfOne },
  ],
};
/** What rule 10 allows before a lease: 10 * 160 / 40. */
const mostBeforeLease = 40;
/** Rule 9 is measured over `most` starts. An act that looks fair after a round ends there. */
const measured = { round: 60, most: 600 };

/** One client floods an apiserver with two seats. Then a quiet client and a node's lease come. Two longer loads look for starvation. */
export const scene: Scene = {
  listens: { [exercise]: [] },
  alone,
  play: async (stage) =>
    (await alone(stage)) ??
    'In your cluster, your code now decides when users, Pods and leases get a seat.',
};

async function alone(stage: LoneStage): Promise<Mismatch | undefined> {
  const server = new Server(stage, limits, ['loud', 'quiet', 'lease']);
  return server.board.play([
    () => flood(server),
    () => joinIn(server),
    () => drain(server),
    () => keepFlooding(stage),
    () => wakeIdleLevel(new Server(stage, oneSeat(16), ['lease', 'shop', 'job'])),
  ]);
}

async function flood(server: Server): Promise<Mismatch | undefined> {
  const count = limits.seats + mostOfOne + 1;
  await server.board.stage.step(
    `A loud client sends ${count} requests. There are ${limits.seats} seats, and each flow can have ${mostOfOne} requests waiting.`,
  );
  await server.open();
  for (let number = 1; number <= count; number++) {
    const mismatch = await server.arrive('loud', number === 1 || number === count);
    if (mismatch) return mismatch;
  }
  return undefined;
}

async function joinIn(server: Server): Promise<Mismatch | undefined> {
  await server.board.stage.step(
    'A quiet client in the same level sends one request, and a node renews its lease.',
  );
  return (await server.arrive('quiet', true)) ?? server.arrive('lease', true);
}

async function drain(server: Server): Promise<Mismatch | undefined> {
  await server.board.stage.step('The running requests finish one by one.');
  const findLate = () => server.list('waits').find(({ flow }) => flow !== 'loud');
  for (let late = findLate(); late; late = findLate()) {
    if (server.list('waits', 'loud').length === 0)
      return {
        wanted: `the ${late.flow} request to start soon`,
        came: 'it waited behind the whole flood',
      };
    // Show the first finish, and those that hand a seat to another flow than the loud one.
    const mismatch = await server.finish(
      () => server.list('done').length === 1 || server.list('runs').at(-1)?.flow !== 'loud',
    );
    if (mismatch) return mismatch;
  }
  return undefined;
}

/** Limits for the acts in which clients keep sending. Each flow has this much room. */
function oneSeat(room: number): FlowLimits {
  const levels = Object.entries({ nodes: 40, users: 20, jobs: 100 }).map(([name, shares]) => ({
    name,
    shares,
    maxWaiting: 3 * room,
    maxWaitingPerFlow: room,
  }));
  return { seats: 1, levels };
}

async function keepFlooding(stage: LoneStage): Promise<Mismatch | undefined> {
  const createServer = (room: number) => new Server(stage, oneSeat(room), ['shop', 'blog', 'loud']);
  const roomy = createServer(700);
  await stage.step(
    "Now there's one seat. Two clients keep 12 requests open, and the loud one sends faster than it's served.",
  );
  return (
    (await findStarvedFlow(roomy, 'while its queue grows')) ??
    findStarvedFlow(createServer(16), 'while its queue is full')
  );
}

async function findStarvedFlow(server: Server, when: string): Promise<Mismatch | undefined> {
  await server.open();
  const wanted = () => ({ shop: 12, blog: 12, loud: Math.max(12, server.countOpen('loud') + 1) });
  const countServed = (flow: Flow) => server.list('done', flow).length;
  for (let all = measured.round; ; all += measured.round) {
    const mismatch = await server.serve(measured.round, wanted);
    if (mismatch) return mismatch;
    const least = all / server.flows.length / 2;
    const starved = server.flows.find((flow) => countServed(flow) < least);
    if (!starved || all === measured.round || all === measured.most)
      server.board.stage.seen(
        `The loud client gets ${countServed('loud')} of ${all} starts ${when}.`,
      );
    if (!starved) return undefined;
    if (all === measured.most)
      return {
        wanted: `each busy flow to get at least ${least} of ${all} starts (rule 9)`,
        came: `${starved} got ${countServed(starved)}`,
      };
  }
}

async function wakeIdleLevel(server: Server): Promise<Mismatch | undefined> {
  const { stage } = server.board;
  await stage.step("Two levels compete for the seat while the jobs' level is idle.");
  await server.open();
  const early =
    (await server.serve(measured.round, () => ({ lease: 4, shop: 4 }))) ??
    (await server.serve(8, () => ({})));
  if (early) return early;
  stage.seen("The jobs haven't used any seat time yet.");
  await stage.step('A job floods the apiserver while a node renews its lease.');
  const sent = (await server.fill({ job: 8 })) ?? (await server.arrive('lease', false));
  if (sent) return sent;
  for (let others = 0; others <= mostBeforeLease; others++) {
    const mismatch = await server.serve(1, () => ({ job: 8 }));
    if (mismatch) return mismatch;
    if (server.list('waits', 'lease').length === 0)
      return void stage.seen('The lease gets the seat.');
  }
  stage.seen('The lease is still waiting.');
  return {
    wanted: `at most ${mostBeforeLease} other requests to start before the lease (rule 10)`,
    came: 'the jobs keep getting the seat. An idle level must not save up turns',
  };
}
