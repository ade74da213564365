import type { Container, Node, Pod } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildPod, type List, podsUrl } from '../objects.ts';
import { removePods } from '../placement.ts';

const pullingNode = 'node-2';
const fullNode = 'node-3';
const suspect = 'kubelet/image-store';
const pulledEvents = ['Pulling', 'Successfully pulled'];
const presentEvents = ['already present'];

/**
 * Checks how the kubelet pulls and garbage-collects images in a simulated cluster that runs the
 * learner's code. `suspect` is the exercise most likely at fault if a check fails.
 */
export const imageChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A node pulls an image according to the pull policy, and lists it under its full name.',
    suspect,
    async run(cluster) {
      await expectPull(cluster, 'never', 'shop:1', 'Never', ['is not present']);
      await cluster.request('DELETE', `${podsUrl}/never`);
      await expectPull(cluster, 'first', 'shop:1', 'IfNotPresent', pulledEvents);
      await expectPull(cluster, 'second', 'docker.io/shop:1', 'IfNotPresent', presentEvents);
      await expectPull(cluster, 'local', 'shop:1', 'Never', presentEvents);
      const { status } = await cluster.get<Pod>(`${podsUrl}/first`);
      const digest = status?.containerStatuses?.[0]?.imageID.split('@')[1];
      await expectPull(cluster, 'pinned', `shop:2@${digest}`, 'Never', presentEvents);
      await expectPull(cluster, 'always', `shop@${digest}`, 'Always', pulledEvents);
      await expectPull(cluster, 'host', 'localhost/shop', 'IfNotPresent', pulledEvents);
      await expectPull(cluster, 'port', 'store:5000/shop', 'IfNotPresent', pulledEvents);
      const tags = ['docker.io/library/shop:1', 'localhost/shop:latest', 'store:5000/shop:latest'];
      await cluster.eventually(() => listTags(cluster, pullingNode, '/shop'), tags);
    },
  },
  {
    name: 'When its disk is 85% full, a node removes unused images, oldest first, until it is down to 80%.',
    suspect,
    // The numbers are derived from the layer and disk sizes in
    // cluster/kubernetes/node/images/manifest.ts.
    async run(cluster) {
      for (const [index, version] of [1, 2, 3, 4, 5, 1].entries()) {
        await runImages(cluster, `tool-${index}`, [`tool:${version}`]);
        await cluster.request('DELETE', `${podsUrl}/tool-${index}`);
        await cluster.advanceSeconds(3);
      }
      const expectTools = async (...versions: number[]) => {
        await cluster.advanceSeconds(12);
        const tags = versions.map((version) => `docker.io/library/tool:${version}`);
        cluster.expect(await listTags(cluster, fullNode, '/tool:'), tags);
      };
      // Earlier checks may have left `web` on the node.
      await runImages(cluster, 'to-83-percent', ['web', ...listFillers(1, 15)]);
      await expectTools(1, 2, 3, 4, 5);
      await runImages(cluster, 'to-86-percent', listFillers(16, 16));
      await expectTools(1, 4, 5);
      await runImages(cluster, 'too-many', listFillers(17, 24));
      await expectTools();
      const inUse = ['web:latest', ...listFillers(1, 24)].map((tag) => `docker.io/library/${tag}`);
      cluster.expect(await listTags(cluster, fullNode, ''), inUse.sort());
      await removePods(cluster);
    },
  },
];

/** Returns the names of images that only serve to fill the disk. */
function listFillers(first: number, last: number): string[] {
  return Array.from({ length: last - first + 1 }, (_, index) => `filler:${first + index}`);
}

function createPod(cluster: DiagnosisCluster, name: string, node: string, containers: Container[]) {
  for (const { image = '' } of containers) cluster.machines[node]!.images.add(image);
  return cluster.request('POST', podsUrl, buildPod(name, { nodeName: node, containers }));
}

async function runImages(cluster: DiagnosisCluster, name: string, images: readonly string[]) {
  const containers = images.map((image, index) => ({ name: `part-${index}`, image }));
  await createPod(cluster, name, fullNode, containers);
  const readPhase = async () => (await cluster.get<Pod>(`${podsUrl}/${name}`)).status?.phase;
  await cluster.eventually(readPhase, 'Running');
}

/** Creates a Pod and waits for its image-related Events to match. */
async function expectPull(
  cluster: DiagnosisCluster,
  name: string,
  image: string,
  imagePullPolicy: NonNullable<Container['imagePullPolicy']>,
  expectedEvents: readonly string[],
): Promise<void> {
  await createPod(cluster, name, pullingNode, [{ name: 'main', image, imagePullPolicy }]);
  const url = `/api/v1/namespaces/default/events?fieldSelector=involvedObject.name%3D${name}`;
  const imageEventPattern =
    /Pulling|Successfully pulled|already present|is not present|Failed to pull/;
  await cluster.eventually(async () => {
    const { items } = await cluster.get<List<{ metadata?: object; message?: string }>>(url);
    return items.flatMap(({ message = '' }) => imageEventPattern.exec(message) ?? []).sort();
  }, expectedEvents);
}

/** Returns the tagged image names in a Node's status that contain the substring. */
async function listTags(
  cluster: DiagnosisCluster,
  node: string,
  substring: string,
): Promise<string[]> {
  const { status } = await cluster.get<Node>(`/api/v1/nodes/${node}`);
  const names = (status?.images ?? []).flatMap((image) => image.names ?? []);
  return names.filter((name) => name.includes(substring) && !name.includes('@')).sort();
}
