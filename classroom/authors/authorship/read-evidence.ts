import { abbreviate } from '../../inputs/assignment/answers.ts';
import { findMentions, listSigners, splitWords } from '../../inputs/assignment/find-mentions.ts';
import { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { formatTeam } from '../../inputs/assignment/team-names.ts';
import type { AuthorEvidence } from './decide-authors.ts';
import type { RosterTeams } from './roster-teams.ts';

/** What's known about an upload once its entry has been matched to the roster. */
export interface UploadClues extends Pick<AuthorEvidence, 'senders' | 'team' | 'isAssigned'> {
  /** The entry's path in the download. */
  readonly path: string;
  /** The names that were given to `hand-in` for this assignment. */
  readonly signatures: readonly string[];
  /** Students without work who are mentioned together with its sender. */
  readonly partners: readonly { readonly learner: string; readonly text: string }[];
}

type Names = Pick<AuthorEvidence, 'named' | 'clue'>;

/** Finds the students whom an upload names as its authors. One name only identifies the sender. */
export class EvidenceReader {
  readonly #index: RosterIndex;
  readonly #titleWords: ReadonlySet<string>;

  /** A word of the assignment's `title` doesn't name a team. */
  constructor(
    students: readonly RosterLearner[],
    private readonly teams: RosterTeams,
    title: string,
  ) {
    this.#index = new RosterIndex(students, { withTeams: true });
    this.#titleWords = new Set(splitWords(title).map(({ text }) => text));
  }

  /** Of several lists of names, one that contradicts the roster is the one to ask about. */
  read({ path, signatures, partners, ...sender }: UploadClues): AuthorEvidence {
    const { senders, isAssigned } = sender;
    // The teacher has given it to a team, whatever it says.
    if (isAssigned && senders.length === 0) return { ...sender, named: [], clue: '' };
    const byRoster = this.teams.listAuthors(sender);
    const lists: Names[] = [
      { named: senders, clue: 'submitted together' },
      ...signatures.map((text) => ({
        named: listSigners(this.#index, text).map(({ id }) => id),
        clue: `signed "${text}"`,
      })),
    ].filter(({ named }) => named.length > 1);
    if (senders.length > 0 && !isAssigned) lists.push(...this.#listNamedTeams(path, sender.team));
    if (partners.length > 0) {
      const named = [
        ...new Set([...byRoster, ...senders, ...partners.map(({ learner }) => learner)]),
      ];
      lists.push({ named, clue: `mentioned in "${abbreviate(partners[0]!.text)}"` });
    }
    const list = lists.find(({ named }) => !this.teams.areSame(named, byRoster)) ?? lists[0];
    return { ...sender, named: [], clue: '', ...list };
  }

  /** A team's name can be any word, so other teams only count if the sender's isn't named too. */
  #listNamedTeams(path: string, sendersTeam: string): Names[] {
    const teams = path
      .split('/')
      .flatMap((part) => findMentions(this.#index, splitWords(part)))
      .filter(
        ({ isTeam, kind, text }) => isTeam && kind !== 'number' && !this.#titleWords.has(text),
      )
      .toSorted((a, b) => b.text.length - a.text.length)
      .flatMap(({ learners }) => [...learners].map(({ group }) => group));
    // A bare number fits several sections' teams, so the longest mention comes first.
    return (teams.includes(sendersTeam) ? [sendersTeam] : teams.slice(0, 1)).map((team) => ({
      named: this.teams.listMembers(team),
      clue: `named after ${formatTeam(team)}`,
    }));
  }
}
