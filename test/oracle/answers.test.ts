import { expect, it } from 'vitest';
import { loadReferences } from '../../cluster/client/load-references.ts';
import type { Difference } from './compare.ts';
import { compareSubject } from './compare-subject.ts';
import { openCourseServer } from './course-server.ts';
import { explains, readMeant } from './meant.ts';
import { formatDifferences } from './report.ts';
import { listSubjects, readSubject } from './subject.ts';

const parts = await loadReferences();
const meant = readMeant();
const found = new Map<string, Promise<Difference[]>>();

function findDifferences(name: string): Promise<Difference[]> {
  const differences = found.get(name) ?? compareSubject(openCourseServer(parts), readSubject(name));
  found.set(name, differences);
  return differences;
}

it.each(listSubjects())('answers about %s as the real apiserver does', async (name) => {
  const differences = await findDifferences(name);
  const open = differences.filter((each) => !meant.some((entry) => explains(entry, each)));
  expect(formatDifferences(open, 5)).toBe('');
});

it('has each difference that is listed as meant', async () => {
  const all = (await Promise.all(listSubjects().map(findDifferences))).flat();
  const outdated = meant.filter((entry) => !all.some((each) => explains(entry, each)));
  expect(outdated.map(({ why }) => why)).toEqual([]);
});
