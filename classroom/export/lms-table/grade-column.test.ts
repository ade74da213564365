import { describe, expect, it } from 'vitest';
import { fillCanvas } from './canvas.ts';
import { listColumns } from './grade-column.ts';
import { madeFile, madeGrades } from './testing/made-grades.ts';

const long = 'Week 5: Where a Pod fits';

it.each([
  [long, ['Week 4', 'Week 5', 'Week 50', 'Week 5.1'], ['Week 5']],
  [long, ['Assignment: Week 05 (Real)'], ['Assignment: Week 05 (Real)']],
  [long, ['Week 5 [Total Pts: 20 Score] |47'], ['Week 5 [Total Pts: 20 Score] |47']],
  [long, ['Where a Pod fits /20'], ['Where a Pod fits /20']],
  [long, ['Week 5', `${long} (20)`], [`${long} (20)`]],
  [long, ['Week 5', 'Where a Pod fits'], ['Week 5', 'Where a Pod fits']],
  [long, ['Week 5: Storage', 'Week 4: Where a Pod fits', 'Week'], []],
  [long, ['Quiz: Week 5 (Real)'], []],
  ['Week 1 – Pods', ['Week 10', 'Week 1'], ['Week 1']],
  ['Week 10: Pods', ['Week 1', 'Week 1.0'], []],
  ['第5周：调度', ['第5周', '第15周'], ['第5周']],
  ['Week 5 - 6', ['Week 5'], []],
  ['Lab: Pods', ['Lab'], []],
  ['Week 5', [long, 'Week 5 - Comments', 'Week 5: Extension'], [long]],
  ['Week 5', [`Assignment: ${long} (Real)`], [`Assignment: ${long} (Real)`]],
  ['Week 5', [long, 'Week 5'], ['Week 5']],
  ['Week 5', [long, 'Week 5: Quiz'], [long, 'Week 5: Quiz']],
  ['Week 5', ['Week 5: Quiz'], []],
  ['Week 1', ['Week 10: Pods', 'Week 1.1: Pods', 'Week 1 - Week 3'], []],
])('the title "%s" among %j matches %j', (title, header, matches) => {
  expect(listColumns(header, title).map((index) => header[index])).toEqual(matches);
});

describe('a Canvas gradebook', () => {
  function fill(title: string, first: string, second: string) {
    const learners = [{ id: 'alee', percent: 75 }];
    const grades = madeGrades(learners);
    const text = `Student,ID,SIS Login ID,Section,${first},${second}\nPoints Possible,,,,20,20\nAnn,1,alee,A,,`;
    return fillCanvas({ ...grades, rules: { ...grades.rules, title } }, madeFile(learners, text));
  }

  it.each([
    [long, 'Week 50 (1)', 'Week 5 (2)'],
    ['Week 5', 'Week 50: Pods (1)', `${long} (2)`],
  ])('gets the grades for "%s" in its existing column, and says which', (title, first, second) => {
    const { data, remarks } = fill(title, first, second);
    expect(Buffer.from(data).toString()).toMatch(/alee,A,,15$/);
    expect(remarks).toEqual([`The grades are in the column "${second}".`]);
  });

  it('gets a new column rather than have a quiz or the total of a group overwritten', () => {
    const { remarks } = fill('Week 5', 'Week 5: Quiz (1)', 'Week 5: Pods Current Score');
    expect(remarks.join()).toContain('has no column "Week 5", so one was added');
  });

  it.each([
    [long, 'Week 5 (1)', 'Week 5 (2)'],
    [long, 'Week 5 - Where a Pod fits (1)', 'Week 5 (2)'],
    ['Week 5', `${long} (1)`, 'Week 5: Quiz (2)'],
  ])('asks whether "%s" means "%s" or "%s"', (title, first, second) => {
    expect(() => fill(title, first, second)).toThrow(`but it does have "${first}", "${second}"`);
  });
});
