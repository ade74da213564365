import { expect, it } from 'vitest';
import { allocate } from '#exercise/scheduler/device-allocation';
import { attachCalls, copyBack, runBeside } from '#suite';
import { checkAllocate } from '../check-allocate.ts';
import { createEvaluate } from '../evaluate.ts';
import { formatCall } from '../format.ts';
import {
  attributeIs,
  claim,
  device,
  deviceId,
  gpuDriver,
  gpus,
  inventory,
  nics,
  request,
  slice,
} from '../objects.ts';

const threeGpus = inventory([gpus({}, {}, {})]);
const [wantsOne, wantsTwo] = [claim([request('gpus', 1)]), claim([request('gpus', 2)])];
const wantsModel = (name: string) => claim([request('gpus', 1, 'gpu', attributeIs('model', name))]);

/** Tests `allocate` on claims that need no backtracking (rules 8 to 10). */
export function testCounts(): void {
  it('allocates as many devices as a request asks for (rules 8 and 9)', () => {
    checkAllocate(
      [[wantsOne], threeGpus],
      [[wantsTwo], threeGpus],
      [[claim([request('gpus', 3)])], threeGpus],
    );
  });

  it('returns undefined if there are too few devices (rule 9)', () => {
    checkAllocate([[wantsTwo], inventory([gpus({})])], [[wantsOne], inventory([])]);
  });

  it('allocates only free devices (rule 9)', () => {
    const oneLeft = inventory([gpus({}, {}, {})], deviceId('gpu-0'), deviceId('gpu-2'));
    checkAllocate([[wantsOne], oneLeft], [[wantsTwo], oneLeft]);
  });

  it('allocates only selectable devices (rule 9)', () => {
    const mixed = inventory([nics({}), gpus({ model: 't4' }, { model: 'a100' }, { model: 't4' })]);
    checkAllocate([[wantsModel('a100')], mixed], [[wantsModel('h100')], mixed]);
  });

  it('starts from the first device again for each request (rule 9)', () => {
    const node = inventory([nics({}), gpus({}, {})]);
    const [forGpus, forLink] = [request('gpus', 2), request('link', 1, 'nic')];
    checkAllocate(
      [[claim([forGpus, forLink])], node],
      [[claim([forGpus]), claim([forLink])], node],
    );
  });

  it('gives two requests different devices (rules 9 and 10)', () => {
    checkAllocate(
      [[claim([request('train', 2), request('test', 1)])], threeGpus],
      [[claim([request('train', 2), request('test', 2)])], threeGpus],
    );
  });

  it('gives two claims different devices, even if their requests share a name (rules 8 to 10)', () => {
    checkAllocate(
      [[wantsOne, wantsTwo], threeGpus],
      [[wantsTwo, wantsTwo].map((each) => structuredClone(each)), threeGpus],
      [
        [wantsModel('t4'), wantsModel('a100')],
        inventory([gpus({ model: 'a100' }, { model: 't4' })]),
      ],
    );
  });

  it('tells apart devices that share a name (rules 2 and 10)', () => {
    const claims = [claim([request('train', 1, 'any'), request('test', 1, 'any')])];
    checkAllocate(
      [claims, inventory([gpus({}), slice([device('gpu-0')], gpuDriver, 'rack')])],
      [claims, inventory([gpus({}), slice([device('gpu-0')], 'gpu.example.org')])],
    );
  });

  it('returns an empty list for a claim without requests (rule 8)', () => {
    checkAllocate([[claim([]), wantsOne, claim([])], threeGpus], [[], threeGpus]);
  });

  it("doesn't catch an error from evaluate (rule 4)", () => {
    const claims = [wantsModel('a100')];
    const evaluate = runBeside(allocate, createEvaluate);
    attachCalls(() => [formatCall(claims, threeGpus)]);
    expect(
      () => allocate(claims, threeGpus, evaluate),
      'The selector reads the attribute model, which no GPU has, so evaluate throws "no such key"',
    ).toThrow('no such key');
  });

  it("doesn't modify the claims or the inventory", () => {
    const args = [[wantsTwo, wantsOne], threeGpus] as const;
    attachCalls(() => [formatCall(...args)]);
    expect(
      copyBack(allocate, ...args, createEvaluate()).args.slice(0, 2),
      'Compared: the arguments before and after the call',
    ).toEqual(args);
  });
}
