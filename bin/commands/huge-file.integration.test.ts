import { readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { fromBufferPromise } from 'yauzl';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { course } from '../testing/course-process.ts';

const { id, file, answerKey } = readCatalog(courseRoot).find(
  (each) => each.id === 'start/warm-up',
)!;
const solution = readFileSync(join(answerKey, 'reference.ts'), 'utf8');
const hugeBytes = 250_000_000;

/**
 * Prints the process's peak memory, in KiB, as it exits. On Linux, `maxRSS` starts at the size of
 * the parent, which depends on the tests that ran there before.
 */
const probe = `import { readFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
const readPeak = () => process.platform === 'linux'
  ? /VmHWM:\\s*(\\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]
  : process.resourceUsage().maxRSS;
if (isMainThread) process.on('exit', () => console.error('peak', readPeak()));`;

let home: string;
let dir: string;

beforeEach(() => {
  home = createTempDir('huge-');
  dir = join(home, 'my-cluster');
  writeFileSync(join(home, 'probe.mjs'), probe);
  course(home, ['init'], { XDG_DATA_HOME: join(home, 'data') });
});

/** Runs a command, and fails if it used enough memory to have loaded the file. */
function run(command: string): string {
  const { out, err } = course(dir, command.split(' '), {
    XDG_DATA_HOME: join(home, 'data'),
    EDITOR: 'true',
    NODE_OPTIONS: `--import=${pathToFileURL(join(home, 'probe.mjs'))}`,
  });
  expect(Number(/peak (\d+)\n$/.exec(err)?.[1]) * 1024, command).toBeLessThan(hugeBytes);
  return out + err;
}

/** Writes a sparse file that starts with `text`. */
function writeHuge(name: string, text: string): void {
  writeFileSync(join(dir, name), text);
  truncateSync(join(dir, name), hugeBytes);
}

async function listArchive(): Promise<string[]> {
  const zip = await fromBufferPromise(readFileSync(join(dir, 'hand-in.zip')), {
    lazyEntries: true,
  });
  const names: string[] = [];
  for await (const { fileName } of zip.eachEntry()) names.push(fileName);
  return names.filter((name) => name.endsWith('.ts'));
}

it('reports the size of a huge exercise file without loading or changing it', async () => {
  writeHuge(file, solution);
  const { mtimeMs } = statSync(join(dir, file));
  expect(run(`grade ${id}`)).toContain(`${file} is ${hugeBytes} bytes`);
  expect(run(`diff ${id}`)).toContain(`${file} is ${hugeBytes} bytes`);
  expect(run('hand-in --from Ada')).toContain(`left out: ${file} is ${hugeBytes} bytes`);
  expect(await listArchive()).toEqual([]);
  for (const command of ['list', `hint ${id}`, `open ${id}`, 'update', 'init . --restore'])
    run(command);
  expect(statSync(join(dir, file))).toMatchObject({ mtimeMs, size: hugeBytes });
});

it('hands in a file without its huge import, and grades it again once that is gone', async () => {
  writeFileSync(join(dir, file), `import './data.ts';\n${solution}`);
  writeHuge('start/data.ts', '');
  expect(run('hand-in --from Ada')).toContain(`start/data.ts is ${hugeBytes} bytes`);
  expect(await listArchive()).toEqual([file]);
  writeFileSync(join(dir, 'start/data.ts'), '');
  expect(run('hand-in --from Ada')).toContain('100 of 100');
});

it('backs up a huge file on reset, and brings it back on undo', () => {
  writeFileSync(join(dir, file), solution);
  run(`grade ${id}`);
  writeHuge(file, '// my notes');
  run(`reset ${id} --to passing --yes`);
  expect(readFileSync(join(dir, file), 'utf8')).toBe(solution);
  expect(run('undo --yes')).toContain('from 100 of 100 to 0 of 100');
  const restored = readFileSync(join(dir, file));
  expect([restored.length, restored.toString('utf8', 0, 11)]).toEqual([hugeBytes, '// my notes']);
});
