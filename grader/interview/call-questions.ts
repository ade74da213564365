import { groupBy } from '../../platform/index.ts';
import { type Finding, parseFindings } from './findings.ts';
import { instrument, type Watch } from './instrument.ts';
import type { Mutation } from './mutations.ts';
import type { Question } from './question.ts';
import type { Solution } from './solution.ts';
import { listFields } from './variables.ts';
import { guessByWords } from './word-match.ts';
import { type Call, type Cause, wordSymptom, wordValue } from './wording.ts';

/** A question with its quality. Above 0, it takes some knowledge of the code and is easy to follow. */
export interface RatedQuestion extends Question {
  readonly rating: number;
  readonly call: Call;
}

/** With more lines to blame, almost any guess is right. */
const maxFaultyLines = 3;
/** A call whose functions have fewer lines in all can be taken in at a glance. */
const minCallLines = 15;
const maxReasons = 2;
/** A value that depends on fewer other lines can be read off the code. */
const minDepth = 2;
const placePattern = /^(?!(true|false|null|undefined)$)[a-z#]/;
const maxFactLength = 90;
/** Tests that measure the code's work also measure the tracer's, so a few may fail. */
const maxFailedTests = 8;

/** Runs the tests under the tracer, and turns its findings into symptom and value questions. */
export async function traceCalls(solution: Solution): Promise<RatedQuestion[]> {
  const { program, mutations } = solution;
  const { code, watches } = instrument(program, mutations, solution.draw('calls') * 2 ** 32);
  const record = await solution.grade(code, { isTraced: true, bail: maxFailedTests });

  // The student's code can print lines too.
  const findings = (record?.tests ?? [])
    .flatMap(parseFindings)
    .filter(
      ({ callee, functions, covered, causes }) =>
        [callee, ...functions].every((id) => program.functions[id]) &&
        [...covered, ...causes.map(({ mutation }) => mutation)].every((id) => mutations[id]),
    );
  return findings.flatMap((finding) => {
    if (/\[object|NaN/.test(JSON.stringify(finding)) || finding.input.length === 0) return [];
    const ask = (call: Call) => {
      if (finding.kind === 'symptom') return askSymptom(finding, call, solution);
      const watch = watches[finding.watch];
      return watch ? askValue(finding, call, watch, solution) : [];
    };
    const call = describeCall(finding, solution);
    if (call.state.length === 0 || call.callee.isHelper) return ask(call);
    // A method's state can only be asked for once. A sheet that needs more questions may show it.
    const spares = ask({ ...call, state: [] }).map((each) => ({
      ...each,
      rating: Math.min(each.rating, 0),
    }));
    return [...ask(call), ...spares];
  });
}

function describeCall(finding: Finding, { program, ownState }: Solution): Call {
  const { input } = finding;
  const functions = finding.functions.map((id) => program.functions[id]!);
  const listState = (texts: readonly string[]) =>
    [...ownState].filter((name) => listFields(texts.join()).includes(name));
  const isStateful =
    listState([...input, finding.kind === 'symptom' ? finding.symptom.path : '']).length > 0;
  const state = isStateful ? listState(functions.map(({ node }) => program.text(node))) : [];
  return { program, input, callee: program.functions[finding.callee]!, functions, state };
}

/** Rates how much of the student's own design lies between a call and a line. */
function rateDistance(
  { program, callee, functions, state }: Call,
  line: number,
  { listing }: Solution,
): number {
  const home = program.findFunction(line);
  const size = listing.filter(({ number }) =>
    functions.includes(program.findFunction(number)!),
  ).length;
  const hasState = state.length > 0;
  return (
    (size < minCallLines ? -2 : Math.min(size / minCallLines - 2, 1) / 2) +
    // Everyone who read the brief knows the stub's functions, but only the author knows a helper.
    (home === callee ? -0.75 : 0.5 + 0.5 * +Boolean(home?.isHelper)) +
    // The input of a helper shows the design that the question is meant to ask for.
    (callee.isHelper ? -1 - +hasState : 0.75 * +hasState)
  );
}

function askSymptom(
  finding: Finding & { kind: 'symptom' },
  call: Call,
  solution: Solution,
): RatedQuestion[] {
  const causes = listCauses(finding, solution);
  const lines = causes.map(({ line }) => line);
  if (lines.length > maxFaultyLines) return [];
  // A mistake that most inputs expose has too many plausible explanations.
  const rating =
    2.25 +
    rateDistance(call, lines[0]!, solution) -
    4 * estimateGuessChance(finding, causes, solution) -
    finding.frequency -
    (lines.length - 1) / 4 -
    rateBurden(finding);
  return [{ kind: 'symptom', call, lines, rating, ...wordSymptom(call, causes, finding.symptom) }];
}

/** Estimates the chance of finding a faulty line by luck, or by searching for the symptom's words. */
function estimateGuessChance(
  { input, symptom, covered }: Finding & { kind: 'symptom' },
  causes: readonly Cause[],
  { program, mutations, listing }: Solution,
): number {
  const lines = causes.map(({ line }) => line);
  const suspects = new Set(covered.map((id) => mutations[id]!.line));
  const functions = new Set([...suspects].flatMap((line) => program.findFunction(line) ?? []));
  const searched = listing.filter(
    ({ number }) => suspects.has(number) || functions.has(program.findFunction(number)!),
  );
  const names =
    (symptom.field || symptom.path)
      .replace(/^(this|result)\b|\.length$|\.get\(.*\)/g, '')
      .match(/[a-z]\w*/gi) ?? [];
  // "This field isn't updated" leads straight to the statement that updates it.
  if (causes.some(({ subject, before }) => !subject && names.some((name) => before.includes(name))))
    return 1;
  // So does a string from the symptom that hardly any other line has.
  for (const [, literal] of `${symptom.right} ${symptom.wrong}`.matchAll(/"(\w+)"/g)) {
    const hits = searched.filter(({ text }) => text.split(/['"`]/).includes(literal!));
    if (hits.length <= 2 && hits.some(({ number }) => number === lines[0])) return 1;
  }
  const isNamed = searched.some(
    ({ number, text }) => lines.includes(number) && text.split(/\W+/).includes(names.at(-1)!),
  );
  const clues = [
    names.at(-1) ?? '',
    // A place such as `pods[0]` only says which part of the input was picked.
    ...[symptom.right, symptom.wrong].map((value) => value.replace(/[\w.#]+\[\d+\]/g, '')),
    `${input.join().match(/".*?"/g) ?? ''}`,
  ];
  return Math.max(
    isNamed ? 0.5 : 0, // Any other line of the functions is a suspect too, if a less likely one.
    lines.length / (0.75 * suspects.size + 0.25 * searched.length),
    ...clues.map((clue) => guessByWords(clue, searched, lines)),
  );
}

function askValue(
  finding: Finding & { kind: 'value' },
  call: Call,
  watch: Watch,
  solution: Solution,
): RatedQuestion[] {
  const { input, values, isResult } = finding;
  const { name, isHelper } = call.callee;
  const uses = watch.uses.filter((line) =>
    call.functions.includes(solution.program.findFunction(line)!),
  );
  // A branch that isn't taken could change almost anything, but contributes nothing.
  const contributes = ({ after, isBlunt }: Mutation) => after !== 'true' && !isBlunt;
  const isInCaller = ({ line }: Cause) =>
    watch.type === 'helper' &&
    watch.name !== name &&
    solution.program.findFunction(line)?.name === name;
  const all = listCauses(finding, solution, contributes).filter((cause) => !isInCaller(cause));
  const isReason = ({ fact, subject }: Cause) =>
    fact ? `${fact.values}` !== `${values}` : !subject;
  const distance = ({ line }: Cause) => Math.abs(line - watch.line);
  const nearest = all
    .filter(isReason)
    .sort((a, b) => distance(a) - distance(b))
    .slice(0, maxReasons);
  const causes = all.filter((cause) => nearest.includes(cause));
  // What an exported function returns follows from the brief alone.
  if (causes.length === 0 || uses.length === 0 || (isResult && !isHelper)) return [];
  // The results of a recursive helper come in an order that nobody would list them in.
  if (watch.uses.some((line) => solution.program.findFunction(line)?.name === watch.name))
    return [];
  // What a client returned is handed on, and takes no working out.
  if (values.some((value) => /^‹|\(…\)$/.test(value))) return [];
  const depth = Math.min(all.filter(({ line }) => line !== watch.line).length, 4);
  const isCopied = values.every((value) => input.some((line) => line.includes(value)));
  // Reciting many fields or many rounds takes time, and shows nothing more.
  const length = (values.join().match(/: /g)?.length ?? 0) + values.length - 1;
  const rating =
    (depth < minDepth ? -1.25 : 0.5 * depth) +
    rateDistance(call, watch.line, solution) -
    0.5 * +isCopied -
    length / 5 -
    rateBurden(finding);
  const lines = [watch.line, ...causes.map(({ line }) => line)];
  return [
    { kind: 'value', call, lines, rating, ...wordValue(call, causes, { ...watch, uses }, values) },
  ];
}

/** Lists the first cause on each line. */
function listCauses(
  { causes }: Finding,
  { program, mutations }: Solution,
  isRelevant: (mutation: Mutation) => boolean = () => true,
): Cause[] {
  const all = causes
    .filter(({ mutation }) => isRelevant(mutations[mutation]!))
    .map(({ mutation: id, values }): Cause => {
      const mutation = mutations[id]!;
      const code = mutation.subject ? program.text(mutation.subject) : '';
      // A value that only names a part of the input tends to repeat the code.
      const isTelling =
        values.length > 0 &&
        code.length <= maxFactLength &&
        !values.some((value) => placePattern.test(value));
      return { ...mutation, fact: isTelling ? { code, values } : undefined };
    });
  return [...groupBy(all, ({ line }) => line).values()].map(([first]) => first!);
}

/** Rates how hard a call is to read aloud and to follow. A short one costs nothing. */
function rateBurden(finding: Finding): number {
  const { input, effort } = finding;
  const outcome =
    finding.kind === 'value' ? finding.values : [finding.symptom.right, finding.symptom.wrong];
  const text = [...input, ...outcome].join();
  const oddities =
    text.match(
      /\d{7,}(?!\d*\.\))|\{ #|\\"|\d\d:\d\d:\d\d|\\u|, then |__proto__|constructor|toString|‹|\{\}, \{\}/g,
    ) ?? [];
  return (
    Math.max(0, text.length - 280) / 200 + Math.max(0, effort - 100) / 120 + oddities.length * 0.6
  );
}
