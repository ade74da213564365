import {
  type EndpointSlice,
  type Pod,
  parseIptables,
  type Service,
  type Stored,
  tracePacket,
} from 'course/kit';
import {
  awaitReady,
  type Call,
  createService,
  createServiceCommand,
  createWebCommand,
  joinItems,
  learnerPart,
  type Mismatch,
  mapPods,
  msg,
  type Scene,
  type Stage,
  scaleWeb,
  servicePort,
  shortName,
  t,
  webDeployment,
} from '#scene';
import { connectFromOutside, exercise, partLabel } from './scene/external-client.ts';

const replicas = 4;
const requests = 24;
const podPort = 8080;
/** How far a probability may be off, in percentage points, because learners may round. */
const tolerancePercent = 1;

/** Where a connection ends: a Pod's name, the number of a wrong port, `refused` or `lost`. */
type Target = string | number;
/** The percentage of connections that ends at each target. */
type Shares = Map<Target, number>;

/**
 * Scales a Service from zero Pods to one and then four, and sends it requests through the learner's
 * iptables rules. The requests are only for show. The scene passes if tracing the rules shows that
 * they reject connections with no Pods and split them evenly among four. Finally, a client
 * connects from outside the cluster.
 */
export const scene: Scene = {
  listens: { [exercise]: ['iptablesRules'] },
  referenceName: msg('scene::the rules'),
  before: { 6: { standalone: (stage) => connectFromOutside(stage, 'Cluster') } },
  async play(stage) {
    drawCounts(stage);
    await stage.step(t('The scene creates a Service with no Pods yet.'), createServiceCommand);
    const address = await createService(stage);
    const withoutPods = await showRules(stage, address, []);
    await stage.step(t('The scene adds one Pod to the Service.'), createWebCommand(1));
    await stage.cluster.create('deployments', webDeployment(1));
    await showRules(stage, address, await awaitReady(stage, 1));
    await scaleWeb(stage, replicas);
    const pods = await awaitReady(stage, replicas);
    const withPods = await showRules(stage, address, pods);
    await sendRequests(stage, address);
    return (
      checkShares(withoutPods, withPods, pods) ??
      (await connectFromOutside(stage, 'Local')) ??
      t('Your iptables rules now route Service traffic in your cluster.')
    );
  },
};

/** Shows the first rules generated for this many endpoints, whether or not they're correct. */
async function showRules(stage: Stage, address: string, pods: Stored<Pod>[]): Promise<Shares> {
  let shares: Shares = new Map();
  await stage.show(
    'iptablesRules',
    ({ args, result }: Call<[Service[], EndpointSlice[]], string>) => {
      const isInNamespace = ({ metadata }: Service | EndpointSlice) =>
        metadata?.namespace === stage.namespace;
      const endpoints = args[1].filter(isInNamespace).flatMap((slice) => slice.endpoints ?? []);
      const ready = endpoints.filter(({ conditions }) => conditions?.ready);
      if (!args[0].some(isInNamespace) || ready.length !== pods.length) return undefined;
      shares = traceShares(result, address, pods);
      return {
        asked: t('iptablesRules(Service web, {count} endpoints)', { count: pods.length }),
        answered: formatShares(shares),
        meaning: '',
      };
    },
  );
  return shares;
}

/** Traces a packet through the learner's rules and returns where it can end up. */
function traceShares(rules: string, address: string, pods: readonly Stored<Pod>[]): Shares {
  const source = '127.0.0.1';
  const packet = { source, destination: address, port: servicePort, protocol: 'tcp' } as const;
  const shares: Shares = new Map();
  for (const outcome of tracePacket(parseIptables(rules), packet, { addresses: [source] })) {
    const pod = pods.find(({ status }) => status?.podIP === outcome.destination);
    let target: Target = outcome.verdict === 'REJECT' ? 'refused' : 'lost';
    if (pod && outcome.verdict === 'ACCEPT')
      target = outcome.port === podPort ? shortName(pod.metadata.name) : outcome.port;
    shares.set(target, (shares.get(target) ?? 0) + outcome.probability * 100);
  }
  return shares;
}

function formatShares(shares: Shares): string {
  return joinItems([...shares].map(([target, share]) => formatShare(target, Math.round(share))));
}

function formatShare(target: Target, percent: number): string {
  if (target === 'refused') return t('{percent}% refused', { percent });
  if (target === 'lost') return t('{percent}% lost', { percent });
  if (typeof target === 'number') return t('{percent}% to port {port}', { percent, port: target });
  return t('{percent}% to {pod}', { percent, pod: target });
}

async function sendRequests(stage: Stage, address: string): Promise<void> {
  const counts = new Map<string | undefined, number>();
  drawCounts(stage, counts);
  await stage.step(
    t('The scene sends {requests} requests to the Service.', { requests }),
    `curl http://${address}:${servicePort}`,
  );
  for (let sent = 1; sent <= requests; sent++) {
    const pod = await stage.visit(address, servicePort);
    counts.set(pod, (counts.get(pod) ?? 0) + 1);
    if (sent > 3) continue;
    const call = {
      from: t(partLabel),
      to: pod ? shortName(pod) : 'you',
      label: t('scene::request {number}', { number: sent }),
    };
    const text = pod
      ? t('{pod} responds to request {number}.', { pod: shortName(pod), number: sent })
      : t('Nothing responds to request {number}.', { number: sent });
    stage.narrate(text, { ...call, mine: true });
  }
  stage.narrate(
    t('{count} of {total} requests got a response.', {
      count: requests - (counts.get(undefined) ?? 0),
      total: requests,
    }),
  );
}

/**
 * Draws the number of responses from each Pod. In `counts`, the key undefined holds the unanswered
 * requests.
 */
function drawCounts(stage: Stage, counts?: ReadonlyMap<string | undefined, number>): void {
  stage.draw((picture) => {
    const lost = counts?.get(undefined);
    const note = lost ? t('{lost} got no response', { lost }) : t('for Service web');
    return {
      ...mapPods(picture, (pod) => ({
        ...pod,
        name: shortName(pod.name),
        ...(counts && { requests: counts.get(pod.name) ?? 0 }),
      })),
      parts: [learnerPart(partLabel, { note, isWrong: Boolean(lost) })],
    };
  });
}

/**
 * Checks the rules' probabilities rather than the request counts, which can be uneven by chance.
 */
function checkShares(
  withoutPods: Shares,
  withPods: Shares,
  pods: readonly Stored<Pod>[],
): Mismatch | undefined {
  const evenShare = 100 / replicas;
  const shareOf = ({ metadata }: Stored<Pod>) => withPods.get(shortName(metadata.name)) ?? 0;
  if (pods.some((pod) => Math.abs(shareOf(pod) - evenShare) > tolerancePercent))
    return {
      expected: t('{percent}% of the requests to reach each Pod on port {port}', {
        percent: evenShare,
        port: podPort,
      }),
      actual: t('your rules send {shares}', { shares: formatShares(withPods) }),
    };
  if (withoutPods.has('refused')) return undefined;
  return {
    expected: t('a Service with no Pods to reject connections immediately'),
    actual: t('its client is left waiting'),
  };
}
