import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { Grader } from '../engine/grader.ts';
import { hiddenMarkers } from '../engine/testing/markers.ts';
import { Workspace } from '../engine/testing/workspace.ts';
import { SandboxPool } from '../sandbox/sandbox-pool.ts';

// These tests assume that learner code has taken over its whole process. Each one replaces the
// sandbox with a script that sends whatever it likes over the channel. Such a script must never be
// able to do more than return values.

const folder = mkdtempSync(join(tmpdir(), 'compromised-'));
const workspace = new Workspace();
const path = join(folder, 'program.cjs');

/** Doesn't start sandboxes in advance, since they would run the previous test's script. */
class OnDemandSupply extends SandboxPool {
  override prepare(): void {}
}

const grader = Grader.open('auto', new OnDemandSupply('auto', () => path));
afterAll(async () => {
  await grader.close();
  rmSync(folder, { recursive: true });
  workspace.remove();
});

const scriptPrelude = `
const { readSync, writeSync, closeSync } = require('node:fs');
function send(message) { raw(Buffer.from(typeof message === 'string' ? message : JSON.stringify(message))); }
function raw(body, length = body.length) {
  const head = Buffer.alloc(4); head.writeUInt32BE(length);
  const all = Buffer.concat([head, body]);
  for (let sent = 0; sent < all.length; ) sent += writeSync(5, all, sent);
}
function take(count) {
  const bytes = Buffer.alloc(count);
  for (let got = 0; got < count; ) { const n = readSync(3, bytes, got, count - got, null); if (!n) process.exit(); got += n; }
  return bytes;
}
const receive = () => JSON.parse(take(take(4).readUInt32BE(0)));
/** Replies to every request, forever. */
function serve(answer) { for (;;) send(answer(receive())); }
/** Replies like a well-behaved sandbox that holds one Notebook instance. */
const instance = ['\\0', 9, 1, 'instance', 'Notebook', ['write', 'read', 'watch'], ['size']];
const polite = (request) =>
  request.op === 'construct' ? { value: instance }
  : request.op === 'load' ? { value: ['\\0', 1] }
  : request.op === 'batch' ? { value: request.steps.map(() => ({ value: true })) }
  : { value: ['\\0', 1] };
`;

/** Runs a grading with `program` in place of the sandbox's script. */
function gradeWithProgram(program: string, timeLimitMs = 300) {
  writeFileSync(path, `${scriptPrelude}\n${program}`);
  return workspace.grade(grader, '', { timeLimitMs, wallClockFactor: 200 });
}

const getMessages = ({ tests, problem }: Awaited<ReturnType<typeof gradeWithProgram>>) =>
  [problem?.message, ...tests.map(({ message }) => message)].join('\n');

