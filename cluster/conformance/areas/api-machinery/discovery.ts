import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { anything, define } from './definitions.ts';

const aggregated = 'AggregatedDiscovery should support';
const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** Something of each group that every cluster has. */
const expected = [
  'admissionregistration.k8s.io/v1/validatingwebhookconfigurations',
  'apiextensions.k8s.io/v1/customresourcedefinitions',
  'apiregistration.k8s.io/v1/apiservices',
  'apps/v1/deployments',
  'authentication.k8s.io/v1/tokenreviews',
  'authorization.k8s.io/v1/selfsubjectaccessreviews',
  'autoscaling/v1/horizontalpodautoscalers',
  'autoscaling/v2/horizontalpodautoscalers',
  'batch/v1/jobs',
  'certificates.k8s.io/v1/certificatesigningrequests',
  'coordination.k8s.io/v1/leases',
  'discovery.k8s.io/v1/endpointslices',
  'events.k8s.io/v1/events',
  'networking.k8s.io/v1/ingresses',
  'node.k8s.io/v1/runtimeclasses',
  'policy/v1/poddisruptionbudgets',
  'scheduling.k8s.io/v1/priorityclasses',
  'storage.k8s.io/v1/csinodes',
];

/** Upstream: test/e2e/apimachinery/aggregated_discovery.go and discovery.go. */
export const discoveryChecks: readonly ConformanceCheck[] = [
  {
    name: `${aggregated} raw aggregated discovery endpoint Accept headers`,
    async look(cluster) {
      const found = await listResources(cluster, '/apis');
      cluster.expect(missingIn(found), []);
      cluster.expect((await listResources(cluster, '/api')).includes('/v1/namespaces'), true);
    },
  },
  {
    name: `${aggregated} raw aggregated discovery request for CRDs`,
    async look(cluster) {
      const { group, plural } = await define(cluster, { versions: { v1: anything } });
      const isThere = async () =>
        (await listResources(cluster, '/apis')).includes(`${group}/v1/${plural}`);
      await cluster.eventually(isThere, true);
    },
  },
  {
    name: `${aggregated} aggregated discovery interface`,
    async look(cluster) {
      // client-go names the forms that it knows, and takes the first that the server has.
      const found = await listResources(cluster, '/apis', clientAccept);
      cluster.expect(missingIn(found), []);
    },
  },
  {
    name: `${aggregated} aggregated discovery interface for CRDs`,
    async look(cluster) {
      const { group, plural } = await define(cluster, { versions: { v1: anything } });
      const isThere = async () =>
        (await listResources(cluster, '/apis', clientAccept)).includes(`${group}/v1/${plural}`);
      await cluster.eventually(isThere, true);
    },
  },
  {
    name: 'Discovery should validate PreferredVersion for each APIGroup',
    async look(cluster) {
      // Those of other checks come and go.
      const groups = (await listGroups(cluster)).filter(
        ({ name }) => !name.endsWith('.example.com'),
      );
      for (const { name, preferredVersion, versions } of groups) {
        const own = await cluster.get(`/apis/${name}`);
        cluster.expect(own.preferredVersion, preferredVersion);
        const all = versions.map(({ groupVersion }) => groupVersion);
        cluster.expect(all.includes(preferredVersion.groupVersion), true);
      }
    },
  },
  {
    name: 'Discovery should locate the groupVersion and a resource within each APIGroup',
    async look(cluster) {
      const groups = await listGroups(cluster);
      for (const each of expected) {
        const [group, version, resource] = each.split('/');
        const found = groups.find(({ name }) => name === group);
        const versions = found?.versions.map((known) => known.version) ?? [];
        cluster.expect(versions.includes(version!) ? 'there' : each, 'there');
        const list = await cluster.get(`/apis/${group}/${version}`);
        cluster.expect(list.groupVersion, `${group}/${version}`);
        const names = list.resources.map(({ name }: { name: string }) => name);
        cluster.expect(names.includes(resource) ? 'there' : each, 'there');
      }
    },
  },
];

const clientAccept = `${accept},application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json`;

interface GroupVersion {
  readonly groupVersion: string;
  readonly version: string;
}

interface Group {
  readonly name: string;
  readonly preferredVersion: GroupVersion;
  readonly versions: readonly GroupVersion[];
}

async function listGroups(cluster: ConformanceClient): Promise<readonly Group[]> {
  return (await cluster.get('/apis')).groups;
}

interface DiscoveredGroup {
  readonly metadata?: { readonly name?: string };
  readonly versions: readonly {
    readonly version: string;
    readonly resources?: readonly { readonly resource: string }[];
  }[];
}

/** All resources of one document: `apps/v1/deployments`. */
async function listResources(
  cluster: ConformanceClient,
  url: string,
  wanted = accept,
): Promise<string[]> {
  const { kind, items } = await cluster.request('GET', url, undefined, { accept: wanted });
  cluster.expect(kind, 'APIGroupDiscoveryList');
  return items.flatMap(({ metadata, versions }: DiscoveredGroup) =>
    versions.flatMap(({ version, resources = [] }) =>
      resources.map(({ resource }) => `${metadata?.name ?? ''}/${version}/${resource}`),
    ),
  );
}

function missingIn(found: readonly string[]): string[] {
  return expected.filter((each) => !found.includes(each));
}
