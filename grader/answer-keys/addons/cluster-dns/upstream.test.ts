import { describe, expect, it } from 'vitest';
import { formatAnswer } from './format-answer.ts';
import { type ClusterState, FakeListers } from './objects.ts';
import { ClusterDns } from './reference.ts';
import * as cases from './upstream-cases.ts';

function testAgainstUpstream(
  title: string,
  cluster: ClusterState,
  table: readonly cases.UpstreamCase[],
): void {
  describe(`the reference solution agrees with ${title}`, () => {
    const server = new ClusterDns(new FakeListers(cluster));
    it.each(table)('%s %s: %s', (name, type, expected) => {
      expect(formatAnswer(server.answer(name, type))).toBe(expected);
    });
  });
}

testAgainstUpstream('handler_test.go of CoreDNS', cases.coreDnsCluster, cases.handlerCases);
testAgainstUpstream('handler_case_test.go', cases.coreDnsCluster, cases.mixedCaseCases);
testAgainstUpstream('handler_pod_verified_test.go', cases.coreDnsCluster, cases.podCases);
testAgainstUpstream(
  'reverse_test.go and parse_test.go',
  cases.coreDnsCluster,
  cases.malformedNameCases,
);
testAgainstUpstream('the specification', cases.specificationCluster, cases.specificationCases);
