import type { ImagePullPolicy, StoredImage } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ensureImage } from '#exercise/kubelet/image-store';
import { copyBack } from '#suite';
import { database, inOrder, newShop, now, oldShop, registryWith, shop, stored } from '../images.ts';

const old = stored(oldShop, shop);

/** The group of this part. */
export function pullPolicyGroup(): void {
  describe('The pull policy', () => {
    presentTests();
    pullTests();
    errorTests();
  });
}

function expectPresent(found: StoredImage, image: string, policy: ImagePullPolicy): void {
  const { resolve, asked } = registryWith(newShop);
  const answer = ensureImage([database, found], { image, policy }, resolve, now);
  const images = [database, { ...found, lastUsed: now }];
  expect(inOrder(answer)).toEqual(
    inOrder({ outcome: 'Present', digest: found.digest, downloads: [], images }),
  );
  expect(asked, 'The names passed to resolve').toEqual([]);
}

/** What a pull stores belongs to the next step. */
function expectPulled(images: StoredImage[], image: string, policy: ImagePullPolicy, name = image) {
  const { resolve, asked } = registryWith(newShop);
  const answer = ensureImage(images, { image, policy }, resolve, now);
  expect({ outcome: answer?.outcome, digest: answer?.digest }).toEqual({
    outcome: 'Pulled',
    digest: newShop.digest,
  });
  expect(asked, 'The names passed to resolve').toEqual([name]);
}

function presentTests(): void {
  it('uses an image that is present, even if its tag has moved (rule 4)', () => {
    expectPresent(old, shop, 'IfNotPresent');
    expectPresent(stored(newShop, 'quay.io/shop:2'), 'quay.io/shop:2', 'Never');
  });

  it('finds an image by its short name or its digest (rule 4)', () => {
    const nginx = stored(oldShop, 'docker.io/library/nginx:latest');
    expectPresent(nginx, 'nginx', 'IfNotPresent');
    expectPresent(nginx, 'nginx:other@sha256:a1', 'IfNotPresent');
  });

  it("doesn't modify lastUsed on the input image (rule 4)", () => {
    const request = { image: shop, policy: 'IfNotPresent' };
    const { args } = copyBack(ensureImage, [old], request, registryWith().resolve, now);
    expect(args[0]).toEqual([old]);
  });
}

function pullTests(): void {
  it('pulls a missing image by its full name (rule 6)', () => {
    expectPulled([], 'nginx', 'IfNotPresent', 'docker.io/library/nginx:latest');
    expectPulled([], shop, 'Always');
  });

  it("doesn't match an image with a similar name (rules 4 and 6)", () => {
    for (const name of ['quay.io/shop:10', 'quay.io/shop:2', 'my.quay.io/shop:1'])
      expectPulled([stored(oldShop, name)], shop, 'IfNotPresent');
    expectPulled([stored(newShop, shop)], 'quay.io/other@sha256:b2', 'IfNotPresent');
  });

  it('contacts the registry with Always, even if the image is present (rule 6)', () => {
    expectPulled([old], shop, 'Always');
    expectPulled([stored(newShop, shop)], shop, 'Always');
    expectPulled([stored(newShop, shop)], 'quay.io/shop@sha256:b2', 'Always');
  });
}

function errorTests(): void {
  it("doesn't pull a missing image with Never (rules 5 and 6)", () => {
    const { resolve, asked } = registryWith(newShop);
    const answer = ensureImage([database], { image: shop, policy: 'Never' }, resolve, now);
    expect(inOrder(answer)).toEqual({
      outcome: 'ErrImageNeverPull',
      downloads: [],
      images: [database],
    });
    expect(asked, 'The names passed to resolve').toEqual([]);
  });

  for (const [title, policy, images] of [
    ['changes nothing when a pull fails', 'IfNotPresent', [database]],
    [
      'fails with Always when the pull fails, even if the image is present',
      'Always',
      [old, database],
    ],
  ] as const)
    it(`${title} (rule 6)`, () => {
      const { resolve, asked } = registryWith();
      const answer = ensureImage(images, { image: shop, policy }, resolve, now);
      expect(inOrder(answer)).toEqual({ outcome: 'ErrImagePull', downloads: [], images });
      expect(asked, 'The names passed to resolve').toEqual([shop]);
    });
}
