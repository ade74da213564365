import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Each leaves something behind in its process (in a module that was loaded meanwhile, in V8, in `expect`), or signals what others left. */
const signs = [
  /\bvi\.(mock|doMock|resetModules|stubEnv|stubGlobal)\(/,
  /\bprocess\.(chdir\(|emit\(|env(\.\w+)? = )/,
  /\bsetFlagsFromString\(/,
  /\/(course-here|suite-modules|collect-suite)\.ts'/,
];

/** The tests below these folders that need a process of their own. */
export function listLoneTests(root: string, folders: readonly string[]): string[] {
  const paths = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) =>
      join(folder, path),
    ),
  );
  return paths.filter((path) => {
    const text = /\.test\.tsx?$/.test(path) ? readFileSync(join(root, path), 'utf8') : '';
    return signs.some((sign) => sign.test(text));
  });
}
