import { escapeControlChars } from '../../text/index.ts';
import { findConflictMarker } from '../solution/find-conflict.ts';
import { type Node, parseSource, type SourceFile } from '../syntax/syntax-tree.ts';
import type { ResultRecord, Trap } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/test-state.ts';
import { type Failure, getSymptoms } from '../verdict/symptoms.ts';
import { asyncRules } from './async-rules.ts';
import { callRules } from './call-rules.ts';
import { callbackRules } from './callback-rules.ts';
import { collectionRules } from './collection-rules.ts';
import { divisionRules } from './division-rules.ts';
import { evidenceKinds, threwAt } from './evidence.ts';
import { findSyntaxFix, foreignSyntaxMessage, hidesClosingBracket } from './foreign-syntax.ts';
import { loopRules } from './loop-rules.ts';
import { missingValueRules } from './missing-value-rules.ts';
import { nameRules } from './name-rules.ts';
import { operatorRules } from './operator-rules.ts';
import { measureDistance } from './reachability.ts';
import type { Rule } from './rule.ts';
import { statementRules } from './statement-rules.ts';
import { truthinessRules } from './truthiness-rules.ts';
import { findUnclosedBrace, unclosedBraceMessage } from './unclosed-brace.ts';

export const rules: readonly Rule[] = [
  ...asyncRules,
  ...nameRules,
  ...loopRules,
  ...collectionRules,
  ...callbackRules,
  ...callRules,
  ...divisionRules,
  ...operatorRules,
  ...statementRules,
  ...missingValueRules,
  ...truthinessRules,
];

/** Longer lines are generated rather than written, and would slow the patterns down. */
const maxLineLength = 500;
const maxQuotedLength = 120;

/** Returns whether a failed test may have run a line of the exercise's file. */
export type MayHaveRun = (failure: Failure, line: number) => boolean;

/** Returns the record with the likeliest trap, if any, added to its problem and to each failure. */
export function addTraps(
  record: ResultRecord,
  source: string,
  stub: string,
  imported: ReadonlyMap<string, string> = new Map(),
  mayHaveRun?: MayHaveRun,
): ResultRecord {
  const { problem, submission } = record;
  const findTrap = createTrapFinder(source, stub, mayHaveRun);
  const findImportedTrap = createImportedTrapFinder(source, imported);
  const explain = <T extends Failure>(failure: T, isSyntaxError = false): T => {
    const at = failure.at?.file === submission.file ? failure.at : null;
    const trap = isSyntaxError
      ? at && findSyntaxTrap(source, at.line)
      : (findTrap({ ...failure, at }) ?? findImportedTrap({ ...failure, at: null }));
    return trap ? { ...failure, trap } : failure;
  };
  return {
    ...record,
    problem: problem?.at ? explain(problem, problem.kind === 'syntax') : problem,
    tests: record.tests.map((test) => (isFailure(test) ? explain(test) : test)),
  };
}

/** Finds postponed work in the imported files, each parsed with the others to follow the calls. */
function createImportedTrapFinder(
  source: string,
  imported: ReadonlyMap<string, string>,
): (failure: Failure) => Trap | undefined {
  const finders = Array.from(imported, ([file, text]) => {
    const others = [source, ...imported.values()].filter((each) => each !== text).join('\n');
    return { file, find: createTrapFinder(`${text}\n${others}`, others) };
  });
  return (failure) =>
    finders.flatMap(({ file, find }) => {
      const trap = find(failure);
      return trap?.isAsync ? { ...trap, file } : [];
    })[0];
}

function findSyntaxTrap(source: string, errorLine: number): Trap | undefined {
  const lines = source.split('\n', errorLine).map((each) => each.slice(0, maxLineLength));
  // The compiler only misses a closing bracket when it reaches the next line of code.
  const previous = lines.slice(0, -1).findLastIndex((each) => !/^\s*(\/\/|$)/.test(each));
  const line = hidesClosingBracket(lines[previous] ?? '') ? previous + 1 : errorLine;
  const code = lines[line - 1] ?? '';
  // A conflict marker may quote a commit's subject, which isn't code in any language.
  const fix = !findConflictMarker(code) && findSyntaxFix(code);
  if (fix) return { line, code: quote(code), message: foreignSyntaxMessage, values: { fix } };
  const start = findUnclosedBrace(source);
  return start && start <= errorLine && !findConflictMarker(source)
    ? { line: start, code: quote(lines[start - 1]!), message: unclosedBraceMessage, values: {} }
    : undefined;
}

/** Parses a file once, and returns a function that finds the likeliest trap behind a failure. */
export function createTrapFinder(
  source: string,
  stub: string,
  mayHaveRun: MayHaveRun = () => true,
): (failure: Failure) => Trap | undefined {
  const file = parseSource(source);
  const candidates = listCandidates(file, stub);
  return (failure) => {
    const possible = candidates.filter(({ line }) => mayHaveRun(failure, line));
    const best = findBestCandidate(possible, failure);
    if (!best) return undefined;
    const { rule, node, line, code, fix } = best;
    const values = { name: quote(node.text), fix: quote(fix) };
    const trap = { line, code: quote(code), message: rule.message, values };
    return asyncRules.includes(rule) ? { ...trap, isAsync: true } : trap;
  };
}

/** Picks the candidate with the strongest evidence, and among equals, the one nearest to the failure. */
export function findBestCandidate(
  candidates: readonly Candidate[],
  failure: Failure,
): Candidate | undefined {
  const symptoms = getSymptoms(failure);
  const supported = candidates.filter(({ rule, node }) => rule.evidence.holds(symptoms, node));
  if (!supported[0]) return undefined;
  const getDistance = measureDistance(supported[0].node.file, symptoms);
  return supported
    .map((candidate) => ({
      candidate,
      rank: evidenceKinds.indexOf(candidate.rule.evidence.kind),
      distance: threwAt(symptoms, candidate.node) ? -1 : getDistance(candidate.node),
    }))
    .filter(({ distance }) => distance < Infinity)
    .sort((a, b) => a.rank - b.rank || a.distance - b.distance)[0]?.candidate;
}

interface Candidate {
  readonly rule: Rule;
  readonly node: Node;
  readonly line: number;
  readonly code: string;
  readonly fix: string;
}

/** Pairs the nodes on the learner's own lines with the rules that find them suspicious. */
export function listCandidates({ text, nodes }: SourceFile, stub: string): Candidate[] {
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
    return rulesByName.get(node.name)!.flatMap((rule) => {
      const found = rule.test(node);
      return found ? { rule, node, line, code, fix: typeof found === 'string' ? found : '' } : [];
    });
  });
}

function quote(code: string): string {
  const text = escapeControlChars(code.trim().replace(/\s+/g, ' '));
  return text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text;
}
