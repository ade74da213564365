import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../exercises/catalog.ts';
import { guideSections } from '../../exercises/guide.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from '../engine/grader.ts';
import { type CheckOptions, checkExercise } from './check.ts';
import { fileFindings, orphans } from './check-files.ts';
import { mutantFindings } from './check-mutants.ts';
import { simulationFindings } from './check-simulation.ts';
import { readMutants } from './read-mutants.ts';
import { scoreFindings } from './score.ts';
import { VariantBench } from './variant-bench.ts';

const real = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/node-affinity')!;
const grader = Grader.open();
let folder: string;
let copy: Exercise;

/** A copy of a real exercise with a few of its mutants, to be spoiled. */
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'course-author-'));
  copy = { ...real, dir: join(folder, 'open'), answerKey: join(folder, 'secret') };
  cpSync(real.dir, copy.dir, { recursive: true });
  cpSync(real.answerKey, copy.answerKey, { recursive: true });
  for (const name of readdirSync(secret('accepted')).slice(1)) rmSync(secret(`accepted/${name}`));
  const all = await readMutants(secret('mutants.ts'));
  const few = all.filter(({ equivalent }) => !equivalent).slice(0, 8);
  writeFileSync(secret('mutants.ts'), `export const mutants = ${JSON.stringify(few)};\n`);
  edit(secret('feedback.txt'), (text) =>
    text
      .split(/^(?=# )/m)
      .filter((section, i) => i === 0 || few.some(({ name }) => section.startsWith(`# ${name}\n`)))
      .join('')
      .replace(/\n+$/, '\n'),
  );
});
afterAll(() => grader.close());
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const open = (name: string) => join(copy.dir, name);
const secret = (name: string) => join(copy.answerKey, name);
const edit = (path: string, change: (text: string) => string) =>
  writeFileSync(path, change(readFileSync(path, 'utf8')));
