import { authorizeCurrent, spend } from '../budget.ts';
import type { AccessCheck } from '../cel.ts';
import { fail, type Value } from '../values.ts';
import { forEach, type Library } from './overload.ts';

/** What is asked so far, or the answer. */
type Question = ReadonlyMap<Value, Value>;

/** What a look at all roles costs. */
const checkCost = 350;
const words = [
  'path',
  'group',
  'resource',
  'subresource',
  'namespace',
  'name',
  'fieldSelector',
  'labelSelector',
];

/**
 * What an expression calls `authorizer`: a question that knows nothing yet, and one about the resource of the request. No user's map
 * has such keys.
 */
export function makeAuthorizer(request: Partial<AccessCheck>): Question {
  const known = Object.entries(request).filter(([, value]) => value !== undefined);
  return new Map<Value, Value>([
    ['@asks', true],
    ['requestResource', new Map<Value, Value>([['@asks', true], ...known])],
  ]);
}

/**
 * `authorizer.group('apps').resource('deployments').namespace('default').check('create').allowed()`.
 * Upstream: apiserver pkg/cel/library/authz.go.
 */
export const accessFunctions: Library = {
  ...forEach(words, (word) => ({
    [`.${word}(map<string, dyn>, string) map<string, dyn>`]: (question: Question, value: string) =>
      extend(question, word, value),
  })),
  '.serviceAccount(map<string, dyn>, string, string) map<string, dyn>': (
    question: Question,
    namespace: string,
    name: string,
  ) => extend(question, 'serviceAccount', `${namespace}:${name}`),
  '.check(map<string, dyn>, string) map<string, dyn>': (question: Question, verb: string) => {
    spend(checkCost);
    const { allowed, reason } = authorizeCurrent(
      Object.fromEntries(extend(question, 'verb', verb)),
    );
    return new Map<Value, Value>([
      ['@allowed', allowed],
      ['@reason', reason],
    ]);
  },
  '.allowed(map<string, dyn>) bool': (answer: Question) => answer.get('@allowed') === true,
  '.reason(map<string, dyn>) string': (answer: Question) => answer.get('@reason') ?? '',
  '.errored(map<string, dyn>) bool': () => false,
  '.error(map<string, dyn>) string': () => '',
};

function extend(question: Question, word: string, value: string): Question {
  if (!question.has('@asks')) fail('no such overload');
  return new Map([...question, [word, value]]);
}
