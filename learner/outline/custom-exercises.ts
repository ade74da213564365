// Places the exercises that a teacher has added to their copy of the course, which its path doesn't
// list.
import { t } from '../../text/messages.ts';
import { type ExerciseItem, isExercise, type Milestone, type OutlineItem } from './outline.ts';

/** A milestone whose position isn't known yet. */
export type Section = Omit<Milestone, 'number' | 'heart'>;

/** `heartOrder` counts the core path's own exercises in tens. */
const orderStep = 10;

/** Adds the exercises that set `heart` to the core path, and the milestones that they name. */
export function addToCorePath(core: readonly Section[], all: readonly OutlineItem[]): Section[] {
  const path = core.flatMap(({ items }) => items);
  const own = path.filter(isExercise);
  const orderOf = ({ exercise }: ExerciseItem): number =>
    exercise.heartOrder ?? Number.MAX_SAFE_INTEGER;
  const custom = all.filter(isExercise).filter((item) => item.heart && !own.includes(item));
  for (const item of custom.sort((a, b) => orderOf(a) - orderOf(b))) {
    const following = own[Math.floor(orderOf(item) / orderStep)];
    const index = following
      ? Math.min(
          path.indexOf(following),
          path.findLastIndex((each) => teaches(each, following)),
        )
      : path.length;
    path.splice(index, 0, ...all.filter((each) => teaches(each, item)), item);
  }
  return splitIntoSections([...new Set(path)], core);
}

/** Splits the core path after each milestone's exercise. The last one takes whatever is left. */
function splitIntoSections(path: readonly OutlineItem[], core: readonly Section[]): Section[] {
  const ends = path.flatMap((item, index) => {
    if (!isExercise(item)) return [];
    const { id, milestone } = item.exercise;
    const section =
      typeof milestone === 'object'
        ? { id, name: id, goal: milestone.goal, title: t(`milestone::${milestone.title}`) }
        : core.find((each) => each.id === id);
    return section ? [{ section, end: index + 1 }] : [];
  });
  return ends.map(({ section, end }, index) => ({
    ...section,
    items: path.slice(ends[index - 1]?.end ?? 0, index + 1 < ends.length ? end : undefined),
  }));
}

/** Adds every exercise of a later milestone's lessons to it, unless the core path has taken them. */
export function addToMilestone(section: Section, all: readonly OutlineItem[]): Section {
  const exercises = all.filter(isExercise);
  const items = section.items.flatMap((item) => [
    item,
    ...exercises.filter((each) => teaches(item, each)),
  ]);
  return { ...section, items: [...new Set(items)].filter(({ heart }) => !heart) };
}

function teaches({ kind, id }: OutlineItem, { exercise }: ExerciseItem): boolean {
  return kind === 'lesson' && id === exercise.lesson;
}
