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
let door: DebugPort;

beforeEach(async () => {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, reference);
  door = await DebugPort.open(0, 'my file');
});
afterEach(() => {
  door.close();
  rmSync(root, { recursive: true, force: true });
});

function begin(others: Partial<DebugRequest> = {}): Promise<void> {
  return debugTest({
    exercise,
    root,
    test: plainTest,
    seed: 1,
    sandbox: 'auto',
    door,
    signal: new AbortController().signal,
    ...others,
  });
}

describe('a test that runs for a debugger', () => {
  it('stops where the file is first called, if there are no breakpoints', async () => {
    const over = begin();
    const client = await DevtoolsClient.connect(door.port);
    await client.release();
    await over;
    expect(client.stops).toMatchObject([{ name: 'MvccStore' }]);
  });

  it('stops at a breakpoint, where variables have the names that the learner wrote', async () => {
    const over = begin();
    const client = await DevtoolsClient.connect(door.port);
    let halt: string | null = null;
    client.onStop = () => {
      halt = door.halt;
    };
    const lineNumber = reference.split('\n').findIndex((line) => line.startsWith('  put(')) + 1;
    await client.ask('Debugger.setBreakpointByUrl', { urlRegex, lineNumber });
    await client.release();
    await over;
    expect(client.stops[0]).toMatchObject({ name: 'put', variables: { key: 'a' } });
    expect(halt).toMatch(
      new RegExp(` at put \\(file:.*mvcc-store\\.ts:${lineNumber + 1}:\\d+\\)$`),
    );
  });

  it('plays of all random inputs only the smallest one that fails', async () => {
    const late = reference.replace('this.#compactRevision = revision;', '');
    expect(late).not.toBe(reference);
    writeFileSync(path, late);
    const over = begin({ test: randomTest });
    const client = await DevtoolsClient.connect(door.port);
    // Each new store begins here. The suite's 25 histories need one each.
    const lineNumber = reference.split('\n').findIndex((line) => line.includes('#revision = 1'));
    await client.ask('Debugger.setBreakpointByUrl', { urlRegex, lineNumber });
    await client.release();
    await over;
    expect(client.stops).toHaveLength(1);
  });

  it('goes on when the debugger leaves', async () => {
    const over = begin();
    const client = await DevtoolsClient.connect(door.port);
    client.onStop = () => client.leave();
    await client.release();
    await over;
    expect(client.stops).toHaveLength(1);
  });

  it('can be stopped while nobody comes', async () => {
    const waits = new AbortController();
    setTimeout(() => waits.abort(), 500);
    await begin({ signal: waits.signal });
  });

  it('can be stopped while the file is compiled for the debugger', async ({ onTestFinished }) => {
    const compiles = new AbortController();
    const { readEntry } = Submission.prototype;
    const spy = vi.spyOn(Submission.prototype, 'readEntry').mockImplementation(function (
      this: Submission,
    ) {
      if (spy.mock.calls.length === 2) compiles.abort();
      return readEntry.call(this);
    });
    onTestFinished(() => spy.mockRestore());
    await begin({ signal: compiles.signal });
    expect(compiles.signal.aborted).toBe(true);
  });

  it('can be stopped while somebody stands still', async () => {
    const stands = new AbortController();
    const over = begin({ signal: stands.signal });
    const client = await DevtoolsClient.connect(door.port);
    client.onStop = () => {
      stands.abort();
      return new Promise(() => {});
    };
    await client.release();
    await over;
    expect(client.stops).toHaveLength(1);
  });
});

describe('the door', () => {
  it('says that a port is taken', async () => {
    await expect(DebugPort.open(door.port, 'another')).rejects.toThrow('EADDRINUSE');
  });

  it('shows itself to nobody who was led here by a name, and takes no page of a browser', async () => {
    const status = await new Promise((resolve) =>
      get(
        {
          port: door.port,
          host: '127.0.0.1',
          path: '/json/list',
          headers: { host: 'evil.example' },
        },
        (response) => resolve(response.resume().statusCode),
      ),
    );
    expect(status).toBe(404);
    const response = await fetch(`http://127.0.0.1:${door.port}/json`);
    const [{ webSocketDebuggerUrl }] = await response.json();
    const page = new WebSocket(webSocketDebuggerUrl, { origin: 'https://evil.example' });
    const refused = new Promise((resolve) => page.once('error', resolve));
    expect(String(await refused)).toContain('401');
    expect(door.isUsed).toBe(false);
  });
});
