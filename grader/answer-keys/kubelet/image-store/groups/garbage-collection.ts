import type { ImageDisk, StoredImage } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { diskUsage, imagesToRemove } from '#exercise/kubelet/image-store';
import {
  imagesToRemove as reference,
  diskUsage as referenceUsage,
} from '#reference/kubelet/image-store';
import { callAll, copyBack } from '#suite';
import { manifest, sorted } from '../images.ts';

const disk: ImageDisk = { capacity: 100, otherBytes: 0, highPercent: 85, lowPercent: 80 };

/**
 * Builds a stored image. `sizes` maps each layer's digest to its size in bytes, so images can share
 * a layer.
 */
function image(id: string, lastUsed: number, sizes: Readonly<Record<string, number>>): StoredImage {
  const { digest, layers } = manifest(id, sizes);
  return { digest, layers, names: [`quay.io/app@${digest}`], lastUsed };
}

const digests = (ids: readonly string[]): string[] => ids.map((id) => `sha256:${id}`);

/**
 * Checks which images are removed, in order. The default disk holds 100 bytes, so its thresholds
 * are 85 and 80 bytes.
 */
function expectRemoved(
  images: readonly StoredImage[],
  removed: readonly string[],
  { inUse = [], ...changes }: Partial<ImageDisk> & { inUse?: readonly string[] } = {},
): void {
  const node: Node = [[...images], digests(inUse), { ...disk, ...changes }];
  expectRemovals(imagesToRemove(...node), digests(removed), node);
}

/** On failure, shows the thresholds, and how the expected removals lower the usage. */
function expectRemovals(
  actual: unknown,
  expected: readonly string[],
  [images, inUse, { capacity, otherBytes, highPercent, lowPercent }]: Node,
): void {
  const received: unknown[] = Array.isArray(actual) ? actual : [];
  if (received === actual && JSON.stringify(actual) === JSON.stringify(expected)) return;
  const usageAfter = (count: number) =>
    otherBytes +
    referenceUsage(images.filter(({ digest }) => !expected.slice(0, count).includes(digest)));
  const steps = expected.map((digest, i) => `${digest} leaves ${usageAfter(i + 1)} bytes`);
  const isWrongImage = received.some(
    (digest, i) =>
      inUse.includes(digest as string) || (i < expected.length && digest !== expected[i]),
  );
  const layers = images.flatMap((each) => each.layers.map(({ digest }) => digest));
  const countRules = new Set(layers).size < layers.length ? 'Rules 14 and 15' : 'Rule 15';
  const byAge = images
    .toSorted((a, b) => a.lastUsed - b.lastUsed)
    .map(({ digest }) => (inUse.includes(digest) ? `${digest} (in use)` : digest));
  const threshold = (percent: number) => `${(capacity * percent) / 100} bytes (${percent}%)`;
  const usage = `The disk holds ${usageAfter(0)} of ${capacity} bytes, including ${otherBytes} otherBytes${inUse.length > 0 ? ' and the images in use' : ''}. The high threshold is ${threshold(highPercent)}, and the low one is ${threshold(lowPercent)}.`;
  const removesNothing =
    received === actual && received.length === 0
      ? 'Your code removes nothing, so it either never starts or stops right away. '
      : '';
  const note = isWrongImage
    ? `Rule 16: From the oldest lastUsed to the newest, the images are ${byAge.join(', ')}. ${usage}`
    : `${countRules}: ${removesNothing}${usage}`;
  const removals = steps.length > 0 && !isWrongImage ? ` Removing ${steps.join(', then ')}.` : '';
  const stop =
    !isWrongImage && received.length > 0 && expected.length > 0
      ? ` Your code is right to start, but stops too ${received.length < expected.length ? 'early' : 'late'}.`
      : '';
  expect(actual, `${note}${removals}${stop} Compared: the result of imagesToRemove`).toEqual(
    expected,
  );
}

/** Tests disk usage and which images are removed when the disk fills up. */
export function testGarbageCollection(): void {
  describe('Garbage collection', () => {
    testDiskUsage();
    testOldestFirst();
    testThresholds();
    testRemovalOrder();
    testSharedLayers();
    testRandomDisks();
  });
}

function testDiskUsage(): void {
  it('adds up the sizes of the layers (rule 14)', () => {
    expect(
      diskUsage([image('a', 1, { one: 5, two: 5 }), image('b', 2, { db: 30 })]),
      'The three layers take 5 + 5 + 30 bytes.',
    ).toBe(40);
    expect(diskUsage([]), 'There are no images.').toBe(0);
  });

  it('counts a layer once, however often it is listed (rule 14)', () => {
    const a = image('a', 1, { base: 60, one: 5 });
    expect(
      diskUsage([a, image('b', 2, { two: 7, base: 60 })]),
      'Both images have the layer `base`, so they take 60 + 5 + 7 bytes.',
    ).toBe(72);
    expect(
      diskUsage([{ ...a, layers: [...a.layers, ...a.layers] }]),
      'The image lists both of its layers twice. They take 60 + 5 bytes.',
    ).toBe(65);
  });
}

