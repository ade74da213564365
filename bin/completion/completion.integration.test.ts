import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { createProgram } from '../program.ts';
import { getCompletions } from './get-completions.ts';
import { completionScript, type Shell, shells } from './scripts.ts';

const names = {
  exercises: ['etcd/mvcc-store', 'etcd/watch', 'scheduler/taints'],
  lessons: ['etcd/overview', 'etcd/revisions'],
  goals: ['bakery', 'library'],
  types: () => ['TxnRequest', 'keyOf'],
  languages: ['en', 'zh-CN'],
  guides: ['etcd/watch'],
  scenes: ['etcd/watch', 'finale'],
};
const completeLine = (...words: string[]) =>
  getCompletions(
    createProgram(() => {}),
    words,
    names,
  );

describe('tab completion offers', () => {
  it('scenes', () => {
    expect(completeLine('scene', '')).toEqual(['etcd/watch', 'finale']);
  });

  it('only the exercises that have a guide', () => {
    expect(completeLine('guide', 'etcd/')).toEqual(['etcd/watch']);
  });

  it('commands and subcommands', () => {
    expect(completeLine('re')).toEqual(['read', 'reset']);
    expect(completeLine('author', '')).toEqual(['check', 'messages', 'mutate', 'new']);
  });

  it('exercises or lessons where a command takes one', () => {
    expect(completeLine('hint', 'etcd/')).toEqual(['etcd/mvcc-store', 'etcd/watch']);
    expect(completeLine('read', 'etcd/r')).toEqual(['etcd/revisions']);
    expect(completeLine('grade', 'etcd/watch', '--watch', 's')).toEqual(['scheduler/taints']);
    expect(completeLine('open', 'etcd/watch', '')).toEqual([]);
  });

  it('kit exports and exercises for `types`', () => {
    expect(completeLine('types', 'Txn')).toEqual(['TxnRequest']);
    expect(completeLine('types', 'sch')).toEqual(['scheduler/taints']);
  });

  it('cluster goals', () => expect(completeLine('cluster', 'goal', 'b')).toEqual(['bakery']));

  it('options and their values', () => {
    expect(completeLine('grade', '--w')).toEqual(['--watch', '--workspace']);
    expect(completeLine('grade', '--sandbox', 're')).toEqual(['required']);
    expect(completeLine('grade', '--workspace', '')).toEqual([]);
  });

  it('the supported shells', () =>
    expect(completeLine('completion', '')).toEqual([...shells].sort()));
});

const program = [process.execPath, builtFile('course.js')];
/** Returns a script that simulates pressing Tab in the given shell and prints the completions. */
function pressTab(shell: Shell, ...words: string[]): string {
  const script = completionScript(shell, program);
  const wordCount = words.length;
  switch (shell) {
    case 'bash':
      return `${script}\nCOMP_WORDS=(${words.join(' ')}); COMP_CWORD=${wordCount - 1}; _course; echo "\${COMPREPLY[@]}"`;
    case 'zsh':
      return `compdef() {}; _files() {}; compadd() { shift; print -r -- \${(P)1} }\n${script}\nwords=(${words.join(' ')}); CURRENT=${wordCount}; _course`;
    case 'fish':
      return `${script}\ncomplete -C '${words.join(' ')}'`;
  }
}
/**
 * File completion is tested with a relative path from the parent directory, because an absolute
 * path may contain spaces, which shells escape.
 */
const parentDir = join(import.meta.dirname, '..');
const fileCompletionScript = pressTab('fish', 'course', 'grade', '--workspace', 'comp');

describe.each(shells)('the script for %s', (shell) => {
  const isInstalled = spawnSync(shell, ['-c', 'exit 0']).status === 0;
  if (!isInstalled) reportSkipped(`${shell} is not installed, so its script was not run`);

  it.runIf(isInstalled).each([['course'], ['npx', 'course']])(
    'completes an exercise id after %s %s',
    (...start) => {
      const tabScript = pressTab(shell, ...start.filter(Boolean), 'grade', 'etcd/mv');
      const { stdout, stderr } = spawnSync(shell, ['-c', tabScript], { encoding: 'utf8' });
      expect({ stdout, stderr }).toEqual({ stdout: 'etcd/mvcc-store\n', stderr: '' });
    },
  );

  // bash and zsh have this fallback built in.
  if (shell === 'fish')
    it.runIf(isInstalled)('falls back to file names when the course has no suggestions', () => {
      const { stdout } = spawnSync(shell, ['-c', fileCompletionScript], {
        encoding: 'utf8',
        cwd: parentDir,
      });
      expect(stdout).toContain('completion/');
    });
});
