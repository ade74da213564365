// Grades operators that pass their exercise, and then applies this goal's model solution with them.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { websiteResource } from 'course/kit';
import { afterAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readCatalog } from '../../../exercises/index.ts';
import { Grader } from '../../../grader/engine/grader.ts';
import { courseRoot, listAdvice } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { nightlyUnless } from '../../../test/support/nightly.ts';
import { loadReferences } from '../../client/load-references.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import { recordCalls } from '../engine/decisions.ts';
import { loadRules } from '../engine/load-rules.ts';
import { readGoals } from '../engine/read-goals.ts';
import { GoalHarness } from '../engine/testing/goal-harness.ts';
import { setUpGoal } from '../engine/testing/set-up-goal.ts';
import { findObject } from './ownership.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'controllers/operator')!;
const florist = readGoals(courseRoot).find(({ name }) => name === 'florist')!;
const rules = await loadRules('florist');
const websitesUrl = resourceUrl(websiteResource, 'florist');
const grader = Grader.open();

afterAll(() => grader.close());

/** Writes the reference solution with one change, and returns its directory. */
function writeOperator(find: string, replace: string): string {
  const root = createTempDir('operator-');
  const source = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
  expect(source).toContain(find);
  writeFileSync(join(root, 'operator.ts'), source.replace(find, replace));
  return root;
}

async function gradeAdvice(root: string, file: string): Promise<string[]> {
  const record = await grader.grade({ exercise, root, file, owner: 'author' });
  expect([record.status, record.points]).toEqual(['passed', 100]);
  return listAdvice(record);
}

async function start(path: string) {
  const parts = { ...(await loadReferences()), [exercise.id]: await import(path) };
  const harness = new GoalHarness(parts, [exercise.id]);
  const cluster = await setUpGoal(florist, rules, harness);
  const patch = (name: string, body: object) =>
    cluster.request({ method: 'PATCH', url: `${websitesUrl}/${name}`, body });
  // A simulated machine has every tag of an image, so misspell its name as well.
  await patch('tulips', { spec: { image: 'ngnix:1.72' } });
  await harness.advanceSeconds(5);
  /** Checks for a while, and returns the last problem. */
  async function check(): Promise<string | undefined> {
    await cluster.waitFor(async () => (await rules.check(cluster)) === undefined, 40);
    return rules.check(cluster);
  }
  async function solve(): Promise<string | undefined> {
    const shop = { apiVersion: 'florist.example/v1', kind: 'Shop', name: 'downtown' };
    const { uid } = (await findObject(cluster, shop))!.metadata;
    const backup = (await cluster.get('configmaps', 'backup'))!.data!.roses!;
    const body = parse(backup.replace(/uid: .*/, `uid: ${uid}`));
    if (!(await patch('roses', body)))
      await cluster.request({ method: 'POST', url: websitesUrl, body });
    await patch('tulips', { spec: { image: 'nginx:1.27' } });
    return check();
  }
  return { cluster, patch, check, solve };
}

const dropsOwners = {
  mistake: 'drops owner references',
  find: '{ ...site.metadata, finalizers }',
  replace: '{ ...site.metadata, ownerReferences: undefined, finalizers }',
  advice: /keep its owner references.*Rule 9: The operator changed the owner references/,
  says: /wouldn't go away.*\n.*your `controllers\/operator.ts` updated the Website `tulips` and left out its owner references.*--restart/,
};

it.each([
  dropsOwners,
  {
    mistake: 'skips a Website that has an owner',
    find: '    if (!site) return;',
    replace: '    if (!site || site.metadata.ownerReferences) return;',
    advice: /Run it like any other.*Rule 1: /,
    says: /waiting for your `controllers\/operator.ts` to give it a Deployment/,
  },
  {
    mistake: 'keeps the image until the rollout has finished',
    find: '    if (contains(found, wanted)) return found;',
    replace: `    if (contains(found, wanted)) return found;
    const { spec, status } = found as Stored<Deployment>;
    if (spec?.replicas === site.spec.replicas && (status?.replicas ?? 0) > (status?.availableReplicas ?? 0)) return found;`,
    advice: /apply a new image without waiting.*The image of/,
    says: /`tulips` isn't Ready.*`controllers\/operator.ts` to give it a Deployment with the image `nginx:1.27`/,
  },
])(
  'an operator that $mistake passes with advice, and the goal names its file',
  async ({ find, replace, advice, says }) => {
    const root = writeOperator(find, replace);
    expect(await gradeAdvice(root, 'operator.ts')).toEqual([expect.stringMatching(advice)]);
    const { solve } = await start(join(root, 'operator.ts'));
    expect(await solve()).toMatch(says);
  },
);

it('the second stage explains dropped owner references too', async () => {
  const root = writeOperator(dropsOwners.find, dropsOwners.replace);
  const { cluster } = await start(join(root, 'operator.ts'));
  const { prepare, check, decisions } = rules.laterStages![0]!;
  await recordCalls(cluster, decisions);
  await prepare!(cluster, () => {});
  expect(await check(cluster)).toContain('updated the Website `hearts` and left out its owner');
});

it("doesn't blame the operator for owner references that the learner removed", async () => {
  const { patch, check, solve } = await start(join(exercise.answerKey, 'reference.ts'));
  await solve();
  await patch('tulips', { metadata: { ownerReferences: null } });
  expect(await check()).toBe("The Website `tulips` wouldn't go away with the Shop.");
});

describe('a correct operator', () => {
  const others = ['accepted', 'released'].flatMap((folder) =>
    readdirSync(join(exercise.answerKey, folder)).map((file) => `${folder}/${file}`),
  );
  for (const file of ['reference.ts', ...others])
    it(
      `${file} gets none of this advice, and works with the model solution`,
      nightlyUnless(file === 'reference.ts'),
      async () => {
        expect((await gradeAdvice(exercise.answerKey, file)).join()).not.toMatch(/owner|rollout/);
        const { solve } = await start(join(exercise.answerKey, file));
        expect(await solve()).toBeUndefined();
      },
    );
});
