import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { createProgram } from '../program.ts';
import { candidates } from './candidates.ts';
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
  candidates(
    createProgram(() => {}),
    words,
    names,
  );

describe('at the end of a line the course offers', () => {
  it('the scenes', () => {
    expect(completeLine('scene', '')).toEqual(['etcd/watch', 'finale']);
  });

  it('only the exercises that have a guide', () => {
    expect(completeLine('guide', 'etcd/')).toEqual(['etcd/watch']);
  });

  it('its commands', () => {
    expect(completeLine('re')).toEqual(['read', 'reset']);
    expect(completeLine('author', '')).toEqual(['check', 'mutate', 'new']);
  });

  it('exercises and lessons, where a command wants one', () => {
    expect(completeLine('hint', 'etcd/')).toEqual(['etcd/mvcc-store', 'etcd/watch']);
    expect(completeLine('read', 'etcd/r')).toEqual(['etcd/revisions']);
    expect(completeLine('grade', 'etcd/watch', '--watch', 's')).toEqual(['scheduler/taints']);
    expect(completeLine('open', 'etcd/watch', '')).toEqual([]);
  });

  it('the kit’s names and exercises for `types`', () => {
    expect(completeLine('types', 'Txn')).toEqual(['TxnRequest']);
    expect(completeLine('types', 'sch')).toEqual(['scheduler/taints']);
  });

  it('goals on the cluster', () =>
    expect(completeLine('cluster', 'goal', 'b')).toEqual(['bakery']));

  it('options and their values', () => {
    expect(completeLine('grade', '--w')).toEqual(['--watch', '--workspace']);
    expect(completeLine('grade', '--sandbox', 're')).toEqual(['required']);
    expect(completeLine('grade', '--workspace', '')).toEqual([]);
  });

  it('the shells it knows', () =>
    expect(completeLine('completion', '')).toEqual([...shells].sort()));
});

const program = [process.execPath, builtFile('course.js')];
/** What a person would see after Tab, in each shell's own words. */
function pressTab(shell: Shell, ...words: string[]): string {
  const script = completionScript(shell, program);
  const at = words.length;
  switch (shell) {
    case 'bash':
      return `${script}\nCOMP_WORDS=(${words.join(' ')}); COMP_CWORD=${at - 1}; _course; echo "\${COMPREPLY[@]}"`;
    case 'zsh':
      return `compdef() {}; _files() {}; compadd() { shift; print -r -- \${(P)1} }\n${script}\nwords=(${words.join(' ')}); CURRENT=${at}; _course`;
    case 'fish':
      return `${script}\ncomplete -C '${words.join(' ')}'`;
  }
}
/** From the folder above: a path from the root may hold blanks, which shells escape. */
const above = join(import.meta.dirname, '..');
const forFiles = pressTab('fish', 'course', 'grade', '--workspace', 'comp');

describe.each(shells)('the script for %s', (shell) => {
  const isThere = spawnSync(shell, ['-c', 'exit 0']).status === 0;
  if (!isThere)
    console.error(`\n*** SKIPPED: ${shell} is not installed, so its script was not run ***\n`);

  it.runIf(isThere).each([['course'], ['npx', 'course']])(
    'offers what the course offers after %s %s',
    (...start) => {
      const pressed = pressTab(shell, ...start.filter(Boolean), 'grade', 'etcd/mv');
      const { stdout, stderr } = spawnSync(shell, ['-c', pressed], { encoding: 'utf8' });
      expect({ stdout, stderr }).toEqual({ stdout: 'etcd/mvcc-store\n', stderr: '' });
    },
  );

  // The other two do so by themselves.
  if (shell === 'fish')
    it.runIf(isThere)('offers files where the course has nothing', () => {
      const { stdout } = spawnSync(shell, ['-c', forFiles], { encoding: 'utf8', cwd: above });
      expect(stdout).toContain('completion/');
    });
});
