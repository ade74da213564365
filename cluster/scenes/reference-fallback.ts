// Lets a half-finished exercise file run in a scene (a narrated demo of the learner's code). Each
// unwritten function is wrapped in a try/catch that, on NotImplemented, runs an inlined copy of the
// reference solution's version. Each loop body gets a counter that throws if the loop never ends.
// The inserted text has no line breaks, so stack traces keep their line numbers.
//
// A "task" is a function with a TODO or NotImplemented in the stub. An "exchange" is one round trip
// to the sandbox.
import { parser } from '@lezer/javascript';
import { createWorkMeter } from '../../grader/hosting.ts';
import { findLoopBodies, type Node } from './loop-bodies.ts';

/**
 * The module name of the fallback runtime, which instrumented code and the sandbox's entry module
 * both require.
 */
export const fallbackModule = 'course/prompter';

/**
 * The versions of one exercise's file, where `own` is the learner's. Except for `source`, all are
 * CommonJS from the same compiler, which may or may not keep comments and line breaks.
 */
export interface FileVersions {
  readonly own: string;
  readonly reference: string;
  /** The unmodified stub. */
  readonly stub: string;
  /** The stub's TypeScript source, with its TODOs. */
  readonly source: string;
}

/** A learner's file, instrumented so that it can run in a scene even if it's incomplete. */
export interface InstrumentedFile {
  readonly code: string;
  /** Maps a column in `code` back to the original. Line numbers are unchanged. Both are 1-based. */
  readonly getOriginalColumn: (line: number, column: number) => number;
  /**
   * The source of `fallbackModule`. Its `rest()` resets the loop counter and must be called before
   * each exchange.
   */
  readonly runtime: string;
  /**
   * The functions and methods that the reference solution fills in for, each with its step numbers.
   */
  readonly standIns: ReadonlyMap<string, readonly number[]>;
  /** True if the learner hasn't written any step. Never true for a stub that runs unmodified. */
  readonly isUnwritten: boolean;
  /** What to write first. */
  readonly firstTask: Task;
}

/** A step's number, or a function's name if the stub has no steps. */
export type Task = number | string;

/**
 * Loops count as infinite after `turns` iterations in one exchange, or after `workMs` of work
 * beyond the first `slowTurns`. Time spent waiting for the CPU isn't work.
 */
const loopLimits = { turns: 5_000_000, slowTurns: 512, turnsPerCheck: 16, workMs: 3000 };

/** Match an empty function body, and one that only throws NotImplemented. */
const emptyBody = /^\{\s*(return( void 0| undefined)?\s*;?)?\s*\}$/;
const onlyThrows = /^\{\s*throw new [\w.(, ]*NotImplemented\)?\([^)]*\);?\s*\}$/;

const requireRuntime = `require(${JSON.stringify(fallbackModule)})`;
/** Kept short, because it's inserted into the learner's lines. */
const name = '$prompter';

/**
 * Instruments a learner's file so that unwritten functions fall back to the reference solution, and
 * infinite loops throw on their own line.
 */
