import { parser } from '@lezer/javascript';
import { findLoopBodies, type Node } from './loop-bodies.ts';

/** What a learner's code and the stage ask for to get the prompter. */
export const prompterModule = 'course/prompter';

/** The files of one exercise. All are CommonJS of one compiler, which may have kept comments and lines. */
export interface Versions {
  readonly own: string;
  readonly reference: string;
  /** As the learner got it. */
  readonly stub: string;
  /** The stub as it is written, with its TODOs. */
  readonly source: string;
}

/** A learner's file that can play although it is not finished. */
export interface Prompted {
  readonly own: string;
  /** Where a column of `own` was before. Each line is where it was. Both count from 1. */
  readonly columnBefore: (line: number, column: number) => number;
  /** The module that it gets as `prompterModule`. `rest()` must be called before each exchange. */
  readonly prompter: string;
  /** The functions and methods for which the reference answers, each with the numbers of its steps. */
  readonly standIns: ReadonlyMap<string, readonly number[]>;
  /** Has the learner written none of the steps? Never true for a stub that runs as it is. */
  readonly isUnwritten: boolean;
  /** What to write first: `step 1`, or a name if the stub has no steps. */
  readonly firstTask: string;
}

/** A loop is endless after so many turns in one exchange. One with slow turns is after so many milliseconds. */
const endless = { turns: 5_000_000, slowTurns: 500, ms: 4000 };

/** A body that does nothing, and one that only says that it is not written. */
const blank = /^\{\s*(return( void 0| undefined)?\s*;?)?\s*\}$/;
const onlyThrows = /^\{\s*throw new [\w.(, ]*NotImplemented\)?\([^)]*\);?\s*\}$/;

const prompter = `require(${JSON.stringify(prompterModule)})`;
/** Short, because it is written into the learner's lines. */
const name = '$prompter';

