// Collects the licenses of the packages bundled in dist/, which must ship with it.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Packages whose types or code are copied without going through the bundler. */
const copiedPackages = ['node_modules/kubernetes-types'];

/** Writes the name, version and license text of every bundled package. */
export function writeLicenses(metafiles, path) {
  const inputs = metafiles.flatMap(({ inputs }) => Object.keys(inputs));
  const folders = new Set([
    ...copiedPackages,
    ...inputs.flatMap((input) => getPackageDir(input) ?? []),
  ]);
  const texts = new Set([...folders].map(formatLicense));
  writeFileSync(path, [...texts].sort().join(`\n${'-'.repeat(76)}\n\n`));
}

/** Returns the directory of the package that contains a file. Handles nested node_modules. */
function getPackageDir(input) {
  return /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(input)?.[1];
}

function formatLicense(dir) {
  const { name, version, license } = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8'));
  const file = readdirSync(dir).find((entry) => /^licen[cs]e/i.test(entry));
  const text = file ? readFileSync(join(dir, file), 'utf8') : standardText(license);
  return `${name} ${version} (${license})\n\n${text.trim()}\n`;
}

/** kubernetes-types declares Apache-2.0 without including the text, so use TypeScript's copy. */
function standardText(license) {
  const apache = 'node_modules/typescript/LICENSE';
  return license === 'Apache-2.0' && existsSync(apache)
    ? readFileSync(apache, 'utf8')
    : `License: ${license}`;
}
