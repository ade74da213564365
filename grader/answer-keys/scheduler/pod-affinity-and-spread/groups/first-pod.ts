import { expect, it } from 'vitest';
import { askAffinity, breaksAffinity, fits } from '../ask.ts';
import { node, pod, selector, term } from '../objects.ts';

/** Checks that a group of Pods that want to be together can begin, and only then. */
export function checkFirstPod(): void {
  const web = pod('app=web', { affinity: [term('app=web', 'zone')] });

  it('the first of a group can go to any zone, and the second must follow it (rule 4)', () => {
    const empty = [node('a', 'zone=1', pod('app=db')), node('b', 'zone=2')];
    expect(askAffinity(web, empty), 'The first').toEqual({ a: fits, b: fits });
    const begun = [node('a', 'zone=1', web), node('b', 'zone=2')];
    expect(askAffinity(web, begun), 'The second').toEqual({ a: fits, b: breaksAffinity });
  });

  it('a Pod that does not match its own term must wait (rule 4)', () => {
    const toDb = pod('app=web', { affinity: [term('app=db', 'zone')] });
    const nodes = [node('a', 'zone=1'), node('b', 'zone=2')];
    expect(askAffinity(toDb, nodes)).toEqual({ a: breaksAffinity, b: breaksAffinity });
  });

  it('it must match all of its own terms (rule 4)', () => {
    const affinity = [term('app=web', 'zone'), term('tier=back', 'zone')];
    const nodes = [node('a', 'zone=1')];
    expect(askAffinity(pod('app=web', { affinity }), nodes), 'One of two').toEqual({
      a: breaksAffinity,
    });
    expect(askAffinity(pod('app=web,tier=back', { affinity }), nodes), 'Both').toEqual({ a: fits });
  });

  it('a Pod that only some of the terms match does not end the exception (rule 4)', () => {
    const who = pod('app=web,tier=back', {
      affinity: [term('app=web', 'zone'), term('tier=back', 'zone')],
    });
    const nodes = [node('a', 'zone=1', pod('app=web')), node('b', 'zone=2')];
    expect(askAffinity(who, nodes)).toEqual({ a: fits, b: fits });
  });

  it('the first Pod, too, needs a node with the label (rule 5)', () => {
    const nodes = [node('a', ''), node('b', 'zone=2')];
    expect(askAffinity(web, nodes)).toEqual({ a: breaksAffinity, b: fits });
  });

  it('with several terms, the first Pod needs a node with all of the labels (rule 5)', () => {
    const who = pod('app=web', { affinity: [term('app=web', 'zone'), term('app=web', 'rack')] });
    const nodes = [node('a', 'zone=1'), node('b', 'rack=1'), node('c', 'zone=1,rack=1')];
    expect(askAffinity(who, nodes)).toEqual({ a: breaksAffinity, b: breaksAffinity, c: fits });
  });

  it('a Pod that counts and is in a domain of one term ends the exception everywhere (rule 4)', () => {
    const who = pod('app=web', { affinity: [term('app=web', 'zone'), term('app=web', 'rack')] });
    const nodes = [
      node('a', 'zone=1', pod('app=web')),
      node('b', 'zone=2,rack=2'),
      node('c', 'zone=1,rack=2'),
    ];
    expect(askAffinity(who, nodes), 'A web Pod is in zone 1, and in no rack').toEqual({
      a: breaksAffinity,
      b: breaksAffinity,
      c: breaksAffinity,
    });
  });

  it('a Pod that counts but is in no domain does not end the exception (rule 4)', () => {
    const nodes = [node('a', '', web), node('b', 'zone=2')];
    expect(askAffinity(web, nodes)).toEqual({ a: breaksAffinity, b: fits });
  });

  it('a Pod of another namespace does not end the exception (rule 4)', () => {
    const nodes = [node('a', 'zone=1', pod('app=web', { namespace: 'bank' })), node('b', 'zone=2')];
    expect(askAffinity(web, nodes)).toEqual({ a: fits, b: fits });
  });

  it('a Pod that is being deleted ends the exception, too (rules 1 and 4)', () => {
    const nodes = [node('a', 'zone=1', pod('app=web', { ending: true })), node('b', 'zone=2')];
    expect(askAffinity(web, nodes)).toEqual({ a: fits, b: breaksAffinity });
  });

  it('the label of the last term is enough to end the exception (rule 4)', () => {
    const who = pod('app=web', { affinity: [term('app=web', 'zone'), term('app=web', 'rack')] });
    const nodes = [node('a', 'rack=1', pod('app=web')), node('b', 'zone=2,rack=2')];
    expect(askAffinity(who, nodes), 'A web Pod is in rack 1, and in no zone').toEqual({
      a: breaksAffinity,
      b: breaksAffinity,
    });
  });

  it('a term that selects namespaces can match its own Pod (rule 4)', () => {
    const who = pod('app=web', {
      affinity: [term('app=web', 'zone', { namespaceSelector: selector('team=red') })],
    });
    expect(
      askAffinity(who, [node('a', 'zone=1')], { shop: { team: 'red' } }),
      'shop is of the red team',
    ).toEqual({ a: fits });
  });

  it('a Pod does not match its own term if the term means another namespace (rule 4)', () => {
    const toBank = term('app=web', 'zone', { namespaces: ['bank'] });
    const who = pod('app=web', { affinity: [toBank] });
    expect(askAffinity(who, [node('a', 'zone=1')])).toEqual({ a: breaksAffinity });
  });
}
