// Fails each test of a suite that gives the reference impossible input. vitest.suites.config.ts loads it, so no learner waits for it.
import type fastCheck from 'fast-check';
import { afterEach, vi } from 'vitest';
import { takeSeedAsked } from '../../grader/engine/tools/suite-tools.ts';
import { exemptions } from './exemptions.ts';
import { setDrawing, takeFaults } from './watch-input.ts';

type Property = fastCheck.IProperty<unknown>;

vi.mock('fast-check', async (importOriginal) => {
  const { default: fc } = await importOriginal<{ default: typeof fastCheck }>();
  const assert = (property: Property, parameters?: fastCheck.Parameters<unknown>) => {
    setDrawing(true);
    try {
      fc.assert(property, parameters);
      fc.check(failNowAndThen(property), { numRuns: 1 });
    } finally {
      setDrawing(false);
    }
  };
  return { default: { ...fc, assert } };
});

/** A learner's mistake is shown with shrunk input, which the reference would never get. */
function failNowAndThen(property: Property): Property {
  const mostShrunk = 60;
  let tried = 0;
  const run = (input: unknown) => {
    if (tried > mostShrunk) return null;
    property.run(input);
    return tried++ % 3 === 0 ? { error: 'to be shrunk' } : null;
  };
  return Object.create(property, { run: { value: run } });
}

afterEach(({ task }) => {
  const isSeeded = takeSeedAsked();
  const id = task.file.filepath.split('/').slice(-3, -1).join('/');
  // A fixed test can ask about an odd value on purpose, but never needs one name twice.
  const faults = takeFaults()
    .filter(({ rule, isDrawn }) => isDrawn || isSeeded || rule.endsWith('Duplicate'))
    .filter(({ rule }) => !exemptions[id]?.rules.some((start) => rule.startsWith(start)));
  if (faults.length === 0) return;
  const lines = [
    `The test "${task.name}" of ${id} gives input that no cluster can have:`,
    ...faults.map(({ rule, example }) => `  ${rule}: ${example}`),
    'Change its generator. If the brief has a rule for such input, add a record to test/possible-input/exemptions.ts.',
  ];
  throw new Error(lines.join('\n'));
});
