import type { ImageManifest, StoredImage } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ensureImage } from '#exercise/kubelet/image-store';
import { copyBack } from '#suite';
import {
  database,
  inOrder,
  manifest,
  newShop,
  now,
  oldShop,
  registryWith,
  shop,
  stored,
} from '../images.ts';

interface Pull {
  readonly before: readonly StoredImage[];
  /** Absent: `shop`. */
  readonly image?: string;
  readonly answer: ImageManifest;
  readonly downloads: readonly string[];
  readonly after: readonly StoredImage[];
}

const old = stored(oldShop, shop);
const pulled = stored(newShop, shop, now);
const [oldByDigest, newByDigest] = ['quay.io/shop@sha256:a1', 'quay.io/shop@sha256:b2'];
const otherTag = 'quay.io/shop:10';
const sharing = [
  stored(manifest('e5', { tools: 9, base: 60 }), 'quay.io/mail:1'),
  stored(manifest('f6', { libs: 9, v10: 5 }), 'quay.io/scan:1'),
];
const large = manifest('c3', { base: 60, libs: 9, v1: 5 });
const repeating = { ...newShop, layers: [...newShop.layers, ...newShop.layers] };

const pulls: Readonly<Record<string, readonly Pull[]>> = {
  'stores a new image under two names and downloads its layers (rules 7 to 9)': [
    { before: [], answer: newShop, downloads: ['base', 'v2'], after: [pulled] },
    {
      before: [database],
      image: 'nginx',
      answer: oldShop,
      downloads: ['base', 'v1'],
      after: [database, stored(oldShop, 'docker.io/library/nginx:latest', now)],
    },
  ],
  "doesn't download a layer that any image already has (rule 9)": [
    {
      before: sharing,
      answer: large,
      downloads: ['v1'],
      after: [...sharing, stored(large, shop, now)],
    },
  ],
  'downloads a layer once, even if the image lists it twice (rule 9)': [
    {
      before: [],
      answer: repeating,
      downloads: ['base', 'v2'],
      after: [stored(repeating, shop, now)],
    },
  ],
  'only updates lastUsed when an image is pulled again (rules 7 to 9)': [
    { before: [stored(newShop, shop)], answer: newShop, downloads: [], after: [pulled] },
  ],
  'adds a second name to an image without duplicating it (rules 7 and 8)': [
    {
      before: [database, stored(newShop, 'hub:5000/copy:1')],
      answer: newShop,
      downloads: [],
      after: [
        database,
        { ...pulled, names: [...pulled.names, 'hub:5000/copy:1', 'hub:5000/copy@sha256:b2'] },
      ],
    },
  ],
  'takes a moved tag off the old image, but keeps that image (rules 7 and 8)': [
    {
      before: [old],
      answer: newShop,
      downloads: ['v2'],
      after: [{ ...old, names: [oldByDigest] }, pulled],
    },
  ],
  'moves a tag to an image the node already has, keeping other tags (rules 7 and 8)': [
    {
      before: [
        { ...newShop, names: [newByDigest], lastUsed: 50 },
        { ...old, names: [otherTag, ...old.names] },
      ],
      answer: newShop,
      downloads: [],
      after: [{ ...old, names: [otherTag, oldByDigest] }, pulled],
    },
  ],
  'adds one name and moves no tag after a pull by digest (rule 8)': [
    {
      before: [old],
      image: `${shop}@sha256:b2`,
      answer: newShop,
      downloads: ['v2'],
      after: [old, { ...pulled, names: [newByDigest] }],
    },
  ],
};

function expectPull({ before, image = shop, answer, downloads, after }: Pull): void {
  const found = ensureImage(before, { image, policy: 'Always' }, registryWith(answer).resolve, now);
  expect(inOrder(found)).toEqual(
    inOrder({ outcome: 'Pulled', digest: answer.digest, downloads, images: after }),
  );
}

/** The group of this part. */
export function tagsAndLayersGroup(): void {
  describe('Tags and layers', () => {
    for (const [title, cases] of Object.entries(pulls)) it(title, () => cases.forEach(expectPull));

    it('stores a pulled image the same way with IfNotPresent (rules 7 to 9)', () => {
      const before = [stored(newShop, otherTag)];
      const { resolve } = registryWith(newShop);
      const found = ensureImage(before, { image: shop, policy: 'IfNotPresent' }, resolve, now);
      const images = [{ ...pulled, names: [otherTag, ...pulled.names] }];
      expect(inOrder(found)).toEqual(
        inOrder({ outcome: 'Pulled', digest: newShop.digest, downloads: [], images }),
      );
    });

    it("doesn't modify the input images during a pull (rules 7 and 8)", () => {
      const request = { image: shop, policy: 'Always' };
      for (const images of [[old], [old, stored(newShop, otherTag)]]) {
        const { args } = copyBack(ensureImage, images, request, registryWith(newShop).resolve, now);
        expect(args[0]).toEqual(images);
      }
    });
  });
}
