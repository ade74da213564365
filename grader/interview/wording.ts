import { type Markup, markup } from '../../text/index.ts';
import type { Symptom } from './findings.ts';
import type { Watch } from './instrument.ts';
import { diffMutation, type Mutation } from './mutations.ts';
import { lineOf, type NamedFunction, type Program } from './program.ts';
import type { Part, Question } from './question.ts';
import { listFields } from './variables.ts';

/** A mutation that matters to a call, with the code and the values of its subject in that call. */
export interface Cause extends Mutation {
  readonly fact?: { readonly code: string; readonly values: readonly string[] } | undefined;
}

/** The call that a question is about. */
export interface Call {
  readonly program: Program;
  readonly callee: NamedFunction;
  /** The functions that it runs, apart from those that came ready-made. */
  readonly functions: readonly NamedFunction[];
  readonly input: readonly string[];
  /** If earlier calls matter, the student's own fields that these functions use. */
  readonly state: readonly string[];
}

type Wording = Pick<Question, 'closed' | 'open'>;

const maxQuoteLength = 100;
/** An excerpt has up to this many lines on each side of the one that matters. */
const contextLines = 8;

const describesCode =
  'describes how the code around the marked line works, with a detail that you can see there and that would be hard to guess, such as a data structure or the order of two steps';
const mistake = 'A copy of your file has a small mistake in one line.';
const whichPart = 'Which part of your code handles this, how is it reached, and how does it work?';

/** Takes one cause for each line, with the main one first. */
export function wordSymptom(call: Call, causes: readonly Cause[], symptom: Symptom): Wording {
  const problem = markup`${mistake} ${describeSymptom(symptom)}`;
  return {
    closed: askFromMemory(call, causes[0]!.line, markup`${problem} ${whichPart}`),
    open: askForLine(call.program, markup`${showCall(call)}<p>${problem}</p>`, causes),
  };
}

/** Only says that the tests fail. That doesn't prove that the line implements their titles. */
export function wordTestFailure(
  program: Program,
  cause: Cause,
  titles: readonly string[],
): Wording {
  const problem = markup`<p>${mistake} It passes every test except:</p>${showInput(titles)}`;
  return {
    closed: {
      prompt: markup`${problem}<p>${whichPart}</p>`,
      answer: showContext(program, cause.line),
      criterion: describesCode,
    },
    open: askForLine(program, problem, [cause]),
  };
}

export function wordValue(
  call: Call,
  causes: readonly Cause[],
  watch: Watch,
  values: readonly string[],
): Wording {
  const subject = markup`${code(watch.name)} (line ${watch.line})`;
  const each = values.length > 1 ? ' each time' : '';
  const ask =
    watch.type === 'helper'
      ? markup`What does ${subject} return${each}?`
      : markup`What does ${subject} end up holding${each}?`;
  const reasons = causes.map(
    (cause, index) =>
      markup`${index > 0 && ', and '}${cause.fact ? describeFact(cause) : markup`${quote(cause.before)} runs`} on line ${cause.line}`,
  );
  return {
    closed: askFromMemory(
      call,
      watch.line,
      markup`Take me through your code for this call. How did you split up the work, and what does each part work out for the next?`,
    ),
    open: {
      prompt: markup`${showCall(call)}<p>${ask} How does your code arrive at that, and where does it use it?</p>`,
      answer: markup`<p>${listValues(values)}. Along the way, ${reasons}.</p><p>It's used here, though not necessarily with this input:</p>${showLines(call.program, watch.uses)}`,
      criterion: 'works out the value, in any notation, and points to a line that uses it',
    },
  };
}

function askForLine(program: Program, problem: Markup, causes: readonly Cause[]): Part {
  const [main, ...others] = causes as [Cause, ...Cause[]];
  return {
    prompt: markup`${problem}<p>Which line would you suspect, and how does a mistake there lead to this?</p>`,
    answer: markup`<p>Line ${locate(program, main.line)}.${main.fact ? markup` In the original, ${describeFact(main)}.` : ''}</p>
${showChange(program, main)}
${others.map((other) => markup`<p>Also accept line ${locate(program, other.line)}.</p>${showChange(program, other)}`)}`,
    criterion:
      'finds the line and says what would go wrong there, or shows that another line would have the same effect',
  };
}

/** The prompt names no helper, variable or line, since the point is that the author knows them. */
function askFromMemory(call: Call, line: number, question: Markup): Part {
  const { program, callee, functions, input, state } = call;
  if (state.length > 0 && !callee.isHelper) return askAboutState(call);
  const home = program.findFunction(line);
  const others = functions.filter((each) => each !== callee).map(({ name }) => name);
  const route = others.length > 0 && markup`, which runs ${listNames(others)}`;
  return {
    prompt: markup`<p>${callee.isHelper ? 'A function that you added' : markup`Your ${code(callee.name)}`} is called with this input:</p>${showInput(input)}<p>${question}</p>`,
    answer: markup`<p>The call goes to ${code(callee.name)}${route}.</p>${showContext(program, line)}`,
    criterion: `${home === callee ? '' : 'knows that a separate function does this, and '}${describesCode}`,
  };
}