/** Lets the reference answer where a function is not written yet, and makes each endless loop throw in its line. */
export function prompt({ own, reference, stub, source }: Versions): Prompted {
  const [mine, theirs, given] = [new Code(own), new Code(reference), new Code(stub)];
  const todos = new Code(source, 'ts');
  const tasks = [...todos.functions.keys()].filter((path) =>
    /TODO|NotImplemented/.test(todos.bodyOf(path)),
  );
  const thrown = /NotImplemented\('(.+?)'/.exec(source)?.[1];
  const isUntouched = (path: string) => squeeze(mine.bodyOf(path)) === squeeze(given.bodyOf(path));
  // A class with a blank method does nothing. Its other untouched tasks were made to fit that method, so they are replaced with it.
  const idle = tasks.filter((path) => isUntouched(path) && blank.test(mine.bodyOf(path)));
  const isIdle = (path: string) =>
    tasks.includes(path) &&
    isUntouched(path) &&
    idle.some((each) => each.split('.')[0] === path.split('.')[0]);
  // The reference calls the learner's functions, so that an early step decides as soon as it is written.
  const borrowed = theirs.names.filter((each) => !(tasks.includes(each) && mine.bodyOf(each)));
  const inserts = mine.listLoopBodies().map((at) => ({ at, text: ` if(${name}().turn());else ` }));
  const standIns = new Map<string, number[]>();
  for (const [path, node] of mine.functions) {
    const body = node.getChild('Block');
    const throws = mine.bodyOf(path).includes('NotImplemented');
    if (!theirs.bodyOf(path) || !body || !(throws || isIdle(path))) continue;
    // A method works on the learner's object, so it can use only what the stub has put there.
    const home = mine.textOf(node.parent!);
    const isGiven = (member: string) => [source, home].every((text) => declares(text, member));
    const arrow = theirs.writeArrow(path, (member) => !throws && !isGiven(member));
    const members = arrow.match(/(?<=\.)#[\w$]+|(?<=\bthis\.)[\w$]+/g) ?? [];
    if (!members.every(isGiven)) continue;
    const shown = path.split('.').at(-1)!;
    const answer = `(({${borrowed}})=>${arrow})(${name}().scope)`;
    const caught = `}catch($e){${name}().standIn($e,${JSON.stringify(shown)});return ${answer}(...arguments)}`;
    const opening = throws ? 'try{' : 'try{throw{name:"NotImplemented"};';
    inserts.push({ at: body.from + 1, text: opening }, { at: body.to - 1, text: caught });
    // A function that still throws for one step is also missing its later steps.
    const thrownSteps = listSteps(mine.bodyOf(path));
    const first = throws ? Math.min(...thrownSteps) : 0;
    const later = listSteps(todos.bodyOf(path)).filter((step) => step > first);
    standIns.set(shown, [...thrownSteps, ...later]);
  }
  let code = own;
  for (const { at, text } of inserts.sort((a, b) => b.at - a.at))
    code = code.slice(0, at) + text + code.slice(at);
  return {
    own: `${code}\nfunction ${name}(){return ${name}.known??=${prompter}}`,
    prompter: writePrompter(reference, theirs.names),
    standIns,
    firstTask: source.includes('TODO step 1') ? 'step 1' : (thrown ?? ''),
    isUnwritten:
      thrown !== undefined &&
      tasks.every((path) => isUntouched(path) || onlyThrows.test(mine.bodyOf(path))),
    columnBefore(line, column) {
      const start = own.split('\n', line - 1).reduce((sum, row) => sum + row.length + 1, 0);
      let before = start + column - 1;
      for (const { at, text } of inserts.toReversed())
        if (at >= start && at < before) before = Math.max(at - 1, before - text.length);
      return before - start + 1;
    },
  };
}

function listSteps(body: string): number[] {
  return (body.match(/(?<=(TODO |["'])step )\d+/g) ?? []).map(Number);
}

function squeeze(code: string): string {
  return code.replace(/\s/g, '');
}

function declares(text: string, member: string): boolean {
  return new RegExp(`(^|[{};])\\s*(\\w+ )*${member.replaceAll('$', '\\$')}(?![\\w$])`, 'm').test(
    text,
  );
}

function writePrompter(reference: string, names: readonly string[]): string {
  return `
    exports.scope = ((module, exports) => {${reference}\nreturn {${names}};})({ exports: {} }, {});
    exports.stoodIn = new Set();
    exports.standIn = (error, name) => {
      if (error?.name !== 'NotImplemented') throw error;
      exports.stoodIn.add(name);
    };
    let turns = 0, since = 0;
    exports.rest = () => { turns = 0; };
    exports.turn = () => {
      if (++turns % ${endless.slowTurns} === 0) {
        if (turns === ${endless.slowTurns}) since = Date.now();
        else if (Date.now() - since > ${endless.ms}) turns = ${endless.turns};
      }
      if (turns >= ${endless.turns}) throw Object.assign(new Error('a loop does not end'), { name: 'EndlessLoop' });
    };`;
}

/** Spaces take the place of comments, and of line breaks outside of templates. So all stays where it is. */
function flatten(code: string, top: Node): string {
  const letters = code.replaceAll('\n', ' ').split('');
  for (const cursor = top.cursor(); cursor.next(); ) {
    const { name, from, to } = cursor;
    if (name.endsWith('Comment')) letters.fill(' ', from, to);
    if (name === 'TemplateString') for (let at = from; at < to; at++) letters[at] = code[at]!;
  }
  return letters.join('');
}

/** JavaScript, and where its parts are. */
class Code {
  /** What is declared at the top. */
  readonly names: string[] = [];
  /** `claimOf`, `ReplicaSetController.#podCreated`. */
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

  textOf({ from, to }: Node): string {
    return this.#text.slice(from, to);
  }

  /** Empty if there is no such function. */
  bodyOf(path: string): string {
    const body = this.functions.get(path)?.getChild('Block');
    return body ? this.textOf(body) : '';
  }

  /** A function as an arrow in one line. Only a template can have had several. `isInlined` chooses private methods to take along. */
  writeArrow(path: string, isInlined: (member: string) => boolean): string {
    const params = this.textOf(this.functions.get(path)!.getChild('ParamList')!);
    const arrow = `${params}=>${this.bodyOf(path)}`.replaceAll('\n', '\\n');
    return arrow.replace(/\bthis\.(#[\w$]+)(?=\()/g, (call, member) => {
      const helper = `${path.split('.')[0]}.${member}`;
      if (!this.functions.has(helper) || !isInlined(member)) return call;
      return `(${this.writeArrow(helper, (each) => each !== member && isInlined(each))})`;
    });
  }

  listLoopBodies(): number[] {
    return findLoopBodies(this.#top);
  }

  #declare(node: Node, defined: Node): void {
    const declared = this.textOf(defined);
    this.names.push(declared);
    if (node.name === 'FunctionDeclaration') this.functions.set(declared, node);
    const body = (node.getChild('ClassExpression') ?? node).getChild('ClassBody');
    for (const method of body?.getChildren('MethodDeclaration') ?? []) {
      const key =
        method.getChild('PropertyDefinition') ?? method.getChild('PrivatePropertyDefinition');
      if (key) this.functions.set(`${declared}.${this.textOf(key)}`, method);
    }
  }
}
