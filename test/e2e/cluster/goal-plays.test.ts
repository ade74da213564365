// Plays each goal's plays.sh with the real kubectl on a living cluster: honest ways must reach the goal, and shortcuts must not.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { clusterEnvironment } from '../../../bin/commands/cluster/environment.ts';
import { connectGoal } from '../../../bin/commands/cluster/goal/connect-goal.ts';
import { checkOnce } from '../../../bin/commands/cluster/goal/follow-goal.ts';
import { findMissingPrerequisites } from '../../../bin/commands/cluster/goal/prerequisites.ts';
import { course } from '../../../bin/testing/course-process.ts';
import { loadRules } from '../../../cluster/goals/engine/load-rules.ts';
import { readGoals } from '../../../cluster/goals/engine/read-goals.ts';
import { readPlays } from '../../../cluster/goals/engine/testing/read-plays.ts';
import { findCluster, getThrowawayCluster, setUpGoal } from '../../../cluster/index.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { nightly } from '../../support/nightly.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-plays-'));
const workspace = join(folder, 'my-cluster');
const clients = await findClients(newest);
/** Their first play of each kind runs each time. */
const few = ['clinic', 'archive'];
/** A shortcut must stay open for so many looks after the check has named it. */
const furtherLooks = 8;
const patiently = { timeout: 90_000, interval: 500 };
process.env.PATH = [clients && dirname(clients.kubectl), process.env.PATH].join(delimiter);

/** In an empty folder, with the goal's namespace as kubectl's own, and `course` as a command. */
async function runScript(script: string, goal: string, isThrowaway = false): Promise<void> {
  const root = isThrowaway ? (await getThrowawayCluster(workspace)).root : workspace;
  const cwd = mkdtempSync(join(folder, 'play-'));
  const cluster = clusterEnvironment((await findCluster(root))!);
  const functions = `kubectl() { command kubectl -n ${goal} "$@"; }
course() { (cd '${workspace}' && '${process.execPath}' '${builtFile('course.js')}' "$@"); }`;
  writeFileSync(join(cwd, 'play.sh'), `${functions}\n${script}`);
  const env = {
    ...cluster,
    HOME: join(folder, 'home'),
    HELM_NAMESPACE: goal,
    WORKSPACE: workspace,
    COURSE: courseRoot,
  };
  await execa('bash', ['-e', 'play.sh'], { cwd, env, stdin: 'ignore', timeout: 120_000 });
}

beforeAll(() => {
  mkdirSync(join(folder, 'home'));
  course(folder, ['init']);
  expect(course(workspace, ['cluster', 'up'])).toMatchObject({ code: 0, err: '' });
});
afterAll(async () => {
  await (await getThrowawayCluster(workspace)).remove();
  course(workspace, ['cluster', 'down']);
  rmSync(folder, { recursive: true, force: true });
});

for (const goal of readGoals(courseRoot)) {
  const plays = readPlays(goal.name);
  const lacking = await findMissingPrerequisites([goal]);
  if (lacking.length > 0) console.warn(`SKIPPED: the goal ${goal.name}, which needs ${lacking}`);

  describe.runIf(clients && lacking.length === 0 && plays.length > 0)(`${goal.name}:`, () => {
    for (const play of plays) {
      const { title, reaches, says = '', script } = play;
      const isFirst = plays.find((each) => each.reaches === reaches) === play;
      const options = few.includes(goal.name) && isFirst ? {} : nightly;

      it(`${reaches ? 'reaches' : 'misses'}: ${title}`, options, async () => {
        const rules = await loadRules(goal.name);
        const cluster = await setUpGoal(goal, rules, await connectGoal({ workspace }));
        const look = async () => (await checkOnce(() => rules.check(cluster))) ?? 'reached';
        expect(await look()).not.toBe('reached');
        await runScript(script, goal.name, goal.throwaway);
        if (reaches) return expect.poll(look, patiently).toBe('reached');
        let said = '';
        const hasJudged = async () => {
          said = await look();
          return said === 'reached' || said.includes(says) ? '' : said;
        };
        await expect.poll(hasJudged, patiently).toBe('');
        const isReached = async () => {
          if (said !== 'reached') said = await look();
          return said === 'reached';
        };
        // Whoever does not know the check yet cannot name its words, and has to wait longer.
        expect(await cluster.waitFor(isReached, says ? furtherLooks : 5 * furtherLooks)).toBe(
          false,
        );
        if (!says) console.info(`# says: ${said}`);
      });
    }
  });
}
