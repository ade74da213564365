import { existsSync, readdirSync } from 'node:fs';
import { join, sep } from 'node:path';

/** A file whose name says that it is a translation. Neither its language nor its original has to exist. */
export interface Translation {
  readonly kind: (typeof namings)[number]['kind'];
  readonly language: string;
  /** Absolute, as is `original`. */
  readonly file: string;
  readonly original: string;
}

/** The first name that fits counts. Its groups are what stands before the tag, and the tag. */
const namings = [
  { kind: 'lesson', name: /^(lessons\/[^/]+\/[^/]+\/)([^./][^/]*)\.md$/, original: '$1en.md' },
  { kind: 'glossary', name: /^(lessons\/glossary)[._-](.+)\.ya?ml$/, original: '$1.en.yaml' },
  { kind: 'wording', name: /^(lessons\/wording)[._-](.+)\.ya?ml$/, original: '$1.en.yaml' },
  { kind: 'words', name: /^(.+\/[^./]+)\.([^/]+)\.ya?ml$/, original: '$1.en.yaml' },
  { kind: 'brief', name: /^(exercises\/.+\/brief)[._-]([^/]+)\.md$/, original: '$1.md' },
  { kind: 'hints', name: /^(exercises\/.+\/hints)[._-]([^/]+)\.md$/, original: '$1.md' },
  { kind: 'guide', name: /^(exercises\/.+\/guide)[._-]([^/]+)\.md$/, original: '$1.md' },
  { kind: 'manual', name: /^((?:.+\/)?[^./]+)\.([^/]+)\.md$/, original: '$1.md' },
] as const;

const folders = ['lessons', 'exercises', 'web', 'docs'];

/** The translations of the course in `root`, in all languages, by their names alone. */
export function findTranslations(root: string): Translation[] {
  const below = folders
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (path) => `${folder}/${path.replaceAll(sep, '/')}`,
      ),
    );
  return [...readdirSync(root), ...below].sort().flatMap((path) => {
    const naming = namings.find(({ name }) => name.test(path));
    if (!naming) return [];
    const file = join(root, path);
    const original = join(root, path.replace(naming.name, naming.original));
    const language = path.replace(naming.name, '$2');
    return file === original ? [] : [{ kind: naming.kind, language, file, original }];
  });
}
