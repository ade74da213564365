// Fails any suite test that passes the reference solution input that can't occur in a real cluster.
// Only vitest.suites.config.ts loads this, so it doesn't slow down learners.
import type * as fastCheck from 'fast-check';
import { afterEach, vi } from 'vitest';
import { takeSeedAsked } from '../../grader/engine/tools/suite-tools.ts';
import { exemptions } from './exemptions.ts';
import { setGenerating, takeViolations } from './watch-input.ts';

type Property = fastCheck.Property<unknown>;

vi.mock('fast-check', async (importOriginal) => {
  const fc = await importOriginal<typeof fastCheck>();
  const assert = async (property: Property, parameters?: fastCheck.Parameters<unknown>) => {
    setGenerating(true);
    try {
      await fc.assert(property, parameters);
      // Without the default plugins, the forced failure isn't reported.
      await fc.assert(property, { numRuns: 1, plugins: [forceShrinking], noDefaultPlugins: true });
    } finally {
      setGenerating(false);
    }
  };
  return { ...fc, assert };
});

/**
 * Forces fast-check to shrink. Learners see failures with shrunk input, which the reference
 * solution would otherwise never receive.
 */
function forceShrinking(): fastCheck.PluginInstance<unknown> {
  const maxShrinkRuns = 60;
  let runs = 0;
  return {
    decorateRun: (run) => async (input, context) => {
      if (runs > maxShrinkRuns) return null;
      await run(input, context);
      return runs++ % 3 === 0 ? { error: 'to be shrunk' } : null;
    },
  };
}

afterEach(({ task }) => {
  const isSeeded = takeSeedAsked();
  const id = task.file.filepath.split('/').slice(-3, -1).join('/');
  // A handwritten test may use an odd value on purpose, but it never needs a duplicate name.
  const violations = takeViolations()
    .filter(({ rule, isGenerated }) => isGenerated || isSeeded || rule.endsWith('Duplicate'))
    .filter(({ rule }) => !exemptions[id]?.rules.some((prefix) => rule.startsWith(prefix)));
  if (violations.length === 0) return;
  const lines = [
    `The test "${task.name}" of ${id} uses input that can't occur in a real cluster:`,
    ...violations.map(({ rule, example }) => `  ${rule}: ${example}`),
    'Change its generator. If the brief has a rule for such input, add a record to test/possible-input/exemptions.ts.',
  ];
  throw new Error(lines.join('\n'));
});
