import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/** An import that the architecture forbids. */
export interface WrongImport {
  readonly from: string;
  readonly to: string;
  readonly rule: string;
}

interface Rule {
  readonly says: string;
  /** True when this import breaks the rule. */
  broken(from: string, to: string): boolean;
}

/** The top-level directories with product code, and the ones each may import. */
const layers: Readonly<Record<string, readonly string[]>> = {
  platform: [],
  text: ['platform'],
  exercises: ['text', 'platform'],
  grader: ['exercises', 'text', 'platform'],
  classroom: ['grader', 'exercises', 'text', 'platform'],
  cluster: ['grader', 'exercises', 'text', 'platform'],
  content: ['cluster', 'grader', 'exercises', 'text', 'platform'],
  learner: ['content', 'classroom', 'cluster', 'grader', 'exercises', 'text', 'platform'],
  bin: ['learner', 'content', 'classroom', 'cluster', 'grader', 'exercises', 'text', 'platform'],
  web: ['bin', 'learner', 'content', 'cluster', 'grader', 'exercises', 'text', 'platform'],
};

/** Entry points other than a layer's `index.ts`, and the layers that may use them. */
const extraEntryPoints: Readonly<Record<string, readonly string[]>> = {
  'cluster/browser.ts': ['web'],
  'grader/browser.ts': ['web'],
  'grader/hosting.ts': ['classroom', 'cluster'],
  // These three go into bundles that can't resolve Node's modules, as an index would require.
  'grader/compiler-options.ts': ['web'],
  'text/language.ts': ['web'],
  'text/words.ts': Object.keys(layers),
};

