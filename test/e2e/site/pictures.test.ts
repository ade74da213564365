// Lays out recorded frames in the site's pages, and checks their geometry.
import { build } from 'esbuild';
import { beforeAll, expect, it } from 'vitest';
import { browserShimsPlugin } from '../../../web/browser-shims.ts';
import { nightly, nightlyUnless } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import type * as Inspector from './pictures/inspect-pictures.ts';
import { recordPlayground, recordScene, recordSimulation } from './pictures/record-frames.ts';
import type { Visitor } from './visitor.ts';

const lesson = 'lessons/course/the-whole/';
/** The simulations that are drawn, and how many frames of each to check. */
const simulations = [
  ['course/story', 400],
  ['start/warm-up', 20],
  ['scheduler/node-resources-fit', 40],
  ['scheduler/device-allocation', 40],
  ['scheduler/gang-scheduling', 40],
  ['etcd/mvcc-store', 40],
  ['etcd/raft-log-replication', 60],
  ['apiserver/registry', 40],
  ['kubelet/compute-pod-actions', 40],
  ['proxy/service-proxy', 40],
  ['proxy/nftables', 40],
  ['controllers/leader-election', 40],
  ['addons/cluster-dns', 40],
  ['addons/horizontal-pod-autoscaler', 40],
  ['addons/ingress-router', 40],
  ['addons/log-collector', 40],
  ['apiserver/flow-control', 40],
  ['apiserver/request-info', 40],
  ['controllers/deployment-rollout', 40],
  ['controllers/garbage-collector', 40],
  ['controllers/informer-workqueue', 40],
  ['controllers/job', 40],
  ['controllers/node-lifecycle', 40],
  ['controllers/operator', 40],
  ['controllers/pv-binder', 40],
  ['controllers/replicaset', 40],
  ['controllers/statefulset', 40],
  ['kubelet/image-store', 40],
  ['proxy/network-policy', 40],
  ['scheduler/taints-tolerations', 40],
] as const;
let inspector: string;

beforeAll(async () => {
  const { outputFiles } = await build({
    entryPoints: ['test/e2e/site/pictures/inspect-pictures.ts'],
    bundle: true,
    write: false,
    globalName: 'inspector',
    plugins: [browserShimsPlugin],
  });
  inspector = outputFiles[0]!.text;
});

async function expectNoProblems<Name extends keyof typeof Inspector>(
  { tab }: Visitor,
  name: Name,
  ...args: Parameters<(typeof Inspector)[Name]>
): Promise<void> {
  expect(args[1]).not.toHaveLength(0);
  await expect
    .poll(() => tab.evaluate('document.readyState'), { timeout: 90_000 })
    .toBe('complete');
  for (const width of [390, 1366]) {
    await tab.resize(width, 800);
    const script = `(() => { ${inspector}; return inspector.${name}(...${JSON.stringify(args)}) })()`;
    expect(await tab.evaluate(script), `at ${width} px`).toEqual([]);
  }
}

describeInBrowsers((context) => {
  for (const [id, length] of simulations)
    it(
      `draws the simulation of ${id} with nothing crossed or cut off`,
      nightlyUnless(id === 'course/story'),
      async () => {
        const frames = await recordSimulation(id, length);
        expect(frames.filter(({ cluster, panels }) => !cluster && !panels)).toEqual([]);
        const visitor = await context.visit('pictures', lesson);
        await expectNoProblems(visitor, 'inspectFrames', '.simulation-picture', frames);
        expect(await visitor.listA11yViolations()).toEqual([]);
      },
    );

  it.each(['start/warm-up', 'etcd/watch', 'kubelet/compute-pod-actions'])(
    'draws the scene of %s with nothing crossed or cut off',
    nightly,
    async (id) => {
      const frames = (await recordScene(id)).map((cluster) => ({ cluster, picture: [] }));
      const visitor = await context.visit('pictures', lesson);
      await expectNoProblems(visitor, 'inspectFrames', '.simulation-picture', frames);
    },
  );

  it("draws the front page's cluster with nothing crossed or cut off", async () => {
    const pictures = await recordPlayground([
      ...([1, 1, 1, 1, 1, -1] as const).map((by) => ({ do: 'scale', by }) as const),
      ...[1, 2, 3, 2].map((number) => ({ do: 'switch', node: `node-${number}` }) as const),
    ]);
    await expectNoProblems(
      await context.visit('pictures'),
      'inspectInteractive',
      '#picture',
      pictures,
    );
  });
});
