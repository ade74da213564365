// Stops a release if package.json doesn't name the repository, doesn't match the repository and tag
// that GitHub is releasing, or has a version that the changelog lacks. Runs before `npm publish`,
// and before the release workflow's tests.
import { readFileSync } from 'node:fs';

const { version, repository } = JSON.parse(readFileSync('package.json', 'utf8'));
const { GITHUB_REPOSITORY: name, GITHUB_REF_NAME: tag } = process.env;
const url = repository?.url ?? '';
const expectedUrl = `git+https://github.com/${name ?? '<owner>/<name>'}.git`;

if (name ? url !== expectedUrl : !/^git\+https:\/\/[\w./-]+\.git$/.test(url))
  fail(
    `repository.url in package.json is "${url}", but npm and bug reports need this repository's URL.`,
    `Run \`npm pkg set repository.url=${expectedUrl}\`, and commit the change.`,
  );
if (tag && tag !== `v${version}`)
  fail(
    `The tag is ${tag}, but the version in package.json is ${version}.`,
    'Delete the tag, and create one with `npm version`.',
  );
if (!readFileSync('CHANGELOG.md', 'utf8').split(/\r?\n/).includes(`## ${version}`))
  fail(
    `CHANGELOG.md has no heading "## ${version}".`,
    'Describe the release there, and commit the change before you tag it.',
  );

/**
 * @param {string} problem
 * @param {string} fix
 */
function fail(problem, fix) {
  console.error(`${problem}\n${fix}`);
  process.exitCode = 1;
}
