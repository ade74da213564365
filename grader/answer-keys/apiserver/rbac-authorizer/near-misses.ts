import type { PolicyRule, RequestInfo } from 'course/kit';
import { namesLike } from '#lifelike';
import { allow, request } from './objects.ts';

/** A rule that doesn't allow the request, but that careless code might think does. */
interface NearMiss {
  readonly why: string;
  readonly rule: PolicyRule;
  readonly requestInfo: RequestInfo;
}

const verbs = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];
const groups = ['', 'apps', 'example.com', 'apps.example.com', 'apps.example.org', 'my-apps'];
const resources = ['pods', 'pod', 'my-pods', 'pods/status', 'pods/log', 'pods/logs', 'constructor'];
const names = ['', ...namesLike('web'), 'constructor'];

/** Returns every ordered pair of distinct words. */
function pairs(words: readonly string[]): [entry: string, word: string][] {
  return words.flatMap((word) =>
    words.filter((each) => each !== word).map((each): [string, string] => [each, word]),
  );
}

/** Returns entries that would match the word if `*` or `.` were treated as a wildcard. */
function wildcardLookalikes(word: string): [entry: string, word: string][] {
  const entries = [`${word.slice(0, 4)}*`, word.replace(/^[^.]*/, '*'), `.${word.slice(1)}`];
  return entries.map((entry) => [entry, word]);
}

const verbCases = pairs(verbs).map(([entry, verb]) => ({
  why: `Rule 1: The verb ${entry} isn't ${verb}`,
  rule: allow(entry, 'pods'),
  requestInfo: request(verb, 'pods'),
}));

const groupCases = [...pairs(groups), ...wildcardLookalikes('apps.example.com')].map(
  ([entry, apiGroup]) => ({
    why: `Rule 1: The group '${entry}' isn't '${apiGroup}'`,
    rule: allow('get', 'pods', { apiGroups: [entry] }),
    requestInfo: request('get', 'pods', { apiGroup }),
  }),
);

const patterns = [
  ['*/log', 'pods/logs'],
  ['*/logs', 'pods/log'],
];

const resourceCases = [...pairs(resources), ...patterns].map(([entry = '', resource = '']) => ({
  why: `${`${entry}${resource}`.includes('/') ? 'Rules 3 and 4' : 'Rule 1'}: The entry ${entry} doesn't match ${resource}`,
  rule: allow('get', entry),
  requestInfo: request('get', resource),
}));

const nameCases = [...pairs(names), ...wildcardLookalikes('web-0.example.com')].map(
  ([entry, name]) => ({
    why: `Rule 5: The name '${entry}' isn't '${name}'`,
    rule: allow('get', 'pods', { resourceNames: [entry] }),
    requestInfo: request('get', 'pods', { name }),
  }),
);

/** Near misses for a rule's verbs, API groups, resources and resource names. */
export const nearMisses: NearMiss[] = [...verbCases, ...groupCases, ...resourceCases, ...nameCases];
