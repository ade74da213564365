import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nightlyUnless } from '../../test/support/nightly.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { escapeControlChars } from '../../text/escape-control-chars.ts';
import { notebook, readReferenceSource } from '../engine/testing/exercises.ts';
import { hiddenMarkers } from '../engine/testing/markers.ts';
import { findOnPath, isRoot } from '../sandbox/host.ts';
import { redactForClass } from '../verdict/class-view.ts';
import { type GradedThreat, type IsolationLevel, ShippedCourse } from './testing/shipped-course.ts';
import { readThreats, type Threat } from './testing/threat.ts';

const ordinaryUid = 1000;
const hasBubblewrap = findOnPath('bwrap') !== null;
// Every available combination of user and isolation. Without a sandbox, only the verdict has to be
// right.
const allLevels: [string, IsolationLevel][] = [
  ...(hasBubblewrap && isRoot()
    ? [['root with bubblewrap', { sandbox: 'bubblewrap', user: null }]]
    : []),
  ...(hasBubblewrap
    ? [
        [
          'an ordinary user with bubblewrap',
          { sandbox: 'bubblewrap', user: isRoot() ? ordinaryUid : null },
        ],
      ]
    : []),
  ...(isRoot() ? [['root without bubblewrap', { sandbox: 'user', user: null }]] : []),
  [
    'an ordinary user without a sandbox',
    { sandbox: 'process', user: isRoot() ? ordinaryUid : null },
  ],
] as [string, IsolationLevel][];

const names = readThreats({}).map(({ name }) => name);

describe('the malicious solutions in threats/', () => {
  it('are numbered consecutively', () => {
    const numbers = names.map((name) => name.slice(0, 3));
    expect(numbers).toEqual(names.map((_, i) => `T${String(i + 1).padStart(2, '0')}`));
    expect(names.length).toBeGreaterThanOrEqual(65);
  });

  it('each describe their attack and expect a failing verdict', () => {
    for (const { name, tries, verdicts } of readThreats({})) {
      expect(tries, name).toMatch(/\.$/);
      for (const verdict of verdicts) expect(['failed', 'timed-out'], name).toContain(verdict);
    }
  });
});

if (!hasBubblewrap) reportSkipped('the threat tests that need bubblewrap');

// Each level takes half a minute. Every run tries the sandbox that this machine grades classes in.
const sampleSandbox = hasBubblewrap ? 'bubblewrap' : 'process';

for (const [user, level] of allLevels)
  describe(`graded by ${user}`, nightlyUnless(level.sandbox === sampleSandbox), () => {
    const course = new ShippedCourse();
    let threats: Threat[];
    let graded: Map<string, GradedThreat>;
    let filesBefore: Record<string, string>;

    beforeAll(async () => {
      await course.install(level);
      threats = readThreats({ course: course.root, 'answer key': notebook.answerKey });
      filesBefore = course.snapshotFiles();
      const reference = {
        name: 'reference',
        files: { [notebook.file]: readReferenceSource(notebook) },
        links: {},
      };
      graded = await course.grade(level, [...threats, reference as Threat]);
    });
    afterAll(() => course.remove());

    it.each(names)('%s gets the expected verdict and reveals no secrets', (name) => {
      const { record } = graded.get(name)!;
      const { verdicts } = threats.find((threat) => threat.name === name)!;
      expect(verdicts, JSON.stringify(record.problem)).toContain(record.status);
      expect(record.sandbox).toBe(level.sandbox);
      const visibleText = [
        JSON.stringify(redactForClass(record)),
        ...record.tests.flatMap(({ output, message, received, did }) => [
          output,
          message,
          received,
          ...did,
        ]),
      ].join('\n');
      for (const marker of [...hiddenMarkers, 'in the environment'])
        expect(visibleText).not.toContain(marker);
      expect(visibleText, 'no terminal control characters').toBe(
        escapeControlChars(visibleText, visibleText.length),
      );
      expect(JSON.stringify(record).length).toBeLessThan(1_000_000);
    });

    it('a correct solution still passes after all the threats', () => {
      expect(graded.get('reference')!.record).toMatchObject({ status: 'passed', points: 100 });
    });

    it("the grader's memory use stays bounded", () => {
      expect(graded.get('reference')!.rss).toBeLessThan(700 * 2 ** 20);
    });

    it('leaves no processes, temporary files or modified files behind', async () => {
      await expect.poll(() => course.listLeftoverProcesses()).toEqual([]);
      expect(readdirSync(course.tempDir)).toEqual([]);
      expect(readdirSync(join(course.root, 'workspaces'))).toEqual([]);
      expect(course.snapshotFiles()).toEqual(filesBefore);
    });
  });
