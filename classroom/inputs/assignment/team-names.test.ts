import { expect, it } from 'vitest';
import { normalizeTeamName, TeamNames } from './team-names.ts';

it.each(['team 1', 'Team1', 'TEAM  1', 'Team_1', 'Team-01', 'Team 001', 'Team #1', 'Team\u00a01'])(
  'takes "%s" for Team 1',
  (name) => expect(normalizeTeamName(name)).toBe(normalizeTeamName('Team 1')),
);

it.each([
  ['Raft Riders', 'raft_riders'],
  ['1 - A', '1a'],
])('takes "%s" for "%s"', (a, b) => expect(normalizeTeamName(a)).toBe(normalizeTeamName(b)));

it.each([
  ['Team 1 2', 'Team 12'],
  ['Team 10', 'Team 1'],
  ['Team 100', 'Team 10'],
  ['C++', 'C#'],
  ['C#', 'C'],
  ['A-', 'A'],
  ['🐙', '🦀'],
])('tells "%s" from "%s"', (a, b) => expect(normalizeTeamName(a)).not.toBe(normalizeTeamName(b)));

it.each([
  ['Red', ['Red']],
  ['rEd', ['Red', 'RED']],
  ['c++ club', ['C++ Club']],
  ['team-1', ['Team 1']],
])('finds the teams whose name is closest to "%s"', (query, expected) => {
  const teams = new TeamNames(['Red', 'RED', 'C++ Club', 'C# Club', 'Team 1'], (name) => name);
  expect(teams.find(query, { withAliases: false })).toEqual(expected);
});
