import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { notebook, readReferenceSource } from '../../../grader/engine/testing/exercises.ts';
import { GradingProcess } from './grading-process.ts';

const root = mkdtempSync(join(tmpdir(), 'lane '));
const request = { exercise: notebook, root, file: notebook.file };
let gradingProcess: GradingProcess;

beforeAll(() => {
  mkdirSync(dirname(join(root, notebook.file)), { recursive: true });
  writeFileSync(join(root, notebook.file), readReferenceSource(notebook));
});
afterEach(() => gradingProcess.close());
afterAll(() => rmSync(root, { recursive: true }));

describe('GradingProcess', () => {
  it('reuses one process for consecutive files', async () => {
    gradingProcess = new GradingProcess({ sandbox: 'auto' });
    expect(await gradingProcess.grade(request)).toMatchObject({ record: { status: 'passed' } });
    const { pid } = gradingProcess;
    expect(await gradingProcess.grade(request)).toMatchObject({ record: { status: 'passed' } });
    expect(gradingProcess.pid).toBe(pid);
  });

  it('restarts the process after the maximum number of files', async () => {
    gradingProcess = new GradingProcess({ sandbox: 'auto' }, 1);
    await gradingProcess.grade(request);
    const { pid } = gradingProcess;
    expect(await gradingProcess.grade(request)).toMatchObject({ record: { status: 'passed' } });
    expect(gradingProcess.pid).not.toBe(pid);
  });

  it('reports a process that was killed mid-run, and recovers with a new one', async () => {
    gradingProcess = new GradingProcess({ sandbox: 'auto' });
    await gradingProcess.grade(request);
    process.kill(gradingProcess.pid!, 'SIGSTOP');
    const result = gradingProcess.grade(request);
    process.kill(gradingProcess.pid!, 'SIGKILL');
    expect(await result).toEqual({ failure: 'the grading process exited (SIGKILL)' });
    expect(await gradingProcess.grade(request)).toMatchObject({ record: { status: 'passed' } });
  });
});
