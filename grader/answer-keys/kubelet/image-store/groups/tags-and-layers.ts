import type { ImageManifest, ImagePullPolicy, StoredImage } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ensureImage } from '#exercise/kubelet/image-store';
import { copyBack } from '#suite';
import {
  createRegistry,
  database,
  expectEnsured,
  manifest,
  newShop,
  now,
  oldShop,
  shop,
  storedImage,
} from '../images.ts';

/**
 * One pull: the node's images before and after, the manifest that the registry returns, and the
 * layers to download.
 */
interface PullCase {
  readonly before: readonly StoredImage[];
  /** Defaults to `shop`. */
  readonly image?: string;
  readonly resolvesTo: ImageManifest;
  readonly downloads: readonly string[];
  readonly after: readonly StoredImage[];
}

const old = storedImage(oldShop, shop);
const pulled = storedImage(newShop, shop, now);
const [oldByDigest, newByDigest] = ['quay.io/shop@sha256:a1', 'quay.io/shop@sha256:b2'];
const otherTag = 'quay.io/shop:10';
const sharing = [
  storedImage(manifest('e5', { tools: 9, base: 60 }), 'quay.io/mail:1'),
  storedImage(manifest('f6', { libs: 9, v10: 5 }), 'quay.io/scan:1'),
];
const large = manifest('c3', { base: 60, libs: 9, v1: 5 });
const repeating = { ...newShop, layers: [...newShop.layers, ...newShop.layers] };

const pulls: Readonly<Record<string, readonly PullCase[]>> = {
  'stores a new image under two names and downloads its layers (rules 7 to 9)': [
    { before: [], resolvesTo: newShop, downloads: ['base', 'v2'], after: [pulled] },
    {
      before: [database],
      image: 'nginx',
      resolvesTo: oldShop,
      downloads: ['base', 'v1'],
      after: [database, storedImage(oldShop, 'docker.io/library/nginx:latest', now)],
    },
  ],
  "doesn't download a layer that any image already has (rule 9)": [
    {
      before: sharing,
      resolvesTo: large,
      downloads: ['v1'],
      after: [...sharing, storedImage(large, shop, now)],
    },
  ],
  'downloads a layer once, even if the image lists it twice (rule 9)': [
    {
      before: [],
      resolvesTo: repeating,
      downloads: ['base', 'v2'],
      after: [storedImage(repeating, shop, now)],
    },
  ],
  'only updates lastUsed when an image is pulled again (rules 7 to 9)': [
    { before: [storedImage(newShop, shop)], resolvesTo: newShop, downloads: [], after: [pulled] },
  ],
  'adds a second name to an image without duplicating it (rules 7 and 8)': [
    {
      before: [database, storedImage(newShop, 'hub:5000/copy:1')],
      resolvesTo: newShop,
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
      resolvesTo: newShop,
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
      resolvesTo: newShop,
      downloads: [],
      after: [{ ...old, names: [otherTag, oldByDigest] }, pulled],
    },
  ],
  'adds one name and moves no tag after a pull by digest (rule 8)': [
    {
      before: [old],
      image: `${shop}@sha256:b2`,
      resolvesTo: newShop,
      downloads: ['v2'],
      after: [old, { ...pulled, names: [newByDigest] }],
    },
  ],
};

function expectPull(
  { before, image = shop, resolvesTo, downloads, after }: PullCase,
  policy: ImagePullPolicy = 'Always',
): void {
  const actual = ensureImage(before, { image, policy }, createRegistry(resolvesTo).resolve, now);
  const stored = before.map((each) => `${describeImage(each)} as ${each.names[0]}`).join(' and ');
  const note = `The node has ${stored || 'no images'}. At time ${now}, it pulls ${image}, which is ${describeImage(resolvesTo)}.`;
  expectEnsured(
    actual,
    { outcome: 'Pulled', digest: resolvesTo.digest, downloads, images: after },
    6,
    note,
  );
}

function describeImage({ digest, layers }: ImageManifest): string {
  return `${digest} (layers ${layers.map((layer) => layer.digest).join(', ')})`;
}

/**
 * Tests how a pull updates the stored images and which layers it downloads. `shop` is the tag
 * `quay.io/shop:1`. `oldShop` (layers `base` and `v1`) and `newShop` (`base` and `v2`) are two
 * manifests that it can point to.
 */
export function testTagsAndLayers(): void {
  describe('Tags and layers', () => {
    for (const [title, cases] of Object.entries(pulls))
      it(title, () => {
        for (const each of cases) expectPull(each);
      });

    it('stores a pulled image the same way with IfNotPresent (rules 7 to 9)', () => {
      const before = [storedImage(newShop, otherTag)];
      const after = [{ ...pulled, names: [otherTag, ...pulled.names] }];
      expectPull({ before, resolvesTo: newShop, downloads: [], after }, 'IfNotPresent');
    });

    it("doesn't modify the input images during a pull (rules 7 and 8)", () => {
      const request = { image: shop, policy: 'Always' };
      for (const images of [[old], [old, storedImage(newShop, otherTag)]]) {
        const { args } = copyBack(
          ensureImage,
          images,
          request,
          createRegistry(newShop).resolve,
          now,
        );
        expect(
          args[0],
          'The arguments must not be modified. Compared: the images argument after the call',
        ).toEqual(images);
      }
    });
  });
}
