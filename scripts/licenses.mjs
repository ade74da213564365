// The licences of what dist/ bundles travel with it.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Packages whose types or code are copied without passing through the bundler. */
const copied = ['node_modules/kubernetes-types'];

/** Writes the names, versions and licence texts of all packages that went into the bundles. */
export function writeLicenses(metafiles, path) {
  const inputs = metafiles.flatMap(({ inputs }) => Object.keys(inputs));
  const folders = new Set([...copied, ...inputs.flatMap((input) => folderOf(input) ?? [])]);
  const texts = new Set([...folders].map(licenseOf));
  writeFileSync(path, [...texts].sort().join(`\n${'-'.repeat(76)}\n\n`));
}

/** The folder of the package that a file belongs to; it may lie in the folder of a package that needs it. */
function folderOf(input) {
  return /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(input)?.[1];
}

function licenseOf(dir) {
  const { name, version, license } = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8'));
  const file = readdirSync(dir).find((entry) => /^licen[cs]e/i.test(entry));
  const text = file ? readFileSync(join(dir, file), 'utf8') : standardText(license);
  return `${name} ${version} (${license})\n\n${text.trim()}\n`;
}

/** kubernetes-types names its licence without its text; TypeScript's package carries the same text. */
function standardText(license) {
  const apache = 'node_modules/typescript/LICENSE.txt';
  return license === 'Apache-2.0' && existsSync(apache)
    ? readFileSync(apache, 'utf8')
    : `License: ${license}`;
}
