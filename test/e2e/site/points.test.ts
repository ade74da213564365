// The site grades, simulates and plays scenes as the command does.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { sanitizeSceneEvent } from '../../../bin/commands/scene/sanitize-scene-event.ts';
import { finaleId, loadScene, type SceneEvent } from '../../../cluster/index.ts';
import { playPassed, playUnfinished } from '../../../cluster/scenes/rehearse-scene.ts';
import { unfinishedFiles } from '../../../cluster/scenes/testing/unfinished-files.ts';
import { getStoryOwner } from '../../../cluster/story/story-owner.ts';
import { publicFiles, readCatalog } from '../../../exercises/catalog.ts';
import {
  applyMutant,
  readKillableMutants,
  readReferenceSource,
} from '../../../grader/engine/testing/exercises.ts';
import {
  courseRoot,
  listSimulationParts,
  openGrader,
  openSimulation,
  type ResultRecord,
  type SimulationFrame,
  type SimulationInput,
} from '../../../grader/index.ts';
import { nightly } from '../../support/nightly.ts';
import { type Browser, findProgram, type Tab } from './browsers/browser.ts';
import { chromium } from './browsers/chromium.ts';
import { firefox } from './browsers/firefox.ts';
import { SiteHost } from './site-host.ts';

type Files = Readonly<Record<string, string>>;

const scratch = mkdtempSync(join(tmpdir(), 'course-points-'));
const site = join(scratch, 'site');
const catalog = readCatalog(courseRoot);
const find = (id: string) => catalog.find((each) => each.id === id)!;
const story = getStoryOwner(courseRoot);
const warmUp = find('start/warm-up');
const needsInstall = find('apiserver/authentication');
/** These are in each run, and in Firefox. */
const few = [warmUp.id, 'etcd/mvcc-store', 'controllers/replicaset'];
const steps: SimulationInput[] = Array(5).fill({ do: 'step' });
/** Short, but longer than the second that a browser charges at most for one pause of a busy computer. */
const shortLimitMs = 1200;
const grader = await openGrader();

beforeAll(() => {
  const words = ['scripts/site.mjs', site, 'web/grading/testing/main.ts'];
  execFileSync(process.execPath, words, { cwd: courseRoot });
});

afterAll(async () => {
  await grader.close();
  rmSync(scratch, { recursive: true, force: true });
});

function writeWorkspace(files: Files): string {
  const root = mkdtempSync(join(scratch, 'workspace-'));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  return root;
}

function verdictOf({ status, points, groups, problem, tests }: ResultRecord) {
  const told = tests.map(({ id, status, at, output }) => ({ id, status, line: at?.line, output }));
  return { status, points, groups, problem: problem && [problem.kind, problem.at?.line], told };
}

/** A warm-up whose body begins in line 2. */
function warmUpWith(...body: string[]): Files {
  const head = 'export function chooseNode(nodes: { name: string; ready: boolean }[]) {';
  return { [warmUp.file]: [head, ...body, '}'].join('\n') };
}