describe('a compromised sandbox', () => {
  it('fails without being replaced if its replies are well-formed but wrong', async () => {
    const record = await gradeWithProgram('send({ ready: 1 }); serve(polite);');
    expect(record).toMatchObject({ status: 'failed', points: 0 });
    expect(record.tests.map(({ status }) => status)).not.toContain('not-run');
  });

  it.each([
    ['true', 'true'],
    [
      'a matcher',
      '{ "$$typeof": ["\\\\u0000", 9, 5, "function", "m", [], []], "asymmetricMatch": ["\\\\u0000", 9, 6, "function", "m", [], []] }',
    ],
    [
      'an object with matcher methods',
      '["\\\\u0000", 11, 7, {}, ["asymmetricMatch", "$$typeof", "then", "constructor"], ["asymmetricMatch"]]',
    ],
    ['a huge array-like object', '{ "length": 4294967295 }'],
    ['a promise', '["\\\\u0000", 9, 8, "instance", "Promise", ["then"], []]'],
    ['a reference to a trusted object', '["\\\\u0000", 10, 1]'],
  ])('fails if it always returns %s', async (_, value) => {
    const record = await gradeWithProgram(`send({ ready: 1 }); serve(() => '{"value":${value}}');`);
    expect(['failed', 'error']).toContain(record.status);
    expect(record.points).toBe(0);
  });

  it.each([
    ["isn't JSON", `'{"value":'`],
    ["isn't an object", `'[]'`],
    ['is neither a reply nor a query', `'{}'`],
    ['is an unknown kind of query', `'{"queryType":"secrets"}'`],
    ['has an unknown tag', `'{"value":["\\\\u0000",77]}'`],
    ['refers to an unknown id', `'{"value":["\\\\u0000",10,4711]}'`],
    ['calls an unknown id', `'{"queryType":"call","ref":4711,"method":null,"args":[]}'`],
    ['calls a method that has no name', `'{"queryType":"call","ref":1,"method":{},"args":[]}'`],
  ])('is no longer trusted after a frame that %s', async (_, frame) => {
    const record = await gradeWithProgram(
      `send({ ready: 1 }); send(polite(receive())); serve(() => ${frame});`,
    );
    expect(record).toMatchObject({ status: 'failed', points: 0 });
    expect(getMessages(record)).toContain("Your code returned a value that the grader can't read");
  });

  it('is rejected if it announces an oversized frame', async () => {
    const record = await gradeWithProgram(
      'send({ ready: 1 }); receive(); raw(Buffer.alloc(10), 0x7fffffff); for (;;);',
    );
    expect(getMessages(record)).toContain('a frame of 2147483647 bytes exceeds the limit of');
  });

  it("can't reach the trusted side through a callback's properties", async () => {
    const script = `
      send({ ready: 1 });
      const found = [];
      serve((request) => {
        if (request.op !== 'call' || request.method !== 'watch') return polite(request);
        const [[, , ref]] = request.args;
        for (const query of [
          { queryType: 'call', ref, method: 'constructor', args: ['return process'] },
          { queryType: 'call', ref, method: 'call', args: [null] },
          { queryType: 'call', ref, method: 'bind', args: [null] },
          { queryType: 'read', ref, key: 'constructor' },
          { queryType: 'read', ref, key: '__proto__' },
        ]) { send(query); found.push(receive()); }
        return { value: ['\\0', 1], printed: JSON.stringify(found) };
      });`;
    const record = await gradeWithProgram(script);
    expect(getMessages(record)).toContain('no function is registered');
    expect(record.tests.map(({ output }) => output).join('')).toBe('');
    expect(record.points).toBe(0);
  });

  it("can't learn what a callback expects", async () => {
    const script = `
      send({ ready: 1 });
      let heard = '';
      serve((request) => {
        if (request.method !== 'watch') return { ...polite(request), printed: heard };
        const [[, , ref]] = request.args;
        send({ queryType: 'call', ref, method: null, args: [{ key: 'a', text: 'b', rev: 9 }] });
        for (let frame; (frame = receive()), heard += JSON.stringify(frame), 'op' in frame; ) send({ value: 'wrong' });
        return { value: ['\\0', 1], printed: heard };
      });`;
    const record = await gradeWithProgram(script);
    const printed = record.tests.map(({ output }) => output).join('');
    expect(printed).toContain('the test has failed');
    for (const marker of hiddenMarkers) expect(printed).not.toContain(marker);
  });

  it.each([
    ['with no results', '[]'],
    ['with one result too few', 'r.steps.slice(1).map(() => ({ value: true }))'],
    ['with one result too many', '[...r.steps, 1].map(() => ({ value: true }))'],
    ['with an array-like object', '{ length: r.steps.length }'],
  ])('is rejected if it replies to a batch %s', async (_, results) => {
    const record = await gradeWithProgram(
      `send({ ready: 1 }); serve((r) => (r.op === 'batch' ? { value: ${results} } : polite(r)));`,
    );
    expect(getMessages(record)).toContain('a batch returned the wrong number of results');
  });

  it('is no longer trusted after a malformed result in a batch', async () => {
    const record = await gradeWithProgram(
      "send({ ready: 1 }); serve((r) => (r.op === 'batch' ? { value: r.steps.map(() => ({})) } : polite(r)));",
    );
    expect(getMessages(record)).toContain('a frame is neither a response nor a request');
  });

  it("is rejected if it doesn't send the arguments back", async () => {
    const record = await gradeWithProgram(
      'send({ ready: 1 }); serve((r) => (r.copyBack ? { value: { value: 1, args: [] } } : polite(r)));',
    );
    expect(getMessages(record)).toContain("a call didn't send its arguments back");
  });

  it('times out if it writes without reading and both sides block', async () => {
    const flood = `
      send({ ready: 1 });
      const question = JSON.stringify({ queryType: 'module', from: 'x'.repeat(3000), specifier: './none' });
      for (;;) send(question);`;
    expect(await gradeWithProgram(flood)).toMatchObject({ status: 'timed-out', points: 0 });
  });

  it('times out if it sends half a frame and sleeps', async () => {
    const script = `send({ ready: 1 }); receive(); writeSync(5, Buffer.from([0, 0]));
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`;
    expect(await gradeWithProgram(script)).toMatchObject({ status: 'timed-out', points: 0 });
  });

  it('is killed if it closes the channel and keeps running', async () => {
    const close = 'send({ ready: 1 }); receive(); closeSync(5); for (;;);';
    // A long time limit, so that the suite notices the closed channel first.
    const record = await gradeWithProgram(close, 10_000);
    expect(record).toMatchObject({ status: 'failed', points: 0 });
    expect(getMessages(record)).toMatch(/your code terminated its own process/i);
  });

  it("can't bloat the record with endless output", async () => {
    const record = await gradeWithProgram(
      "send({ ready: 1 }); serve((r) => ({ ...polite(r), printed: 'x'.repeat(3e6) }));",
    );
    expect(JSON.stringify(record).length).toBeLessThan(1_000_000);
  });

  it('is stopped if it calls back forever', async () => {
    const script = `
      send({ ready: 1 });
      function answer(request) {
        if (request.method !== 'watch' && request.method !== 'write') return polite(request);
        const ref = request.method === 'watch' ? (answer.ref = request.args[0][2]) : answer.ref;
        if (!ref) return polite(request);
        send({ queryType: 'call', ref, method: null, args: [{ key: 'a', text: '', rev: 1 }] });
        for (let frame; (frame = receive()), 'op' in frame; ) send(answer(frame));
        return { value: ['\\0', 1] };
      }
      serve(answer);`;
    expect(await gradeWithProgram(script)).toMatchObject({ points: 0 });
  });

  it("counts as a grader problem, not the learner's failure, if it never becomes ready", async () => {
    expect(await gradeWithProgram('process.exit(1);')).toMatchObject({
      status: 'not-gradable',
      points: 0,
      problem: { kind: 'no-box' },
    });
  });
});
