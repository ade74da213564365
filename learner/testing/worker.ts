// A child process for the crash and concurrency tests. Its arguments are the action, the workspace
// directory, the course contents as JSON and the number of iterations.
import { writeFileSync } from 'node:fs';
import { type CourseContents, createWorkspace } from '../create-workspace.ts';
import { recordGrading } from '../progress/exercise-progress.ts';
import { openProgress } from '../progress/progress.ts';
import { findWorkspace, learnerFile } from '../workspace.ts';
import { reset, undo } from './learner-texts.ts';

const [action = '', dir = '', course = '', iterations = '1'] = process.argv.slice(2);
const contents = JSON.parse(course) as CourseContents;
const exercise = contents.exercises[0]!;

const open = () => findWorkspace({ from: dir, flag: dir });

const actions: Readonly<Record<string, (iteration: number) => unknown>> = {
  create: (iteration) => createWorkspace(`${dir} ${iteration}`, contents),
  grade: () => {
    const verdict = { exercise: exercise.id, status: 'failed', points: 0, maxPoints: 1 } as const;
    openProgress(open()).update((progress) => recordGrading(progress, verdict, 0));
  },
  'edit, reset, undo': (iteration) => {
    writeFileSync(learnerFile(open(), exercise), `work ${iteration}`);
    reset(open(), exercise);
    if (iteration % 2 === 0) undo(open());
  },
  find: () => process.stdout.write(catchMessage(open)),
};

function catchMessage(act: () => unknown): string {
  try {
    act();
    return 'found';
  } catch (error) {
    return (error as Error).message;
  }
}

for (let iteration = 1; iteration <= Number(iterations); iteration++) {
  actions[action]!(iteration);
  if (action !== 'find') process.stdout.write(`${iteration}\n`);
}
