import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'acorn';
import { afterEach, expect, it, vi } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { nightly } from '../../test/support/nightly.ts';
import { courseRoot } from '../course-root.ts';
import { maxFileBytes } from '../max-file-size.ts';
import { parseFindings } from './findings.ts';
import { instrument } from './instrument.ts';
import { listMutations } from './mutations.ts';
import { Program } from './program.ts';
import { bluntMutations } from './tracer/examiner.ts';
import { tracer } from './tracer/main.ts';

afterEach(() => vi.restoreAllMocks());

/** Evaluates `test` against the instrumented source, in this process. */
function trace(source: string, test: string) {
  bluntMutations.clear();
  const program = new Program(source);
  const mutations = listMutations(program);
  const { code, watches } = instrument(program, mutations, 1);
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const result = new Function('$$', `${code.replace(/^import.*/, '')}\nreturn ${test}`)(tracer);

  const findings = parseFindings({ output: write.mock.calls.join('') }).map((finding) => ({
    ...finding,
    name: finding.kind === 'value' && watches[finding.watch]!.name,
    lines: [...new Set(finding.causes.map(({ mutation }) => mutations[mutation]!.line))].sort(),
  }));
  return { result, findings };
}

it('keeps only the fields that matter, and names every line that can cause a symptom', () => {
  const { findings } = trace(
    `const isUp = (node: { state: string }) => node.state === 'up';
    function pick(nodes) {
      return nodes.filter(isUp)[0];
    }`,
    `pick([{ state: 'down', zone: 'a' }, { state: 'up', zone: 'b' }])`,
  );
  expect(findings.findLast(({ kind }) => kind === 'symptom')).toMatchObject({
    input: ['nodes = [{ state: "down" }, { state: "up" }]'],
    symptom: { type: 'returns', right: 'nodes[1]', wrong: 'nodes[0]' },
    lines: [1, 3],
  });
});

it('says that a callback throws, even if the code ignores the error', () => {
  const { findings } = trace(
    'function probe(ask, n) { try { ask(); } catch { return n + 1; } return 0; }',
    'probe(() => { throw "down"; }, 3)',
  );
  expect(findings[0]!.input).toContain('ask(…) throws "down"');
});

it('shows an object as empty if the code only looks up keys that it lacks', () => {
  const { findings } = trace(
    'function getZone(labels) { return labels.zone ?? "none"; }',
    'getZone({ app: "web" })',
  );
  expect(findings[0]!.input).toEqual(['labels = {}']);
});

it('replays a method without touching its real state or its dependencies', () => {
  const { result, findings } = trace(
    `class Timer {
      #last = 1735689600000;
      constructor(private clock) {}
      lap() {
        const elapsed = this.clock.now() - this.#last;
        this.#last += elapsed;
        return elapsed;
      }
    }`,
    `((timer) => [timer.lap(), timer.lap()])(
      new Timer({ time: 1735689600000, now() { return this.time += 5; } }))`,
  );
  expect(result).toEqual([5, 5]);
  expect(findings.find(({ name }) => name === 'elapsed')).toMatchObject({
    input: [
      'this.#last = T',
      'clock.now(…) returns T + 5',
      expect.stringContaining('T is the time'),
    ],
    values: ['5'],
  });
});

it('reports a call that only the faulty copy makes', () => {
  const { findings } = trace(
    'function sync(client) { if (client.get().done) return; client.update(); }',
    'sync({ get: () => ({ done: true, uid: 1 }), update() {} })',
  );
  expect(findings).toMatchObject([
    {
      input: ['client.get(…) returns { done: true }'],
      symptom: { type: 'count', path: 'client.update', right: '0', wrong: '1' },
    },
  ]);
});

it("doesn't ask for values that depend on the order in which a sort compares", () => {
  const { findings } = trace(
    'function order(items) { items.sort((a, b) => { const gap = a - b; return gap; }); }',
    'order([5, 2])',
  );
  expect(new Set(findings.map(({ kind }) => kind))).toEqual(new Set(['symptom']));
});

it.each([
  ['a variable', 'let n = 0; const f = (by) => (n = n + by);'],
  ['an array', 'const all = []; function f(by) { all.push(by); return all.length * by; }'],
  ['a closure', 'const add = ((n) => (by) => (n = n + by))(0); const f = (by) => add(by * 1);'],
  [
    'an instance',
    'class A { n = 0; get two() { return this.n += 2; } }; const a = new A(); const f = (by) => a.two + by - 2;',
  ],
])("doesn't replay a call whose input is hidden in %s at the top level", (_, source) => {
  expect(trace(source, '[f(2), f(2)]')).toEqual({ result: [2, 4], findings: [] });
});

it.each([
  ['a loop that a mutation makes endless', 'function f(n) { while (n < 3) n++; return n }', 3],
  [
    'no semicolons',
    'function f(n) {\nlet a = n\nn > 0 && a++\nif (!a) return\nelse a++\nreturn-a\n}',
    -3,
  ],
  ['an optional chain', 'const f = (n) => n.items?.filter(Boolean).slice(1).length ?? 7', 7],
  [
    'a label',
    'function f(n) { a: for (const x of [1, 2]) for (;;) { n += x; continue a } return n }',
    4,
  ],
  [
    'a private name in a string',
    'class A { #a = "#a"; b() { return this.#a } }; const f = () => new A().b()',
    '#a',
  ],
  ['a constant table', 'const m = new Map([[1, 2]]); const f = (n) => m.get(n) + 1', 3],
])('keeps the meaning of code with %s', (_, source, expected) => {
  expect(trace(source, 'f(1)').result).toBe(expected);
});

it('instruments every accepted solution, within the size limit', nightly, () => {
  for (const { answerKey } of readCatalog(courseRoot))
    for (const name of readdirSync(join(answerKey, 'accepted'))) {
      const path = join(answerKey, 'accepted', name);
      const text = readFileSync(path, 'utf8');
      const program = new Program(text);
      const { code } = instrument(program, listMutations(program), 1);
      expect(program.code.split('\n').length, path).toBe(text.split('\n').length);
      expect(
        () => parse(code, { ecmaVersion: 'latest', sourceType: 'module' }),
        path,
      ).not.toThrow();
      expect(Buffer.byteLength(code), path).toBeLessThan(maxFileBytes);
    }
});
