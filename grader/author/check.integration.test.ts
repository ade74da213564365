import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../exercises/catalog.ts';
import { guideSections } from '../../exercises/guide.ts';
import { hasErrors } from '../../exercises/validate-content.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from '../engine/grader.ts';
import { type CheckOptions, checkExercise } from './check.ts';
import { checkExerciseFiles, findOrphanedAnswerKeys } from './check-files.ts';
import { checkMutants } from './check-mutants.ts';
import { checkSimulation } from './check-simulation.ts';
import { readMutants } from './read-mutants.ts';
import { checkScore } from './score.ts';
import { VariantGrader } from './variant-grader.ts';

const realExercise = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/node-affinity')!;
const grader = Grader.open();
let folder: string;
let copy: Exercise;

/** Copies a real exercise with a few of its mutants, so that each test can break it. */
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'course-author-'));
  copy = { ...realExercise, dir: join(folder, 'open'), answerKey: join(folder, 'secret') };
  cpSync(realExercise.dir, copy.dir, { recursive: true });
  cpSync(realExercise.answerKey, copy.answerKey, { recursive: true });
  for (const name of readdirSync(secretPath('accepted')).slice(1))
    rmSync(secretPath(`accepted/${name}`));
  const all = await readMutants(secretPath('mutants.ts'));
  const sample = all.filter(({ equivalent }) => !equivalent).slice(0, 8);
  writeFileSync(secretPath('mutants.ts'), `export const mutants = ${JSON.stringify(sample)};\n`);
  const isInSample = (name: string) => sample.some((mutant) => mutant.name === name);
  edit(secretPath('feedback.txt'), (text) =>
    text
      .replace(/^(\S+): \d+ \(.*\n/gm, (row, name) => (isInSample(name) ? row : ''))
      .split(/^(?=# )/m)
      .filter((section, i) => i === 0 || isInSample(section.split(/\s/)[1]!))
      .join('')
      .replace(/\n+$/, '\n'),
  );
});
afterAll(() => grader.close());
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const publicPath = (name: string) => join(copy.dir, name);
const secretPath = (name: string) => join(copy.answerKey, name);
const edit = (path: string, change: (text: string) => string) =>
  writeFileSync(path, change(readFileSync(path, 'utf8')));
const noOpMutant = {
  name: 'does-nothing',
  find: 'export function filterNodeAffinity',
  replace: 'export  function filterNodeAffinity',
  fails: ['x'],
};
const simulationText = `import { seededRandom } from 'course/kit';
import { line } from '#simulation';
export const simulation = {
  title: 'x',
  about: 'x.',
  begin(_, seed) {
    const random = seededRandom(seed);
    let count = 0;
    let narration = 'The count is new.';
    const add = (by) => {
      count += by;
      narration = \`It is \${count} now.\`;
    };
    return {
      step: () => add(random.next()),
      choices: () => [{ id: 'add', label: 'add one' }],
      choose: () => add(1),
      frame: () => ({ sentences: [narration], picture: [line('count ', String(count).slice(0, 4))] }),
    };
  },
};
`;
const getCheckMessages = async (options: CheckOptions = {}) =>
  (await checkExercise(copy, { ...options, grader })).map(({ message }) =>
    message.replaceAll(folder, ''),
  );

async function getMutantMessages(): Promise<string[]> {
  const variantGrader = new VariantGrader(copy, grader);
  const results = await checkMutants(copy, variantGrader, false).finally(() =>
    variantGrader.close(),
  );
  return results.map(({ message }) => message);
}

describe('checkExercise', () => {
  it.each<[string, () => void, RegExp]>([
    ['a missing brief', () => rmSync(publicPath('brief.md')), /open\/brief\.md: is missing/],
    [
      'an empty suite',
      () => writeFileSync(secretPath('suite.test.ts'), '\n'),
      /suite\.test\.ts: is empty/,
    ],
    [
      'a suite that imports a missing name',
      () =>
        writeFileSync(
          secretPath('suite.test.ts'),
          "import { nothing } from '#small-cluster'; nothing();",
        ),
      /suite\.test\.ts: doesn't load: line 1: No matching export .* "nothing"/,
    ],
    [
      'a suite that throws while it loads',
      () => writeFileSync(secretPath('suite.test.ts'), "throw new Error('no fixture');"),
      /suite\.test\.ts: doesn't load: .*no fixture/,
    ],
    [
      'a stray file',
      () => writeFileSync(publicPath('notes.txt'), 'x'),
      /notes\.txt: doesn't belong in an exercise/,
    ],
    [
      'a group without hints',
      () => edit(publicPath('hints.md'), (text) => text.replace('## Operators', '## Operatoren')),
      /"## Operators" is missing/,
    ],
    [
      'a stub that does not compile',
      () =>
        edit(publicPath('stub.ts'), (text) => `${text}\nexport const wrong: number = 'text';\n`),
      /stub\.ts: doesn't compile: line \d+: TS2322/,
    ],
    [
      'a reference that does not compile',
      () =>
        edit(secretPath('reference.ts'), (text) => `${text}\nexport const wrong: number = 'x';\n`),
      /reference\.ts: doesn't compile: line \d+: TS2322/,
    ],
    [
      'a stub that earns points',
      () => writeFileSync(publicPath('stub.ts'), readFileSync(secretPath('reference.ts'))),
      /stub\.ts: earns 100 points/,
    ],
    [
      'a stub that earns too many points when its functions return a constant',
      () =>
        edit(secretPath('groups/operators.ts'), (text) =>
          text.replaceAll('toBe(false)', 'toBe(true)'),
        ),
      /stub\.ts: earns \d+ points when every function just returns true/,
    ],
    [
      'a stub that does not load',
      () => edit(publicPath('stub.ts'), (text) => `${text}\nthrow new Error('at once');\n`),
      /stub\.ts: doesn't load: Error: at once/,
    ],
    [
      'a reference that fails',
      () => edit(secretPath('reference.ts'), (text) => text.replace('Math.floor(', 'Math.ceil(')),
      /reference\.ts: doesn't/,
    ],
    [
      'an accepted solution that fails',
      () => writeFileSync(secretPath('accepted/stub.ts'), readFileSync(publicPath('stub.ts'))),
      /accepted\/stub\.ts: doesn't pass/,
    ],
    [
      'an open exercise with too few designs',
      () => {
        copy = { ...copy, open: true };
      },
      /accepted: has 1 of the 2 solutions that an open exercise needs/,
    ],
    [
      'a missing score',
      () => rmSync(secretPath('score.json')),
      /score\.json: is missing.*author mutate/,
    ],
  ])('reports %s', async (_, breakExercise, expectedMessage) => {
    breakExercise();
    expect(await getCheckMessages({ mutants: false })).toContainEqual(
      expect.stringMatching(expectedMessage),
    );
  });

  it.each<[string, () => void, RegExp]>([
    [
      'a score recorded for a different reference',
      () =>
        edit(secretPath('score.json'), (text) =>
          text.replace(/"reference": "\w+"/, '"reference": "0000000000000000"'),
        ),
      /reference has changed since the score was recorded/,
    ],
    [
      'a score below the threshold',
      () =>
        edit(secretPath('score.json'), (text) => text.replace(/"score": [\d.]+/, '"score": 94.9')),
      /is 94\.9%, below 95%/,
    ],
  ])('reports %s', async (_, breakExercise, expectedMessage) => {
    breakExercise();
    expect((await checkScore(copy)).map(({ message }) => message)).toEqual([
      expect.stringMatching(expectedMessage),
    ]);
  });

  it.each<[string, () => void, RegExp]>([
    [
      'feedback without a mutant',
      () => edit(secretPath('feedback.txt'), (text) => `${text}\n# nobody\n\n✗ Nothing: at all\n`),
      /feedback\.txt: has extra entries/,
    ],
    [
      'outdated feedback',
      () =>
        edit(secretPath('feedback.txt'), (text) =>
          text.replace(/(# not-in-needs-the-label\n[^#]*)expected/, '$1wanted'),
        ),
      /feedback\.txt: "not-in-needs-the-label" is out of date.*--record/,
    ],
    [
      'a mutant whose search text is missing',
      () => edit(secretPath('mutants.ts'), (text) => text.replace('"find":"', '"find":"nowhere ')),
      /searches for text that occurs 0 times/,
    ],
    [
      'a mutant that survives',
      () =>
        edit(secretPath('mutants.ts'), (text) =>
          text.replace('= [', `= [${JSON.stringify(noOpMutant)},`),
        ),
      /"does-nothing" survives/,
    ],
    [
      'a mutant that only random input catches',
      () =>
        edit(
          secretPath('suite.test.ts'),
          (text) => `import { beforeEach } from 'vitest';
import { seed as askSeed } from '#suite';
beforeEach(() => void askSeed());
${text}`,
        ),
      /"not-in-needs-the-label" fails only tests with random input/,
    ],
  ])('reports %s', async (_, breakExercise, expectedMessage) => {
    breakExercise();
    expect(await getMutantMessages()).toContainEqual(expect.stringMatching(expectedMessage));
  });

  it('reports a missing feedback file', async () => {
    rmSync(secretPath('feedback.txt'));
    expect(await getCheckMessages()).toEqual([
      expect.stringMatching(/feedback\.txt: is missing.*--record/),
    ]);
  });

  it.each<[string, (source: string) => string, RegExp]>([
    [
      'draws too many columns',
      (source) => source.replace("'count '", "'count '.repeat(20)"),
      /draws 1 rows of up to 12[0-9] columns/,
    ],
    [
      'draws too many rows',
      (source) => source.replace('picture: [', 'picture: [...Array(20).fill([]), '),
      /draws 21 rows/,
    ],
    [
      'has no narration',
      (source) => source.replace('sentences: [narration]', 'sentences: []'),
      /has no narration after the start/,
    ],
    [
      'narrates in sentence fragments',
      (source) => source.replace('The count is new.', 'new count'),
      /says "new count" after the start with seed 1/,
    ],
    [
      'keeps state outside its run',
      (source) => `let outside = 0;\n${source}`.replace('count += by', 'count += by + outside++'),
      /behaves differently when replayed/,
    ],
    [
      'uses unseeded randomness',
      (source) => source.replace('random.next()', 'Math.random()'),
      /behaves differently when replayed/,
    ],
    [
      'has duplicate choice ids',
      (source) => source.replace("[{ id: 'add'", "[{ id: 'add', label: 'x' }, { id: 'add'"),
      /offers a choice "add"/,
    ],
    [
      'has a choice that is too long',
      (source) => source.replace("label: 'add one'", "label: 'add one '.repeat(5)"),
      /offers "add one add one.*shorten it to 33 columns/,
    ],
    [
      'throws',
      (source) =>
        source.replace('count += ', "if (count > 3) throw new Error('too many'); count += "),
      /throws: Error: too many/,
    ],
    [
      'uses an unknown exercise',
      (source) => source.replace("title: 'x'", "title: 'x', uses: ['a/b']"),
      /it uses a\/b, which isn't an exercise/,
    ],
    [
      'has a forbidden import',
      (source) => `import { x } from '#exercise/etcd/watch';\n${source}\nconsole.log(x);`,
      /may not import #exercise\/etcd\/watch/,
    ],
  ])('reports a simulation that %s', async (_, breakExercise, expectedMessage) => {
    writeFileSync(publicPath('simulation.ts'), simulationText);
    expect(await checkSimulation({ ...copy, simulation: copy.id }, [copy])).toEqual([]);
    writeFileSync(publicPath('simulation.ts'), breakExercise(simulationText));
    const found = await checkSimulation({ ...copy, simulation: copy.id }, [copy]);
    expect(found[0]?.message).toMatch(expectedMessage);
  });

  it("reports an exercise that refers to a simulation that doesn't use it", async () => {
    const exercise = { ...copy, simulation: 'etcd/mvcc-store' };
    const [finding] = await checkSimulation(exercise, readCatalog(courseRoot));
    expect(finding?.message).toContain("whose simulation doesn't use it");
  });

  it('reports nothing for a valid exercise', async () => {
    expect(await getCheckMessages()).toEqual([]);
  });

  it('skips the mutant checks when mutants is false', async () => {
    rmSync(secretPath('feedback.txt'));
    expect(await getCheckMessages({ mutants: false })).toEqual([]);
  });

  it('reproduces the feedback file in record mode and reports nothing', async () => {
    const recorded = readFileSync(secretPath('feedback.txt'), 'utf8');
    rmSync(secretPath('feedback.txt'));
    expect(await checkExercise(copy, { record: true, grader })).toEqual([]);
    expect(readFileSync(secretPath('feedback.txt'), 'utf8')).toBe(recorded);
  });

  it('reports an answer key without an exercise', () => {
    const otherExercises = readCatalog(courseRoot).filter(({ id }) => id !== realExercise.id);
    expect(
      findOrphanedAnswerKeys(courseRoot, otherExercises).map(({ message }) => message),
    ).toContainEqual(expect.stringContaining('has no matching exercise'));
  });
});

describe("an exercise's interview questions", () => {
  const found = (component = copy.component) =>
    checkExerciseFiles({ ...copy, component }).map(({ message }) => message);

  it('are required, except for the warm-up', () => {
    rmSync(secretPath('interview.yaml'));
    expect(found()).toEqual([expect.stringContaining('interview.yaml: is missing')]);
    expect(found('start')).toEqual([]);
  });

  it('are optional for a custom exercise', () => {
    rmSync(secretPath('interview.yaml'));
    expect(hasErrors(checkExerciseFiles({ ...copy, id: 'scheduler/custom' }))).toBe(false);
    expect(hasErrors(checkExerciseFiles(copy))).toBe(true);
  });

  it('must be valid', () => {
    edit(secretPath('interview.yaml'), (text) => text.replace('partial:', 'half:'));
    expect(found()).toEqual([expect.stringContaining('design.guide.half is not a known key')]);
  });
});

describe("an exercise's guide", () => {
  const completeGuide = `Welcome.\n\n${guideSections.map((heading) => `${heading}\n\nText.\n`).join('\n')}`;
  const found = (text?: string, isCorePath = true) => {
    if (text !== undefined) writeFileSync(publicPath('guide.md'), text);
    return checkExerciseFiles({ ...copy, heart: isCorePath }).map(({ message }) => message);
  };

  it('is required only for ★ exercises', () => {
    expect(found(undefined, false)).toEqual([]);
    expect(found()).toEqual([expect.stringContaining('every ★ exercise needs one')]);
    expect(found(completeGuide)).toEqual([]);
    expect(found(completeGuide.replaceAll('\n', '\r\n'))).toEqual([]);
  });

  it.each([
    ['a wrong heading', completeGuide.replace('Answer', 'Solution')],
    ['an empty section', completeGuide.replace('Text.', '')],
    ['a section after the answer', `${completeGuide}\n## More\n\nText.\n`],
  ])('is rejected if it has %s', (_, text) => {
    expect(found(text, false)).toEqual([expect.stringContaining('write these sections')]);
  });

  it('must link to upstream sources at the tag that the course uses', () => {
    const link = (tag: string) =>
      `${completeGuide}[put](https://github.com/etcd-io/etcd/blob/${tag}/mvcc/kvstore.go#L10-L42)\n`;
    expect(found(link('v3.4.23'))).toEqual([]);
    expect(found(link('main'))).toEqual([expect.stringContaining('link to v3.4.23')]);
  });
});
