import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { findImportViolations, layerNames } from './import-rules.ts';

const root = join(import.meta.dirname, '..');

describe('import rules', () => {
  let tempRoot: string;
  beforeEach(() => {
    tempRoot = mkdtempSync(join(tmpdir(), 'course-imports-'));
  });
  afterEach(() => rmSync(tempRoot, { recursive: true, force: true }));

  it('hold for every file in the repository', () => {
    expect(findImportViolations(root)).toEqual([]);
  });

  it('cover exactly the front ends, the libraries and the top-level directories with an index.ts', () => {
    const has = (dir: string, file: string) => existsSync(join(root, dir, file));
    const found = readdirSync(root).filter(
      (dir) => has(dir, 'index.ts') && !has(dir, 'package.json'),
    );
    expect(new Set(layerNames)).toEqual(new Set([...found, 'bin', 'libraries', 'web']));
  });

  it.each([
    ['grader/x.ts', "import '../classroom/index.ts';", 'a layer imports only the layers below it'],
    [
      'classroom/store/x.ts',
      "import type { X } from '../points/x.ts';",
      'a part of the classroom imports only the parts below it',
    ],
    [
      'classroom/authors/matching/x.ts',
      "await import('../../results/x.ts');",
      'a part of the classroom imports only the parts below it',
    ],
    [
      'classroom/teams/x.ts',
      "import '../inputs/x.ts';",
      'every part of the classroom is on a floor',
    ],
    [
      'classroom/commands/class.ts',
      "import '../teams/x.ts';",
      'every part of the classroom is on a floor',
    ],
    ['text/x.ts', "import '../content/index.ts';", 'a layer imports only the layers below it'],
    ['web/x.ts', "import '../bin/index.ts';", 'a layer imports only the layers below it'],
    ['presenter/x.ts', "import '../bin/index.ts';", 'a layer imports only the layers below it'],
    ['bin/x.ts', "import '../web/build.ts';", 'a layer imports only the layers below it'],
    [
      'web/x.ts',
      "import '../text/markup.ts';",
      'a layer uses another only through its entry points',
    ],
    [
      'bin/x.ts',
      "import '../grader/browser.ts';",
      'a layer uses another only through its entry points',
    ],
    [
      'cluster/x.ts',
      "import './client/testing/x.ts';",
      'the product imports nothing from a testing directory',
    ],
    [
      'libraries/kit/clock.ts',
      "import { x } from '../../grader/index.ts';",
      'a layer imports only the layers below it',
    ],
    [
      'grader/engine/x.ts',
      "import { x } from '../../bin/index.ts';",
      'a layer imports only the layers below it',
    ],
    [
      'grader/engine/x.ts',
      "import { x } from '../../cluster/index.ts';",
      'a layer imports only the layers below it',
    ],
    [
      'cluster/daemon/x.ts',
      "import { x } from '../../bin/index.ts';",
      'a layer imports only the layers below it',
    ],
    [
      'bin/commands/x.ts',
      "import { x } from '../../cluster/daemon/x.ts';",
      'a layer uses another only through its entry points',
    ],
    [
      'libraries/small-cluster/x.ts',
      "import { x } from '../../exercises/index.ts';",
      'a library imports only what is listed for it',
    ],
    [
      'bin/commands/x.ts',
      "import { x } from '../../grader/engine/grader.ts';",
      'a layer uses another only through its entry points',
    ],
    [
      'bin/commands/x.ts',
      "export * from '../../grader/verdict/record.ts';",
      'a layer uses another only through its entry points',
    ],
    ['learner/x.ts', "import 'react';", 'only bin/tui imports React or Ink'],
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
      'libraries/kit/x.ts',
      "import { readFileSync } from 'node:fs';",
      'a library imports only what is listed for it',
    ],
    [
      'libraries/kit/x.ts',
      "import '#exercise/etcd/watch';",
      'a library imports only what is listed for it',
    ],
    [
      'libraries/kit/x.ts',
      "import '#apimachinery';",
      'a library imports only what is listed for it',
    ],
    [
      'libraries/nftables/x.ts',
      "import '../../exercises/simulation/index.ts';",
      'a layer imports only the layers below it',
    ],
    [
      'grader/x.ts',
      "import '../libraries/kit/index.ts';",
      'a library is imported only by its specifier',
    ],
    [
      'exercises/etcd/watch/simulation.ts',
      "import { x } from '../mvcc-store/simulation.ts';",
      'a simulation imports only the kit, the simulation API, the small cluster, the nftables model, exercise types and the simulations of its component',
    ],
    [
      'exercises/etcd/watch/simulation/picture.ts',
      "import { readFileSync } from 'node:fs';",
      'a simulation imports only the kit, the simulation API, the small cluster, the nftables model, exercise types and the simulations of its component',
    ],
    [
      'exercises/simulation/x.ts',
      "import { readFileSync } from 'node:fs';",
      'the simulation API imports no Node module',
    ],
    [
      'cluster/kubernetes/etcd/x.ts',
      "import { x } from '../../story/names.ts';",
      'the parts of the cluster import only the kit, exercise and scene types, text/words.ts, text/messages.ts, apimachinery, the Kubernetes logic, protobuf, each other, and libraries that use no OS APIs',
    ],
    [
      'grader/boundary/sandbox-x.ts',
      "import { x } from '../verdict/record.ts';",
      'sandbox code imports only the boundary, the kit and node',
    ],
    [
      'bin/program/x.ts',
      "const y = await import('../tui/app.tsx');",
      'the terminal UI is imported only from bin/commands',
    ],
    [
      'cluster/daemon/x.ts',
      "import '../../grader/sandbox/host.ts';",
      'a layer uses another only through its entry points',
    ],
    [
      'cluster/daemon/x.ts',
      "import '../../libraries/small-cluster/fake-runtime.ts';",
      'a library is imported only by its specifier',
    ],
    [
      'libraries/small-cluster/x.ts',
      "import '../apimachinery/schema/schema.ts';",
      'a library is imported only by its specifier',
    ],
    [
      'cluster/runtime/x.ts',
      "import '#small-cluster';",
      'the live cluster does not import the small cluster, which is a test double',
    ],
    [
      'cluster/daemon/x.ts',
      "import '../../libraries/small-cluster/index.ts';",
      'a library is imported only by its specifier',
    ],
    [
      'libraries/kubernetes-logic/x.ts',
      "import '#small-cluster';",
      'a library imports only what is listed for it',
    ],
    [
      'libraries/small-cluster/x.ts',
      "import '../kubernetes-logic/index.ts';",
      'a library is imported only by its specifier',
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
  ])('flag %s if it contains %s', (path, text, rule) => {
    mkdirSync(dirname(join(tempRoot, path)), { recursive: true });
    writeFileSync(join(tempRoot, path), `${text}\n`);
    expect(findImportViolations(tempRoot).map((violation) => violation.rule)).toContain(rule);
  });

  it.each([
    ['exercises/etcd/watch/simulation.ts', '#small-cluster'],
    ['cluster/story/simulation.ts', '#cluster'],
  ])('let %s import %s', (path, specifier) => {
    mkdirSync(dirname(join(tempRoot, path)), { recursive: true });
    writeFileSync(join(tempRoot, path), `import { x } from '${specifier}';\n`);
    expect(findImportViolations(tempRoot)).toEqual([]);
  });

  it('report the importing file, the target and the rule', () => {
    mkdirSync(join(tempRoot, 'grader'));
    writeFileSync(join(tempRoot, 'grader', 'seeded.ts'), "import '../bin/index.ts';\n");
    expect(findImportViolations(tempRoot)).toEqual([
      {
        from: 'grader/seeded.ts',
        to: 'bin/index.ts',
        rule: 'a layer imports only the layers below it',
      },
    ]);
  });
});
