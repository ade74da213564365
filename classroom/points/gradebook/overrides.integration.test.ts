import { beforeEach, describe, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { CourseClass } from '../../commands/class.ts';
import { applyMarkRequest } from '../../commands/marking/apply-mark-request.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { catalog } from '../../testing/student-repository.ts';
import { writeFiles } from '../../testing/write-archives.ts';
import type { SetPointsOptions } from '../adjustments/set-points.ts';

const exercise = 'scheduler/taints-tolerations';
const request = { learner: 'ada', exercise, reason: 'Style' };
const onPage = { ...request, do: 'points', group: null, was: null } as const;

let dir: string;
let course: CourseClass;

beforeEach(async () => {
  dir = createTempDir('scales in ');
  writeFiles(dir, { [`ada/${exercise}.ts`]: 'work;', 'ada/start/warm-up.ts': 'work;' });
  course = await CourseClass.openOrCreate(createTempDir('scales out '), catalog);
  return () => course.close();
});

/** Null removes the exercise. `groups` changes what its test groups are worth. */
async function setWorth(worth: number | null, groups: object = {}): Promise<void> {
  const exercises = { ...(worth !== null && { [exercise]: worth }), 'start/warm-up': 10 };
  const changed = catalog.map((one) =>
    one.id === exercise ? { ...one, points: { ...one.points, ...groups } } : one,
  );
  await course.enroll(dir, parseAssignment(JSON.stringify({ exercises }), 'a', changed), null);
}

async function readGrade(): Promise<number | string> {
  const { rows, questions } = await course.gradebook();
  const { held, points } = rows[0]!.cells[0]!;
  return held ? questions[0]!.text.replace(/.*\? /, '') : points;
}

describe('manual points when the worth changes', () => {
  it.each<[string, number, Partial<SetPointsOptions>, (number | null)[], number | string]>([
    ['a percentage follows', 10, { points: 80, unit: 'percent' }, [40], 32],
    ["a share isn't rounded twice", 1, { points: 100 / 3, unit: 'percent' }, [30], 10],
    ['a share survives a worth of 0', 0, { points: 80, unit: 'percent' }, [10], 8],
    ['a bonus share follows', 10, { points: 120, unit: 'percent', bonus: true }, [5], 6],
    ['a group follows', 10, { points: 10, group: 'Score' }, [40], 4],
    ['a zero stays', 10, { points: 0 }, [40], 0],
    ['points return with their worth', 10, { points: 8 }, [40, null, 10], 8],
    ['points wait', 10, { points: 8 }, [5], "You gave 8 of 10, but it's now worth 5."],
    ['points wait at 0', 10, { points: 8 }, [0], "You gave 8 of 10, but it's now worth 0."],
    ['a bonus waits', 0, { points: 3, bonus: true }, [5], "You gave 3 of 0, but it's now worth 5."],
    ['a zero bonus waits', 0, { points: 0 }, [5], "You gave 0 of 0, but it's now worth 5."],
    [
      'they wait after a gap',
      10,
      { points: 8 },
      [null, 9],
      "You gave 8 of 10, but it's now worth 9.",
    ],
  ])('%s', async (_, worth, options, later, expected) => {
    await setWorth(worth);
    await course.override({ ...request, points: null, ...options });
    for (const next of later) await setWorth(next);
    expect(await readGrade()).toBe(expected);
  });

  it('follows or waits if a test group is worth more', async () => {
    await setWorth(10);
    await course.override({ ...request, group: 'Score', points: 50, unit: 'percent' });
    await setWorth(10, { Score: 40 });
    expect((await course.gradebook()).rows[0]!.cells[0]!.groups[0]!.points).toBe(20);
    await course.override({ ...request, group: 'Score', points: 30 });
    await setWorth(10);
    expect(await readGrade()).toBe("You gave 30 of 40, but it's now worth 20.");
  });

  it('offers commands that keep the rest of the mark, and stops asking once it is set', async () => {
    await setWorth(10);
    await course.override({ ...request, points: 8, latePenalty: false });
    await setWorth(5);
    const { remedy } = (await course.gradebook()).questions[0]!;
    expect(remedy).toContain(`ada ${exercise} 8/10 --reason Style --no-late-penalty --out`);
    expect(remedy).toContain(`ada ${exercise} 8 --reason Style --bonus --no-late-penalty --out`);
    await applyMarkRequest(course, { ...onPage, points: 4 });
    expect(await readGrade()).toBe(4);
    expect((await course.history()).at(-1)!.text).toContain('from 8 of 10 to 4');
  });

  it("keeps an older release's points until the worth changes", async () => {
    await setWorth(10);
    await course.store.data.adjustments.append('overrides', { ...request, points: 8 });
    expect(await readGrade()).toBe(8);
    await setWorth(40);
    expect(await readGrade()).toBe("You gave 8 of 10, but it's now worth 40.");
  });

  it("asks about an older release's points for an exercise that it had removed", async () => {
    await setWorth(null);
    await course.store.data.adjustments.append('overrides', { ...request, points: 8 });
    await setWorth(40);
    expect(await readGrade()).toBe("You gave 8, but it's now worth 40.");
  });
});

describe('the marking page', () => {
  it('keeps a percentage if only its reason is edited', async () => {
    await setWorth(10);
    await course.override({ ...request, points: 80, unit: 'percent' });
    await applyMarkRequest(course, { ...onPage, points: 8, was: 8, reason: 'Names' });
    await setWorth(40);
    expect(await readGrade()).toBe(32);
  });

  it('rejects points from a page that shows another maximum', async () => {
    await setWorth(40);
    const saving = applyMarkRequest(course, { ...onPage, points: 8, of: 10 });
    await expect(saving).rejects.toThrow('now worth 40 points, not 10');
  });

  it("doesn't take a group's 0 of 0 for full points", async () => {
    await setWorth(0);
    const saving = applyMarkRequest(course, { ...onPage, group: 'Score', points: 0 });
    await expect(saving).rejects.toThrow('is worth 0 points');
  });
});
