import { isInNetwork, type NetworkPolicyPeer } from 'course/kit';
import { expect, it } from 'vitest';
import { type End, matchesPeer } from '#exercise/proxy/network-policy';
import { app, db, outside, team, testDb, testWeb, web } from '../objects.ts';

function expectPeer(
  peer: NetworkPolicyPeer,
  matched: End[],
  others: End[],
  namespace = 'shop',
  remark = '',
) {
  for (const end of [...matched, ...others]) {
    const isMatched = matched.includes(end);
    const note = describeEnd(peer, end, namespace, isMatched).replace(': ', `: ${remark}`);
    expect(matchesPeer(peer, end, namespace), note).toBe(isMatched);
  }
}

/** Like `expectPeer`, for the opposite of what the test's title describes. */
function expectOrdinary(
  peer: NetworkPolicyPeer,
  matched: End[],
  others: End[],
  namespace = 'shop',
) {
  const remark = `This is the ordinary case, which must ${matched.length > 0 ? '' : 'not '}match. `;
  expectPeer(peer, matched, others, namespace, remark);
}

/** Names the rule for this kind of peer, and the facts about the end that it depends on. */
function describeEnd(
  { ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer,
  { ip, pod, namespaceLabels }: End,
  policyNamespace: string,
  isMatched: boolean,
): string {
  if (ipBlock) {
    const ranges = [ipBlock.cidr, ...(ipBlock.except ?? [])].filter((each) =>
      isInNetwork(ip, each),
    );
    return `Rule 7: The address ${ip} is ${ranges.length > 0 ? 'in' : 'outside'} ${ranges.join(', but also in ') || ipBlock.cidr}${ipBlock.except?.length === 0 ? ', and except is empty' : ''}. The end ${pod ? 'is a' : 'has no'} Pod`;
  }
  if (!pod) return 'Rule 6: The end is only an address';
  const { labels, namespace } = pod.metadata!;
  const podLabels = labels ? `app=${labels.app}` : 'no labels';
  const elsewhere =
    isMatched && namespace !== policyNamespace
      ? `. ${podSelector ? 'Both selectors match' : 'The selector matches'}, so it doesn't matter that the Pod is in ${namespace} and the policy is in ${policyNamespace}`
      : '';
  return namespaceSelector
    ? `Rule 5: The Pod has ${podLabels}, and its namespace has ${namespaceLabels ? `team=${namespaceLabels.team}` : 'no labels'}${elsewhere}`
    : `Rule 4: The Pod has ${podLabels} and is in ${namespace}. The policy is in ${policyNamespace}`;
}

const addresses = (...ips: string[]): End[] => ips.map((ip) => ({ ip }));

/** Tests which connection ends a single `from` or `to` item matches. */
export function testPeers(): void {
  const unlabeled = { ip: '10.244.3.3', pod: { metadata: { name: 'plain', namespace: 'shop' } } };

  it('matches the Pods whose labels fit the podSelector (rule 4)', () => {
    expectPeer({ podSelector: app('web') }, [web], [db, unlabeled]);
  });

  it("limits a lone podSelector to the policy's namespace (rule 4)", () => {
    expectPeer({ podSelector: app('web') }, [], [testWeb]);
    expectOrdinary({ podSelector: app('web') }, [testWeb], [], 'shop-test');
    expectPeer({ podSelector: app('web') }, [], [web], 'shop-test');
    expectOrdinary({ podSelector: {} }, [web, db, unlabeled], []);
    expectPeer({ podSelector: {} }, [], [testWeb]);
  });

  it('matches every Pod in the namespaces that a lone namespaceSelector selects (rule 5)', () => {
    expectPeer({ namespaceSelector: team('qa') }, [testWeb, testDb], []);
    expectOrdinary({ namespaceSelector: team('qa') }, [], [web, unlabeled]);
    expectPeer({ namespaceSelector: team('sales') }, [web], []);
    expectOrdinary({ namespaceSelector: team('sales') }, [], [testWeb]);
  });

  it('requires both selectors of a peer to match (rule 5)', () => {
    const peer = { namespaceSelector: team('qa'), podSelector: app('web') };
    expectOrdinary(peer, [testWeb], []);
    expectPeer(peer, [], [testDb, web, db]);
  });

  it('matches every namespace with an empty namespaceSelector (rule 5)', () => {
    expectPeer({ namespaceSelector: {} }, [web, testDb, unlabeled], []);
    expectPeer({ namespaceSelector: {}, podSelector: app('web') }, [web, testWeb], []);
    expectOrdinary({ namespaceSelector: {}, podSelector: app('web') }, [], [db, testDb]);
  });

  it("keeps a Pod's labels separate from its namespace's labels (rules 4 and 5)", () => {
    expectPeer({ namespaceSelector: app('web') }, [], [web]);
    expectPeer({ podSelector: team('sales') }, [], [web]);
  });

  it('supports expressions in both selectors (rules 4 and 5)', () => {
    const not = (key: string, value: string) => ({
      matchExpressions: [{ key, operator: 'NotIn', values: [value] }],
    });
    expectPeer({ podSelector: not('app', 'db') }, [web, unlabeled], [db]);
    expectPeer({ namespaceSelector: not('team', 'qa') }, [web, unlabeled], [testWeb]);
  });

  it('never matches a selector against an end with no Pod (rule 6)', () => {
    expectPeer({ namespaceSelector: {} }, [], [outside]);
    expectPeer({ podSelector: {} }, [], [outside]);
    expectPeer({ namespaceSelector: {}, podSelector: {} }, [], [outside]);
  });

  it("matches the addresses in an ipBlock's range (rule 7)", () => {
    expectPeer(
      { ipBlock: { cidr: '192.168.16.0/20' } },
      addresses('192.168.16.0', '192.168.31.255'),
      addresses('192.168.15.255', '192.168.32.0', '192.168.160.1'),
    );
    expectPeer({ ipBlock: { cidr: '0.0.0.0/0', except: [] } }, [outside], []);
  });

  it('excludes every range in except (rule 7)', () => {
    const peer = { ipBlock: { cidr: '10.0.0.0/8', except: ['10.1.0.0/16', '10.3.0.4/32'] } };
    expectOrdinary(peer, addresses('10.2.0.1', '10.3.0.40'), []);
    expectPeer(peer, [], addresses('10.1.2.3', '10.3.0.4'));
    expectOrdinary(peer, [], addresses('11.0.0.1'));
  });

  it('matches an ipBlock against Pods too, in any namespace (rule 7)', () => {
    const range = { ipBlock: { cidr: '10.244.1.0/24' } };
    expectPeer(range, [web, testWeb], []);
    expectOrdinary(range, [], [db]);
    const withExcept = { ipBlock: { cidr: '10.244.0.0/16', except: ['10.244.1.0/24'] } };
    expectPeer(withExcept, [db], []);
    expectOrdinary(withExcept, [], [web]);
  });
}
