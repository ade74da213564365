// Builds site/ from the sources and dist/. The result is static files that work under any base
// path.
import { createHash } from 'node:crypto';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { build, type Metafile } from 'esbuild';
import { listLanguages } from '../exercises/index.ts';
import { courseRoot, kitModule } from '../grader/index.ts';
import { writeLicenses } from '../scripts/licenses.mjs';
import { setMessages, withMessages } from '../text/messages.ts';
import { bundleLanguageScript, listBundles } from './bundles.ts';
import { readCourseFiles } from './course-files.ts';
import { localizeAddress } from './frame/addresses.ts';
import { renderPage, type Site } from './frame/layout.ts';
import { createFrontPage } from './front/page.ts';
import { writeGradingFiles } from './grading/build.ts';
import { writePackedCourse } from './install/packed-course.ts';
import { listMessageAssets } from './message-assets.ts';
import { type Course, readCourse } from './reading/course.ts';
import { listReadingPages } from './reading/pages.ts';
import { listPassages } from './reading/search/passages.ts';
import { writeSimulation } from './simulation/build.ts';
import { readDeclarations } from './types/read-declarations.ts';
import { declarationsName } from './types/type-files.ts';
import { typesetCheckpoints, typesetRecap } from './workbench/checkpoint-text.ts';
import { typesetExercises } from './workbench/exercise/exercise-text.ts';
import { workbenchPage } from './workbench/page.ts';

const [site = 'site'] = process.argv.slice(2);

if (site === 'site') rmSync(site, { recursive: true, force: true });
const original = await readCourse();
const translations = listLanguages(courseRoot).slice(1);
const courses = [
  original,
  ...(await Promise.all(translations.map((language) => readCourse(language, original)))),
];
const shared: Site = {
  assets: await writeAssets(),
  languages: courses.map(({ words }) => words),
  languageScript: bundleLanguageScript(),
};
for (const course of courses) {
  const { words } = course;
  setMessages(words.catalog);
  const pages = [await createFrontPage(course), workbenchPage(), ...listReadingPages(course)];
  for (const page of pages) {
    const path = join(
      site,
      localizeAddress(page.address.replace(/\/$/, '/index.html'), words.language),
    );
    writeFile(path, renderPage(page, words, shared));
  }
}

/**
 * Writes the assets and returns their directory. Its name is a content hash, so caches can't mix
 * files from two versions.
 */
async function writeAssets(): Promise<string> {
  const outdir = join(site, 'assets', 'new');
  mkdirSync(outdir, { recursive: true });
  const packing = writePackedCourse(outdir);
  const bundles = await Promise.all(
    listBundles().map((options) => build({ ...options, outdir, metafile: true })),
  );
  writeGradingFiles(outdir);
  for (const simulation of original.simulations.values()) await writeSimulation(simulation, outdir);
  writeFileSync(join(outdir, declarationsName), JSON.stringify(readDeclarations()));
  writeFileSync(
    join(outdir, 'workspace-kit.json'),
    JSON.stringify(readFileSync(kitModule, 'utf8')),
  );
  const metafiles = bundles.map(({ metafile }) => metafile);
  for (const course of courses) writeLanguageAssets(course, metafiles, outdir);
  writeLicenses(metafiles, join(site, 'THIRD-PARTY-LICENSES.txt'));
  await packing;
  const folder = `assets/${hashFolder(outdir)}`;
  rmSync(join(site, folder), { recursive: true, force: true });
  renameSync(outdir, join(site, folder));
  return folder;
}

function writeLanguageAssets(course: Course, metafiles: readonly Metafile[], outdir: string): void {
  const { language, catalog } = course.words;
  const write = (name: string, content: string) => writeFile(join(outdir, name), content);
  write(`course.${language}.json`, JSON.stringify(readCourseFiles(course)));
  write(
    `search.${language}.json`,
    JSON.stringify(withMessages(catalog, () => listPassages(course))),
  );
  for (const [name, texts] of withMessages(catalog, () => typesetCheckpoints(course)))
    write(name, JSON.stringify(texts));
  write(
    `recap.${language}.json`,
    JSON.stringify(withMessages(catalog, () => typesetRecap(course))),
  );
  for (const [name, html] of typesetExercises(course)) write(name, JSON.stringify(html));
  if (catalog) {
    for (const asset of listMessageAssets(catalog, metafiles)) write(...asset);
  }
}

function writeFile(path: string, content: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

function hashFolder(folder: string): string {
  const hash = createHash('sha256');
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    if (statSync(join(folder, name)).isFile())
      hash.update(name).update(readFileSync(join(folder, name)));
  }
  return hash.digest('hex').slice(0, 10);
}
