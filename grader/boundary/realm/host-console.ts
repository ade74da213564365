import { Console } from 'node:console';

type Methods = Record<string, (...items: unknown[]) => void>;

/** The `console.dir` options that can't expose Node's objects to a learner's code. */
const safeDirOptions = [
  'depth',
  'maxArrayLength',
  'maxStringLength',
  'breakLength',
  'compact',
  'sorted',
  'showHidden',
];

/**
 * Creates a Node console for one realm, with its own groups, counters and timers. Each call returns
 * the text instead of printing it.
 */
export function createHostConsole(): (method: string, items: readonly unknown[]) => string {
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
  const entries = safeDirOptions.map((name) => [name, Reflect.get(Object(options), name)]);
  return Object.fromEntries(
    entries.filter(([, value]) => value !== undefined && Object(value) !== value),
  );
}
