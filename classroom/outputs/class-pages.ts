import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createPrivateFolder } from '../inputs/common/private-files.ts';
import type { OpenedClass } from '../points/opened-class.ts';
import { type PageSources, readPageSources } from './page-sources.ts';
import { assignFileNames } from './pages/file-names.ts';
import { buildClassPage, buildFeedback } from './report.ts';

/**
 * Keeps the pages in a class's output directory in sync with its store. A change only rewrites the
 * pages whose sources differ before and after it.
 *
 * That only works if the directory was up to date beforehand, which isn't the case after an
 * interrupted run, a colleague's change or a course update. The directory therefore records the
 * revision that it shows. If that's different or missing, all pages are rendered and compared.
 */
export class ClassPages {
  #writing: Promise<unknown> = Promise.resolve();

  /** `before` is null if the directory's state is unknown. */
  constructor(
    private readonly course: OpenedClass,
    private before: PageSources | null = null,
  ) {}

  /** Takes a snapshot of the page sources. Call this before making a change. */
  static async snapshot(course: OpenedClass): Promise<ClassPages> {
    if (!course.rules()) return new ClassPages(course);
    // A class may name an exercise that this version lacks, until `class grade` updates its rules.
    // Any failure that remains is reported by `update`, which reads the same sources.
    return new ClassPages(course, await readPageSources(course).catch(() => null));
  }

  /** Writes the pages that are outdated or missing, and returns the path of the class page. */
  async update(generatedAtMs: number = Date.now()): Promise<string> {
    await this.#enqueue(generatedAtMs);
    return this.#path(classFile);
  }

  /** Like `update`, but leaves the class page, which is slow in a large class, for later. */
  updateFeedback(): Promise<void> {
    return this.#enqueue(null);
  }

  /** Returns whether the pages show the snapshot. */
  isCurrent(): boolean {
    return this.#read(revisionFile) === this.before?.revision;
  }

  /** Updates the pages if they don't show the snapshot. A failure is only a warning. */
  async catchUp(warn?: (line: string) => void): Promise<void> {
    if (this.isCurrent()) return;
    await this.update().catch((error: Error) => warn?.(this.describeFailure(error)));
  }

  describeFailure({ message }: Error): string {
    return `The pages in ${this.course.out} may be out of date, because they couldn't be updated (${message}). Fix that, then run \`class report\`.`;
  }

  #enqueue(generatedAtMs: number | null): Promise<void> {
    const written = this.#writing.then(() => this.#update(generatedAtMs));
    this.#writing = written.catch(() => {});
    return written;
  }

  /** Skips the class page if `generatedAtMs` is null. */
  async #update(generatedAtMs: number | null): Promise<void> {
    const { course, before } = this;
    const current = await readPageSources(course);
    const revision = this.#read(revisionFile);
    const onDisk = before && [before, current].find((sources) => sources.revision === revision);
    // If the pages are current, only missing ones are written, so the revision stays true.
    const isCurrent = onDisk?.revision === current.revision;
    if (!isCurrent) {
      createPrivateFolder(course.out);
      rmSync(this.#path(revisionFile), { force: true });
      await this.#removeFormerFeedback(current);
    }
    for (const row of current.grades.rows) {
      const { id } = row.learner;
      const [md, html] = getFeedbackFiles(current.names.get(id)!);
      if (onDisk?.feedbackHashes.get(id) === current.feedbackHashes.get(id) && this.#has(md, html))
        continue;
      const { markdown, page } = await buildFeedback(course, current, row);
      this.#write(md, markdown);
      this.#write(html, page);
    }
    this.before = current;
    if (onDisk?.classPageHash !== current.classPageHash || !this.#has(classFile)) {
      if (generatedAtMs === null)
        this.before = { ...current, classPageHash: '', revision: `${current.revision} feedback` };
      else this.#write(classFile, await buildClassPage(course, current, generatedAtMs));
    }
    if (!isCurrent) this.#finish(this.before);
  }

  /** A page under an id that's no longer in the class would keep its old points forever. */
  async #removeFormerFeedback({ names }: PageSources): Promise<void> {
    const inUse = new Set(names.values());
    for (const name of assignFileNames(await this.course.store.data.raw.listFormerIds()).values()) {
      if (!inUse.has(name)) {
        for (const file of getFeedbackFiles(name)) rmSync(this.#path(file), { force: true });
      }
    }
  }

  #finish(current: PageSources): void {
    // Another command wrote concurrently, so it's unknown whose pages are on disk.
    if (this.#has(revisionFile)) rmSync(this.#path(revisionFile), { force: true });
    else writeFileSync(this.#path(revisionFile), current.revision);
  }

  #write(file: string, text: string): void {
    if (this.#read(file) !== text) this.course.write(file, text);
  }

  #read(file: string): string | null {
    try {
      return readFileSync(this.#path(file), 'utf8');
    } catch {
      // A file that we can't read is written again.
      return null;
    }
  }

  #has(...files: string[]): boolean {
    return files.every((file) => existsSync(this.#path(file)));
  }

  #path(file: string): string {
    return join(this.course.out, file);
  }
}

function getFeedbackFiles(name: string): [markdown: string, page: string] {
  return [`feedback/${name}.md`, `feedback/${name}.html`];
}

const classFile = 'index.html';
const revisionFile = '.revision';
