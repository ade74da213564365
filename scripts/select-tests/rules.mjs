// @ts-check
// The tests for changes that the module graph can't place.

/**
 * A test file may be given by the beginning of its path.
 *
 * @typedef {object} Rule
 * @property {RegExp} paths The files that the rule applies to. What it captures is their name.
 * @property {string[]} [tests] Test files that run whole. `$name` stands for the name.
 * @property {string[]} [cases] Test files that run only the cases with the name in their title.
 * @property {string} [check] The argument for `course author check`.
 */

const exerciseCases = [
  'cluster/diagnosis/',
  'cluster/scenes/translated-scenes.test.ts',
  'cluster/scenes/unfinished-scenes.test.ts',
  'grader/engine/declared/detached-methods.test.ts',
  'grader/engine/declared/other-styles.test.ts',
  'grader/traps/correct-solutions.test.ts',
  'learner/update/stub-history.test.ts',
  'test/e2e/cluster/scenes.test.ts',
  'test/e2e/site/points.test.ts',
  'test/e2e/site/scene-events.test.ts',
  'test/e2e/site/simulations/',
  'web/types/type-service.test.ts',
];

/**
 * Much of the course loads all the exercises, goals or lessons. So a change to one of them runs its
 * own cases, rather than the tests of everything that loads it. The first matching rule applies.
 *
 * @type {readonly Rule[]}
 */
export const contentRules = [
  {
    paths: /^exercises\/([^/]+\/[^/]+)\/simulation\b/,
    check: '$name',
    tests: ['grader/simulation/'],
    cases: ['bin/pictures/translated-simulations.test.ts', 'test/e2e/site/simulations/'],
  },
  { paths: /^exercises\/([^/]+\/[^/]+)\//, check: '$name', cases: exerciseCases },
  {
    paths: /^grader\/answer-keys\/([^/]+\/[^/]+)\//,
    check: '$name',
    tests: ['grader/answer-keys/$name/'],
    cases: exerciseCases,
  },
  {
    paths: /^cluster\/goals\/(?!engine\/)([^/]+)\//,
    cases: [
      'cluster/goals/',
      'test/e2e/cluster/goal-plays/',
      'test/e2e/lessons/without-bubblewrap.test.ts',
      'test/e2e/real-goals/',
    ],
  },
  {
    paths: /^lessons\/([^/]+\/)\d+-([^/]+)\//,
    check: 'lessons',
    cases: ['test/e2e/lessons/try', 'test/e2e/site/simulations/'],
  },
  { paths: /^cluster\/conformance\/areas\/([^/]+)\//, cases: ['test/e2e/conformance.test.ts'] },
];

/**
 * Other files that no module names, but that some tests depend on.
 *
 * @type {readonly Rule[]}
 */
export const dataRules = [
  { paths: /^docs\/|(?:^|\/)[A-Z]+\.md$/, tests: ['test/docs.test.ts'] },
  { paths: /^lessons\/(?:glossary|wording)\./, check: 'lessons', tests: ['content/'] },
  {
    paths: /^locales\/.*\.json$/,
    check: 'lessons',
    tests: [
      'bin/commands/language.test.ts',
      'bin/pictures/translated-simulations.test.ts',
      'bin/tui/language.test.ts',
      'cluster/scenes/translated-scenes.test.ts',
      'content/translations/',
      'test/e2e/site/languages.test.ts',
    ],
  },
  {
    paths: /^classroom\/pipelines\//,
    tests: [
      'test/e2e/package/gradescope.test.ts',
      'test/e2e/package/pipelines.test.ts',
      'test/e2e/postgres/workers.test.ts',
    ],
  },
  {
    paths: /^\.devcontainer\/|^test\/e2e\/dev-container\/.*\.sh$/,
    tests: ['test/e2e/dev-container/'],
  },
  { paths: /^test\/oracle\/(?:recordings|subjects)\//, tests: ['test/e2e/real-apiserver.test.ts'] },
  // The package's manifest, and the steps of its build.
  {
    paths: /^(?:package(?:-lock)?\.json|esbuild\.config|scripts\/(?:build|bypass|entry|merge)-)/,
    tests: ['test/smoke.test.ts', 'test/e2e/package/'],
  },
];
