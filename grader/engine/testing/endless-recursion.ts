/** A file that overflows the stack. The line to report ends with `// repeats`. */
interface RecursionExample {
  readonly name: string;
  readonly id: string;
  readonly text: string;
  readonly line: number;
}

function example(name: string, text: string, id = 'start/warm-up'): RecursionExample {
  const line = text.split('\n').findIndex((each) => each.endsWith('// repeats')) + 1;
  return { name, id, text, line };
}

/** The stack overflows in `innocent`, because that needs more room than the repeated call. */
function after(innocent: string): string {
  return `import { deepEqual } from 'course/kit';
    const nest = (depth) => (depth ? [nest(depth - 1)] : []);
    const [a, b] = [nest(6), nest(6)];
    export function chooseNode(nodes) {
      ${innocent};
      return chooseNode(nodes); // repeats
    }`;
}

/** Recurses in a constructor that receives objects from the suite. It's slow, so only one test does. */
function withSuiteObjects(innocent: string): string {
  return `let count = 0;
    export class ReplicaSetController {
      constructor(given) {
        if (count++ > 0) throw new Error('skipped');
        this.start(given);
      }
      start(given) {
        ${innocent};
        this.start(given); // repeats
      }
    }`;
}

export const recursionExamples: readonly RecursionExample[] = [
  example('alone', after('')),
  example('after a callback', after('nodes.filter((node) => node.ready)')),
  example('after a recursion that ends', after('nest(20)')),
  example('after a deep call into the kit', after('deepEqual(a, b)')),
  example('after structuredClone', after('structuredClone(a)')),
  example('after console.log', after('console.log(1)')),
  example(
    'between two functions',
    `export function chooseNode(nodes) {
      const ready = nodes.filter((node) => node.ready);
      return pick(ready);
    }
    function pick(nodes) {
      return chooseNode(nodes); // repeats
    }`,
  ),
  example(
    'through callbacks and the kit',
    `import { unlessGone } from 'course/kit';
    export function chooseNode(nodes) {
      [1].forEach(() => {
        unlessGone(() => {
          chooseNode(nodes); // repeats
        });
      });
    }`,
  ),
  example('while the file loads', `${after('nest(3)')} chooseNode([]);`),
  example(
    'after a call to the suite',
    withSuiteObjects('given.clock.now()'),
    'controllers/replicaset',
  ),
  example(
    'after a request',
    withSuiteObjects("given.client.list('nodes')"),
    'controllers/replicaset',
  ),
];
