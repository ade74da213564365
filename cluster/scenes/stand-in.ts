import { parser } from '@lezer/javascript';

type Node = ReturnType<typeof parser.parse>['topNode'];

/** What a learner's code and the stage ask for to get the prompter. */
export const prompterModule = 'course/prompter';

/** The files of one exercise. The first two are CommonJS. */
export interface Versions {
  readonly own: string;
  readonly reference: string;
  /** As the learner got it. */
  readonly stub: string;
}

/** A learner's file that can play although it is not finished. */
export interface Prompted {
  readonly own: string;
  /** Where a column of `own` was before. Each line is where it was. Both count from 1. */
  readonly columnBefore: (line: number, column: number) => number;
  /** The module that it gets as `prompterModule`. `rest()` must be called before each exchange. */
  readonly prompter: string;
  /** The functions and methods for which the reference answers when they throw NotImplemented. */
  readonly standIns: readonly string[];
}

/** A loop is endless after so many turns in one exchange. One with slow turns is after so many milliseconds. */
const endless = { turns: 5_000_000, slowTurns: 500, ms: 4000 };

const prompter = `require(${JSON.stringify(prompterModule)})`;
/** Short, because it is written into the learner's lines. */
const name = '$prompter';

/** Lets the reference answer where a function is not written yet, and makes each endless loop throw in its line. */
export function prompt({ own, reference, stub }: Versions): Prompted {
  const [mine, theirs] = [new Code(own), new Code(reference)];
  const inserts = mine.listLoopBodies().map((at) => ({ at, text: ` if(${name}().turn());else ` }));
  const standIns: string[] = [];
  for (const [path, node] of mine.functions) {
    const model = theirs.functions.get(path);
    const body = node.getChild('Block');
    if (!model || !body || !mine.textOf(body).includes('NotImplemented')) continue;
    // A method works on the learner's object, so it can use only what the stub has put there.
    const members = theirs.textOf(model).match(/(?<=\.)#[\w$]+|(?<=\bthis\.)[\w$]+/g) ?? [];
    const home = mine.textOf(node.parent!);
    const isGiven = (member: string) => [stub, home].every((text) => declares(text, member));
    if (!members.every(isGiven)) continue;
    const shown = path.split('.').at(-1)!;
    const answer = path.includes('.')
      ? `(({${theirs.names}})=>${theirs.writeArrow(model)})(${name}().scope)`
      : `${name}().scope.${path}`;
    const caught = `}catch($e){${name}().standIn($e,${JSON.stringify(shown)});return ${answer}(...arguments)}`;
    inserts.push({ at: body.from + 1, text: 'try{' }, { at: body.to - 1, text: caught });
    standIns.push(shown);
  }
  let code = own;
  for (const { at, text } of inserts.sort((a, b) => b.at - a.at))
    code = code.slice(0, at) + text + code.slice(at);
  return {
    own: `${code}\nfunction ${name}(){return ${name}.known??=${prompter}}`,
    prompter: writePrompter(reference, theirs.names),
    standIns,
    columnBefore(line, column) {
      const start = own.split('\n', line - 1).reduce((sum, row) => sum + row.length + 1, 0);
      let before = start + column - 1;
      for (const { at, text } of inserts.toReversed())
        if (at >= start && at < before) before = Math.max(at - 1, before - text.length);
      return before - start + 1;
    },
  };
}

function declares(text: string, member: string): boolean {
  return new RegExp(`(^|[{};])\\s*(\\w+ )*${member.replaceAll('$', '\\$')}(?![\\w$])`, 'm').test(
    text,
  );
}

function writePrompter(reference: string, names: readonly string[]): string {
  return `
    exports.scope = ((module) => {${reference}\nreturn {${names}};})({ exports: {} });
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

/** The node after which the body of each kind of loop comes. */
const loopHeads: Readonly<Record<string, readonly string[]>> = {
  ForStatement: ['ForSpec', 'ForInSpec', 'ForOfSpec'],
  WhileStatement: ['ParenthesizedExpression'],
  DoStatement: ['do'],
};

/** JavaScript, and where its parts are. */
class Code {
  /** What is declared at the top. */
  readonly names: string[] = [];
  /** `claimOf`, `ReplicaSetController.#podCreated`. */
  readonly functions = new Map<string, Node>();
  readonly #text: string;
  readonly #top: Node;

  constructor(text: string) {
    this.#text = text;
    this.#top = parser.parse(text).topNode;
    for (let node = this.#top.firstChild; node; node = node.nextSibling)
      for (const defined of node.getChildren('VariableDefinition')) this.#declare(node, defined);
  }

  textOf({ from, to }: Node): string {
    return this.#text.slice(from, to);
  }

  /** A method as an arrow function in one line. Only a template can have had several. */
  writeArrow(method: Node): string {
    const [params, body] = [method.getChild('ParamList')!, method.getChild('Block')!];
    return `${this.textOf(params)}=>${this.textOf(body)}`.replaceAll('\n', '\\n');
  }

  /** None where the parser does not understand all of the code: it could take something else for a loop. */
  listLoopBodies(): number[] {
    const found: number[] = [];
    for (const cursor = this.#top.cursor(); cursor.next(); ) {
      if (cursor.type.isError) return [];
      const head = loopHeads[cursor.name]?.map((each) => cursor.node.getChild(each)).find(Boolean);
      if (head) found.push(head.to);
    }
    return found;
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