const nothing = {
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
    let said = 'The count is new.';
    const add = (by) => {
      count += by;
      said = \`It is \${count} now.\`;
    };
    return {
      step: () => add(random.next()),
      choices: () => [{ id: 'add', label: 'add one' }],
      choose: () => add(1),
      frame: () => ({ sentences: [said], picture: [line('count ', String(count).slice(0, 4))] }),
    };
  },
};
`;
const findings = async (options: CheckOptions = {}) =>
  (await checkExercise(copy, { ...options, grader })).map(({ message }) =>
    message.replaceAll(folder, ''),
  );

async function findInMutants(): Promise<string[]> {
  const bench = new VariantBench(copy, grader);
  const found = await mutantFindings(copy, bench, false).finally(() => bench.close());
  return found.map(({ message }) => message);
}

describe('the author check finds', () => {
  it.each<[string, () => void, RegExp]>([
    ['a missing brief', () => rmSync(open('brief.md')), /open\/brief\.md: is missing/],
    [
      'an empty suite',
      () => writeFileSync(secret('suite.test.ts'), '\n'),
      /suite\.test\.ts: is empty/,
    ],
    [
      'a stray file',
      () => writeFileSync(open('notes.txt'), 'x'),
      /notes\.txt: doesn't belong in an exercise/,
    ],
    [
      'a group without hints',
      () => edit(open('hints.md'), (text) => text.replace('## Operators', '## Operatoren')),
      /"## Operators" is missing/,
    ],
    [
      'a stub that does not compile',
      () => edit(open('stub.ts'), (text) => `${text}\nexport const wrong: number = 'text';\n`),
      /stub\.ts: doesn't compile: line \d+: TS2322/,
    ],
    [
      'a reference that does not compile',
      () => edit(secret('reference.ts'), (text) => `${text}\nexport const wrong: number = 'x';\n`),
      /reference\.ts: doesn't compile: line \d+: TS2322/,
    ],
    [
      'a stub that earns points',
      () => writeFileSync(open('stub.ts'), readFileSync(secret('reference.ts'))),
      /stub\.ts: earns 100 points/,
    ],
    [
      'a stub that earns much when its functions always give the same',
      () =>
        edit(secret('groups/operators.ts'), (text) => text.replaceAll('toBe(false)', 'toBe(true)')),
      /stub\.ts: earns \d+ points when every function just returns true/,
    ],
    [
      'a stub that does not load',
      () => edit(open('stub.ts'), (text) => `${text}\nthrow new Error('at once');\n`),
      /stub\.ts: doesn't load: Error: at once/,
    ],
    [
      'a reference that fails',
      () => edit(secret('reference.ts'), (text) => text.replace('Math.floor(', 'Math.ceil(')),
      /reference\.ts: doesn't/,
    ],
    [
      'an accepted solution that fails',
      () => writeFileSync(secret('accepted/stub.ts'), readFileSync(open('stub.ts'))),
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
      () => rmSync(secret('score.json')),
      /score\.json: is missing.*author mutate/,
    ],
  ])('%s', async (_, spoil, said) => {
    spoil();
    expect(await findings({ mutants: false })).toContainEqual(expect.stringMatching(said));
  });

  it.each<[string, () => void, RegExp]>([
    [
      'a score of another reference',
      () =>
        edit(secret('score.json'), (text) =>
          text.replace(/"reference": "\w+"/, '"reference": "0000000000000000"'),
        ),
      /reference has changed since the score was recorded/,
    ],
    [
      'a score below the mark',
      () => edit(secret('score.json'), (text) => text.replace(/"score": [\d.]+/, '"score": 94.9')),
      /is 94\.9%, below 95%/,
    ],
  ])('%s', async (_, spoil, said) => {
    spoil();
    expect((await scoreFindings(copy)).map(({ message }) => message)).toEqual([
      expect.stringMatching(said),
    ]);
  });

  it.each<[string, () => void, RegExp]>([
    [
      'feedback without a mutant',
      () => edit(secret('feedback.txt'), (text) => `${text}\n# nobody\n\n✗ Nothing: at all\n`),
      /feedback\.txt: has extra entries/,
    ],
    [
      'feedback that is no longer what a learner sees',
      () =>
        edit(secret('feedback.txt'), (text) =>
          text.replace(/(# not-in-needs-the-label\n[^#]*)expected/, '$1wanted'),
        ),
      /feedback\.txt: "not-in-needs-the-label" is out of date.*--record/,
    ],
    [
      'a mutant whose text is not there',
      () => edit(secret('mutants.ts'), (text) => text.replace('"find":"', '"find":"nowhere ')),
      /searches for text that occurs 0 times/,
    ],
    [
      'a mutant that survives',
      () =>
        edit(secret('mutants.ts'), (text) => text.replace('= [', `= [${JSON.stringify(nothing)},`)),
      /"does-nothing" survives/,
    ],
    [
      'a mutant that only random input finds',
      () =>
        edit(
          secret('suite.test.ts'),
          (text) => `import { beforeEach } from 'vitest';
import { seed as askSeed } from '#suite';
beforeEach(() => void askSeed());
${text}`,
        ),
      /"not-in-needs-the-label" fails only tests with random input/,
    ],
  ])('%s', async (_, spoil, said) => {
    spoil();
    expect(await findInMutants()).toContainEqual(expect.stringMatching(said));
  });

  it('missing feedback', async () => {
    rmSync(secret('feedback.txt'));
    expect(await findings()).toEqual([
      expect.stringMatching(/feedback\.txt: is missing.*--record/),
    ]);
  });

  it.each<[string, (good: string) => string, RegExp]>([
    [
      'draws too wide',
      (good) => good.replace("'count '", "'count '.repeat(20)"),
      /draws 1 rows of up to 12[0-9] columns/,
    ],
    [
      'draws too high',
      (good) => good.replace('picture: [', 'picture: [...Array(20).fill([]), '),
      /draws 21 rows/,
    ],
    [
      'tells nothing',
      (good) => good.replace('sentences: [said]', 'sentences: []'),
      /has no narration after the start/,
    ],
    [
      'tells in fragments',
      (good) => good.replace('The count is new.', 'new count'),
      /says "new count" after the start with seed 1/,
    ],
    [
      'keeps something outside its run',
      (good) => `let outside = 0;\n${good}`.replace('count += by', 'count += by + outside++'),
      /behaves differently when replayed/,
    ],
    [
      'throws dice of its own',
      (good) => good.replace('random.next()', 'Math.random()'),
      /behaves differently when replayed/,
    ],
    [
      'has choices with one id',
      (good) => good.replace("[{ id: 'add'", "[{ id: 'add', label: 'x' }, { id: 'add'"),
      /offers a choice "add"/,
    ],
    [
      'has a choice that is too long',
      (good) => good.replace("label: 'add one'", "label: 'add one '.repeat(5)"),
      /offers "add one add one.*shorten it to 33 columns/,
    ],
    [
      'throws',
      (good) => good.replace('count += ', "if (count > 3) throw new Error('too many'); count += "),
      /throws: Error: too many/,
    ],
    [
      'uses what is not there',
      (good) => good.replace("title: 'x'", "title: 'x', uses: ['a/b']"),
      /it uses a\/b, which isn't an exercise/,
    ],
    [
      'imports what it may not',
      (good) => `import { x } from '#exercise/etcd/watch';\n${good}\nconsole.log(x);`,
      /may not import #exercise\/etcd\/watch/,
    ],
  ])('a simulation that %s', async (_, spoil, said) => {
    writeFileSync(open('simulation.ts'), simulationText);
    expect(await simulationFindings({ ...copy, simulation: copy.id }, [copy])).toEqual([]);
    writeFileSync(open('simulation.ts'), spoil(simulationText));
    const found = await simulationFindings({ ...copy, simulation: copy.id }, [copy]);
    expect(found[0]?.message).toMatch(said);
  });

  it('an exercise that names a simulation of which it is no part', async () => {
    const named = { ...copy, simulation: 'etcd/mvcc-store' };
    const [finding] = await simulationFindings(named, readCatalog(courseRoot));
    expect(finding?.message).toContain("whose simulation doesn't use it");
  });

  it('nothing in an exercise that is right', async () => {
    expect(await findings()).toEqual([]);
  });

  it('nothing in the mutants while it is not their turn', async () => {
    rmSync(secret('feedback.txt'));
    expect(await findings({ mutants: false })).toEqual([]);
  });

  it('nothing while it records the feedback, which is the same again', async () => {
    const recorded = readFileSync(secret('feedback.txt'), 'utf8');
    rmSync(secret('feedback.txt'));
    expect(await checkExercise(copy, { record: true, grader })).toEqual([]);
    expect(readFileSync(secret('feedback.txt'), 'utf8')).toBe(recorded);
  });

  it('an answer key without an exercise', () => {
    const known = readCatalog(courseRoot).filter(({ id }) => id !== real.id);
    expect(orphans(courseRoot, known).map(({ message }) => message)).toContainEqual(
      expect.stringContaining('has no matching exercise'),
    );
  });
});

describe('a guide', () => {
  const whole = `Welcome.\n\n${guideSections.map((heading) => `${heading}\n\nText.\n`).join('\n')}`;
  const found = (text?: string, heart = true) => {
    if (text !== undefined) writeFileSync(open('guide.md'), text);
    return fileFindings({ ...copy, heart }).map(({ message }) => message);
  };

  it('is needed only with a ★', () => {
    expect(found(undefined, false)).toEqual([]);
    expect(found()).toEqual([expect.stringContaining('every ★ exercise needs one')]);
    expect(found(whole)).toEqual([]);
    expect(found(whole.replaceAll('\n', '\r\n'))).toEqual([]);
  });

  it.each([
    ['another heading', whole.replace('Answer', 'Solution')],
    ['an empty section', whole.replace('Text.', '')],
    ['a section after the answer', `${whole}\n## More\n\nText.\n`],
  ])('is refused with %s', (_, text) => {
    expect(found(text, false)).toEqual([expect.stringContaining('write these sections')]);
  });

  it('links to lines at the tag of the course', () => {
    const link = (tag: string) =>
      `${whole}[put](https://github.com/etcd-io/etcd/blob/${tag}/mvcc/kvstore.go#L10-L42)\n`;
    expect(found(link('v3.4.23'))).toEqual([]);
    expect(found(link('main'))).toEqual([expect.stringContaining('link to v3.4.23')]);
  });
});
