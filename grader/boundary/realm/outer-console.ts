import { Console } from 'node:console';

type Methods = Record<string, (...items: unknown[]) => void>;

/** Of the options of `console.dir`, those that hand nothing of Node's to a learner's code. */
const dirOptions = [
  'depth',
  'maxArrayLength',
  'maxStringLength',
  'breakLength',
  'compact',
  'sorted',
  'showHidden',
];

/** Node's console for one realm, with groups, counters and timers of its own. A call gives the text that it prints. */
export function makeOuterConsole(): (method: string, items: readonly unknown[]) => string {
  let printed = '';
  let methods: Methods | undefined;
  const write = (text: string) => {
    printed += text;
  };
  return (method, items) => {
    methods ??= new Console({
      stdout: { write } as unknown as NodeJS.WritableStream,
      ignoreErrors: false,
      colorMode: false,
      inspectOptions: { customInspect: false },
    }) as unknown as Methods;
    methods[method]!(...(method === 'dir' ? [items[0], pickDirOptions(items[1])] : items));
    const text = printed;
    printed = '';
    return text;
  };
}

function pickDirOptions(options: unknown): object {
  const given = dirOptions.map((name) => [name, Reflect.get(Object(options), name)]);
  return Object.fromEntries(
    given.filter(([, value]) => value !== undefined && Object(value) !== value),
  );
}
