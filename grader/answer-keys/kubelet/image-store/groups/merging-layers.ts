import { deepEqual, type ImageFiles } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { mergeLayers } from '#exercise/kubelet/image-store';
import { oneOf } from '#lifelike';
import { mergeLayers as reference } from '#reference/kubelet/image-store';
import { advise, callAll, copyBack } from '#suite';

/**
 * Each layer's space-separated paths, and for each visible path, the 1-based number of the layer it
 * comes from.
 */
type Case = readonly [layers: readonly string[], seen: Readonly<Record<string, number>>];

const cases: Readonly<Record<string, readonly Case[]>> = {
  'shows the files of all layers, and the higher file wins (rule 10)': [
    [['/bin/sh /etc/a', '/etc/a /etc/b'], { '/bin/sh': 1, '/etc/a': 2, '/etc/b': 2 }],
    [['/a /b', '', '/b', '/c'], { '/a': 1, '/b': 3, '/c': 4 }],
    [[], {}],
  ],
  'hides the file next to a whiteout, and the whiteout itself (rule 11)': [
    [['/etc/key /etc/a /key', '/etc/.wh.key'], { '/etc/a': 1, '/key': 1 }],
    [['/.env /env', '/b', '/.wh..env /.wh.nothing'], { '/env': 1, '/b': 2 }],
  ],
  'hides a whole directory, but not names with the same prefix (rule 11)': [
    [['/app/a /app/lib/b /apple /app2/a', '/.wh.app'], { '/apple': 1, '/app2/a': 1 }],
    [['/a.b/c /a-b/c /x/a.b/c', '/.wh.a.b'], { '/a-b/c': 1, '/x/a.b/c': 1 }],
  ],
  'treats only names that start with .wh. as whiteouts (rule 11)': [
    [['/ab /le', '/a.wh.b /.whale'], { '/ab': 1, '/le': 1, '/a.wh.b': 2, '/.whale': 2 }],
  ],
  "doesn't let a whiteout hide anything in its own layer or above (rule 11)": [
    [['/a', '/a /.wh.a'], { '/a': 2 }],
    [['/app/old', '/app/a /.wh.app /app/b'], { '/app/a': 2, '/app/b': 2 }],
    [['/a', '/.wh.a', '/a'], { '/a': 3 }],
  ],
  'hides all lower files in a directory with an opaque whiteout (rule 12)': [
    [['/www/a /www/img/b /www2/a', '/www/c', '/www/.wh..wh..opq'], { '/www2/a': 1 }],
    [['/a /etc/b', '/.wh..wh..opq /c'], { '/c': 2 }],
  ],
  "doesn't let an opaque whiteout hide anything in its own layer or above (rule 12)": [
    [['/www/old', '/www/a /www/.wh..wh..opq /www/b'], { '/www/a': 2, '/www/b': 2 }],
    [['/www/.wh..wh..opq', '/www/a'], { '/www/a': 2 }],
  ],
  'replaces a directory with a file (rule 13)': [
    [['/log/a /log/b/c /logs', '/log'], { '/log': 2, '/logs': 1 }],
  ],
  'replaces a file with a directory (rule 13)': [
    [['/log /lo', '/log/b/c'], { '/log/b/c': 2, '/lo': 1 }],
    [['/log', '/log/.wh.a'], {}],
  ],
  'never brings back a hidden file (rule 13)': [
    [['/log/a', '/log', '/log/b'], { '/log/b': 3 }],
    [['/log', '/log/a', '/log/.wh.a'], {}],
  ],
};

const layerContent = (layer: number): string => `layer ${layer}`;

/** Builds layers in which each file's content names its layer. Whiteouts are empty. */
function buildLayers(paths: readonly (readonly string[])[]): ImageFiles[] {
  return paths.map((layer, i) =>
    Object.fromEntries(
      layer.map((path) => [path, path.includes('/.wh.') ? '' : layerContent(i + 1)]),
    ),
  );
}

