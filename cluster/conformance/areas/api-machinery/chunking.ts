import type { KubernetesList } from 'course/kit';
import { nameOf } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';

const suspect = 'apiserver/registry';
const templateCount = 40;
const limit = 17;
const names = Array.from(
  { length: templateCount },
  (_, i) => `template-${String(i).padStart(4, '0')}`,
);

/** Checks for paginated lists. Upstream: test/e2e/apimachinery/chunking.go, with fewer objects. */
export const chunkingChecks: readonly ConformanceCheck[] = [
  {
    name: 'Servers with support for API chunking should return chunks of results for list calls',
    suspect,
    async run(cluster) {
      await createTemplates(cluster);
      const first = await expectPage(cluster, '', 0);
      const second = await expectPage(cluster, first.continue!, limit);
      const last = await expectPage(cluster, second.continue!, 2 * limit);
      const versions = [first, second, last].map(({ resourceVersion }) => resourceVersion);
      cluster.expect(new Set(versions).size, 1);
      const all = await cluster.get(`${cluster.url('podtemplates')}?limit=${templateCount + 1}`);
      cluster.expect(all.items.length, templateCount);
    },
  },
  {
    name: 'Servers with support for API chunking should support continue listing from the last key if the original version has been compacted away, though the list is inconsistent',
    suspect,
    serial: true,
    async run(cluster) {
      await createTemplates(cluster);
      const first = await expectPage(cluster, '', 0);
      const labelPatch = { metadata: { labels: { changed: 'yes' } } };
      const { metadata } = await cluster.request('PATCH', templateUrl(cluster), labelPatch);
      await cluster.compact(Number(metadata.resourceVersion));
      const expired = await cluster.send('GET', pageUrl(cluster, first.continue!));
      cluster.expect(expired.status, 410);
      const second = await expectPage(cluster, expired.body.metadata.continue, limit);
      cluster.expect(second.resourceVersion === first.resourceVersion, false);
      const last = await expectPage(cluster, second.continue!, 2 * limit);
      cluster.expect(last.resourceVersion, second.resourceVersion);
    },
  },
];

async function createTemplates(cluster: ConformanceClient): Promise<void> {
  const template = { spec: { containers: [{ name: 'main', image: 'nginx' }] } };
  for (const name of names) await cluster.create('podtemplates', { metadata: { name }, template });
}

function templateUrl(cluster: ConformanceClient): string {
  return cluster.url('podtemplates', names[0]);
}

function pageUrl(cluster: ConformanceClient, token: string): string {
  const query = new URLSearchParams({ limit: `${limit}`, continue: token });
  return `${cluster.url('podtemplates')}?${query}`;
}

/** Fetches a page and verifies that it starts at index `start`. Returns the list's metadata. */
async function expectPage(
  cluster: ConformanceClient,
  token: string,
  start: number,
): Promise<KubernetesList['metadata']> {
  const { items, metadata } = await cluster.get(pageUrl(cluster, token));
  const end = start + limit;
  cluster.expect(items.map(nameOf), names.slice(start, end));
  cluster.expect(
    metadata.remainingItemCount,
    end < templateCount ? templateCount - end : undefined,
  );
  cluster.expect(Boolean(metadata.continue), end < templateCount);
  return metadata;
}
