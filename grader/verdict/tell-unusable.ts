/** What a call of the learner's code gave. */
export interface Answer {
  /** What was called: `registry.get`. */
  readonly label: string;
  /** The value as it is printed. */
  readonly value: string;
}

/** Says what the test needs of an answer that it could not use. `suite` is the compiled text that threw the error. */
export function tellUnusable(error: Error, answer: Answer | undefined, suite: string): string {
  const needed = findNeeded(error, suite);
  const gave = answer ? `${answer.label} returned ${answer.value}` : 'Your code returned a value';
  if (needed === null) return `${gave}. The test couldn't use it: ${error.message}.`;
  return `${gave}, but the test needs ${needed}.`;
}

const ofLists =
  /^(at|concat|entries|every|filter|find\w*|flat|flatMap|forEach|includes|indexOf|join|length|map|pop|push|reduce|reverse|shift|slice|some|sort|splice|to(Reversed|Sorted|Spliced)|with)$/;

/** `a list`, `an object with the field killPod`; null where the error does not say it. */
function findNeeded(error: Error, suite: string): string | null {
  if (/ is not iterable\b/.test(error.message)) return 'an array';
  const names = namesIn(error, suite);
  const name = names.at(-1);
  if (name === undefined) return null;
  const holder = names.slice(0, -1).join('.');
  if (ofLists.test(name)) return holder ? `an array in the field ${holder}` : 'an array';
  return `an object with the field ${holder || name}`;
}

/** The fields that the suite went through, without the name that it has for the answer: `actions.kill.map` is kill, map. */
function namesIn({ message, stack }: Error, suite: string): string[] {
  const [, called] = /([\w$.]+) is not a function/.exec(message) ?? [];
  if (called) return called.split('.').slice(1);
  const [, read] = /^Cannot read properties of \w+ \(reading '(.+)'\)$/.exec(message) ?? [];
  if (!read) return [];
  const [, row, column] = /suite\.test\.js:(\d+):(\d+)/.exec(stack ?? '') ?? [];
  const before = suite.split('\n')[Number(row) - 1]?.slice(0, Number(column) - 1) ?? '';
  const [, way = ''] = /[\w$]+((?:\??\.[\w$]+)*)\??\.$/.exec(before.slice(-200)) ?? [];
  return [...way.split(/\??\./).filter(Boolean), read];
}
