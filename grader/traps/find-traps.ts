import { escapeControlChars } from '../../text/index.ts';
import { findConflictMarker } from '../solution/find-conflict.ts';
import type { ResultRecord, TestResult, Trap } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/test-state.ts';
import { callRules } from './call-rules.ts';
import { collectionRules } from './collection-rules.ts';
import { findSyntaxFix, foreignSyntaxMessage } from './foreign-syntax.ts';
import { missingValueRules } from './missing-value-rules.ts';
import { nameRules } from './name-rules.ts';
import { operatorRules } from './operator-rules.ts';
import type { Rule } from './rule.ts';
import {
  contains,
  findAncestor,
  listDescendants,
  type Node,
  parseSource,
  type SourceFile,
} from './syntax-tree.ts';

const rules = [
  ...nameRules,
  ...collectionRules,
  ...callRules,
  ...operatorRules,
  ...missingValueRules,
];

/** Longer lines are generated rather than written, and would slow the patterns down. */
const maxLineLength = 500;
const maxQuotedLength = 120;

type Failure = Pick<TestResult, 'message' | 'at'> & Partial<TestResult>;

/** Returns the record with the likeliest trap, if any, added to its problem and to each failure. */
export function addTraps(record: ResultRecord, source: string, stub: string): ResultRecord {
  const { problem, submission } = record;
  const findTrap = createTrapFinder(source, stub);
  const explain = <T extends Failure>(failure: T, isSyntaxError = false): T => {
    const at = failure.at?.file === submission.file ? failure.at : null;
    const trap = isSyntaxError
      ? at && findSyntaxTrap(source, at.line)
      : findTrap({ ...failure, at });
    return trap ? { ...failure, trap } : failure;
  };
  return {
    ...record,
    problem: problem?.at ? explain(problem, problem.kind === 'syntax') : problem,
    tests: record.tests.map((test) => (isFailure(test) ? explain(test) : test)),
  };
}

function findSyntaxTrap(source: string, line: number): Trap | undefined {
  const code = source.split('\n')[line - 1]?.slice(0, maxLineLength) ?? '';
  // A conflict marker may quote a commit's subject, which isn't code in any language.
  const fix = !findConflictMarker(code) && findSyntaxFix(code);
  return fix
    ? { line, code: quote(code), message: foreignSyntaxMessage, values: { fix } }
    : undefined;
}

/** Parses a file once, and returns a function that finds the likeliest trap behind a failure. */
export function createTrapFinder(
  source: string,
  stub: string,
): (failure: Failure) => Trap | undefined {
  const file = parseSource(source);
  // Dozens of tests may fail, so rules that don't take the failure see each node only once.
  const candidates = listCandidates(file, stub).filter(
    ({ rule, node }) => rule.test.length > 1 || rule.test(node, ''),
  );
  return (failure) => {
    const text = describeFailure(failure);
    const found = candidates.filter(
      ({ rule, node }) => rule.symptom?.test(text) !== false && rule.test(node, text),
    );
    if (found.length === 0) return undefined;
    const [best] = rankCandidates(found, failure, file);
    if (!best) return undefined;
    const { rule, node, line, code } = best;
    const fix = rule.test(node, text);
    const values = { name: quote(node.text), fix: typeof fix === 'string' ? quote(fix) : '' };
    return { line, code: quote(code), message: rule.message, values };
  };
}

interface Candidate {
  readonly rule: Rule;
  readonly node: Node;
  readonly line: number;
  readonly code: string;
}

/** Pairs the nodes on the learner's own lines with the rules that apply to them. */
function listCandidates({ text, nodes }: SourceFile, stub: string): Candidate[] {
  const lines = text.split('\n');
  const lineByOffset = lines.flatMap((line, index) =>
    Array<number>(line.length + 1).fill(index + 1),
  );
  const provided = new Set(stub.split('\n').map((line) => line.trim()));
  const misread = new Set(
    nodes.filter(({ name }) => name === '⚠').map(({ from }) => lineByOffset[from]),
  );
  const names = new Set(nodes.map(({ name }) => name));
  const rulesByName = new Map(
    [...names].map((name) => [name, rules.filter(({ on }) => on.test(name))]),
  );
  return nodes.flatMap((node) => {
    // In a chain over several lines, point at its last link.
    const anchor = /^(Call|Member)Expression$/.test(node.name) ? node.children.at(-1) : undefined;
    const line = lineByOffset[(anchor ?? node).from]!;
    const code = lines[line - 1]!.trim();
    if (provided.has(code) || misread.has(line) || code.length > maxLineLength) return [];
    return rulesByName.get(node.name)!.map((rule) => ({ rule, node, line, code }));
  });
}

function describeFailure({
  message,
  code = '',
  differences,
  expected,
  received,
  did = [],
}: Failure): string {
  const sides = differences?.[0] ?? { expected, received };
  return [
    ` ${message}`,
    code,
    `expected: ${sides.expected ?? ''}`,
    `received: ${sides.received ?? ''}`,
    did.at(-1) ?? '',
  ]
    .map((part) => part.replaceAll('\n', ' '))
    .join('\n');
}

/**
 * Orders traps by the line that threw, then by what the last call and the earlier ones can reach.
 * Drops those in functions that the test can't have run, but keeps those in methods, because the
 * call that damaged an object may no longer be listed.
 */
function rankCandidates(
  found: readonly Candidate[],
  { at, did = [] }: Failure,
  file: SourceFile,
): Candidate[] {
  const called = did.flatMap((call) => /^[^("'{]*?(\w+)\(/.exec(call)?.[1] ?? []);
  const byLastCall = listReachable(file, called.slice(-1));
  const byAnyCall = listReachable(file, called);
  const score = ({ node, line, rule }: Candidate): number => {
    const isIn = (declarations: Node[]) => declarations.some((each) => contains(each, node));
    const weight = rule.symptom ? 1 : 4;
    if (line === at?.line) return 3 * weight;
    if (isIn(byLastCall)) return 2 * weight;
    if (isIn(byAnyCall)) return weight;
    return byLastCall.length === 0 || findAncestor(node, /^ClassBody$/) ? weight / 8 : 0;
  };
  return found.filter((each) => score(each) > 0).sort((a, b) => score(b) - score(a));
}

/** Lists the declarations with these names, and those that they mention, directly or not. */
function listReachable({ definitions }: SourceFile, roots: readonly string[]): Node[] {
  const names = new Set(roots);
  const reached: Node[] = [];
  for (const name of names)
    for (const { parent } of definitions.get(name) ?? []) {
      if (!parent || !/^(Script|ExportDeclaration|ClassBody)$/.test(parent.parent?.name ?? ''))
        continue;
      reached.push(parent);
      for (const each of listDescendants(parent))
        if (/(Variable|Property)Name$/.test(each.name)) names.add(each.text);
    }
  return reached;
}

function quote(code: string): string {
  const text = escapeControlChars(code.trim().replace(/\s+/g, ' '));
  return text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text;
}
