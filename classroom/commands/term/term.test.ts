import { describe, expect, it } from 'vitest';
import { formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import {
  createFakeGradebook,
  type FakeLearner,
} from '../../outputs/export/lms-table/testing/fake-gradebook.ts';
import { createNameLookup } from '../../store/known-names.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { listAtRisk } from './at-risk.ts';
import { exportTerm } from './export-term.ts';
import { linkLearners } from './link-learners.ts';
import { listNotes, listUnresolved } from './remarks.ts';
import { computeTerm, type TermRules } from './term.ts';
import { renderTermPage } from './term-page.ts';
import { orderWeeks, type Week } from './week.ts';
import { keepBest, weightedMean } from './weighted-mean.ts';

type TestLearner = FakeLearner & Partial<Pick<StoredLearner, 'inRoster'>>;

function week(number: number, learners: readonly TestLearner[] | null, weight = 1): Week {
  const base = learners && createFakeGradebook(learners);
  const grades = base && {
    ...base,
    rows: base.rows.map((row, index) => {
      const { email = '', inRoster = true } = learners[index]!;
      return { ...row, learner: { ...row.learner, email, inRoster } };
    }),
  };
  const namesOf = createNameLookup([]);
  return { folder: `week-${number}`, title: `Week ${number}`, weight, grades, namesOf };
}

function term(weeks: readonly Week[], rules: Partial<TermRules> = {}) {
  return computeTerm({ title: 'Term', drop: 0, absent: 'skip', ...rules }, weeks);
}

/**
 * Builds a term from Ada's weekly results, alongside Ben, who has full points. Null means no grade,
 * and `out` means not on the roster.
 */
function termWithAda(results: readonly (number | null | 'excused' | 'out')[], rules = {}) {
  const weeks = results.map((result, index) => {
    const percent = typeof result === 'string' ? 0 : result;
    const ada = result === 'out' ? [] : [{ id: 'ada', percent, excused: result === 'excused' }];
    return week(index + 1, [{ id: 'ben', percent: 100 }, ...ada]);
  });
  return term(weeks, rules);
}

describe("a student's term grade", () => {
  it.each([
    [[100, 40, 80], {}, 'graded', 73.33],
    [[100, 40, 80], { drop: 1 }, 'graded', 90],
    [[100, 'excused', 80, 40], { drop: 1 }, 'graded', 90],
    [['excused', 'excused', 40], { drop: 2 }, 'graded', 40],
    [['excused', 'excused'], {}, 'excused', null],
    [['out', 60, 80], {}, 'graded', 70],
    [['out', 60, 90], { absent: 'zero' }, 'graded', 50],
    [[100, 'out'], { zeros: true }, 'left', null],
    [[100, 'out'], { absent: 'zero' }, 'graded', 50],
    [[100, 'out', 80], {}, 'ungraded', null],
    [[100, null, 80], { drop: 1 }, 'ungraded', null],
    [[100, null, 80], { zeros: true }, 'graded', 60],
  ] as const)('for the weeks %j with rules %j is %s: %s', (results, rules, status, total) => {
    const result = termWithAda(results, rules);
    expect(result.rows[1]).toMatchObject({ status, total });
    expect(listUnresolved(result).length > 0).toBe(status === 'ungraded');
  });

  it('is pending until every weighted week is graded, even with --zeros', () => {
    const first = week(1, [{ id: 'ada', percent: 80 }]);
    const waiting = term([first, week(2, null)], { zeros: true, absent: 'zero' });
    expect(waiting.rows[0]).toMatchObject({ total: null, soFar: 80 });
    expect(listUnresolved(waiting)[0]).toContain("week-2 hasn't been graded yet");
    expect(term([first, week(2, null, 0)]).rows[0]!.total).toBe(80);
  });

  it('is pending if there is no roster to show whether they joined late or submitted nothing', () => {
    const [ada, ben] = ['ada', 'ben'].map((id) => ({ id, percent: 80, inRoster: false }));
    const result = term([week(1, [ben!]), week(2, [ben!, ada!])]);
    expect(result.rows.map(({ total }) => total)).toEqual([80, null]);
  });
});

it('drops the weeks whose removal gives the highest grade', () => {
  const weeks = [95, 40, 55, 70, 10].map((percent, i) => ({
    percent,
    weight: [2, 1, 9, 3, 0.2][i]!,
  }));
  const means = weeks.flatMap((a, i) =>
    weeks.slice(i + 1).map((b) => weightedMean(weeks.filter((one) => one !== a && one !== b))),
  );
  expect(weightedMean(keepBest(weeks, 2))).toBeCloseTo(Math.max(...means));
  expect(keepBest(weeks, 1)).not.toContain(weeks[2]);
});

describe('across weeks', () => {
  const ada = { id: '007', name: 'Ada Abel', email: 'ada@school.example', percent: 100 };

  it('links a student by id or email address', () => {
    const later = [week(2, [{ ...ada, id: '7', email: '' }]), week(3, [{ ...ada, id: 'aabel' }])];
    expect(term([week(1, [ada]), ...later]).rows).toMatchObject([{ total: 100 }]);
  });

  it('grades neither of two people with one id until the teacher tells them apart', () => {
    const weeks = [week(1, [ada]), week(2, [{ id: '007', name: 'Ben Berg', percent: 0 }])];
    const { rows, questions, rules } = term(weeks, { zeros: true });
    expect(rows.map(({ total }) => total)).toEqual([null, null]);
    expect(questions[0]!.remedy).toContain("--answer 'Ben Berg (007) in week-2=new'");
    const links = linkLearners(weeks, { 'Ben Berg (007) in week-2': 'new' });
    expect(computeTerm(rules, weeks, links)).toMatchObject({
      rows: [{ status: 'left' }, { total: 0 }],
      questions: [],
    });
  });

  it("keeps a link after one week's roster is corrected", () => {
    const corrected = {
      ...week(1, [{ id: 'zoe', name: 'Zoe Kim', percent: 50 }]),
      formerOf: () => [ada],
    };
    const later = week(2, [{ ...ada, id: '551', name: 'Abel, Ada' }]);
    expect(term([corrected, later]).rows).toMatchObject([{ total: 75 }]);
  });

  it('lets the teacher undo an automatic link', () => {
    const weeks = [week(1, [ada]), week(2, [ada]), week(3, [ada])];
    const { people } = linkLearners(weeks, { 'Ada Abel (007) in week-2': 'new' });
    expect(people.map(({ size }) => size)).toEqual([1, 2]);
  });

  it('links all equal names with one answer, except namesakes', () => {
    const names = ['Ada Abel', 'Ben Berg', 'Wei Li', 'Wei Li'];
    const weeks = [1, 2, 3].map((n) =>
      week(
        n,
        names.map((name, index) => ({ id: `${n}00${index}`, name, percent: 50 })),
      ),
    );
    expect(linkLearners(weeks).questions.at(-1)!.remedy).toContain('equal names=same');
    const { people } = linkLearners(weeks, { 'equal names': 'same' });
    expect(people.map(({ size }) => size)).toEqual([3, 3, 1, 1, 1, 1, 1, 1]);
  });

  it("reports work from someone who isn't on any roster without grading it", () => {
    const result = term([week(1, [ada, { id: 'upload', percent: 50, inRoster: false }])]);
    expect(result.rows).toHaveLength(1);
    expect(listNotes(result)).toEqual(['Not in any roster, so not graded: upload in week-1.']);
  });

  it('sorts week 10 after week 2', () => {
    const weeks = orderWeeks([1, 10, 2].map((number) => week(number, [ada])));
    expect(weeks.map(({ folder }) => folder)).toEqual(['week-1', 'week-2', 'week-10']);
  });
});

it('explains why a student is falling behind, and ignores ungraded work', () => {
  expect(listAtRisk(termWithAda([100, 90, 30]), 50)).toMatchObject([
    { reasons: ['30% in Week 3. Not passed: Watch.'] },
  ]);
  expect(listAtRisk(termWithAda([10, 20, 60]), 50)).toMatchObject([
    { reasons: ['Below 50% for the term, because of Week 1, Week 2.'] },
  ]);
  expect(listAtRisk(termWithAda([10, 20, 60], { drop: 1 }), 50)).toMatchObject([
    { reasons: ['Below 50% for the term, because of Week 2.'] },
  ]);
  expect(listAtRisk(termWithAda([60, null, null], { zeros: true }), 50)).toEqual([]);
});

describe('exports', () => {
  it('leave missing grades empty', async () => {
    const result = termWithAda([80, null]);
    expect((await exportTerm(result, 'csv')).data).toContain(
      'ada,ada,,,ungraded,,100,80,,80,graded,,ungraded',
    );
    expect(JSON.parse(String((await exportTerm(result, 'json')).data))).toMatchObject({
      format: 'course/term/v1',
      learners: [{ total: 100 }, { total: null, weeks: [{ points: 8 }, { points: null }] }],
    });
    expect((await exportTerm(result, 'moodle')).data).not.toContain('ada');
  });

  it('fill the Canvas column using its own scale', async () => {
    const file = (ben: string, ada: string) =>
      `Student,ID,SIS Login ID,Term (7)\nPoints Possible,,,50\nben,1,ben,${ben}\nada,2,ada,${ada}\n`;
    const into = { bytes: Buffer.from(file('', '3')), path: 'g.csv' };
    const fill = async (second: number | null) =>
      Buffer.from(
        (await exportTerm(termWithAda([80, second]), 'canvas', { into })).data,
      ).toString();
    expect(await fill(60)).toBe(file('50', '35'));
    expect(await fill(null)).toBe(file('50', '3'));
  });

  it('fill any table without reporting a pending student as unknown', async () => {
    const into = { bytes: Buffer.from('login,Final\nben,\nada,3\n'), path: 'g.csv' };
    const filled = await exportTerm(termWithAda([80, null]), 'csv', {
      into,
      column: 'Final',
      outOf: 6,
    });
    expect(Buffer.from(filled.data).toString()).toBe('login,Final\nben,6\nada,3\n');
    expect(filled.remarks.join()).not.toContain('ada');
  });

  it('and the report page escape names', async () => {
    const result = term([week(1, [{ id: 'x', name: '=1+<img src=x>', percent: 0 }])]);
    expect((await exportTerm(result, 'csv')).data).toContain("'=1+");
    const page = renderTermPage({ term: result, atRisk: listAtRisk(result, 50), linkTo: () => '' });
    expect(page).toContain('=1+&lt;img');
    expect(page).not.toContain('<img');
  });
});

it("the report page shows a week's questions with their choices", () => {
  const result = week(1, [{ id: 'ada', percent: 100 }]);
  const remedy = formatAnswerInstructions('Days', { ignore: 'no effect' });
  const questions = [
    { about: 'owner' as const, learners: [], exercises: [], text: 'Which?', remedy },
  ];
  const withQuestions = term([{ ...result, grades: { ...result.grades!, questions } }]);
  expect(renderTermPage({ term: withQuestions, atRisk: [], linkTo: () => '' })).toMatch(
    /in week-1.*Which\?.*<code>--answer .*Days=ignore/,
  );
});
