import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { describeBackOffs } from './back-offs.ts';
import { GoalHarness } from './testing/goal-harness.ts';
import { setUpGoal } from './testing/set-up-goal.ts';

const objects = ['Deployment', 'StatefulSet']
  .map(
    (kind) => `apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${kind.toLowerCase()} }
spec:
  selector: { matchLabels: { app: ${kind} } }
  template:
    metadata: { labels: { app: ${kind} } }
    spec: { serviceAccountName: miller, containers: [{ name: web, image: "web:1" }] }
`,
  )
  .join('---\n');

it('explains a back-off only once its cause is gone, with a command that ends it', async () => {
  const harness = new GoalHarness(await loadReferences());
  const cluster = await setUpGoal({ name: 'mill', objects }, { check: async () => '' }, harness);
  await harness.idle(5);
  expect(await describeBackOffs(cluster)).toEqual([]);

  await cluster.create('serviceaccounts', { metadata: { name: 'miller' } });
  await harness.advanceSeconds(1);
  expect((await describeBackOffs(cluster)).toSorted()).toEqual([
    expect.stringMatching(/up to \d+ more min.*-n mill rollout restart deployment deployment`/),
    expect.stringMatching(
      /up to \d+ more min.*-n mill annotate statefulset statefulset retry=\d+ /,
    ),
  ]);

  const metadata = { annotations: { retry: '1' } };
  await cluster.patch('statefulsets', 'statefulset', { metadata });
  await cluster.patch('deployments', 'deployment', { spec: { template: { metadata } } });
  await harness.advanceSeconds(5);
  expect(await cluster.list('pods')).toHaveLength(2);
  expect(await describeBackOffs(cluster)).toEqual([]);
});