function layerOf(path: string): string {
  return path.split('/')[0]!;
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
    says: 'a layer imports only the layers below it',
    broken: (from, to) => crossesLayers(from, to) && !layers[layerOf(from)]!.includes(layerOf(to)),
  },
  {
    says: 'a layer uses another only through its entry points',
    broken: (from, to) =>
      crossesLayers(from, to) &&
      !isEntryPoint(from, to) &&
      // An answer key is the hidden half of an exercise.
      !(from.startsWith('grader/answer-keys/') && to.startsWith('exercises/')),
  },
  {
    says: 'the product imports nothing from a testing directory',
    broken: (_, to) => to.includes('/testing/'),
  },
  {
    says: 'apimachinery is imported only as #apimachinery, and imports only the kit and exercise types',
    broken: (from, to) =>
      from.startsWith('exercises/apimachinery/')
        ? !/^(course\/kit$|#exercise\/|exercises\/apimachinery\/)/.test(to)
        : to.startsWith('exercises/apimachinery/'),
  },
  {
    says: 'servers do not import the daemon',
    broken: (from, to) => from.startsWith('cluster/servers/') && to.startsWith('cluster/daemon/'),
  },
  {
    says: 'the product imports neither tests, bench nor scripts',
    // The site's build lists its licenses with the same script as the package's.
    broken: (_, to) => /^(test|bench|scripts)\//.test(to) && to !== 'scripts/licenses.mjs',
  },
  {
    says: 'answer keys are imported only by other answer key files',
    broken: (from, to) =>
      to.startsWith('grader/answer-keys/') && !from.startsWith('grader/answer-keys/'),
  },
  {
    says: 'the terminal UI is imported only from bin/commands and bin/index.ts',
    broken: (from, to) =>
      to.startsWith('bin/tui/') && !/^bin\/(tui\/|commands\/|index\.ts$)/.test(from),
  },
  {
    says: 'commands for teachers and authors do not import language selection',
    broken: (from, to) =>
      /^bin\/commands\/(class\/|author-)/.test(from) &&
      /^bin\/(choose-language|locale)\.ts$/.test(to),
  },
  {
    says: 'only bin/tui imports React or Ink',
    broken: (from, to) => /^(react|ink)(\/|$)/.test(to) && !from.startsWith('bin/tui/'),
  },
  {
    says: 'state is data: no React, Ink or node in *-state.ts',
    broken: (from, to) => /-state\.ts$/.test(from) && /^(react|ink)(\/|$)|^node:/.test(to),
  },
  {
    says: 'the kit imports no Node module except node:crypto',
    broken: (from, to) =>
      from.startsWith('exercises/kit/') &&
      !from.endsWith('/declarations.ts') &&
      to.startsWith('node:') &&
      to !== 'node:crypto',
  },
  {
    says: 'a simulation imports only the kit, the simulation API, the small cluster, exercise types and its own files',
    broken: (from, to) => {
      const [, own] = /^(exercises\/[^/]+\/[^/]+\/simulation)(?:\.ts$|\/)/.exec(from) ?? [];
      return (
        own !== undefined &&
        !/^(course\/kit$|#simulation$|#small-cluster$|#exercise\/)/.test(to) &&
        !to.startsWith(`${own}/`)
      );
    },
  },
  {
    says: 'a scene imports only the kit, the scene and simulation APIs, exercise types and its own files',
    broken: (from, to) => {
      const [, own] = /^(exercises\/[^/]+\/[^/]+\/scene)(?:\.ts$|\/)/.exec(from) ?? [];
      return (
        own !== undefined &&
        !/^(course\/kit$|#scene$|#simulation$|#exercise\/)/.test(to) &&
        !to.startsWith(`${own}/`)
      );
    },
  },
  {
    says: 'the small cluster imports only the kit, apimachinery, exercise types, text/words.ts and its own files',
    broken: (from, to) =>
      from.startsWith('exercises/small-cluster/') &&
      !/^(course\/kit$|#apimachinery$|#exercise\/|exercises\/small-cluster\/|text\/words\.ts$)/.test(
        to,
      ),
  },
  {
    says: 'the parts of the cluster import only the kit, exercise types, text/words.ts, apimachinery, the small cluster, each other, and libraries that use no OS APIs',
    broken: (from, to) =>
      from.startsWith('cluster/kubernetes/') &&
      !/^(course\/kit$|#exercise\/|#apimachinery$|#small-cluster$|kubernetes-types\/|re2js$|valibot$|yaml$|text\/words\.ts$|cluster\/kubernetes\/)/.test(
        to,
      ),
  },
  {
    says: 'the story imports only the kit, the simulation API, the cluster, exercise types and its own files',
    broken: (from, to) =>
      from.startsWith('cluster/story/') &&
      from !== 'cluster/story/story-owner.ts' &&
      !/^(course\/kit$|#simulation$|#(small-)?cluster$|#exercise\/|cluster\/story\/)/.test(to),
  },
  {
    says: 'the simulation API imports no Node module',
    broken: (from, to) => from.startsWith('exercises/simulation/') && to.startsWith('node:'),
  },
  {
    says: 'sandbox code imports only the boundary, the kit and node',
    broken: (from, to) =>
      /^grader\/boundary\/sandbox/.test(from) &&
      !/^(grader\/boundary\/|node:|course\/kit)/.test(to),
  },
];

/** Every import below `root` that breaks a rule. Tests may reach into the layer that they test. */
export function findWrongImports(root: string): WrongImport[] {
  return Object.keys(layers)
    .filter((layer) => existsSync(join(root, layer)))
    .flatMap((layer) => sources(join(root, layer)))
    .flatMap((path) => {
      const from = relative(root, path);
      return importsOf(path).flatMap((target) => {
        const to = target.startsWith('.') ? relative(root, join(dirname(path), target)) : target;
        return rules
          .filter((rule) => rule.broken(from, to))
          .map(({ says }) => ({ from, to, rule: says }));
      });
    });
}

function sources(dir: string): string[] {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const path = join(dir, entry.name);
    if (entry.isDirectory())
      return entry.name === 'fixture' || entry.name === 'testing' ? [] : sources(path);
    return /\.tsx?$/.test(entry.name) && !/\.test\.tsx?$|^plays\.ts$/.test(entry.name)
      ? [path]
      : [];
  });
}

function importsOf(path: string): string[] {
  const text = readFileSync(path, 'utf8');
  const found = text.matchAll(
    /(?:^|\n)\s*(?:import|export)\s(?:[^'"`;]*?\sfrom\s)?['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]\s*\)/g,
  );
  return [...found].map(([, fixed, lazy]) => (fixed ?? lazy)!);
}
