import type { PolicyRule, RequestInfo } from 'course/kit';
import { namesLike } from '#lifelike';
import { allow, request } from './objects.ts';

/** A rule that does not allow the request, though careless code finds that it does. */
interface Mistakable {
  readonly why: string;
  readonly rule: PolicyRule;
  readonly asked: RequestInfo;
}

const verbs = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];
const groups = ['', 'apps', 'example.com', 'apps.example.com', 'apps.example.org', 'my-apps'];
const resources = ['pods', 'pod', 'my-pods', 'pods/status', 'pods/log', 'pods/logs', 'constructor'];
const names = ['', ...namesLike('web'), 'constructor'];

/** Each word with each other one of its kind. */
function pairs(words: readonly string[]): [entry: string, word: string][] {
  return words.flatMap((word) =>
    words.filter((each) => each !== word).map((each): [string, string] => [each, word]),
  );
}

/** Entries that would fit the word if `*` or `.` stood for other letters. */
function starsFor(word: string): [entry: string, word: string][] {
  const entries = [`${word.slice(0, 4)}*`, word.replace(/^[^.]*/, '*'), `.${word.slice(1)}`];
  return entries.map((entry) => [entry, word]);
}

const ofVerbs = pairs(verbs).map(([entry, verb]) => ({
  why: `rule 1: the verb ${entry} isn't ${verb}`,
  rule: allow(entry, 'pods'),
  asked: request(verb, 'pods'),
}));

const ofGroups = [...pairs(groups), ...starsFor('apps.example.com')].map(([entry, apiGroup]) => ({
  why: `rule 1: the group '${entry}' isn't '${apiGroup}'`,
  rule: allow('get', 'pods', { apiGroups: [entry] }),
  asked: request('get', 'pods', { apiGroup }),
}));

const patterns = [
  ['*/log', 'pods/logs'],
  ['*/logs', 'pods/log'],
];

const ofResources = [...pairs(resources), ...patterns].map(([entry = '', resource = '']) => ({
  why: `rules 3 and 4: ${entry} doesn't match ${resource}`,
  rule: allow('get', entry),
  asked: request('get', resource),
}));

const ofNames = [...pairs(names), ...starsFor('web-0.example.com')].map(([entry, name]) => ({
  why: `rule 5: the name '${entry}' isn't '${name}'`,
  rule: allow('get', 'pods', { resourceNames: [entry] }),
  asked: request('get', 'pods', { name }),
}));

/** Every two words that differ, in each list of a rule. */
export const mistakable: Mistakable[] = [...ofVerbs, ...ofGroups, ...ofResources, ...ofNames];
