import { expect, it } from 'vitest';
import { filterPodAffinity } from '#exercise/scheduler/pod-affinity-and-spread';
import { copyBack } from '#suite';
import { askAffinity, breaksAffinity, fits } from '../ask.ts';
import { node, pod, selector, term } from '../objects.ts';

/** Checks that a Pod comes only into a domain of the Pods that it wants to be near. */
export function checkAffinity(): void {
  const db = pod('app=db');
  const toDb = pod('app=web', { affinity: [term('app=db', 'zone')] });

  it('the whole zone of the other Pod is open, and no other zone (rules 2 and 3)', () => {
    const nodes = [node('a', 'zone=1', db), node('b', 'zone=1'), node('c', 'zone=2')];
    expect(askAffinity(toDb, nodes)).toEqual({ a: fits, b: fits, c: breaksAffinity });
  });

  it('a Pod without terms can go to every node (rule 3)', () => {
    const choosy = pod('app=db', { affinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', choosy), node('b', '')];
    expect(askAffinity(pod('app=web'), nodes)).toEqual({ a: fits, b: fits });
    expect(askAffinity({}, nodes), 'A Pod without labels and spec').toEqual({ a: fits, b: fits });
  });

  it('if the topology key is the host name, it must be the same node (rule 2)', () => {
    const who = pod('app=web', { affinity: [term('app=db', 'host')] });
    const nodes = [node('a', 'zone=1,host=a', db), node('b', 'zone=1,host=b')];
    expect(askAffinity(who, nodes)).toEqual({ a: fits, b: breaksAffinity });
  });

  it('a node without the label is refused, even if the other Pod is on it (rule 3)', () => {
    const nodes = [node('a', 'zone=1', db), node('b', 'rack=1', db), node('c', '')];
    expect(askAffinity(toDb, nodes)).toEqual({ a: fits, b: breaksAffinity, c: breaksAffinity });
  });

  it('a Pod counts only if all terms match it (rule 1)', () => {
    const who = pod('', { affinity: [term('app=db', 'zone'), term('tier=back', 'zone')] });
    const nodes = [
      node('a', 'zone=1', db, pod('tier=back')),
      node('b', 'zone=2', pod('app=db,tier=back')),
    ];
    expect(askAffinity(who, nodes)).toEqual({ a: breaksAffinity, b: fits });
  });

  it('the node must be in the right domain for each term (rule 2)', () => {
    const who = pod('', { affinity: [term('app=db', 'zone'), term('app=db', 'rack')] });
    const nodes = [
      node('a', 'zone=1,rack=2', db),
      node('b', 'zone=1,rack=1'),
      node('c', 'zone=2,rack=2'),
      node('d', 'zone=1'),
      node('e', 'zone=1,rack=2'),
    ];
    expect(askAffinity(who, nodes)).toEqual({
      a: fits,
      e: fits,
      b: breaksAffinity,
      c: breaksAffinity,
      d: breaksAffinity,
    });
  });

  it('for each term it can be a different Pod that counts (rule 2)', () => {
    const who = pod('', { affinity: [term('app=db', 'zone'), term('app=db', 'rack')] });
    const nodes = [
      node('a', 'zone=1,rack=1', db),
      node('b', 'zone=2,rack=2', db),
      node('c', 'zone=1,rack=2'),
    ];
    expect(askAffinity(who, nodes)).toEqual({ a: fits, b: fits, c: fits });
  });

  it('a Pod in another namespace counts only if the term means that namespace (rule 1)', () => {
    const nodes = [
      node('a', 'zone=1', pod('app=db', { namespace: 'bank' })),
      node('b', 'zone=2', db),
    ];
    expect(askAffinity(toDb, nodes)).toEqual({ a: breaksAffinity, b: fits });
    const toRed = { namespaceSelector: selector('team=red') };
    const who = pod('app=web', { affinity: [term('app=db', 'zone', toRed)] });
    expect(
      askAffinity(who, nodes, { bank: { team: 'red' } }),
      'The term selects namespaces of the red team, and only bank is one',
    ).toEqual({ a: fits, b: breaksAffinity });
    const toListed = [term('app=db', 'zone', { ...toRed, namespaces: ['bank'] })];
    expect(
      askAffinity(pod('app=web', { affinity: toListed }), nodes, { shop: { team: 'red' } }),
      'The term lists bank and selects shop',
    ).toEqual({ a: fits, b: fits });
  });

  it('a label with an empty value is a domain, too (rule 2)', () => {
    const nodes = [node('a', 'zone=', db), node('b', 'zone='), node('c', '')];
    expect(askAffinity(toDb, nodes)).toEqual({ a: fits, b: fits, c: breaksAffinity });
  });

  it('a Pod that is being deleted still counts (rule 1)', () => {
    const nodes = [node('a', 'zone=1', pod('app=db', { ending: true })), node('b', 'zone=2')];
    expect(askAffinity(toDb, nodes)).toEqual({ a: fits, b: breaksAffinity });
  });

  it('the filter changes neither the Pod nor the cluster', () => {
    const who = pod('app=web', {
      affinity: [term('app=db', 'zone'), term('app', 'host')],
      antiAffinity: [term('app=cache', 'zone'), term('app=cache', 'host')],
    });
    const [b, a] = ['b', 'a'].map((name) => pod('app=db', { name }));
    const nodes = [node('b', 'zone=2,host=b', toDb, b!, a!), node('a', 'zone=1,host=a', who, db)];
    const handedIn = [who, nodes[0]!.node, { nodeInfos: nodes, namespaceLabels: {} }];
    expect(copyBack(filterPodAffinity, ...handedIn).args).toEqual(handedIn);
  });
}
