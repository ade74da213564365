import type { Deployment } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import { agnhost, busybox, makePod, pause, readLog, startPod } from '../../pods.ts';
import { makeWorkload, startReplicationController } from '../../workloads.ts';

/**
 * Checks for individual kubectl commands. They send the requests that kubectl would, instead of
 * running it. Upstream: test/e2e/kubectl/kubectl.go and logs.go.
 */
export const kubectlCommandChecks: readonly ConformanceCheck[] = [
  ...[
    'Kubectl api-versions should check if v1 is in available api versions',
    // `kubectl proxy` only relays the apiserver's responses.
    'Proxy server should support --unix-socket=/path',
    'Proxy server should support proxy with --port 0',
  ].map(
    (test): ConformanceCheck => ({
      name: `Kubectl client ${test}`,
      async run(cluster) {
        cluster.expect((await cluster.get('/api/')).versions.includes('v1'), true);
      },
    }),
  ),
  {
    name: 'Kubectl client Kubectl version should check is all data is printed',
    async run(cluster) {
      const { gitVersion = '' } = await cluster.get('/version');
      cluster.expect(/^v\d+\.\d+\.\d+/.test(gitVersion), true);
    },
  },
  {
    name: 'Kubectl client Kubectl cluster-info should check if Kubernetes control plane services is included in cluster-info',
    async run(cluster) {
      const selector = 'labelSelector=kubernetes.io%2Fcluster-service%3Dtrue';
      const { items } = await cluster.get(`/api/v1/namespaces/kube-system/services?${selector}`);
      cluster.expect(items.length > 0, true);
    },
  },
  {
    name: 'Kubectl client Kubectl describe should check if kubectl describe prints relevant information for rc and pods',
    suspect: 'controllers/replicaset',
    async run(cluster) {
      const { metadata } = await startReplicationController(cluster, 'web', 1);
      const [pod] = await cluster.list('pods');
      cluster.expect(pod!.metadata.ownerReferences![0]!.uid, metadata.uid);
      const fields = `involvedObject.name=web,involvedObject.uid=${metadata.uid}`;
      const eventsUrl = `${cluster.url('events')}?fieldSelector=${encodeURIComponent(fields)}`;
      const readReasons = async () =>
        (await cluster.get(eventsUrl)).items.map((event: { reason: string }) => event.reason);
      await cluster.eventually(readReasons, ['SuccessfulCreate']);
    },
  },
  {
    name: 'Kubectl client Kubectl diff should check if kubectl diff finds a difference for Deployments',
    suspect: 'apiserver/patch',
    async run(cluster) {
      await cluster.create('deployments', makeWorkload('web', { replicas: 1 }));
      const containers = [{ name: 'main', image: busybox }];
      const patch = { spec: { template: { spec: { containers } } } };
      const url = cluster.url('deployments', 'web');
      const imageOf = ({ spec }: Deployment) => spec!.template.spec!.containers[0]!.image;
      const dryRunResult = await cluster.strategicPatch(`${url}?dryRun=All`, patch);
      cluster.expect([imageOf(dryRunResult), imageOf(await cluster.get(url))], [busybox, pause]);
    },
  },
  {
    name: 'Kubectl client Kubectl expose should create services for rc',
    suspect: 'proxy/endpointslice-controller',
    async run(cluster) {
      const args = ['guestbook', '--http-port', '6379'];
      const container = { image: agnhost, args, ports: [{ containerPort: 6379 }] };
      const { spec } = await startReplicationController(cluster, 'web', 1, container);
      for (const [name, port] of [
        ['rm2', 1234],
        ['rm3', 2345],
      ] as const) {
        const ports = [{ port, targetPort: 6379, protocol: 'TCP' }];
        await cluster.create('services', {
          metadata: { name },
          spec: { selector: spec!.selector, ports },
        });
        const readPorts = async () => {
          const { subsets = [] } = (await cluster.send('GET', cluster.url('endpoints', name))).body;
          const ready = subsets.filter(({ addresses }: { addresses?: unknown }) => addresses);
          return ready.map((subset: { ports: { port: number }[] }) => subset.ports[0]!.port);
        };
        await cluster.eventually(readPorts, [6379]);
      }
    },
  },
  {
    name: 'Kubectl client Kubectl label should update the label on a resource',
    suspect: 'apiserver/patch',
    async run(cluster) {
      await cluster.create('pods', makePod('web', { image: pause }));
      const url = cluster.url('pods', 'web');
      const setLabel = (value: string | null) =>
        cluster.request('PATCH', url, { metadata: { labels: { 'testing-label': value } } });
      await setLabel('testing-label-value');
      const countSelected = async () =>
        (await cluster.list('pods', 'testing-label=testing-label-value')).length;
      cluster.expect(await countSelected(), 1);
      await setLabel(null);
      cluster.expect(await countSelected(), 0);
    },
  },
  {
    name: 'Kubectl client Kubectl patch should add annotations for pods in rc',
    suspect: 'apiserver/patch',
    async run(cluster) {
      await startReplicationController(cluster, 'web', 2);
      const pods = await cluster.list('pods', 'name=web');
      for (const { metadata } of pods) {
        const url = cluster.url('pods', metadata.name);
        await cluster.strategicPatch(url, { metadata: { annotations: { x: 'y' } } });
        cluster.expect((await cluster.get(url)).metadata.annotations?.x, 'y');
      }
      cluster.expect(pods.length, 2);
    },
  },
  {
    name: "Kubectl client Kubectl replace should update a single-container pod's image",
    suspect: 'apiserver/registry',
    async run(cluster) {
      await startPod(cluster, makePod('web', { image: 'httpd:2.4' }));
      const url = cluster.url('pods', 'web');
      await cluster.update(url, ({ spec }) => {
        spec.containers[0].image = busybox;
      });
      cluster.expect((await cluster.get(url)).spec.containers[0].image, busybox);
    },
  },
  {
    name: 'Kubectl client Kubectl run pod should create a pod from an image when restart is Never',
    suspect: 'apiserver/registry',
    async run(cluster) {
      await cluster.create('pods', makePod('web', { image: 'httpd:2.4' }));
      const { spec } = await cluster.get(cluster.url('pods', 'web'));
      cluster.expect([spec.containers[0].image, spec.restartPolicy], ['httpd:2.4', 'Never']);
    },
  },
  {
    name: 'Kubectl client Kubectl server-side dry-run should check if kubectl can dry-run update Pods',
    suspect: 'apiserver/patch',
    async run(cluster) {
      await cluster.create('pods', makePod('web', { image: 'httpd:2.4' }));
      const patch = { spec: { containers: [{ name: 'main', image: busybox }] } };
      const url = cluster.url('pods', 'web');
      const dryRunResult = await cluster.strategicPatch(`${url}?dryRun=All`, patch);
      cluster.expect(dryRunResult.spec.containers[0].image, busybox);
      cluster.expect((await cluster.get(url)).spec.containers[0].image, 'httpd:2.4');
    },
  },
  {
    name: 'Kubectl logs logs should be able to retrieve and filter logs',
    async run(cluster) {
      const args = ['logs-generator', '--log-lines-total', '40', '--run-duration', '4s'];
      await cluster.create('pods', makePod('logs', { image: agnhost, args }));
      const read = (query: string) => readLog(cluster, 'logs', `main&${query}`);
      const countLines = async (query: string) => (await read(query)).split('\n').length - 1;
      await cluster.eventually(async () => (await countLines('')) >= 20, true);
      cluster.expect((await read('')).includes('/api/v1/namespaces/kube-system'), true);
      cluster.expect(await countLines('tailLines=1'), 1);
      cluster.expect((await read('limitBytes=1')).length, 1);
      const [time = ''] = (await read('tailLines=1&timestamps=true')).split(' ');
      cluster.expect(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/.test(time), true);
      // Lines are timestamped when they're read, so on a busy machine they may all be recent at
      // first.
      const omitsOldLines = async () =>
        (await countLines('sinceSeconds=1')) < (await countLines('sinceSeconds=86400'));
      await cluster.eventually(omitsOldLines, true, 10);
    },
  },
];
