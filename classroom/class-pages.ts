import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OpenedClass } from './opened-class.ts';
import { type PageSources, readPageSources } from './page-sources.ts';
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
    return new ClassPages(course, await readPageSources(course).catch(() => null));
  }

  /** Writes the pages that are outdated or missing, and returns the path of the class page. */
  update(generatedAtMs: number = Date.now()): Promise<string> {
    const written = this.#writing.then(() => this.#update(generatedAtMs));
    this.#writing = written.catch(() => {});
    return written;
  }

  async #update(generatedAtMs: number): Promise<string> {
    const { course } = this;
    const current = await readPageSources(course);
    const onDisk = this.#read(revisionFile) === this.before?.revision ? this.before : null;
    rmSync(this.#path(revisionFile), { force: true });
    for (const row of current.grades.rows) {
      const { id } = row.learner;
      const [md, html] = ['md', 'html'].map(
        (extension) => `feedback/${current.names.get(id)}.${extension}`,
      );
      if (
        onDisk?.feedbackHashes.get(id) === current.feedbackHashes.get(id) &&
        this.#has(md!, html!)
      )
        continue;
      const { markdown, page } = await buildFeedback(course, current, row);
      this.#write(md!, markdown);
      this.#write(html!, page);
    }
    if (onDisk?.classPageHash !== current.classPageHash || !this.#has(classFile))
      this.#write(classFile, await buildClassPage(course, current, generatedAtMs));
    this.#finish(current);
    return this.#path(classFile);
  }

  #finish(current: PageSources): void {
    this.before = current;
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

const classFile = 'index.html';
const revisionFile = '.revision';
