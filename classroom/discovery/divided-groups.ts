import type { Arrival, ReadAttempt } from './arrival.ts';

/** The groups whose members handed in different work. They can be tutorials and no teams. */
export function listDivided(learners: readonly Arrival[], exercises: readonly string[]): string[] {
  const groups = new Map(learners.map((learner) => [learner.person.group, learner]));
  groups.delete('');
  return [...groups].flatMap(([group, { handIns, attempts }]) => {
    const works = handIns.map((handIn) => {
      const own = attempts.filter(({ path }) => handIn.attempts.some((one) => one.path === path));
      return listWork(own, exercises);
    });
    const holdsAll = (work: readonly string[]) => works.flat().every((one) => work.includes(one));
    return works.length === 0 || works.some(holdsAll) ? [] : [group];
  });
}

/** The last file of each exercise that was worked on, by its hash. Stubs alone, or what cannot be read, differ from any work. */
function listWork(attempts: readonly ReadAttempt[], exercises: readonly string[]): string[] {
  const files = exercises.flatMap((id) => {
    const last = attempts.findLast(({ found }) => found.files.has(id) && !found.untouched.has(id));
    return last ? [last.work.files.get(last.found.files.get(id)!)!] : [];
  });
  return files.length === 0 && attempts.length > 0 ? ['no work'] : files;
}
