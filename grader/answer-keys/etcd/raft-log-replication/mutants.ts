import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make when they write a replicated log, each as one change to the reference. */
export const mutants: Mutant[] = [
  {
    name: 'takes-half-for-a-majority',
    find: 'Math.floor(voters.length / 2) + 1',
    replace: 'Math.ceil(voters.length / 2)',
    fails: [
      'The majority index > of an even number half is not enough: both of two, three of four (rule 1)',
      'Committing > of four voters three must have it: two are no majority (rule 13)',
    ],
  },
  {
    name: 'sorts-indexes-like-texts',
    find: '.sort((a, b) => a - b)',
    replace: '.sort()',
    fails: ['The majority index > indexes are numbers, not texts: 9 comes before 10 (rule 1)'],
  },
  {
    name: 'waits-for-all-voters',
    find: 'reached.at(-quorum)!',
    replace: 'reached.at(0)!',
    fails: [
      'The majority index > of three voters the second highest index is what two have reached (rule 1)',
      'Committing > an entry that a majority has is committed, and all are told (rules 13 and 15)',
    ],
  },
  {
    name: 'counts-everybody-in-match-instead-of-the-voters',
    find: 'voters.map((id) => match.get(id) ?? 0)',
    replace: '[...match.values()]',
    fails: [
      'The majority index > a node that is no voter does not count (rule 1)',
      'The majority index > a voter that is not in match has reached 0 (rule 1)',
    ],
  },
  {
    name: 'counts-its-own-log-twice',
    find: 'committedIndex(this.#voters, match',
    replace: 'committedIndex([...this.#voters, this.#id], match',
    fails: ['Committing > of four voters three must have it: two are no majority (rule 13)'],
  },
  {
    name: 'does-not-count-its-own-log',
    find: 'match.set(this.#id, this.#log.lastIndex)',
    replace: 'match',
    fails: [
      'Committing > an entry that a majority has is committed, and all are told (rules 13 and 15)',
      'Committing > a single voter commits at once (rule 14)',
    ],
  },
  {
    name: 'commits-by-count-across-terms',
    find: ' || this.#log.termAt(index) !== this.#term) return false',
    replace: ') return false',
    fails: [
      'Committing > an entry of an earlier term is not committed by counting (rule 13)',
      'Committing > Figure 8 (c), (d): an entry of term 2 on three of five is not committed, and may yet be overwritten',
      'Committing > whatever a network does, each call gives what the rules say',
    ],
  },
  {
    name: 'forgets-the-log-in-a-restart',
    find: 'new RaftLog(saved)',
    replace: 'new RaftLog()',
    fails: ['What a follower commits > a restarted node goes on with the log where it was'],
  },
  {
    name: 'cuts-where-an-old-append-ends',
    find: 'if (entries.some(isNew)) this.#log.replaceFrom(entries);',
    replace: 'void isNew;\n    this.#log.replaceFrom(entries);',
    fails: ['Following > an old append whose entries are all there cuts nothing (rule 3)'],
  },
  {
    name: 'takes-entries-of-the-same-index-for-the-same',
    find: 'this.#log.termAt(entry.index) !== entry.term',
    replace: 'this.#log.termAt(entry.index) === undefined',
    fails: ['Following > an entry of another term goes, with all that follow it (rule 3)'],
  },
  {
    name: 'compares-indexes-but-not-terms',
    find: 'if (this.#log.termAt(index) !== logTerm)',
    replace: 'if (index > this.#log.lastIndex)',
    fails: [
      'Following > nothing is taken when the entry before them is of another term, and nothing is cut (rule 2)',
    ],
  },
  {
    name: 'takes-entries-behind-a-gap',
    find: 'if (this.#log.termAt(index) !== logTerm)',
    replace: 'if ((this.#log.termAt(index) ?? logTerm) !== logTerm)',
    fails: ['Following > nothing is taken when the log ends before them: no gap, ever (rule 2)'],
  },
  {
    name: 'takes-everything-unchecked',
    find: 'if (this.#log.termAt(index) !== logTerm)',
    replace: 'if (logTerm < 0)',
    fails: [
      'Following > nothing is taken when the log ends before them: no gap, ever (rule 2)',
      'Following > nothing is taken when the entry before them is of another term, and nothing is cut (rule 2)',
    ],
  },
  {
    name: 'vouches-for-its-whole-log',
    find: 'return this.#accept(message, covered);',
    replace: 'return this.#accept(message, this.#log.lastIndex);',
    fails: [
      'Following > the answer names the last entry of the message, and not that of the log (rule 4)',
    ],
  },
  {
    name: 'believes-the-commit-index-without-the-min',
    find: 'this.#log.commitTo(Math.min(commit, covered));',
    replace: 'this.#log.commitTo(commit);',
    fails: [
      'What a follower commits > but not beyond the last entry that the message covers (rule 5)',
      'Committing > whatever a network does, each call gives what the rules say',
    ],
  },
  {
    name: 'takes-its-own-last-entry-for-verified',
    find: 'Math.min(commit, covered)',
    replace: 'Math.min(commit, this.#log.lastIndex)',
    fails: [
      'What a follower commits > entries of its own after those of the message can be wrong, so they are not committed (rule 5)',
    ],
  },
  {
    name: 'commits-nothing-on-a-heartbeat',
    find: "    this.#log.commitTo(commit);\n    return { type: 'MsgHeartbeatResp'",
    replace: "    return { type: 'MsgHeartbeatResp'",
    fails: [
      'What a follower commits > a heartbeat commits what it tells, and is answered (rule 6)',
    ],
  },
  {
    name: 'leads-without-an-entry-of-its-own',
    find: "return this.propose('');",
    replace: 'return this.#appendToAll();',
    fails: [
      'Leading > a new leader appends an entry without data and sends it to the others (rule 7)',
    ],
  },
  {
    name: 'sends-appends-to-itself',
    find: 'for (const id of this.#voters) if (id !== this.#id) this',
    replace: 'for (const id of this.#voters) this',
    fails: [
      'Leading > a new leader appends an entry without data and sends it to the others (rule 7)',
    ],
  },
  {
    name: 'begins-with-every-peer-at-the-first-entry',
    find: 'const next = this.#log.lastIndex + 1;',
    replace: 'const next = 1;',
    fails: [
      'Leading > its first appends begin after the log that it has, and name the end of it (rules 7 and 9)',
    ],
  },
  {
    name: 'sends-only-the-newest-entry',
    find: 'entries: this.#log.entriesFrom(next)',
    replace: 'entries: this.#log.entriesFrom(Math.max(next, this.#log.lastIndex))',
    fails: ['Leading > entries without an answer are sent again with the next proposal (rule 9)'],
  },
  {
    name: 'gives-a-proposal-the-term-of-the-last-entry',
    find: 'this.#log.append(this.#term, data);',
    replace: 'this.#log.append(this.lastTerm || this.#term, data);',
    fails: [
      'Leading > its first appends begin after the log that it has, and name the end of it (rules 7 and 9)',
    ],
  },
  {
    name: 'never-goes-back',
    find: 'peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: '',
    fails: [
      'Bringing peers up to date > a refusal takes the leader back to what its hint names (rule 12)',
    ],
  },
  {
    name: 'goes-back-one-entry-at-a-time',
    find: 'peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'peer.next = index;',
    fails: [
      'Bringing peers up to date > a refusal takes the leader back to what its hint names (rule 12)',
      'Bringing peers up to date > one refusal skips a whole term, on either side (rule 12)',
    ],
  },
  {
    name: 'goes-back-below-the-first-entry',
    find: 'this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'this.#log.lastUpTo(rejectHint, logTerm);',
    fails: [
      'Bringing peers up to date > a peer whose log shares nothing gets the whole log (rule 12)',
    ],
  },
  {
    name: 'takes-the-hint-as-it-comes',
    find: 'this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'rejectHint + 1;',
    fails: [
      'Bringing peers up to date > and further, if its own entries there are of a later term than the hint (rule 12)',
    ],
  },
  {
    name: 'obeys-old-refusals',
    find: '!peer || index <= peer.match || index !== peer.next - 1',
    replace: '!peer',
    fails: [
      'Bringing peers up to date > a refusal of something not asked last is old and ignored (rule 12)',
      'Bringing peers up to date > a refusal of what the peer has taken meanwhile is old and ignored (rule 12)',
    ],
  },
  {
    name: 'believes-answers-that-were-overtaken',
    find: 'if (!peer || index <= peer.match) return [];',
    replace: 'if (!peer) return [];',
    fails: [
      'Bringing peers up to date > an old answer is ignored, also when it tells of less (rule 10)',
    ],
  },
  {
    name: 'waits-for-the-next-proposal-to-catch-up',
    find: 'return this.#countCommit() ? this.#appendToAll() : this.#catchUp(from);',
    replace: 'return this.#countCommit() ? this.#appendToAll() : [];',
    fails: [
      'Bringing peers up to date > a peer that has answered and still lacks entries gets them at once (rule 11)',
    ],
  },
  {
    name: 'never-sends-again-what-was-lost',
    find: 'return this.#catchUp(message.from);',
    replace: 'return [];',
    fails: [
      'Bringing peers up to date > a peer that answers a heartbeat and lacks entries gets them again (rule 11)',
    ],
  },
  {
    name: 'keeps-a-new-commit-index-to-itself',
    find: 'return this.#countCommit() ? this.#appendToAll() : this.#catchUp(from);',
    replace: 'this.#countCommit();\n    return this.#catchUp(from);',
    fails: [
      'Committing > an entry that a majority has is committed, and all are told (rules 13 and 15)',
    ],
  },
  {
    name: 'a-single-voter-waits-for-answers',
    find: '    this.#countCommit();\n    return this.#appendToAll();',
    replace: '    return this.#appendToAll();',
    fails: ['Committing > a single voter commits at once (rule 14)'],
  },
  {
    name: 'goes-back-to-the-first-entry-at-once',
    find: 'peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'peer.next = 1;',
    fails: [
      'Bringing peers up to date > a refusal takes the leader back to what its hint names (rule 12)',
    ],
  },
  {
    name: 'takes-what-it-has-sent-for-taken',
    find: '    peer.match = index;',
    replace: '    peer.match = this.#log.lastIndex;',
    fails: [
      'Bringing peers up to date > a peer that has answered and still lacks entries gets them at once (rule 11)',
    ],
  },
  {
    name: 'moves-next-when-it-sends',
    find: '    const { next } = this.#peers.get(peer)!;',
    replace: `    const progress = this.#peers.get(peer)!;
    const { next } = progress;
    progress.next = this.#log.lastIndex + 1;`,
    fails: ['Leading > entries without an answer are sent again with the next proposal (rule 9)'],
  },
  {
    name: 'changes-the-indexes-that-it-counts',
    find: 'voters.map((id) => match.get(id) ?? 0).sort((a, b) => a - b)',
    replace:
      '(voters as number[]).sort((a, b) => (match.get(a) ?? 0) - (match.get(b) ?? 0)).map((id) => match.get(id) ?? 0)',
    fails: ['The majority index > the voters and their indexes stay as they were (rule 1)'],
  },
  {
    name: 'compares-only-the-first-entry-and-the-length',
    find: 'entries.some(isNew)',
    replace: 'index + entries.length > this.#log.lastIndex || entries.slice(0, 1).some(isNew)',
    fails: [
      'Following > the last entry alone can be another one, also in a log of the same length (rule 3)',
    ],
  },
  {
    name: 'sends-a-thousand-entries-at-most',
    find: 'this.#log.entriesFrom(next), commit',
    replace: 'this.#log.entriesFrom(next).slice(0, 1000), commit',
    fails: [
      'Committing > a large cluster with a long log works as a small one, also in a late term (rules 13 and 14)',
    ],
  },
  {
    name: 'fills-the-callers-map-up',
    find: '  const reached = voters',
    replace:
      '  for (const id of voters) if (!match.has(id)) (match as Map<number, number>).set(id, 0);\n  const reached = voters',
    fails: ['The majority index > the voters and their indexes stay as they were (rule 1)'],
  },
  {
    name: 'leaves-out-proposals-without-data',
    find: '    this.#log.append(this.#term, data);',
    replace:
      "    if (data !== '' || this.lastTerm !== this.#term) this.#log.append(this.#term, data);",
    fails: ['Leading > each proposal is an entry, also with the same data or with none (rule 8)'],
  },
  {
    name: 'counts-the-nodes-from-1',
    find: 'for (const id of this.#voters) if',
    replace: 'for (const [i] of this.#voters.entries()) for (const id of [i + 1]) if',
    fails: ['Leading > the nodes of a cluster can have any numbers (rules 7 and 8)'],
  },
  {
    name: 'empties-the-message',
    find: '    return this.#accept(message, covered);',
    replace: '    (entries as Entry[]).length = 0;\n    return this.#accept(message, covered);',
    fails: ['Following > the message stays as it is (rule 4)'],
  },
  {
    name: 'compares-only-the-first-entries',
    find: 'entries.some(isNew)',
    replace: 'entries.slice(0, 10).some(isNew)',
    fails: [
      'Following > the term tells entries apart, and not the data, also at the end of a long append (rule 3)',
    ],
  },
  {
    name: 'a-heartbeat-commits-only-entries-of-its-term',
    find: '    this.#log.commitTo(commit);',
    replace: '    if (this.#log.termAt(commit) === term) this.#log.commitTo(commit);',
    fails: [
      'What a follower commits > a heartbeat also commits entries of an earlier term, and those after a late append (rule 6)',
    ],
  },
  {
    name: 'trims-the-data-of-a-proposal',
    find: 'append(this.#term, data)',
    replace: 'append(this.#term, data.trim())',
    fails: ['Leading > each proposal is an entry, also with the same data or with none (rule 8)'],
  },
  {
    name: 'drops-proposals-while-much-is-not-committed',
    find: '    this.#log.append(this.#term, data);',
    replace:
      "    if (data !== '' && this.#log.lastIndex - this.#log.commit > 100) return [];\n    this.#log.append(this.#term, data);",
    fails: [
      'Committing > a large cluster with a long log works as a small one, also in a late term (rules 13 and 14)',
    ],
  },
  {
    name: 'gives-up-after-10-refusals',
    find: '  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {\n',
    replace:
      '  #refusals = 0;\n  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {\n    if (++this.#refusals > 10) return [];\n',
    fails: ['Bringing peers up to date > a leader goes back as often as a peer refuses (rule 12)'],
  },
  {
    name: 'compares-32-bits-of-an-id',
    find: 'if (id !== this.#id)',
    replace: 'if ((id | 0) !== (this.#id | 0))',
    fails: ['Leading > the nodes of a cluster can have any numbers (rules 7 and 8)'],
  },
  {
    name: 'takes-an-append-for-the-same-place-for-a-double',
    find: '  #take(message: MsgApp): MsgAppResp {\n',
    replace:
      "  #last = '';\n  #take(message: MsgApp): MsgAppResp {\n    const place = [message.index, message.logTerm, message.entries.length].join();\n    if (place === this.#last) return this.#accept(message, message.index + message.entries.length);\n    if (this.#log.termAt(message.index) === message.logTerm) this.#last = place;\n",
    fails: ['Following > the next leader can send other entries for the same place (rule 3)'],
  },
  {
    name: 'a-heartbeat-commits-only-what-the-last-append-covered',
    find: "      case 'MsgApp':\n        return [this.#take(message)];\n      case 'MsgHeartbeat':\n        return [this.#hear(message)];\n",
    replace:
      "      case 'MsgApp':\n        Object.assign(this, { covered: message.index + message.entries.length });\n        return [this.#take(message)];\n      case 'MsgHeartbeat': {\n        const { covered = Infinity } = this as { covered?: number };\n        return [this.#hear({ ...message, commit: Math.min(message.commit, covered) })];\n      }\n",
    fails: [
      'What a follower commits > a heartbeat also commits entries of an earlier term, and those after a late append (rule 6)',
    ],
  },
];
