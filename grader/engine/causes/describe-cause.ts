import type { CallError, ChangedArgument } from '../../boundary/protocol.ts';
import type { Glossary } from '../../verdict/short-form/glossary.ts';
import type { RawTest } from '../thread/raw-run.ts';
import type { Cause } from './cause.ts';
import type { ModuleVariable } from './find-variables.ts';

/**
 * Returns the failed test with its cause as the first sentence of the message, minus any details
 * that would distract from it. The status doesn't change.
 */
export function addCauseToFailure(test: RawTest, cause: Cause, glossary: Glossary): RawTest {
  switch (cause.kind) {
    case 'memory':
      return prependMessage(test, describeLeftoverState(cause.variables));
    case 'error':
      return replaceMessage(test, describeWrongError(cause.actual, cause.expected, glossary));
    case 'argument':
      // The arguments of a suite's helper mean nothing to the learner, who may not have changed them.
      if (!glossary.declares(cause.change.callee)) return test;
      return cause.isChecked
        ? replaceMessage(
            test,
            `${describeMutation(cause.change, glossary)} ${advice[cause.change.how]}`,
          )
        : prependMessage(
            test,
            `${describeMutation(cause.change, glossary)} This may be why the test fails.`,
          );
  }
}

function prependMessage(test: RawTest, cause: string): RawTest {
  return { ...test, message: test.message ? `${cause}\n${test.message}` : cause };
}

function replaceMessage(test: RawTest, message: string): RawTest {
  const { differences, compared, ...rest } = test;
  return { ...rest, message, expected: null, received: null };
}

const maxListedVariables = 3;

function describeLeftoverState(variables: readonly ModuleVariable[]): string {
  const written = variables.filter(({ isWritten }) => isWritten);
  const listed = (written.length > 0 ? written : variables).slice(0, maxListedVariables);
  const locations = listed.map(({ name, file, line }) => `\`${name}\` (${file}:${line})`);
  const hint =
    locations.length > 0
      ? `Check ${locations.join(' and ')}, which ${locations.length === 1 ? 'is' : 'are'} shared by all calls and all instances.`
      : 'Look for a top-level variable or a static field that your code modifies.';
  return `Your file remembers state from an earlier call. This test passes when it starts fresh. ${hint}`;
}

function describeMutation(
  { callee, argument, path, how }: ChangedArgument,
  glossary: Glossary,
): string {
  const candidateLabels = [callee, `it.${callee}`, `new ${callee}`];
  const parameters = candidateLabels
    .map((label) => glossary.getParameterNames(label))
    .find(Boolean);
  const parameter = parameters?.[argument] || null;
  const argumentName = parameter === null ? `#${argument + 1}` : `\`${parameter}\``;
  const changedPath = parameter === null ? path.replace(/^\./, '') : parameter + path;
  const target = path === '' ? 'it' : `\`${changedPath}\``;
  return `\`${callee}\` changed its argument ${argumentName}: it ${mutationPhrases[how](target)}.`;
}

const mutationPhrases: Record<ChangedArgument['how'], (target: string) => string> = {
  ordered: (target) => `reordered ${target === 'it' ? 'the array' : target}`,
  added: (target) => `added an item to ${target}`,
  removed: (target) => `removed an item from ${target}`,
  set: (target) => `set ${target}`,
  deleted: (target) => `deleted ${target}`,
};

const copyAdvice = 'The caller still needs the original, so modify a copy instead.';
const deepCopyAdvice = `${copyAdvice} \`{ ...x }\` copies only the top level; \`structuredClone(x)\` makes a deep copy.`;

const advice: Record<ChangedArgument['how'], string> = {
  ordered:
    '`sort` and `reverse` modify the array in place. `toSorted` and `toReversed` return a copy.',
  added: copyAdvice,
  removed: copyAdvice,
  set: deepCopyAdvice,
  deleted: deepCopyAdvice,
};

function describeWrongError(actual: CallError, expected: CallError, glossary: Glossary): string {
  const subject = glossary.declares(actual.callee) ? `\`${actual.callee}\`` : 'Your code';
  const code = expected.code === null ? '' : ` with code ${expected.code}`;
  const expectedText = `${withArticle(`${expected.name}`)}${code}`;
  if (actual.how === 'returned')
    return `${subject} returned an error, but here it must throw ${expectedText}. Use \`throw\` instead of \`return\`.`;
  if (actual.name === expected.name)
    return `${subject} threw an error that is only named \`${actual.name}\`, but here it must throw the one from \`course/kit\`. Callers check the error's class.`;
  const detail = actual.message && ` (${actual.message})`;
  const actualText = actual.name === null ? actual.message : `${withArticle(actual.name)}${detail}`;
  return `${subject} threw ${actualText}, but here it must throw ${expectedText}. Callers check the error's class.`;
}

function withArticle(name: string): string {
  return name === 'Error' ? 'a plain `Error`' : `${/^[AEIOU]/.test(name) ? 'an' : 'a'} \`${name}\``;
}
