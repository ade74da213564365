import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { findWrongImports } from './import-rules.ts';

const root = join(import.meta.dirname, '..');

describe('imports point one way', () => {
  let copy: string;
  beforeEach(() => {
    copy = mkdtempSync(join(tmpdir(), 'course-imports-'));
    for (const layer of ['bin', 'cluster', 'exercises', 'grader']) mkdirSync(join(copy, layer));
  });
  afterEach(() => rmSync(copy, { recursive: true, force: true }));

  it('no file of the course breaks a rule', () => {
    expect(findWrongImports(root)).toEqual([]);
  });

  it.each([
    [
      'exercises/kit/clock.ts',
      "import { x } from '../../grader/index.ts';",
      'exercises import neither grader, cluster nor bin',
    ],
    [
      'grader/engine/x.ts',
      "import { x } from '../../bin/usage-error.ts';",
      'the grader imports neither cluster nor bin',
    ],
    [
      'grader/engine/x.ts',
      "import { x } from '../../cluster/index.ts';",
      'the grader imports neither cluster nor bin',
    ],
    [
      'cluster/daemon/x.ts',
      "import { x } from '../../bin/usage-error.ts';",
      'the cluster does not import bin',
    ],
    [
      'bin/commands/x.ts',
      "import { x } from '../../cluster/daemon/x.ts';",
      'bin enters the grader and the cluster only through their index.ts',
    ],
    [
      'exercises/small-cluster/x.ts',
      "import { x } from '../catalog.ts';",
      'the small cluster imports only the kit, apimachinery, types of exercises, words and its own files',
    ],
    [
      'bin/commands/x.ts',
      "import { x } from '../../grader/engine/grader.ts';",
      'bin enters the grader and the cluster only through their index.ts',
    ],
    [
      'bin/commands/x.ts',
      "export * from '../../grader/verdict/record.ts';",
      'bin enters the grader and the cluster only through their index.ts',
    ],
    [
      'bin/learner/x.ts',
      "import 'react';",
      'plain commands and what they use load no React and no Ink',
    ],
    [
      'bin/tui/screens/home/home-state.ts',
      "import { Box } from 'ink';",
      'state is data: no React, Ink or node in *-state.ts',
    ],
    [
      'bin/tui/screens/home/home-state.ts',
      "import { readFileSync } from 'node:fs';",
      'state is data: no React, Ink or node in *-state.ts',
    ],
    [
      'exercises/kit/x.ts',
      "import { readFileSync } from 'node:fs';",
      'the kit uses no part of node but node:crypto',
    ],
    [
      'exercises/etcd/watch/simulation.ts',
      "import { x } from '../mvcc-store/simulation.ts';",
      'a simulation imports only the kit, its contract, the small cluster, types of exercises and its own files',
    ],
    [
      'exercises/etcd/watch/simulation/picture.ts',
      "import { readFileSync } from 'node:fs';",
      'a simulation imports only the kit, its contract, the small cluster, types of exercises and its own files',
    ],
    [
      'exercises/simulation/x.ts',
      "import { readFileSync } from 'node:fs';",
      'the contract of simulations uses no part of node',
    ],
    [
      'cluster/kubernetes/etcd/x.ts',
      "import { x } from '../../story/names.ts';",
      'the parts of the cluster import only the kit, types of exercises, words, apimachinery, the small cluster, each other, and libraries that need nothing of a computer',
    ],
    [
      'grader/boundary/box-x.ts',
      "import { x } from '../verdict/record.ts';",
      'what runs in the box imports only the boundary, the kit and node',
    ],
    [
      'bin/content/x.ts',
      "const y = await import('../tui/app.tsx');",
      'the terminal UI is reached only from bin/commands',
    ],
    [
      'cluster/daemon/x.ts',
      "import '../../grader/sandbox/host.ts';",
      'the cluster enters the grader only through index.ts and hosting.ts',
    ],
    [
      'cluster/daemon/x.ts',
      "import '../../exercises/small-cluster/node/machine.ts';",
      'a folder of exercises is entered only through its index.ts',
    ],
    [
      'exercises/small-cluster/x.ts',
      "import '../apimachinery/schema/schema.ts';",
      'apimachinery is entered only as #apimachinery, and imports only the kit and types of exercises',
    ],
    [
      'cluster/servers/http/x.ts',
      "import '../../daemon/main.ts';",
      'servers do not import the daemon',
    ],
    [
      'bin/x.ts',
      "import '../test/support/tmux.ts';",
      'the product imports neither tests, bench nor scripts',
    ],
  ])('a seeded %s with %s is found', (path, text, rule) => {
    mkdirSync(dirname(join(copy, path)), { recursive: true });
    writeFileSync(join(copy, path), `${text}\n`);
    expect(findWrongImports(copy).map((found) => found.rule)).toContain(rule);
  });

  it.each([
    ['exercises/etcd/watch/simulation.ts', '#small-cluster'],
    ['cluster/story/simulation.ts', '#cluster'],
  ])('%s may import %s', (path, wanted) => {
    mkdirSync(dirname(join(copy, path)), { recursive: true });
    writeFileSync(join(copy, path), `import { x } from '${wanted}';\n`);
    expect(findWrongImports(copy)).toEqual([]);
  });

  it('a seeded violation in a copy of the real tree is found', () => {
    cpSync(join(root, 'bin', 'usage-error.ts'), join(copy, 'bin', 'usage-error.ts'));
    writeFileSync(
      join(copy, 'grader', 'seeded.ts'),
      "import { UsageError } from '../platform/usage-error.ts';\n",
    );
    expect(findWrongImports(copy)).toEqual([
      {
        from: 'grader/seeded.ts',
        to: 'platform/usage-error.ts',
        rule: 'the grader imports neither cluster nor bin',
      },
    ]);
  });
});
