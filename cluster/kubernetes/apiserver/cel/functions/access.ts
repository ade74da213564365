import { type CelFunc, type CelMap, CelScalar, celMethod, mapType } from '@bufbuild/cel';
import type { AskedAccess } from '../cel.ts';
import { authorizeNow, spend } from '../run.ts';

const { BOOL, DYN, STRING } = CelScalar;
const question = mapType(STRING, DYN);
/** So much costs a look at all roles. Settled by apiserver pkg/cel/library/cost.go. */
const checkCost = 350_000;

/**
 * What an expression calls `authorizer`: a question that knows nothing yet, and one about the resource of the request. No user's map
 * has such keys.
 */
export function makeAuthorizer(request: Partial<AskedAccess>): ReadonlyMap<string, unknown> {
  const known = Object.entries(request).filter(([, value]) => value !== undefined);
  const requestResource = new Map([['@asks', 'true'], ...known] as [string, string][]);
  return new Map<string, unknown>([
    ['@asks', 'true'],
    ['requestResource', requestResource],
  ]);
}

/**
 * `authorizer.group('apps').resource('deployments').namespace('default').check('create').allowed()`.
 * Settled by apiserver pkg/cel/library/authz.go.
 */
export const accessFunctions: readonly CelFunc[] = [
  ...['path', 'group', 'resource', 'subresource', 'namespace', 'name'].map((word) =>
    celMethod(word, question, [STRING], question, function (value) {
      return new Map([...requireQuestion(this), [word, value]]);
    }),
  ),
  celMethod('serviceAccount', question, [STRING, STRING], question, function (namespace, name) {
    return new Map([...requireQuestion(this), ['serviceAccount', `${namespace}:${name}`]]);
  }),
  celMethod('check', question, [STRING], question, function (verb) {
    spend(checkCost / 1000);
    const asked: Partial<AskedAccess> = Object.fromEntries(requireQuestion(this));
    const { allowed, reason } = authorizeNow({ ...asked, verb });
    return new Map<string, string | boolean>([
      ['@allowed', allowed],
      ['@reason', reason],
    ]);
  }),
  celMethod('allowed', question, [], BOOL, function () {
    return this.get('@allowed') === true;
  }),
  celMethod('reason', question, [], STRING, function () {
    return String(this.get('@reason') ?? '');
  }),
  celMethod('errored', question, [], BOOL, () => false),
  celMethod('error', question, [], STRING, () => ''),
];

function requireQuestion(value: CelMap): [string, string][] {
  const entries = [...value] as [string, string][];
  if (value.has('@asks')) return entries.filter(([name]) => name !== 'requestResource');
  throw new Error('no such overload');
}
