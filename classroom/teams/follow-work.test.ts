import { describe, expect, it } from 'vitest';
import { FakeClass } from '../testing/fake-class.ts';
import type { FakeUpload } from '../testing/fake-teams.ts';

const roster = 'Red: ada ben, Blue: cy dee';
const split = 'Red: ada, Green: ben, Blue: cy dee';
const listIds = (values: object): string => Object.keys(values).sort().join(' ');

describe("a team's points", () => {
  it.each<[string, FakeUpload[], string, string]>([
    ['go to a student who joins', ['Red.zip'], 'Red: ada ben cy, Blue: dee', 'ada ben cy'],
    ["don't go with a student who leaves", ['Red.zip'], 'Red: ada, Blue: ben cy dee', 'ada'],
    ['go with the uploader if the team splits', ['ben.zip'], split, 'ben'],
    ['go with the upload that counted', ['ada.zip', 'ben.zip'], split, 'ben'],
    ['go with the uploader if the team is dissolved', ['ben.zip'], 'ada ben cy dee', 'ben'],
    ["go to the uploader's new team", ['ben.zip'], 'Red: ada, Blue: ben cy dee', 'ben cy dee'],
    ['stay if the team is renamed', ['ben.zip'], 'Pink: ada ben, Red: cy dee', 'ada ben'],
    ['stay with the name until there is work', [], 'Red: ada cy, Blue: ben dee', 'ada cy'],
    ['stay if a team without work is renamed', [], 'Pink: ben ada, Blue: cy dee', 'ada ben'],
    ['stay if two teams without work swap names', [], 'Blue: ada ben, Red: cy dee', 'ada ben'],
    ['go to no one if the name and the team are gone', [], 'A: ada cy, B: ben dee', ''],
    ["don't go to another team that's named on the entry", ['ada+cy.zip'], roster, 'ada ben'],
  ])('%s', async (_, uploads, changed, expected) => {
    const week = await FakeClass.open(roster, uploads);
    await week.override('Red', 7);
    await week.regrade(changed);
    expect(listIds(await week.readPoints())).toBe(expected);
    await week.regrade(roster);
    expect(await week.readPoints(), 'after undoing the change').toEqual({ ada: 7, ben: 7 });
  });

  it.each<[string, FakeUpload[], string]>([
    ['follow a file that is renamed', [{ name: 'ada.zip', key: 'ben.zip' }], 'ada'],
    ['stay with a file that is edited', [{ name: 'ben.zip', key: 'edited' }], 'ben'],
    ["don't follow a copy of the file", ['ben.zip', { name: 'cy.zip', key: 'ben.zip' }], 'ben'],
    ["don't follow a later upload", ['ben.zip', 'ada.zip'], 'ben'],
    ['stay with the name if the file is gone', ['cy.zip'], 'ada'],
    [
      'stay with a file that is now the older of two uploads',
      ['ben.zip', { name: 'ben.zip', key: 'newer' }, { name: 'cy.zip', key: 'ben.zip' }],
      'ben',
    ],
  ])('%s, when the team splits afterward', async (_, uploads, expected) => {
    const week = await FakeClass.open(roster, ['ben.zip']);
    await week.override('Red', 7);
    await week.regrade(roster, uploads);
    await week.regrade(split);
    expect(listIds(await week.readPoints())).toBe(expected);
  });

  it('go with the attempt that the teacher chose', async () => {
    const week = await FakeClass.open(roster, ['ben.zip', 'ada.zip', 'ada-2.zip']);
    const choice = { learner: 'ada', about: 'attempt', value: 1, reason: '' } as const;
    await week.store.data.adjustments.append('decisions', choice);
    await week.override('Red', 7);
    await week.regrade(split);
    expect(await week.readPoints()).toEqual({ ben: 7 });
  });

  it('go with the first work that arrives after they were given', async () => {
    const week = await FakeClass.open(roster);
    await week.override('Red', 7);
    await week.regrade(roster, ['ben.zip', 'cy.zip']);
    await week.regrade(split);
    expect(await week.readPoints()).toEqual({ ben: 7 });
  });

  it.each<[string, FakeUpload]>([
    ['the same', 'cy.zip'],
    ['a new', { name: 'cy-final.zip', key: 'cy.zip' }],
  ])("don't leave with work that a newcomer brought along under %s name", async (_, upload) => {
    const week = await FakeClass.open(roster, ['cy.zip']);
    await week.override('Red', 7);
    await week.regrade('Red: ada ben cy, Blue: dee', [upload]);
    await week.regrade(roster);
    expect(await week.readPoints()).toEqual({ ada: 7, ben: 7 });
  });

  it("don't go to another team that emailed the same file", async () => {
    const emailed = (name: string): FakeUpload => ({ name, key: 'same', origin: 'added' });
    const week = await FakeClass.open(roster, [emailed('ada.zip')]);
    await week.override('Red', 7);
    await week.regrade(roster, [emailed('cy.zip')]);
    expect(await week.readPoints()).toEqual({ ada: 7, ben: 7 });
  });

  it("don't go to another team on the same entry whose members get new ids", async () => {
    const week = await FakeClass.open(roster, ['Red+Blue.zip']);
    await week.override('Red', 7);
    await week.regrade('Red: ada ben, Blue: cy d2', undefined, (id) => (id === 'dee' ? 'd2' : id));
    expect(await week.readPoints()).toEqual({ ada: 7, ben: 7 });
  });
});

describe("a team's extension", () => {
  it.each<[string, FakeUpload[], FakeUpload[], string]>([
    ['stays with the name without any work', [], [], 'ada'],
    ['goes with the only upload', ['ben.zip'], ['ben.zip'], 'ben'],
    ['covers every upload', ['ada.zip', 'ben.zip'], ['ada.zip', 'ben.zip'], 'ada ben'],
    ['covers later uploads', ['ben.zip'], ['ben.zip', 'ada.zip', 'cy.zip'], 'ada ben'],
  ])('%s, when the team splits', async (_, uploads, later, expected) => {
    const week = await FakeClass.open(roster, uploads);
    await week.extend('Red', 2);
    await week.regrade(roster, later);
    await week.regrade(split);
    expect(listIds(await week.readExtensions())).toBe(expected);
  });
});

it("gives a newcomer the team's comment and extension, and takes them from a leaver", async () => {
  const week = await FakeClass.open(roster, ['Red.zip']);
  await week.comment('Red', 'Well done');
  await week.extend('Red', 2);
  await week.regrade('Red: ada cy, Blue: ben dee');
  expect(await week.readComments()).toEqual({ ada: 'Well done', cy: 'Well done' });
  expect(await week.readExtensions()).toEqual({ ada: '2d', cy: '2d' });
});

it('lets students keep their own points, comment and extension wherever they go', async () => {
  const week = await FakeClass.open(roster, ['ada.zip']);
  await week.override('ada', 9);
  await week.comment('ada', 'Well done');
  await week.extend('ada', 2);
  await week.regrade('Red: ben, Blue: ada cy dee');
  expect(await week.readPoints()).toEqual({ ada: 9 });
  expect(await week.readComments()).toEqual({ ada: 'Well done' });
  expect(await week.readExtensions()).toEqual({ ada: '2d' });
});