export function instrumentWithFallback({
  own,
  reference,
  stub,
  source,
}: FileVersions): InstrumentedFile {
  const learnerCode = new ParsedModule(own);
  const referenceCode = new ParsedModule(reference);
  const stubCode = new ParsedModule(stub);
  const todos = new ParsedModule(source, 'ts');
  const tasks = [...todos.functions.keys()].filter((path) =>
    /TODO|NotImplemented/.test(todos.getBody(path)),
  );
  const firstUnimplemented = /NotImplemented\('(.+?)'/.exec(source)?.[1];
  const isUntouched = (path: string) =>
    stripWhitespace(learnerCode.getBody(path)) === stripWhitespace(stubCode.getBody(path));
  // A class with an empty, untouched method does nothing. Its other untouched tasks depend on that
  // method, so they're replaced too.
  const emptyTasks = tasks.filter(
    (path) => isUntouched(path) && emptyBody.test(learnerCode.getBody(path)),
  );
  const needsReplacing = (path: string) =>
    tasks.includes(path) &&
    isUntouched(path) &&
    emptyTasks.some((each) => each.split('.')[0] === path.split('.')[0]);
  // The reference code calls the learner's functions, so an early step takes effect as soon as it's
  // written.
  const referenceNames = referenceCode.names.filter(
    (each) => !(tasks.includes(each) && learnerCode.getBody(each)),
  );
  const inserts = learnerCode
    .listLoopBodies()
    .map((at) => ({ at, text: ` if(${name}().turn());else ` }));
  const standIns = new Map<string, number[]>();
  for (const [path, node] of learnerCode.functions) {
    const body = node.getChild('Block');
    const throws = learnerCode.getBody(path).includes('NotImplemented');
    if (!referenceCode.getBody(path) || !body || !(throws || needsReplacing(path))) continue;
    // A method runs on the learner's object, so it can use only the members that the stub declares.
    const classSource = learnerCode.getText(node.parent!);
    const isDeclared = (member: string) =>
      [source, classSource].every((text) => declares(text, member));
    const arrow = referenceCode.toArrowFunction(path, (member) => !throws && !isDeclared(member));
    const members = arrow.match(/(?<=\.)#[\w$]+|(?<=\bthis\.)[\w$]+/g) ?? [];
    if (!members.every(isDeclared)) continue;
    const displayName = path.split('.').at(-1)!;
    const fallbackCall = `(({${referenceNames}})=>${arrow})(${name}().scope)`;
    const catchClause = `}catch($e){${name}().standIn($e,${JSON.stringify(displayName)});return ${fallbackCall}(...arguments)}`;
    const opening = throws ? 'try{' : 'try{throw{name:"NotImplemented"};';
    inserts.push({ at: body.from + 1, text: opening }, { at: body.to - 1, text: catchClause });
    // A function that still throws for one step is also missing its later steps.
    const thrownSteps = listSteps(learnerCode.getBody(path));
    const first = throws ? Math.min(...thrownSteps) : 0;
    const later = listSteps(todos.getBody(path)).filter((step) => step > first);
    standIns.set(displayName, [...thrownSteps, ...later]);
  }
  let code = own;
  for (const { at, text } of inserts.sort((a, b) => b.at - a.at))
    code = code.slice(0, at) + text + code.slice(at);
  return {
    code: `${code}\nfunction ${name}(){return ${name}.known??=${requireRuntime}}`,
    runtime: generateRuntime(reference, referenceCode.names),
    standIns,
    firstTask: source.includes('TODO step 1') ? 1 : (firstUnimplemented ?? ''),
    isUnwritten:
      firstUnimplemented !== undefined &&
      tasks.every((path) => isUntouched(path) || onlyThrows.test(learnerCode.getBody(path))),
    getOriginalColumn(line, column) {
      const start = own.split('\n', line - 1).reduce((sum, row) => sum + row.length + 1, 0);
      let offset = start + column - 1;
      for (const { at, text } of inserts.toReversed()) {
        if (at >= start && at < offset) offset = Math.max(at - 1, offset - text.length);
      }
      return offset - start + 1;
    },
  };
}

function listSteps(body: string): number[] {
  return (body.match(/(?<=(TODO |["'])step )\d+/g) ?? []).map(Number);
}

function stripWhitespace(code: string): string {
  return code.replace(/\s/g, '');
}

function declares(text: string, member: string): boolean {
  return new RegExp(`(^|[{};])\\s*(\\w+ )*${member.replaceAll('$', '\\$')}(?![\\w$])`, 'm').test(
    text,
  );
}

function generateRuntime(reference: string, names: readonly string[]): string {
  return `
    exports.scope = ((module, exports) => {${reference}\nreturn {${names}};})({ exports: {} }, {});
    exports.stoodIn = new Set();
    exports.standIn = (error, name) => {
      if (error?.name !== 'NotImplemented') throw error;
      exports.stoodIn.add(name);
    };
    const measureWork = (${createWorkMeter})(Date.now);
    let turns = 0, workMs = 0, checkedAt = 0;
    exports.rest = () => { turns = workMs = 0; };
    exports.turn = () => {
      if (++turns >= ${loopLimits.slowTurns} && turns % ${loopLimits.turnsPerCheck} === 0) {
        if (turns > ${loopLimits.slowTurns}) workMs += measureWork(Date.now() - checkedAt);
        if (workMs > ${loopLimits.workMs}) turns = ${loopLimits.turns};
        checkedAt = Date.now();
      }
      if (turns >= ${loopLimits.turns}) throw Object.assign(new Error('a loop does not end'), { name: 'EndlessLoop' });
    };`;
}

/**
 * Replaces comments, and line breaks outside of template strings, with spaces. All offsets stay the
 * same.
 */
function flatten(code: string, top: Node): string {
  const chars = code.replaceAll('\n', ' ').split('');
  for (const cursor = top.cursor(); cursor.next();) {
    const { name, from, to } = cursor;
    if (name.endsWith('Comment')) chars.fill(' ', from, to);
    if (name === 'TemplateString') {
      for (let at = from; at < to; at++) chars[at] = code[at]!;
    }
  }
  return chars.join('');
}

/** A parsed module, with its functions indexed by name. */
class ParsedModule {
  /** The names declared at the top level. */
  readonly names: string[] = [];
  /** By path, such as `claimOf` or `ReplicaSetController.#podCreated`. */
  readonly functions = new Map<string, Node>();
  readonly #text: string;
  readonly #top: Node;

  constructor(text: string, dialect = '') {
    this.#top = parser.configure({ dialect }).parse(text).topNode;
    this.#text = dialect ? text : flatten(text, this.#top);
    for (let top = this.#top.firstChild; top; top = top.nextSibling) {
      const node = top.name === 'ExportDeclaration' ? top.lastChild! : top;
      for (const defined of node.getChildren('VariableDefinition')) this.#declare(node, defined);
    }
  }

  getText({ from, to }: Node): string {
    return this.#text.slice(from, to);
  }

  /** Returns '' if there's no such function. */
  getBody(path: string): string {
    const body = this.functions.get(path)?.getChild('Block');
    return body ? this.getText(body) : '';
  }

  /**
   * Rewrites a function as a one-line arrow function. Any remaining line breaks are in template
   * strings, and are escaped. `isInlined` selects the private methods to inline.
   */
  toArrowFunction(path: string, isInlined: (member: string) => boolean): string {
    const params = this.getText(this.functions.get(path)!.getChild('ParamList')!);
    const arrow = `${params}=>${this.getBody(path)}`.replaceAll('\n', '\\n');
    return arrow.replace(/\bthis\.(#[\w$]+)(?=\()/g, (call, member) => {
      const helper = `${path.split('.')[0]}.${member}`;
      if (!this.functions.has(helper) || !isInlined(member)) return call;
      return `(${this.toArrowFunction(helper, (each) => each !== member && isInlined(each))})`;
    });
  }

  listLoopBodies(): number[] {
    return findLoopBodies(this.#top);
  }

  #declare(node: Node, defined: Node): void {
    const declared = this.getText(defined);
    this.names.push(declared);
    if (node.name === 'FunctionDeclaration') this.functions.set(declared, node);
    const body = (node.getChild('ClassExpression') ?? node).getChild('ClassBody');
    for (const method of body?.getChildren('MethodDeclaration') ?? []) {
      const key =
        method.getChild('PropertyDefinition') ?? method.getChild('PrivatePropertyDefinition');
      if (key) this.functions.set(`${declared}.${this.getText(key)}`, method);
    }
  }
}
