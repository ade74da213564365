import { expect, it } from 'vitest';
import { readGoals } from '../cluster/index.ts';
import { courseRoot } from '../grader/index.ts';
import { readGlossary } from './glossary.ts';
import { addGoalNotice, getGoalStage } from './lesson-goals.ts';
import { readLessonHeads } from './lesson-heads.ts';
import { readLesson } from './lessons.ts';
import { formatLesson } from './print/format-lesson.ts';

const goals = readGoals(courseRoot);
const heads = readLessonHeads(courseRoot);
const glossary = readGlossary(courseRoot);

it.each(goals)(
  'lists the goal $name in its lesson $lesson, before the More section, unless a checkpoint offers it',
  ({ name, lesson, checkpoint }) => {
    const head = heads.find(({ id }) => id === lesson);
    expect(head, 'a lesson with this id').toBeDefined();
    const text = formatLesson(readLesson(head!, glossary, goals), { width: 200 });
    const [mainText = ''] = text.split(/^\W*More$/m);
    const listed = [...mainText.matchAll(/\):\s+npx course cluster goal ([\w-]+)/g)].map(
      ([, each]) => each,
    );
    expect(listed.includes(name)).toBe(!checkpoint);
    expect(listed).toHaveLength(
      goals.filter((goal) => goal.lesson === lesson && !goal.checkpoint).length,
    );
  },
);

function readMainText(id: string): string {
  const head = heads.find((each) => each.id === id);
  expect(head, `the lesson ${id}`).toBeDefined();
  return formatLesson(readLesson(head!, glossary), { width: 2000 }).split(/^\W*More$/m)[0]!;
}

it("refers only to existing lessons in a goal's stages", () => {
  const ids = goals.flatMap(({ stageLessons = [] }) => stageLessons);
  expect(heads.map(({ id }) => id)).toEqual(expect.arrayContaining(ids));
});

it.each([
  ['auction-house', 1, 'alarm disarm'],
  ['auction-house', 2, '--hard=count/'],
  ['cloakroom', 2, 'deletecollection'],
  ['cloakroom', 3, 'oldObject'],
  ['counting-house', 1, 'leave out the'],
  ['counting-house', 2, 'delete that Pod yourself'],
  ['counting-house', 3, 'out-of-service'],
  ['film-lab', 1, 'preemptionPolicy'],
  ['film-lab', 2, 'compareTo'],
  ['film-lab', 3, 'podFailurePolicy'],
  ['food-court', 2, 'kind: FlowSchema'],
  ['funfair', 1, 'namespaceSelector'],
  ['lifeboat', 1, 'tolerations:'],
  ['mall', 2, 'ExternalName'],
  ['tea-room', 1, 'preStop'],
  ['tea-room', 2, 'timeoutSeconds'],
  ['toy-shop', 2, 'imageID'],
  ['toy-shop', 3, '$patch: delete'],
])('teaches what %s needs in stage %i above More: %s', (name, stage, text) => {
  const goal = goals.find((each) => each.name === name)!;
  expect(readMainText(getGoalStage(goal, stage - 1).lesson)).toContain(text);
});

it('says that the solution must last, but only if something can replace the Pods', () => {
  const getTask = (name: string) => addGoalNotice(goals.find((each) => each.name === name)!, '');
  expect(getTask('aquarium')).toContain('must still work after the Pods are replaced');
  expect(getTask('planetarium')).toBe('');
});
