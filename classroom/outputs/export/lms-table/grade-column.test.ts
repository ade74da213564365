import { describe, expect, it } from 'vitest';
import { fillCanvas } from './canvas.ts';
import { listMatchingColumns } from './grade-column.ts';
import { createFakeGradebook, createFakeTableFile } from './testing/fake-gradebook.ts';

const longTitle = 'Week 5: Where a Pod fits';

it.each([
  [longTitle, ['Week 4', 'Week 5', 'Week 50', 'Week 5.1'], ['Week 5']],
  [longTitle, ['Assignment: Week 05 (Real)'], ['Assignment: Week 05 (Real)']],
  [longTitle, ['Week 5 [Total Pts: 20 Score] |47'], ['Week 5 [Total Pts: 20 Score] |47']],
  [longTitle, ['Where a Pod fits /20'], ['Where a Pod fits /20']],
  [longTitle, ['Week 5', `${longTitle} (20)`], [`${longTitle} (20)`]],
  [longTitle, ['Week 5', 'Where a Pod fits'], ['Week 5', 'Where a Pod fits']],
  [longTitle, ['Week 5: Storage', 'Week 4: Where a Pod fits', 'Week'], []],
  [longTitle, ['Quiz: Week 5 (Real)'], []],
  ['Week 1 – Pods', ['Week 10', 'Week 1'], ['Week 1']],
  ['Week 10: Pods', ['Week 1', 'Week 1.0'], []],
  ['第5周：调度', ['第5周', '第15周'], ['第5周']],
  ['Week 5 - 6', ['Week 5'], []],
  ['Lab: Pods', ['Lab'], []],
  ['Week 5', [longTitle, 'Week 5 - Comments', 'Week 5: Extension'], [longTitle]],
  ['Week 5', [`Assignment: ${longTitle} (Real)`], [`Assignment: ${longTitle} (Real)`]],
  ['Week 5', [longTitle, 'Week 5'], ['Week 5']],
  ['Week 5', [longTitle, 'Week 5: Quiz'], [longTitle, 'Week 5: Quiz']],
  ['Week 5', ['Week 5: Quiz'], []],
  ['Week 1', ['Week 10: Pods', 'Week 1.1: Pods', 'Week 1 - Week 3'], []],
])('the title "%s" among %j matches %j', (title, header, matches) => {
  expect(listMatchingColumns(header, title).map((index) => header[index])).toEqual(matches);
});

describe('a Canvas gradebook', () => {
  function fill(title: string, first: string, second: string) {
    const learners = [{ id: 'alee', percent: 75 }];
    const grades = createFakeGradebook(learners);
    const text = `Student,ID,SIS Login ID,Section,${first},${second}\nPoints Possible,,,,20,20\nAnn,1,alee,A,,`;
    return fillCanvas(
      { ...grades, rules: { ...grades.rules, title } },
      createFakeTableFile(learners, text),
    );
  }

  it.each([
    [longTitle, 'Week 50 (1)', 'Week 5 (2)'],
    ['Week 5', 'Week 50: Pods (1)', `${longTitle} (2)`],
  ])(
    'gets the grades for "%s" in its existing column, which is reported',
    (title, first, second) => {
      const { data, remarks } = fill(title, first, second);
      expect(Buffer.from(data).toString()).toMatch(/alee,A,,15$/);
      expect(remarks).toEqual([`The grades are in the column "${second}".`]);
    },
  );

  it('gets a new column instead of overwriting a quiz or a group total', () => {
    const { remarks } = fill('Week 5', 'Week 5: Quiz (1)', 'Week 5: Pods Current Score');
    expect(remarks.join()).toContain('has no column "Week 5", so one was added');
  });

  it.each([
    [longTitle, 'Week 5 (1)', 'Week 5 (2)'],
    [longTitle, 'Week 5 - Where a Pod fits (1)', 'Week 5 (2)'],
    ['Week 5', `${longTitle} (1)`, 'Week 5: Quiz (2)'],
  ])('asks whether "%s" means "%s" or "%s"', (title, first, second) => {
    expect(() => fill(title, first, second)).toThrow(`but it does have "${first}", "${second}"`);
  });
});
