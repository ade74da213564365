import { describe, expect, it } from 'vitest';
import { formatRequest } from './format-objects.ts';
import { formatRuleSet } from './model.ts';
import { allowPath, attributesFor, createListers, pathRequest, request } from './objects.ts';
import { RbacAuthorizer, ruleAllows, subjectMatches, uncoveredRules } from './reference.ts';
import * as cases from './upstream-cases.ts';

describe('the reference solution agrees with the Kubernetes test tables', () => {
  for (const { origin, cluster, requests } of cases.authorizerCases)
    for (const [caller, info, allowed] of requests)
      it(`${formatTitle(origin)}: ${formatRequest(attributesFor(caller, info))}`, () => {
        const decision = new RbacAuthorizer(createListers(cluster)).authorize(
          attributesFor(caller, info),
        );
        expect(decision.allowed).toBe(allowed);
      });

  for (const { origin, rule, allowed, denied } of cases.ruleCases)
    for (const text of [...allowed, ...denied])
      it(`${formatTitle(origin)}: ${text}`, () => {
        expect(ruleAllows(rule, parseRequest(text))).toBe(allowed.includes(text));
      });

  for (const { origin, subjects, user, namespace, expected } of cases.subjectCases)
    it(formatTitle(origin), () => {
      expect(subjects.some((each) => subjectMatches(each, user, namespace))).toBe(expected);
    });

  for (const { origin, user, namespace, rules } of cases.resolverCases)
    it(formatTitle(origin), () => {
      const authorizer = new RbacAuthorizer(createListers(cases.resolverCluster));
      const { resourceRules, nonResourceRules } = authorizer.rulesFor(user, namespace);
      expect(formatRuleSet(resourceRules)).toEqual(formatRuleSet(rules));
      expect(nonResourceRules).toEqual([]);
    });

  for (const { origin, owned, wanted, uncovered } of cases.coversCases)
    it(formatTitle(origin), () => {
      expect(formatRuleSet(uncoveredRules(owned, wanted))).toEqual(formatRuleSet(uncovered));
    });

  for (const [origin, owned, wanted, covered] of cases.urlCases)
    it(`${formatTitle(origin)}: ${owned} and ${wanted}`, () => {
      const missing = uncoveredRules([allowPath('get', owned)], [allowPath('get', wanted)]);
      expect(missing.length === 0).toBe(covered);
    });
});

/** Parses `verb group resource` or `verb /path`. */
function parseRequest(text: string) {
  const [verb = '', second = '', resource = ''] = text.split(' ');
  return second.startsWith('/')
    ? pathRequest(verb, second)
    : request(verb, resource, { apiGroup: second });
}

function formatTitle([file, test, description]: cases.Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
