import { describe, expect, it } from 'vitest';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { formatLesson } from '../print/format-lesson.ts';
import { readSimulation } from './simulation.ts';

const fence = `etcd/mvcc-store
setup: [step 2]
tasks:
  - instruction: Disconnect it.
    predict: { question: What then?, options: [This, That], answer: That }
    do: [cut-2, step]
    result: That happened.`;
const read = (text: string) => readSimulation(text, 'en.md', 'simulation 1');

describe('an experiment', () => {
  it('has its moves expanded to inputs, and its answer as an index', () => {
    const step = { do: 'step' };
    expect(read(fence).experiment).toMatchObject({
      setup: [step, step],
      tasks: [{ moves: [[{ do: 'choose', id: 'cut-2' }], [step]], prediction: { answer: 1 } }],
    });
  });

  it.each([
    ['answer: That', 'answer: Those', /task 1, predict.answer is "Those".*copy the correct/],
    ['[This, That]', '[That]', /task 1, predict.options.*two or three options/],
    ['cut-2, step', 'cut-2 3', /task 1, do.*"step 3"/],
    ['step 2', 'step 0', /simulation 1, setup.*"step 3"/],
    ['result:', 'outcome:', /task 1, (result|outcome)/],
  ])('is rejected if "%s" becomes "%s"', (from, to, error) => {
    expect(() => read(fence.replace(from, to))).toThrow(error);
  });

  it('is printed as a command that plays it, its tasks, and then their results', () => {
    const lesson = getCourseLessons().find(({ id }) => id === 'etcd/revisions')!;
    const text = formatLesson({ ...lesson, blocks: [read(fence)] }, { width: 80 });
    expect(text).toMatch(
      /simulate etcd\/mvcc-store --steps 3 --do 2:cut-2\s+1\. Disconnect it\. What then\?\s+What you should see:\s+1\. That happened\./,
    );
  });
});