/** Leaves out the state and the symptom, which would show the student their own data structures. */
function askAboutState({ program, callee, functions, input, state }: Call): Part {
  const params = callee.node.params.map(
    (param) => program.text(param).split(/\W/)[0] || 'arguments',
  );
  const args = input.filter(
    (line) => params.includes(line.split(/\W/)[0]!) && listFields(line).length === 0,
  );
  if (/\bT\b/.test(args.join())) args.push(...input.filter((line) => line.startsWith('(T ')));
  const declarations = state.flatMap((name) => program.findField(name) ?? []).map(lineOf);
  const uses = program.code
    .split('\n')
    .flatMap((text, index) =>
      functions.includes(program.findFunction(index + 1)!) &&
      listFields(text).some((name) => state.includes(name))
        ? index + 1
        : [],
    );
  const examples = input.filter((line) => listFields(line).some((name) => state.includes(name)));
  const users = new Set(uses.map((line) => program.findFunction(line)!.name));
  return {
    prompt: markup`<p>After some earlier calls, your ${code(callee.name)} is called${args.length > 0 ? ' with this input:' : '.'}</p>${args.length > 0 && showInput(args)}
<p>Which of your class's fields does it work with? What exactly do you keep in them, and what does the call do with them?</p>`,
    answer: markup`<p>The code in ${listNames([...users])} refers to ${listNames(state)}. Not all of these lines run in every call, and the student may rightly mention other fields too.</p>${showLines(program, [...declarations, ...uses])}
${examples.length > 0 && markup`<p>Before this call, the stored data includes:</p>${showInput(examples)}`}`,
    criterion:
      'says what most of these fields hold and in what form, and describes one of the uses shown',
  };
}

/** Compares with the student's code rather than with what's right, since a brief may allow both. */
function describeSymptom({ type, path, field, right, wrong }: Symptom): Markup {
  const show = (value: string) => (value ? code(value) : 'missing');
  const contrast = markup`is ${show(right)} with your code, but ${show(wrong)} with the copy.`;
  switch (type) {
    case 'state':
      return markup`Afterward, ${code(path)} ${contrast}`;
    case 'argument':
      return markup`In a call to ${code(path)}, ${field ? code(field) : 'an argument'} ${contrast}`;
    case 'count':
      if (right === '0') return markup`Your code doesn't call ${code(path)}, but the copy does.`;
      return markup`Your code calls ${code(path)} ${formatTimes(right)}, but the copy ${wrong === '0' ? 'never does' : `calls it ${formatTimes(wrong)}`}.`;
    case 'returns':
      if (path) return markup`The result's ${code(path.replace(/^result\.?/, ''))} ${contrast}`;
      return markup`Your code ${describeOutcome(right)}, but the copy ${describeOutcome(wrong)}.`;
  }
}

function describeOutcome(outcome: string): Markup {
  const value = outcome.replace(/^throw /, '');
  return markup`${value === outcome ? 'returns' : 'throws'} ${code(value)}`;
}

function formatTimes(count: string): string {
  return ['once', 'twice'][Number(count) - 1] ?? `${count} times`;
}

function showCall({ callee, input }: Call): Markup {
  return markup`<p>Your ${code(callee.name)} is called with this input:</p>${showInput(input)}`;
}

function showInput(input: readonly string[]): Markup {
  return markup`<pre>${input.map((line) => markup`<span>${line}\n</span>`)}</pre>`;
}

function showChange(program: Program, mutation: Mutation): Markup {
  const [before, after] = diffMutation(program, mutation);
  return showInput([`Original: ${before}`, `Copy:     ${after || '(deleted)'}`]);
}

/** Keeps the comments, which help a teacher who doesn't know the exercise. */
function showLines({ source }: Program, numbers: readonly number[], marked?: number): Markup {
  const lines = source.split('\n');
  return markup`<pre class="code">${numbers.map((number) => markup`<span${number === marked && markup` class="marked"`}>${String(number).padStart(4)}  ${lines[number - 1] ?? ''}\n</span>`)}</pre>`;
}

/** Shows the lines around one, as far as they belong to its function or to the comment above that. */
function showContext(program: Program, line: number): Markup {
  const { start, end } = (program.findFunction(line)?.node ?? program.nodes[0]!).loc!;
  const lines = program.source.split('\n');
  let first = start.line;
  while (/^\s*(\/[/*]|\*)/.test(lines[first - 2] ?? '')) first -= 1;
  const numbers = lines
    .map((_, index) => index + 1)
    .filter((each) => first <= each && each <= end.line && Math.abs(each - line) <= contextLines);
  return markup`<p>Listen for the code around line ${locate(program, line)}:</p>${showLines(program, numbers, line)}`;
}

function locate(program: Program, line: number): Markup {
  const home = program.findFunction(line);
  return markup`${line}${home ? markup`, in ${code(home.name)}` : ''}`;
}

function describeFact({ fact }: Cause): Markup {
  const { values } = fact!;
  return markup`${quote(fact!.code)} is ${listValues(new Set(values).size === 1 ? values.slice(0, 1) : values)}`;
}

function listValues(values: readonly string[]): Markup {
  return markup`${values.map((value, index) => markup`${index > 0 && ', then '}${code(value)}`)}`;
}

function listNames(names: readonly string[]): Markup {
  return markup`${names.map((name, index) => markup`${index > 0 && (index < names.length - 1 ? ', ' : ' and ')}${code(name)}`)}`;
}

function quote(source: string): Markup {
  const text = source.replace(/\s*\n\s*(?=\.)|;$/g, '').replace(/\s+/g, ' ');
  return code(text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}…` : text);
}

function code(text: string): Markup {
  return markup`<code>${text}</code>`;
}
