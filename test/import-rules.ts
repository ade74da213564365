// The architecture's import rules. Each top-level directory is a layer. A rule sees one import as
// `from`, the importing file's path, and `to`, the imported file's path or, if the import isn't
// relative, its specifier.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/** An import that the architecture forbids. */
export interface ImportViolation {
  readonly from: string;
  readonly to: string;
  readonly rule: string;
}

interface Rule {
  readonly description: string;
  /** Returns whether this import violates the rule. */
  isViolatedBy(from: string, to: string): boolean;
}

/** The top-level directories with product code, and the ones each may import. */
const layers: Readonly<Record<string, readonly string[]>> = {
  platform: [],
  text: ['platform'],
  // The other layers import a library by its specifier, so none of them lists this one.
  libraries: ['text'],
  exercises: ['text', 'platform'],
  grader: ['exercises', 'text', 'platform'],
  classroom: ['grader', 'exercises', 'text', 'platform'],
  cluster: ['grader', 'exercises', 'text', 'platform'],
  content: ['cluster', 'grader', 'exercises', 'text', 'platform'],
  learner: ['content', 'classroom', 'cluster', 'grader', 'exercises', 'text', 'platform'],
  presenter: ['learner', 'content', 'cluster', 'grader', 'exercises', 'text', 'platform'],
  bin: [
    'presenter',
    'learner',
    'content',
    'classroom',
    'cluster',
    'grader',
    'exercises',
    'text',
    'platform',
  ],
  web: ['presenter', 'learner', 'content', 'cluster', 'grader', 'exercises', 'text', 'platform'],
};

/** Entry points other than a layer's `index.ts`, and the layers that may use them. */
const extraEntryPoints: Readonly<Record<string, readonly string[]>> = {
  'cluster/browser.ts': ['web'],
  'cluster/daemon/main.ts': ['bin'],
  'grader/browser.ts': ['web'],
  'grader/hosting.ts': ['classroom', 'cluster'],
  // These are imported by bundles that can't resolve Node's modules, which the layer's index
  // would pull in.
  'grader/compiler-options.ts': ['web'],
  'platform/atomic-write.ts': ['classroom', 'learner', 'bin'],
  'text/language.ts': ['web'],
  'text/messages.ts': Object.keys(layers),
  'text/words.ts': Object.keys(layers),
};

/**
 * What each directory of libraries/ may import besides its own files. An entry that ends in a slash
 * is a prefix. `#exercise/` and `#scene` are only for types.
 */
const libraries: Readonly<Record<string, readonly string[]>> = {
  kit: ['kubernetes-types/', 'node:crypto'],
  apimachinery: ['course/kit', '#exercise/'],
  'kubernetes-logic': ['course/kit', '#apimachinery', '#exercise/', 'text/messages.ts'],
  'small-cluster': [
    'course/kit',
    '#apimachinery',
    '#kubernetes-logic',
    '#exercise/',
    '#scene',
    'text/messages.ts',
  ],
  // The model parses addresses as the kit does, with functions that learners don't get.
  nftables: ['course/kit', 'libraries/kit/iptables/network.ts'],
};

/** The floors of classroom/, and then its entry points. Each may only import those before it. */
const classroomOrder = [
  ...['inputs', 'uploads', 'store', 'authors', 'results', 'points', 'outputs', 'commands'],
  ...['lazy.ts', 'index.ts'],
];

/** Returns the position of a file in `classroomOrder`, or -1 if it has none. */
function rankInClassroom(path: string): number {
  return classroomOrder.indexOf(path.split('/')[1]!);
}

/**
 * Code that can't import this list, such as the build, recognizes a layer by its `index.ts`, and
 * names the three that have none.
 */
export const layerNames: readonly string[] = Object.keys(layers);

function layerOf(path: string): string {
  return path.split('/')[0]!;
}

function libraryOf(path: string): string | undefined {
  return /^libraries\/([^/]+)\//.exec(path)?.[1];
}

