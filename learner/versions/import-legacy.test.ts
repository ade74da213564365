// released-state.json holds the files that commit bee4f7cd wrote to `.course/` and to its mirror,
// after grading three versions of the warm-up and then resetting and undoing several times.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { findLostWorkspace } from '../mirror/lost-workspaces.ts';
import { getMirrorDir } from '../mirror/mirror-store.ts';
import { hasPassed } from '../progress/exercise-progress.ts';
import { openProgress } from '../progress/progress.ts';
import { redo, undo } from '../testing/learner-texts.ts';
import { MirroredWorkspace } from '../testing/mirrored-workspace.ts';
import { write } from '../testing/temporary-course.ts';
import { formatVersions } from './format-version.ts';

const released: Record<string, string> = JSON.parse(
  readFileSync(join(import.meta.dirname, 'testing/released-state.json'), 'utf8'),
);
const warmUp = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;
const firstLine = (text: string | undefined) => text?.split('\n')[0];

function createReleasedWorkspace() {
  const workspace = new MirroredWorkspace([warmUp]);
  rmSync(workspace.dataDir, { recursive: true });
  const label = JSON.stringify({ id: 'released', dir: workspace.dir });
  for (const root of [join(workspace.dir, '.course'), getMirrorDir(workspace.dir)!]) {
    for (const [name, text] of Object.entries({ ...released, 'mirror.json': label }))
      write(join(root, name), text);
  }
  workspace.write(warmUp.file, '// other\n');
  workspace.write('start/help.ts', '// helper\n');
  return workspace;
}

describe.each<[string, (workspace: MirroredWorkspace) => void]>([
  ['as it is', (workspace) => expect(workspace.open()).toBeNull()],
  [
    'without its mirror',
    (workspace) => {
      rmSync(workspace.dataDir, { recursive: true });
      workspace.open();
    },
  ],
  [
    'after git clean',
    (workspace) => {
      workspace.remove('.course');
      expect(workspace.open()).toContain('Restored your progress');
    },
  ],
  [
    'after it was deleted',
    (workspace) => {
      workspace.remove();
      expect(findLostWorkspace(workspace.dir)?.exercises).toBe(1);
      workspace.restoreWorkspace();
      expect(workspace.read(warmUp.file)).toBe('// second draft\n');
    },
  ],
])("an earlier release's workspace, %s,", (_, open) => {
  it('has its progress, and every version and backup except for stubs', () => {
    const workspace = createReleasedWorkspace();
    open(workspace);
    const peek = (selector: string) => firstLine(workspace.peek(selector, warmUp));
    expect(hasPassed(openProgress(workspace).read(), warmUp.id)).toBe(true);
    expect(peek('passing')).toBe('// passing');
    const versions = formatVersions(workspace, warmUp);
    expect(versions.map(({ id, score }) => `${peek(id)}: ${score}`).sort()).toEqual([
      '// before restoring: not graded',
      '// edited since: not graded',
      '// first draft: failed',
      '// never graded: not graded',
      '// other: not graded',
      '// passing: passed',
      '// second draft: failed',
    ]);
    workspace.write(warmUp.file, '// now');
    expect(['graded', '2', '3'].map(peek)).toEqual([
      '// second draft',
      '// passing',
      '// first draft',
    ]);
  });

  it('can redo and undo as that release would', () => {
    const workspace = createReleasedWorkspace();
    open(workspace);
    workspace.write(warmUp.file, '// other\n');
    const readAfter = (step: typeof undo) =>
      step(workspace) && firstLine(workspace.read(warmUp.file));
    expect([redo, redo, redo, undo, undo, undo, undo, undo].map(readAfter)).toEqual([
      '// passing',
      'export interface NodeLoad {',
      null,
      '// passing',
      '// other',
      '// before restoring',
      '// never graded',
      null,
    ]);
    expect(workspace.read('start/help.ts')).toBe('// newer helper\n');
  });
});

it('takes in what an earlier release saves later, on the same computer', () => {
  const workspace = createReleasedWorkspace();
  workspace.open();
  const files = { [warmUp.file]: Buffer.from('// later').toString('base64') };
  const versions = [{ gradedAt: 9e12, passedAt: 9e12, files }];
  workspace.write(
    '.course/history/start.warm-up.json',
    JSON.stringify({ format: 'course/history/v1', exercise: warmUp.id, versions }),
  );
  workspace.open();
  expect(workspace.peek('passing', warmUp)).toBe('// later');
});
