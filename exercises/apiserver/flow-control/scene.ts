import type { FlowLimits } from 'course/kit';
import { type Mismatch, msg, type Scene, type StandaloneStage, t } from '#scene';
import { exercise, FakeApiserver, type Flow } from './scene/fake-apiserver.ts';

/**
 * More than the 20 requests that one flow may start ahead of a quiet client (rule 8 in brief.md).
 */
const loudQueueLength = 24;
const limits: FlowLimits = {
  seats: 2,
  levels: [
    { name: 'nodes', shares: 40, maxWaiting: 4, maxWaitingPerFlow: 2 },
    { name: 'users', shares: 20, maxWaiting: 32, maxWaitingPerFlow: loudQueueLength },
  ],
};
/**
 * How many requests may start while a lease waits: 10 * all 160 shares / its level's 40 (rule 10).
 */
const maxStartsBeforeLease = 40;
/**
 * Each busy flow must get at least half of an equal share of `max` starts (rule 9). This is checked
 * after every `round` starts, so a fair result ends the run early.
 */
const sampleSize = { round: 60, max: 600 };

/**
 * Demonstrates the learner's flow control. A seat is a slot for one running request, a flow is one
 * client's requests, and flows belong to priority levels, which divide the seats by their shares.
 * One client floods a two-seat apiserver, then a quiet client and a node's lease join. Two longer
 * runs check that no flow or level starves.
 */
export const scene: Scene = {
  listens: { [exercise]: [] },
  referenceName: msg('scene::the flow control'),
  standalone: playStandalone,
  play: async (stage) =>
    (await playStandalone(stage)) ??
    t('In your cluster, your code now decides when users, Pods and leases get a seat.'),
};

async function playStandalone(stage: StandaloneStage): Promise<Mismatch | undefined> {
  const server = new FakeApiserver(stage, limits, ['loud', 'quiet', 'lease']);
  return server.board.play([
    () => flood(server),
    () => addQuietClients(server),
    () => drain(server),
    () => keepFlooding(stage),
    () => wakeIdleLevel(new FakeApiserver(stage, singleSeatLimits(16), ['lease', 'shop', 'job'])),
  ]);
}

async function flood(server: FakeApiserver): Promise<Mismatch | undefined> {
  const count = limits.seats + loudQueueLength + 1;
  await server.board.stage.step(
    t(
      'A loud client sends {count} requests. There are {seats} seats, and each flow can have {queueLength} requests waiting.',
      { count, seats: limits.seats, queueLength: loudQueueLength },
    ),
  );
  await server.open();
  for (let number = 1; number <= count; number++) {
    const mismatch = await server.arrive('loud', number === 1 || number === count);
    if (mismatch) return mismatch;
  }
  return undefined;
}

async function addQuietClients(server: FakeApiserver): Promise<Mismatch | undefined> {
  await server.board.stage.step(
    t('A quiet client in the same level sends one request, and a node renews its lease.'),
  );
  return (await server.arrive('quiet', true)) ?? server.arrive('lease', true);
}

async function drain(server: FakeApiserver): Promise<Mismatch | undefined> {
  await server.board.stage.step(t('The running requests finish one by one.'));
  const findOtherWaiting = () => server.list('waiting').find(({ flow }) => flow !== 'loud');
  for (let waiting = findOtherWaiting(); waiting; waiting = findOtherWaiting()) {
    if (server.list('waiting', 'loud').length === 0)
      return {
        expected: t('the {flow} request to start soon', { flow: waiting.flow }),
        actual: t('it waited behind the whole flood'),
      };
    // Show only the first finish and those that give the seat to a flow other than the loud one.
    const mismatch = await server.finish(
      () => server.list('done').length === 1 || server.list('running').at(-1)?.flow !== 'loud',
    );
    if (mismatch) return mismatch;
  }
  return undefined;
}

/** Returns the limits for the acts in which clients keep sending. */
function singleSeatLimits(queueLength: number): FlowLimits {
  const levels = Object.entries({ nodes: 40, users: 20, jobs: 100 }).map(([name, shares]) => ({
    name,
    shares,
    maxWaiting: 3 * queueLength,
    maxWaitingPerFlow: queueLength,
  }));
  return { seats: 1, levels };
}

async function keepFlooding(stage: StandaloneStage): Promise<Mismatch | undefined> {
  const createServer = (queueLength: number) =>
    new FakeApiserver(stage, singleSeatLimits(queueLength), ['shop', 'blog', 'loud']);
  const longQueueServer = createServer(700);
  await stage.step(
    t(
      "Now there's one seat. Two clients keep 12 requests open, and the loud one sends faster than it's served.",
    ),
  );
  return (
    (await findStarvedFlow(
      longQueueServer,
      msg('The loud client gets {served} of {total} starts while its queue grows.'),
    )) ??
    findStarvedFlow(
      createServer(16),
      msg('The loud client gets {served} of {total} starts while its queue is full.'),
    )
  );
}

async function findStarvedFlow(
  server: FakeApiserver,
  narration: string,
): Promise<Mismatch | undefined> {
  await server.open();
  const targetOpen = () => ({
    shop: 12,
    blog: 12,
    loud: Math.max(12, server.countOpen('loud') + 1),
  });
  const countServed = (flow: Flow) => server.list('done', flow).length;
  for (let total = sampleSize.round; ; total += sampleSize.round) {
    const mismatch = await server.serve(sampleSize.round, targetOpen);
    if (mismatch) return mismatch;
    const minServed = total / server.flows.length / 2;
    const starved = server.flows.find((flow) => countServed(flow) < minServed);
    if (!starved || total === sampleSize.round || total === sampleSize.max)
      server.board.stage.narrate(t(narration, { served: countServed('loud'), total }));
    if (!starved) return undefined;
    if (total === sampleSize.max)
      return {
        expected: t('each busy flow to get at least {minServed} of {total} starts (rule 9)', {
          minServed,
          total,
        }),
        actual: t('{flow} got {served}', { flow: starved, served: countServed(starved) }),
      };
  }
}

async function wakeIdleLevel(server: FakeApiserver): Promise<Mismatch | undefined> {
  const { stage } = server.board;
  await stage.step(t("Two levels compete for the seat while the jobs' level is idle."));
  await server.open();
  const warmUpMismatch =
    (await server.serve(sampleSize.round, () => ({ lease: 4, shop: 4 }))) ??
    (await server.serve(8, () => ({})));
  if (warmUpMismatch) return warmUpMismatch;
  stage.narrate(t("The jobs haven't used any seat time yet."));
  await stage.step(t('A job floods the apiserver while a node renews its lease.'));
  const sendMismatch = (await server.topUp({ job: 8 })) ?? (await server.arrive('lease', false));
  if (sendMismatch) return sendMismatch;
  for (let others = 0; others <= maxStartsBeforeLease; others++) {
    const mismatch = await server.serve(1, () => ({ job: 8 }));
    if (mismatch) return mismatch;
    if (server.list('waiting', 'lease').length === 0)
      return void stage.narrate(t('The lease gets the seat.'));
  }
  stage.narrate(t('The lease is still waiting.'));
  return {
    expected: t('at most {max} other requests to start before the lease (rule 10)', {
      max: maxStartsBeforeLease,
    }),
    actual: t('the jobs keep getting the seat'),
    advice: t('An idle level must not save up turns.'),
  };
}