function isListedFor(library: string | undefined, to: string): boolean {
  const entries = (library && libraries[library]) || [];
  return entries.some((entry) => (entry.endsWith('/') ? to.startsWith(entry) : to === entry));
}

function crossesLayers(from: string, to: string): boolean {
  return Object.hasOwn(layers, layerOf(to)) && layerOf(from) !== layerOf(to);
}

function isEntryPoint(from: string, to: string): boolean {
  return (
    /^(\w+|exercises\/[^/]+)\/index\.ts$/.test(to) ||
    (extraEntryPoints[to]?.includes(layerOf(from)) ?? false)
  );
}

const rules: readonly Rule[] = [
  {
    description: 'a layer imports only the layers below it',
    isViolatedBy: (from, to) =>
      crossesLayers(from, to) && !layers[layerOf(from)]!.includes(layerOf(to)),
  },
  {
    description: 'a layer uses another only through its entry points',
    isViolatedBy: (from, to) =>
      crossesLayers(from, to) &&
      !isEntryPoint(from, to) &&
      // An answer key is the hidden half of an exercise.
      !(from.startsWith('grader/answer-keys/') && to.startsWith('exercises/')),
  },
  {
    description: 'every part of the classroom is on a floor',
    isViolatedBy: (from, to) =>
      [from, to].some(
        (path) =>
          layerOf(path) === 'classroom' && !path.includes('/testing/') && rankInClassroom(path) < 0,
      ),
  },
  {
    description: 'a part of the classroom imports only the parts below it',
    isViolatedBy: (from, to) =>
      [from, to].every((path) => layerOf(path) === 'classroom' && rankInClassroom(path) >= 0) &&
      rankInClassroom(to) > rankInClassroom(from),
  },
  {
    description: 'the product imports nothing from a testing directory',
    isViolatedBy: (_, to) => to.includes('/testing/'),
  },
  {
    description: 'a library is imported only by its specifier',
    isViolatedBy: (from, to) =>
      libraryOf(to) !== undefined &&
      libraryOf(to) !== libraryOf(from) &&
      !isListedFor(libraryOf(from), to),
  },
  {
    description: 'a library imports only what is listed for it',
    isViolatedBy: (from, to) => {
      const library = libraryOf(from);
      return library !== undefined && libraryOf(to) !== library && !isListedFor(library, to);
    },
  },
  {
    description: 'the live cluster does not import the small cluster, which is a test double',
    isViolatedBy: (from, to) =>
      from.startsWith('cluster/') &&
      to === '#small-cluster' &&
      // The story's machines are simulated.
      from !== 'cluster/story/story-machine.ts',
  },
  {
    description: 'servers do not import the daemon',
    isViolatedBy: (from, to) =>
      from.startsWith('cluster/servers/') && to.startsWith('cluster/daemon/'),
  },
  {
    description: 'the product imports neither tests, bench nor scripts',
    // The site's build generates its license list with the same script as the npm package.
    isViolatedBy: (_, to) => /^(test|bench|scripts)\//.test(to) && to !== 'scripts/licenses.mjs',
  },
  {
    description: 'answer keys are imported only by other answer key files',
    isViolatedBy: (from, to) =>
      to.startsWith('grader/answer-keys/') && !from.startsWith('grader/answer-keys/'),
  },
  {
    description: 'the terminal UI is imported only from bin/commands',
    isViolatedBy: (from, to) => to.startsWith('bin/tui/') && !/^bin\/(tui\/|commands\/)/.test(from),
  },
  {
    description: 'commands for teachers and authors do not import language selection',
    isViolatedBy: (from, to) =>
      /^bin\/commands\/(class\/|author-)/.test(from) &&
      /^bin\/(choose-language|locale)\.ts$/.test(to),
  },
  {
    description: 'only bin/tui imports React or Ink',
    isViolatedBy: (from, to) => /^(react|ink)(\/|$)/.test(to) && !from.startsWith('bin/tui/'),
  },
  {
    description: 'state is data: no React, Ink or node in *-state.ts',
    isViolatedBy: (from, to) => /-state\.ts$/.test(from) && /^(react|ink)(\/|$)|^node:/.test(to),
  },
  {
    description:
      'a simulation imports only the kit, the simulation API, the small cluster, the nftables model, exercise types and the simulations of its component',
    isViolatedBy: (from, to) => {
      const [, component] = /^(exercises\/[^/]+)\/[^/]+\/simulation(?:\.ts$|\/)/.exec(from) ?? [];
      return (
        component !== undefined &&
        !/^(course\/kit$|#simulation$|#small-cluster$|#nftables$|#exercise\/)/.test(to) &&
        !new RegExp(`^${component}/[^/]+/simulation/`).test(to)
      );
    },
  },
  {
    description:
      'a scene imports only the kit, the scene and simulation APIs, exercise types and its own files',
    isViolatedBy: (from, to) => {
      const [, ownDir] = /^(exercises\/[^/]+\/[^/]+\/scene)(?:\.ts$|\/)/.exec(from) ?? [];
      return (
        ownDir !== undefined &&
        !/^(course\/kit$|#scene$|#simulation$|#exercise\/)/.test(to) &&
        !to.startsWith(`${ownDir}/`)
      );
    },
  },
  {
    description:
      'the parts of the cluster import only the kit, exercise and scene types, text/words.ts, text/messages.ts, apimachinery, the Kubernetes logic, protobuf, each other, and libraries that use no OS APIs',
    isViolatedBy: (from, to) =>
      from.startsWith('cluster/kubernetes/') &&
      !/^(course\/kit$|#exercise\/|#scene$|#apimachinery$|#kubernetes-logic$|kubernetes-types\/|re2js$|valibot$|yaml$|text\/(words|messages)\.ts$|cluster\/(kubernetes|protobuf)\/)/.test(
        to,
      ),
  },
  {
    description:
      'the story imports only the kit, the simulation API, the cluster, exercise types and its own files',
    isViolatedBy: (from, to) =>
      from.startsWith('cluster/story/') &&
      from !== 'cluster/story/story-owner.ts' &&
      !/^(course\/kit$|#simulation$|#(small-)?cluster$|#kubernetes-logic$|#exercise\/|cluster\/story\/)/.test(
        to,
      ),
  },
  {
    description: 'the simulation API imports no Node module',
    isViolatedBy: (from, to) => from.startsWith('exercises/simulation/') && to.startsWith('node:'),
  },
  {
    description: 'sandbox code imports only the boundary, the kit and node',
    isViolatedBy: (from, to) =>
      /^grader\/boundary\/sandbox/.test(from) &&
      !/^(grader\/boundary\/|node:|course\/kit)/.test(to),
  },
];

/** Finds every import under `root` that violates a rule. Test files aren't checked. */
export function findImportViolations(root: string): ImportViolation[] {
  return Object.keys(layers)
    .filter((layer) => existsSync(join(root, layer)))
    .flatMap((layer) => listSourceFiles(join(root, layer)))
    .flatMap((path) => {
      const from = relative(root, path);
      return importsOf(path).flatMap((target) => {
        const to = target.startsWith('.') ? relative(root, join(dirname(path), target)) : target;
        return rules
          .filter((rule) => rule.isViolatedBy(from, to))
          .map(({ description }) => ({ from, to, rule: description }));
      });
    });
}

function listSourceFiles(dir: string): string[] {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const path = join(dir, entry.name);
    if (entry.isDirectory())
      return entry.name === 'fixture' || entry.name === 'testing' ? [] : listSourceFiles(path);
    return /\.tsx?$/.test(entry.name) && !/\.test\.tsx?$|^plays\.ts$/.test(entry.name)
      ? [path]
      : [];
  });
}

function importsOf(path: string): string[] {
  const text = readFileSync(path, 'utf8');
  const matches = text.matchAll(
    /(?:^|\n)\s*(?:import|export)\s(?:[^'"`;]*?\sfrom\s)?['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]\s*\)/g,
  );
  return [...matches].map(([, staticImport, dynamicImport]) => (staticImport ?? dynamicImport)!);
}