function expectVisibleFiles([layers, visible]: Case): void {
  const paths = layers.map((layer) => layer.split(' ').filter(Boolean));
  const files = Object.entries(visible).map(([path, layer]) => [path, layerContent(layer)]);
  expect(
    mergeLayers(buildLayers(paths)),
    'Each file contains the number of its layer, as in "layer 1".',
  ).toEqual(Object.fromEntries(files));
}

const randomPath = fc
  .tuple(
    fc.array(oneOf(['a', 'ab']), { maxLength: 2 }),
    oneOf(['a', 'ab', 'b', 'c', '.wh.a', '.wh.ab', '.wh.b', '.wh..wh..opq']),
  )
  .map(([folders, name]) => `/${[...folders, name].join('/')}`);

/** Within one layer, a path can't be both a file and a directory. */
const randomLayer = fc
  .array(randomPath, { maxLength: 5 })
  .map((paths) => paths.filter((path) => !paths.some((other) => other.startsWith(`${path}/`))));

function expectToMatchReference(images: readonly ImageFiles[][]): void {
  const actual = callAll(images.map((layers) => ({ on: mergeLayers, args: [layers] })));
  for (const [i, layers] of images.entries())
    expect(actual[i], 'Compared: the result of mergeLayers').toEqual(reference(layers));
}

/** Real images have such names. Each is replaced, hidden or made opaque, beside a lookalike. */
const specialNames = ['[', 'c++', 'a.b', '(a)', '$a'].map((name) => {
  const lower = ['bin', 'lib', 'opt', 'usr'].flatMap((folder) =>
    [name, 'a', 'a-b', 'cc'].map((each) => `/${folder}/${each}${folder === 'usr' ? '' : '/x'}`),
  );
  const upper = [`/bin/${name}`, `/lib/.wh.${name}`, `/opt/${name}/.wh..wh..opq`, `/usr/${name}/x`];
  return { name, layers: buildLayers([lower, upper]) };
});

function mergesCorrectly(layers: ImageFiles[]): boolean {
  try {
    return deepEqual(mergeLayers(layers), reference(layers));
  } catch {
    return false;
  }
}

/** Released suites accepted an unescaped RegExp, so that passes with advice. */
function adviseOnSpecialNames(): void {
  const failed = specialNames.find(({ layers }) => !mergesCorrectly(layers));
  if (!failed) return;
  advise(
    `Your mergeLayers fails on a path such as /bin/${failed.name}, and real images have such names. If you build a RegExp from a path, its special characters change the pattern. Compare strings instead, with === and startsWith.`,
  );
}

/**
 * Tests `mergeLayers`, which builds a container's file system from an image's layers, lowest first.
 * A whiteout is a marker file that hides files in lower layers: `.wh.a` hides `a`, and the opaque
 * whiteout `.wh..wh..opq` hides everything in its directory.
 */
export function testMergingLayers(): void {
  describe('Merging layers', () => {
    for (const [title, titleCases] of Object.entries(cases))
      it(title, () => titleCases.forEach(expectVisibleFiles));

    it('keeps an empty file (rule 10)', () => {
      expect(mergeLayers([{ '/a': 'text', '/b': '' }, { '/a': '' }])).toEqual({
        '/a': '',
        '/b': '',
      });
    });

    it("doesn't modify the layers, which other images share (rules 10 and 11)", () => {
      const layers = buildLayers([
        ['/a', '/b'],
        ['/.wh.a', '/c'],
      ]);
      expect(
        copyBack(mergeLayers, layers).args,
        'The arguments must not be modified. Compared: the arguments after the call',
      ).toEqual([layers]);
    });

    it('merges random layers (rules 10 to 13)', async () => {
      const image = fc.array(randomLayer, { minLength: 2, maxLength: 4 }).map(buildLayers);
      await fc.assert(fc.property(casesOf(image, 150), expectToMatchReference), { numRuns: 1 });
      adviseOnSpecialNames();
    });
  });
}
