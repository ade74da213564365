import * as fc from 'fast-check';
import { it } from 'vitest';
import { casesOf } from '#cases';
import { checkAllocate, checkBothOrders } from '../check-allocate.ts';
import {
  attributeIs,
  claim,
  gpus,
  gpusOn,
  inPool,
  inventory,
  match,
  model,
  nics,
  numaNode,
  pcieRoot,
  request,
} from '../objects.ts';
import { anyCase } from '../random-case.ts';

const sameNuma = match(numaNode);
const pair = claim([request('gpus', 2)], sameNuma);
const fast = request('fast', 1, 'gpu', attributeIs('model', 'a100'));
const twoModels = inventory([gpus({ model: 'a100' }, { model: 't4' })]);

/** Tests `allocate` with constraints and dead ends (rules 11 and 12). */
export function testBacktracking(): void {
  it('skips a GPU that breaks a constraint, or fully undoes choosing it (rules 11 and 12)', () => {
    checkAllocate([[pair], inventory([gpusOn(0, 1, 0, 1)])], [[pair], inventory([gpusOn(0, 1)])]);
  });

  it('applies a constraint only to its own claim (rule 11)', () => {
    const unconstrained = claim([request('gpus', 2)]);
    checkAllocate(
      [[pair, structuredClone(pair)], inventory([gpusOn(0, 0, 1, 1)])],
      [[unconstrained, pair], inventory([gpusOn(0, 1, 2, 2)])],
      [[pair, unconstrained], inventory([gpusOn(0, 0, 1, 2)])],
    );
  });

  it('undoes a first choice that leads to a dead end (rule 12)', () => {
    checkBothOrders([pair], inventory([gpusOn(0, 1, 1)]));
    checkBothOrders([claim([request('gpus', 3)], sameNuma)], inventory([gpusOn(0, 1, 0, 1, 1)]));
  });

  it("undoes an earlier request's choice, which frees its device (rule 12)", () => {
    checkBothOrders([claim([request('spare', 1), fast])], twoModels);
  });

  it("undoes an earlier claim's choice (rule 12)", () => {
    checkBothOrders([claim([request('spare', 1)]), claim([fast])], twoModels);
    checkBothOrders(
      [pair, claim([request('gpus', 3)], sameNuma)],
      inventory([gpusOn(0, 0, 0, 1, 1)]),
    );
  });

  it('matches an attribute across requests (rules 11 and 12)', () => {
    const on = (...roots: string[]) => roots.map((root) => ({ [pcieRoot]: root }));
    checkBothOrders(
      [claim([request('gpus', 1), request('link', 1, 'nic')], match(pcieRoot))],
      inventory([gpus(...on('pci0', 'pci1')), nics(...on('pci2', 'pci1'))]),
    );
  });

  it('applies a constraint only to the requests that it lists (rules 5 and 11)', () => {
    checkBothOrders(
      [claim([request('spare', 1), request('gpus', 2)], match(numaNode, 'gpus'))],
      inventory([gpusOn(0, 0, 1)]),
    );
  });

  it("meets all of a claim's constraints (rule 11)", () => {
    const devices = gpus(
      { numaNode: 0, model: 't4' },
      { numaNode: 0, model: 'a100' },
      { numaNode: 1, model: 't4' },
      { numaNode: 0, model: 'a100' },
    );
    checkBothOrders([claim([request('gpus', 2)], sameNuma, match(model))], inventory([devices]));
  });

  it('checks a constraint on a single device (rules 6 and 11)', () => {
    checkBothOrders(
      [claim([request('gpus', 1)], sameNuma)],
      inventory([gpus({}, { numaNode: 0 })]),
    );
  });

  it('compares a device with every earlier choice for its claim, not just the last (rule 11)', () => {
    for (const between of [1, 2]) {
      const requests = [request('train', 1), request('links', between, 'nic'), request('test', 1)];
      const claims = [claim(requests, match(numaNode, 'train', 'test'))];
      checkAllocate(
        [claims, inventory([gpusOn(0, 1, 0), nics({}, {})])],
        [claims, inventory([gpusOn(0, 1), nics({}, {})])],
      );
    }
  });

  it('keeps two constraints on the same attribute separate (rules 5 and 11)', () => {
    const requests = ['train', 'render', 'test', 'encode'].map((name) => request(name, 1));
    const constraints = [match(numaNode, 'train', 'test'), match(numaNode, 'render', 'encode')];
    checkAllocate(
      [[claim(requests, ...constraints)], inventory([gpusOn(0, 0, 1, 1)])],
      [[claim(requests, ...constraints)], inventory([gpusOn(0, 1, 0, 2)])],
    );
  });

  it('matches devices across pools, even if they share a name (rules 11 and 12)', () => {
    checkAllocate(
      [[pair], inventory([gpusOn(0, 1), inPool('rack', gpusOn(1, 2))])],
      [[pair], inventory([gpusOn(0, 1), inPool('rack', gpusOn(2, 1))])],
      [[pair], inventory([gpusOn(0), inPool('rack', gpusOn(1))])],
    );
  });

  it('finds an allocation for random claims whenever one exists (rule 12)', async () => {
    await fc.assert(
      fc.property(casesOf(anyCase, 40), (cases) => checkAllocate(...cases)),
      { numRuns: 1 },
    );
  });
}
