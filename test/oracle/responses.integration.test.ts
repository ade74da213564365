import { describe, expect, it } from 'vitest';
import { loadReferences } from '../../cluster/client/load-references.ts';
import { nightly } from '../support/nightly.ts';
import type { Difference } from './compare.ts';
import { compareSubject } from './compare-subject.ts';
import { openCourseServer } from './course-server.ts';
import { matchesKnownDifference, readKnownDifferences } from './known-differences.ts';
import { formatDifferences } from './report.ts';
import { listSubjects, readSubject } from './subject.ts';

const sampleSize = 15;
const parts = await loadReferences();
const knownDifferences = readKnownDifferences();
const differencesBySubject = new Map<string, Promise<Difference[]>>();

function findDifferences(name: string): Promise<Difference[]> {
  const differences =
    differencesBySubject.get(name) ?? compareSubject(openCourseServer(parts), readSubject(name));
  differencesBySubject.set(name, differences);
  return differences;
}

function expectOnlyKnown(differences: readonly Difference[]): void {
  const unexpected = differences.filter(
    (each) => !knownDifferences.some((entry) => matchesKnownDifference(entry, each)),
  );
  expect(formatDifferences(unexpected, 5)).toBe('');
}

describe.each(listSubjects())('for %s, responds like the real apiserver', (name) => {
  it('in the explicit cases and a sample of the generated ones', async () => {
    const subject = readSubject(name);
    const explicitCases = Object.keys(subject.cases);
    expectOnlyKnown(
      await compareSubject(openCourseServer(parts), subject, sampleSize, explicitCases),
    );
  });

  it('in all cases', nightly, async () => {
    expectOnlyKnown(await findDifferences(name));
  });
});

it('every entry in meant.yaml still matches a difference', nightly, async () => {
  const all = (await Promise.all(listSubjects().map(findDifferences))).flat();
  const outdated = knownDifferences.filter(
    (entry) => !all.some((each) => matchesKnownDifference(entry, each)),
  );
  expect(outdated.map(({ why }) => why)).toEqual([]);
});
