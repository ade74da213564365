// @module-tag slow
import { existsSync, readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
// The build generates some of the modules.
import '../../grader/bundle/built-file.ts';
import { layerNames } from '../../test/import-rules.ts';
import { slowFiles } from '../../test/support/slow-files.mjs';
import { findUsers, implicitUses, isTestFile, listFiles, listUsedBy } from './find-users.mjs';
import { contentRules, dataRules } from './rules.mjs';
import { narrowSelection, selectTests } from './select-tests.mjs';

const exercises = ['etcd/watch', 'controllers/replicaset', 'proxy/nftables'];
const select = (...paths: string[]) => selectTests(paths, exercises);
const nothing = { closest: [], others: [], cases: [], names: [], checked: [] };

const files = listFiles();
const sources = files.filter(
  (file) =>
    layerNames.includes(file.split('/')[0]!) &&
    /\.(tsx?|[cm]js|css)$/.test(file) &&
    !/\.(test|d)\.|\/testing\//.test(file) &&
    !contentRules.some(({ paths }) => paths.test(file)),
);

function listWholeFiles(...paths: string[]) {
  const { closest, others } = select(...paths);
  const selected = [...closest, ...others];
  return files.filter((file) => isTestFile(file) && selected.some((each) => file.startsWith(each)));
}

describe('a change to content selects', () => {
  it.each([
    ['exercises/etcd/watch/exercise.json', []],
    ['grader/answer-keys/etcd/watch/suite.test.ts', ['grader/answer-keys/etcd/watch/']],
    ['grader/answer-keys/etcd/watch/reference.ts', ['grader/answer-keys/etcd/watch/']],
    ['grader/answer-keys/etcd/watch/groups/deleted.ts', ['grader/answer-keys/etcd/watch/']],
  ])('the author check and the points on the site, for %s', (path, closest) => {
    expect(select(path)).toEqual({
      closest,
      others: [],
      cases: expect.arrayContaining(['test/e2e/site/points.test.ts']),
      names: ['etcd/watch'],
      checked: ['etcd/watch'],
    });
  });

  it.each([
    ['cluster/goals/aquarium/check.ts', 'aquarium', 'test/e2e/cluster/goal-plays/'],
    ['lessons/etcd/04-leases/en.md', 'etcd/leases', 'test/e2e/lessons/try'],
    ['cluster/conformance/areas/apps/apps.ts', 'apps', 'test/e2e/conformance.test.ts'],
  ])('only its own cases, for %s', (path, name, file) => {
    expect(select(path)).toMatchObject({
      closest: [],
      others: [],
      cases: expect.arrayContaining([file]),
      names: [name],
    });
  });

  it('no author check, for a removed exercise', () => {
    expect(select('exercises/etcd/removed/stub.ts').checked).toEqual([]);
  });
});

describe('a change to', () => {
  const hostPorts = 'libraries/kubernetes-logic/kubelet/admission/host-ports.ts';

  it.each([
    [hostPorts, 'test/e2e/conformance.test.ts'],
    ['libraries/apimachinery/index.ts', 'test/oracle/responses.test.ts'],
    ['cluster/runtime/shim/shim.ts', 'test/e2e/conformance.test.ts'],
    ['cluster/goals/engine/stages/goal-work.ts', 'test/e2e/cluster/goal-plays/a.test.ts'],
    ['cluster/conformance/pods.ts', 'test/e2e/conformance.test.ts'],
    ['cluster/charts/shop/values.yaml', 'cluster/addons/helm/install.test.ts'],
    ['exercises/etcd/mvcc-store/simulation.ts', 'grader/simulation/simulations.test.ts'],
    ['grader/sandbox/command.ts', 'grader/boundary/threats.test.ts'],
    ['grader/boundary/realm/main.ts', 'grader/boundary/threats.test.ts'],
    ['grader/author/check-files.ts', 'test/e2e/released/released.test.ts'],
    ['classroom/merge/class-merge.ts', 'test/e2e/class/random-term/random-term.test.ts'],
    ['classroom/marking/page/main.ts', 'test/e2e/marking/keys.test.ts'],
    ['learner/workspace.ts', 'learner/crash-safety.test.ts'],
    ['platform/at-exit.ts', 'test/e2e/terminal/interrupt/interrupt.test.ts'],
    ['bin/commands/hint.ts', 'bin/commands/moving-on.test.ts'],
    ['bin/tui/app.tsx', 'test/e2e/terminal/walkthrough.test.ts'],
    ['web/grading/suite-runner.ts', 'test/e2e/site/points.test.ts'],
    ['web/workbench/workbench.css', 'test/e2e/site/workbench.test.ts'],
    ['docs/teaching.md', 'test/e2e/class/guide.test.ts'],
    ['docs/term.md', 'test/e2e/class/recipes.test.ts'],
    ['test/oracle/subjects/removed.yaml', 'test/oracle/responses.test.ts'],
  ])('%s selects all of %s', (path, file) => {
    expect(listWholeFiles(path)).toContain(file);
  });

  it.each([
    [hostPorts, 'test/e2e/class/term.test.ts'],
    ['classroom/class.ts', 'test/e2e/cluster/goal-plays/a.test.ts'],
    ['classroom/class.ts', 'test/e2e/site/links.test.ts'],
    ['cluster/join/join.ts', 'test/e2e/cluster/goal-plays/a.test.ts'],
    ['bin/tui/app.tsx', 'test/e2e/conformance.test.ts'],
  ])("%s doesn't select %s", (path, file) => {
    expect([path, file].filter(existsSync)).toHaveLength(2);
    expect(listWholeFiles(path)).not.toContain(file);
  });

  it('the core runs the conformance test early', () => {
    expect(select(hostPorts).closest).toContain('test/e2e/conformance.test.ts');
  });

  it('a library checks only the exercises that use it', () => {
    expect(select(hostPorts).checked).toEqual(['lessons']);
    const check = (path: string) => select(path).checked.filter((id) => id !== 'lessons');
    expect(check('libraries/nftables/index.ts')).toEqual(['proxy/nftables']);
    expect(check('grader/fake-cluster/fake-cluster.ts')).toEqual(['controllers/replicaset']);
  });

  it.each(['grader/verdict/result.ts', 'grader/boundary/sandbox.ts', 'grader/author/check.ts'])(
    '%s checks the mutants of every exercise',
    (path) => {
      expect(select(path).checked).toEqual(['lessons', ...exercises]);
    },
  );

  it('a test file selects only that file, unless it was removed', () => {
    const path = 'grader/boundary/threats.test.ts';
    expect(select(path, 'bin/removed.test.ts')).toEqual({ ...nothing, closest: [path] });
  });

  it('a README selects only the check of the manuals', () => {
    const readmes = ['grader/sandbox/README.md', 'learner/README.md'];
    expect(listWholeFiles(...readmes)).toEqual(['test/docs.test.ts']);
  });
});

describe('the local selection', () => {
  const narrow = (...paths: string[]) => narrowSelection(select(...paths), paths, exercises);

  it('has only the exercises and goals that changed themselves', () => {
    const shared = ['grader/verdict/result.ts', 'cluster/goals/engine/check-replicas.ts'];
    expect(select(...shared).names).toContain('bookshop');
    expect(
      narrow(...shared, 'cluster/goals/bakery/check.ts', 'exercises/etcd/watch/stub.ts'),
    ).toMatchObject({
      names: ['bakery', 'etcd/watch'],
      checked: ['lessons', 'etcd/watch'],
    });
  });

  it('has a slow file only if that file changed', () => {
    const slow = 'test/e2e/terminal/interrupt/interrupt.test.ts';
    const helper = 'test/e2e/terminal/interrupt/test-home.ts';
    expect(select(helper).closest).toContain(slow);
    expect(narrow(helper).closest).not.toContain(slow);
    expect(narrow(slow).closest).toEqual([slow]);
  });

  it.each(slowFiles)('knows %s as an existing test', (start) => {
    expect(files.filter(isTestFile).some((file) => file.startsWith(start))).toBe(true);
  });
});

/** Nightly test files that no change to the product's code selects, each with its reason. */
const exemptions: Record<string, string> = {};

it("selects every nightly file for some change to the product's code", () => {
  const withNightlyCases = findUsers(['test/support/nightly.ts']);
  const soakTests = files.filter((file) => file.startsWith('test/soak/'));
  const nightlyFiles = [...withNightlyCases, ...soakTests].filter(isTestFile);
  expect(nightlyFiles).toContain('test/e2e/class/class.test.ts');
  // Nearly every test uses these two, so they'd hide one that's linked to nothing that it tests.
  const ubiquitous = listUsedBy(['grader/bundle/built-file.ts', 'grader/course-root.ts']);
  const selected = findUsers(sources.filter((file) => !ubiquitous.includes(file)));
  expect(nightlyFiles.filter((file) => !selected.includes(file))).toEqual(Object.keys(exemptions));
});

it('finds a test or an exercise that uses each source file', () => {
  const isContent = (file: string) => contentRules.some(({ paths }) => paths.test(file));
  const used = new Set(listUsedBy(files.filter((file) => isTestFile(file) || isContent(file))));
  const hasOnlyTypes = (file: string) =>
    file.endsWith('.ts') && !transformSync(readFileSync(file), { loader: 'ts' }).code;
  const unused = sources.filter((file) => !used.has(file) && !hasOnlyTypes(file));
  expect(unused, 'If one is loaded without being named, add it to implicitUses').toEqual([]);
});

const rules = [...contentRules, ...dataRules];

it.each([...new Set(rules.flatMap(({ tests = [], cases = [] }) => [...tests, ...cases]))])(
  'the rules name existing tests in %s',
  (path) => {
    const start = path.replace('$name', 'etcd/watch');
    expect(files.filter(isTestFile).some((file) => file.startsWith(start))).toBe(true);
  },
);

it.each([...implicitUses.flat(), ...rules.map(({ paths }) => paths)])(
  'the pattern %s matches a file',
  (pattern) => {
    expect(files.some((file) => pattern.test(file))).toBe(true);
  },
);