for (const [kind, options, ids] of [
  [chromium, {}, [...catalog.map(({ id }) => id), story.id]],
  [firefox, nightly, few],
] as const) {
  const program = findProgram(kind);
  const tierOf = (id: string) => (few.includes(id) ? {} : nightly);

  describe.runIf(program)(`in ${kind.name}`, options, () => {
    let host: SiteHost;
    let browser: Browser;
    let tab: Tab;

    const call = (name: string, ...args: unknown[]) =>
      tab.read(`probe.${name}(...${JSON.stringify(args)})`);
    const grade = (...args: [id: string, files: Files, timeLimitMs?: number]) =>
      call('grade', ...args) as Promise<ResultRecord>;
    const play = (id: string, files: Files) =>
      call('play', id, files, steps) as Promise<SimulationFrame[]>;

    async function gradeInBoth(id: string, files: Files): Promise<ResultRecord> {
      const record = await grade(id, files);
      const installed = await grader.grade({ exercise: find(id), root: writeWorkspace(files) });
      expect(verdictOf(record)).toEqual(verdictOf(installed));
      return record;
    }

    async function playInBoth(id: string, files: Files): Promise<SimulationFrame[]> {
      const exercises = catalog.filter(({ file }) => file in files).map((each) => each.id);
      const own = { root: writeWorkspace(files), exercises };
      const installed = await openSimulation({ owner: find(id) ?? story, catalog, own });
      const moments = await installed.begin(1, steps).finally(() => installed.close());
      expect(await play(id, files)).toEqual(JSON.parse(JSON.stringify(moments)));
      return moments;
    }

    /** The first two events of the page say what it is doing. */
    async function watchInBoth(id: string, files: Files): Promise<SceneEvent[]> {
      const events = ((await call('watch', id, files)) as SceneEvent[]).slice(2);
      const play = /^Your code runs/.test(Object(events[0]).text) ? playPassed : playUnfinished;
      const installed = await play(await loadScene(id), writeWorkspace(files));
      expect(events).toEqual(installed.map(sanitizeSceneEvent));
      return events;
    }

    beforeAll(async () => {
      host = await SiteHost.start(site);
      const folder = join(scratch, kind.name);
      browser = await kind.start(program!, { folder, proxyPort: host.port });
      tab = await browser.openTab();
      await tab.goTo(`${host.addressOf('points')}workbench.html`);
      await vi.waitUntil(() => tab.read("'probe' in globalThis"), { timeout: 30_000 });
    });

    afterAll(async () => {
      await browser?.close();
      host?.close();
    });

    for (const exercise of catalog.filter(
      (each) => each !== needsInstall && ids.includes(each.id),
    )) {
      const { id, file, dir } = exercise;

      it(`gives the points of the command in ${id}`, tierOf(id), async () => {
        const passed = await gradeInBoth(id, { [file]: readReferenceSource(exercise) });
        expect(passed).toMatchObject({ status: 'passed', sandbox: 'browser' });
        const stub = readFileSync(join(dir, publicFiles.stub), 'utf8');
        const [mutant] = await readKillableMutants(exercise);
        for (const text of [stub, applyMutant(exercise, mutant!)])
          expect((await gradeInBoth(id, { [file]: text })).points).toBeLessThan(passed.points);
      });
    }

    for (const id of ids.filter((each) => listSimulationParts(each).length > 0))
      it(`plays ${id} with references and with the learner's file`, tierOf(id), async () => {
        const part = find(listSimulationParts(id)[0]!);
        expect((await playInBoth(id, {})).length).toBeGreaterThan(1);
        await playInBoth(id, { [part.file]: readReferenceSource(part) });
      });

    for (const id of [...catalog.filter((each) => each.hasScene).map(({ id }) => id), finaleId])
      it(`plays the scene ${id} with files that pass`, id === finaleId ? {} : nightly, async () => {
        const exercises = Object.keys((await loadScene(id)).listens).map(find);
        const files = Object.fromEntries(
          exercises.map((each) => [each.file, readReferenceSource(each)]),
        );
        const events = await watchInBoth(id, files);
        expect(events.at(-1)).toMatchObject({ ok: true });
        expect(JSON.stringify(events)).not.toMatch(/\breal\b/);
      });

    for (const { id, name, write, ends } of unfinishedFiles.filter(({ id }) => ids.includes(id))) {
      const tier = id === 'controllers/replicaset' && name === 'step 1' ? {} : nightly;
      it(`plays the scene ${id} with ${name}`, tier, async () => {
        const files = { [find(id).file]: await write(id) };
        // Each compiler and each browser has words of its own for these.
        if (!['a syntax error', 'a throw'].includes(name))
          return void (await watchInBoth(id, files));
        const { text } = Object(((await call('watch', id, files)) as SceneEvent[]).at(-1));
        const line = Number(/line (\d+)/.exec(text)?.[1]);
        expect(`${text} ${files[find(id).file]!.split('\n')[line - 1]?.trim()}`).toMatch(ends);
      });
    }

    it('says which exercise needs the installed course', async () => {
      const record = await grade(needsInstall.id, {
        [needsInstall.file]: readReferenceSource(needsInstall),
      });
      expect(record.status).toBe('not-gradable');
      expect(record.problem?.message).toContain('installed course');
    });

    it('narrows results to the types of the stub', async () => {
      const store = find('etcd/mvcc-store');
      const text = readReferenceSource(store).replace('modRevision: revision,', '$& mine: 1,');
      expect(text).not.toBe(readReferenceSource(store));
      expect((await gradeInBoth(store.id, { [store.file]: text })).status).toBe('passed');
    });

    it.each([
      [
        'an error',
        warmUpWith("console.log('a', 1);", 'for (const n of [1]) (null as any).x(n);'),
        3,
      ],
      ['a syntax error', warmUpWith('', '', 'return (;'), 4],
      ['a missing file', warmUpWith('return x;', "} import { x } from './x.ts'; {"), 3],
    ])('tells the line of %s', async (_, files, line) => {
      const { problem, tests } = await gradeInBoth(warmUp.id, files);
      expect((problem ?? tests[0]!).at?.line).toBe(line);
    });

    it('follows imports', async () => {
      const files = {
        [warmUp.file]: "export { chooseNode } from '../lib/a.ts';",
        'lib/a.ts': "export * from './b';",
        'lib/b.ts': readReferenceSource(warmUp),
      };
      expect((await gradeInBoth(warmUp.id, files)).status).toBe('passed');
    });

    it.each([
      'while (true) {}',
      'do { try { for (;;); } catch {} } while (true);',
      'again: for (;;) if (nodes) continue again; else break;',
    ])('ends the loop %s, with its test, line and output', async (loop) => {
      const record = await grade(warmUp.id, warmUpWith("console.log('here');", loop), shortLimitMs);
      expect(record.status).toBe('timed-out');
      const told = { status: 'timed-out', at: { line: 3 }, output: 'here\n' };
      expect(record.tests[0]).toMatchObject(told);
    });

    it('ends what is endless without a loop, and goes on with the other tests', async () => {
      const endless = 'const f = (n: number): number => (n ? f(n - 1) + f(n - 1) : 1);';
      const text = `${readReferenceSource(warmUp).replace(/^ {2}const ready/m, 'if (nodes.length === 0) f(99);\n$&')}\n${endless}`;
      const { status, tests, points } = await grade(
        warmUp.id,
        { [warmUp.file]: text },
        shortLimitMs,
      );
      expect(status).toBe('timed-out');
      expect(tests[0]!.status).toBe('passed');
      expect(points).toBeGreaterThan(0);
    });

    it('ends a simulation in which the file throws or loops', async () => {
      const thrown = await playInBoth(warmUp.id, warmUpWith("} throw new Error('no'); {"));
      expect(thrown.at(-1)!.sentences.at(-1)).toBe(`This happened in ${warmUp.file}, line 2.`);
      const looped = await play(warmUp.id, warmUpWith('for (;;);'));
      expect(looped.at(-1)!.sentences.join()).toContain('your code timed out');
    });
  });
}
