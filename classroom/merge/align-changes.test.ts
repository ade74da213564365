import { expect, it } from 'vitest';
import type { Adjustment } from '../store/adjustments.ts';

const mine = createTeamMark('Red: ada ben', 7, ['ada.zip']);
const theirs = createTeamMark('Pink: ada ben', 7, ['ben.zip']);

it.each([
  ['the team has another name and upload there', theirs],
  ['the team has another member there', createTeamMark('Red: ada cy', 7, ['ada.zip'])],
  [
    "their release stored it as the students' own",
    ['ada', 'ben'].map((id) => createOwnMark(id, 7)),
  ],
])('takes my version of a mark that we both have if %s', (_, rows) => {
  expect(alignChanges(rows, mine)).toEqual(mine);
});

it("leaves their new marks alone, and students' own marks that we both have", () => {
  const rows = [...createTeamMark('Pink: ada ben', 5, ['ben.zip']), createOwnMark('cy', 9)];
  expect(alignChanges(rows, [...mine, createOwnMark('dee', 9)])).toEqual(rows);
});

it("doesn't pretend that they have a member's copy that a conflict has kept from them", () => {
  expect(alignChanges([theirs[0]!], mine)).toEqual([mine[0]]);
});

it("brings over a member's copy that a conflict has kept from me", () => {
  expect(alignChanges(theirs, [mine[0]!])).toEqual(mine);
});

it.each([
  [['ben.zip'], ['ben.zip', 'ada.zip']],
  [['cy.zip'], ['cy.zip']],
])('lets their new mark for %j replace a shared one only if they saw it', (entries, expected) => {
  const newer = createTeamMark('Pink: ada', 5, entries);
  expect(alignChanges([...theirs, ...newer], mine).at(-1)).toEqual({
    ...newer[0],
    entries: expected,
  });
});

it("doesn't stretch their new extension to another upload", () => {
  const { learner, team, entries, atMs } = theirs[0]!;
  const fields = { extension: { days: 2 }, text: '2d', reason: '' };
  const extension: Adjustment = { table: 'extensions', learner, team, entries, atMs, ...fields };
  expect(alignChanges([...theirs, extension], mine).at(-1)).toEqual(extension);
});
