import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in the image store exercise, each a single change to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'takes-a-tag-for-a-registry',
    find: 'parts.length > 1 && isHost',
    replace: 'isHost',
    fails: ['Names > finds no registry in a name without a slash, whatever it looks like (rule 1)'],
  },
  {
    name: 'forgets-localhost',
    find: " || part === 'localhost'",
    replace: '',
    fails: [
      'Names > treats a first part with a dot or port, or localhost, as the registry (rule 1)',
    ],
  },
  {
    name: 'adds-library-only-without-a-registry',
    find: "host === 'docker.io' && parts",
    replace: '!hasHost && parts',
    fails: ['Names > adds library/ only on docker.io, even when docker.io is spelled out (rule 2)'],
  },
  {
    name: 'keeps-the-tag-beside-the-digest',
    find: `\${path}@\${digest}\``,
    replace: `\${parts.join('/')}@\${digest}\``,
    fails: ['Names > drops the tag from a name with a digest (rule 3)'],
  },
  {
    name: 'searches-for-the-short-name',
    find: 'names.includes(name));',
    replace: 'names.includes(image));',
    fails: ['The pull policy > finds an image by its short name or its digest (rule 4)'],
  },
  {
    name: 'does-not-note-the-use',
    find: '{ ...each, lastUsed: now }',
    replace: 'each',
    fails: ['The pull policy > uses an image that is present, even if its tag has moved (rule 4)'],
  },
  {
    name: 'changes-the-given-image',
    find: '{ ...each, lastUsed: now }',
    replace: 'Object.assign(each, { lastUsed: now })',
    fails: ["The pull policy > doesn't modify lastUsed on the input image (rule 4)"],
  },
  {
    name: 'treats-always-as-if-not-present',
    find: "present && policy !== 'Always'",
    replace: 'present',
    fails: [
      'The pull policy > contacts the registry with Always, even if the image is present (rule 6)',
    ],
  },
  {
    name: 'falls-back-to-the-old-image',
    find: '  if (!manifest) return',
    replace:
      "  if (!manifest && present) return ensureImage(images, { image, policy: 'Never' }, resolve, now);\n  if (!manifest) return",
    fails: [
      'The pull policy > fails with Always when the pull fails, even if the image is present (rule 6)',
    ],
  },
  {
    name: 'leaves-the-tag-on-the-old-image',
    find: 'each.names.filter((other) => other !== name)',
    replace: 'each.names',
    fails: [
      'Tags and layers > takes a moved tag off the old image, but keeps that image (rules 7 and 8)',
    ],
  },
  {
    name: 'removes-the-image-that-had-the-tag',
    find: 'each.digest !== digest)',
    replace: 'each.digest !== digest && !each.names.includes(name))',
    fails: [
      'Tags and layers > takes a moved tag off the old image, but keeps that image (rules 7 and 8)',
    ],
  },
  {
    name: 'forgets-the-old-names',
    find: '...oldNames, name',
    replace: 'name',
    fails: [
      'Tags and layers > adds a second name to an image without duplicating it (rules 7 and 8)',
    ],
  },
  {
    name: 'downloads-shared-layers-again',
    find: 'layerSizes(images);',
    replace: 'layerSizes(images.filter((each) => each.digest === digest));',
    fails: ["Tags and layers > doesn't download a layer that any image already has (rule 9)"],
  },
  {
    name: 'downloads-a-layer-twice',
    find: '[...new Set(missing)]',
    replace: 'missing',
    fails: ['Tags and layers > downloads a layer once, even if the image lists it twice (rule 9)'],
  },
  {
    name: 'hides-names-that-begin-alike',
    find: `path.startsWith(\`\${folder}/\`)`,
    replace: 'path.startsWith(folder)',
    fails: [
      'Merging layers > hides a whole directory, but not names with the same prefix (rule 11)',
    ],
  },
  {
    name: 'hides-only-files',
    find: 'path === target || isInside(path, target)',
    replace: 'path === target',
    fails: [
      'Merging layers > hides a whole directory, but not names with the same prefix (rule 11)',
    ],
  },
  {
    name: 'hides-files-of-the-same-layer',
    find: '[...kept, ...added]',
    replace:
      '[...kept, ...added.filter(([path]) => !entries.some((each) => each !== path && hides(each, path)))]',
    fails: [
      "Merging layers > doesn't let an opaque whiteout hide anything in its own layer or above (rule 12)",
    ],
  },
  {
    name: 'takes-opaque-for-a-plain-whiteout',
    find: '  if (name === opaque) return path.startsWith(folder);\n',
    replace: '',
    fails: [
      'Merging layers > hides all lower files in a directory with an opaque whiteout (rule 12)',
    ],
  },
  {
    name: 'keeps-a-file-under-a-folder',
    find: '  if (isInside(entry, path)) return true;\n',
    replace: '',
    fails: ['Merging layers > replaces a file with a directory (rule 13)'],
  },
  {
    name: 'counts-a-shared-layer-for-each-image',
    find: '[...layerSizes(images).values()]',
    replace: 'images.flatMap(({ layers }) => layers.map(({ size }) => size))',
    fails: ['Garbage collection > counts a layer once, however often it is listed (rule 14)'],
  },
  {
    name: 'counts-the-whole-image-as-freed',
    find: 'diskUsage(left))',
    replace:
      'diskUsage(images) - images.filter((each) => !left.includes(each)).reduce((sum, each) => sum + diskUsage([each]), 0))',
    fails: [
      "Garbage collection > doesn't count a layer as freed while an image in use has it (rules 14 and 15)",
    ],
  },
  {
    name: 'stops-at-the-high-threshold',
    find: '<= lowPercent',
    replace: '< highPercent',
    fails: [
      'Garbage collection > stops removing images as soon as the low threshold is reached (rule 15)',
    ],
  },
  {
    name: 'begins-at-the-low-threshold',
    find: '< highPercent',
    replace: '< lowPercent',
    fails: [
      'Garbage collection > starts removing images at the high threshold, counting otherBytes (rule 15)',
    ],
  },
  {
    name: 'removes-the-newest-first',
    find: 'a.lastUsed - b.lastUsed',
    replace: 'b.lastUsed - a.lastUsed',
    fails: ['Garbage collection > removes the least recently used image first (rule 16)'],
  },
  {
    name: 'removes-an-image-in-use',
    find: 'images.filter(({ digest }) => !inUse.includes(digest))',
    replace: '[...images]',
    fails: [
      'Garbage collection > keeps an image that is in use, even if the disk stays too full (rules 15 and 16)',
    ],
  },
];
