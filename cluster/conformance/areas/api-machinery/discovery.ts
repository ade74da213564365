import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { createCrd, permissiveSchema } from './crds.ts';

const prefix = 'AggregatedDiscovery should support';
const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** One resource from each API group that every cluster has. */
const expectedResources = [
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
    name: `${prefix} raw aggregated discovery endpoint Accept headers`,
    async run(cluster) {
      const found = await listResources(cluster, '/apis');
      cluster.expect(findMissingResources(found), []);
      cluster.expect((await listResources(cluster, '/api')).includes('/v1/namespaces'), true);
    },
  },
  {
    name: `${prefix} raw aggregated discovery request for CRDs`,
    async run(cluster) {
      const { group, plural } = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      const isListed = async () =>
        (await listResources(cluster, '/apis')).includes(`${group}/v1/${plural}`);
      await cluster.eventually(isListed, true);
    },
  },
  {
    name: `${prefix} aggregated discovery interface`,
    async run(cluster) {
      // client-go lists the formats that it supports, and gets the first one that the server
      // offers.
      const found = await listResources(cluster, '/apis', clientGoAccept);
      cluster.expect(findMissingResources(found), []);
    },
  },
  {
    name: `${prefix} aggregated discovery interface for CRDs`,
    async run(cluster) {
      const { group, plural } = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      const isListed = async () =>
        (await listResources(cluster, '/apis', clientGoAccept)).includes(`${group}/v1/${plural}`);
      await cluster.eventually(isListed, true);
    },
  },
  {
    name: 'Discovery should validate PreferredVersion for each APIGroup',
    async run(cluster) {
      // Ignore the groups that other checks create and delete concurrently.
      const groups = (await listGroups(cluster)).filter(
        ({ name }) => !name.endsWith('.example.com'),
      );
      for (const { name, preferredVersion, versions } of groups) {
        const apiGroup = await cluster.get(`/apis/${name}`);
        cluster.expect(apiGroup.preferredVersion, preferredVersion);
        const groupVersions = versions.map(({ groupVersion }) => groupVersion);
        cluster.expect(groupVersions.includes(preferredVersion.groupVersion), true);
      }
    },
  },
  {
    name: 'Discovery should locate the groupVersion and a resource within each APIGroup',
    async run(cluster) {
      const groups = await listGroups(cluster);
      for (const path of expectedResources) {
        const [group, version, resource] = path.split('/');
        const found = groups.find(({ name }) => name === group);
        const versions = found?.versions.map((entry) => entry.version) ?? [];
        cluster.expect(versions.includes(version!) ? 'there' : path, 'there');
        const list = await cluster.get(`/apis/${group}/${version}`);
        cluster.expect(list.groupVersion, `${group}/${version}`);
        const names = list.resources.map(({ name }: { name: string }) => name);
        cluster.expect(names.includes(resource) ? 'there' : path, 'there');
      }
    },
  },
];

const clientGoAccept = `${accept},application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json`;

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

/** Lists all resources in an aggregated discovery document, in the form `apps/v1/deployments`. */
async function listResources(
  cluster: ConformanceClient,
  url: string,
  acceptHeader = accept,
): Promise<string[]> {
  const { kind, items } = await cluster.request('GET', url, undefined, { accept: acceptHeader });
  cluster.expect(kind, 'APIGroupDiscoveryList');
  return items.flatMap(({ metadata, versions }: DiscoveredGroup) =>
    versions.flatMap(({ version, resources = [] }) =>
      resources.map(({ resource }) => `${metadata?.name ?? ''}/${version}/${resource}`),
    ),
  );
}

function findMissingResources(listed: readonly string[]): string[] {
  return expectedResources.filter((path) => !listed.includes(path));
}
