import type { ImagePullPolicy, StoredImage } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ensureImage } from '#exercise/kubelet/image-store';
import { copyBack } from '#suite';
import {
  createRegistry,
  database,
  expectEnsured,
  newShop,
  now,
  oldShop,
  shop,
  storedImage,
} from '../images.ts';

const old = storedImage(oldShop, shop);

/** Tests when `ensureImage` pulls an image under each pull policy. */
export function testPullPolicy(): void {
  describe('The pull policy', () => {
    testPresentImages();
    testPulls();
    testErrors();
  });
}

function expectPresent(present: StoredImage, image: string, policy: ImagePullPolicy): void {
  const { resolve, requestedNames } = createRegistry(newShop);
  const result = ensureImage([database, present], { image, policy }, resolve, now);
  const images = [database, { ...present, lastUsed: now }];
  const note = `At time ${now}, ${image} is requested with ${policy}. The node has it as ${present.digest}, named ${present.names.join(' and ')}. ${database.digest} is another image.`;
  expectEnsured(
    result,
    { outcome: 'Present', digest: present.digest, downloads: [], images },
    4,
    note,
  );
  expect(requestedNames, `${note} Compared: the names that your code passed to resolve`).toEqual(
    [],
  );
}

/** Checks only the outcome and digest. What a pull stores is tested in the next group. */
function expectPulled(images: StoredImage[], image: string, policy: ImagePullPolicy, name = image) {
  const { resolve, requestedNames } = createRegistry(newShop);
  const result = ensureImage(images, { image, policy }, resolve, now);
  const reason =
    policy === 'Always' ? 'The policy is Always' : `No image on the node has the name ${name}`;
  const note = `${reason}, and the registry has ${newShop.digest}.`;
  expect(
    { outcome: result?.outcome, digest: result?.digest },
    `${note} Compared: the returned outcome and digest`,
  ).toEqual({
    outcome: 'Pulled',
    digest: newShop.digest,
  });
  expect(requestedNames, `${note} Compared: the names that your code passed to resolve`).toEqual([
    name,
  ]);
}

function testPresentImages(): void {
  it('uses an image that is present, even if its tag has moved (rule 4)', () => {
    expectPresent(old, shop, 'IfNotPresent');
    expectPresent(storedImage(newShop, 'quay.io/shop:2'), 'quay.io/shop:2', 'Never');
  });

  it('finds an image by its short name or its digest (rule 4)', () => {
    const nginx = storedImage(oldShop, 'docker.io/library/nginx:latest');
    expectPresent(nginx, 'nginx', 'IfNotPresent');
    expectPresent(nginx, 'nginx:other@sha256:a1', 'IfNotPresent');
  });

  it("doesn't modify lastUsed on the input image (rule 4)", () => {
    const request = { image: shop, policy: 'IfNotPresent' };
    const { args } = copyBack(ensureImage, [old], request, createRegistry().resolve, now);
    expect(
      args[0],
      'The arguments must not be modified. Compared: the images argument after the call',
    ).toEqual([old]);
  });
}

function testPulls(): void {
  it('pulls a missing image by its full name (rule 6)', () => {
    expectPulled([], 'nginx', 'IfNotPresent', 'docker.io/library/nginx:latest');
    expectPulled([], shop, 'Always');
  });

  it("doesn't match an image with a similar name (rules 4 and 6)", () => {
    for (const name of ['quay.io/shop:10', 'quay.io/shop:2', 'my.quay.io/shop:1'])
      expectPulled([storedImage(oldShop, name)], shop, 'IfNotPresent');
    expectPulled([storedImage(newShop, shop)], 'quay.io/other@sha256:b2', 'IfNotPresent');
  });

  it('contacts the registry with Always, even if the image is present (rule 6)', () => {
    expectPulled([old], shop, 'Always');
    expectPulled([storedImage(newShop, shop)], shop, 'Always');
    expectPulled([storedImage(newShop, shop)], 'quay.io/shop@sha256:b2', 'Always');
  });
}

function testErrors(): void {
  it("doesn't pull a missing image with Never (rules 5 and 6)", () => {
    const { resolve, requestedNames } = createRegistry(newShop);
    const result = ensureImage([database], { image: shop, policy: 'Never' }, resolve, now);
    const note = `The policy is Never, and the node doesn't have ${shop}.`;
    expectEnsured(
      result,
      { outcome: 'ErrImageNeverPull', downloads: [], images: [database] },
      5,
      note,
    );
    expect(requestedNames, `${note} Compared: the names that your code passed to resolve`).toEqual(
      [],
    );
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
      const { resolve, requestedNames } = createRegistry();
      const result = ensureImage(images, { image: shop, policy }, resolve, now);
      const note = `The policy is ${policy}, and the registry has no image for ${shop}.`;
      expectEnsured(result, { outcome: 'ErrImagePull', downloads: [], images }, 6, note);
      expect(
        requestedNames,
        `${note} Compared: the names that your code passed to resolve`,
      ).toEqual([shop]);
    });
}
