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
  type Mismatch,
  mapPods,
  type Scene,
  type Stage,
  scaleWeb,
  servicePort,
  shortName,
  webDeployment,
} from '#scene';

const you = 'your rules';
const [replicas, requests] = [4, 24];
const podPort = 8080;
/** A chance can be so many percent off, because people round. */
const leeway = 1;

/** Where connections end, such as a Pod or `refused`, and how many percent do. */
type Shares = Map<string, number>;

/** A Service has no Pod, then one, and then four, and requests reach them. */
export const scene: Scene = {
  listens: { 'proxy/service-proxy': ['iptablesRules'] },
  async play(stage) {
    drawCounts(stage);
    await stage.step('The scene creates a Service with no Pods yet.', createServiceCommand);
    const address = await createService(stage);
    const empty = await showRules(stage, address, []);
    await stage.step('The scene adds one Pod to the Service.', createWebCommand(1));
    await stage.cluster.create('deployments', webDeployment(1));
    await showRules(stage, address, await awaitReady(stage, 1));
    await scaleWeb(stage, replicas);
    const pods = await awaitReady(stage, replicas);
    const full = await showRules(stage, address, pods);
    await sendRequests(stage, address);
    return (
      judge(empty, full, pods) ?? 'Your iptables rules now route Service traffic in your cluster.'
    );
  },
};

/** Shows the first rules that were made for this many endpoints, whatever they say. */
async function showRules(stage: Stage, address: string, pods: Stored<Pod>[]): Promise<Shares> {
  let shares: Shares = new Map();
  await stage.show(
    'iptablesRules',
    ({ args, result }: Call<[Service[], EndpointSlice[]], string>) => {
      const isOurs = ({ metadata }: Service | EndpointSlice) =>
        metadata?.namespace === stage.namespace;
      const endpoints = args[1].filter(isOurs).flatMap((slice) => slice.endpoints ?? []);
      const ready = endpoints.filter(({ conditions }) => conditions?.ready);
      if (!args[0].some(isOurs) || ready.length !== pods.length) return undefined;
      shares = traceShares(result, address, pods);
      return {
        asked: `iptablesRules(Service web, ${pods.length} endpoints)`,
        answered: tellShares(shares),
        meaning: '',
      };
    },
  );
  return shares;
}

/** The kit follows a packet through the text that the file gave. */
function traceShares(rules: string, address: string, pods: readonly Stored<Pod>[]): Shares {
  const source = '127.0.0.1';
  const packet = { source, destination: address, port: servicePort, protocol: 'tcp' } as const;
  const shares: Shares = new Map();
  for (const end of tracePacket(parseIptables(rules), packet, { addresses: [source] })) {
    const pod = pods.find(({ status }) => status?.podIP === end.destination);
    let place = end.verdict === 'REJECT' ? 'refused' : 'lost';
    if (pod && end.verdict === 'ACCEPT')
      place = end.port === podPort ? `to ${shortName(pod.metadata.name)}` : `to port ${end.port}`;
    shares.set(place, (shares.get(place) ?? 0) + end.probability * 100);
  }
  return shares;
}

function tellShares(shares: Shares): string {
  return [...shares].map(([place, share]) => `${Math.round(share)}% ${place}`).join(', ');
}

async function sendRequests(stage: Stage, address: string): Promise<void> {
  const counts = new Map<string | undefined, number>();
  drawCounts(stage, counts);
  await stage.step(
    `The scene sends ${requests} requests to the Service.`,
    `curl http://${address}:${servicePort}`,
  );
  for (let sent = 1; sent <= requests; sent++) {
    const pod = await stage.visit(address, servicePort);
    counts.set(pod, (counts.get(pod) ?? 0) + 1);
    if (sent > 3) continue;
    const call = { from: you, to: pod ? shortName(pod) : 'you', label: `request ${sent}` };
    stage.seen(`${pod ? shortName(pod) : 'Nothing'} responds to request ${sent}.`, {
      ...call,
      mine: true,
    });
  }
  stage.seen(`${requests - (counts.get(undefined) ?? 0)} of ${requests} requests got a response.`);
}

/** `counts` has the answers of each Pod, and under undefined the requests that got none. */
function drawCounts(stage: Stage, counts?: ReadonlyMap<string | undefined, number>): void {
  stage.draw((plain) => {
    const lost = counts?.get(undefined);
    const note = lost ? `${lost} got no response` : 'for Service web';
    return {
      ...mapPods(plain, (pod) => ({
        ...pod,
        name: shortName(pod.name),
        ...(counts && { requests: counts.get(pod.name) ?? 0 }),
      })),
      parts: [{ name: you, mine: true, note, isWrong: Boolean(lost) }],
    };
  });
}

/** By the chances, because real dice can be uneven. */
function judge(empty: Shares, full: Shares, pods: readonly Stored<Pod>[]): Mismatch | undefined {
  const even = 100 / replicas;
  const shareOf = ({ metadata }: Stored<Pod>) => full.get(`to ${shortName(metadata.name)}`) ?? 0;
  if (pods.some((pod) => Math.abs(shareOf(pod) - even) > leeway))
    return {
      wanted: `${even}% of the requests to reach each Pod on port ${podPort}`,
      came: `your rules send ${tellShares(full)}`,
    };
  if (empty.has('refused')) return undefined;
  return {
    wanted: 'a Service with no Pods to reject connections immediately',
    came: 'its client is left waiting',
  };
}
