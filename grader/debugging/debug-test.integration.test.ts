import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import { Submission } from '../engine/submission/submission.ts';
import { DebugPort } from './debug-port.ts';
import { type DebugRequest, debugTest } from './debug-test.ts';
import { DevtoolsClient } from './testing/devtools-client.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;
const reference = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
const plainTest =
  'Revisions and versions > starts at revision 1, and creates the next revision on each put (rule 1)';
const randomTest =
  'Reading the changes > matches a model that copies every revision, for random calls';
const urlRegex = 'mvcc-store\\.ts$';
const root = mkdtempSync(join(tmpdir(), 'course-debug-'));
const path = join(root, exercise.file);
let debugPort: DebugPort;

beforeEach(async () => {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, reference);
  debugPort = await DebugPort.open(0, 'my file');
});
afterEach(() => {
  debugPort.close();
  rmSync(root, { recursive: true, force: true });
});

function startDebugging(overrides: Partial<DebugRequest> = {}): Promise<void> {
  return debugTest({
    exercise,
    root,
    test: plainTest,
    seed: 1,
    sandbox: 'auto',
    debugPort,
    signal: new AbortController().signal,
    ...overrides,
  });
}

describe('debugTest', () => {
  it('pauses at the first call into the file if there are no breakpoints', async () => {
    const finished = startDebugging();
    const client = await DevtoolsClient.connect(debugPort.port);
    await client.release();
    await finished;
    expect(client.pauses).toMatchObject([{ name: 'MvccStore' }]);
  });

  it('pauses at a breakpoint and shows variables under their original names', async () => {
    const finished = startDebugging();
    const client = await DevtoolsClient.connect(debugPort.port);
    let pausedAt: string | null = null;
    client.onPause = () => {
      pausedAt = debugPort.pausedAt;
    };
    const lineNumber = reference.split('\n').findIndex((line) => line.startsWith('  put(')) + 1;
    await client.send('Debugger.setBreakpointByUrl', { urlRegex, lineNumber });
    await client.release();
    await finished;
    expect(client.pauses[0]).toMatchObject({ name: 'put', variables: { key: 'a' } });
    expect(pausedAt).toMatch(
      new RegExp(` at put \\(file:.*mvcc-store\\.ts:${lineNumber + 1}:\\d+\\)$`),
    );
  });

  it('runs only the smallest failing random input', async () => {
    const broken = reference.replace('this.#compactRevision = revision;', '');
    expect(broken).not.toBe(reference);
    writeFileSync(path, broken);
    const finished = startDebugging({ test: randomTest });
    const client = await DevtoolsClient.connect(debugPort.port);
    // This line runs once per new store. The suite's 25 random histories would create one each.
    const lineNumber = reference.split('\n').findIndex((line) => line.includes('#revision = 1'));
    await client.send('Debugger.setBreakpointByUrl', { urlRegex, lineNumber });
    await client.release();
    await finished;
    expect(client.pauses).toHaveLength(1);
  });

  it('resumes when the debugger disconnects', async () => {
    const finished = startDebugging();
    const client = await DevtoolsClient.connect(debugPort.port);
    client.onPause = () => client.disconnect();
    await client.release();
    await finished;
    expect(client.pauses).toHaveLength(1);
  });

  it('can be canceled while waiting for a debugger', async () => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), 500);
    await startDebugging({ signal: controller.signal });
  });

  it('can be canceled while the file is being compiled for the debugger', async ({
    onTestFinished,
  }) => {
    const controller = new AbortController();
    const { readEntry } = Submission.prototype;
    const spy = vi.spyOn(Submission.prototype, 'readEntry').mockImplementation(function (
      this: Submission,
    ) {
      if (spy.mock.calls.length === 2) controller.abort();
      return readEntry.call(this);
    });
    onTestFinished(() => spy.mockRestore());
    await startDebugging({ signal: controller.signal });
    expect(controller.signal.aborted).toBe(true);
  });

  it('can be canceled while paused', async () => {
    const controller = new AbortController();
    const finished = startDebugging({ signal: controller.signal });
    const client = await DevtoolsClient.connect(debugPort.port);
    client.onPause = () => {
      controller.abort();
      return new Promise(() => {});
    };
    await client.release();
    await finished;
    expect(client.pauses).toHaveLength(1);
  });
});

describe('DebugPort', () => {
  it('rejects if the port is in use', async () => {
    await expect(DebugPort.open(debugPort.port, 'another')).rejects.toThrow('EADDRINUSE');
  });

  it('rejects foreign Host headers and connections from web pages', async () => {
    const status = await new Promise((resolve) =>
      get(
        {
          port: debugPort.port,
          host: '127.0.0.1',
          path: '/json/list',
          headers: { host: 'evil.example' },
        },
        (response) => resolve(response.resume().statusCode),
      ),
    );
    expect(status).toBe(404);
    const response = await fetch(`http://127.0.0.1:${debugPort.port}/json`);
    const [{ webSocketDebuggerUrl }] = await response.json();
    const page = new WebSocket(webSocketDebuggerUrl, { origin: 'https://evil.example' });
    const rejection = new Promise((resolve) => page.once('error', resolve));
    expect(String(await rejection)).toContain('401');
    expect(debugPort.hasDebugger).toBe(false);
  });
});
