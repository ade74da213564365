import type { CallError, ChangedArgument } from '../../boundary/protocol.ts';
import type { Glossary } from '../../verdict/short-form/glossary.ts';
import type { RawTest } from '../thread/raw-run.ts';
import type { Cause } from './cause.ts';
import type { Variable } from './find-variables.ts';

/** The failed test with its cause as the first sentence, and without what only distracts from it. Its status stays. */
export function tellCause(test: RawTest, cause: Cause, glossary: Glossary): RawTest {
  switch (cause.kind) {
    case 'memory':
      return tellFirst(test, tellMemory(cause.variables));
    case 'error':
      return tellOnly(test, tellError(cause.given, cause.wanted));
    case 'argument':
      return cause.isChecked
        ? tellOnly(test, `${tellChange(cause.change, glossary)} ${advice[cause.change.how]}`)
        : tellFirst(test, `${tellChange(cause.change, glossary)} This may be why the test fails.`);
  }
}

function tellFirst(test: RawTest, cause: string): RawTest {
  return { ...test, message: test.message ? `${cause}\n${test.message}` : cause };
}

function tellOnly({ differences: _, ...test }: RawTest, message: string): RawTest {
  return { ...test, message, expected: null, received: null };
}

const mostNamed = 3;

function tellMemory(variables: readonly Variable[]): string {
  const written = variables.filter(({ isWritten }) => isWritten);
  const named = (written.length > 0 ? written : variables).slice(0, mostNamed);
  const places = named.map(({ name, file, line }) => `\`${name}\` (${file}:${line})`);
  const look =
    places.length > 0
      ? `Check ${places.join(' and ')}, which ${places.length === 1 ? 'is' : 'are'} shared by all calls and all instances.`
      : 'Look for a top-level variable or a static field that your code modifies.';
  return `Your file remembers state from an earlier call. This test passes when it starts fresh. ${look}`;
}

function tellChange({ callee, argument, path, how }: ChangedArgument, glossary: Glossary): string {
  const asFunctionMethodOrClass = [callee, `it.${callee}`, `new ${callee}`];
  const parameters = asFunctionMethodOrClass
    .map((label) => glossary.parametersOf(label))
    .find(Boolean);
  const parameter = parameters?.[argument] || null;
  const which = parameter === null ? `#${argument + 1}` : `\`${parameter}\``;
  const part = parameter === null ? path.replace(/^\./, '') : parameter + path;
  const what = path === '' ? 'it' : `\`${part}\``;
  return `\`${callee}\` changed its argument ${which}: it ${deeds[how](what)}.`;
}

const deeds: Record<ChangedArgument['how'], (what: string) => string> = {
  ordered: (what) => `reordered ${what === 'it' ? 'the array' : what}`,
  added: (what) => `added an item to ${what}`,
  removed: (what) => `removed an item from ${what}`,
  set: (what) => `set ${what}`,
  deleted: (what) => `deleted ${what}`,
};

const copyFirst = 'The caller still needs the original, so modify a copy instead.';
const copyDeeply = `${copyFirst} \`{ ...x }\` copies only the top level; \`structuredClone(x)\` makes a deep copy.`;

const advice: Record<ChangedArgument['how'], string> = {
  ordered:
    '`sort` and `reverse` modify the array in place. `toSorted` and `toReversed` return a copy.',
  added: copyFirst,
  removed: copyFirst,
  set: copyDeeply,
  deleted: copyDeeply,
};

function tellError(given: CallError, wanted: CallError): string {
  const code = wanted.code === null ? '' : ` with code ${wanted.code}`;
  const asked = `${withArticle(`${wanted.name}`)}${code}`;
  if (given.how === 'returned')
    return `\`${given.callee}\` returned an error, but here it must throw ${asked}. Use \`throw\` instead of \`return\`.`;
  const said = given.message && ` (${given.message})`;
  const threw = given.name === null ? given.message : `${withArticle(given.name)}${said}`;
  return `\`${given.callee}\` threw ${threw}, but here it must throw ${asked}. Callers check the error's class.`;
}

function withArticle(name: string): string {
  return name === 'Error' ? 'a plain `Error`' : `${/^[AEIOU]/.test(name) ? 'an' : 'a'} \`${name}\``;
}
