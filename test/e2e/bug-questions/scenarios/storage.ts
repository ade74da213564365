import { toWebRequest } from '../../../../cluster/client/backend.ts';
import type { Scenarios } from '../scenario.ts';
import { configMaps, type ScenarioCluster } from '../scenario-cluster.ts';

const watchRequest = /watch=true/;
const firstPage = /configmaps\?.*limit=1/;
const listPrices =
  'kubectl get configmaps -l menu --chunk-size=1 \\\n    -o custom-columns=NAME:.metadata.name,PRICE:.data.price';
const watchPrices =
  'kubectl get configmaps -l menu --watch-only \\\n    -o custom-columns=NAME:.metadata.name,PRICE:.data.price';

async function createMenu(cluster: ScenarioCluster, names: readonly string[]): Promise<void> {
  for (const name of names) await cluster.createConfigMap(name, { price: '1' }, { menu: 'yes' });
}

function priceRequest(name: string, price: number) {
  const body = { data: { price: String(price) } };
  return { web: toWebRequest('PATCH', `${configMaps}/${name}`, { token: 'you', body }) };
}

/** Changes prices so quickly that no watcher is drained in between. */
async function setPrices(
  cluster: ScenarioCluster,
  ...changes: (readonly [name: string, price: number])[]
): Promise<void> {
  const requests = changes.map(([name, price]) => priceRequest(name, price));
  await cluster.backend.callCoreConcurrently(requests, 'web');
}

export const storageScenarios: Scenarios = {
  'bug-two-editors': {
    async play(cluster, shell) {
      await cluster.createConfigMap('shop', { color: 'red' });
      await shell.run('kubectl get configmap shop -o yaml > copy.yaml');
      await shell.run(`kubectl patch configmap shop -p '{"data":{"tax":"19"}}'`);
      await shell.run('sed s/red/blue/ copy.yaml | kubectl replace -f -');
      await shell.run("kubectl get configmap shop -o jsonpath='{.data}'");
    },
  },

  'bug-watch-selector': {
    async play(cluster, shell) {
      const label = (name: string, tier: string) =>
        cluster.request('PATCH', `${configMaps}/${name}`, { metadata: { labels: { tier } } });
      await cluster.createConfigMap('cake', {}, { tier: 'gold' });
      await cluster.createConfigMap('tea', {}, { tier: 'basic' });
      await shell.run(
        'kubectl get configmaps -l tier=gold --watch \\\n    --output-watch-events --show-labels',
        {
          after: watchRequest,
          async act() {
            await label('tea', 'gold');
            await label('cake', 'basic');
            await cluster.request('DELETE', `${configMaps}/tea`);
          },
        },
      );
    },
  },

  'bug-paged-list': {
    async play(cluster, shell) {
      await createMenu(cluster, ['bread', 'cake', 'milk', 'tea']);
      await shell.run(listPrices, {
        after: firstPage,
        async act() {
          await setPrices(cluster, ['cake', 2]);
          await cluster.request('DELETE', `${configMaps}/milk`);
          await createMenu(cluster, ['soup']);
        },
      });
    },
  },

  'bug-list-after-compaction': {
    async play(cluster, shell) {
      await createMenu(cluster, ['bread', 'cake', 'milk', 'tea']);
      const { metadata } = await cluster.get(configMaps);
      const revision = Number(metadata.resourceVersion);
      await shell.run(`${listPrices} && echo OK`, {
        after: firstPage,
        async act() {
          await setPrices(cluster, ['milk', 2]);
          await cluster.backend.callCore({ etcd: { call: 'compact', revision } }, 'etcd');
        },
      });
    },
  },

  'bug-burst-of-changes': {
    async play(cluster, shell) {
      await createMenu(cluster, ['cake', 'tea']);
      await shell.run(watchPrices, {
        after: watchRequest,
        async act() {
          await setPrices(cluster, ['tea', 2], ['cake', 3], ['tea', 4]);
          await setPrices(cluster, ['cake', 5]);
        },
      });
    },
  },

  'bug-watch-and-compaction': {
    async play(cluster, shell) {
      await createMenu(cluster, ['tea']);
      const format = '{.type} {.object.data.price}{.object.reason}{"\\n"}';
      await shell.run(
        `kubectl get configmaps --watch-only --output-watch-events \\\n    -o jsonpath='${format}'`,
        {
          after: watchRequest,
          async act() {
            await setPrices(cluster, ['tea', 2]);
            await cluster.compact();
            await setPrices(cluster, ['tea', 3]);
            const { metadata } = await cluster.get(configMaps);
            const revision = Number(metadata.resourceVersion) + 1;
            await cluster.backend.exchange(
              [
                priceRequest('tea', 4),
                priceRequest('tea', 5),
                { etcd: { call: 'compact', revision } },
              ],
              [],
            );
            await setPrices(cluster, ['tea', 6]);
          },
        },
      );
    },
  },
};
