import * as fc from 'fast-check';
import { marked } from 'marked';
import { describe, expect, it } from 'vitest';
import { listAtRisk } from '../../commands/term/at-risk.ts';
import { renderTermPage } from '../../commands/term/term-page.ts';
import { summarizeExercise, TestTally } from '../../points/gradebook/class-summary.ts';
import {
  type ClassTexts,
  classTexts,
  createClass,
  mapTexts,
} from '../../testing/arbitrary-class.ts';
import { asShown, textSeeds } from '../../testing/arbitrary-text.ts';
import { type Element, findAll, readHtml } from '../../testing/independent-readers.ts';
import { renderClassPage } from './class-page.ts';
import { formatFeedbackMarkdown } from './feedback.ts';
import { renderFeedbackPage } from './feedback-page.ts';
import { renderPenaltyTables } from './penalty-tables.ts';
import { renderSimilarityPage } from './similarity-page.ts';

function renderReport(texts: ClassTexts): string {
  const { grades, feedback } = createClass(texts);
  const tally = new TestTally();
  for (const { parts } of feedback) tally.add(parts[0]!.record!, 1);
  return renderClassPage({
    gradebook: grades,
    exercises: [summarizeExercise(grades, grades.rules.exercises[0]!, tally)],
    notes: texts.students.map(({ fileName }) => fileName),
    links: new Map(texts.students.map(({ id }, index) => [id, `feedback/${index}.html`])),
    inProgressJobs: new Set(),
    generatedAtMs: 0,
  });
}

function renderTerm(texts: ClassTexts): string {
  const { term } = createClass(texts);
  return renderTermPage({ term, atRisk: listAtRisk(term, 50), linkTo: () => 'index.html' });
}

function renderSimilarities({ title, students }: ClassTexts): string {
  const [left, right] = students;
  const lines = { from: 1, to: 1000 };
  const pair = {
    ...{ exercise: 'etcd/watch', left: [left!.id], right: [right!.id] },
    comparison: { left: 'a', right: 'b', similarity: 1, passages: [{ left: lines, right: lines }] },
    texts: [left!.code, right!.code] as const,
  };
  return renderSimilarityPage(title, { equal: [], references: [], pairs: [pair] }, 0.5);
}

/** Replaces every text with a harmless word. */
function toPlainTexts(texts: ClassTexts): ClassTexts {
  return mapTexts(texts, (_, field, student) => `${field}${student}`);
}

/**
 * Reads a page, and checks that it has the same elements and attributes as with harmless text,
 * apart from those named in `ignored`.
 */
function readPage(
  render: (texts: ClassTexts) => string,
  texts: ClassTexts,
  ignored: readonly string[] = ['code'],
): Element {
  const outline = ({ descendants }: Element) =>
    descendants
      .filter(({ name }) => !ignored.includes(name))
      .map(({ name, attributes }) => [name, ...Object.keys(attributes)].join(' '));
  const page = readHtml(render(texts));
  expect(outline(page)).toEqual(outline(readHtml(render(toPlainTexts(texts)))));
  return page;
}

function expectToShow(page: Element, ...texts: readonly string[]): void {
  for (const text of texts) expect(page.text).toContain(asShown(text));
}

for (const [seed, options] of textSeeds)
  describe(`with any text (seed ${seed})`, options, () => {
    const check = (run: (texts: ClassTexts) => void) =>
      fc.assert(fc.property(classTexts, run), { seed, numRuns: 20 });

    it('the class report shows it as text', () =>
      check((texts) => {
        const page = readPage(renderReport, texts);
        const { reason, author } = texts.students[0]!;
        expectToShow(page, texts.title, texts.exerciseTitle, reason, `extended by ${author}`);
        for (const { id, name, group, fileName } of texts.students)
          expectToShow(page, `${name} (${id})${group}`, fileName);
      }));

    it("a term's report shows it as text", () =>
      check((texts) => {
        const page = readPage(renderTerm, texts);
        expect(findAll(page, 'h1')[0]!.text).toBe(asShown(texts.title));
        expectToShow(page, ...texts.students.map(({ id, name }) => `${name} (${id})`));
      }));

    it('the similarity report shows it as text', () =>
      check((texts) => {
        const page = readPage(renderSimilarities, texts);
        for (const { id, code } of texts.students.slice(0, 2))
          expectToShow(page, id, ...code.split(/[\r\n]/));
      }));

    it('a feedback page shows it as text', () =>
      check((texts) => {
        for (const [index, student] of texts.students.entries()) {
          const render = (one: ClassTexts) => renderFeedbackPage(createClass(one).feedback[index]!);
          const page = readPage(render, texts);
          const { name, comment, lineComment, code, reason, error } = student;
          expect(findAll(page, 'title')[0]!.text).toBe(asShown(`${texts.title}: ${name}`));
          expectToShow(page, name, texts.exerciseTitle, comment, lineComment, code);
          expectToShow(page, index === 0 ? reason : error);
        }
      }));

    it('feedback in Markdown shows it as text', () =>
      check((texts) => {
        const getWords = (text: string) => text.replace(/[\s`]/g, '');
        for (const [index, { name, comment, lineComment }] of texts.students.entries()) {
          const render = (one: ClassTexts) =>
            marked(formatFeedbackMarkdown(createClass(one).feedback[index]!), { async: false });
          const page = readPage(render, texts, ['code', 'p', 'br']);
          for (const text of [name, comment, lineComment])
            expect(getWords(page.text)).toContain(getWords(asShown(text)));
        }
      }));
  });

describe('the class report', async () => {
  const samples = await fc.sample(classTexts, { seed: 1, numRuns: 1 });
  const [texts] = samples.map(toPlainTexts) as [ClassTexts];
  const withStudents = (changes: object): ClassTexts => {
    return { ...texts, students: texts.students.map((student) => ({ ...student, ...changes })) };
  };

  it('only has a column for groups if the class has groups', () => {
    const getHeader = (group: string) =>
      findAll(readHtml(renderReport(withStudents({ group }))), 'thead').find(({ text }) =>
        text.includes('Total'),
      )!.text;
    expect(getHeader('')).toMatch(/^StudentTotal/);
    expect(getHeader('Red')).toMatch(/^StudentGroupTotal/);
  });

  it('formats the command that a late time came from as code', () => {
    const { learner } = createClass(texts).grades.rows[0]!;
    const detail = 'from `class attempt`';
    const late = [{ learner, detail, reason: '', lost: 1, cost: '', deadline: '' }];
    const tables = renderPenaltyTables({ late, lowered: [], zero: [], ungraded: [] }, new Map());
    expect(tables.text).toContain('from <code>class attempt</code>');
  });

  it("formats code in a test's name, but not backticks that stand for apostrophes", () => {
    const page = renderReport(withStudents({ error: 'uses `this`', fileName: 'O`Neil, D`Arcy' }));
    expect(page).not.toContain('`this`');
    expect(page).toContain('uses <code>this</code>');
    expect(page).toContain('<p>O`Neil, D`Arcy</p>');
  });
});