const mixed = [
  image('a', 100, { one: 70 }),
  image('b', 9, { two: 6 }),
  image('c', 200, { three: 6 }),
  image('d', 20, { four: 8 }),
];

/** Comes before the thresholds, whose tests also fail if the order is wrong. */
function testOldestFirst(): void {
  it('removes the least recently used image first (rule 16)', () => {
    expectRemoved(mixed, ['b', 'd']);
  });
}

function testThresholds(): void {
  const small = [image('a', 1, { one: 3 }), image('b', 2, { two: 3 }), image('c', 3, { three: 3 })];

  it('starts removing images at the high threshold, counting otherBytes (rule 15)', () => {
    expectRemoved(small, [], { otherBytes: 75 });
    expectRemoved(small, ['a', 'b'], { otherBytes: 76 });
  });

  it('stops removing images as soon as the low threshold is reached (rule 15)', () => {
    expectRemoved(small, ['a', 'b'], { otherBytes: 77 });
    expectRemoved(small, ['a', 'b', 'c'], { otherBytes: 78 });
    expectRemoved(small, [], { otherBytes: 41, highPercent: 50, lowPercent: 50 });
  });

  it('applies the percentages to a large disk without rounding (rule 15)', () => {
    const images = [image('a', 1, { one: 5e9 }), image('b', 2, { two: 5e9 })];
    const large = { capacity: 2e10, highPercent: 75, lowPercent: 50 };
    expectRemoved(images, [], { ...large, otherBytes: 5e9 - 1 });
    expectRemoved(images, ['a'], { ...large, otherBytes: 5e9 });
    expectRemoved(images, ['a', 'b'], { ...large, otherBytes: 5e9 + 1 });
  });
}

function testRemovalOrder(): void {
  it('keeps an image that is in use, even if the disk stays too full (rules 15 and 16)', () => {
    expectRemoved(mixed, ['d', 'a'], { inUse: ['b'] });
    expectRemoved(mixed, ['b'], { inUse: ['a', 'c', 'd'] });
  });

  it('can remove two images with the same lastUsed (rule 16)', () => {
    const images = [image('a', 1, { one: 5 }), image('b', 1, { two: 5 })];
    const removed = imagesToRemove(images, [], { ...disk, otherBytes: 80 });
    expect(
      sorted(removed),
      'The disk holds 90 bytes, and both images must go to reach 80. Compared: the returned digests, sorted',
    ).toEqual(digests(['a', 'b']));
  });

  it("doesn't modify the input arrays (rule 16)", () => {
    const args = [mixed, digests(['c']), disk];
    expect(
      copyBack(imagesToRemove, ...args).args,
      'The arguments must not be modified. Compared: the arguments after the call',
    ).toEqual(args);
  });
}

function testSharedLayers(): void {
  const images = [
    image('a', 1, { base: 60, one: 2 }),
    image('b', 2, { base: 60 }),
    image('c', 3, { two: 20 }),
    image('d', 4, { three: 8 }),
  ];

  it("doesn't count a layer as freed while an image in use has it (rules 14 and 15)", () => {
    expectRemoved(images, ['a', 'c'], { inUse: ['b'] });
  });

  it('frees a shared layer with its last image (rules 14 and 15)', () => {
    expectRemoved(images, ['a', 'b']);
  });

  it('removes an image in its turn even if it frees nothing (rule 16)', () => {
    expectRemoved(images, ['b', 'c'], { inUse: ['a'] });
  });
}

type Node = [images: StoredImage[], inUse: string[], disk: ImageDisk];

const sizes = Object.entries({ base: 30, libs: 17, tools: 11, one: 5, two: 3, three: 2 });
const ids = ['a', 'b', 'c', 'd', 'e'];

/**
 * With a capacity of 101, the thresholds fall between whole bytes, so floating-point rounding can't
 * change the result.
 */
const randomNode: fc.Arbitrary<Node> = fc
  .record({
    byAge: fc.shuffledSubarray(ids, { minLength: ids.length }),
    layers: fc.array(fc.subarray(sizes, { minLength: 1, maxLength: 3 }), {
      minLength: 1,
      maxLength: ids.length,
    }),
    inUse: fc.subarray(ids, { maxLength: 2 }),
    otherBytes: fc.integer({ min: 20, max: 45 }),
    lowPercent: fc.constantFrom(80, 65, 50),
  })
  .map(({ byAge, layers, inUse, ...changes }) => [
    layers.map((imageLayers, i) =>
      image(ids[i]!, byAge.indexOf(ids[i]!), Object.fromEntries(imageLayers)),
    ),
    digests(inUse),
    { ...disk, capacity: 101, ...changes },
  ]);

function testRandomDisks(): void {
  it('handles random disks (rules 14 to 16)', async () => {
    const expectToMatchReference = (nodes: readonly Node[]) => {
      const actual = callAll(nodes.map((args) => ({ on: imagesToRemove, args })));
      for (const [i, node] of nodes.entries()) expectRemovals(actual[i], reference(...node), node);
    };
    await fc.assert(fc.property(casesOf(randomNode, 80), expectToMatchReference), { numRuns: 1 });
  });
}
