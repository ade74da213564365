import { makeVisible } from '../../verdict/visible.ts';
import type { Arrivals } from '../arrivals/arrival.ts';
import { missesAll } from '../arrivals/find-file.ts';
import { listMissing } from '../arrivals/tell-attempt.ts';
import { isExpected } from '../intake/side-file.ts';
import { nameSome } from '../pages/name-some.ts';
import { listUngraded } from './beside-zero.ts';
import { kindOfName } from './kind-of-file.ts';

/** Names by kinds all files that were neither used nor known to be harmless, unless the teacher has answered for them. */
export function tellUnread(
  { learners, loose, statements, answers }: Arrivals,
  exercises: readonly string[],
): string[] {
  const answered = statements.filter(({ subject }) => answers.textFor(subject));
  const settled = new Set(answered.map(({ subject }) => subject.split(': ')[0]));
  const tell = (where: string, files: ReadonlyMap<string, string>) => {
    const counts = new Map<string, number>();
    for (const [name, kind] of files)
      if (!isExpected(name) && !settled.has(kind) && !settled.has(kindOfName(name)))
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
    const kinds = [...counts].map(([kind, count]) => (count > 1 ? `${kind} (${count})` : kind));
    return kinds.length > 0 ? [makeVisible(`Not used, ${where}: ${nameSome(kinds)}.`)] : [];
  };
  // What cannot be graded is told with its cause.
  const graded = learners.filter(
    ({ attempts }) =>
      !missesAll(attempts, exercises) &&
      attempts.every((attempt) => listMissing(attempt, exercises, 'not-gradable').length === 0),
  );
  const inside = graded.flatMap((learner) =>
    listUngraded(learner).map(({ name }) => [name, kindOfName(name, [learner])] as const),
  );
  return [
    ...tell('beside the submissions', new Map(loose.map(({ name }) => [name, name]))),
    ...tell('in the submissions', new Map(inside)),
  ];
}
