import {
  type EndpointSlice,
  type PacketOutcome,
  parseIptables,
  type Service,
  tracePacket,
} from 'course/kit';
import { learnerPart, type Mismatch, msg, type StandaloneStage, t } from '#scene';

export const exercise = 'proxy/service-proxy';
export const partLabel = msg('scene::your rules');

const node = { name: 'node-1', clusterCIDR: '10.180.0.0/16' };
const nodeAddress = '192.168.0.1';
const nodePort = 30080;
const podAddress = '10.180.0.1';
const client = '203.0.113.7';

const slice: EndpointSlice = {
  metadata: { name: 'shop', labels: { 'kubernetes.io/service-name': 'shop' } },
  addressType: 'IPv4',
  ports: [{ port: 8080 }],
  endpoints: [{ addresses: [podAddress], nodeName: node.name }],
};

/**
 * Connects to the node port of a Service whose Pod needs the client's address. Rules that don't
 * know the policy `Local` yet are asked for `Cluster`, which hides that address.
 */
export async function connectFromOutside(
  stage: StandaloneStage,
  policy: 'Cluster' | 'Local',
): Promise<Mismatch | undefined> {
  drawPod(stage);
  await stage.step(
    policy === 'Local'
      ? t(
          'The Service shop has the policy Local, so that its Pod can see who connects from outside.',
        )
      : t(
          'The Pod of the Service shop needs to see who connects from outside. So far, your rules only know the policy Cluster.',
        ),
    `curl http://${nodeAddress}:${nodePort}`,
  );
  const call = await stage.call(exercise, 'iptablesRules', [createShop(policy)], [slice], node);
  const source = findSource(call.result as string);
  const seen = source ? t('a connection from {source}', { source }) : t('scene::nothing');
  drawPod(stage, seen, source !== client);
  const summary = {
    asked: t('iptablesRules(Service shop, policy {policy})', { policy }),
    answered: t('the Pod sees {seen}', { seen }),
    meaning: '',
    arrow: { from: t(partLabel), to: 'shop', label: source ?? t('scene::nothing'), mine: true },
  };
  await stage.show(call.name, (candidate) => (candidate === call ? summary : undefined));
  if (source === client) return undefined;
  return {
    expected: t("the Pod to see an external client's address, {client}", { client }),
    actual: source
      ? t("your rules replace it with the node's, {source}", { source })
      : t('the connection never arrives'),
    advice: t('See step {step}.', { step: 6 }),
    steps: source ? [6] : [5, 6],
  };
}

function createShop(externalTrafficPolicy: 'Cluster' | 'Local'): Service {
  const ports = [{ port: 80, nodePort }];
  return {
    metadata: { name: 'shop' },
    spec: { type: 'NodePort', clusterIP: '172.30.0.41', ports, externalTrafficPolicy },
  };
}

/** Returns the source address that the Pod sees, or undefined if the connection can miss it. */
function findSource(rules: string): string | undefined {
  const packet = {
    source: client,
    destination: nodeAddress,
    port: nodePort,
    protocol: 'tcp',
  } as const;
  const outcomes = tracePacket(parseIptables(rules), packet, { addresses: [nodeAddress] });
  const arrives = ({ verdict, destination }: PacketOutcome) =>
    verdict === 'ACCEPT' && destination === podAddress;
  if (!outcomes.every(arrives)) return undefined;
  return outcomes.some(({ masqueraded }) => masqueraded) ? nodeAddress : client;
}

function drawPod(stage: StandaloneStage, seen?: string, isWrong = false): void {
  const items = seen ? [{ text: seen, state: isWrong ? 'wrong' : 'new' } as const] : [];
  const parts = [
    { name: t('scene::client'), items: [{ text: client }] },
    learnerPart(partLabel, { note: t('on the node {address}', { address: nodeAddress }) }),
    { name: 'shop', items },
  ];
  stage.draw(() => ({ parts, nodes: [], waiting: [] }));
}
