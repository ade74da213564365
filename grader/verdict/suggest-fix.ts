// Explains the errors that come from the environment that a file runs in: it's a strict ES module,
// and has only some of Node's globals. Unlike a trap, the fix is part of the record, so that it also
// reaches a class and covers imported files. The patterns match V8, Firefox and Safari.

const undefinedName =
  /ReferenceError: (?:(\S+) is not defined|(?:assignment to undeclared variable|Can't find variable:) ([\w$]+))/;
const missingMethod =
  /TypeError: ((?:process|performance|crypto|Buffer|URL)(?:\.\w+)+) is not a function/;

/** The globals that vitest has and a sandbox doesn't, with what to do instead. */
const missingGlobals: readonly (readonly [RegExp, string])[] = [
  [
    /^(EventTarget|(Custom|Message)?Event|(Message|Broadcast)Channel)$/,
    'Use plain objects for events, and keep their listeners in an array.',
  ],
  [/^Abort(Controller|Signal)$/, 'Keep a boolean that says whether the work was stopped.'],
  [/^DOMException$/, 'Use `Error` or a class from course/kit.'],
  [/^__(dirname|filename)$/, 'Use `import.meta`.'],
  [
    /^(fetch|WebSocket|Request|Response|Headers|FormData|Blob|File|navigator|URLPattern|PerformanceObserver|(Readable|Writable|Transform)Stream)$/,
    'Use plain values, and the objects that are passed to your code.',
  ],
];

/** The writes that fail silently outside strict mode. */
const failedWrites: readonly (readonly [RegExp, string])[] = [
  [
    /TypeError: (Cannot create property|can't assign to property|Cannot assign to read only property '\w+' of string)/,
    "A string, number or boolean can't be changed or given properties. Create a new value, or remove the assignment.",
  ],
  [
    /TypeError: (Cannot set property .* which has only a getter|setting getter-only property)/,
    'Getters and imports are read-only. Assign to the field or variable behind it, or remove the assignment.',
  ],
  [
    /TypeError: (Cannot assign to read only|Cannot (add|delete) property|.* is (read-only|not extensible|non-configurable)|Attempted to assign to readonly|Unable to delete)/,
    'The value is frozen or read-only. Change a copy, such as `structuredClone(value)`, or remove the write.',
  ],
];

/** Appends the fix to a failure's message, if it has one. `code` is the source that threw. */
export function withSuggestedFix(message: string, code: string | undefined): string {
  const fix = code && suggestFix(message, code);
  return fix ? `${message.replace(/\.?$/, '.')} ${fix}` : message;
}

function suggestFix(message: string, code: string): string | undefined {
  const name = undefinedName.exec(message)?.slice(1).find(Boolean);
  if (name) return explainUndefinedName(name, code);
  const method = missingMethod.exec(message)?.[1];
  if (method) return `Graded code has only part of Node's API, so do without \`${method}\`.`;
  return failedWrites.find(([pattern]) => pattern.test(message))?.[1];
}

function explainUndefinedName(name: string, code: string): string | undefined {
  const alternative = missingGlobals.find(([pattern]) => pattern.test(name))?.[1];
  if (alternative) return `Graded code doesn't have Node's \`${name}\`. ${alternative}`;
  const declares = ([, target]: RegExpMatchArray) => target!.split(/[^\p{L}\w$]+/u).includes(name);
  const loop = [...code.matchAll(/\bfor\s*\(\s*([^;()]+?) (of|in) /g)].find(declares);
  if (loop) return `Declare the loop's variable: \`for (const ${loop[1]} ${loop[2]} ...)\`.`;
  const assignments = code.matchAll(/(?<![\w$.\]])([\p{L}\w$]+|[[{][^=[{]*[\]}])\s*=(?![=>])/gu);
  if (![...assignments].some(declares)) return undefined;
  return `Assigning to a variable doesn't create it. Check its name, or declare it with \`let ${name}\`.`;
}
