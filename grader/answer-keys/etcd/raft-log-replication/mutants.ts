import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in log replication, each a single change to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'takes-half-for-a-majority',
    find: 'Math.floor(voters.length / 2) + 1',
    replace: 'Math.ceil(voters.length / 2)',
    fails: [
      'The majority index > needs more than half of an even number: two of two, or three of four (rule 1)',
      "Committing > needs three of four voters, because two aren't a majority (rule 13)",
    ],
  },
  {
    name: 'sorts-indexes-like-texts',
    find: '.sort((a, b) => a - b)',
    replace: '.sort()',
    fails: ['The majority index > compares indexes as numbers, so 9 comes before 10 (rule 1)'],
  },
  {
    name: 'waits-for-all-voters',
    find: 'reached.at(-quorum)!',
    replace: 'reached.at(0)!',
    fails: [
      'The majority index > returns the second highest index of three voters (rule 1)',
      'Committing > commits an entry that a majority has, and notifies all voters (rules 13 and 15)',
    ],
  },
  {
    name: 'counts-everybody-in-match-instead-of-the-voters',
    find: 'voters.map((id) => match.get(id) ?? 0)',
    replace: '[...match.values()]',
    fails: [
      "The majority index > ignores a node that isn't a voter (rule 1)",
      'The majority index > treats a voter that is missing from match as being at 0 (rule 1)',
    ],
  },
  {
    name: 'counts-its-own-log-twice',
    find: 'committedIndex(this.#voters, match',
    replace: 'committedIndex([...this.#voters, this.#id], match',
    fails: ["Committing > needs three of four voters, because two aren't a majority (rule 13)"],
  },
  {
    name: 'does-not-count-its-own-log',
    find: 'match.set(this.#id, this.#log.lastIndex)',
    replace: 'match',
    fails: [
      'Committing > commits an entry that a majority has, and notifies all voters (rules 13 and 15)',
      'Committing > commits immediately as the only voter (rule 14)',
    ],
  },
  {
    name: 'commits-by-count-across-terms',
    find: ' || this.#log.termAt(index) !== this.#term) return false',
    replace: ') return false',
    fails: [
      "Committing > doesn't commit an entry from an earlier term by counting replicas (rule 13)",
      "Committing > doesn't commit a term 2 entry on three of five nodes, which may still be overwritten (Figure 8 c, d)",
      'Committing > follows the rules on every call, whatever the network does',
    ],
  },
  {
    name: 'forgets-the-log-in-a-restart',
    find: 'new RaftLog(saved)',
    replace: 'new RaftLog()',
    fails: ['What a follower commits > continues from its saved log after a restart'],
  },
  {
    name: 'cuts-where-an-old-append-ends',
    find: 'if (entries.some(isNew)) this.#log.replaceFrom(entries);',
    replace: 'void isNew;\n    this.#log.replaceFrom(entries);',
    fails: ["Following > doesn't truncate on a stale append whose entries it already has (rule 3)"],
  },
  {
    name: 'takes-entries-of-the-same-index-for-the-same',
    find: 'this.#log.termAt(entry.index) !== entry.term',
    replace: 'this.#log.termAt(entry.index) === undefined',
    fails: ['Following > removes a conflicting entry and everything after it (rule 3)'],
  },
  {
    name: 'compares-indexes-but-not-terms',
    find: 'if (this.#log.termAt(index) !== logTerm)',
    replace: 'if (index > this.#log.lastIndex)',
    fails: [
      'Following > rejects entries, without truncating, when the preceding entry has a different term (rule 2)',
    ],
  },
  {
    name: 'takes-entries-behind-a-gap',
    find: 'if (this.#log.termAt(index) !== logTerm)',
    replace: 'if ((this.#log.termAt(index) ?? logTerm) !== logTerm)',
    fails: ['Following > rejects entries that would leave a gap in the log (rule 2)'],
  },
  {
    name: 'takes-everything-unchecked',
    find: 'if (this.#log.termAt(index) !== logTerm)',
    replace: 'if (logTerm < 0)',
    fails: [
      'Following > rejects entries that would leave a gap in the log (rule 2)',
      'Following > rejects entries, without truncating, when the preceding entry has a different term (rule 2)',
    ],
  },
  {
    name: 'vouches-for-its-whole-log',
    find: 'return this.#accept(message, covered);',
    replace: 'return this.#accept(message, this.#log.lastIndex);',
    fails: ["Following > responds with the message's last index, not the log's (rule 4)"],
  },
  {
    name: 'believes-the-commit-index-without-the-min',
    find: 'this.#log.commitTo(Math.min(commit, covered));',
    replace: 'this.#log.commitTo(commit);',
    fails: [
      "What a follower commits > doesn't commit past the last entry that the message covers (rule 5)",
      'Committing > follows the rules on every call, whatever the network does',
    ],
  },
  {
    name: 'takes-its-own-last-entry-for-verified',
    find: 'Math.min(commit, covered)',
    replace: 'Math.min(commit, this.#log.lastIndex)',
    fails: [
      "What a follower commits > doesn't commit its own entries past the message, because they may be wrong (rule 5)",
    ],
  },
  {
    name: 'commits-nothing-on-a-heartbeat',
    find: "    this.#log.commitTo(commit);\n    return { type: 'MsgHeartbeatResp'",
    replace: "    return { type: 'MsgHeartbeatResp'",
    fails: [
      "What a follower commits > commits up to a heartbeat's commit index, and responds (rule 6)",
    ],
  },
  {
    name: 'leads-without-an-entry-of-its-own',
    find: "return this.propose('');",
    replace: 'return this.#appendToAll();',
    fails: [
      'Leading > appends an empty entry on becoming the leader, and sends it to the others (rule 7)',
    ],
  },
  {
    name: 'sends-appends-to-itself',
    find: 'for (const id of this.#voters) if (id !== this.#id) this',
    replace: 'for (const id of this.#voters) this',
    fails: [
      'Leading > appends an empty entry on becoming the leader, and sends it to the others (rule 7)',
    ],
  },
  {
    name: 'begins-with-every-peer-at-the-first-entry',
    find: 'const next = this.#log.lastIndex + 1;',
    replace: 'const next = 1;',
    fails: [
      "Leading > starts its first appends after its existing log, and identifies that log's last entry (rules 7 and 9)",
    ],
  },
  {
    name: 'sends-only-the-newest-entry',
    find: 'entries: this.#log.entriesFrom(next)',
    replace: 'entries: this.#log.entriesFrom(Math.max(next, this.#log.lastIndex))',
    fails: ['Leading > resends unacknowledged entries with the next proposal (rule 9)'],
  },
  {
    name: 'gives-a-proposal-the-term-of-the-last-entry',
    find: 'this.#log.append(this.#term, data);',
    replace: 'this.#log.append(this.lastTerm || this.#term, data);',
    fails: [
      "Leading > starts its first appends after its existing log, and identifies that log's last entry (rules 7 and 9)",
    ],
  },
  {
    name: 'never-goes-back',
    find: 'peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: '',
    fails: ['Bringing peers up to date > backs up to the hinted entry after a rejection (rule 12)'],
  },
  {
    name: 'goes-back-one-entry-at-a-time',
    find: 'peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'peer.next = index;',
    fails: [
      'Bringing peers up to date > backs up to the hinted entry after a rejection (rule 12)',
      'Bringing peers up to date > skips a whole term per rejection, in either log (rule 12)',
    ],
  },
  {
    name: 'goes-back-below-the-first-entry',
    find: 'this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'this.#log.lastUpTo(rejectHint, logTerm);',
    fails: [
      'Bringing peers up to date > sends the whole log to a peer that shares none of it (rule 12)',
    ],
  },
  {
    name: 'takes-the-hint-as-it-comes',
    find: 'this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'rejectHint + 1;',
    fails: [
      'Bringing peers up to date > backs up further if its own entries there have a later term than the hint (rule 12)',
    ],
  },
  {
    name: 'obeys-old-refusals',
    find: '!peer || index <= peer.match || index !== peer.next - 1',
    replace: '!peer',
    fails: [
      'Bringing peers up to date > ignores a rejection of anything but the latest append (rule 12)',
      'Bringing peers up to date > ignores a rejection of entries that the peer has since accepted (rule 12)',
    ],
  },
  {
    name: 'believes-answers-that-were-overtaken',
    find: 'if (!peer || index <= peer.match) return [];',
    replace: 'if (!peer) return [];',
    fails: [
      'Bringing peers up to date > ignores a stale response, including one with a lower index (rule 10)',
    ],
  },
  {
    name: 'waits-for-the-next-proposal-to-catch-up',
    find: 'return this.#countCommit() ? this.#appendToAll() : this.#catchUp(from);',
    replace: 'return this.#countCommit() ? this.#appendToAll() : [];',
    fails: [
      'Bringing peers up to date > immediately sends a responding peer the entries it is still missing (rule 11)',
    ],
  },
  {
    name: 'never-sends-again-what-was-lost',
    find: 'return this.#catchUp(message.from);',
    replace: 'return [];',
    fails: [
      'Bringing peers up to date > resends missing entries to a peer that responds to a heartbeat (rule 11)',
    ],
  },
  {
    name: 'keeps-a-new-commit-index-to-itself',
    find: 'return this.#countCommit() ? this.#appendToAll() : this.#catchUp(from);',
    replace: 'this.#countCommit();\n    return this.#catchUp(from);',
    fails: [
      'Committing > commits an entry that a majority has, and notifies all voters (rules 13 and 15)',
    ],
  },
  {
    name: 'a-single-voter-waits-for-answers',
    find: '    this.#countCommit();\n    return this.#appendToAll();',
    replace: '    return this.#appendToAll();',
    fails: ['Committing > commits immediately as the only voter (rule 14)'],
  },
  {
    name: 'goes-back-to-the-first-entry-at-once',
    find: 'peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;',
    replace: 'peer.next = 1;',
    fails: ['Bringing peers up to date > backs up to the hinted entry after a rejection (rule 12)'],
  },
  {
    name: 'takes-what-it-has-sent-for-taken',
    find: '    peer.match = index;',
    replace: '    peer.match = this.#log.lastIndex;',
    fails: [
      'Bringing peers up to date > immediately sends a responding peer the entries it is still missing (rule 11)',
    ],
  },
  {
    name: 'moves-next-when-it-sends',
    find: '    const { next } = this.#peers.get(peer)!;',
    replace: `    const progress = this.#peers.get(peer)!;
    const { next } = progress;
    progress.next = this.#log.lastIndex + 1;`,
    fails: ['Leading > resends unacknowledged entries with the next proposal (rule 9)'],
  },
  {
    name: 'changes-the-indexes-that-it-counts',
    find: 'voters.map((id) => match.get(id) ?? 0).sort((a, b) => a - b)',
    replace:
      '(voters as number[]).sort((a, b) => (match.get(a) ?? 0) - (match.get(b) ?? 0)).map((id) => match.get(id) ?? 0)',
    fails: ["The majority index > doesn't modify the voters or their indexes (rule 1)"],
  },
  {
    name: 'compares-only-the-first-entry-and-the-length',
    find: 'entries.some(isNew)',
    replace: 'index + entries.length > this.#log.lastIndex || entries.slice(0, 1).some(isNew)',
    fails: [
      'Following > replaces a conflicting last entry, even in a log of the same length (rule 3)',
    ],
  },
  {
    name: 'sends-a-thousand-entries-at-most',
    find: 'this.#log.entriesFrom(next), commit',
    replace: 'this.#log.entriesFrom(next).slice(0, 1000), commit',
    fails: ['Committing > handles a large cluster, a long log and a high term (rules 13 and 14)'],
  },
  {
    name: 'fills-the-callers-map-up',
    find: '  const reached = voters',
    replace:
      '  for (const id of voters) if (!match.has(id)) (match as Map<number, number>).set(id, 0);\n  const reached = voters',
    fails: ["The majority index > doesn't modify the voters or their indexes (rule 1)"],
  },
  {
    name: 'leaves-out-proposals-without-data',
    find: '    this.#log.append(this.#term, data);',
    replace:
      "    if (data !== '' || this.lastTerm !== this.#term) this.#log.append(this.#term, data);",
    fails: ['Leading > appends every proposal, even with duplicate or empty data (rule 8)'],
  },
  {
    name: 'counts-the-nodes-from-1',
    find: 'for (const id of this.#voters) if',
    replace: 'for (const [i] of this.#voters.entries()) for (const id of [i + 1]) if',
    fails: ['Leading > supports arbitrary node ids (rules 7 and 8)'],
  },
  {
    name: 'empties-the-message',
    find: '    return this.#accept(message, covered);',
    replace: '    (entries as Entry[]).length = 0;\n    return this.#accept(message, covered);',
    fails: ["Following > doesn't modify the message (rule 4)"],
  },
  {
    name: 'compares-only-the-first-entries',
    find: 'entries.some(isNew)',
    replace: 'entries.slice(0, 10).some(isNew)',
    fails: [
      'Following > compares entries by term rather than data, even at the end of a long append (rule 3)',
    ],
  },
  {
    name: 'a-heartbeat-commits-only-entries-of-its-term',
    find: '    this.#log.commitTo(commit);',
    replace: '    if (this.#log.termAt(commit) === term) this.#log.commitTo(commit);',
    fails: [
      'What a follower commits > lets a heartbeat commit entries from an earlier term, and those past a late append (rule 6)',
    ],
  },
  {
    name: 'trims-the-data-of-a-proposal',
    find: 'append(this.#term, data)',
    replace: 'append(this.#term, data.trim())',
    fails: ['Leading > appends every proposal, even with duplicate or empty data (rule 8)'],
  },
  {
    name: 'drops-proposals-while-much-is-not-committed',
    find: '    this.#log.append(this.#term, data);',
    replace:
      "    if (data !== '' && this.#log.lastIndex - this.#log.commit > 100) return [];\n    this.#log.append(this.#term, data);",
    fails: ['Committing > handles a large cluster, a long log and a high term (rules 13 and 14)'],
  },
  {
    name: 'gives-up-after-10-refusals',
    find: '  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {\n',
    replace:
      '  #refusals = 0;\n  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {\n    if (++this.#refusals > 10) return [];\n',
    fails: ['Bringing peers up to date > backs up as many times as a peer rejects (rule 12)'],
  },
  {
    name: 'compares-32-bits-of-an-id',
    find: 'if (id !== this.#id)',
    replace: 'if ((id | 0) !== (this.#id | 0))',
    fails: ['Leading > supports arbitrary node ids (rules 7 and 8)'],
  },
  {
    name: 'takes-an-append-for-the-same-place-for-a-double',
    find: '  #take(message: MsgApp): MsgAppResp {\n',
    replace:
      "  #last = '';\n  #take(message: MsgApp): MsgAppResp {\n    const place = [message.index, message.logTerm, message.entries.length].join();\n    if (place === this.#last) return this.#accept(message, message.index + message.entries.length);\n    if (this.#log.termAt(message.index) === message.logTerm) this.#last = place;\n",
    fails: [
      'Following > accepts different entries for the same index from the next leader (rule 3)',
    ],
  },
  {
    name: 'a-heartbeat-commits-only-what-the-last-append-covered',
    find: "      case 'MsgApp':\n        return [this.#take(message)];\n      case 'MsgHeartbeat':\n        return [this.#hear(message)];\n",
    replace:
      "      case 'MsgApp':\n        Object.assign(this, { covered: message.index + message.entries.length });\n        return [this.#take(message)];\n      case 'MsgHeartbeat': {\n        const { covered = Infinity } = this as { covered?: number };\n        return [this.#hear({ ...message, commit: Math.min(message.commit, covered) })];\n      }\n",
    fails: [
      'What a follower commits > lets a heartbeat commit entries from an earlier term, and those past a late append (rule 6)',
    ],
  },
];
