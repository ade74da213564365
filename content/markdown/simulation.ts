import * as v from 'valibot';
import { AuthorError, validateContent } from '../../exercises/index.ts';
import type { SimulationInput } from '../../grader/index.ts';
import type { SimulationBlock, Task } from '../lesson.ts';
import { readYaml, text, withErrorLocation } from '../yaml.ts';

const moveFix = 'write "step", a number of steps such as "step 3", or the id of a choice';

const MoveSchema = v.pipe(
  v.string(moveFix),
  v.regex(/^(step [1-9]\d?|[a-z0-9]+(-[a-z0-9]+)*)$/, moveFix),
  v.transform((move): SimulationInput[] => {
    const [id, count = 1] = move.split(' ');
    return id === 'step' ? Array(Number(count)).fill({ do: 'step' }) : [{ do: 'choose', id: id! }];
  }),
);

const optionsFix = 'provide two or three options';

const TaskSchema = v.strictObject({
  instruction: text,
  predict: v.optional(
    v.strictObject({
      question: text,
      options: v.pipe(v.array(text), v.minLength(2, optionsFix), v.maxLength(3, optionsFix)),
      /** The text of the correct option. */
      answer: text,
    }),
  ),
  do: v.pipe(v.array(MoveSchema), v.minLength(1, 'provide at least one step or choice')),
  result: text,
});

const ExperimentSchema = v.strictObject({
  setup: v.optional(v.array(MoveSchema), []),
  tasks: v.pipe(v.array(v.unknown()), v.minLength(1, 'provide at least one task')),
});

/**
 * Parses a `simulation` fence: an id, optionally followed by an experiment in YAML. `part`
 * identifies the fence in errors. Throws AuthorError.
 */
export function readSimulation(fence: string, file: string, part: string): SimulationBlock {
  const name = fence.trim().split('\n')[0]!.trim();
  if (!/^[a-z0-9-]+\/[a-z0-9-]+$/.test(name))
    throw new AuthorError(
      file,
      part,
      `is "${name}"`,
      'use the id (component/exercise) of an exercise that has a simulation',
    );
  const yaml = readYaml(fence.replace(name, ''), file, part);
  if (yaml === null) return { type: 'simulation', name };
  const { setup, tasks } = withErrorLocation(part, () =>
    validateContent(ExperimentSchema, yaml, file),
  );
  const experiment = {
    setup: setup.flat(),
    tasks: tasks.map((task, index) =>
      withErrorLocation(`${part}, task ${index + 1}`, () => readTask(task, file)),
    ),
  };
  return { type: 'simulation', name, experiment };
}

function readTask(value: unknown, file: string): Task {
  const { predict, do: moves, ...texts } = validateContent(TaskSchema, value, file);
  if (!predict) return { ...texts, moves };
  const answer = predict.options.indexOf(predict.answer);
  if (answer < 0)
    throw new AuthorError(
      file,
      'predict.answer',
      `is "${predict.answer}", which isn't one of the options`,
      "copy the correct option's text",
    );
  return { ...texts, moves, prediction: { ...predict, answer } };
}
