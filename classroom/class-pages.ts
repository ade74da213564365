import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OpenedClass } from './opened-class.ts';
import { type PageSources, readPageSources } from './page-sources.ts';
import { makeClassPage, makeFeedback } from './report.ts';

/**
 * Keeps the pages in a class's folder as its store is. A change concerns the pages whose sources differ before and after it.
 *
 * That is enough only if the folder showed the state before. It does not after a stopped run, a colleague's change or an update of
 * the course, so the folder names the revision that it shows. With another one, or none, all pages are made and compared.
 */
export class ClassPages {
  #writing: Promise<unknown> = Promise.resolve();

  /** `before` null: nothing is known of the folder. */
  constructor(
    private readonly course: OpenedClass,
    private before: PageSources | null = null,
  ) {}

  /** To be called before the change. */
  static async follow(course: OpenedClass): Promise<ClassPages> {
    if (!course.rules()) return new ClassPages(course);
    // A class can name an exercise that this version lacks, until `class grade` gives it new rules.
    return new ClassPages(course, await readPageSources(course).catch(() => null));
  }

  /** Writes what has changed or is missing; gives the path of the class's page. */
  update(madeMs: number = Date.now()): Promise<string> {
    const written = this.#writing.then(() => this.#update(madeMs));
    this.#writing = written.catch(() => {});
    return written;
  }

  async #update(madeMs: number): Promise<string> {
    const { course } = this;
    const now = await readPageSources(course);
    const shown = this.#read(revisionFile) === this.before?.revision ? this.before : null;
    rmSync(this.#path(revisionFile), { force: true });
    for (const row of now.grades.rows) {
      const { id } = row.learner;
      const [md, html] = ['md', 'html'].map((end) => `feedback/${now.names.get(id)}.${end}`);
      if (shown?.feedback.get(id) === now.feedback.get(id) && this.#has(md!, html!)) continue;
      const { markdown, page } = await makeFeedback(course, now, row);
      this.#write(md!, markdown);
      this.#write(html!, page);
    }
    if (shown?.classPage !== now.classPage || !this.#has(classFile))
      this.#write(classFile, await makeClassPage(course, now, madeMs));
    this.#finish(now);
    return this.#path(classFile);
  }

  #finish(now: PageSources): void {
    this.before = now;
    // Another command has written at the same time: nobody knows whose pages stayed.
    if (this.#has(revisionFile)) rmSync(this.#path(revisionFile), { force: true });
    else writeFileSync(this.#path(revisionFile), now.revision);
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
