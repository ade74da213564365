import { expect, it } from 'vitest';
import { loadReferences } from '../../cluster/client/load-references.ts';
import type { Difference } from './compare.ts';
import { compareSubject } from './compare-subject.ts';
import { openCourseServer } from './course-server.ts';
import { matchesKnownDifference, readKnownDifferences } from './known-differences.ts';
import { formatDifferences } from './report.ts';
import { listSubjects, readSubject } from './subject.ts';

const parts = await loadReferences();
const knownDifferences = readKnownDifferences();
const differencesBySubject = new Map<string, Promise<Difference[]>>();

function findDifferences(name: string): Promise<Difference[]> {
  const differences =
    differencesBySubject.get(name) ?? compareSubject(openCourseServer(parts), readSubject(name));
  differencesBySubject.set(name, differences);
  return differences;
}

it.each(listSubjects())('responds like the real apiserver for %s', async (name) => {
  const differences = await findDifferences(name);
  const unexpected = differences.filter(
    (each) => !knownDifferences.some((entry) => matchesKnownDifference(entry, each)),
  );
  expect(formatDifferences(unexpected, 5)).toBe('');
});

it('every entry in meant.yaml still matches a difference', async () => {
  const all = (await Promise.all(listSubjects().map(findDifferences))).flat();
  const outdated = knownDifferences.filter(
    (entry) => !all.some((each) => matchesKnownDifference(entry, each)),
  );
  expect(outdated.map(({ why }) => why)).toEqual([]);
});
